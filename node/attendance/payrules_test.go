package attendance_test

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	california = `"overtime_tiers":[{"basis":"day","after_minutes":480,"multiplier":1.5},{"basis":"day","after_minutes":720,"multiplier":2},
		{"basis":"week","after_minutes":2400,"multiplier":1.5},{"basis":"seventh_day","multiplier":1.5},
		{"basis":"seventh_day","after_minutes":480,"multiplier":2}]`
	beyondTarget = `"overtime_tiers":[{"basis":"target","tolerance_minutes":10,"multiplier":1.25}]`
	eightHours   = `{"start":"08:00","end":"16:00"}`
)

// company returns a world with these members in its settings.
func company(t *testing.T, members string) *world {
	t.Helper()
	w := newWorld(t, "Europe/Berlin")
	var err error
	if w.settings, err = attendance.ParseSettings([]byte(`{"zone":"Europe/Berlin",` + cmp.Or(members, `"pay":null`) + `}`)); err != nil {
		t.Fatal(err)
	}
	return w
}

// weekdays assigns a shift from Monday to Friday.
func (w *world) weekdays(shift string, members ...string) {
	cycle := `"schedule":"s","cycle_start":"2026-01-05","cycle":[` + strings.Repeat(shift+",", 5) + `null,null]`
	w.roster("{" + strings.Join(append(members, cycle), ",") + "}")
}

// keys adds punches from Monday, 2026-11-02, on: +08:00 is an in, -17:00 an out, (12:00 and )12:30 a break, / midnight.
func (w *world) keys(text string) {
	kinds := map[byte]punch.Kind{'+': in, '-': out, '(': breakStart, ')': breakEnd}
	for i, day := range strings.Split(text, "/") {
		for key := range strings.FieldsSeq(day) {
			w.punch(kinds[key[0]], fmt.Sprintf("2026-11-%02d %s", 2+i, key[1:]))
		}
	}
}

func (w *world) applied(date string, rule attendance.Rule) []attendance.Applied {
	all := attendance.Explain(w.line, w.rules(), w.now, mustDate(w.tb, date)).Applied
	return slices.DeleteFunc(all, func(a attendance.Applied) bool { return a.Rule != rule || a.Meaning == "" })
}

// expect compares a summary of Monday, such as "present 3:30/3:30 sick=4:30", and looks for a rule in its explanation.
func (w *world) expect(summary string, rule attendance.Rule) {
	w.tb.Helper()
	const date = "2026-11-02"
	d := w.day(date)
	got := []string{string(d.Status), sums(attendance.Sum([]attendance.Day{d}))}
	for _, m := range d.Marks {
		got = append(got, string(m))
	}
	if strings.Join(got, " ") != summary || (rule != "" && len(w.applied(date, rule)) == 0) {
		w.tb.Errorf("%s, want %q with the rule %q\n%s", got, summary, rule, w.explain(date))
	}
}

// sums prints worked time, target, overtime and absences.
func sums(p attendance.Period) string {
	hours := func(s int64) string { return fmt.Sprintf("%d:%02d", s/3600, s/60%60) }
	parts := []string{hours(p.Worked) + "/" + hours(p.Target)}
	for _, r := range p.OvertimeRates {
		parts = append(parts, fmt.Sprintf("x%v=%s", r.Multiplier, hours(r.Seconds)))
	}
	for _, a := range p.AbsenceTotals {
		parts = append(parts, a.Kind+"="+hours(a.Seconds))
	}
	return strings.Join(parts, " ")
}

func (w *world) expectWeek(summary string) {
	w.tb.Helper()
	if got := sums(w.weekTotal()); got != summary {
		w.tb.Errorf("the week has %s, want %s", got, summary)
	}
}

