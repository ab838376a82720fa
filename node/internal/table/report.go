package table

import (
	"fmt"
	"strings"
)

// Report says how a file was understood. Every row with content is the header, is in Skipped, or is counted in Rows.
type Report struct {
	Format     string    `json:"format"` // csv or xlsx
	Encoding   string    `json:"encoding,omitempty"`
	Separator  string    `json:"separator,omitempty"`
	Sheet      string    `json:"sheet,omitempty"`
	Sheets     []string  `json:"sheets,omitempty"`
	HeaderLine int       `json:"header_line"`
	Columns    []Match   `json:"columns"`
	Ignored    []string  `json:"ignored,omitempty"`    // headers; "#5" is a fifth column with content and no header
	DateOrder  DateOrder `json:"date_order,omitempty"` // empty if the dates need none or have several
	Skipped    []Skipped `json:"skipped,omitempty"`
	Rows       int       `json:"rows"` // the number of rows that Next returns

	Preview   [][]string `json:"preview,omitempty"`   // in the order of Columns; see AddPreview
	Questions []Question `json:"questions,omitempty"` // see Sort
	Fields    []string   `json:"fields,omitempty"`    // the columns that Options.Map can choose
	// Recalled has the options that an earlier file with this header has supplied, as parameters with their values.
	Recalled []string `json:"recalled,omitempty"`
	// Uncompared counts the rows whose totals were compared only with their times, because no preview has told what they pay.
	Uncompared int `json:"uncompared,omitzero"`
	Findings

	serials string // see serialDates.note
}

// Match ties a column of the schema to a column of the file.
type Match struct {
	Column   string `json:"column"`
	Header   string `json:"header"`
	Position int    `json:"position"` // from 1
	By       string `json:"by"`       // map, name or word
}

// Skipped is a line with content that is not part of the table.
type Skipped struct {
	Line   int    `json:"line"`
	Reason string `json:"reason"`
}

// Skip notes that a row needs no import after all.
func (r *Report) Skip(line int, reason string) {
	r.Rows--
	r.Skipped = append(r.Skipped, Skipped{line, reason})
}

func (r *Report) recalled(parameter, value string) {
	r.Recalled = append(r.Recalled, parameter+"="+value)
}

// String says how the file was read, for a terminal and without a final newline. Findings.Lines has the notes and doubts.
func (r *Report) String() string {
	source := fmt.Sprintf("%s text separated by %q", r.Encoding, r.Separator)
	if r.Format == formatXLSX {
		source = fmt.Sprintf("workbook, sheet %q", r.Sheet)
	}
	lines := []string{fmt.Sprintf("%s; header on line %d; rows: %d", source, r.HeaderLine, r.Rows)}
	for _, m := range r.Columns {
		lines = append(lines, fmt.Sprintf("column %d %q is %s", m.Position, m.Header, m.Column))
	}
	if r.DateOrder != "" {
		lines = append(lines, "date order: "+string(r.DateOrder))
	}
	return strings.Join(append(lines, r.Assumptions()...), "\n")
}

// Assumptions lists what was left out or assumed, which every import should show.
func (r *Report) Assumptions() (notes []string) {
	if len(r.Recalled) > 0 {
		notes = append(notes, "remembered from an earlier file: "+quoted(r.Recalled))
	}
	if len(r.Sheets) > 1 {
		notes = append(notes, fmt.Sprintf("read only the sheet %q of %s", r.Sheet, quoted(r.Sheets)))
	}
	if r.serials != "" {
		notes = append(notes, r.serials)
	}
	if len(r.Ignored) > 0 {
		notes = append(notes, "ignored columns: "+quoted(r.Ignored))
	}
	for _, q := range r.Questions {
		if !q.Required {
			notes = append(notes, fmt.Sprintf("in the column %q, %s", q.Header, q.describe()))
		}
	}
	for _, s := range r.Skipped {
		notes = append(notes, fmt.Sprintf("line %d skipped: %s", s.Line, s.Reason))
	}
	return notes
}

// AddPreview puts the first n readable rows into the report, with secrets masked.
func (r *Reader) AddPreview(n int) {
	defer r.Rewind()
	for row := range r.Rows {
		if len(r.report.Preview) == n {
			return
		}
		if row.Err != nil {
			continue
		}
		for i, value := range row.values {
			row.values[i] = clip(value)
			if r.columns[i].Type == Secret && value != "" {
				row.values[i] = "••••"
			}
		}
		r.report.Preview = append(r.report.Preview, row.values)
	}
}
