package rosterfile

import (
	"cmp"
	"fmt"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Refusal is an entry that was not imported, with the reason.
type Refusal struct {
	Number int // the line as an editor counts, or the place in a JSON list, from 1
	Err    error
	unit   string
}

func (r Refusal) Error() string {
	return names.Printable(fmt.Sprintf("%s %d: %v", cmp.Or(r.unit, "line"), r.Number, r.Err))
}

// Unwrap returns the reason.
func (r Refusal) Unwrap() error { return r.Err }

// Result accounts for the entries of an import. Without an error Created, Changed, Unchanged, Refused and Skipped add up
// to Read.
type Result struct {
	Unit      string // what the numbers count, which is "line" or "entry"
	Read      int    // lines with content below the header, or entries of a JSON list
	Created   int
	Changed   int
	Unchanged int
	// Refused includes the entries that are held back by a doubt, and Held counts those.
	Refused []Refusal
	Held    int
	// Skipped are entries that need no import, such as a cancelled event.
	Skipped  []Refusal
	Findings table.Findings
	// Report says how a table was understood. It is nil for other input.
	Report *table.Report
	// Planned describes the first changes of a dry run.
	Planned []string
	// Holidays are the first entries that a dry run of holidays has accepted, in the order of their dates.
	Holidays []attendance.Holiday
	// SavedAs says whether the shifts of a rota are drafts or published.
	SavedAs string
}

// String says what happened to the entries.
func (r *Result) String() string {
	text := fmt.Sprintf("%d read: %d created, %d changed, %d unchanged, %d refused", r.Read, r.Created, r.Changed, r.Unchanged, len(r.Refused)-r.Held)
	if r.Held > 0 {
		text += fmt.Sprintf(", %d held back", r.Held)
	}
	if len(r.Skipped) > 0 {
		text += fmt.Sprintf(", %d skipped", len(r.Skipped))
	}
	return text
}

// IsHopeless reports whether so many entries are wrong that the whole file probably is.
func (r *Result) IsHopeless() bool { return len(r.Refused)-r.Held >= table.MaxRefused }

// leaveOut accounts for lines that are not stored.
func (r *Result) leaveOut(lines []int, cause error) {
	for _, line := range lines {
		if table.IsSkipping(cause) {
			r.Skipped = append(r.Skipped, Refusal{line, cause, r.Unit})
			continue
		}
		r.Refused = append(r.Refused, Refusal{line, cause, r.Unit})
		if table.IsHeld(cause) {
			r.Held++
		}
	}
}
