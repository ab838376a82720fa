// Package held describes the rows that imports have held back because of a doubt. Such a row is on the checklist of the pay run
// that contains its date, until a later import releases it or somebody dismisses it. It is only a reminder: it has no times or
// amounts from which it could be imported, and no fold reads it.
package held

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// These kinds of import have rules of their own.
const (
	Punches = "punches"
	Wages   = "wages"
)

// Kinds are all kinds of import.
var Kinds = []string{Punches, "employees", "badges", "assignments", "holidays", "absences", "shifts", "balances", Wages}

// MaxRows bounds the rows of a company, because an import reads them all. A month of 10,000 people has at most 310,000.
const MaxRows = 500_000

// maxHours is far beyond any real row, and keeps sums finite.
const maxHours = 1e9

// Row stands for all that one kind of import has held back for a person's date. Kind, Employee and Date are its identity.
type Row struct {
	Kind string `json:"kind,omitempty"`
	// Employee need not be on the roster. It is empty for a row about nobody, such as a holiday.
	Employee string          `json:"employee,omitempty"`
	Date     attendance.Date `json:"date"`
	Line     int             `json:"line,omitzero"`  // in the file
	Code     string          `json:"code,omitempty"` // names the doubt
	Hours    float64         `json:"hours,omitzero"`
	// MadeAt is set when the row is stored, from the database's clock.
	MadeAt time.Time `json:"made_at,omitzero"`
}

// Validate checks a row. Code is limited to the characters of a name, so that it cannot quote the file.
func (r Row) Validate() error {
	switch {
	case !slices.Contains(Kinds, r.Kind):
		return punch.InvalidField("kind", "must be one of %v", Kinds)
	case r.Employee != "" && !punch.ValidEmployee(r.Employee):
		return punch.InvalidField("employee", punch.EmployeeRule)
	case r.Date < attendance.MinDate || r.Date > attendance.MaxDate:
		return punch.InvalidField("date", "must be from %s to %s", attendance.MinDate, attendance.MaxDate)
	case r.Line < 0:
		return punch.InvalidField("line", "must not be negative")
	case r.Code != "" && !punch.ValidSource(r.Code):
		return punch.InvalidField("code", punch.NameRule)
	case !(-maxHours <= r.Hours && r.Hours <= maxHours): // true for NaN too
		return punch.InvalidField("hours", "must be a number from %.0f to %.0f", -maxHours, maxHours)
	}
	return nil
}

// Same reports whether two rows differ at most in MadeAt.
func (r Row) Same(other Row) bool {
	other.MadeAt = r.MadeAt
	return r == other
}

func compare(a, b Row) int {
	return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.Kind, b.Kind))
}
