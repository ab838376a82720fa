package table

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"strconv"
	"strings"
)

// The size of a sheet in Excel.
const (
	sheetRows    = 1 << 20
	sheetColumns = 1 << 14
)

var cellEscaper = strings.NewReplacer(`"`, `""`, "\r\n", " ", "\n", " ", "\r", " ")

// sheetReader converts a sheet's XML to CSV. It writes each cell to the bounded output as soon as the cell ends, instead
// of collecting a row, because the cells of one row can refer to the same shared string thousands of times.
type sheetReader struct {
	*workbook
	lastRow int
	out     boundedText

	row, column int // of the current cell, from 1
	isHidden    bool
	kind        string
	style       int
	content     cellContent

	line, fields int // the lines that out has completed, and the fields after them
	used         int // rows with content
}

// text returns a sheet up to lastRow as CSV of at most limit bytes.
func (w *workbook) text(ctx context.Context, s sheet, lastRow int, limit int64) (string, error) {
	w.hiddenRows = make(map[int]bool)
	r := sheetReader{workbook: w, lastRow: lastRow, out: boundedText{limit: limit}}
	err := w.parts.walk(ctx, s.part, r.visit)
	return r.out.String(), err
}

func (r *sheetReader) visit(at xpath, token xml.Token) error {
	const cellDepth = 4
	inCell := at[:min(len(at), cellDepth)].is("sheetData", "row", "c")
	if inCell && len(at) > cellDepth {
		return r.content.add(at, token)
	}
	switch tag := token.(type) {
	case xml.StartElement:
		if inCell {
			return r.beginCell(tag)
		}
		if at.is("sheetData", "row") {
			return r.beginRow(tag)
		}
	case xml.EndElement:
		if inCell {
			return r.endCell()
		}
	}
	return nil
}

func (r *sheetReader) beginRow(tag xml.StartElement) error {
	row := cmp.Or(number(attribute(tag, "r")), r.row+1)
	switch {
	case row <= r.row:
		return errors.New("the rows are out of order")
	case row > sheetRows:
		return exceeds("%d rows in a sheet", sheetRows)
	case row > r.lastRow:
		return io.EOF
	}
	r.isHidden, _ = strconv.ParseBool(attribute(tag, "hidden")) // false if absent
	r.row = row
	r.column = 0
	r.fields = 0
	return nil
}

func (r *sheetReader) beginCell(tag xml.StartElement) error {
	column := 0
	for _, letter := range strings.ToUpper(strings.Trim(attribute(tag, "r"), "$0123456789")) {
		if letter < 'A' || letter > 'Z' || column > sheetColumns {
			return errors.New("a cell has no valid address")
		}
		column = column*26 + int(letter-'A') + 1
	}
	if r.column = cmp.Or(column, r.column+1); r.column > sheetColumns {
		return exceeds("%d columns in a sheet", sheetColumns)
	}
	r.kind = attribute(tag, "t")
	r.style = number(attribute(tag, "s"))
	r.content.reset()
	return nil
}

func (r *sheetReader) endCell() error {
	text, err := r.cellText(r.content.String(), r.kind, r.style)
	switch {
	case err != nil || text == "":
		return err
	case r.column <= r.fields:
		return errors.New("the cells of a row are out of order")
	case r.fields == 0:
		if r.isHidden {
			r.hiddenRows[r.row] = true
		}
		r.used++
		if r.used > r.opts.MaxRows+headerLines {
			return tooManyRows(r.opts.MaxRows)
		}
	}
	if !r.out.add(strings.Repeat("\n", r.row-1-r.line), strings.Repeat(",", r.column-1-r.fields), `"`, cellEscaper.Replace(text), `",`) {
		return errorf(TooLarge, "the workbook has more than %s of text; split it into several files", size(r.maxText))
	}
	r.line = r.row - 1
	r.fields = r.column
	return nil
}
