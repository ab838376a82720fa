package rota

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// warningsFrom plans a week from a Monday for someone in New York, and returns the warnings of each date.
func warningsFrom(t *testing.T, limits *Limits, shifts ...*attendance.Shift) (list []string) {
	t.Helper()
	now := time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)
	monday, settings := attendance.DateOf(now), attendance.DefaultSettings("America/New_York")
	settings.Workplace = &attendance.Workplace{Sites: []attendance.Site{{ID: "venice", Name: "Venice", Zone: "America/Los_Angeles"}, {
		ID: "yard", Name: "Yard", Limits: &attendance.Limits{DayMinutes: 480},
		Pay: &attendance.PayRules{Breaks: []attendance.Break{{AfterMinutes: 360, Minutes: 60}}},
	}}}
	m := Member{Employee: "anna", Rostered: true, From: monday, To: monday + attendance.Date(len(shifts)) - 1, Limits: limits}
	for i, s := range shifts {
		m.Shifts = append(m.Shifts, attendance.DatedShift{Date: monday + attendance.Date(i), Shift: s})
	}
	rows, err := Page{Rules: attendance.RuleSet{Settings: []attendance.Settings{settings}}, Members: []Member{m}}.Rows(now)
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range rows[0].Days {
		list = append(list, fmt.Sprint(append(d.Warnings, d.Exceeds...)))
	}
	return list
}

func TestWarnings(t *testing.T) {
	at := func(start, end attendance.Clock, site string) *attendance.Shift {
		return &attendance.Shift{Start: start * 60, End: end * 60, Site: site}
	}
	lunch, split := at(9, 16, ""), at(9, 12, "")
	lunch.Lunch, split.Next = &attendance.Lunch{Start: 12 * 60, End: 13 * 60}, at(16, 20, "")
	for name, c := range map[string]struct {
		limits *Limits
		shifts []*attendance.Shift
		want   string
	}{
		"flying east shortens the rest": {nil, []*attendance.Shift{at(12, 20, "venice"), at(8, 16, "")}, "[[{short_rest 32400}] [{short_rest 32400}]]"},
		"flying west lengthens it":      {nil, []*attendance.Shift{at(14, 23, ""), at(8, 16, "venice")}, "[[] []]"},
		"an overlap across zones":       {nil, []*attendance.Shift{at(20, 4, "venice"), at(6, 12, "")}, "[[{overlap 3600}] [{overlap 3600}]]"},
		"lunches and gaps are no work":  {&Limits{DayMinutes: 360}, []*attendance.Shift{lunch, split}, "[[] [{day_hours 3600}]]"},
		"a week ends on Sunday": {
			&Limits{WeekMinutes: 600}, []*attendance.Shift{lunch, nil, nil, nil, nil, nil, lunch, lunch}, "[[] [] [] [] [] [] [{week_hours 7200}] []]",
		},
		"times are the site's": {
			&Limits{Earliest: 7 * 60, Latest: 22 * 60}, []*attendance.Shift{at(6, 22, "venice"), nil, at(12, 2, "")}, "[[{day_hours 21600} {early_start 3600}] [] [{day_hours 14400} {late_end 14400}]]",
		},
		"an end after midnight": {&Limits{Latest: 60, Earliest: 7 * 60}, []*attendance.Shift{at(16, 23, ""), at(16, 2, "")}, "[[] [{late_end 3600}]]"},
		"the company's day and week": {
			nil, []*attendance.Shift{at(8, 18, ""), at(8, 18, ""), at(8, 18, ""), at(8, 18, ""), at(8, 20, "")}, "[[] [] [] [] [{day_hours 7200} {week_hours 14400}]]",
		},
		"the site's day, after its breaks": {nil, []*attendance.Shift{at(8, 17, "yard"), at(8, 18, "yard")}, "[[] [{day_hours 3600}]]"},
		"a laxer personal limit":           {&Limits{DayMinutes: 720}, []*attendance.Shift{at(8, 19, "")}, "[[{day_hours 3600}]]"},
		"a stated target":                  {nil, []*attendance.Shift{{Start: 8 * 60, End: 19 * 60, TargetMinutes: 600}}, "[[]]"},
	} {
		if got := fmt.Sprint(warningsFrom(t, c.limits, c.shifts...)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
