package table

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

const (
	zipMagic    = "PK\x03\x04"
	oleMagic    = "\xD0\xCF\x11\xE0"
	windows1252 = "Windows-1252"
	saveAs      = "open it in a spreadsheet program and save it as .xlsx or CSV UTF-8"
)

// IsWorkbook reports whether a file's first four bytes are those of a workbook. That includes the formats that Open
// recognises only to refuse them, such as .xls.
func IsWorkbook(head []byte) bool {
	magic := string(head[:min(len(head), 4)])
	return magic == zipMagic || magic == oleMagic
}

// ReadText reads a whole text file, and detects its encoding as Open does, except for GB18030.
// A maxBytes of 0 means MaxBytes.
func ReadText(file io.Reader, maxBytes int64) (text, encoding string, err error) {
	data, err := readAll(file, cmp.Or(maxBytes, MaxBytes))
	if err != nil {
		return "", "", err
	}
	return decode(data, maxBytes)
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

// textLimit bounds the size of a file in UTF-8, in which one byte may become three.
func textLimit(data string, maxBytes int64) int64 {
	return min(max(maxBytes, MaxBytes), 3*int64(len(data)))
}

// decode converts a file to UTF-8. Bytes that fit no encoding stay as they are, so that their rows can be refused.
func decode(data string, maxBytes int64) (text, encoding string, err error) {
	limit := textLimit(data, maxBytes)
	if err := otherFormat(data); err != nil {
		return "", "", err
	}
	if text, ok := strings.CutPrefix(data, "\uFEFF"); ok {
		return text, "UTF-8", nil
	}
	if order, ok := utf16Order(data); ok {
		text, err = readAll(unicode.UTF16(order, unicode.UseBOM).NewDecoder().Reader(strings.NewReader(data)), limit)
		return text, "UTF-16", err
	}
	if !utf8.ValidString(data) && looksWestern(data) {
		text, err = readAll(charmap.Windows1252.NewDecoder().Reader(strings.NewReader(data)), limit)
		return text, windows1252, err
	}
	return data, "UTF-8", nil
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

// utf16Order recognises UTF-16 by its byte order mark, or by the zero byte that each ASCII character has in it.
func utf16Order(data string) (unicode.Endianness, bool) {
	if strings.HasPrefix(data, "\xFF\xFE") || strings.HasPrefix(data, "\xFE\xFF") {
		return unicode.LittleEndian, true // the decoder follows the mark
	}
	n := min(len(data), 256)
	var zeros [2]int
	for i := range n {
		if data[i] == 0 {
			zeros[i%2]++
		}
	}
	if zeros[0]-zeros[1] > n/4 {
		return unicode.BigEndian, true
	}
	return unicode.LittleEndian, zeros[1]-zeros[0] > n/4
}

// looksWestern reports whether text that is not valid UTF-8 can be taken as Windows-1252. Any bytes decode in that code
// page, so it looks for evidence against it: a line with well-formed UTF-8 means a damaged UTF-8 file, and four different
// accented letters in a row mean another script, such as Cyrillic or Chinese.
func looksWestern(data string) bool {
	for line := range strings.FieldsFuncSeq(data, isLineEnd) {
		if utf8.ValidString(line) && utf8.RuneCountInString(line) < len(line) {
			return false
		}
	}
	run := 0
	for i := range len(data) {
		switch {
		case data[i] < utf8.RuneSelf || data[i] == 0xA0: // 0xA0 is a no-break space
			run = 0
		case run == 0 || data[i] != data[i-1]:
			run++
			if run == 4 {
				return false
			}
		}
	}
	return true
}

func isLineEnd(r rune) bool { return r == '\n' || r == '\r' }
