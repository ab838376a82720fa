package change

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

// ownPayCase is a change that concerns the manager Mia, after some preparation by an operator.
type ownPayCase struct {
	name   string
	given  func(c *company)
	change func(c *company) Change
}

func miasPattern(schedule string, from attendance.Date) Change {
	return Pattern{&rota.Pattern{Employees: []string{"mia"}, Schedule: &schedule, From: from}}
}

func miasDayOff(date attendance.Date) Change {
	return Shifts{&rota.DateChanges{List: []rota.DateChange{{Employee: "mia", Date: date, Off: true}}}}
}

func miasForm(edit people.Edit) Change { return Employee{ID: "mia", Edit: &edit} }

func allowance(employee string, days float64) Change {
	return Allowances{employee, leave.Policy{Allowances: []leave.Allowance{{Kind: "leave", Days: &days}}}}
}

func cell[T any](value T) roster.Cell[T] { return roster.Cell[T]{Set: true, Value: value} }

// leaveOn gives Mia paid leave, some days from today.
func leaveOn(days ...attendance.Date) func(*company) {
	return func(c *company) {
		for _, day := range days {
			c.given(Absences{absence("mia", "", c.today+day)})
		}
	}
}

// weeklyTarget spreads seven hours over the shifts of a week that began two days ago.
func weeklyTarget(c *company) {
	c.given(Company{Settings: func(s *attendance.Settings) { s.WeekStart = attendance.Weekday((c.today - 2).Time().Weekday()) }})
	early := c.schedule("early", 2)
	early.WeeklyTargetMinutes = 420
	c.given(Schedules{early})
}