func TestKeysBreaksAndRoundingWithoutASchedule(t *testing.T) {
	const (
		keys     = `"wrong_key_seconds":60,"in_ends_break":true`
		ends     = `"pairing":"first-in-last-out"`
		paid     = `"break_rules":{"paid_up_to_minutes":20}`
		quarters = `"punch_rounding":{"minutes":15,"mode":"nearest"}`
		stretch  = `"break_rules":{"minimum_minutes":15,"longest_stretch_minutes":360}`
		meal     = `"breaks":[{"after_minutes":360,"minutes":30}]`
	)
	pay := func(rules ...string) string { return `"pay":{` + strings.Join(rules, ",") + `}` }
	for _, c := range []struct {
		settings, keys, want string
		rule                 attendance.Rule
	}{
		{keys, "+08:00 -12:00 +13:00 +17:00:03 -17:00:11", "present 8:00/0:00", "wrong_key"},
		{keys, "-07:59:50 -07:59:52 +08:00 -11:59:55 (12:00 )13:00 -17:00", "present 8:00/0:00", "wrong_key"},
		{keys, "+08:00 -12:00 +12:00:10 -16:00:10", "present 8:00/0:00", ""},
		{keys, "+08:00 +16:00 -16:01:01", "missing_out 0:01/0:00 missing_out", ""},
		{keys, "+08:00 (12:00 +13:00 +13:00:02 -17:00", "present 8:00/0:00", "in_ends_break"},
		{keys, "+22:00 / (03:45 +04:15 -06:30", "present 8:00/0:00", "in_ends_break"},
		{keys, "+17:00 (22:00 / +07:00 -08:00", "missing_out 0:00/0:00 missing_out missing_break_end", ""},
		{keys, "(07:00 +08:00 -16:00", "present 8:00/0:00 missing_break_end", ""},
		{ends, "-06:30 +07:00 -08:00 +08:10 -08:40 +09:00 +10:30 -12:00", "present 5:00/0:00 missing_in", "first_in_last_out"},
		{ends, "+22:00 +23:00 / -06:00", "present 8:00/0:00", "first_in_last_out"},
		{ends, "+08:00 -12:00 +13:00", "missing_out 4:00/0:00 missing_out", ""},
		{pay(paid), "+08:00 (10:00 )10:10 (12:00 )12:21 -15:00 +15:20 -17:00", "present 8:39/0:00", "paid_break"},
		{pay(paid, germanBreaks), "+08:00 (10:00 )10:15 (15:00 )15:15 -16:30", "present 8:00/0:00", "automatic_break"},
		{pay(paid) + `,"work_date":"split"`, "+20:00 -23:50 / +00:05 -02:00", "present 4:00/0:00", "paid_break"},
		{pay(paid, quarters), "+08:00 -10:07 +10:25 -16:00", "present 8:00/0:00", "paid_break"},
		{pay(quarters, germanBreaks), "+06:53 -15:37:59", "present 8:00/0:00", "punch_rounding"},
		{pay(quarters), "+06:52 -15:38", "present 9:00/0:00", "company_pay"},
		{pay(quarters), "+08:07", "missing_out 0:00/0:00 missing_out", ""},
		{pay(stretch, meal), "+08:00 -10:00 +10:10 -12:00 +12:15 (14:00 )14:05 -16:30", "present 8:00/0:00 missing_break", "short_break"},
		{pay(stretch, meal), "+07:00 -14:30 +15:00 -15:30", "present 8:00/0:00 missing_break", "long_stretch"},
		{pay(stretch, meal), "+07:00 -13:00 +13:15 (14:00 )14:15 -15:30", "present 8:00/0:00", ""},
		{pay(stretch, germanBreaks), "+07:00 -15:30", "present 8:00/0:00", "automatic_break"},
		{pay(beyondTarget), "+08:00 -17:00", "present 9:00/0:00", ""},
		{pay(california), "+08:00 -17:00", "present 9:00/0:00 x1.5=1:00", "overtime_tier"},
	} {
		w := company(t, c.settings)
		w.keys(c.keys)
		w.expect(c.want, c.rule)
	}
}

func TestOvertimeTiersDoNotPyramid(t *testing.T) {
	for want, days := range map[string][]int{
		"47:00/0:00 x1.5=6:00 x2=1:00":  {10, 8, 13, 8, 8},
		"35:00/0:00 x1.5=5:00":          {5, 5, 5, 5, 5, 5, 5},
		"30:00/0:00":                    {5, 5, 0, 5, 5, 5, 5},
		"74:00/0:00 x1.5=28:00 x2=6:00": {10, 10, 10, 10, 10, 10, 14},
	} {
		w := company(t, `"pay":{`+california+`}`)
		for day, hours := range days {
			w.press(in, day*1440+420)
			w.press(out, day*1440+420+hours*60)
		}
		w.expectWeek(want)
	}
}

func TestOvertimeBeyondTheTarget(t *testing.T) {
	w := company(t, "")
	w.weekdays(eightHours, beyondTarget)
	w.keys("+08:00 -16:10 / +08:00 -16:11 / / / / +08:00 -11:00")
	w.expect("present 8:10/8:00", "overtime_tolerance")
	w.expectWeek("19:21/40:00 x1.25=3:11")

	w = company(t, `"work_date":"split"`)
	w.weekdays(`{"start":"22:00","end":"06:00"}`, beyondTarget)
	w.keys("/ / / / +22:00 / -07:00")
	w.expectWeek("9:00/40:00 x1.25=1:00")
}

