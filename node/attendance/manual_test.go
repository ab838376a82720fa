package attendance_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// The keys of manualExample.want, besides other dates.
const (
	onMonday    = "2026-11-02"
	onTuesday   = "2026-11-03"
	onFriday    = "2026-11-06"
	onSunday    = "2026-11-08"
	inTheWeek   = "the week"
	inFlexitime = "the week's flexitime"
)

// manualExample is a worked example of the manual. It takes place in the week of Monday, 2026-11-02.
type manualExample struct {
	name           string
	settings       string         // members of the company's settings
	shift, pattern string         // the shift from Monday to Friday, and one more member of its pattern
	keys           string         // the punches; see world.keys
	prepare        []func(*world) // whatever else the example needs
	want           map[string]string
}

func (e *manualExample) world(t *testing.T) *world {
	t.Helper()
	w := company(t, e.settings)
	w.settings.Calendar = "public"
	w.settings.Limits = attendance.Limits{} // an example uses only the rules that it names
	switch {
	case e.pattern != "":
		w.weekdays(e.shift, e.pattern)
	case e.shift != "":
		w.weekdays(e.shift)
	}
	w.keys(e.keys)
	for _, prepare := range e.prepare {
		prepare(w)
	}
	return w
}

// manualFigures prints what the manual can state about a date or the week. It begins with worked time and target, as in
// "8:14/8:00 rounded=8:15 late=0:06 late", and leaves out the amounts that are zero. Only a date has marks.
func (w *world) manualFigures(when string) string {
	switch when {
	case inTheWeek:
		return periodFigures(w.weekTotal())
	case inFlexitime:
		var sum int64
		for _, d := range w.fold(onMonday, onSunday) {
			sum += d.Flexitime()
		}
		return seconds(sum).String()
	}

	d := w.day(when)
	text := periodFigures(attendance.Sum([]attendance.Day{d}))
	for _, m := range d.Marks {
		text += " " + string(m)
	}
	return text
}

func periodFigures(p attendance.Period) string {
	text := sums(p)
	add := func(name string, s int64) {
		if s != 0 {
			text += fmt.Sprintf(" %s=%d:%02d", name, s/3600, s/60%60)
		}
	}
	if p.WorkedRounded != p.Worked {
		add("rounded", p.WorkedRounded)
	}
	add("late", p.Late)
	add("early", p.Early)
	add("holiday_hours", p.Holiday)
	add("holiday_worked", p.HolidayWorked)
	for _, a := range p.Premiums {
		add(a.Premium, a.Seconds)
	}
	return text
}

// rotaOnMonday plans a shift between two full hours.
func rotaOnMonday(start, end attendance.Clock) func(*world) {
	return func(w *world) {
		shift := &attendance.Shift{Start: start * 60, End: end * 60}
		w.line.Shifts = append(w.line.Shifts, attendance.DatedShift{Date: mustDate(w.tb, onMonday), Shift: shift})
	}
}

func holidayOn(date string, part attendance.Part) func(*world) {
	return func(w *world) {
		w.set.Holidays = append(w.set.Holidays, attendance.Holiday{Calendar: "public", Date: mustDate(w.tb, date), Name: "feast", Part: part})
	}
}

// leaveOnMonday takes minutes only for the part attendance.SomeMinutes.
func leaveOnMonday(part attendance.Part, minutes int) func(*world) {
	return func(w *world) {
		w.line.Absences = append(w.line.Absences, attendance.Absence{Date: mustDate(w.tb, onMonday), Kind: "leave", Part: part, Minutes: minutes})
	}
}

func leaveAllWeek(w *world) {
	for day := range attendance.Date(7) {
		w.away((mustDate(w.tb, onMonday) + day).String(), "leave", attendance.Full)
	}
}

