package table

import (
	"context"
	"encoding/xml"
	"errors"
	"strconv"
	"strings"
)

const (
	maxStrings = 4_000_000 // shared by the cells of a workbook
	maxMarkup  = 100_000   // XML elements in one cell, such as runs of formatted text
)

// cellContent collects the text of a cell or shared string.
type cellContent struct {
	text     []byte
	elements int
}

func (c *cellContent) reset() {
	c.text = c.text[:0]
	c.elements = 0
}

// add takes a token inside the cell. It leaves out formulas, and the phonetic guides of Japanese names.
func (c *cellContent) add(at xpath, token xml.Token) error {
	switch token := token.(type) {
	case xml.StartElement:
		c.elements++
		if c.elements > maxMarkup {
			return exceeds("%d pieces of formatting in one cell", maxMarkup)
		}
		if token.Name.Local == "is" { // an inline string takes the place of a value
			c.text = c.text[:0]
		}
	case xml.CharData:
		if name := at[len(at)-1]; name == "v" || (name == "t" && at[len(at)-2] != "rPh") {
			if c.text = append(c.text, token...); len(c.text) > maxToken {
				return exceeds("%s in one text", size(maxToken))
			}
		}
	}
	return nil
}

// String returns the text. It decodes escapes such as _x000D_, with which workbooks store characters that XML forbids.
func (c *cellContent) String() string {
	var text strings.Builder
	for rest := string(c.text); ; {
		before, after, found := strings.Cut(rest, "_x")
		if !found {
			return text.String() + rest
		}
		decoded := "_x"
		rest = after
		if len(after) > 4 && after[4] == '_' {
			if code, err := strconv.ParseUint(after[:4], 16, 16); err == nil {
				decoded = string(rune(code))
				rest = after[5:]
			}
		}
		text.WriteString(before)
		text.WriteString(decoded)
	}
}

// sharedStrings are the texts that cells refer to by number. They are concatenated into one string, so that each text
// costs only four extra bytes for its offset.
type sharedStrings struct {
	text   boundedText
	bounds []uint32
}

func (w *workbook) readStrings(ctx context.Context, part string) error {
	s := &w.shared
	s.text.limit = w.maxText
	s.bounds = []uint32{0}
	var content cellContent
	return w.parts.walk(ctx, part, func(at xpath, token xml.Token) error {
		if len(at) > 2 && at[1] == "si" {
			return content.add(at, token)
		}
		if _, ends := token.(xml.EndElement); !ends || !at.is("si") {
			return nil
		}
		if !s.text.add(content.String()) || len(s.bounds) > maxStrings {
			return exceeds("%s of text or %d different texts", size(w.maxText), maxStrings)
		}
		s.bounds = append(s.bounds, uint32(len(s.text.String())))
		content.reset()
		return nil
	})
}

func (s *sharedStrings) get(index string) (string, error) {
	i, err := strconv.Atoi(strings.TrimSpace(index))
	if err != nil || i < 0 || i >= len(s.bounds)-1 {
		return "", errors.New("a cell refers to a text that is missing")
	}
	return s.text.String()[s.bounds[i]:s.bounds[i+1]], nil
}
