package settings

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// example is a result that its source publishes, or, where the source says "by the rule", arithmetic from that rule.
type example struct {
	source   string
	preset   string
	settings string // JSON members on top of the preset
	schedule string // JSON members of the employee's schedule, if there is one
	first    string // the first date; a Monday if empty
	// days has the punches of each date: sessions such as 08:00-12:00, single punches such as in@08:00, or "leave".
	days []string
	skip int    // dates at the start that belong to an earlier pay period
	want string // paid hours, then overtime by multiplier
	mark string // marks that some day must have
}

// hours returns days of these lengths.
func hours(lengths ...int) (days []string) {
	for _, n := range lengths {
		days = append(days, strings.TrimPrefix(fmt.Sprintf("07:00-%02d:00", 7+n), "07:00-07:00"))
	}
	return days
}

func times(n int, day string) []string { return slices.Repeat([]string{day}, n) }

func TestUnitedStates(t *testing.T) {
	const (
		quarter = `{"minutes":15,"mode":"nearest"}`
		lunch   = `"pay":{"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}],`
		byDay   = lunch + `"rounding":` + quarter + `}`
		byPunch = lunch + `"punch_rounding":` + quarter + `}`
	)
	check(t, "us-federal", []example{
		{source: "29 CFR 778.104, by the rule: weeks are not averaged", days: hours(6, 6, 6, 6, 6, 0, 0, 10, 10, 10, 10, 10), want: "80:00, 10:00 at 1.5"},
		{source: "29 CFR 778.103, by the rule: a week's part in September", first: "2026-09-28", days: hours(10, 10, 10), want: "30:00"},
		{source: "29 CFR 778.103, by the rule: its part in October", first: "2026-09-28", days: hours(10, 10, 10, 10, 10), skip: 3, want: "20:00, 10:00 at 1.5"},
		{
			source: "overtime-flsa.com/calculating-overtime-with-semi-monthly-pay-periods", first: "2026-07-13",
			days: hours(10, 10, 10, 10, 10, 0, 0, 9, 9, 9, 9, 9, 0, 0, 9, 9, 9, 9, 9), skip: 3, want: "110:00, 20:00 at 1.5",
		},
		{source: "29 CFR 778.101, by the rule: leave is not work", schedule: office, days: append([]string{"leave"}, hours(9, 9, 9, 9)...), want: "36:00"},
		{source: "FLSA, by the rule: clocks go back", first: "2026-10-31", days: times(1, "23:00-31:00"), want: "9:00"},
		{source: "FLSA, by the rule: clocks go forward", first: "2026-03-07", days: times(1, "23:00-31:00"), want: "7:00"},
		{
			source: "29 CFR 778.103, by the rule: a night across the week's end", settings: `"work_date":"split"`,
			days: append([]string{""}, times(6, "22:00-30:00")...), want: "42:00, 2:00 at 1.5",
		},
		{source: "Department of Labor, fact sheet 53, example 2", settings: byDay, days: times(5, "06:50-15:37"), want: "41:15, 1:15 at 1.5"},
		{source: "29 CFR 785.48, by the rule: 7 minutes longer", settings: byDay, days: times(5, "07:00-15:37"), want: "40:00"},
		{source: "29 CFR 785.48, by the rule: 7 minutes at each end", settings: byPunch, days: times(5, "06:53-15:37"), want: "40:00"},
		{source: "29 CFR 785.18, by the rule: two rests a day", want: "42:30, 2:30 at 1.5", days: times(5,
			"08:00-17:00 break_start@10:00 break_end@10:10 break_start@12:00 break_end@12:30 break_start@15:00 break_end@15:10")},
	})
}

// By the rule of 29 CFR 778.103: Monday's punches arrive after September was paid, and push October into overtime.
func TestPunchesAfterTheClosing(t *testing.T) {
	week := example{preset: "us-federal", first: "2026-09-28", days: hours(0, 10, 10, 10, 10)}
	paid := attendance.Sum(week.fold(t)[:3])
	week.days = hours(10, 10, 10, 10, 10)
	days := week.fold(t)
	september, october := attendance.Sum(days[:3]), attendance.Sum(days[3:])
	october.Adjust(september.Minus(paid.Totals), september.WorkedRounded-paid.WorkedRounded, nil)
	if got, want := payOf(october), "30:00, 10:00 at 1.5"; got != want {
		t.Errorf("October pays %s, want %s", got, want)
	}
}

