package change

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	now      = time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC)
	today    = attendance.DateOf(now)
	operator = &Request{By: access.Operator("ops")}
	mia      = &Request{By: access.Caller(auth.Identity{Subject: "mia", Role: auth.Manager})}
)

func shop() *Facts {
	f := NewFacts()
	f.Now, f.Defaults, f.HasOwner = now, attendance.DefaultSettings("Pacific/Auckland"), true
	for _, id := range []string{"mia", "ben"} {
		f.People[id] = StoredPerson{ID: id, Name: id, Periods: employment.Periods{{}}}
	}
	return f
}

func absence(employee, id string, date attendance.Date) roster.Absence {
	return roster.Absence{Employee: employee, ID: id, Date: date, Kind: "leave", Part: attendance.Full}
}

func TestAChangeWithoutAnActorIsRefused(t *testing.T) {
	for _, c := range []Change{
		Employees{{ID: "eve", Name: "Eve"}}, Company{}, Shifts{new(rota.DateChanges)}, LeaveRequest{Input: &leave.Input{Employee: "ben"}},
	} {
		if _, err := Decide(new(Request), shop(), c); punch.CodeOf(err) != punch.Forbidden {
			t.Errorf("%T: got %v, want Forbidden", c, err)
		}
	}
}

func TestLimitsRefuseOnlyGrowth(t *testing.T) {
	for what, c := range map[string]struct {
		most  int
		store func(f *Facts, n attendance.Date)
		put   func(n attendance.Date) Change // changes record n, or adds it
	}{
		"employees": {maxEmployees, func(f *Facts, _ attendance.Date) { f.Headcount++ }, func(n attendance.Date) Change {
			return Employees{{ID: []string{"ben", "eve"}[min(n, 1)], Name: "New"}}
		}},
		"holidays": {maxHolidays, func(f *Facts, n attendance.Date) { f.Holidays[DayKey{Date: n}] = attendance.Holiday{} }, func(n attendance.Date) Change {
			return Holidays{{Date: n, Name: "New"}}
		}},
		"versions": {maxSettings, func(f *Facts, n attendance.Date) { f.Settings[n] = f.Defaults }, func(n attendance.Date) Change {
			return Settings{{EffectiveFrom: n, Zone: "UTC"}}
		}},
		"assignments": {maxAssignments, func(f *Facts, n attendance.Date) { f.Assignments[DayKey{"ben", n, ""}] = "old" }, func(n attendance.Date) Change {
			return Assignments{{Employee: "ben", From: n}}
		}},
		"holders": {maxHoldings, func(f *Facts, n attendance.Date) { f.Badges[BadgeKey{"7", n.Time()}] = Holding{} }, func(n attendance.Date) Change {
			return Badges{{Badge: "7", Employee: "ben", From: n.Time()}}
		}},
		"absences": {
			maxAbsences, func(f *Facts, n attendance.Date) { f.Absences[DayKey{"ben", today, n.String()}] = attendance.Absence{} },
			func(n attendance.Date) Change { return Absences{absence("ben", n.String(), today)} },
		},
		"bytes of schedules": {
			2, func(f *Facts, n attendance.Date) {
				f.Schedules[DayKey{Date: n}] = attendance.Schedule{Calendar: strings.Repeat("x", maxRuleBytes/2)}
			},
			func(n attendance.Date) Change { return Schedules{{EffectiveFrom: n}} },
		},
	} {
		f := shop()
		for n := range c.most + 1 {
			if c.store(f, attendance.Date(n)); n < c.most-2 {
				continue
			}
			_, err := Decide(operator, f, c.put(today))
			if full := n >= c.most-1; full != (err != nil) || (full && (punch.CodeOf(err) != punch.TooLarge || !strings.Contains(err.Error(), what))) {
				t.Errorf("adding to %d %s: %v", n+1, what, err)
			}
			if _, err := Decide(operator, f, c.put(0)); err != nil {
				t.Errorf("changing one of %d %s: %v", n+1, what, err)
			}
		}
	}
}

// Whatever a manager's file has, her own lines are left out, the others apply as if hers were not there, and the facts stay.
func TestAFileAppliesAsIfWithoutTheManagersOwnLines(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	f := shop()
	for range 300 {
		var file, others Absences
		for range 1 + random.IntN(8) {
			a := absence([]string{"mia", "ben"}[random.IntN(2)], []string{"", "hr"}[random.IntN(2)], today+attendance.Date(random.IntN(3)))
			a.Kind, a.Remove = fmt.Sprint(random.IntN(3)), random.IntN(4) == 0
			a.Part = []attendance.Part{attendance.Full, attendance.FirstHalf, attendance.SecondHalf}[random.IntN(3)]
			if file = append(file, a); a.Employee != "mia" {
				others = append(others, a)
			}
		}
		before := f.clone()
		got, want := absencesAfter(t, mia, f, file), absencesAfter(t, operator, f, others)
		if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(before, f.Records) {
			t.Fatalf("%+v over %v gives %v, want %v", file, before.Absences, got, want)
		}
		f.Absences = absencesAfter(t, operator, f, file)
	}
}

func absencesAfter(t *testing.T, r *Request, f *Facts, file Absences) map[DayKey]attendance.Absence {
	t.Helper()
	plan, err := Decide(r, f, file)
	if err != nil {
		t.Fatal(err)
	}
	after := clone(f.Absences)
	for _, c := range plan.Absences {
		if delete(after, c.Key); c.New != nil {
			after[c.Key] = *c.New
		}
		if span := plan.Refold[c.Key.Employee]; c.Key.Date < span.From || c.Key.Date > span.To {
			t.Errorf("%v changes, but %v is folded", c.Key, span)
		}
	}
	if len(plan.History) != len(plan.Absences) {
		t.Errorf("%d absences change, and the history has %d", len(plan.Absences), len(plan.History))
	}
	return after
}

func TestASecondDeviceDoesNotChangeItsSponsorsPay(t *testing.T) {
	r := &Request{By: access.Caller(auth.Identity{Subject: "tablet", Sponsor: "mia", Role: auth.Manager})}
	more := leave.Policy{Allowances: []leave.Allowance{{Kind: "leave", Days: new(99.0)}}}
	if _, err := Decide(r, shop(), Allowances{"mia", more}); !errors.Is(err, ErrOwnPay) {
		t.Errorf("got %v, want ErrOwnPay", err)
	}
}

// Release 0.3 stored such a line beside the leave, and another system sends it again every night.
func TestOnlySicknessReplacesLeaveWhenItIsRepeated(t *testing.T) {
	for kind, requests := range map[string]int{"vacation": 0, leave.Sick: 1} {
		f, line := shop(), absence("ben", "", today)
		r := leave.Request{Employee: "ben", Kind: "leave", From: today, To: today, State: leave.Approved}
		f.Leave[LeaveKey{Employee: "ben"}], f.Absences[DayKey{"ben", today, r.AbsenceID()}] = r, line.Absence
		line.Kind = kind
		f.Absences[DayKey{"ben", today, ""}] = line.Absence
		if plan, err := Decide(operator, f, Absences{line}); err != nil || len(plan.Leave) != requests {
			t.Errorf("%s: got %+v, %v; want %d requests changed", kind, plan, err, requests)
		}
	}
}
