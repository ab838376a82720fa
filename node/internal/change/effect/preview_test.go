package effect

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const today attendance.Date = 20_000

// absentees is a company whose people have missed a shift every day. All dates before yesterday are closed.
type absentees struct {
	Store
	people int
	dates  attendance.Date
	delay  time.Duration // of each sheet
}

func (a absentees) FirstDay(context.Context, region.Name, string) (attendance.Date, bool, error) {
	return today - a.dates, true, nil
}

func (absentees) Periods(context.Context, region.Name, string) ([]payperiod.Period, error) {
	return []payperiod.Period{{To: today - 2, Closed: true}}, nil
}

func (a absentees) Folded(_ context.Context, _ region.Name, _, _ string, limit int) (ids []string, err error) {
	for i := range min(a.people, limit) {
		ids = append(ids, strconv.Itoa(i))
	}
	return ids, nil
}

func (absentees) Staff(context.Context, string, *people.Query, board.Look) ([]people.Person, time.Duration, error) {
	return []people.Person{{ID: "1", Name: "Anna Berg"}}, 0, nil
}

func (absentees) Holders(context.Context, region.Name, []fold.Badge) ([]fold.Holding, error) {
	return []fold.Holding{{ID: "card", Employee: "1"}}, nil
}

func daily(end attendance.Clock) []attendance.Schedule {
	return []attendance.Schedule{{Name: "daily", EffectiveFrom: today - 1000, CycleStart: today, Cycle: []*attendance.Shift{{Start: 540, End: end}}}}
}

func (a absentees) WorkSheet(ctx context.Context, _ region.Name, work fold.Work) (sheet fold.Sheet, err error) {
	time.Sleep(a.delay)
	settings := attendance.DefaultSettings("UTC")
	settings.Calendar = "c"
	sheet.RuleSet = &attendance.RuleSet{Settings: []attendance.Settings{settings}, Schedules: daily(1020), Holidays: []attendance.Holiday{holiday(100)}}
	sheet.Periods = []payperiod.Period{{To: today - 2, Closed: true}}
	for _, span := range work.Spans {
		sheet.Rows = append(sheet.Rows, fold.Row{
			Employee: span.Employee, From: span.From, To: span.To, Rostered: true, Assignments: []attendance.Assignment{{Schedule: "daily"}},
		})
	}
	return sheet, ctx.Err()
}

func holiday(ago attendance.Date) attendance.Holiday {
	return attendance.Holiday{Calendar: "c", Date: today - ago, Name: "Feast", Part: attendance.Full}
}

func (a absentees) preview(t *testing.T, draft *Draft) *Impact {
	t.Helper()
	impact, err := draft.Preview(t.Context(), a, Scope{Today: today, Now: today.Time().Add(12 * time.Hour), Patience: 5 * time.Second})
	if err != nil {
		t.Fatal(err)
	}
	return impact
}

func TestTheLimitsOfAPreviewOfRules(t *testing.T) {
	ending := func(end attendance.Clock) change.Plan {
		return change.Plan{
			Schedules: []change.Delta[change.DayKey, attendance.Schedule]{{New: &daily(end)[0]}},
			Refold:    map[string]fold.Span{"": {From: today - 1000, To: attendance.MaxDate}},
		}
	}
	moved := change.Plan{Holidays: []change.Delta[change.DayKey, attendance.Holiday]{
		{Key: change.DayKey{Date: today - 1}, New: new(holiday(1))}, {Key: change.DayKey{Date: today - 100}, Old: new(holiday(100))},
	}}
	for name, c := range map[string]struct {
		plan  change.Plan
		store absentees
		want  string // days, people, closed days, checked days, and whether that is all
	}{
		// A rule also changes today and the 56 dates after it.
		"the same rule":   {ending(1020), absentees{people: 2, dates: 10}, "0 0 0 134 true"},
		"several reads":   {ending(960), absentees{people: 60, dates: 70}, "7620 60 4140 7620 true"},
		"a moved holiday": {moved, absentees{people: 2, dates: 500}, "4 2 2 60 true"},
		"too many days":   {ending(1020), absentees{people: 1000, dates: 200}, "0 0 0 100000 false"},
		"too many people": {ending(960), absentees{people: 5000, dates: 1}, "58000 1000 0 58000 false"},
		"a slow database": {ending(960), absentees{people: 200, dates: 1, delay: 2 * time.Second}, "50 50 0 50 false"},
	} {
		synctest.Test(t, func(t *testing.T) {
			var draft Draft
			draft.AddPlan(&c.plan)
			im := c.store.preview(t, &draft)
			if got := fmt.Sprint(im.Days, im.People, im.Closed, im.Checked, im.Exact); got != c.want {
				t.Errorf("%s: got %s, want %s", name, got, c.want)
			}
		})
	}
}

