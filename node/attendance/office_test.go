package attendance_test

import (
	"encoding/json/v2"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	onSaturday  = "2026-11-07"
	nineToSix   = `{"start":"09:00","end":"18:00","lunch":{"start":"12:00","end":"13:00"}}`
	windowHours = `{"start":"09:00","end":"18:00","start_window_minutes":30,"lunch":{"start":"12:00","end":"13:00"}}`
	deductLunch = `"deduct_lunch":true`
)

func steps(list ...func(*world)) []func(*world) { return list }

func checkExamples(t *testing.T, examples []manualExample) {
	t.Helper()
	for _, e := range examples {
		t.Run(e.name, func(t *testing.T) {
			w := e.world(t)
			for when, want := range e.want {
				if got := w.manualFigures(when); got != want {
					t.Errorf("%s has %q, want %q\n%s", when, got, want, w.explain(when))
				}
			}
		})
	}
}

func mondayHas(figures string) map[string]string { return map[string]string{onMonday: figures} }

// The cases include the example of docs/using/rules.md.
func TestAStartWindowMovesTheShift(t *testing.T) {
	examples := []manualExample{
		{name: "before the window", keys: "+08:50 -18:00", want: mondayHas("8:10/8:00")},
		{name: "in the window", keys: "+09:25 -18:25", want: mondayHas("8:00/8:00")},
		{name: "leaves at the usual time", keys: "+09:25 -18:00", want: mondayHas("7:35/8:00 early=0:25 left_early")},
		{name: "after the window", keys: "+09:45 -18:30", want: mondayHas("7:45/8:00 late=0:15 late")},
		{name: "no clock-out", keys: "+09:25", want: mondayHas("8:00/8:00 missing_out")},
		{name: "no clock-in", keys: "+18:20", want: mondayHas("0:10/8:00 missing_out")},
		{name: "seconds do not count", keys: "+09:25:40 -18:25:10", want: mondayHas("7:59/8:00")},
		{name: "grace follows the window", pattern: `"grace":{"late_minutes":5}`, keys: "+09:35 -18:30", want: mondayHas("7:55/8:00")},
		{name: "an earlier visit", keys: "+07:00 -07:30 +09:20 -18:00", want: mondayHas("8:10/8:00 early=0:20 left_early")},
		{name: "back from lunch", keys: "+09:00 -12:00 +13:00 -18:00", want: mondayHas("8:00/8:00")},
		{
			name: "a rounded arrival", pattern: `"punch_rounding":{"minutes":15,"mode":"up"}`, keys: "+09:05 -18:15", want: mondayHas("8:00/8:00"),
		},
		{name: "approval", settings: `,"outside_shift":{}`, keys: "+09:25 -18:25", want: mondayHas("8:00/8:00")},
		{
			name: "the morning off", prepare: steps(leaveOnMonday(attendance.FirstHalf, 0)), keys: "+13:10 -18:00",
			want: mondayHas("4:50/5:00 leave=3:00 late=0:10 late"),
		},
		{
			name: "the afternoon off", prepare: steps(leaveOnMonday(attendance.SecondHalf, 0)), keys: "+09:20 -12:20",
			want: mondayHas("3:00/3:00 leave=5:00"),
		},
	}
	for i := range examples {
		examples[i].shift = windowHours
		examples[i].settings = deductLunch + examples[i].settings
	}
	checkExamples(t, examples)
}

func TestABreakAcrossTheDayBoundarySurvivesRounding(t *testing.T) {
	w := (&manualExample{shift: nineToSix, pattern: `"punch_rounding":{"minutes":30,"mode":"up"}`}).world(t)
	w.punch(punch.In, onTuesday+" 03:38")
	w.punch(punch.BreakStart, onTuesday+" 03:46")
	w.punch(punch.BreakEnd, onTuesday+" 04:06")
	w.punch(punch.Out, onTuesday+" 05:00")
	if day := w.day(onMonday); day.Totals.Break != 6*60 {
		t.Errorf("want the six minutes of the break that lie after the rounded start\n%s", w.explain(onMonday))
	}
}

