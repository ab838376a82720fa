package change

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

func lastWeek(closed bool) Period {
	return Period{Name: "week", From: today - 14, To: today - 8, Closed: closed, Settled: fold.Settled{Done: true}, At: now}
}

func TestWhatAClosingWaitsFor(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*Facts, *Period)
		want punch.Code
	}{
		"nothing":             {func(*Facts, *Period) {}, ""},
		"a device that is up": {func(_ *Facts, p *Period) { p.Sources = []board.Source{{Name: "door", LastContact: now}} }, ""},
		"a silent device": {func(_ *Facts, p *Period) {
			p.Sources = []board.Source{{Name: "door", LastContact: now.AddDate(0, 0, -10)}}
		}, punch.Invalid},
		"a device with punches": {func(_ *Facts, p *Period) {
			p.Sources = []board.Source{{Name: "door", LastContact: now, Waiting: 1, Oldest: now.AddDate(0, 0, -10)}}
		}, punch.Invalid},
		"its last date":          {func(_ *Facts, p *Period) { p.To = today + 1 }, punch.Invalid},
		"a date further west":    {func(f *Facts, p *Period) { p.To, f.Unsettled.Zones = today, []string{"America/Los_Angeles"} }, punch.Invalid},
		"an open session":        {func(f *Facts, _ *Period) { f.Unsettled.Open = true }, punch.Invalid},
		"a queued fold":          {func(f *Facts, _ *Period) { f.Unsettled.FoldsPending = true }, punch.Invalid},
		"days not yet computed":  {func(_ *Facts, p *Period) { p.Settled.Done = false }, punch.Unavailable},
		"a date that ended here": {func(f *Facts, p *Period) { p.To, f.Defaults.DayBoundary = today, 0 }, ""},
	} {
		f, p := shop(), lastWeek(true)
		c.edit(f, &p)
		if _, code := try(asPayroll, f, p); code != c.want {
			t.Errorf("%s: got %q, want %q", name, code, c.want)
		}

		p.AcceptIncomplete = true
		plan, code := try(asPayroll, f, p)
		if code != "" || plan.Period.Completeness.Complete != (c.want == "") || !strings.Contains(plan.Period.Document, `"outstanding"`) {
			t.Fatalf("%s, accepted: got %+v, %q; want it closed with its completeness", name, plan, code)
		}

		store(f.Periods, plan.Periods)
		p.AcceptIncomplete = false
		if again, code := try(asPayroll, f, p); code != "" || len(again.Periods)+len(again.Feed)+len(again.Audit) > 0 {
			t.Errorf("%s, repeated: got %+v, %q; want success without a write", name, again, code)
		}
	}
}

func TestWhichPeriodsCanBeStored(t *testing.T) {
	for name, c := range map[string]struct {
		by   access.Actor
		edit func(*Facts, *Period)
		want punch.Code
	}{
		"reopened by a manager":       {asMia, func(*Facts, *Period) {}, ""},
		"by the manager of a team":    {asLea, func(*Facts, *Period) {}, punch.Forbidden},
		"by an employee":              {asBen, func(*Facts, *Period) {}, punch.Forbidden},
		"reopened despite adjustment": {asMia, func(f *Facts, _ *Period) { f.Adjusted = true }, punch.Conflict},
		"with other dates":            {asMia, func(_ *Facts, p *Period) { p.To++ }, punch.Conflict},
		"sharing one date":            {asMia, func(_ *Facts, p *Period) { p.Name, p.From = "next", p.To }, punch.Conflict},
		"the next one":                {asMia, func(_ *Facts, p *Period) { p.Name, p.From, p.To = "next", p.To+1, p.To+7 }, ""},
		"ending before it begins":     {asMia, func(_ *Facts, p *Period) { p.To = p.From - 1 }, punch.Invalid},
	} {
		f, p := shop(), lastWeek(false)
		f.Periods["week"] = lastWeek(true).Period
		c.edit(f, &p)
		if _, code := try(c.by, f, p); code != c.want {
			t.Errorf("%s: got %q, want %q", name, code, c.want)
		}
	}
}

func TestOnlyAReopeningQueuesThePeriodsDates(t *testing.T) {
	f := shop()
	for i, step := range []struct{ closed, queues bool }{{false, false}, {true, false}, {false, true}, {false, false}} {
		p := lastWeek(step.closed)
		plan, code := try(asMia, f, p)
		if code != "" || (plan.Refold[""] == fold.Span{From: p.From, To: p.To}) != step.queues {
			t.Fatalf("step %d: got %+v, %q; want everyone's dates queued: %t", i, plan, code, step.queues)
		}
		store(f.Periods, plan.Periods)
	}
}