// changesOfHerPay need someone other than Mia.
var changesOfHerPay = []ownPayCase{
	{name: "adding an absence", change: func(c *company) Change { return Absences{absence("mia", "", c.today-3)} }},
	{name: "adding a distant absence", change: func(c *company) Change { return Absences{absence("mia", "", c.today+400)} }},
	{name: "removing an absence", given: leaveOn(-2), change: func(c *company) Change {
		line := absence("mia", "", c.today-2)
		line.Remove = true
		return Absences{line}
	}},
	{name: "a past pattern", given: leaveOn(-3), change: func(c *company) Change { return miasPattern("long", c.today-5) }},
	{name: "a past pattern from a file", given: leaveOn(-3), change: func(c *company) Change {
		return Assignments{{Employee: "mia", From: c.today - 5, Schedule: "long"}}
	}},
	{name: "a pattern over today's leave", given: leaveOn(0), change: func(c *company) Change { return miasPattern("long", c.today) }},
	{name: "a pattern over later leave", given: leaveOn(20), change: func(c *company) Change { return miasPattern("long", c.today+10) }},
	{name: "a later shift under a weekly target", given: func(c *company) {
		weeklyTarget(c)
		leaveOn(-2, -1)(c)
	}, change: func(c *company) Change { return miasDayOff(c.today + 2) }},
	{name: "a start window for a shift that has begun", change: func(c *company) Change {
		early := c.schedule("early", 2)
		early.Cycle[0].StartWindowMinutes = 240
		return Shifts{&rota.DateChanges{List: []rota.DateChange{{Employee: "mia", Date: c.today, Shift: early.Cycle[0]}}}}
	}},
	{name: "today's worked shift", given: func(c *company) { c.work("mia", c.today, 1, 2) }, change: func(c *company) Change {
		return miasDayOff(c.today)
	}},
	{name: "today's shift before its punches arrive", change: func(c *company) Change { return miasDayOff(c.today) }},
	{name: "a pattern that only she has", given: func(c *company) {
		c.given(miasPattern("long", c.today-5))
		leaveOn(-3)(c)
	}, change: func(c *company) Change { return Schedules{c.schedule("long", 4)} }},
	{name: "a future pattern from a file", change: func(c *company) Change {
		return Assignments{{Employee: "mia", From: c.today + 10, Schedule: "long"}}
	}},
	{name: "a pattern that only she will have", given: func(c *company) { c.given(miasPattern("long", c.today+20)) }, change: func(c *company) Change {
		return Schedules{c.schedule("long", 4)}
	}},
	{name: "a calendar that only she has", given: func(c *company) {
		long := c.schedule("long", 3)
		long.Calendar = "hers"
		c.given(Schedules{long})
		c.given(miasPattern("long", c.today-5))
	}, change: func(c *company) Change {
		return Holidays{{Calendar: "hers", Date: c.today - 3, Name: "Feast", Part: attendance.Full}}
	}},
	{name: "a colleague's badge", given: func(c *company) { c.given(Badges{{Badge: "55", Employee: "ben"}}) }, change: func(*company) Change {
		return Handover{Badge: "55", Employee: "mia", Transfer: true}
	}},
	{name: "a badge with earlier punches", given: func(c *company) { c.work("777", c.today-2, 8, 16) }, change: func(*company) Change {
		return Handover{Badge: "777", Employee: "mia", Earlier: true}
	}},
	{name: "a badge with earlier punches from a file", given: func(c *company) { c.work("777", c.today-2, 8, 16) }, change: func(*company) Change {
		return Badges{{Badge: "777", Employee: "mia"}}
	}},
	{name: "an allowance", given: func(c *company) { c.given(allowance("", 20)) }, change: func(*company) Change { return allowance("mia", 99) }},
	{name: "an allowance that outlasts the company's", given: func(c *company) { c.given(allowance("", 99)) }, change: func(*company) Change {
		return allowance("mia", 99)
	}},
	{name: "a manual entry", given: func(c *company) { c.given(allowance("", 20)) }, change: func(c *company) Change {
		entry := ledger.Entry{
			ID: attendance.ID(punch.IDAt(now)), Type: ledger.Manual, Date: c.today, Kind: "leave", Reason: "Anniversary",
			Days: new(5.0),
		}
		return BalanceEntry{Employee: "mia", Entry: entry}
	}},
	{name: "a flexitime balance", change: func(c *company) Change {
		return Employees{{ID: "mia", Name: "mia", Flexitime: cell[int64](720000), FlexitimeFrom: cell(c.today - 3)}}
	}},
	{name: "her first day", change: func(c *company) Change {
		return Employees{{ID: "mia", Name: "mia", ActiveFrom: cell(c.at(c.today-50, 0))}}
	}},
	{name: "her last day", given: func(c *company) {
		c.given(Employees{{ID: "mia", Name: "mia", ActiveTo: cell(c.at(c.today+30, 0))}})
	}, change: func(*company) Change { return miasForm(people.Edit{Employment: []people.Period{{}}}) }},
	{name: "a zone that makes her morning a night", given: func(c *company) {
		early := c.schedule("early", 2)
		early.Premiums = []attendance.Premium{{Name: "night", Start: new(attendance.Clock(18 * 60)), End: new(attendance.Clock(6 * 60))}}
		c.given(Schedules{early})
		c.work("mia", c.today-3, 8, 10)
	}, change: func(c *company) Change { return miasForm(people.Edit{Zone: &c.zoneOfNight}) }},
}

// harmlessChanges concern Mia too, but leave her pay alone, or change it for everybody.
var harmlessChanges = []ownPayCase{
	{name: "her name", change: func(*company) Change { return miasForm(people.Edit{Name: new("Maria")}) }},
	{name: "a fresh badge", change: func(*company) Change { return Handover{Badge: "8", Employee: "mia", Earlier: true} }},
	{name: "a future shift", given: leaveOn(-2), change: func(c *company) Change { return miasDayOff(c.today + 20) }},
	{name: "the rest of her week under a weekly target", given: func(c *company) {
		weeklyTarget(c)
		c.work("mia", c.today-2, 1, 2)
	}, change: func(c *company) Change { return miasDayOff(c.today + 2) }},
	{name: "everybody's pattern", given: leaveOn(-2), change: func(c *company) Change { return Schedules{c.schedule("early", 3)} }},
	{name: "everybody's allowance", change: func(*company) Change { return allowance("", 30) }},
	{name: "a colleague's absence", change: func(c *company) Change { return Absences{absence("ben", "", c.today-2)} }},
}

