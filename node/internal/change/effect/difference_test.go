package effect

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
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

func (w workers) WorkSheet(ctx context.Context, home region.Name, work fold.Work) (fold.Sheet, error) {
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
		}, "changed days from today on (2 people): planned 912:00 to 798:00"},
	} {
		next := pattern(c.edit)
		var draft Draft
		draft.AddPlan(&change.Plan{
			Schedules: []change.Delta[change.DayKey, attendance.Schedule]{{New: &next}},
			Refold:    map[string]fold.Span{"": {From: next.EffectiveFrom, To: attendance.MaxDate}},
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
	plan.Refold = map[string]fold.Span{"0": {From: today - 307, To: today - 113}}
	var draft Draft
	draft.AddPlan(&plan)
	if got := (absentees{dates: 500}).preview(t, &draft); got.Days != 2 || got.Checked > 40 || got.CheckedFrom != today-307 {
		t.Errorf("%d of %d days from %s change, want 2 of at most 40", got.Days, got.Checked, got.CheckedFrom)
	}
}

func TestAPreviewFindsAnEmploymentThatChangesFarAhead(t *testing.T) {
	employed := func(e attendance.Employment) *change.StoredPerson {
		return &change.StoredPerson{ID: "0", Periods: []attendance.Employment{e}}
	}
	later := (today + 200).Time()
	for name, delta := range map[string]change.Delta[string, change.StoredPerson]{
		"a later start": {Key: "0", Old: employed(attendance.Employment{From: (today + 190).Time()}), New: employed(attendance.Employment{From: later})},
		"a new person":  {Key: "0", New: employed(attendance.Employment{From: (today - 2000).Time(), To: later})},
	} {
		var draft Draft
		draft.AddPlan(&change.Plan{
			People: []change.Delta[string, change.StoredPerson]{delta},
			Refold: map[string]fold.Span{"0": {From: attendance.MinDate, To: attendance.MaxDate}},
		})
		got := (absentees{dates: 900}).preview(t, &draft)
		if got.TotalAhead == nil || got.CheckedTo < today+200 {
			t.Errorf("%s: got %v, want the days without employment", name, got)
		}
		if delta.Old != nil && got.Checked > 100 {
			t.Errorf("%s: %d days were compared, although the past cannot change", name, got.Checked)
		}
	}
}

func TestAPreviewThatStopsEarlyCallsNobodyUnusual(t *testing.T) {
	for name, store := range map[string]absentees{
		"too many days":   {people: 1000, dates: 200},
		"a slow database": {people: 200, dates: 100, delay: 320 * time.Millisecond},
	} {
		synctest.Test(t, func(t *testing.T) {
			var draft Draft
			draft.AddPlan(&change.Plan{
				Schedules: []change.Delta[change.DayKey, attendance.Schedule]{{New: &daily(960)[0]}},
				Refold:    map[string]fold.Span{"": {From: today - 1000, To: attendance.MaxDate}},
			})
			got := store.preview(t, &draft)
			if got.Exact || len(got.ClosedTotal.Unusual) > 0 {
				t.Errorf("%s: everyone is alike, but %d people are unusual (exact: %v)", name, len(got.ClosedTotal.Unusual), got.Exact)
			}
		})
	}
}

func TestPartsOfAPreviewClaimOnlyTheDatesThatAllHaveCompared(t *testing.T) {
	whole := Impact{Exact: true, CheckedFrom: today - 9, CheckedTo: today}
	partial := Impact{CheckedFrom: today - 3, CheckedTo: today + 2}
	for want, parts := range map[span][]Impact{
		{today - 9, today}:     {{Exact: true}, whole},
		{today - 3, today + 2}: {whole, partial, whole},
		{}:                     {{}, whole, partial},
	} {
		sum := Impact{Exact: true}
		for i := range parts {
			sum.Add(&parts[i])
		}
		if got := (span{sum.CheckedFrom, sum.CheckedTo}); got != want {
			t.Errorf("%+v give the dates %v, want %v", parts, got, want)
		}
	}
}

func TestAPreviewSaysWhichExceptionsGoAway(t *testing.T) {
	next := daily(1020)[0]
	next.Grace.LateMinutes = 15
	var draft Draft
	draft.AddPlan(&change.Plan{
		Schedules: []change.Delta[change.DayKey, attendance.Schedule]{{New: &next}},
		Refold:    map[string]fold.Span{"": {From: next.EffectiveFrom, To: attendance.MaxDate}},
	})
	store := workers{absentees{people: 1, dates: 1}, daily(1020)[0]}
	impact, err := draft.Preview(t.Context(), store, Scope{Today: today, Now: today.Time().Add(8 * time.Hour), Patience: time.Minute})
	if err != nil || !strings.Contains(impact.String(), "no longer late on 1 day") {
		t.Errorf("got %v and %v, want the lateness that goes away", impact, err)
	}
}

func TestWorkIsRemovedOnlyWithItsPunches(t *testing.T) {
	store := workers{absentees{people: 1, dates: 1}, daily(1020)[0]}
	settings := attendance.DefaultSettings("UTC")
	settings.LongestSessionMinutes = 300
	var shorter Draft
	shorter.AddPlan(&change.Plan{
		Settings: []change.Delta[attendance.Date, attendance.Settings]{{New: &settings}},
		Refold:   map[string]fold.Span{"": {From: today - 1000, To: attendance.MaxDate}},
	})
	var left Draft
	left.AddPlan(&change.Plan{
		People: []change.Delta[string, change.StoredPerson]{{
			Key: "0", New: &change.StoredPerson{Periods: []attendance.Employment{{To: (today - 5).Time()}}},
		}},
		Refold: map[string]fold.Span{"0": {From: attendance.MinDate, To: attendance.MaxDate}},
	})
	for name, draft := range map[string]*Draft{"shorter sessions": &shorter, "an earlier last day": &left} {
		impact, err := draft.Preview(t.Context(), store, Scope{Today: today, Now: today.Time().Add(8 * time.Hour), Patience: time.Minute})
		if err != nil || impact.Total == nil || strings.Contains(impact.String(), "replaces the work") {
			t.Errorf("%s: got %v and %v, want other hours from the same punches", name, impact, err)
		}
	}
}