func TestAScheduleReplacesTheCompanysRulesOneByOne(t *testing.T) {
	for own, want := range map[string]string{
		`"grace":{}`:                                   "present 9:00/7:30 x1.5=1:00",
		`"overtime":{"daily_after_minutes":600}`:       "present 9:00/7:30",
		`"breaks":[{"after_minutes":600,"minutes":5}]`: "present 9:30/8:00 x1.5=1:30",
		`"ignore_company_pay":true`:                    "present 9:30/8:00",
	} {
		w := company(t, `"pay":{`+california+`,`+germanBreaks+`}`)
		w.weekdays(eightHours, own)
		w.keys("+08:00 -17:30")
		w.expect(want, "")
	}
}

func TestAbsencesForPartOfADay(t *testing.T) {
	const lunch = `{"start":"08:00","end":"17:00","lunch":{"start":"12:00","end":"13:00"}}`
	const night = `{"start":"22:00","end":"07:00","lunch":{"start":"01:00","end":"02:00"}}`
	const hour = `"pay":{"breaks":[{"after_minutes":300,"minutes":60,"deduct":true}]}`
	for _, c := range []struct {
		settings, shift string
		part            attendance.Part
		minutes         int
		keys, want      string
		rule            attendance.Rule
	}{
		{hour, lunch, "first_half", 0, "+13:00 -17:00", "present 4:00/4:00 sick=4:00", "lunch"},
		{hour, lunch, "second_half", 0, "+08:00 -12:00", "present 4:00/4:00 sick=4:00", "lunch"},
		{"", night, "first_half", 0, "/ +02:00 -07:00", "present 5:00/5:00 sick=3:00", "lunch"},
		{"", eightHours, "rest", 0, "+08:00 -11:30", "present 3:30/3:30 sick=4:30", "partial_absence"},
		{"", eightHours, "rest", 0, "+08:00 -17:00", "present 9:00/8:00", ""},
		{"", eightHours, "rest", 0, "", "leave 0:00/0:00 sick=8:00", ""},
		{`"work_date":"split"`, night, "rest", 0, "+22:00 / -01:00", "present 2:00/3:00 sick=5:00", ""},
		{"", eightHours, "minutes", 120, "+09:00 -15:00", "present 6:00/6:00 sick=2:00", "excused"},
		{"", eightHours, "minutes", 120, "+10:00 -15:00", "left_early 5:00/6:00 sick=2:00 left_early", ""},
		{"", eightHours, "minutes", 120, "", "absent 0:00/6:00 sick=2:00", ""},
		{"", eightHours, "minutes", 600, "", "leave 0:00/0:00 sick=8:00", ""},
		{"", lunch, "minutes", 300, "+14:00 -17:00", "present 3:00/3:00 sick=5:00", ""},
		{hour, lunch, "minutes", 240, "+08:00 -12:00", "present 4:00/4:00 sick=4:00", ""},
		{"", "null", "minutes", 120, "", "off 0:00/0:00", ""},
		{"", "", "minutes", 120, "+08:00 -12:00", "present 4:00/0:00 sick=2:00", ""},
	} {
		w := company(t, c.settings)
		if c.shift != "" {
			w.weekdays(c.shift)
		}
		w.away("2026-11-02", "sick", c.part)
		w.line.Absences[0].Minutes = c.minutes
		w.keys(c.keys)
		w.expect(c.want, c.rule)
		before := w.day("2026-11-02").Inputs
		if w.line.Absences[0].Minutes *= 2; c.minutes > 0 && w.day("2026-11-02").Inputs == before {
			t.Errorf("%+v: other minutes give the same digest", c)
		}
	}
}

func TestAWeeklyTargetMakesNobodyAbsent(t *testing.T) {
	w := company(t, `"calendar":"de"`)
	w.weekdays(`{"start":"06:00","end":"20:00"}`, `"weekly_target_minutes":1920`, beyondTarget)
	w.keys("/ +08:00 -16:00 / +08:00 -16:00 / +08:00 -16:00 / / +08:00 -17:00")
	w.expect("off 0:00/6:24", "weekly_target")
	w.wants(want{"2026-11-03", attendance.Present, "8h", nil})
	w.expectWeek("33:00/32:00 x1.25=1:00")
	w.away("2026-11-02", "leave", attendance.Full)
	w.set.Holidays = []attendance.Holiday{{Calendar: "de", Date: mustDate(t, "2026-11-06"), Name: "A", Part: attendance.Full}}
	w.expectWeek("33:00/19:12 x1.25=7:24 leave=6:24")
}

