// Package xlsx streams tables into an Office Open XML workbook. It writes no formulas and reads nothing.
//
// The package does not use excelize, because excelize's writer assembles the zip in memory and spills sheets to temporary
// files, and a node may run on a read-only file system. This writer holds one row at a time.
package xlsx

import (
	"archive/zip"
	"bufio"
	"compress/flate"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// maxRows is the most rows that Excel and LibreOffice load into one sheet.
const maxRows = 1 << 20

// Column is a header, and a width in characters.
type Column struct {
	Header string
	Width  int
	Number bool // aligns the header with numbers
}

// Sheet is a table with a frozen header row and a filter.
type Sheet struct {
	Name    string // at most 25 characters, and not a user's text
	Tab     int    // sheets appear in this order, whichever was written first
	Columns []Column
	Frozen  int // columns that stay in view
}

// Writer writes one sheet after another. After a failure it discards its input, and Err and Close report the failure.
type Writer struct {
	zip         *zip.Writer
	out         *bufio.Writer // to the current file in the zip
	rightToLeft bool
	sheets      []Sheet
	filters     []string // the range of each finished sheet
	table       Sheet    // as given to Begin
	pages       int      // the number of sheets that table has filled or begun
	rows, limit int
	letters     []string // of the columns
	row         []byte
	err         error
}

// NewWriter begins a workbook.
func NewWriter(out io.Writer, rightToLeft bool) *Writer {
	w := &Writer{zip: zip.NewWriter(out), out: bufio.NewWriterSize(io.Discard, 32<<10), rightToLeft: rightToLeft, limit: maxRows}
	w.zip.RegisterCompressor(zip.Deflate, func(out io.Writer) (io.WriteCloser, error) { return flate.NewWriter(out, flate.BestSpeed) })
	return w
}

// Err returns the first failure.
func (w *Writer) Err() error { return w.err }

// Begin ends the current sheet and starts another.
func (w *Writer) Begin(s Sheet) {
	w.table = s
	w.pages = 1
	w.beginSheet(s)
}

// Row appends a row with at most one cell per column. A full sheet continues on "Name 2".
func (w *Writer) Row(cells ...Cell) {
	if w.rows == w.limit {
		w.pages++
		next := w.table
		next.Name += " " + strconv.Itoa(w.pages)
		w.beginSheet(next)
	}
	w.rows++
	number := strconv.Itoa(w.rows)
	b := appendAll(w.row[:0], `<row r="`, number)
	if w.rows == 1 {
		b = append(b, `" ht="42" customHeight="1`...) // three lines, because LibreOffice clips wrapped headers otherwise
	}
	b = append(b, `">`...)
	for i, c := range cells {
		if c.style != 0 {
			b = c.appendTo(appendAll(b, `<c r="`, w.letters[i], number))
		}
	}
	w.row = append(b, `</row>`...)
	if w.err == nil {
		_, w.err = w.out.Write(w.row)
	}
}

func (w *Writer) beginSheet(s Sheet) {
	w.endSheet()
	w.sheets = append(w.sheets, s)
	w.rows = 0
	w.letters = nil
	w.beginPart(fmt.Sprintf("xl/worksheets/sheet%d.xml", len(w.sheets)))
	pane := `activePane="bottomLeft"`
	if s.Frozen > 0 {
		pane = fmt.Sprintf(`xSplit="%d" activePane="bottomRight"`, s.Frozen)
	}
	fmt.Fprintf(w.out, `<worksheet xmlns="%s"><sheetPr><pageSetUpPr fitToPage="1"/></sheetPr><sheetViews>`+
		`<sheetView rightToLeft="%t" workbookViewId="0"><pane %s ySplit="1" topLeftCell="%s2" state="frozen"/></sheetView></sheetViews><cols>`,
		mainSchema, w.rightToLeft, pane, letters(s.Frozen))
	headers := make([]Cell, len(s.Columns))
	for i, c := range s.Columns {
		fmt.Fprintf(w.out, `<col min="%d" max="%[1]d" width="%d" customWidth="1"/>`, i+1, c.Width)
		w.letters = append(w.letters, letters(i))
		headers[i] = (Cell{style: headerStyle, text: c.Header})
		if c.Number {
			headers[i].style = numberHeaderStyle
		}
	}
	fmt.Fprint(w.out, `</cols><sheetData>`)
	w.Row(headers...)
}

func (w *Writer) endSheet() {
	if len(w.sheets) > 0 {
		last := w.letters[len(w.letters)-1]
		fmt.Fprintf(w.out, `</sheetData><autoFilter ref="A1:%s%d"/><pageSetup orientation="landscape" fitToHeight="0"/></worksheet>`,
			last, w.rows)
		name := strings.ReplaceAll(w.sheets[len(w.sheets)-1].Name, "'", "''")
		w.filters = append(w.filters, fmt.Sprintf("'%s'!$A$1:$%s$%d", name, last, w.rows))
	}
}

// letters names a column by its index: A to Z, then AA.
func letters(i int) string {
	if i < 0 {
		return ""
	}
	return letters(i/26-1) + string(rune('A'+i%26))
}
