package payroll

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/punch"
)

const hour = summary.Unit

func withColumns(fields ...string) *Layout {
	l := &Layout{Name: "Own", Separator: ",", DecimalMark: "."}
	for _, field := range fields {
		l.Columns = append(l.Columns, Field{field, field})
	}
	return l
}

// refusalOf returns the amounts for which the export of some people, who have one day each, is refused.
func refusalOf(t *testing.T, l *Layout, days ...attendance.Day) (amounts string, refusal *punch.Error) {
	t.Helper()
	r := runOf(len(days), func(p *board.Person) {
		p.Days = []board.StoredDay{{Day: days[p.Employee[0]-'1']}}
		p.Days[0].Date = march
	})
	_, err := r.CSV(l)
	refusal, _ = errors.AsType[*punch.Error](err)
	if err != nil && (refusal == nil || refusal.Code != punch.Conflict) {
		t.Fatalf("got %v, want a file or a conflict", err)
	}
	var texts []string
	for _, u := range UnansweredOf(err) {
		texts = append(texts, fmt.Sprint(u.Amount, "=", u.Quantity))
	}
	return strings.Join(texts, " "), refusal
}

func absent(kind string, seconds int64) attendance.Day {
	return attendance.Day{AbsenceTotals: []attendance.AbsenceTotal{{Kind: kind, Seconds: seconds}}}
}

func TestWhichAmountsALayoutLeavesUnanswered(t *testing.T) {
	long := attendance.Day{
		Totals:        attendance.Totals{Worked: 13 * hour, OvertimeDailyRounded: 5 * hour},
		OvertimeRates: []attendance.OvertimeRate{{Multiplier: 1.5, RoundedSeconds: 4 * hour}, {Multiplier: 2, RoundedSeconds: hour}},
	}
	banked := func(worked int64) attendance.Day {
		return attendance.Day{
			Totals: attendance.Totals{Worked: worked, BankedRounded: 2 * hour},
			Banked: []attendance.Banked{{Multiplier: 2, Seconds: 2 * hour, RoundedSeconds: 2 * hour, TimeOffSeconds: 2 * hour}},
		}
	}
	rounded := attendance.Day{Totals: attendance.Totals{Worked: hour + 120}, Rounding: &attendance.Rounding{Minutes: 15}}
	extras := attendance.Day{Totals: attendance.Totals{Holiday: hour, Standby: 2 * hour}, Premiums: []attendance.Amount{{Premium: "night", Seconds: hour}}}
	unpaid := attendance.Day{AbsenceTotals: []attendance.AbsenceTotal{{Kind: "parental", UnpaidSeconds: hour, Days: 1}}}
	moved := attendance.Day{Shares: []attendance.Share{{Site: "a", RoundedSeconds: hour}, {Site: "b", RoundedSeconds: -hour}}}
	type days = []attendance.Day
	for name, c := range map[string]struct {
		fields, excludes string
		days             days
		want             string
	}{
		"a new multiplier":             {"regular_hours overtime_hours:1.5", "", days{long, long}, "overtime_hours:2=2"},
		"the total of overtime":        {"regular_hours overtime_hours", "", days{long}, ""},
		"worked hours":                 {"worked_hours", "", days{long, rounded}, ""},
		"hours before rounding":        {"unrounded_hours", "", days{long}, ""},
		"hours that rounding changes":  {"unrounded_hours", "", days{rounded}, "regular_hours=1"},
		"an amount that pays nothing":  {"regular_hours planned_hours", "", days{long}, "overtime_hours:1.5=4 overtime_hours:2=1"},
		"worked hours with a bank":     {"worked_hours", "", days{banked(10 * hour)}, "regular_hours=8"},
		"worked hours, all banked":     {"worked_hours", "", days{banked(2 * hour)}, "regular_hours=0"},
		"worked and banked hours":      {"worked_hours banked_hours", "", days{banked(10 * hour), long}, ""},
		"regular hours with a bank":    {"worked_hours regular_hours", "", days{banked(10 * hour)}, ""},
		"the total of absences":        {"absence_hours", "", days{absent("sick", hour), absent("erased", hour)}, ""},
		"the days of an absence":       {"absence_days:sick", "", days{absent("sick", hour)}, "absence_hours:sick=1"},
		"an erased absence":            {"absence_hours:sick", "", days{absent("erased", hour)}, "absence_hours:erased=1"},
		"an erased absence, answered":  {"absence_hours:sick", "absence_hours:erased", days{absent("erased", hour)}, ""},
		"one kind is excluded":         {"name", "absence_hours:sick", days{absent("sick", hour), absent("jury", hour)}, "absence_hours:jury=1"},
		"a group is excluded":          {"name", "absence_hours", days{absent("sick", hour), absent("jury", hour)}, ""},
		"unpaid time off":              {"name", "", days{unpaid}, ""},
		"holidays, premiums, standby":  {"worked_hours", "", days{extras}, "holiday_hours=1 premium_hours:night=1 standby_hours=2"},
		"people who cancel each other": {"name", "", days{absent("sick", hour), absent("sick", -hour)}, "absence_hours:sick=0"},
		"sites that cancel each other": {"name", "", days{moved}, "regular_hours=0"},
	} {
		l := withColumns(strings.Fields(c.fields)...)
		l.Excludes = strings.Fields(c.excludes)
		if err := l.Validate(); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got, _ := refusalOf(t, l, c.days...); got != c.want {
			t.Errorf("%s: %q are unanswered, want %q", name, got, c.want)
		}
	}

	l := withColumns("regular_hours", payCode, quantity)
	l.AmountsRow = true
	l.PayCodes = []Field{{"overtime_hours:2", "7"}}
	if got, _ := refusalOf(t, l, long); got != "overtime_hours:1.5=4" {
		t.Errorf("with a column and a pay code, %q are unanswered", got)
	}
}

