package table

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"io"
	"strconv"
	"strings"
)

// CSVWriter writes CSV whose cells are guarded against formula injection. Its rows end with CRLF, as RFC 4180 requires.
// It ends the rows itself because csv.Writer with UseCRLF also rewrites the inside of cells: it drops each CR and turns
// each LF into CRLF.
type CSVWriter struct {
	out     *bufio.Writer
	row     bytes.Buffer
	encoder *csv.Writer // writes to row
	others  string      // the separators that a spreadsheet might split at instead
}

// NewCSVWriter returns a CSVWriter that separates cells with the given character.
func NewCSVWriter(out io.Writer, separator rune) *CSVWriter {
	w := &CSVWriter{out: bufio.NewWriter(out), others: otherSeparators}
	w.encoder = csv.NewWriter(&w.row)
	w.encoder.Comma = separator
	if separator != ',' {
		w.others += ","
	}
	return w
}

// Write buffers a row. It guards the cells in place.
func (w *CSVWriter) Write(cells []string) error {
	for i := range cells {
		cells[i] = w.Guard(cells[i])
	}
	return w.WriteGuarded(cells)
}

// WriteGuarded buffers a row whose cells are numbers or have been through Guard.
func (w *CSVWriter) WriteGuarded(cells []string) error {
	w.row.Reset()
	if err := w.encoder.WriteAll([][]string{cells}); err != nil {
		return err
	}
	w.row.Truncate(w.row.Len() - len("\n"))
	w.row.WriteString("\r\n")
	_, err := w.row.WriteTo(w.out)
	return err
}

// Flush writes the buffered rows.
func (w *CSVWriter) Flush() error { return w.out.Flush() }

const (
	formulaStarts = "=+-@"
	// otherSeparators begin a new cell in a spreadsheet that does not split at commas, as in most of Europe. Quoting does
	// not prevent this, because to such a spreadsheet the opening quote is in the middle of a cell.
	otherSeparators = ";\t\r\n"
)

// Guard inserts an apostrophe wherever a spreadsheet could take untrusted text for a formula. It leaves a negative
// integer alone.
func (w *CSVWriter) Guard(cell string) string {
	if cell != "" && strings.IndexByte(formulaStarts+"\t\r", cell[0]) >= 0 {
		if _, err := strconv.ParseInt(cell, 10, 64); err == nil && cell[0] == '-' {
			return cell
		}
		cell = "'" + cell
	}
	if !strings.ContainsAny(cell, w.others) {
		return cell
	}
	var guarded strings.Builder
	atStart := false
	for _, c := range []byte(cell) {
		if atStart && strings.IndexByte(formulaStarts, c) >= 0 {
			guarded.WriteByte('\'')
		}
		guarded.WriteByte(c)
		atStart = strings.IndexByte(w.others, c) >= 0 || (atStart && c == '"') // a spreadsheet strips leading quotes
	}
	return guarded.String()
}