func TestPunchesThatAreTooOldToCountAddNoHours(t *testing.T) {
	var draft Draft
	for kind, hour := range map[punch.Kind]time.Duration{punch.In: 9 * time.Hour, punch.Out: 17 * time.Hour} {
		at := (today - 400).Time().Add(hour)
		draft.AddPunch("0", attendance.Punch{ID: attendance.ID(punch.IDAt(at)), Kind: kind, At: at})
	}
	if got := (absentees{dates: 500}).preview(t, &draft); len(got.ClosedTotal.Columns) > 0 || got.ClosedTotal.Exceptions["needs_review"] != 1 {
		t.Errorf("got %v, want no hours, and a day that needs review", got)
	}
}

func TestTimeOffRemovesNoShift(t *testing.T) {
	var draft Draft
	draft.AddPlan(&change.Plan{Holidays: []change.Delta[change.DayKey, attendance.Holiday]{{Key: change.DayKey{Date: today - 1}, New: new(holiday(1))}}})
	if got := (absentees{people: 1, dates: 10}).preview(t, &draft); len(got.Changes) != 1 || got.Changes[0].Removed != nil {
		t.Errorf("a new holiday gives %v, want a change that removes nothing", got)
	}
}

func TestAPreviewListsTheLargestChangeFirstAndClosedRunsApart(t *testing.T) {
	var draft Draft
	work := func(carrier string, date attendance.Date, hours int) {
		for kind, at := range map[punch.Kind]int{punch.In: 9, punch.Out: 9 + hours} {
			when := date.Time().Add(time.Duration(at) * time.Hour)
			draft.AddPunch(carrier, attendance.Punch{ID: attendance.ID(punch.IDAt(when)), Kind: kind, At: when})
		}
	}
	work("0", today-1, 2)
	work("card", today-1, 5)
	work("0", today-5, 3)
	draft.AddPlan(&change.Plan{
		Shifts: []change.Delta[change.DayKey, *attendance.Shift]{{Key: change.DayKey{Employee: "2", Date: today + 3}, New: new((*attendance.Shift)(nil))}},
		Refold: map[string]fold.Span{"2": {From: today + 3, To: today + 3}},
	})
	const want = `effect:
  changed days until yesterday (2 people): worked 0:00 to 7:00, left_early on 2 days
  2, on 2024-10-07: planned 8:00 to 0:00, shifts 1 to 0
    removes or replaces the shift 09:00-17:00 on 2024-10-07
  Anna Berg (1), on 2024-10-03: worked 0:00 to 5:00, left_early on 1 day
  0, on 2024-10-03: worked 0:00 to 2:00, left_early on 1 day
effect on closed runs, which a later run pays as adjustments:
  0, on 2024-09-29: worked 0:00 to 3:00, left_early on 1 day`
	if got := (absentees{dates: 10}).preview(t, &draft).String(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAPreviewSaysThatItCoversOnlySomePeople(t *testing.T) {
	var draft Draft
	for i := range MaxPeople + 1 {
		draft.AddPunch(strconv.Itoa(i), attendance.Punch{ID: attendance.ID(punch.NewID()), Kind: punch.In, At: today.Time()})
	}
	if got := (absentees{dates: 1}).preview(t, &draft); got.Exact || !strings.Contains(got.String(), "covers only 1000 people") {
		t.Errorf("got %.200s, want a note on the limit", got)
	}
}
