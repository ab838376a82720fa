package attendance_test

import (
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// The cases include the example of docs/using/rules.md.
func TestStandbyExpectsNoWork(t *testing.T) {
	const night = `{"start":"18:00","end":"06:00","standby":true}`
	const afterWork = `{"start":"08:00","end":"16:00","next":{"start":"16:00","end":"08:00","standby":true}}`
	const twoDays = "02 08:00,02 16:00,03 02:30,03 04:30,03 06:55,03 16:00"
	const shortShift = `{"start":"08:00","end":"13:00","next":{"start":"13:00","end":"08:00","standby":true}}`
	const deducted = `"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}]`
	away := func(part attendance.Part) []func(*world) {
		return []func(*world){func(w *world) {
			w.line.Absences = []attendance.Absence{{Date: mustDate(t, onMonday), Kind: "sick", Part: part}}
		}}
	}
	standbyOn := func(date string, start, end attendance.Clock) []func(*world) {
		return []func(*world){func(w *world) {
			w.line.Shifts = []attendance.DatedShift{{Date: mustDate(t, date), Shift: &attendance.Shift{Start: start, End: end, Standby: true}}}
		}}
	}
	holiday := []func(*world){holidayOn(onMonday, attendance.Full)}
	for _, c := range []struct {
		manualExample
		badge string
		hours string // Monday's status and marks, and its worked, target, standby and waiting hours
	}{
		{manualExample{name: "a quiet night", shift: night}, "", "off [] 0 0 12 0"},
		{manualExample{name: "a call-out", shift: night}, "03 03:00,03 05:00", "present [] 2 0 12 0"},
		{manualExample{name: "after work", shift: afterWork}, twoDays, "present [] 10 8 16 0"},
		{manualExample{name: "first and last", shift: afterWork, settings: `"pairing":"first-last"`}, twoDays, "present [] 10 8 16 0"},
		{manualExample{name: "first in, last out", shift: afterWork, settings: `"pairing":"first-in-last-out"`}, twoDays, "present [] 10 8 16 0"},
		{manualExample{name: "approval", shift: afterWork, settings: `"outside_shift":{}`}, twoDays, "present [unapproved_time] 8 8 16 2"},
		{manualExample{name: "a call-out waives no deduction", shift: afterWork, pattern: deducted}, twoDays, "present [] 9.5 7.5 16 0"},
		{manualExample{
			name: "a call-out causes no deduction", shift: shortShift, pattern: deducted,
		}, "02 08:00,02 13:00,02 20:00,02 22:00", "present [] 7 5 19 0"},
		{manualExample{
			name: "a break during a call-out", shift: night, pattern: deducted,
		}, "02 18:00,03 01:00,03 01:30,03 02:30", "present [] 8 0 12 0"},
		{manualExample{
			name: "a call-out in the next date's standby", shift: `{"start":"14:00","end":"22:00"}`, pattern: deducted, prepare: standbyOn(onTuesday, 0, 8*60),
		}, "02 14:00,02 22:00,03 00:15,03 00:45", "present [] 8 7.5 0 0"},
		{manualExample{
			name: "a late lunch during standby", shift: `{"start":"08:00","end":"17:00"}`, pattern: deducted, prepare: standbyOn("2026-11-01", 18*60, 17*60),
		}, "02 08:00,02 14:30,02 15:00,02 17:00", "present [] 8.5 8.5 0 0"},
		{manualExample{name: "a holiday", shift: afterWork, prepare: holiday}, "", "holiday [] 0 0 16 0"},
		{manualExample{name: "sick", shift: afterWork, prepare: away(attendance.Full)}, "", "leave [] 0 0 0 0"},
		{manualExample{name: "gone home", shift: afterWork, prepare: away(attendance.RestOfDay)}, "02 08:00,02 10:00", "present [] 2 2 0 0"},
		{manualExample{
			name: "gone home, first and last", shift: afterWork, settings: `"pairing":"first-last"`, prepare: away(attendance.RestOfDay),
		}, "02 08:00,02 10:00,03 04:30", "missing_out [missing_out] 2 2 0 0"},
		{manualExample{name: "half a day", shift: afterWork, prepare: away(attendance.FirstHalf)}, "02 12:00,02 16:00", "present [] 4 4 16 0"},
		{manualExample{name: "weekly target", shift: afterWork, pattern: `"weekly_target_minutes":1800`}, "", "off [] 0 6 16 0"},
		{manualExample{
			name: "before a flexible shift", shift: `{"start":"00:00","end":"07:00","standby":true,"next":{"start":"07:00","end":"19:00","flexible":true,"target_minutes":420}}`,
		}, "02 03:00,02 05:00,02 10:00,02 17:00", "present [] 9 7 7 0"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := c.world(t)
			for _, at := range strings.FieldsFunc(c.badge, func(r rune) bool { return r == ',' }) {
				w.punch(punch.Auto, "2026-11-"+at)
			}
			day := w.day(onMonday)
			hours := func(s int64) float64 { return seconds(s).Hours() }
			s := day.Totals
			got := fmt.Sprintln(day.Status, day.Marks, hours(s.Worked), hours(s.Target), hours(s.Standby), hours(s.Unapproved))
			if strings.TrimSpace(got) != c.hours {
				t.Errorf("got %swant %s\n%s", got, c.hours, w.explain(onMonday))
			}
			if next := w.day(onTuesday); c.badge == twoDays && (next.Status != attendance.Present || len(next.Sessions) != 1) {
				t.Errorf("the standby has taken a punch of the next shift\n%s", w.explain(onTuesday))
			}
		})
	}
}

func TestStandbyIsAnInputOfItsDay(t *testing.T) {
	w := company(t, "")
	shift := &attendance.Shift{Start: 600, End: 720, Standby: true}
	w.line.Shifts = []attendance.DatedShift{{Date: mustDate(t, onMonday), Shift: shift}}
	before := w.day(onMonday).Inputs
	shift.End += 60
	if w.day(onMonday).Inputs == before {
		t.Error("a longer standby leaves the inputs of its day unchanged")
	}
}

func TestStandbyHasNoTargetOrLunch(t *testing.T) {
	for _, member := range []string{`"flexible":true`, `"target_minutes":60`, `"lunch":{"start":"12:00","end":"13:00"}`} {
		var dated attendance.DatedShift
		if err := json.Unmarshal([]byte(`{"start":"08:00","end":"16:00","standby":true,`+member+`}`), &dated.Shift); err != nil {
			t.Fatal(err)
		}
		if err := dated.Validate(); err == nil || punch.AsError(err).Field != "shift.standby" {
			t.Errorf("with %s the error is %v, want one for shift.standby", member, err)
		}
	}
}