func TestCalifornia(t *testing.T) {
	const law = "Labor Code § 510, by the rule"
	check(t, "california", []example{
		{source: law, days: hours(10, 10, 10, 10), want: "40:00, 8:00 at 1.5"},
		{source: law, days: hours(10, 10, 10, 10, 10), want: "50:00, 10:00 at 1.5"},
		{source: law, days: hours(8, 8, 8, 8, 8, 8), want: "48:00, 8:00 at 1.5"},
		{source: law, days: hours(12, 12, 12, 12, 12), want: "60:00, 20:00 at 1.5"},
		{source: law, days: hours(5, 5, 5, 5, 5, 5, 5), want: "35:00, 5:00 at 1.5"},
		{source: law, days: hours(10, 10, 10, 10, 10, 10, 14), want: "74:00, 28:00 at 1.5, 6:00 at 2"},
		{source: "overtimecalc.com", days: hours(10, 8, 13, 8, 8), want: "47:00, 6:00 at 1.5, 1:00 at 2"},
		{source: "Labor Code § 512, by the rule", days: hours(7), want: "7:00", mark: "missing_break"},
		{source: "wage orders, section 11, by the rule: a short meal", days: times(1, "08:00-12:00 12:25-16:00"), want: "8:00", mark: "missing_break"},
		{source: "wage orders, section 11, by the rule: a whole meal", days: times(1, "08:00-12:00 12:30-16:00"), want: "7:30"},
	})
}

func TestGermany(t *testing.T) {
	const deduct = `"pay":{"breaks":[{"after_minutes":360,"minutes":30,"deduct":true},{"after_minutes":540,"minutes":45,"deduct":true}]}`
	check(t, "germany", []example{
		{source: "ArbZG § 4", settings: deduct, days: times(1, "08:00-14:00"), want: "6:00"},
		{source: "ArbZG § 4; cpcMomentum/worktime, report 403", settings: deduct, days: times(1, "07:43-16:44"), want: "8:31"},
		{source: "ArbZG § 4", settings: deduct, days: times(1, "08:00-17:30"), want: "9:00"},
		{source: "ArbZG §§ 3 and 4", settings: deduct, days: times(1, "08:00-19:00"), want: "10:15", mark: "long_day"},
		{source: "ArbZG § 5, by the rule", days: []string{"17:00-22:00", "08:00-13:00"}, want: "10:00", mark: "short_rest"},
		{source: "ArbZG § 4, by the rule: short pauses", days: times(1, "08:00-10:00 10:10-12:10 12:20-14:20 14:30-16:30"), want: "8:00", mark: "missing_break"},
		{source: "ArbZG § 4, by the rule: a late break", days: times(1, "08:00-15:30 16:00-16:30"), want: "8:00", mark: "missing_break"},
	})
}

func TestFrappeHRMS(t *testing.T) {
	const checkin, shiftType = "frappe/hrms, test_employee_checkin.py", "frappe/hrms, test_shift_type.py"
	const morning = `"cycle":[{"start":"08:00","end":"12:00"}],"grace":{"late_minutes":60,"early_minutes":60}`
	keyless := times(1, "auto@06:30 auto@08:00 auto@08:30 auto@11:30 auto@13:00")
	keyed := times(1, "out@06:30 07:00-08:00 08:10-08:40 in@09:00 10:30-12:00")
	check(t, "none", []example{
		{source: checkin, settings: `"pairing":"first-last"`, days: keyless, want: "6:30"},
		{source: checkin, settings: `"pairing":"alternating"`, days: keyless, want: "4:30"},
		{source: checkin, schedule: morning, days: keyed, want: "4:30"},
		{source: checkin, settings: `"pairing":"first-in-last-out"`, days: keyed, want: "5:00"},
		{source: checkin, schedule: `"cycle":[{"start":"23:00","end":"01:00"}]`, days: times(1, "23:00-25:30"), want: "2:30"},
		{source: shiftType, schedule: morning, days: times(1, "09:30-10:30"), want: "1:00", mark: "late left_early"},
		{source: shiftType, schedule: morning, days: times(1, "08:00-09:30"), want: "1:30"},
	})
}

var office = `"cycle":[` + strings.Repeat(`{"start":"08:00","end":"17:00","target_minutes":480},`, 5) + `null,null]`

