package people

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// The states of employment.
const (
	Active   = "active"
	Upcoming = "upcoming" // starts or returns later
	Left     = "left"
)

// MaxTeams bounds the list of teams.
const MaxTeams = 5000

// Query asks for people in the order of their names.
type Query struct {
	board.Scope
	Search             string
	State              string // Active, which includes Upcoming, or Left; anything else lists everyone
	AfterName, AfterID string
	Limit              int
	Now                time.Time
}

// Person is a stored employee.
type Person struct {
	ID, Name, Team, Email, Zone string
	PINHash                     string
	Periods                     employment.Periods
	FlexitimeFrom               string
	FlexitimeSeconds            int64
	Postings                    []attendance.Posting `json:",omitempty"` // in the order of their dates
	Badges                      []string             // the badges held now; loaded only when the query names the employee
}

// State returns the person's state of employment.
func (p *Person) State(now time.Time) string {
	for _, e := range p.Periods {
		switch {
		case !e.To.IsZero() && !e.To.After(now):
		case e.From.After(now):
			return Upcoming
		default:
			return Active
		}
	}
	return Left
}

// Location returns the person's own zone, or else the given one.
func (p *Person) Location(company *time.Location) (*time.Location, error) {
	if p.Zone == "" {
		return company, nil
	}
	return zone.Load(p.Zone)
}

// Period is a period of employment as people state it: both days are included, and an empty one is an open end.
type Period struct {
	FirstDay string `json:"first_day,omitempty"`
	LastDay  string `json:"last_day,omitempty"`
}

// LastDays returns the last day of each period of employment, and attendance.MaxDate for one without an end. From the date joinFrom
// on, a period that the next one follows without a gap has no last day, because a renewed contract is not a leaving.
func (p *Person) LastDays(z Zones, joinFrom attendance.Date) (days []attendance.Date) {
	for i, e := range p.Periods {
		last := attendance.MaxDate
		if !e.To.IsZero() {
			last = End.date(z.Local(e.To, End))
		}
		renewed := i+1 < len(p.Periods) && Start.date(z.Local(p.Periods[i+1].From, Start)) <= last+1
		if !renewed || last < joinFrom {
			days = append(days, last)
		}
	}
	return days
}

// Employment returns the person's periods as dates.
func (p *Person) Employment(z Zones) []Period {
	list := make([]Period, len(p.Periods))
	for i, e := range p.Periods {
		if !e.From.IsZero() {
			list[i].FirstDay = Start.date(z.Local(e.From, Start)).String()
		}
		if !e.To.IsZero() {
			list[i].LastDay = End.date(z.Local(e.To, End)).String()
		}
	}
	return list
}
