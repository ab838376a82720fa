package terminal

import (
	"bufio"
	"bytes"
	"errors"
	"io"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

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

// NewLines decodes UTF-8, with or without a byte order mark, and UTF-16 with a byte order mark. Bytes that are not UTF-8
// stay as they are, so that their line can be refused.
func NewLines(file io.Reader) *Lines {
	raw := bufio.NewReader(file)
	start, _ := raw.Peek(3) // a read error is left for Next to report
	var in io.Reader = raw
	switch {
	case bytes.HasPrefix(start, []byte("\xEF\xBB\xBF")):
		_, _ = raw.Discard(3) // cannot fail, because Peek has buffered the bytes
	case bytes.HasPrefix(start, []byte("\xFF\xFE")):
		in = transform.NewReader(raw, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder())
	case bytes.HasPrefix(start, []byte("\xFE\xFF")):
		in = transform.NewReader(raw, unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder())
	}
	return &Lines{in: bufio.NewReader(in)}
}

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
