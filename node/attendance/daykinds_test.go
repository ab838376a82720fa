package attendance_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

const (
	ratesByDay = `"pay":{"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":1.5},{"basis":"rest_day","multiplier":2},` +
		`{"basis":"holiday","multiplier":3}]}`
	byCalendar = `,"rates_by_calendar":true`
	tripsWork  = `,"time_off":{"worked":["trip"]}`
)

func tripOnMonday(part attendance.Part, minutes int) func(*world) {
	return func(w *world) {
		w.line.Absences = append(w.line.Absences, attendance.Absence{Date: mustDate(w.tb, onMonday), Kind: "trip", Part: part, Minutes: minutes})
	}
}

func TestAWholeDayPaysEightHoursBesideTripsLeaveAndWindows(t *testing.T) {
	usualLunch := `,"usual_lunch":{"start":"12:00","end":"13:00"}`
	approval := `,"outside_shift":{}`
	for _, e := range []manualExample{
		{name: "a morning away", shift: nineToSix, keys: "+09:00 -18:00", prepare: steps(tripOnMonday(attendance.FirstHalf, 0))},
		{name: "a day away", shift: nineToSix, keys: "+09:00 -18:00", prepare: steps(tripOnMonday(attendance.Full, 0))},
		{name: "a day away with approval", shift: nineToSix, settings: approval, keys: "+09:00 -18:00", prepare: steps(tripOnMonday(attendance.Full, 0))},
		{name: "a day away without a pattern", settings: approval + usualLunch, keys: "+09:00 -18:00", prepare: steps(tripOnMonday(attendance.Full, 0))},
		{name: "hours away", shift: windowHours, keys: "+13:00 -18:00", prepare: steps(tripOnMonday(attendance.SomeMinutes, 180))},
		{name: "hours of leave", shift: windowHours, keys: "+13:00 -18:00", prepare: steps(leaveOnMonday(attendance.SomeMinutes, 180))},
		{name: "early after leave", shift: windowHours, keys: "+12:55 -18:00", prepare: steps(leaveOnMonday(attendance.SomeMinutes, 180))},
		{name: "a standard day", settings: `,"outside_shift":{"standard_day":true}` + usualLunch, keys: "+09:00 -18:00"},
	} {
		e.settings = deductLunch + tripsWork + e.settings
		w := e.world(t)
		day := w.day(onMonday)
		paid := day.Totals.Worked
		for _, a := range day.AbsenceTotals {
			paid += a.Seconds
		}
		if paid != 8*3600 || day.Totals.Unapproved > 0 || len(day.Marks) > 0 {
			t.Errorf("%s: want 8 paid hours and no mark\n%s", e.name, w.explain(onMonday))
		}
	}
}

// The cases include the examples of docs/using/rules.md.
func TestRatesByTheCalendar(t *testing.T) {
	monday := mustDate(t, onMonday)
	workDays := func(count attendance.Date) func(*world) {
		return func(w *world) {
			for d := monday; d < monday+count; d++ {
				w.inOut(d.String()+" 09:00", d.String()+" 17:00")
			}
		}
	}
	plan := func(from, to, insteadOf attendance.Date) func(*world) {
		return func(w *world) {
			for d := monday + from; d <= monday+to; d++ {
				w.line.Shifts = append(w.line.Shifts, attendance.DatedShift{Date: d, Shift: &attendance.Shift{Start: 9 * 60, End: 17 * 60, InsteadOf: insteadOf}})
			}
		}
	}
	planHours := func(days attendance.Date, hours attendance.Clock) func(*world) {
		return func(w *world) {
			for d := monday; d < monday+days; d++ {
				w.line.Shifts = append(w.line.Shifts, attendance.DatedShift{Date: d, Shift: &attendance.Shift{Start: 9 * 60, End: (9 + hours) * 60}})
				w.inOut(d.String()+" 09:00", fmt.Sprintf("%s %d:00", d, 9+hours))
			}
		}
	}
	saturday := func(w *world) { w.inOut(onSaturday+" 09:00", onSaturday+" 13:00") }
	night := func(w *world) { w.inOut(onMonday+" 22:00", onTuesday+" 06:00") }
	const day = `{"start":"09:00","end":"17:00"}`
	sixDays := func(w *world) {
		w.roster(`{"schedule":"six","effective_from":"2026-01-05","cycle_start":"2026-01-05","cycle":[` +
			day + "," + day + "," + day + "," + day + "," + day + "," + day + `,null]}`)
	}
	for _, c := range []struct {
		manualExample
		multiplier float64
		hours      int64
		flagged    bool // without the setting
	}{
		{manualExample{name: "a planned Saturday", shift: day, prepare: steps(plan(5, 5, 0), workDays(6))}, 2, 8, true},
		{manualExample{name: "a Saturday for a day off", shift: day, prepare: steps(plan(5, 5, monday+14), workDays(6))}, 2, 0, false},
		{manualExample{name: "only in the rota", prepare: steps(plan(0, 4, 0), workDays(7))}, 2, 16, true},
		{manualExample{name: "five shifts of seven hours", prepare: steps(planHours(5, 7), saturday)}, 2, 4, true},
		{manualExample{name: "six short shifts", prepare: steps(planHours(6, 6))}, 2, 0, false},
		{manualExample{name: "six days a week", prepare: steps(sixDays, workDays(6))}, 2, 8, true},
		{manualExample{name: "a seventh day for a day off", prepare: steps(sixDays, plan(6, 6, monday+7), workDays(7))}, 2, 16, true},
		{manualExample{name: "no pattern", prepare: steps(workDays(6))}, 2, 8, true},
		{manualExample{name: "no pattern and a make-up day", prepare: steps(holidayOn(onSaturday, attendance.AsFriday), workDays(6))}, 2, 0, false},
		{manualExample{name: "into a holiday", prepare: steps(holidayOn(onTuesday, attendance.Full), night)}, 3, 6, true},
		{manualExample{name: "out of a holiday", prepare: steps(holidayOn(onMonday, attendance.Full), night)}, 3, 2, true},
	} {
		c.settings = ratesByDay
		isFlagged := func(d attendance.Day) bool { return slices.Contains(d.Marks, attendance.MarkRatesByPlan) }
		if got := slices.ContainsFunc(c.world(t).fold(onMonday, onSunday), isFlagged); got != c.flagged {
			t.Errorf("%s: flagged without the setting: %t, want %t", c.name, got, c.flagged)
		}

		c.settings += byCalendar
		w := c.world(t)
		var got int64
		for _, rate := range w.weekTotal().OvertimeRates {
			if rate.Multiplier == c.multiplier {
				got = rate.Seconds
			}
		}
		if got != c.hours*3600 || slices.ContainsFunc(w.fold(onMonday, onSunday), isFlagged) {
			t.Errorf("%s: %s at %v times, want %d hours and no flag", c.name, seconds(got), c.multiplier, c.hours)
		}
	}
}
