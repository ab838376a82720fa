package effect

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

func workOn(date attendance.Date, from, until time.Duration) (list []attendance.Punch) {
	for kind, clock := range map[punch.Kind]time.Duration{punch.In: from, punch.Out: until} {
		at := date.Time().Add(clock)
		list = append(list, attendance.Punch{ID: attendance.ID(punch.IDAt(at)), Kind: kind, At: at})
	}
	return list
}

// workers are absentees who have worked yesterday from 09:10 to 19:20, under a pattern of their own.
type workers struct {
	absentees
	pattern attendance.Schedule
}

func (w workers) WorkSheet(ctx context.Context, home region.Name, work timesheet.Work) (timesheet.Sheet, error) {
	sheet, err := w.absentees.WorkSheet(ctx, home, work)
	sheet.RuleSet.Schedules = []attendance.Schedule{w.pattern}
	for i := range sheet.Rows {
		sheet.Rows[i].Punches = workOn(today-1, 9*time.Hour+10*time.Minute, 19*time.Hour+20*time.Minute)
	}
	return sheet, err
}

func TestAPreviewOfRulesShowsRatesRoundingAndTheWeeksAhead(t *testing.T) {
	pattern := func(edit func(*attendance.Schedule)) attendance.Schedule {
		s := daily(1020)[0]
		s.Cycle[0].StartWindowMinutes = 30
		s.OvertimeTiers = []attendance.OvertimeTier{{Basis: attendance.PerDay, AfterMinutes: 480, Multiplier: 1.5}}
		edit(&s)
		return s
	}
	for name, c := range map[string]struct {
		edit func(*attendance.Schedule)
		want string
	}{
		"a higher rate": {func(s *attendance.Schedule) { s.OvertimeTiers[0].Multiplier = 2 }, "(2 people): overtime x1.5 4:20 to 0:00, overtime x2 0:00 to 4:20"},
		"rounding": {func(s *attendance.Schedule) {
			s.Rounding = &attendance.Rounding{Minutes: 15, Mode: attendance.RoundDown}
		}, "worked 20:20 to 20:00"},
		"no window": {func(s *attendance.Schedule) { s.Cycle[0].StartWindowMinutes = 0 }, "late on 2 days"},
		"from next year": {func(s *attendance.Schedule) {
			s.EffectiveFrom = today + 300
			s.Cycle[0].End = 960
		}, "total from today on (2 people): planned 912:00 to 798:00"},
	} {
		next := pattern(c.edit)
		var draft Draft
		draft.AddPlan(&change.Plan{
			Schedules: []change.Delta[change.DayKey, attendance.Schedule]{{New: &next}},
			Refold:    map[string]timesheet.Span{"": {From: next.EffectiveFrom, To: attendance.MaxDate}},
		})
		store := workers{absentees{people: 2, dates: 1}, pattern(func(*attendance.Schedule) {})}
		impact, err := draft.Preview(t.Context(), store, Scope{Today: today, Now: today.Time().Add(8 * time.Hour), Patience: time.Minute})
		if err != nil {
			t.Fatal(err)
		}
		got := impact.String()
		if !strings.Contains(got, c.want) || !strings.Contains(got, "also applies to later dates") {
			t.Errorf("%s: got\n%s\nwant %q, and a note on the later dates", name, got, c.want)
		}
		if removes := strings.Contains(got, "removes"); removes != (name == "from next year") {
			t.Errorf("%s: only a shift with other times is removed, but got\n%s", name, got)
		}
	}
}

func TestAPreviewNamesThePeopleWhoDifferFromTheRest(t *testing.T) {
	var draft Draft
	for i := range 40 {
		punches := workOn(today-1, 9*time.Hour, 17*time.Hour+time.Duration(i%5)*time.Minute)
		switch i {
		case 7:
			punches = workOn(today-1, 9*time.Hour, 14*time.Hour)
		case 9:
			punches = slices.DeleteFunc(punches, func(p attendance.Punch) bool { return p.Kind == punch.In })
		}
		for _, p := range punches {
			draft.AddPunch(strconv.Itoa(i+100), p)
		}
	}
	total := (absentees{dates: 10}).preview(t, &draft).Total
	if total.People != 40 || !slices.Equal(total.Unusual, []string{"109", "107"}) || total.Exceptions["missing_in"] != 1 {
		t.Errorf("got %+v, want the one without a clock-in, and then the one with fewer hours", total)
	}
}

func TestScatteredShiftsCompareOnlyTheDatesAroundThem(t *testing.T) {
	var plan change.Plan
	for _, ago := range []attendance.Date{300, 120} {
		key := change.DayKey{Employee: "0", Date: today - ago}
		plan.Shifts = append(plan.Shifts, change.Delta[change.DayKey, *attendance.Shift]{Key: key, New: new((*attendance.Shift)(nil))})
	}
	plan.Refold = map[string]timesheet.Span{"0": {From: today - 307, To: today - 113}}
	var draft Draft
	draft.AddPlan(&plan)
	if got := (absentees{dates: 500}).preview(t, &draft); got.Days != 2 || got.Checked > 40 || got.CheckedFrom != today-307 {
		t.Errorf("%d of %d days from %s change, want 2 of at most 40", got.Days, got.Checked, got.CheckedFrom)
	}
}
