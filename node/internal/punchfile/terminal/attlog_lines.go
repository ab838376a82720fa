package terminal

import (
	"bufio"
	"bytes"
	"errors"
	"io"

	"github.com/punchclock/punchclock/node/internal/table"
)

// Lines splits a file into lines. A line ends with LF, CR LF, CR CR LF or CR: spreadsheets, terminals and the programs
// that copy their files write all of them. A quoted field cannot contain a line end: an unclosed quote would otherwise
// swallow the rest of the file.
type Lines struct {
	number int // of the last line, from 1
	in     *bufio.Reader
	buf    []byte
}

// NewLines reads a file as table.Decoded does.
func NewLines(file io.Reader) *Lines { return &Lines{in: bufio.NewReader(table.Decoded(file, ""))} }

// Number returns the number of the last line, as an editor counts, from 1.
func (l *Lines) Number() int { return l.number }

// Next returns the next line without its line ending. table.ErrLongLine concerns only that line, and reading can continue. Any
// other error concerns the file, and is io.EOF at its end.
func (l *Lines) Next() (string, error) {
	l.buf = l.buf[:0]
	var long error
	for started := false; ; started = true {
		b, err := l.in.ReadByte()
		switch {
		case err != nil && (!started || !errors.Is(err, io.EOF)):
			return "", err
		case err != nil, b == '\n', b == '\r':
			if b == '\r' {
				l.skipRest()
			}
			l.number++
			// Terminals fill the last block of a file with NUL, and programs of DOS end a file with 0x1A.
			return string(bytes.TrimRight(l.buf, "\x00\x1a")), long
		case len(l.buf) == table.MaxRowBytes:
			long = table.ErrLongLine
		default:
			l.buf = append(l.buf, b)
		}
	}
}

// skipRest skips the rest of CR LF and of CR CR LF.
func (l *Lines) skipRest() {
	next, _ := l.in.Peek(2) // a read error is left for the next call of Next
	switch {
	case bytes.HasPrefix(next, []byte("\n")):
		_, _ = l.in.Discard(1) // cannot fail, because Peek has buffered the byte
	case bytes.Equal(next, []byte("\r\n")):
		_, _ = l.in.Discard(2)
	}
}