// TestManualExamples keeps the figures in docs/using/rules.md and docs/reference/hours.md true, so
// change those pages and the table together.
func TestManualExamples(t *testing.T) {
	const (
		withLunch     = `{"start":"08:00","end":"17:00","lunch":{"start":"12:00","end":"13:00"}}`
		requiredBreak = `"breaks":[{"after_minutes":360,"minutes":30}]`
		deductedBreak = `"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}]`
		grace         = `"grace":{"late_minutes":5,"early_minutes":5}`
		rightKeys     = "+08:00 -12:00 +13:00 -17:00"
		wrongLastKey  = "+08:00 -12:00 +13:00 +17:00"
		oddMinutes    = "+06:53 -12:00 +12:30 -15:37"
		night         = "+22:00 / -06:00"
	)
	pay := func(rules ...string) string { return `"pay":{` + strings.Join(rules, ",") + `}` }
	tiers := func(list ...string) string { return pay(`"overtime_tiers":[` + strings.Join(list, ",") + `]`) }
	repeat := func(days int, keys string) string { return strings.Repeat(keys+" / ", days) }
	steps := func(prepare ...func(*world)) []func(*world) { return prepare }
	monday := func(figures string) map[string]string { return map[string]string{onMonday: figures} }
	week := func(figures string) map[string]string { return map[string]string{inTheWeek: figures} }

	for _, e := range []manualExample{
		// The plan of a day
		{name: "target without lunch", shift: withLunch, want: monday("0:00/8:00")},
		{name: "target without a required break", settings: pay(requiredBreak), shift: `{"start":"08:00","end":"16:30"}`,
			want: monday("0:00/8:00")},
		{name: "day boundary", prepare: steps(rotaOnMonday(22, 6)), keys: night + " +07:00 -08:00 +10:00 -12:00",
			want: map[string]string{onMonday: "9:00/8:00", onTuesday: "2:00/0:00"}},

		// Pairing
		{name: "as pressed", keys: rightKeys, want: monday("8:00/0:00")},
		{name: "as pressed, wrong key", keys: wrongLastKey, want: monday("4:00/0:00 missing_out")},
		{name: "alternating", settings: `"pairing":"alternating"`, keys: rightKeys, want: monday("8:00/0:00")},
		{name: "alternating, wrong key", settings: `"pairing":"alternating"`, keys: wrongLastKey, want: monday("8:00/0:00")},
		{name: "first and last", settings: `"pairing":"first-last"`, keys: rightKeys, want: monday("9:00/0:00")},
		{name: "first and last, wrong key", settings: `"pairing":"first-last"`, keys: wrongLastKey, want: monday("9:00/0:00")},
		{name: "first in, last out", settings: `"pairing":"first-in-last-out"`, keys: rightKeys, want: monday("9:00/0:00")},
		{name: "first in, last out, wrong key", settings: `"pairing":"first-in-last-out"`, keys: wrongLastKey,
			want: monday("4:00/0:00 missing_out")},
		{name: "double tap", keys: "+08:00 +08:00:40 -16:00", want: monday("8:00/0:00")},
		{name: "wrong key, then the right one", settings: `"wrong_key_seconds":60`, keys: "+08:00 +15:59:52 -16:00",
			want: monday("8:00/0:00")},
		{name: "in ends a break", settings: `"in_ends_break":true`, keys: "+08:00 (12:00 +12:30 -16:30", want: monday("8:00/0:00")},

		// Missing punches
		{name: "no clock-out", shift: eightHours, keys: "+08:00", want: monday("8:00/8:00 missing_out")},
		{name: "no clock-out for lunch", shift: withLunch, keys: "+08:00 +13:00 -17:00", want: monday("8:00/8:00 missing_out")},
		{name: "no clock-out and no shift", keys: "+08:00", want: monday("0:00/0:00 missing_out")},
		{name: "no clock-in", shift: eightHours, keys: "-16:00", want: monday("0:00/8:00 missing_in")},
		{name: "no end of a break", shift: eightHours, keys: "+08:00 (12:00 -16:00", want: monday("8:00/8:00 missing_break_end")},
		{name: "very late clock-out", shift: eightHours, keys: "+08:00 -19:30", want: monday("11:30/8:00 late_out")},

		// Breaks
		{name: "required break", settings: pay(requiredBreak), keys: "+08:00 -16:00", want: monday("8:00/0:00 missing_break")},
		{name: "deducted break", settings: pay(deductedBreak), keys: "+08:00 -16:00", want: monday("7:30/0:00")},
		{name: "paid pauses", settings: pay(`"break_rules":{"paid_up_to_minutes":20}`),
			keys: "+08:00 (10:00 )10:10 (12:00 )12:30 (15:00 )15:10 -17:00", want: monday("8:30/0:00")},
		{name: "shortest break", settings: pay(requiredBreak, `"break_rules":{"minimum_minutes":15}`),
			keys: "+08:00 (10:00 )10:10 (12:00 )12:10 (14:00 )14:10 -16:00", want: monday("7:30/0:00 missing_break")},
		{name: "longest stretch", settings: pay(`"break_rules":{"longest_stretch_minutes":360}`),
			keys: "+07:00 (14:30 )15:00 -15:30", want: monday("8:00/0:00 missing_break")},
		{name: "partly deducted break", settings: pay(deductedBreak), keys: "+08:00 -14:05", want: monday("6:00/0:00")},
		{name: "paid lunch", shift: withLunch, keys: "+08:00 -17:00", want: monday("9:00/8:00 missing_break")},
		{name: "deducted lunch", settings: `"deduct_lunch":true`, shift: withLunch, keys: "+08:00 -17:00", want: monday("8:00/8:00")},

		// Rounding
		{name: "rounded total", settings: pay(`"rounding":{"minutes":15,"mode":"nearest"}`), keys: oddMinutes,
			want: monday("8:14/0:00 rounded=8:15")},
		{name: "rounded punches", settings: pay(`"punch_rounding":{"minutes":15,"mode":"nearest"}`), keys: oddMinutes,
			want: monday("8:00/0:00")},

		// Grace
		{name: "within grace", shift: eightHours, pattern: grace, keys: "+08:05 -16:00", want: monday("7:55/8:00")},
		{name: "late", shift: eightHours, pattern: grace, keys: "+08:06 -16:00", want: monday("7:54/8:00 late=0:06 late")},
		{name: "left early", shift: eightHours, pattern: grace, keys: "+08:00 -15:50", want: monday("7:50/8:00 early=0:10 left_early")},

		// Overtime
		{name: "daily overtime", settings: tiers(`{"basis":"day","after_minutes":480,"multiplier":1.5}`), keys: "+08:00 -18:00",
			want: monday("10:00/0:00 x1.5=2:00")},
		{name: "weekly overtime", settings: tiers(`{"basis":"week","after_minutes":2400,"multiplier":1.5}`), keys: repeat(5, "+08:00 -17:00"),
			want: map[string]string{inTheWeek: "45:00/0:00 x1.5=5:00", onFriday: "9:00/0:00 x1.5=5:00"}},
		{name: "seventh day", settings: tiers(`{"basis":"seventh_day","multiplier":1.5}`), keys: repeat(7, "+08:00 -13:00"),
			want: map[string]string{onSunday: "5:00/0:00 x1.5=5:00"}},
		{name: "beyond scheduled hours", settings: tiers(`{"basis":"target","multiplier":1.5}`), shift: eightHours, keys: "+08:00 -17:00",
			want: monday("9:00/8:00 x1.5=1:00")},
		{name: "California, long days", settings: pay(california),
			keys: "+08:00 -18:00 / +08:00 -16:00 / +08:00 -21:00 / +08:00 -16:00 / +08:00 -16:00", want: week("47:00/0:00 x1.5=6:00 x2=1:00")},
		{name: "California, seven short days", settings: pay(california), keys: repeat(7, "+08:00 -13:00"),
			want: week("35:00/0:00 x1.5=5:00")},
		{name: "California, seven long days", settings: pay(california), keys: repeat(6, "+08:00 -18:00") + "+08:00 -22:00",
			want: week("74:00/0:00 x1.5=28:00 x2=6:00")},
		{name: "daily overtime past the weekly limit",
			settings: tiers(`{"basis":"day","after_minutes":480,"multiplier":1.25}`, `{"basis":"week","after_minutes":2400,"multiplier":1.5}`),
			keys:     repeat(5, "+08:00 -16:00") + "+08:00 -18:00", want: week("50:00/0:00 x1.5=10:00")},
		{name: "tolerance", settings: pay(beyondTarget), shift: eightHours, keys: "+08:00 -16:10 / +08:00 -16:11",
			want: map[string]string{onMonday: "8:10/8:00", onTuesday: "8:11/8:00 x1.25=0:11"}},

		// Premiums
		{name: "night premium", settings: pay(`"premiums":[{"premium":"night","start":"23:00","end":"06:00"}]`), keys: night,
			want: monday("8:00/0:00 night=7:00")},
		{name: "weekend premium", settings: pay(`"premiums":[{"premium":"weekend","weekdays":["saturday","sunday"]}]`),
			keys: repeat(6, "") + night, want: map[string]string{onSunday: "8:00/0:00 weekend=2:00"}},
		{name: "holiday premium", settings: pay(`"premiums":[{"premium":"holiday","holidays":true}]`),
			prepare: steps(holidayOn(onTuesday, attendance.Full)), keys: night, want: monday("8:00/0:00 holiday=6:00")},

		// Holidays
		{name: "closed on a holiday", shift: eightHours, prepare: steps(holidayOn(onMonday, attendance.Full)),
			want: monday("0:00/0:00 holiday_hours=8:00")},
		{name: "rota shift on a holiday", shift: eightHours, prepare: steps(holidayOn(onMonday, attendance.Full), rotaOnMonday(8, 12)),
			keys: "+08:00 -12:00", want: monday("4:00/4:00 holiday_hours=4:00 holiday_worked=4:00 worked_on_holiday")},
		{name: "open on a holiday", settings: `"open_on_holidays":true`, shift: eightHours, prepare: steps(holidayOn(onMonday, attendance.Full)),
			keys: "+08:00 -16:00", want: monday("8:00/8:00 holiday_worked=8:00 worked_on_holiday")},
		{name: "half holiday", shift: eightHours, prepare: steps(holidayOn(onMonday, attendance.SecondHalf)), keys: "+08:00 -12:00",
			want: monday("4:00/4:00 holiday_hours=4:00")},

		// Time off
		{name: "full day off", shift: eightHours, prepare: steps(leaveOnMonday(attendance.Full, 0)), want: monday("0:00/0:00 leave=8:00")},
		{name: "first half off", shift: eightHours, prepare: steps(leaveOnMonday(attendance.FirstHalf, 0)), keys: "+12:00 -16:00",
			want: monday("4:00/4:00 leave=4:00")},
		{name: "rest of the day off", shift: eightHours, prepare: steps(leaveOnMonday(attendance.RestOfDay, 0)), keys: "+08:00 -11:30",
			want: monday("3:30/3:30 leave=4:30")},
		{name: "two hours off", shift: eightHours, prepare: steps(leaveOnMonday(attendance.SomeMinutes, 120)), keys: "+10:00 -16:00",
			want: monday("6:00/6:00 leave=2:00")},
		{name: "standard days", prepare: steps(leaveAllWeek), want: week("0:00/0:00 leave=40:00")},
		{name: "a shift instead of standard days", prepare: steps(leaveAllWeek, rotaOnMonday(8, 14)), want: week("0:00/0:00 leave=6:00")},

		// Targets and flexitime
		{name: "flexitime", shift: eightHours, keys: "+08:00 -16:30 / +08:00 -15:00",
			prepare: steps(func(w *world) { w.now = w.local("2026-11-04 06:00") }),
			want:    map[string]string{onMonday: "8:30/8:00", inFlexitime: "-30m0s"}}, // from 2:00 to 1:30
		{name: "weekly target", shift: eightHours, pattern: `"weekly_target_minutes":1920`, prepare: steps(leaveOnMonday(attendance.Full, 0)),
			want: monday("0:00/0:00 leave=6:24")},

		// Working time warnings
		{name: "daily limit", prepare: steps(func(w *world) { w.settings.Limits.DayMinutes = 10 * 60 }), keys: "+07:00 -17:30",
			want: monday("10:30/0:00 long_day")},
		{name: "rest between days", prepare: steps(func(w *world) { w.settings.Limits.RestMinutes = 11 * 60 }),
			keys: "+14:00 -22:00 / +07:00 -15:00", want: map[string]string{onMonday: "8:00/0:00", onTuesday: "8:00/0:00 short_rest"}},

		// Special cases
		{name: "night on its first date", prepare: steps(rotaOnMonday(22, 6)), keys: night,
			want: map[string]string{onMonday: "8:00/8:00", onTuesday: "0:00/0:00"}},
		{name: "night on its last date", settings: `"work_date":"end"`, prepare: steps(rotaOnMonday(22, 6)), keys: night,
			want: map[string]string{onMonday: "0:00/0:00", onTuesday: "8:00/8:00"}},
		{name: "night on its longer date", settings: `"work_date":"longer-part"`, prepare: steps(rotaOnMonday(22, 6)), keys: night,
			want: map[string]string{onMonday: "0:00/0:00", onTuesday: "8:00/8:00"}},
		{name: "split night", settings: `"work_date":"split"`, prepare: steps(rotaOnMonday(22, 6)), keys: night,
			want: map[string]string{onMonday: "2:00/8:00", onTuesday: "6:00/0:00"}},
		{name: "very early start", shift: eightHours, keys: "/ +03:00 -16:00",
			want: map[string]string{onMonday: "0:00/8:00", onTuesday: "13:00/8:00"}},
		{name: "clocks go back", prepare: steps(func(w *world) { w.inOut("2026-10-24 22:00", "2026-10-25 06:00") }),
			want: map[string]string{"2026-10-24": "9:00/0:00"}},
	} {
		t.Run(e.name, func(t *testing.T) {
			w := e.world(t)
			for when, want := range e.want {
				if got := w.manualFigures(when); got != want {
					t.Errorf("with the punches %q, %s has %q, want %q", e.keys, when, got, want)
				}
			}
		})
	}
}