func TestARehiringLeavesEarlierDaysAlone(t *testing.T) {
	w := company(t, "")
	w.weekdays(eightHours)
	w.keys("+08:00 -16:00 / / +08:00 -09:00 / / +08:00 -16:00")
	w.line.Employment = attendance.Employment{From: w.local("2026-11-02 00:00"), To: w.local("2026-11-03 00:00")}
	before := w.fold("2026-10-30", "2026-11-05")
	w.line.Employments = []attendance.Employment{{From: w.local("2026-11-06 00:00")}, w.line.Employment}
	if after := w.fold("2026-10-30", "2026-11-05"); !reflect.DeepEqual(after, before) {
		t.Error(difference(after, before))
	}
	w.expectWeek("17:00/16:00")
	w.wants(want{"2026-11-03", attendance.NotEmployed, "0h", nil}, want{"2026-11-06", attendance.Present, "8h", nil})
}

func TestFlexitimeCountsFinishedDaysWithoutPaidOvertime(t *testing.T) {
	w := company(t, "")
	w.weekdays(eightHours, `"rounding":{"minutes":15,"mode":"nearest"},"overtime_tiers":[{"basis":"day","after_minutes":600,"multiplier":1.5}]`)
	w.keys("+08:00 -19:05 / +08:00 -15:28 / / +08:00")
	w.now = w.local("2026-11-05 09:00")
	days := w.fold("2026-11-02", "2026-11-06")
	for i, minutes := range []int64{120, -30, -480, 0, 0} {
		if got := days[i].Flexitime(); got != minutes*60 {
			t.Errorf("%s adds %d s, want %d minutes", days[i].Date, got, minutes)
		}
	}
	want := []attendance.OvertimeRate{{Multiplier: 1.5, Seconds: 3900, RoundedSeconds: 3600}}
	if off := attendance.SubtractOvertime(attendance.Sum(days).OvertimeRates, want); len(off) > 0 {
		t.Errorf("the overtime differs from %+v by %+v", want, off)
	}
}

func TestWrongPayRulesNameTheirField(t *testing.T) {
	check := func(err error, field string) {
		t.Helper()
		if err == nil || punch.AsError(err).Field != field {
			t.Errorf("%v, want an invalid %s", err, field)
		}
	}
	for field, member := range map[string]string{
		"overtime_tiers":                  beyondTarget + `,"overtime":{"daily_after_minutes":1}`,
		"overtime_tiers[0].basis":         `"overtime_tiers":[{"basis":"month"}]`,
		"overtime_tiers[0].after_minutes": `"overtime_tiers":[{"basis":"week","multiplier":2}]`,
		"overtime_tiers[0].multiplier":    `"overtime_tiers":[{"basis":"target","multiplier":150}]`,
		"overtime_tiers[1]":               `"overtime_tiers":[{"basis":"target","multiplier":1},{"basis":"target","multiplier":2}]`,
		"punch_rounding.minutes":          `"punch_rounding":{"minutes":7,"mode":"up"}`,
		"break_rules.minimum_minutes":     `"break_rules":{"minimum_minutes":-1}`,
	} {
		_, err := attendance.ParseSchedule([]byte(with(member)))
		check(err, field)
		_, err = attendance.ParseSettings([]byte(`{"zone":"UTC","pay":{` + member + `}}`))
		check(err, "pay."+field)
	}
	for shift, field := range map[string]string{
		`null`: "weekly_target_minutes",
		`{"start":"08:00","end":"16:00","target_minutes":60}`:                     "weekly_target_minutes",
		`{"start":"08:00","end":"16:00","lunch":{"start":"15:30","end":"16:30"}}`: "cycle[0].lunch",
	} {
		_, err := attendance.ParseSchedule([]byte(strings.Replace(with(`"weekly_target_minutes":60`), "null", shift, 1)))
		check(err, field)
	}
	check((&attendance.Absence{Kind: "sick", Part: attendance.SomeMinutes}).Validate(), "minutes")
	check((&attendance.Absence{Kind: "sick", Part: attendance.Full, Minutes: 5}).Validate(), "minutes")
}

func TestNamesMayBeInAnyScript(t *testing.T) {
	for name, valid := range map[string]bool{
		"Frühschicht Köln": true, "रात की पाली": true, "روز\u200cکاری": true, strings.Repeat("夜", 64): true,
		strings.Repeat("夜", 65): false, " a": false, "a  b": false, "a\u202eb": false, "\u200c": false, "\xff": false, "=1": false,
	} {
		h := attendance.Holiday{Calendar: name, Name: name, Part: attendance.Full}
		if err := h.Validate(); (err == nil) != valid {
			t.Errorf("%q: %v, want valid = %t", name, err, valid)
		}
	}
}
