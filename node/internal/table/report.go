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
	Learned   []Answer   `json:"learned,omitempty"`   // see Reader.Learned

	Warnings     []Warning `json:"warnings,omitempty"`
	MoreWarnings int       `json:"more_warnings,omitzero"` // beyond MaxRefused
	Causes       Causes    `json:"-"`                      // of all warnings
	// Uncompared counts the rows whose totals were compared only with their times, because no preview has told what they pay.
	Uncompared int `json:"uncompared,omitzero"`
	// Unnamed counts the rows that name nobody, but stand below a row that does. Options.RepeatNames gives them that name.
	Unnamed int `json:"unnamed,omitzero"`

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

// Warning is about a line that is imported although something in the file speaks against it.
type Warning struct {
	Line    int    `json:"line"`
	Code    Code   `json:"code"`
	Value   string `json:"value,omitempty"`
	Message string `json:"message"`
	// Hours or Days say by how much pay or leave could be wrong, if that is known.
	Hours float64 `json:"hours,omitzero"`
	Days  float64 `json:"days,omitzero"`
}

// The warnings about a timecard's rows.
const (
	// OtherTotal warns of a row whose times give other hours than its total. Warning.Value has those hours.
	OtherTotal Code = "other_total"
	// OtherPay warns of a day whose total agrees with its times, but not with what the company's rules make of them. Warning.Value
	// has the paid hours.
	OtherPay Code = "other_pay"
	// NoTimes warns of a row that has a total, but no times.
	NoTimes Code = "no_times"
	// NotWork warns of a row that is booked to a break or to time off as if that were a job. Warning.Value has that name.
	NotWork Code = "not_work"
)

// Warn adds a warning, or only counts it if there are already MaxRefused.
func (r *Report) Warn(w Warning) {
	r.Causes.Add(w)
	if w.Code == NoTimes || w.Code == OtherPay {
		w.Code = OtherTotal // Programs know these warnings by that code.
	}
	if len(r.Warnings) == MaxRefused {
		r.MoreWarnings++
		return
	}
	r.Warnings = append(r.Warnings, w)
}

// String returns the whole report for a terminal, without a final newline.
func (r *Report) String() string {
	return strings.Join(append([]string{r.Reading()}, r.WarningNotes()...), "\n")
}

// Reading is String without the warnings.
func (r *Report) Reading() string {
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
	return strings.Join(append(lines, r.readingNotes()...), "\n")
}

// Notes lists what was left out or assumed, which every import should show.
func (r *Report) Notes() []string { return append(r.readingNotes(), r.WarningNotes()...) }

// WarningNotes lists each cause of a warning once.
func (r *Report) WarningNotes() []string {
	notes := r.Causes.Notes("line")
	if r.Uncompared > 0 {
		notes = append(notes, fmt.Sprintf("the totals of %d rows were compared only with their times, because no preview shows what they will pay", r.Uncompared))
	}
	return notes
}

func (r *Report) readingNotes() (notes []string) {
	if r.Encoding == windows1252 {
		notes = append(notes, "read as Windows-1252; if accents look wrong, save the file as CSV UTF-8")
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
		notes = append(notes, q.text())
	}
	for _, s := range r.Skipped {
		notes = append(notes, fmt.Sprintf("line %d skipped: %s", s.Line, s.Reason))
	}
	if r.Unnamed > 0 {
		notes = append(notes, fmt.Sprintf("%d rows name nobody; if each belongs to the person above it, add --repeat-names", r.Unnamed))
	}
	return notes
}

// AddPreview puts the first n readable rows into the report, with secrets masked.
func (r *Reader) AddPreview(n int) {
	defer r.Rewind()
	for r.Rewind(); len(r.report.Preview) < n; {
		row, err := r.Next()
		if err != nil {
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
