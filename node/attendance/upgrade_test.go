package attendance_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

const (
	nineToFive     = `{"start":"09:00","end":"17:00"}`
	shiftWithLunch = `{"start":"09:00","end":"18:00","lunch":{"start":"12:00","end":"13:00"}}`
	requests       = `"outside_shift":{"overtime_requests":true}`
	fullDay        = "+09:00 -17:00"
	longDay        = "+09:00 -19:00"
)

// upgraded is an example that the rules version 6 calculates differently. It names the figures of both versions.
type upgraded struct {
	manualExample
	before, after string
}

func checkUpgraded(t *testing.T, figures func(*world) string, examples []upgraded) {
	t.Helper()
	for _, e := range examples {
		t.Run(e.name, func(t *testing.T) {
			w := e.world(t)
			w.line.Rostered = true
			for from, want := range map[string]string{"2026-11-16": e.before, "2026-10-01": e.after} {
				w.set.Upgrades = []attendance.Upgrade{{RulesVersion: 6, From: mustDate(t, from)}}
				if got := figures(w); got != want {
					t.Errorf("with the version 6 from %s: got %q, want %q", from, got, want)
				}
			}
		})
	}
}

// note adds an accepted note for a span of November, such as "02 18:00" to "03 02:00".
func note(source, from, until string) func(*world) {
	return func(w *world) {
		start := w.local("2026-11-" + from)
		w.correct(attendance.Correction{
			Op: attendance.OpNote, Source: source, WorkDate: attendance.DateOf(start), From: start, Until: w.local("2026-11-" + until),
		})
	}
}

func forPay(from, until string) func(*world) { return note(attendance.RequestedOvertime, from, until) }

func forTimeOff(from, until string) func(*world) {
	return note(attendance.RequestedTimeOff, from, until)
}

// bankedAndPaid lists the rounded minutes of each date with overtime. Each date is folded alone.
func bankedAndPaid(w *world) string {
	var list []string
	for day := 2; day <= 12; day++ {
		t := w.day(fmt.Sprintf("2026-11-%02d", day)).Totals
		if paid := t.OvertimeDailyRounded + t.OvertimeWeeklyRounded; paid+t.BankedRounded > 0 {
			list = append(list, fmt.Sprintf("%d: banked %d paid %d", day, t.BankedRounded/60, paid/60))
		}
	}
	return strings.Join(list, ", ")
}

