package feed

import (
	"bufio"
	"bytes"
	"encoding/csv"
	"io"
	"strconv"
	"strings"
)

// csvWriter writes guarded cells in rows that end with CRLF, as RFC 4180 requires. It ends the rows itself because
// csv.Writer with UseCRLF also rewrites the inside of cells: it drops each CR and turns each LF into CRLF.
type csvWriter struct {
	out     *bufio.Writer
	row     bytes.Buffer
	encoder *csv.Writer // writes to row
}

func newCSVWriter(out io.Writer) *csvWriter {
	w := &csvWriter{out: bufio.NewWriter(out)}
	w.encoder = csv.NewWriter(&w.row)
	return w
}

// Write buffers a row. It guards the cells in place.
func (w *csvWriter) Write(cells []string) error {
	for i := range cells {
		cells[i] = guard(cells[i])
	}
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
func (w *csvWriter) Flush() error { return w.out.Flush() }

const (
	formulaStarts = "=+-@"
	// otherSeparators begin a new cell in a spreadsheet that does not split at commas, as in most of Europe. Quoting does
	// not prevent this, because such a reader meets the opening quote in the middle of what it takes for a cell.
	otherSeparators = ";\t\r\n"
)

// guard inserts an apostrophe wherever a spreadsheet could take text from outside for a formula. A negative number is
// not a formula.
func guard(cell string) string {
	if cell != "" && strings.IndexByte(formulaStarts+"\t\r", cell[0]) >= 0 {
		if _, err := strconv.ParseInt(cell, 10, 64); err == nil && cell[0] == '-' {
			return cell
		}
		cell = "'" + cell
	}
	if !strings.ContainsAny(cell, otherSeparators) {
		return cell
	}
	var guarded strings.Builder
	atStart := false
	for _, c := range []byte(cell) {
		if atStart && strings.IndexByte(formulaStarts, c) >= 0 {
			guarded.WriteByte('\'')
		}
		guarded.WriteByte(c)
		atStart = strings.IndexByte(otherSeparators, c) >= 0 || atStart && c == '"' // the reader strips leading quotes
	}
	return guarded.String()
}