// actors says who may change Mia's pay.
var actors = []struct {
	name         string
	identity     auth.Identity
	selfApproval bool
	mayRaise     bool
}{
	{name: "she herself", identity: auth.Identity{Subject: "mia", Role: auth.Manager}},
	{name: "her second device", identity: auth.Identity{Subject: "tablet", Sponsor: "mia", Role: auth.Manager}},
	{name: "she under self_approval", identity: auth.Identity{Subject: "mia", Role: auth.Manager}, selfApproval: true, mayRaise: true},
	{name: "another manager", identity: auth.Identity{Subject: "max", Role: auth.Manager}, mayRaise: true},
	{name: "an integration", identity: auth.Identity{Subject: "hr-system", Role: auth.Manager}, mayRaise: true},
	{name: "an operator with her name", identity: auth.Identity{Subject: "mia", Role: auth.Operator}, mayRaise: true},
}

// try decides the case for every actor in every zone. wantRefusal is told whether the actor may raise Mia's pay.
func (o ownPayCase) try(t *testing.T, wantRefusal func(mayRaise bool) bool) {
	for _, place := range places {
		for _, actor := range actors {
			c := newCompany(t, place)
			c.given(Company{Settings: func(s *attendance.Settings) { s.SelfApproval = actor.selfApproval }})
			if o.given != nil {
				o.given(c)
			}
			plan, err := c.decide(access.Caller(actor.identity), o.change(c))
			switch {
			case wantRefusal(actor.mayRaise):
				if !errors.Is(err, ErrOwnPay) {
					t.Errorf("%s in %s: got %v, want ErrOwnPay", actor.name, place.zone, err)
				}
			case err != nil:
				t.Errorf("%s in %s: %v", actor.name, place.zone, err)
			case len(plan.History) == 0:
				t.Errorf("%s in %s: nothing has changed", actor.name, place.zone)
			}
		}
	}
}

func TestOnlySomeoneElseChangesAManagersPay(t *testing.T) {
	for _, o := range changesOfHerPay {
		t.Run(o.name, func(t *testing.T) { o.try(t, func(mayRaise bool) bool { return !mayRaise }) })
	}
}

func TestWhatAManagerApprovesForHerselfIsListed(t *testing.T) {
	for _, o := range changesOfHerPay {
		c := newCompany(t, places[2])
		c.given(Company{Settings: func(s *attendance.Settings) { s.SelfApproval = true }})
		if o.given != nil {
			o.given(c)
		}
		for _, actor := range actors {
			plan, err := c.decide(access.Caller(actor.identity), o.change(c))
			if err != nil {
				t.Fatalf("%s by %s: %v", o.name, actor.name, err)
			}
			listed := slices.ContainsFunc(plan.History, func(e history.Event) bool { return e.Kind == history.OwnPayKind && e.Employee == "mia" })
			if want := actor.selfApproval || !actor.mayRaise; listed != want {
				t.Errorf("%s by %s: listed is %t, want %t", o.name, actor.name, listed, want)
			}
		}
	}
}

func TestAManagerMakesChangesThatLeaveHerPayAlone(t *testing.T) {
	for _, o := range harmlessChanges {
		t.Run(o.name, func(t *testing.T) { o.try(t, func(bool) bool { return false }) })
	}
}

// The roster of a company without an owner is commonly kept by its only manager.
func TestWithoutAnOwnerOnlyTheRotaNeedsSomeoneElse(t *testing.T) {
	for _, o := range changesOfHerPay {
		c := newCompany(t, places[0])
		c.facts.HasOwner = false
		if o.given != nil {
			o.given(c)
		}
		change := o.change(c)
		_, err := c.decide(mia.By, change)
		var want error
		switch change.(type) {
		case Pattern, Shifts:
			want = ErrOwnPay
		}
		if !errors.Is(err, want) {
			t.Errorf("%s: got %v, want %v", o.name, err, want)
		}
	}
}

func TestADismissedManagerCannotRehireHerself(t *testing.T) {
	c := newCompany(t, places[0])
	c.given(Employees{{ID: "mia", Name: "mia", ActiveTo: cell(now.Add(-48 * time.Hour))}})
	if _, err := c.decide(mia.By, miasForm(people.Edit{Employment: []people.Period{{}}})); punch.CodeOf(err) != punch.Forbidden {
		t.Errorf("got %v, want Forbidden", err)
	}
}
