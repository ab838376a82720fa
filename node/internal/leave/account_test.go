package leave

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

var monday = attendance.DateOf(time.Date(2026, 12, 21, 0, 0, 0, 0, time.UTC))

// christmas covers the last 11 days of a year, with half a holiday on the first Thursday and a whole one on Friday.
func christmas(t *testing.T, schedule string) *Account {
	t.Helper()
	settings, shift := attendance.DefaultSettings("Europe/Berlin"), &attendance.Shift{Start: 22 * 60, End: 4 * 60}
	settings.Calendar = "public"
	rules, err := attendance.NewRules(attendance.RuleSet{
		Settings:  []attendance.Settings{settings},
		Schedules: []attendance.Schedule{{Name: "nights", CycleStart: monday, Cycle: []*attendance.Shift{shift, shift, nil, shift, shift, nil, nil}}},
		Holidays: []attendance.Holiday{
			{Calendar: "public", Date: monday + 3, Name: "Eve", Part: attendance.SecondHalf},
			{Calendar: "public", Date: monday + 4, Name: "Christmas", Part: attendance.Full},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	line := attendance.Timeline{From: monday, To: monday + 10, Rostered: true, Assignments: []attendance.Assignment{{Schedule: schedule}}}
	return &Account{Year: 2026, Rostered: true, Calendar: NewCalendar(line, rules), Company: DefaultPolicy()}
}

func TestOnlyWorkingDaysCount(t *testing.T) {
	for _, c := range []struct {
		schedule string
		from, to attendance.Date
		part     attendance.Part
		minutes  int
		want     float64
	}{
		{"nights", 0, 6, attendance.Full, 0, 2.5},
		{"nights", 0, 6, attendance.FirstHalf, 0, 1.5},
		{"nights", 0, 6, attendance.SecondHalf, 0, 1},
		{"nights", 4, 6, attendance.Full, 0, 0},
		{"nights", 7, 20, attendance.Full, 0, 3}, // the rest is next year's
		{"nights", 0, 0, attendance.SomeMinutes, 90, 0.25},
		{"nights", 3, 3, attendance.SomeMinutes, 600, 0.5},
		{"nights", 0, 0, attendance.RestOfDay, 0, 0.5},
		{"", 0, 6, attendance.Full, 0, 3.5},
		{"", 5, 5, attendance.Full, 0, 1},
		{"", 0, 0, attendance.SomeMinutes, 120, 0.25},
	} {
		r := Request{Kind: "leave", From: monday + c.from, To: monday + c.to, Part: c.part, Minutes: c.minutes}
		a := christmas(t, c.schedule)
		if err := a.Admit(&r, a.Calendar.Absences(&r.Input)); err != nil || r.Days != c.want {
			t.Errorf("%+v: got %v days, %v", c, r.Days, err)
		}
	}
}

func TestTheRotaDecidesTheWeeksThatItCovers(t *testing.T) {
	a := christmas(t, "")
	for _, weekend := range []attendance.Date{monday + 5, monday + 6} {
		a.Calendar.line.Shifts = append(a.Calendar.line.Shifts, attendance.DatedShift{Date: weekend, Shift: &attendance.Shift{Start: 480, End: 960}})
	}
	r := Request{Kind: "leave", From: monday, To: monday + 10, Part: attendance.Full}
	if err := a.Admit(&r, a.Calendar.Absences(&r.Input)); err != nil || r.Days != 6 {
		t.Errorf("got %v days, %v; want two shifts and the four weekdays of the unplanned week", r.Days, err)
	}
}

func TestOverlappingImportsCountOnce(t *testing.T) {
	a := christmas(t, "nights")
	full := attendance.Absence{Date: monday, Kind: "leave", Part: attendance.Full}
	a.Absences = []attendance.Absence{full, full, {Date: monday, Kind: "course", Part: attendance.SecondHalf}}
	if got := a.Balances(); len(got) != 3 || got[0].Used != 0.5 || got[2] != (Balance{Kind: "course", Used: 0.5}) {
		t.Errorf("got %+v, want half a day each of leave and of a course that is not offered", got)
	}
}

func TestPendingRequestsAreLimited(t *testing.T) {
	a := christmas(t, "nights")
	for i := range attendance.Date(MaxPending + 1) {
		r := Request{Kind: "leave", From: monday + i, To: monday + i, Part: attendance.Full, State: Pending}
		if err := a.Admit(&r, a.Calendar.Absences(&r.Input)); (punch.CodeOf(err) == punch.Conflict) != (i == MaxPending) {
			t.Fatalf("request %d: %v", int(i)+1, err)
		}
		a.Pending = append(a.Pending, r)
	}
}
