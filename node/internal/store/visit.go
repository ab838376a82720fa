package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

type visitStore interface {
	// Visit reads what an employee's phone shows when it opens.
	Visit(ctx context.Context, home string, q VisitQuery) (*Visit, error)
	// VisitBalance adds up the stored days of a flexitime account until today.
	VisitBalance(ctx context.Context, home string, q VisitQuery, today attendance.Date) (*VisitBalance, error)
	// AddPlace stores where a punch was made, and queues its dates to be folded again. subject must be the sender of the
	// punch. A punch that already has a place keeps it.
	AddPlace(ctx context.Context, key punch.Key, subject string, place punch.Place) (Placed, error)
	// KioskFacts reads what a kiosk shows besides the roster, for the people whose ids are between first and last.
	KioskFacts(ctx context.Context, home, company, first, last string, look board.Look) (KioskFacts, error)
	// Finalized reports whether the upgrade has been finalized, so that no older release can run any more. It returns
	// what this node last learned, without reading the database.
	Finalized() bool
}

// Placed is the result of AddPlace: the place that the punch has afterwards. Home and PunchedAt are set only if New is
// true, which means that this call has stored the place.
type Placed struct {
	Place     punch.Place
	New       bool
	Home      region.Name
	PunchedAt time.Time
}

// KioskFacts has people's own time zones and their postings by employee id, and the names of devices by source.
type KioskFacts struct {
	Zones, Devices map[string]string
	Postings       map[string][]attendance.Posting
}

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
// Have, because nodes of earlier releases refuse an unknown parameter, but ignore an unknown name.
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

// VisitBalance is a flexitime balance from stored days.
type VisitBalance struct {
	Seconds *int64 `json:"balance_seconds,omitzero"`
	// Unsettled says that a past date has not been folded yet. The balance is then available only from a read that folds
	// the missing days first.
	Unsettled bool `json:"unsettled,omitzero"`
}