func TestNobodyIsAbsentWithinAStartWindow(t *testing.T) {
	w := (&manualExample{shift: windowHours}).world(t)
	for at, want := range map[string]attendance.Status{"09:29": attendance.Expected, "09:31": attendance.Absent} {
		w.now = w.local(onMonday + " " + at)
		w.line.Sources = nil
		day := w.day(onMonday)
		if day.Status != want || !strings.Contains(jsonOf(t, day), `"latest_start":"2026-11-02T09:30:00+01:00"`) {
			t.Errorf("at %s the day is %s, want %s and a latest start of 09:30", at, jsonOf(t, day), want)
		}
	}
}

func jsonOf(t *testing.T, value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func shiftOf(t *testing.T, text string) (shift *attendance.Shift) {
	if err := json.Unmarshal([]byte(text), &shift); err != nil {
		t.Fatal(err)
	}
	return shift
}

func TestAStartWindowIsAnInputButTheArrivalDoesNotChangeTheRules(t *testing.T) {
	w := company(t, "")
	w.line.Shifts = []attendance.DatedShift{{Date: mustDate(t, onMonday), Shift: shiftOf(t, nineToSix)}}
	fixed := w.day(onMonday).Inputs.Rules
	w.line.Shifts[0].Shift = shiftOf(t, windowHours)
	sliding := w.day(onMonday).Inputs.Rules
	w.keys("+09:20 -18:20")
	if moved := w.day(onMonday).Inputs.Rules; sliding == fixed || moved != sliding {
		t.Errorf("the rules' digests are %s without a window, %s with it and %s after an arrival; want only the last two equal", fixed, sliding, moved)
	}
}

func TestAStartWindowNeedsOneFixedShift(t *testing.T) {
	for _, members := range []string{
		`"start_window_minutes":241`, `"start_window_minutes":-1`, `"start_window_minutes":30,"flexible":true`, `"start_window_minutes":30,"standby":true`,
		`"start_window_minutes":30,"next":{"start":"19:00","end":"21:00"}`,
	} {
		err := attendance.DatedShift{Shift: shiftOf(t, `{"start":"08:00","end":"16:00",`+members+`}`)}.Validate()
		if err == nil || punch.AsError(err).Field != "shift.start_window_minutes" {
			t.Errorf("with %s the error is %v, want one for shift.start_window_minutes", members, err)
		}
	}
}

const chinasTiers = `"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":1.5},` +
	`{"basis":"rest_day","multiplier":2},{"basis":"holiday","multiplier":3}]`

// worksOn moves the pattern's shift to some weekdays, of which Monday is 0.
func worksOn(weekdays ...int) func(*world) {
	return func(w *world) {
		pattern := &w.set.Schedules[0]
		shift := pattern.Cycle[0]
		pattern.Cycle = make([]*attendance.Shift, 7)
		for _, day := range weekdays {
			pattern.Cycle[day] = shift
		}
	}
}

func TestOvertimeDependsOnTheKindOfDay(t *testing.T) {
	const day = "+09:00 -18:00"
	monday := func(part attendance.Part) []func(*world) { return steps(holidayOn(onMonday, part)) }
	examples := []manualExample{
		{name: "a working day", keys: "+09:00 -21:00", want: mondayHas("11:00/8:00 x1.5=3:00")},
		{name: "a Saturday", keys: "/////" + day, want: map[string]string{onSaturday: "8:00/0:00 x2=8:00"}},
		{
			name: "a holiday", keys: day, prepare: monday(attendance.Full),
			want: mondayHas("8:00/0:00 x3=8:00 holiday_hours=8:00 holiday_worked=8:00 worked_on_holiday"),
		},
		{name: "a substitute day", keys: day, prepare: monday("substitute"), want: mondayHas("8:00/0:00 x2=8:00 holiday_hours=8:00")},
		{name: "a swapped rest day", keys: day, prepare: monday("rest_day"), want: mondayHas("8:00/0:00 x2=8:00")},
		{name: "at home on a swapped rest day", prepare: monday("rest_day"), want: mondayHas("0:00/0:00")},
		{name: "leave on a swapped rest day", prepare: append(monday("rest_day"), leaveOnMonday(attendance.Full, 0)), want: mondayHas("0:00/0:00")},
		{
			name: "a make-up day", keys: "/////" + day, prepare: steps(holidayOn(onSaturday, attendance.AsFriday)),
			want: map[string]string{onSaturday: "8:00/8:00"},
		},
		{name: "a shift in the rota", keys: "+09:00 -13:00", prepare: append(monday("rest_day"), rotaOnMonday(9, 13)), want: mondayHas("4:00/4:00 rates_by_plan")},
		{name: "no Friday to make up", prepare: append(monday("rest_day"), worksOn(0, 1, 2, 3)), want: mondayHas("0:00/0:00 holiday_hours=8:00")},
		{name: "no free Saturday", prepare: append(monday("rest_day"), worksOn(0, 1, 2, 3, 4, 5)), want: mondayHas("0:00/0:00 holiday_hours=8:00")},
		{
			name: "a call-out at noon", shift: `{"start":"08:00","end":"20:00","standby":true}`, keys: "+12:05 -12:50",
			want: mondayHas("0:45/0:00 x2=0:45"),
		},
		{name: "half a holiday", keys: "+09:00 -12:00", prepare: monday(attendance.SecondHalf), want: mondayHas("3:00/3:00 holiday_hours=5:00")},
		{name: "a day of leave", keys: day, prepare: steps(leaveOnMonday(attendance.Full, 0)), want: mondayHas("8:00/0:00 leave=8:00 worked_on_leave")},
		{name: "lunch punched on a Saturday", keys: "/////+09:00 -13:00 +13:40 -18:00", want: map[string]string{onSaturday: "8:20/0:00 x2=8:20"}},
		{name: "open on holidays", settings: `,"open_on_holidays":true`, keys: day, prepare: monday("rest_day"), want: mondayHas("8:00/8:00")},
		{
			name: "the morning after the last night", shift: `{"start":"22:00","end":"06:00"}`, settings: `,"work_date":"split"`,
			keys: "////+22:00 / -06:00 +14:00 -16:00", want: map[string]string{onSaturday: "8:00/0:00 x2=2:00"},
		},
		{
			name: "a weekly target has no rest days", pattern: `"weekly_target_minutes":2400`, keys: "/////" + day,
			want: map[string]string{onSaturday: "8:00/0:00"},
		},
	}
	for i := range examples {
		e := &examples[i]
		e.settings = deductLunch + `,"usual_lunch":{"start":"12:00","end":"13:00"},"pay":{` + chinasTiers + `}` + e.settings
		if e.shift == "" {
			e.shift = nineToSix
		}
	}
	checkExamples(t, examples)
}

func TestASwappedRestDayIsADayOff(t *testing.T) {
	w := (&manualExample{shift: nineToSix, prepare: steps(holidayOn(onMonday, "rest_day"), leaveAllWeek)}).world(t)
	if day := w.day(onMonday); day.Status != attendance.Off {
		t.Errorf("the status is %s, want off", day.Status)
	}
}

// The cases include the example of docs/using/rules.md.
func TestTimeAwayCountsAsWork(t *testing.T) {
	trip := func(part attendance.Part, minutes int, dates ...string) []func(*world) {
		return steps(func(w *world) {
			for _, date := range dates {
				w.line.Absences = append(w.line.Absences, attendance.Absence{Date: mustDate(w.tb, date), Kind: "Trip", Part: part, Minutes: minutes})
			}
		})
	}
	const day = `{"start":"08:00","end":"16:00"}`
	const tiers = `,"pay":{"overtime_tiers":[{"basis":"target","multiplier":1.5}]}`
	whole := trip(attendance.Full, 0, onMonday)
	examples := []manualExample{
		{name: "a whole day", shift: day, prepare: whole, want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "the morning", shift: day, prepare: trip(attendance.FirstHalf, 0, onMonday), keys: "+12:00 -16:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "clocked in the shift", shift: day, prepare: whole, keys: "+08:00 -10:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "clocked after the shift", shift: day, prepare: whole, keys: "+18:00 -20:00", want: mondayHas("10:00/8:00 x1.5=2:00 Trip=0:00")},
		{name: "clocked too", shift: day, prepare: whole, keys: "+10:00 -17:00", want: mondayHas("9:00/8:00 x1.5=1:00 Trip=0:00")},
		{
			name: "half a day", shift: day, prepare: trip(attendance.FirstHalf, 0, onMonday), keys: "+12:00 -18:00",
			want: mondayHas("10:00/8:00 x1.5=2:00 Trip=0:00"),
		},
		{
			name: "flexible hours after half a day", shift: `{"start":"07:00","end":"20:00","flexible":true,"target_minutes":480}`,
			prepare: trip(attendance.FirstHalf, 0, onMonday), keys: "+13:30 -19:30", want: mondayHas("10:00/8:00 x1.5=2:00 Trip=0:00"),
		},
		{
			name: "only standby, cut at midnight", shift: `{"start":"21:00","end":"23:00","standby":true}`, settings: `,"work_date":"split"`,
			prepare: steps(whole[0], func(w *world) {
				w.line.Assignments = nil
				w.line.Shifts = []attendance.DatedShift{{Date: mustDate(w.tb, onMonday), Shift: w.set.Schedules[0].Cycle[0]}}
			}),
			keys: "+10:00 -12:00", want: mondayHas("8:00/8:00 Trip=0:00"),
		},
		{name: "two hours", shift: day, prepare: trip(attendance.SomeMinutes, 120, onMonday), keys: "+10:00 -16:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "two clocked hours", shift: day, prepare: trip(attendance.SomeMinutes, 120, onMonday), keys: "+08:00 -16:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "the rest", shift: day, prepare: trip(attendance.RestOfDay, 0, onMonday), keys: "+08:00 -11:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "a day off", shift: day, prepare: trip(attendance.Full, 0, onSaturday), want: map[string]string{onSaturday: "0:00/0:00"}},
		{name: "no pattern", prepare: whole, keys: "+10:00 -12:00", want: mondayHas("8:00/8:00 Trip=0:00")},
		{name: "no pattern, half a day", prepare: trip(attendance.FirstHalf, 0, onMonday), keys: "+13:00 -17:00", want: mondayHas("8:00/4:00 Trip=0:00")},
		{
			name: "a clocked night", shift: `{"start":"22:00","end":"06:00"}`, settings: `,"work_date":"split"`, prepare: whole, keys: "+22:00 / -07:00",
			want: map[string]string{onMonday: "2:00/8:00 Trip=0:00", onTuesday: "7:00/8:00 x1.5=1:00 missed_shift"},
		},
		{
			name: "weekly overtime", shift: day, pattern: `"overtime_tiers":[{"basis":"week","after_minutes":600,"multiplier":2}]`,
			prepare: whole, keys: "/ +08:00 -16:00", want: map[string]string{onTuesday: "8:00/8:00 x2=6:00"},
		},
	}
	for i := range examples {
		examples[i].settings = `"time_off":{"worked":["trip"]}` + tiers + examples[i].settings
	}
	checkExamples(t, examples)
}

func TestTimeAwayIsBookedOnThePlannedSite(t *testing.T) {
	w := company(t, `"time_off":{"worked":["trip"]},"workplace":{"sites":[{"site":"sh","name":"Shanghai"}]}`)
	w.weekdays(`{"start":"08:00","end":"16:00","site":"sh"}`)
	w.away(onMonday, "trip", attendance.Full)
	if shares := w.day(onMonday).Shares; len(shares) != 1 || shares[0].Site != "sh" || shares[0].Seconds != 8*3600 {
		t.Errorf("the shares are %+v, want 8 hours at sh", shares)
	}
}

func TestAKindIsEitherUnpaidOrWork(t *testing.T) {
	_, err := attendance.ParseSettings([]byte(`{"zone":"UTC","time_off":{"unpaid":["Trip"],"worked":["trip"]}}`))
	if err == nil || punch.AsError(err).Field != "time_off.worked[0]" {
		t.Errorf("the error is %v, want one for time_off.worked[0]", err)
	}
}