func TestTheChoiceOfTimeOffFollowsTheRequestedHours(t *testing.T) {
	const (
		weekly  = `{"basis":"week","after_minutes":2400,"multiplier":1.5}`
		daily   = `,{"basis":"day","after_minutes":540,"multiplier":1.5}`
		chosen  = `{"ratio":1.5,"on_request":true}`
		both    = `"working_days":` + chosen + `,"rest_days":` + chosen
		working = `"working_days":` + chosen
	)
	example := func(name, tiers, bank, pay string, days []string, prepare ...func(*world)) manualExample {
		return manualExample{
			name: name, shift: nineToFive, keys: strings.Join(days, "/"), prepare: prepare,
			settings: requests + `,"pay":{"overtime_tiers":[` + tiers + `],"overtime_bank":{"months":6,` + bank + `}` + pay + `}`,
		}
	}
	monday := forTimeOff("02 17:00", "02 19:00")
	longMonday := []string{longDay, fullDay, fullDay, fullDay, fullDay}
	longEnds := []string{longDay, fullDay, fullDay, fullDay, longDay}
	withSaturday := []string{longDay, fullDay, fullDay, fullDay, "+09:00 -15:00", "+09:00 -12:00"}
	saturday := forPay("07 09:00", "07 12:00")
	weekFromThursday := func(w *world) {
		later := w.settings
		later.EffectiveFrom = mustDate(w.tb, "2026-11-05")
		later.WeekStart = 4
		w.set.Settings = append(w.set.Settings, later)
	}
	checkUpgraded(t, bankedAndPaid, []upgraded{
		{example("Monday", weekly, both, "", longMonday, monday), "6: banked 0 paid 120", "6: banked 120 paid 0"},
		{
			example("Friday is for pay", weekly, both, "", longEnds, monday, forPay("06 17:00", "06 19:00")),
			"6: banked 0 paid 240", "6: banked 120 paid 120",
		},
		{
			example("only what was worked", weekly, both, "", longEnds, forTimeOff("02 17:00", "02 23:00"), forPay("06 17:00", "06 19:00")),
			"6: banked 0 paid 240", "6: banked 120 paid 120",
		},
		{
			example("daily and weekly", weekly+daily, both, "", longEnds, monday, forTimeOff("06 17:00", "06 19:00")),
			"2: banked 60 paid 0, 6: banked 120 paid 60", "2: banked 60 paid 0, 6: banked 180 paid 0",
		},
		{
			example("no second twice", weekly+daily, both, "", longEnds, monday, forPay("06 17:00", "06 19:00")),
			"2: banked 60 paid 0, 6: banked 0 paid 180", "2: banked 60 paid 0, 6: banked 60 paid 120",
		},
		{
			example("not another day's daily overtime", weekly+daily, both, "", []string{longDay, longDay}, monday, forPay("03 17:00", "03 19:00")),
			"2: banked 60 paid 0, 3: banked 0 paid 60", "2: banked 60 paid 0, 3: banked 0 paid 60",
		},
		{
			example("rounded up", weekly, both, `,"rounding":{"minutes":15,"mode":"up"}`, append([]string{"+09:00 -18:50"}, longMonday[1:]...), monday),
			"6: banked 0 paid 120", "6: banked 120 paid 0",
		},
		{example("on a rest day", weekly, both, "", withSaturday, monday, saturday), "7: banked 0 paid 180", "7: banked 120 paid 60"},
		{example("rest days are always paid", weekly, working, "", withSaturday, monday, saturday), "7: banked 0 paid 180", "7: banked 0 paid 180"},
		{
			example("working days are always paid", weekly, `"rest_days":`+chosen, "", withSaturday, monday, saturday),
			"7: banked 0 paid 180", "7: banked 0 paid 180",
		},
		{
			example("into the week that overlaps", weekly, both, "", []string{"", "", "", longDay, fullDay, "", "", fullDay, fullDay, fullDay},
				weekFromThursday, forTimeOff("05 17:00", "05 19:00")),
			"11: banked 0 paid 120", "11: banked 120 paid 0",
		},
		{
			example("not in both weeks", weekly, both, "", []string{fullDay, fullDay, fullDay, longDay, fullDay, "", "", fullDay, fullDay, longDay},
				weekFromThursday, forTimeOff("05 17:00", "05 19:00"), forPay("11 17:00", "11 19:00")),
			"6: banked 0 paid 120, 11: banked 0 paid 120", "6: banked 120 paid 0, 11: banked 0 paid 120",
		},
	})
}