func TestTheAnswerOfARefusalCanBeSentAsItIs(t *testing.T) {
	var many attendance.Day
	for i := range maxFields + 1 {
		many.AbsenceTotals = append(many.AbsenceTotals, attendance.AbsenceTotal{Kind: fmt.Sprintf("kind%02d", i), Seconds: hour})
	}
	for _, day := range []attendance.Day{absent("sick", hour), absent(`Kind, krank & 100% \,holiday_hours\`, hour), absent("a\tb", hour), many} {
		day.Totals.Holiday = hour
		l := withColumns("name")
		_, refusal := refusalOf(t, l.Excluding([]string{summary.HolidayHours}), day)
		query, err := url.ParseQuery(refusal.Message[strings.LastIndex(refusal.Message, " ")+1:])
		names, parsed := ParseExclusions(query.Get("exclude"))
		if err := errors.Join(err, parsed); err != nil {
			t.Fatalf("%s: %v", refusal.Message, err)
		}
		if left, _ := refusalOf(t, l.Excluding(names), day); left != "" {
			t.Errorf("after the answer of %q, %q are unanswered", refusal.Message, left)
		}
	}
	for _, text := range []string{"worked_hours", "absence_days:sick", "absence_hours:", "holiday_hours,", "overtime_hours:1.50", "absence_hours:\x00"} {
		if _, err := ParseExclusions(text); err == nil {
			t.Errorf("%q is accepted", text)
		}
	}
}

func TestOnlyCopiesOfATemplateHaveItsExclusions(t *testing.T) {
	// saved is what release 0.7 stored for a Californian company with jobs.
	saved := func() *Layout {
		return &Layout{Name: "Gusto", Separator: ",", DecimalMark: ".", OmitEmpty: true, Columns: []Field{
			{"last_name", "last_name"}, {"first_name", "first_name"}, {"job_name", "title"}, {"regular_hours", "regular_hours"},
			{"overtime_hours:1.5", "overtime_hours"}, {"overtime_hours:2", "double_overtime_hours"}, {"overtime_hours:other", "extra"},
			{"holiday_hours", "holiday_hours"},
		}}
	}
	for name, c := range map[string]struct {
		edit   func(*Layout)
		isCopy bool
	}{
		"as saved":              {func(*Layout) {}, true},
		"renamed":               {func(l *Layout) { l.Name = "Wages" }, true},
		"with zeros":            {func(l *Layout) { l.OmitEmpty = false }, true},
		"with IDs":              {func(l *Layout) { l.Columns = append(l.Columns, Field{"employee", "gusto_employee_id"}) }, true},
		"without jobs":          {func(l *Layout) { l.Columns = slices.Delete(l.Columns, 2, 3) }, true},
		"without holidays":      {func(l *Layout) { l.Columns = l.Columns[:5] }, true},
		"only the same headers": {func(l *Layout) { *l = *withColumns("last_name", "first_name", "regular_hours", "overtime_hours") }, false},
		"only the same name":    {func(l *Layout) { l.Columns = l.Columns[3:] }, false},
		"another header":        {func(l *Layout) { l.Columns[3].Label = "Hours" }, false},
		"another separator":     {func(l *Layout) { l.Separator = ";" }, false},
		"with some time off":    {func(l *Layout) { l.Columns = append(l.Columns, Field{"absence_hours:sick", "sick"}) }, false},
	} {
		l := saved()
		c.edit(l)
		if got, _ := refusalOf(t, l, absent("jury", hour)); (got == "") != c.isCopy {
			t.Errorf("%s: %q are unanswered, but want a copy: %t", name, got, c.isCopy)
		}
	}

	l := saved()
	l.Columns = l.Columns[:5]
	extras := attendance.Day{Totals: attendance.Totals{Holiday: hour, Standby: hour}, Premiums: []attendance.Amount{{Premium: "night", Seconds: hour}}}
	if got, _ := refusalOf(t, l, extras); got != "holiday_hours=1 premium_hours:night=1 standby_hours=1" {
		t.Errorf("of what the manual does not exclude, only %q are unanswered", got)
	}
}

func TestEveryTemplateBecomesAValidLayout(t *testing.T) {
	amounts := []string{"regular_hours", "overtime_hours:1.25", "overtime_hours:1.5", "absence_hours:sick", "holiday_hours"}
	for _, template := range Templates {
		l := template.Layout(amounts, true, false)
		for _, list := range [][]Field{l.Columns, l.PayCodes} {
			for i := range list {
				if list[i].Label == "" {
					list[i].Label = fmt.Sprint(i)
				}
				if list[i].Field == fixedText {
					list[i].Field += "X"
				}
			}
		}
		if err := errors.Join(l.Validate(), checkExclusions("excludes", template.Excludes)); err != nil {
			t.Errorf("%s: %v", template.ID, err)
		}
		if got, _ := refusalOf(t, l, absent("sick", hour)); got != "" {
			t.Errorf("%s leaves %q unanswered", template.ID, got)
		}
	}
}
