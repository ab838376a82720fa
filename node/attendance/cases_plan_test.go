package attendance_test

import (
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

// planCase is two weeks from Monday, 2 November 2026. Dates are days of that month.
type planCase struct {
	name, settings string
	shift, pattern string // Monday to Friday, and the pattern's other members
	rota           map[int]string
	holiday        int
	part           attendance.Part // of the leave
	leave          []int
	work           string // "2 08:00-17:00, 3 08:00-"
	from, to       int
	want           string
}

func (c *planCase) fold(t *testing.T) []attendance.Day {
	w, date := newWorld(t, "Europe/Berlin"), func(day int) string { return fmt.Sprintf("2026-11-%02d", day) }
	decode := func(text string, into any) {
		if err := json.Unmarshal([]byte(text), into); err != nil {
			t.Fatal(err)
		}
	}
	w.settings.Calendar, w.settings.Limits = "public", attendance.Limits{}
	w.line.Rostered = true
	decode("{"+c.settings+"}", &w.settings)
	if c.shift != "" {
		w.roster(`{"schedule":"s","cycle_start":"2026-01-05","cycle":[` + strings.Repeat(c.shift+",", 5) + `null,null]` + c.pattern + `}`)
	}
	for day, text := range c.rota {
		s := attendance.DatedShift{Date: mustDate(t, date(day))}
		decode(text, &s.Shift)
		w.line.Shifts = append(w.line.Shifts, s)
	}
	if c.holiday > 0 {
		w.set.Holidays = []attendance.Holiday{{Calendar: "public", Date: mustDate(t, date(c.holiday)), Name: "Feast", Part: attendance.Full}}
	}
	for _, day := range c.leave {
		w.line.Absences = append(w.line.Absences, attendance.Absence{Date: mustDate(t, date(day)), Kind: "leave", Part: c.part})
	}
	for _, session := range strings.FieldsFunc(c.work, func(r rune) bool { return r == ',' }) {
		var day int
		var times string
		if _, err := fmt.Sscan(session, &day, &times); err != nil {
			t.Fatal(err)
		}
		start, end, _ := strings.Cut(times, "-")
		if w.punch(in, date(day)+" "+start); end <= start {
			day++
		}
		if end != "" {
			w.punch(out, date(day)+" "+end)
		}
	}
	return w.fold(date(c.from), date(max(c.from, c.to)))
}

// figures lists the hours that are not zero, and the marks.
func figures(days []attendance.Day) string {
	sum := attendance.Sum(days)
	var seconds map[string]float64
	text, _ := json.Marshal(sum.Totals)
	_ = json.Unmarshal(text, &seconds)
	var words []string
	for name := range strings.FieldsSeq("worked target late early overtime_daily overtime_weekly holiday holiday_worked") {
		if n := seconds[name+"_seconds"]; n != 0 {
			words = append(words, fmt.Sprint(name, "=", n/3600))
		}
	}
	for _, a := range sum.AbsenceTotals {
		words = append(words, fmt.Sprintf("leave=%v/%v", float64(a.Seconds)/3600, a.Days))
	}
	for i := range days {
		for _, m := range days[i].Marks {
			words = append(words, string(m))
		}
	}
	return strings.Join(words, " ")
}

const (
	dayShift   = `{"start":"08:00","end":"16:00"}`
	nightShift = `{"start":"22:00","end":"06:00"}`
	lunchShift = `{"start":"08:00","end":"17:00","lunch":{"start":"12:00","end":"13:00"}}`
	splitShift = `{"start":"11:00","end":"14:00","next":{"start":"17:00","end":"22:00"}}`
	full       = attendance.Full

	unpaidLeave     = `"time_off":{"unpaid":["leave"]}`
	standardHoliday = `"standard_day_minutes":300,"time_off":{"holiday_pays_standard_day":true}`
)

var planCases = []planCase{
	{name: "a holiday is paid", shift: dayShift, holiday: 2, from: 2, want: "holiday=8"},
	{name: "unplanned work on a holiday", shift: dayShift, holiday: 2, work: "2 08:00-10:00", from: 2, want: "worked=2 holiday=8 holiday_worked=2 worked_on_holiday"},
	{name: "sick for a shift on a holiday", rota: map[int]string{2: dayShift}, holiday: 2, part: full, leave: []int{2}, from: 2, want: "leave=8/1"},
	{name: "a short shift on a holiday", shift: dayShift, rota: map[int]string{2: `{"start":"08:00","end":"11:00"}`}, holiday: 2, from: 2, want: "target=3 holiday=5"},
	{name: "open on holidays", settings: `"open_on_holidays":true`, shift: dayShift, holiday: 2, from: 2, want: "target=8"},
	{name: "a holiday by work date", settings: `"work_date":"end"`, shift: nightShift, holiday: 7, from: 7, want: "holiday=8"},
	{name: "leave by work date", settings: `"work_date":"end"`, shift: nightShift, part: full, leave: []int{7}, from: 7, want: "leave=8/1"},
	{name: "half is half", shift: `{"start":"08:00","end":"17:00"}`, pattern: `,"breaks":[{"after_minutes":360,"minutes":60,"deduct":true}]`,
		part: attendance.SecondHalf, leave: []int{2}, work: "2 08:00-12:00", from: 2, want: "worked=4 target=4 leave=4/0.5"},
	{name: "the shorter half off", shift: splitShift, part: attendance.FirstHalf, leave: []int{2}, work: "2 17:00-22:00", from: 2, want: "worked=5 target=5 leave=3/0.5"},
	{name: "the longer half off", shift: splitShift, part: attendance.SecondHalf, leave: []int{2}, work: "2 11:00-14:00", from: 2, want: "worked=3 target=3 leave=5/0.5"},
	{name: "unpaid leave over a holiday", settings: unpaidLeave, shift: dayShift, holiday: 3, part: full, leave: []int{2, 3}, from: 2, to: 3, want: "leave=0/1"},
	{name: "unpaid leave in another spelling", settings: `"time_off":{"unpaid":["Leave\u00a0"]}`, shift: dayShift, part: full, leave: []int{2}, from: 2, want: "leave=0/1"},
	{name: "half of a holiday in unpaid leave", settings: unpaidLeave, shift: dayShift, holiday: 2, part: attendance.FirstHalf, leave: []int{2}, from: 2, want: "holiday=4"},
	{name: "a standard day for a holiday", settings: standardHoliday, holiday: 2, from: 2, want: "holiday=5"},
	{name: "leave on that holiday", settings: standardHoliday, holiday: 2, part: full, leave: []int{2}, from: 2, want: "holiday=5"},
	{name: "a shift on that holiday", settings: standardHoliday, rota: map[int]string{2: `{"start":"08:00","end":"11:00"}`}, holiday: 2, from: 2, want: "target=3 holiday=2"},
	{name: "that holiday on a Saturday", settings: standardHoliday, holiday: 7, from: 7, want: ""},
	{name: "a week without shifts", part: full, leave: []int{2, 3, 4, 5, 6, 7, 8}, from: 2, to: 8, want: "leave=40/5"},
	{name: "a week with shifts", rota: map[int]string{8: dayShift}, part: full, leave: []int{2, 3, 4, 5, 6, 7, 8, 9}, from: 2, to: 9, want: "leave=16/2"},
	{name: "a weekend alone", settings: `"standard_day_minutes":360`, part: full, leave: []int{7, 8}, from: 7, to: 8, want: "leave=12/2"},
	{name: "a part-timer", shift: "null", pattern: `,"standard_day_minutes":240`, part: full, leave: []int{2, 3}, holiday: 3, from: 2, to: 3, want: "leave=4/1"},
	{name: "the rest of a standard day", part: attendance.RestOfDay, leave: []int{2}, work: "2 08:00-11:00", from: 2, want: "worked=3 leave=5/0"},
	{name: "lunch not punched", shift: lunchShift, work: "2 08:00-17:00", from: 2, want: "worked=9 target=8 missing_break"},
	{name: "lunch deducted", settings: `"deduct_lunch":true`, shift: lunchShift, work: "2 08:00-17:00", from: 2, want: "worked=8 target=8"},
	{name: "lunch at another time", settings: `"deduct_lunch":true`, shift: lunchShift, work: "2 08:00-14:00, 2 14:45-17:00", from: 2, want: "worked=8.25 target=8"},
	{name: "no out before lunch", shift: lunchShift, work: "2 08:00-, 2 13:00-17:00", from: 2, want: "worked=8 target=8 missing_out"},
	{name: "late for the second shift", rota: map[int]string{2: splitShift}, work: "2 11:00-13:30, 2 18:30-22:00", from: 2, want: "worked=6 target=8 late=1.5 early=0.5 late left_early"},
	{name: "no out after the first shift", rota: map[int]string{2: splitShift}, work: "2 11:00-, 2 17:00-22:00", from: 2, want: "worked=8 target=8 missing_out"},
	{name: "second shift missed", rota: map[int]string{2: splitShift}, work: "2 11:00-14:00", from: 2, want: "worked=3 target=8 missed_shift"},
	{name: "no punches between shifts", rota: map[int]string{2: splitShift}, work: "2 11:00-22:00", from: 2, want: "worked=11 target=8 missing_break"},
	{name: "24 hours", rota: map[int]string{2: `{"start":"07:00","end":"07:00"}`}, work: "2 07:00-07:00", from: 2, want: "worked=24 target=24"},
	{name: "out the next morning", rota: map[int]string{2: `{"start":"16:00","end":"23:00"}`}, work: "2 16:00-05:00", from: 2, want: "worked=13 target=7 late_out"},
	{name: "out the next morning without a shift", work: "2 16:00-07:00", from: 2, want: "worked=15 late_out"},
	{name: "a weekly target with a holiday", shift: dayShift, pattern: `,"weekly_target_minutes":1200,"overtime_tiers":[{"basis":"target","multiplier":1.5}]`,
		holiday: 6, work: "2 08:00-18:00, 3 08:00-18:00", from: 2, to: 3, want: "worked=20 target=8 overtime_weekly=4"},
}

func TestWhereThePlanMeetsHolidaysAndLeave(t *testing.T) {
	for _, c := range planCases {
		t.Run(c.name, func(t *testing.T) {
			if got := figures(c.fold(t)); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestLaterShiftsMustFitIntoTheDay(t *testing.T) {
	for shift, want := range map[string]string{
		`"end":"14:00","next":{"start":"13:00","end":"18:00"}`:                 "next.start",
		`"end":"02:00","next":{"start":"03:00","end":"05:00"}`:                 "next.start",
		`"end":"14:00","next":{"start":"20:00","end":"09:00"}`:                 "next.end",
		`"end":"14:00","next":{"start":"20:00","end":"21:00","flexible":true}`: "flexible",
		`"end":"09:00","next":{"start":"09:00","end":"10:00","next":{"start":"10:00","end":"11:00","next":{"start":"11:00","end":"12:00",
			"next":{"start":"12:00","end":"13:00"}}}}`: "at most 4",
	} {
		_, err := attendance.ParseSchedule([]byte(`{"schedule":"s","cycle":[{"start":"08:00",` + shift + `}]}`))
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want an error about %s", shift, err, want)
		}
	}
}
