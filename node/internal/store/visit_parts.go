package store

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// VisitQuery says which employee opens the phone page, and which versions of its parts the phone has cached.
type VisitQuery struct {
	Company, Employee string
	Now               time.Time
	Look              board.Look
	Have              Versions
}

// NewestPunches is how far back the latest punches reach for a caller who has the older ones. It spans the longest shift
// and the three hours after it, in which the page still offers to clock out even if no day shows the session.
const NewestPunches = 28 * time.Hour

// HasOlderPunches reports whether the caller takes the punches before NewestPunches from its days. It says so by a name in
// Have.
func (q *VisitQuery) HasOlderPunches() bool {
	_, has := q.Have["older_punches"]
	return has
}

// Versions maps the names of a visit's parts to their versions. The name of a day is its date.
type Versions map[string]string

// Update records the current version of a part in v, and reports whether the part must be sent, because have lacks it or
// has another version. An empty version in have matches any version.
func (v Versions) Update(have Versions, name, version string) bool {
	v[name] = version
	kept, ok := have[name]
	return !ok || (kept != "" && kept != version)
}

// Visit is what an employee's phone shows when it opens. Days, Plan and Workplace contain only the parts whose current
// version the phone does not have.
type Visit struct {
	board.Company
	CompanyName, Name, Zone string
	Today                   attendance.Date // in Zone
	Staying                 bool            // the person is on the roster, and her employment has no end or gap
	Flexitime               bool            // the person has a flexitime account
	Rota                    bool            // the company publishes or shares its rota
	Versions                Versions
	Days                    []VisitDay
	Plan                    []PlannedDay
	Workplace               *VisitWorkplace // sent only together with Plan
	Latest                  []attendance.Stamp
	Requests                []VisitRequest
}

// VisitWorkplace has the company's jobs, and the sites and postings of a plan's dates.
type VisitWorkplace struct {
	attendance.Workplace
	Postings []attendance.Posting `json:"postings,omitempty"`
}

// VisitDay is a stored day.
type VisitDay struct {
	attendance.Day
	Revision int64 `json:"revision"`
}

// PlannedDay is what a phone needs of rota.Day.
type PlannedDay struct {
	Date     attendance.Date      `json:"date"`
	Zone     string               `json:"zone"`
	Shifts   []attendance.Planned `json:"shifts"`
	Standby  []attendance.Planned `json:"standby,omitempty"`
	Flexible bool                 `json:"flexible,omitzero"`
}

// VisitRequest is what a phone needs of a correction.
type VisitRequest struct {
	ID       string    `json:"id"`
	Op       string    `json:"op"`
	Decision string    `json:"decision"`
	Kind     string    `json:"kind,omitempty"`
	Target   string    `json:"target,omitempty"`
	At       time.Time `json:"at,omitzero"`
}
