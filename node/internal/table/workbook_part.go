package table

import (
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"slices"
)

// Limits of XML, which bound the decoder's memory. Real parts need about a tenth of each.
const (
	maxDepth      = 100
	maxAttributes = 256
	maxName       = 256     // bytes in the name of an element or part, or in a format of ids
	maxToken      = 1 << 20 // bytes in a tag or a text
)

// xpath holds the names of the open elements, from the root.
type xpath []string

// is reports whether the elements below the root are exactly these.
func (p xpath) is(names ...string) bool { return len(p) > 0 && slices.Equal(p[1:], names) }

// visitor receives the tokens of a part. The path of a start or end tag includes its element. io.EOF ends the walk.
type visitor func(at xpath, token xml.Token) error

// walk streams an XML part in constant memory. Its error is an *Error or the context's.
func (a archive) walk(ctx context.Context, name string, visit visitor) error {
	part := a[name]
	if part == nil {
		return damaged(fmt.Errorf("the part %s is missing", name))
	}
	content, err := part.Open()
	if err == nil {
		defer content.Close() //nolint:errcheck // it was only read
		err = walkXML(ctx, content, visit)
	}
	if ctx.Err() != nil || errors.Is(err, io.EOF) {
		return ctx.Err()
	}
	if fault, ok := errors.AsType[*Error](err); ok {
		return fault
	}
	return damaged(err)
}

// metadata visits the start tags of a part whose attributes may be kept in memory. A missing part is empty.
func (a archive) metadata(ctx context.Context, name string, visit func(xpath, xml.StartElement) error) error {
	if a[name] == nil {
		return nil
	}
	if a[name].UncompressedSize64 > maxMetadata {
		return exceeds("%s in its part %q", size(maxMetadata), clip(name))
	}
	return a.walk(ctx, name, func(at xpath, token xml.Token) error {
		if element, ok := token.(xml.StartElement); ok {
			return visit(at, element)
		}
		return nil
	})
}

// walkXML matches tags itself, because xml.Decoder.Token would keep any number of namespace declarations.
func walkXML(ctx context.Context, content io.Reader, visit visitor) error {
	in := &io.LimitedReader{R: content}
	var at xpath
	for decoder := xml.NewDecoder(in); ctx.Err() == nil; {
		in.N = maxToken
		token, err := decoder.RawToken()
		switch {
		case in.N == 0:
			return exceeds("%s in one text or XML tag", size(maxToken))
		case errors.Is(err, io.EOF) && len(at) > 0:
			return io.ErrUnexpectedEOF
		case err != nil:
			return err
		}
		depth := len(at)
		switch tag := token.(type) {
		case xml.StartElement:
			depth++
			if depth > maxDepth || len(tag.Attr) > maxAttributes || len(tag.Name.Space)+len(tag.Name.Local) > maxName {
				return exceeds("%d levels of XML, %d attributes in a tag, or %d bytes in its name", maxDepth, maxAttributes, maxName)
			}
			at = append(at, tag.Name.Local)
		case xml.EndElement:
			depth--
			if depth < 0 || at[depth] != tag.Name.Local {
				return errors.New("XML syntax error: an end tag does not match")
			}
		}
		if err := visit(at, token); err != nil {
			return err
		}
		at = at[:depth]
	}
	return ctx.Err()
}

func attribute(element xml.StartElement, name string) string {
	for _, a := range element.Attr {
		if a.Name.Local == name && a.Name.Space != "xmlns" {
			return a.Value
		}
	}
	return ""
}