func TestBankedHoursOffAreNotTakenAsFarAsTheyWereWorked(t *testing.T) {
	example := func(name, shift, keys string, part attendance.Part, minutes int) manualExample {
		off := func(w *world) {
			absence := attendance.Absence{Date: mustDate(w.tb, onMonday), Kind: attendance.BankedOvertime, Part: part, Minutes: minutes}
			w.line.Absences = append(w.line.Absences, absence)
		}
		return manualExample{
			name: name, shift: shift, keys: keys, prepare: steps(off),
			settings: `"deduct_lunch":true,"pay":{"overtime_tiers":[{"basis":"target","multiplier":1.5}]}`,
		}
	}
	with := func(e manualExample, settings string, prepare ...func(*world)) manualExample {
		e.settings += settings
		e.prepare = append(e.prepare, prepare...)
		return e
	}
	figures := func(w *world) string {
		return strings.ReplaceAll(sums(attendance.Sum(w.fold(onMonday, onTuesday))), attendance.BankedOvertime, "off")
	}
	const night = `{"start":"22:00","end":"06:00"}`
	const hours = attendance.SomeMinutes
	const whole = "+09:00 -18:00"
	// The targets include the eight hours of Tuesday.
	checkUpgraded(t, figures, []upgraded{
		{example("all hours", shiftWithLunch, whole, hours, 120), "8:00/14:00 x1.5=2:00 off=2:00", "8:00/16:00"},
		{example("one hour", shiftWithLunch, "+09:00 -17:00", hours, 120), "7:00/14:00 x1.5=1:00 off=2:00", "7:00/15:00 off=1:00"},
		{example("taken", shiftWithLunch, "+09:00 -16:00", hours, 120), "6:00/14:00 off=2:00", "6:00/14:00 off=2:00"},
		{example("outside the shift", shiftWithLunch, "+11:00 -20:00", hours, 120), "8:00/14:00 x1.5=2:00 off=2:00", "8:00/14:00 x1.5=2:00 off=2:00"},
		{example("half a day", shiftWithLunch, whole, attendance.SecondHalf, 0), "8:00/11:00 x1.5=5:00 off=5:00", "8:00/16:00"},
		{example("the other half", nineToFive, "+13:00 -17:00", attendance.SecondHalf, 0), "4:00/12:00 off=4:00", "4:00/12:00 off=4:00"},
		{example("a whole day", shiftWithLunch, "+09:00 -12:00", attendance.Full, 0), "3:00/8:00 x1.5=3:00 off=8:00", "3:00/11:00 off=5:00"},
		{with(example("unapproved", shiftWithLunch, whole, attendance.Full, 0), ","+requests), "0:00/8:00 off=8:00", "0:00/8:00 off=8:00"},
		{
			with(example("approved", shiftWithLunch, whole, attendance.Full, 0), ","+requests, forPay("02 09:00", "02 18:00")),
			"8:00/8:00 x1.5=8:00 off=8:00", "8:00/16:00",
		},
		{
			with(example("work during other leave", shiftWithLunch, "+09:00 -12:00", attendance.SecondHalf, 0), "", leaveOnMonday(attendance.FirstHalf, 0)),
			"3:00/8:00 x1.5=3:00 off=5:00 leave=3:00", "3:00/8:00 x1.5=3:00 off=5:00 leave=3:00",
		},
		{with(example("a split night", night, "+22:00/-06:00", hours, 120), `,"work_date":"split"`), "8:00/14:00 x1.5=2:00 off=2:00", "8:00/16:00"},
		{example("without a pattern", "", "+09:00 -12:00", attendance.Full, 0), "3:00/0:00 off=8:00", "3:00/0:00 off=5:00"},
	})
}

func TestApprovedOvertimeCountsAsPlanned(t *testing.T) {
	example := func(name, settings, keys string, prepare ...func(*world)) manualExample {
		return manualExample{name: name, settings: requests + `,"deduct_lunch":true` + settings, shift: shiftWithLunch, keys: keys, prepare: prepare}
	}
	figures := func(w *world) string {
		var list []string
		for day := 2; day <= 8; day++ {
			if d := w.day(fmt.Sprintf("2026-11-%02d", day)); d.Inputs.Punches+len(d.Sessions) > 0 {
				list = append(list, fmt.Sprintf("%d: %s %v", day, sums(attendance.Sum([]attendance.Day{d})), d.Marks))
			}
		}
		return strings.Join(list, ", ")
	}
	const (
		alternating = `,"pairing":"alternating"`
		lost        = "2: 8:00/8:00 [missing_out missing_in]"
	)
	night := forPay("02 18:00", "03 02:00")
	undo := func(w *world) {
		w.correct(attendance.Correction{Op: attendance.OpVoid, Target: w.line.Corrections[0].ID})
	}
	onlyAsk := func(w *world) { w.line.Corrections[0].Decision = attendance.Requested }
	checkUpgraded(t, figures, []upgraded{
		{example("17 hours", "", "+09:00/-02:00", night), lost, "2: 16:00/8:00 []"},
		{example("no request", "", "+09:00/-02:00", note(attendance.ApprovedTime, "02 18:00", "03 02:00")), lost, lost},
		{example("undecided", "", "+09:00/-02:00", night, onlyAsk), lost, lost},
		{example("undone", "", "+09:00/-02:00", night, undo), lost, lost},
		{example("declined later", "", "+09:00/-02:00", night, note(attendance.DeclinedTime, "02 18:00", "03 02:00")), lost, lost},
		{example("not late", "", "+09:00 -22:30", forPay("02 18:00", "02 22:30")), "2: 12:30/8:00 [late_out]", "2: 12:30/8:00 []"},
		{
			example("late all the same", "", "+09:00 -22:30", forPay("02 18:00", "02 19:00")),
			"2: 9:00/8:00 [late_out unapproved_time]", "2: 9:00/8:00 [late_out unapproved_time]",
		},
		{example("an assumed end", "", "+09:00", night), "2: 8:00/8:00 [missing_out]", "2: 8:00/8:00 [missing_out]"},
		{
			example("the longest assumed end", alternating+`,"missing_out":"longest-session"`, "+14:00", forPay("02 18:00", "03 07:00")),
			"2: 14:00/8:00 [missing_out late]", "2: 14:00/8:00 [missing_out late]",
		},
		{
			example("past the boundary", alternating, "+09:00/-05:00 +09:00 -18:00", forPay("02 18:00", "03 05:00")),
			"2: 8:00/8:00 [missing_out], 3: 0:00/8:00 [missing_out unapproved_time]", "2: 19:00/8:00 [], 3: 8:00/8:00 []",
		},
		{
			example("before the shift", `,"pairing":"first-last"`, "+09:00 -18:00/+01:00 -18:00", forPay("03 01:00", "03 09:00")),
			"2: 8:00/8:00 [late_out unapproved_time], 3: 0:00/8:00 [missing_out]", "2: 8:00/8:00 [], 3: 16:00/8:00 []",
		},
		{
			example("without a shift", alternating, "/////+12:00/-06:00", forPay("07 12:00", "08 06:00")),
			"7: 0:00/0:00 [missing_out], 8: 0:00/0:00 [missing_out]", "7: 18:00/0:00 []",
		},
		{
			example("until the next shift, but not worked", alternating, "+09:00 -18:00/+08:30 -18:00", forPay("02 18:00", "03 09:00")),
			"2: 8:00/8:00 [], 3: 8:30/8:00 []", "2: 8:00/8:00 [], 3: 8:30/8:00 []",
		},
	})
}

