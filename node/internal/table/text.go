package table

import (
	"errors"
	"fmt"
	"io"
	"strings"
)

const (
	zipMagic = "PK\x03\x04"
	oleMagic = "\xD0\xCF\x11\xE0"
	saveAs   = "open it in a spreadsheet program and save it as .xlsx or CSV UTF-8"
)

// IsWorkbook reports whether a file's first four bytes are those of a workbook. That includes the formats that Open
// recognises only to refuse them, such as .xls.
func IsWorkbook(head []byte) bool {
	magic := string(head[:min(len(head), 4)])
	return magic == zipMagic || magic == oleMagic
}

// boundedText builds a string of at most limit bytes. Once the string is large, it reserves room for up to the limit in
// one step. Growing step by step would leave several times as much garbage, whereas pages that are never written take no
// memory.
type boundedText struct {
	text  strings.Builder
	limit int64
}

// add reports whether the pieces fit.
func (b *boundedText) add(pieces ...string) bool {
	const large = 4 << 20
	for _, piece := range pieces {
		n := b.text.Len() + len(piece)
		if int64(n) > b.limit {
			return false
		}
		if n > large && n > b.text.Cap() {
			old := b.text.String()
			b.text.Reset()
			b.text.Grow(int(min(b.limit, 32*int64(n)))) // capped, because a caller may pass a huge limit
			b.text.WriteString(old)
		}
		b.text.WriteString(piece)
	}
	return true
}

func (b *boundedText) String() string { return b.text.String() }

func readAll(file io.Reader, limit int64) (string, error) {
	data := boundedText{limit: limit}
	for buf := make([]byte, 32<<10); ; {
		n, err := file.Read(buf)
		switch {
		case !data.add(string(buf[:n])):
			return "", errorf(TooLarge, "the file or its text is larger than %s; split it into several files", size(limit))
		case errors.Is(err, io.EOF):
			return data.String(), nil
		case err != nil:
			return "", fmt.Errorf("read the file: %w", err)
		}
	}
}

// otherFormat returns an error that names the format, if the file is one that people mistake for CSV or .xlsx.
func otherFormat(data string) error {
	head := strings.ToLower(strings.TrimLeft(data[:min(len(data), 100)], "\uFEFF \t\r\n"))
	switch {
	case strings.HasPrefix(data, oleMagic) && strings.Contains(data, "E\x00n\x00c\x00r\x00y\x00p\x00t\x00e\x00d\x00P\x00"):
		return errorf(UnsupportedFormat, "the workbook is protected by a password; save a copy without one")
	case strings.HasPrefix(data, oleMagic):
		return errorf(UnsupportedFormat, "the file is in the old format of Excel 97-2003 (.xls); %s", saveAs)
	case strings.HasPrefix(data, "%PDF-"):
		return errorf(UnsupportedFormat, "the file is a PDF; export the table as .xlsx or CSV")
	case strings.HasPrefix(data, "\x1f\x8b"):
		return errorf(UnsupportedFormat, "the file is compressed with gzip; unpack it first")
	}
	for _, tag := range []string{"<?xml", "<!doctype", "<html", "<table"} {
		if strings.HasPrefix(head, tag) {
			return errorf(UnsupportedFormat, "the file is HTML or XML, which some programs export as .xls; %s", saveAs)
		}
	}
	return nil
}

func isLineEnd(r rune) bool { return r == '\n' || r == '\r' }
