package change

import (
	"errors"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// place is a company's zone, and another one in which the company's morning is night.
type place struct{ zone, zoneOfNight string }

// At the tests' time, noon in UTC, it is early morning in Honolulu and already the next date on Kiritimati.
var places = []place{{"Europe/Berlin", "Pacific/Honolulu"}, {"Pacific/Honolulu", "UTC"}, {"Pacific/Kiritimati", "UTC"}}

// company stands in for the store: it keeps one company's records in memory, and gives every decision all of them. So it
// tests the rules, and not whether a change names the facts that it needs, which the tests of the API do.
type company struct {
	place
	t       *testing.T
	facts   *Facts
	loc     *time.Location
	today   attendance.Date
	punches map[string][]attendance.Punch // by employee or badge
}

// newCompany has Mia and Ben on the pattern "early", from 01:00 to 02:00 every day. Nobody has the pattern "long".
func newCompany(t *testing.T, p place) *company {
	t.Helper()
	loc, err := zone.Load(p.zone)
	if err != nil {
		t.Fatal(err)
	}
	c := &company{place: p, t: t, facts: shop(), loc: loc, today: attendance.DateOf(now.In(loc)), punches: map[string][]attendance.Punch{}}
	c.facts.Defaults = attendance.DefaultSettings(p.zone)
	c.given(Schedules{c.schedule("early", 2), c.schedule("long", 3)})
	for id := range c.facts.People {
		c.given(Assignments{{Employee: id, From: c.today - 70, Schedule: "early"}})
	}
	return c
}

// schedule returns a pattern with a shift from 01:00 on every day.
func (c *company) schedule(name string, endHour attendance.Clock) attendance.Schedule {
	return attendance.Schedule{
		Name: name, EffectiveFrom: c.today - 70, CycleStart: c.today - 70, Cycle: []*attendance.Shift{{Start: 60, End: endHour * 60}},
	}
}

func (c *company) at(date attendance.Date, hour int) time.Time {
	year, month, day := date.Time().Date()
	return time.Date(year, month, day, hour, 0, 0, 0, c.loc)
}

// work records a clock-in and a clock-out under an employee's id or a badge.
func (c *company) work(id string, date attendance.Date, fromHour, toHour int) {
	for kind, at := range map[punch.Kind]time.Time{punch.In: c.at(date, fromHour), punch.Out: c.at(date, toHour)} {
		c.punches[id] = append(c.punches[id], attendance.Punch{ID: attendance.ID(punch.IDAt(at)), Kind: kind, At: at})
	}
}

// given stores a change by an operator, which must succeed.
func (c *company) given(change Change) {
	c.t.Helper()
	plan, err := c.decide(operator.By, change)
	if err != nil {
		c.t.Fatalf("preparing with %+v: %v", change, err)
	}
	store(c.facts.People, plan.People)
	store(c.facts.Badges, plan.Badges)
	store(c.facts.Assignments, plan.Assignments)
	store(c.facts.Shifts, plan.Shifts)
	store(c.facts.Absences, plan.Absences)
	store(c.facts.Schedules, plan.Schedules)
	store(c.facts.Settings, plan.Settings)
	store(c.facts.Documents, plan.Documents)
}

func store[K comparable, V any](records map[K]V, deltas []Delta[K, V]) {
	for _, delta := range deltas {
		delete(records, delta.Key)
		if delta.New != nil {
			records[delta.Key] = *delta.New
		}
	}
}

// decide returns the plan of a change that may reach old days. The error includes the refusals of single entries.
func (c *company) decide(by access.Actor, change Change) (*Plan, error) {
	request := &Request{By: by, Today: c.today, Rebuild: true}
	if _, err := request.Needs(change); err != nil {
		return nil, err
	}
	c.load()
	plan, err := decideLoading(request, c.facts, change)
	if err != nil {
		return nil, err
	}
	for _, outcome := range plan.Outcomes {
		err = errors.Join(err, outcome.Err)
	}
	return plan, err
}

// decideLoading supplies the facts that Decide asks for on demand. Someone whose hours a test has not set has none.
func decideLoading(r *Request, f *Facts, change Change) (*Plan, error) {
	clear(f.Colleagues)
	for {
		plan, err := Decide(r, f, change)
		var hours *NeedsHours
		var colleagues *NeedsColleagues
		var approvers *NeedsApprovers
		switch {
		case errors.As(err, &approvers):
			f.Approvers = new(Approvers) // nobody else could approve
		case errors.As(err, &hours):
			f.Hours[hours.Employee] = Hours{Rules: f.ruleSet()}
		case errors.As(err, &colleagues):
			var placements []Placement
			for id := range f.People {
				if schedule := inEffect(f.Assignments)(DayKey{Employee: id, Date: colleagues.Date + 1}); schedule != nil && id != colleagues.Employee {
					placements = append(placements, Placement{Schedule: *schedule})
				}
			}
			f.Colleagues[*colleagues] = placements
		default:
			return plan, err
		}
	}
}

// load derives the facts that the store would read from other tables or indexes.
func (c *company) load() {
	f := c.facts
	f.LeaveLoaded = true
	punched := map[string][]time.Time{}
	for id, list := range c.punches {
		for i := range list {
			punched[id] = append(punched[id], list[i].At)
		}
	}
	f.Claims = map[Claim][]string{{ErasedClaim, "zelda"}: {"zelda"}}
	for key, holding := range f.Badges {
		claim := Claim{BadgeClaim, key.Badge}
		f.Claims[claim] = append(f.Claims[claim], holding.Employee)
	}
	for id := range f.People {
		if claim := (Claim{EmailClaim, f.People[id].Email}); claim.Value != "" {
			f.Claims[claim] = append(f.Claims[claim], id)
		}
		f.Timelines[id] = c.timeline(id)
		f.Hours[id] = Hours{Timelines: []attendance.Timeline{f.Timelines[id]}, Rules: f.ruleSet(), Punched: punched}
	}
}

func (c *company) timeline(id string) attendance.Timeline {
	t := attendance.Timeline{Employee: id, From: c.today - 14, To: c.today + 28, Rostered: true, Punches: c.punches[id]}
	for key, schedule := range c.facts.Assignments {
		if key.Employee == id {
			t.Assignments = append(t.Assignments, attendance.Assignment{From: key.Date, Schedule: schedule})
		}
	}
	for key, a := range c.facts.Absences {
		if key.Employee == id {
			t.Absences = append(t.Absences, a)
		}
	}
	return t
}
