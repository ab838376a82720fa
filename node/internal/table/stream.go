package table

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"
)

// windowBytes is how much of a streamed file a scanner holds at a time.
const windowBytes = 256 << 10

// Streamed marks a file that Open may leave on disk. It must be at its start, and stay readable while the Reader is in use.
type Streamed struct{ *io.SectionReader }

// stream is a large UTF-8 file that stays on disk. Each pass over the table reads it again, one window of whole lines at
// a time.
type stream struct {
	file Streamed
	err  error // the first failure, after which every pass ends early
}

// streamOf returns a scanner at the start of a file, if the file can be streamed. Everything else is read into memory:
// small files, workbooks, other encodings, and text whose lines do not end with LF.
func streamOf(ctx context.Context, from io.Reader, maxBytes int64) (start scanner, ok bool) {
	file, marked := from.(Streamed)
	if !marked || file.Size() <= windowBytes || file.Size() > maxBytes {
		return start, false
	}
	start.stream = &stream{file: file}
	start.advance()
	if !isUTF8(start.rest) || strings.HasPrefix(start.rest, zipMagic) || otherFormat(start.rest) != nil {
		return start, false
	}
	for s := start; s.rest != "" && ctx.Err() == nil; s.advance() {
		if !utf8.ValidString(s.rest) {
			return start, false
		}
	}
	start.rest = strings.TrimPrefix(start.rest, "\uFEFF")
	return start, start.stream.err == nil
}

// window returns the whole lines that follow an offset. It returns "" at the end of the file and after a failure.
func (s *stream) window(offset int64) string {
	left := s.file.Size() - offset
	if left == 0 || s.err != nil {
		return ""
	}
	data := make([]byte, min(left, windowBytes))
	if n, err := s.file.ReadAt(data, offset); n < len(data) {
		// The cause is not wrapped, because callers would take io.EOF for the regular end of a file that has shrunk.
		s.err = fmt.Errorf("read the file at byte %d: %s", offset+int64(n), err.Error())
		return ""
	}
	if left > windowBytes {
		data = data[:bytes.LastIndexByte(data, '\n')+1]
	}
	if len(data) == 0 {
		s.err = errorf(LongLine, "%v", ErrLongLine)
	}
	return string(data)
}

// advance replaces the scanner's text with the next window of its stream.
func (s *scanner) advance() {
	s.rest = s.stream.window(s.offset)
	s.offset += int64(len(s.rest))
}

// failure returns the error that has ended a stream early.
func (s *scanner) failure() error {
	if s.stream == nil {
		return nil
	}
	return s.stream.err
}
