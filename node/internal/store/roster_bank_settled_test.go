package store

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// No queue and no sweep runs in these tests, so they decide in which order the dates are folded.

const (
	dailyTier  = `"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":2}]`
	weeklyTier = `"overtime_tiers":[{"basis":"week","after_minutes":1920,"multiplier":2}]`
	banking    = `"overtime_bank":{"months":12,"working_days":{"ratio":1},"rest_days":{"ratio":1}}`
	notBanking = `"overtime_bank":{"months":12}`
)

// newBankWeek has Ben, whose shifts last eight hours, and who has taken one of them off in advance.
func newBankWeek(api *tripsAPI, tiers string) *week { return newWeek(api, 0).withBen(tiers) }

func (w *week) withBen(tiers string) *week {
	w.send("POST /v1/roster/schedules?rebuild=1", `[{"schedule":"plain","effective_from":"%s","cycle_start":"%[1]s","cycle":[{"start":"09:00","end":"17:00"}]}]`,
		w.monday-21)
	w.send("POST /v1/roster/employees?rebuild=1", `[{"employee":"ben","name":"x"}]`)
	w.send("POST /v1/roster/assignments?rebuild=1", `[{"employee":"ben","schedule":"plain","from":"%s"}]`, w.monday-21)
	w.payRules("", tiers, banking)
	w.send("POST /v1/roster/absences?rebuild=1", `[{"employee":"ben","date":"%s","kind":"banked_overtime"}]`, w.monday+28)
	return w
}

func (w *week) payRules(dating, tiers, bank string) {
	w.send("POST /v1/roster/settings?rebuild=1&answer=left_out=remove", `{"effective_from":"%s","zone":"UTC",%s"pay":{%s,%s}}`, w.monday-21, dating, tiers, bank)
}

func (w *week) bensWork(from attendance.Date, days, begins, hours int) {
	for d := from; d < from+attendance.Date(days); d++ {
		w.punch("ben", punch.In, w.at(d, begins))
		w.punch("ben", punch.Out, w.at(d, begins+hours))
	}
}

func (w *week) wantNoDebt(when string) {
	w.tb.Helper()
	if body, _ := w.serve(w.request("owner", "GET /v1/overtime-bank?employee=ben", "")); !strings.Contains(body, `"balance_seconds":0,`) {
		w.tb.Errorf("%s, Ben's account is %s, want the hours that he has taken off to cover each other", when, body)
	}
}

func TestSettledHoursDoNotDependOnWhichDatesAreFoldedFirst(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		api := newTripsAPI(s)
		for first := range attendance.Date(5) {
			w := newBankWeek(api, weeklyTier)
			w.bensWork(w.monday, 4, 8, 10)
			w.wantNoDebt("at first")
			w.payRules("", dailyTier, banking)
			s.rebuild(w.id, w.monday+first, w.monday+first)
			w.wantNoDebt(fmt.Sprintf("after a daily rule has reached day %d first", first))

			w = newBankWeek(api, dailyTier)
			w.bensWork(w.monday, 4, 20, 10)
			w.wantNoDebt("at first")
			w.payRules(`"work_date":"end",`, dailyTier, notBanking)
			s.rebuild(w.id, w.monday+first, w.monday+first)
			w.wantNoDebt(fmt.Sprintf("after other work dates have reached day %d first", first))
		}
	})
}

// The fold of a punch leaves its first date alone if that date's punches differ, as they do under another day boundary.
func TestSettledHoursFollowWorkThatLeavesTheFirstDateOfAFold(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		w := newBankWeek(newTripsAPI(s), dailyTier)
		w.payRules(`"day_boundary":"06:00",`, dailyTier, banking)
		w.send("POST /v1/shifts?rebuild=1", `{"changes":[{"employee":"ben","date":"%s","off":true}]}`, w.monday+1)
		w.bensWork(w.monday, 1, 26, 16)
		w.wantNoDebt("at first")
		w.payRules(`"day_boundary":"01:00",`, dailyTier, notBanking)
		work := fold.Work{Company: w.id, Spans: []fold.Span{{Employee: "ben", From: w.monday + 9, To: w.monday + 9}}}
		w.check(fold.FoldStale(w.ctx, Present{w.DB}, foldHome, work))
		w.wantNoDebt("after a fold that begins on Monday")
	})
}

func TestHoursThatWaitForTheirFirstFoldAreSettled(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		w := newBankWeek(newTripsAPI(s), dailyTier)
		w.bensWork(w.monday, 4, 8, 10)
		w.payRules("", dailyTier, notBanking)
		w.wantNoDebt("after the bank has stopped")
	})
}

// Queued dates are first folded for 400 days back, and that limit can divide Ben's row of night shifts.
func TestSettledHoursOfOldDatesDoNotDependOnWhereAFoldBegins(t *testing.T) {
	onEveryEngine(t, func(_ *testing.T, s *testStore) {
		api := newTripsAPI(s)
		for _, back := range []attendance.Date{404, 800} {
			w := newWeek(api, 0)
			w.monday = w.today - back
			w.withBen(dailyTier).bensWork(w.monday, 4, 20, 10)
			s.rebuild(w.id, w.monday, w.monday+28)
			w.wantNoDebt("at first")
			w.payRules(`"work_date":"end",`, dailyTier, notBanking)
			s.rebuild(w.id, w.monday+4, w.monday+4)
			s.rebuild(w.id, w.monday, w.monday+28)
			w.wantNoDebt(fmt.Sprintf("after other work dates have reached the week that began %d days ago", back))
		}
	})
}

func TestAChangeWaitsForTheDaysOfSomeoneInDebt(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		w := newBankWeek(newTripsAPI(s), dailyTier)
		w.bensWork(w.monday, 4, 8, 10)
		holiday := func(part attendance.Part) error {
			request := &change.Request{Company: w.id, By: anOperator, Today: w.today, Rebuild: true, Settle: func(fold.Settlement) bool { return false }}
			_, err := s.Apply(w.ctx, request, change.Holidays{{Calendar: "local", Date: w.monday, Name: "Forgotten", Part: part}})
			return err
		}
		if err := holiday("full"); err == nil || punch.CodeOf(err) != punch.Unavailable || !strings.Contains(err.Error(), "ben") {
			t.Errorf("while Ben's hours cannot be folded, the change got %v, want a retry that names him", err)
		}
		w.wantNoDebt("after his fold")
		if err := holiday(""); err != nil { // only the interfaces refuse such a part
			t.Errorf("once his stored hours cover his time off, the change got %v", err)
		}
		if err := holiday("full"); err != nil {
			t.Errorf("the repair of rules that no fold can use got %v", err)
		}
	})
}

func TestAFirstBookingDoesNotUseHoursThatAQueuedChangePays(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		w := newBankWeek(newTripsAPI(s), dailyTier)
		const timeOff = `[{"employee":"ben","date":"%s","kind":"banked_overtime","remove":%q}]`
		w.send("POST /v1/roster/absences?rebuild=1", timeOff, w.monday+28, "yes")
		w.bensWork(w.monday, 4, 8, 10)
		s.rebuild(w.id, w.monday, w.monday+28)
		w.payRules("", dailyTier, notBanking)
		w.send("POST /v1/roster/absences?rebuild=1", timeOff, w.monday+28, "")
		if body, _ := w.serve(w.request("owner", "GET /v1/overtime-bank?employee=ben", "")); !strings.Contains(body, `"balance_seconds":-28800,`) {
			t.Errorf("Ben's account is %s, want his day off as an advance", body)
		}
	})
}