func TestTimeOffIsRefusedWhereOvertimeIsAlwaysPaid(t *testing.T) {
	const (
		chosen  = `{"ratio":1,"on_request":true}`
		working = `,"overtime_bank":{"months":6,"working_days":` + chosen + `}`
		resting = `,"overtime_bank":{"months":6,"rest_days":` + chosen + `}`
		night   = `{"start":"22:00","end":"06:00"}`
	)
	sixDays := func(w *world) { w.set.Schedules[0].Cycle[5] = w.set.Schedules[0].Cycle[0] }
	for _, c := range []struct {
		name, bank, shift, from, until, cause string
		prepare                               []func(*world)
	}{
		{"no bank", "", nineToFive, "02 17:00", "02 19:00", "give no time off", nil},
		{"chosen", working, nineToFive, "02 17:00", "02 19:00", "", nil},
		{"always banked", `,"overtime_bank":{"months":6,"working_days":{"ratio":1}}`, nineToFive, "02 17:00", "02 19:00", "", nil},
		{"a working day", resting, nineToFive, "02 17:00", "02 19:00", "is a working day", nil},
		{"a rest day", working, nineToFive, "07 09:00", "07 12:00", "is a rest day", nil},
		{"after Friday's night", working, night, "07 06:00", "07 08:00", "", nil},
		{"into a holiday", working, nineToFive, "02 17:00", "03 01:00", "2026-11-03 is always paid", steps(holidayOn(onTuesday, attendance.Full))},
		{"up to a holiday", working, nineToFive, "02 17:00", "03 00:00", "", steps(holidayOn(onTuesday, attendance.Full))},
		{"a pattern's sixth day", resting, nineToFive, "07 09:00", "07 17:00", "", steps(sixDays)},
		{"not on the roster", working, nineToFive, "02 17:00", "02 19:00", "not employed", steps(func(w *world) { w.line.Rostered = false })},
	} {
		t.Run(c.name, func(t *testing.T) {
			e := manualExample{
				shift: c.shift, prepare: append(steps(func(w *world) { w.line.Rostered = true }, forTimeOff(c.from, c.until)), c.prepare...),
				settings: requests + `,"rates_by_calendar":true,"pay":{"overtime_tiers":[{"basis":"rest_day","multiplier":2}]` + c.bank + `}`,
			}
			w := e.world(t)
			w.set.Upgrades = []attendance.Upgrade{{RulesVersion: 6, From: attendance.MinDate}}
			err := attendance.CheckTimeOff(w.line, w.rules(), w.line.Corrections[0])
			if (err == nil) != (c.cause == "") || !strings.Contains(fmt.Sprint(err), c.cause) {
				t.Errorf("got the error %v, want %q", err, c.cause)
			}
		})
	}
}
