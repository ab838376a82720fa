package change

import (
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

// TestAPeriodWaitsForItsLastNightAndItsFolds closes February at 09:00 on 1 March, in Berlin.
func TestAPeriodWaitsForItsLastNightAndItsFolds(t *testing.T) {
	local := func(hour, minute int) time.Time { return time.Date(2026, 3, 1, hour-1, minute, 0, 0, time.UTC) }
	last := attendance.DateOf(local(12, 0)) - 1
	nights := func(first attendance.Date) board.Unsettled { // every other night
		cycle := []*attendance.Shift{{Start: 18*60 + 30, End: 7*60 + 10}, nil}
		return board.Unsettled{Schedules: []attendance.Schedule{{Name: "nights", CycleStart: first, Cycle: cycle}}}
	}
	split := board.Unsettled{Shifts: []*attendance.Shift{{Start: 11 * 60, End: 14 * 60, Next: &attendance.Shift{Start: 22 * 60, End: 7 * 60}}}}
	var long board.Unsettled
	long.Note(&attendance.Day{
		Shifts:   []attendance.Planned{{Start: local(-20, 0), End: local(4, 0)}},
		Sessions: []attendance.Session{{State: attendance.SessionMissingOut, Start: local(-20, 0)}},
	})
	for name, c := range map[string]struct {
		unsettled board.Unsettled
		heard     time.Time
		refusal   string
	}{
		"an office":                   {heard: local(5, 0)},
		"a night shift, not reported": {nights(last + 2), local(5, 0), "gate is outstanding"},
		"a night shift, reported":     {nights(last), local(7, 15), ""},
		"a second shift at night":     {split, local(5, 0), "gate is outstanding"},
		"the out of a long shift":     {long, local(5, 0), "gate is outstanding"},
		"a night off":                 {nights(last - 1), local(5, 0), ""},
		"an out that may be held":     {board.Unsettled{LatestIn: local(-10, 0)}, local(5, 0), "gate is outstanding"},
		"an out that was forgotten":   {board.Unsettled{LatestIn: local(-16, 0)}, local(5, 0), ""},
		"too many without an out":     {board.Unsettled{Unread: true}, local(8, 0), "gate is outstanding"},
		"an open session":             {board.Unsettled{Open: true, LatestIn: local(-6, 30)}, local(8, 59), "still open"},
		"a pending fold":              {board.Unsettled{FoldsPending: true}, local(8, 59), "have not been applied to the hours yet"},
	} {
		t.Run(name, func(t *testing.T) {
			f := NewFacts()
			f.Now = local(9, 0)
			f.Defaults = attendance.DefaultSettings("Europe/Berlin")
			f.Unsettled = c.unsettled
			february := Period{
				Name: "2026-02", From: last - 27, To: last, Closed: true, At: f.Now,
				Settled: fold.Settled{Done: true}, Sources: []board.Source{{Name: "gate", LastContact: c.heard}},
			}
			plan, err := Decide(&Request{By: asPayroll}, f, february)
			if c.refusal == "" {
				if err != nil || !plan.Period.Completeness.Complete {
					t.Errorf("got %+v, %v; want a complete period", plan, err)
				}
				return
			}
			if punch.CodeOf(err) != punch.Invalid || punch.AsError(err).Field != "closed" || !strings.Contains(err.Error(), c.refusal) {
				t.Fatalf("got %v, want a refusal with %q", err, c.refusal)
			}

			february.AcceptIncomplete = true
			if plan, err = Decide(&Request{By: asPayroll}, f, february); err != nil || plan.Period.Completeness.Complete {
				t.Fatalf("closing it nevertheless: %+v, %v; want it closed and not complete", plan, err)
			}
			store(f.Periods, plan.Periods)
			february.AcceptIncomplete = false
			if _, err := Decide(&Request{By: asPayroll}, f, february); err != nil {
				t.Errorf("closing a closed period: %v", err)
			}
		})
	}
}