func TestOdoo(t *testing.T) {
	examples := []example{
		{days: times(1, "08:00-12:00 13:00-18:00"), want: "9:00, 1:00 at 1"},
		{days: times(1, "08:00-12:00 13:00-20:00"), want: "11:00, 3:00 at 1"},
		{days: times(1, "08:00-17:00"), want: "9:00, 1:00 at 1"},
		{days: times(1, "08:00-12:00 13:00-20:00 21:00-23:00"), want: "13:00, 5:00 at 1"},
		{settings: `"zone":"Asia/Tokyo"`, days: times(1, "10:00-15:00 16:00-21:00"), want: "10:00, 2:00 at 1"},
		{settings: `"zone":"Pacific/Honolulu"`, days: times(1, "07:00-13:00 14:00-18:00"), want: "10:00, 2:00 at 1"},
		{
			settings: `"work_date":"split"`, schedule: office + `,"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":1}]`,
			days: []string{"23:00-36:00", ""}, want: "13:00, 4:00 at 1",
		},
		{days: hours(0, 0, 0, 0, 0, 3), want: "3:00, 3:00 at 1"},
		{days: hours(0, 0, 0, 0, 0, 11), want: "11:00, 11:00 at 1"},
		{days: times(1, "07:55-12:00 13:00-17:05"), want: "8:10"},
		{days: []string{"", "01:30-05:30 06:30-15:30"}, want: "13:00, 5:00 at 1"},
	}
	for i := range examples {
		examples[i].source = "odoo/odoo, test_hr_attendance_overtime.py"
		examples[i].schedule = cmp.Or(examples[i].schedule, office+`,"overtime_tiers":[{"basis":"target","tolerance_minutes":10,"multiplier":1}]`)
	}
	check(t, "none", examples)
}

func check(t *testing.T, preset string, examples []example) {
	t.Helper()
	for _, e := range examples {
		e.preset = preset
		days := e.fold(t)[e.skip:]
		if got := payOf(attendance.Sum(days)); got != e.want {
			t.Errorf("%s: %q pays %s, want %s", e.source, e.days, got, e.want)
		}
		for mark := range strings.FieldsSeq(e.mark) {
			if !slices.ContainsFunc(days, func(d attendance.Day) bool { return slices.Contains(d.Marks, attendance.Mark(mark)) }) {
				t.Errorf("%s: no day of %q is marked %s", e.source, e.days, mark)
			}
		}
	}
}

func payOf(p attendance.Period) string {
	clock := func(seconds int64) string { return fmt.Sprintf("%d:%02d", seconds/3600, seconds/60%60) }
	parts := []string{clock(p.WorkedRounded)}
	for _, r := range p.OvertimeRates {
		if r.RoundedSeconds != 0 {
			parts = append(parts, fmt.Sprint(clock(r.RoundedSeconds), " at ", r.Multiplier))
		}
	}
	return strings.Join(parts, ", ")
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (e example) fold(t *testing.T) []attendance.Day {
	t.Helper()
	settings := must(FindPreset(e.preset)).Apply(attendance.DefaultSettings("America/New_York"))
	if err := json.Unmarshal([]byte("{"+e.settings+"}"), &settings, json.RejectUnknownMembers(true)); err != nil {
		t.Fatal(err)
	}
	first, loc := must(attendance.ParseDate(cmp.Or(e.first, "2026-11-30"))), must(zone.Load(settings.Zone))
	set := attendance.RuleSet{Settings: []attendance.Settings{settings}}
	line := attendance.Timeline{From: first, To: first + attendance.Date(len(e.days)-1), Rostered: true}
	if e.schedule != "" {
		text := fmt.Appendf(nil, `{"schedule":"s","effective_from":%q,"cycle_start":%[1]q,%s}`, first, e.schedule)
		set.Schedules = append(set.Schedules, must(attendance.ParseSchedule(text)))
		line.Assignments = append(line.Assignments, attendance.Assignment{From: first, Schedule: "s"})
	}
	for i, text := range e.days {
		date := first + attendance.Date(i)
		press := func(kind punch.Kind, clock string) {
			var h, m int
			must(fmt.Sscanf(clock, "%d:%d", &h, &m))
			year, month, day := date.Time().Date()
			at := time.Date(year, month, day, h, m, 0, 0, loc)
			line.Punches = append(line.Punches, attendance.Punch{ID: attendance.ID{byte(len(line.Punches) + 1)}, Kind: kind, At: at})
		}
		for word := range strings.FieldsSeq(text) {
			if kind, clock, ok := strings.Cut(word, "@"); ok {
				press(punch.Kind(kind), clock)
			} else if in, out, ok := strings.Cut(word, "-"); ok {
				press(punch.In, in)
				press(punch.Out, out)
			} else {
				line.Absences = append(line.Absences, attendance.Absence{Date: date, Kind: word, Part: attendance.Full})
			}
		}
	}
	return attendance.Fold(line, must(attendance.NewRules(set)), (line.To + 30).Time())
}
