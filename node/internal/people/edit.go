package people

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// Edit changes a person. A nil member keeps its value, and an empty text clears it.
type Edit struct {
	Name       *string  `json:"name"`
	Team       *string  `json:"team"`
	Email      *string  `json:"email"`
	Zone       *string  `json:"zone"`
	PIN        *string  `json:"pin"`
	Employment []Period `json:"employment"`

	// Site and Jobs apply from the date From on.
	Site *string   `json:"site"`
	Jobs *[]string `json:"jobs"`
	From string    `json:"from"`
}

// Conflict refuses a value that belongs to someone else.
func Conflict(field, message string) error {
	return &punch.Error{Code: punch.Conflict, Field: field, Message: message}
}

func set[T any](v T) roster.Cell[T] { return roster.Cell[T]{Set: true, Value: v} }

func text(s *string) roster.Cell[string] {
	if s == nil {
		return roster.Cell[string]{}
	}
	return set(strings.TrimSpace(*s))
}

// Place returns a roster entry with only the edit's zone, site and jobs. The caller needs these first, because they
// determine the time zones in which Entry reads the dates of employment.
func (e *Edit) Place(id string) (entry roster.Employee, err error) {
	entry = roster.Employee{ID: id, Zone: text(e.Zone), Site: text(e.Site)}
	if e.Jobs != nil {
		entry.Jobs = set(strings.Join(*e.Jobs, ";"))
	}
	if e.From == "" {
		return entry, nil
	}
	if entry.SiteFrom, err = attendance.ParseDate(e.From); err != nil {
		return entry, punch.InvalidField("from", "%s", err)
	}
	if e.Site == nil && e.Jobs == nil {
		return entry, punch.InvalidField("from", "applies only to site and jobs; send one of them")
	}
	return entry, nil
}

// Entry returns the valid roster entry that applies the edit to old. An unchanged PIN keeps its hash, so that repeating
// an edit changes nothing.
func (e *Edit) Entry(old *Person, z Zones) (entry roster.Employee, err error) {
	if entry, err = e.Place(old.ID); err != nil {
		return entry, err
	}
	entry.Name = text(cmp.Or(e.Name, &old.Name)).Value
	entry.Team = text(e.Team)
	entry.Email = text(e.Email)
	entry.Email.Value = strings.ToLower(entry.Email.Value)
	if e.Employment != nil {
		periods, err := e.periods(old, z)
		if err != nil {
			return entry, err
		}
		from, to, gaps := periods.Stored()
		entry.ActiveFrom = set(from)
		entry.ActiveTo = set(to)
		entry.Gaps = set(gaps)
	}
	if err := entry.Validate(); err != nil {
		return entry, err
	}
	switch {
	case e.PIN == nil:
	case *e.PIN == "":
		entry.PINHash = set("")
	case !roster.CheckPIN(old.PINHash, *e.PIN):
		entry.PINHash.Set = true
		entry.PINHash.Value, err = roster.HashPIN(*e.PIN)
	}
	return entry, err
}

// periods turns dates into instants. A date that has not changed keeps the time of day that an import gave it.
func (e *Edit) periods(old *Person, z Zones) (employment.Periods, error) {
	if n := len(e.Employment); n == 0 || n > employment.MaxPeriods {
		return nil, punch.InvalidField("employment", "must have 1 to %d periods, has %d", employment.MaxPeriods, n)
	}
	before := old.Employment(z)
	list := make(employment.Periods, len(e.Employment))
	for i, p := range e.Employment {
		from, badFirst := startOf(p.FirstDay, 0, z)
		to, badLast := startOf(p.LastDay, 1, z)
		if err := cmp.Or(badFirst, badLast); err != nil {
			return nil, punch.InvalidField("employment", "period %d: %s", i+1, err)
		}
		if n := slices.IndexFunc(before, func(b Period) bool { return b.FirstDay == p.FirstDay }); n >= 0 {
			from = old.Periods[n].From
		}
		if n := slices.IndexFunc(before, func(b Period) bool { return b.LastDay == p.LastDay }); n >= 0 {
			to = old.Periods[n].To
		}
		if !to.IsZero() && !to.After(from) {
			return nil, punch.InvalidField("employment", "period %d ends before it starts", i+1)
		}
		if i > 0 && (list[i-1].To.IsZero() || from.Before(list[i-1].To)) {
			return nil, punch.InvalidField("employment", "period %d must start after the last day of period %d", i+1, i)
		}
		list[i] = attendance.Employment{From: from, To: to}
	}
	return list, nil
}

// startOf parses day, adds after days to it, and returns the first instant of the resulting date. It returns the zero time
// if day is empty.
func startOf(day string, after attendance.Date, z Zones) (time.Time, error) {
	if day == "" {
		return time.Time{}, nil
	}
	date, err := attendance.ParseDate(day)
	if err != nil {
		return time.Time{}, err
	}
	return employment.StartOf(date+after, z.On(date)), nil
}
