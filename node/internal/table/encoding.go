package table

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	unicodes "golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// likelyEncodings are offered for a file that is not UTF-8. Options.Encoding takes any name that browsers know.
var likelyEncodings = []string{
	"windows-1252", "windows-1250", "windows-1254", "windows-1251", "windows-1256", "gb18030", "macintosh", "utf-16le", "utf-8",
}

// Decoded returns a file's text in UTF-8. A byte order mark says what the file is, and otherwise the name does. Without either, the
// bytes stay as they are, so that a line which is not UTF-8 can be refused.
func Decoded(file io.Reader, name string) io.Reader {
	named, _ := htmlindex.Get(name) // nil for no name
	return transform.NewReader(file, unicodes.BOMOverride(cmp.Or(named, encoding.Nop).NewDecoder()))
}

// isUTF8 rules out zero bytes too, because UTF-16 has them in what is otherwise valid. Only time clocks end a file with them.
func isUTF8(text string) bool {
	return utf8.ValidString(text) && !strings.Contains(strings.TrimRight(text[:min(len(text), 16)], "\x00"), "\x00")
}

func (r *Reader) decode(data, name string) (string, error) {
	const growth = 3 // one byte may become three
	return readAll(Decoded(strings.NewReader(data), name), min(max(r.opts.MaxBytes, MaxBytes), growth*int64(len(data))))
}

// openLegacy finds the header of a file that is not UTF-8. While its encoding is in doubt, it is read in the first one that shows a
// header, so that its other doubts can be asked at the same time.
func (r *Reader) openLegacy(data string, find func(scanner) *header) error {
	var names []string
	if r.opts.Encoding != "" || canRead(data, r.report.layout.recall("encoding", "")) {
		names = []string{r.settle("encoding", r.opts.Encoding)}
	} else {
		doubt := Finding{Code: UnknownEncoding, Message: "the file is not UTF-8, and does not say which encoding it has", Choices: encodingChoices(data)}
		r.ofFile = append(r.ofFile, doubt)
		names = likelyEncodings
	}
	var best *header
	for _, name := range names {
		text, err := r.decode(data, name)
		if err != nil {
			return err
		}
		if h := find(scanner{rest: text}); best == nil || len(h.matches) > len(best.matches) {
			best = h
			r.report.Encoding = name
		}
		if best.found() {
			break
		}
	}
	r.header = best
	return nil
}

// canRead reports whether every byte of a file is text in a remembered encoding.
func canRead(data, name string) bool {
	if name == "" {
		return false
	}
	text, _ := io.ReadAll(Decoded(strings.NewReader(data), name)) // a string cannot fail to be read
	return !bytes.ContainsFunc(text, isGarbled)
}

// isGarbled recognises what an encoding makes of the bytes that it does not define.
func isGarbled(r rune) bool {
	return r == utf8.RuneError || (unicode.IsControl(r) && r > unicode.MaxASCII)
}

// encodingChoices shows a few cells in each likely encoding that can read them. A cell in ASCII is never shown, because it may be a PIN.
func encodingChoices(data string) (choices []Choice) {
	const shownBytes, shownCells = 4 << 10, 3
	notASCII := func(r rune) bool { return r >= utf8.RuneSelf }
	endsCell := func(r rune) bool { return isLineEnd(r) || strings.ContainsRune(Separators, r) }
	isWide := strings.Contains(data[:min(len(data), 16)], "\x00")
	if !isWide {
		data = data[strings.LastIndexAny(data[:strings.IndexFunc(data, notASCII)], "\r\n")+1:]
	}
	for _, name := range likelyEncodings {
		text, _ := io.ReadAll(Decoded(strings.NewReader(data[:min(len(data), shownBytes)]), name)) // a string cannot fail to be read
		cells := slices.DeleteFunc(strings.FieldsFunc(string(text), endsCell), func(cell string) bool { return !strings.ContainsFunc(cell, notASCII) })
		cells = slices.Compact(cells)
		sample := strings.Join(cells[:min(len(cells), shownCells)], ", ")
		readable := !strings.ContainsFunc(sample, func(r rune) bool { return r == utf8.RuneError || unicode.IsControl(r) })
		if isWide == (name == "utf-16le") && (readable || name == "utf-8") {
			choices = append(choices, Choice{Name: name, Parameter: "encoding", Value: name, Effect: "read it as " + name + ":", Sample: printable(sample)})
		}
	}
	return choices
}
