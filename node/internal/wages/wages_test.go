package wages

import (
	"cmp"
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

func parse[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return value
}

// anna has the same shift from Monday to Friday, or without a shift no pattern.
// Her unpaid leave is given as dates of 2027, each with the members of an absence unless it is a whole day.
func anna(t *testing.T, settings, shift string, leave ...string) (attendance.Timeline, *attendance.Rules) {
	t.Helper()
	general := attendance.DefaultSettings("Europe/Berlin")
	if err := json.Unmarshal([]byte(settings), &general); err != nil {
		t.Fatal(err)
	}
	week := strings.Repeat(shift+",", 5) + "null,null"
	schedule := parse[attendance.Schedule](t, `{"schedule":"s","effective_from":"2026-01-05","cycle_start":"2026-01-05","cycle":[`+week+`]}`)
	rules, err := attendance.NewRules(attendance.RuleSet{Settings: []attendance.Settings{general}, Schedules: []attendance.Schedule{schedule}})
	if err != nil {
		t.Fatal(err)
	}
	timeline := attendance.Timeline{Employee: "anna", Rostered: true, Assignments: []attendance.Assignment{{From: schedule.EffectiveFrom, Schedule: "s"}}}
	if shift == "null" {
		timeline.Assignments = nil
	}
	for _, text := range leave {
		day, members, _ := strings.Cut(text, " ")
		timeline.Absences = append(timeline.Absences, parse[attendance.Absence](t, `{"kind":"unpaid","date":"2027-`+day+`",`+cmp.Or(members, `"part":"full"`)+`}`))
	}
	return timeline, rules
}

// plan returns Anna's report of some dates of 2027.
func plan(t *testing.T, settings, shift, rates, options, from, to string, leave ...string) *Report {
	t.Helper()
	timeline, rules := anna(t, settings, shift, leave...)
	date := func(text string) attendance.Date { return parse[attendance.Date](t, `"2027-`+text+`"`) }
	e := Estimate{Options: new(parse[Options](t, options)), From: date(from), To: date(to), Planned: true}
	if err := e.Add(&Worker{Person: &board.Person{Employee: "anna", Name: "=Anna"}, Rates: parse[Rates](t, rates), Timeline: timeline}, rules); err != nil {
		t.Fatal(err)
	}
	return e.Report()
}

func TestAPlanCostsWhatItsShiftsWouldPay(t *testing.T) {
	const (
		over40 = `{"pay":{"overtime_tiers":[{"basis":"week","after_minutes":2400,"multiplier":1.5}]}}`
		night  = `{"pay":{"premiums":[{"premium":"night","start":"22:00","end":"06:00"}]}}`
		breaks = `{"pay":{"breaks":[{"after_minutes":360,"minutes":30,"deduct":true}]}}`
		office = `{"start":"09:00","end":"17:00"}`
		long   = `{"start":"08:00","end":"16:24"}`
		late   = `{"start":"20:00","end":"04:00","lunch":{"start":"00:00","end":"01:00"}}`
		ten    = `[{"hourly":10}]`
	)
	for name, c := range map[string]struct{ settings, shift, rates, options, from, to, want string }{
		"the manual's example":          {over40, long, `[{"hourly":"14.50"}]`, `{}`, "01-04", "01-10", "623.50 [] []"},
		"the end of a week":             {over40, long, `[{"hourly":"14.50"}]`, `{}`, "01-08", "01-08", "136.30 [] []"},
		"a rise on Wednesday":           {`{}`, office, `[{"hourly":10},{"from":"2027-01-06","hourly":11}]`, `{}`, "01-04", "01-10", "424.00 [] []"},
		"a required break":              {breaks, office, ten, `{}`, "01-04", "01-04", "75.00 [] []"},
		"a flexible frame":              {breaks, `{"start":"06:00","end":"20:00","flexible":true,"target_minutes":480}`, ten, `{}`, "01-04", "01-04", "80.00 [] []"},
		"a split shift":                 {`{}`, `{"start":"08:00","end":"12:00","next":{"start":"17:00","end":"20:00"}}`, ten, `{}`, "01-04", "01-04", "70.00 [] []"},
		"a lunch in the night":          {night, late, ten, `{"supplements":{"premium_hours:night":{"percent":25}}}`, "01-04", "01-04", "82.50 [] []"},
		"a fixed supplement":            {night, late, ten, `{"supplements":{"premium_hours:night":{"hourly":2}}}`, "01-04", "01-04", "80.00 [] []"},
		"no supplement":                 {night, late, ten, `{}`, "01-04", "01-04", "70.00 [] [premium_hours:night]"},
		"nights cut at 00:00":           {`{"work_date":"split"}`, late, ten, `{}`, "01-04", "01-10", "350.00 [] []"},
		"a month of salary":             {over40, long, `[{"salary":3000,"per":"month"}]`, `{}`, "01-01", "01-31", "3000.00 [{{anna =Anna} [overtime]}] []"},
		"a year of salary":              {`{}`, office, `[{"salary":50000,"per":"year"}]`, `{}`, "01-01", "12-31", "50000.00 [] []"},
		"a salary and overtime":         {over40, long, `[{"salary":700,"per":"week","hourly":20}]`, `{}`, "01-04", "01-10", "760.00 [] []"},
		"a rate that is late":           {`{}`, office, `[{"from":"2027-01-08","hourly":10}]`, `{}`, "01-04", "01-10", "80.00 [{{anna =Anna} [hours]}] []"},
		"no rate and no shift":          {`{}`, office, `[]`, `{}`, "01-09", "01-10", "0.00 [{{anna =Anna} [hours]}] []"},
		"half a cent":                   {`{}`, `{"start":"09:00","end":"09:30"}`, `[{"hourly":"10.01"}]`, `{}`, "01-04", "01-05", "10.02 [] []"},
		"a salary that covers overtime": {over40, long, `[{"salary":700,"per":"week","hourly":0}]`, `{}`, "01-04", "01-10", "700.00 [] []"},
		"a salary and a premium": {
			night, late, `[{"salary":700,"per":"week"}]`, `{"supplements":{"premium_hours:night":{"percent":25}}}`, "01-04", "01-10",
			"700.00 [{{anna =Anna} [supplements]}] []",
		},
		"Serbian dinars": {`{}`, `{"start":"09:00","end":"09:30"}`, `[{"hourly":1001}]`, `{"currency":"RSD"}`, "01-04", "01-04", "500.50 [] []"},
		"Iraqi dinars":   {`{}`, `{"start":"09:00","end":"09:20"}`, `[{"hourly":1000}]`, `{"currency":"IQD"}`, "01-04", "01-04", "333.333 [] []"},
		"yen":            {`{}`, `{"start":"09:00","end":"09:30"}`, `[{"hourly":1001}]`, `{"currency":"JPY"}`, "01-04", "01-04", "501.00 [] []"},
	} {
		r := plan(t, c.settings, c.shift, c.rates, c.options, c.from, c.to)
		if got := fmt.Sprint(r.Total.Planned, r.WithoutRate, r.Unpriced); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestUnpaidLeaveLowersASalary(t *testing.T) {
	const (
		settings = `{"week_start":"monday","time_off":{"unpaid":["unpaid"]}}`
		office   = `{"start":"09:00","end":"17:00"}`
		weekly   = `[{"salary":700,"per":"week"}]`
		monthly  = `[{"salary":2800,"per":"month"}]`
	)
	days := func(month, from, to int) (list []string) {
		for day := from; day <= to; day++ {
			list = append(list, fmt.Sprintf("%02d-%02d", month, day))
		}
		return list
	}
	for name, c := range map[string]struct {
		shift, rates, from, to string
		leave                  []string
		want                   string
	}{
		"five working days":       {office, weekly, "01-04", "01-10", days(1, 4, 8), "0.00 []"},
		"seven days":              {office, weekly, "01-04", "01-10", days(1, 4, 10), "0.00 []"},
		"the week after":          {office, weekly, "01-11", "01-17", days(1, 4, 10), "700.00 []"},
		"only a weekend":          {office, weekly, "01-04", "01-10", days(1, 9, 10), "700.00 []"},
		"one day":                 {office, weekly, "01-04", "01-10", days(1, 5, 5), "560.00 []"},
		"half a day":              {office, weekly, "01-04", "01-10", []string{`01-05 "part":"first_half"`}, "630.00 []"},
		"two hours":               {office, weekly, "01-04", "01-10", []string{`01-05 "part":"minutes","minutes":120`}, "665.00 []"},
		"a month from Saturday":   {office, monthly, "05-01", "05-31", days(5, 3, 31), "0.00 []"},
		"a quarter of a month":    {office, monthly, "02-01", "02-28", days(2, 8, 12), "2100.00 []"},
		"a week of a year":        {office, `[{"salary":36500,"per":"year"}]`, "01-04", "01-17", days(1, 4, 8), "700.00 []"},
		"one of 21 days":          {office, `[{"salary":2100,"per":"month"}]`, "01-01", "01-31", days(1, 5, 5), "2000.00 []"},
		"all but one of 21 days":  {office, `[{"salary":1000,"per":"month"}]`, "01-01", "01-31", days(1, 2, 31), "47.62 []"},
		"a day of an uneven week": {office, `[{"salary":801,"per":"week"}]`, "01-04", "01-10", days(1, 5, 5), "640.80 []"},
		"a day of an uneven year": {office, `[{"salary":50000,"per":"year"}]`, "01-04", "01-10", days(1, 5, 5), "767.12 []"},
		"less than a cent a day":  {office, `[{"salary":"0.21","per":"month"}]`, "01-01", "01-31", days(1, 4, 15), "0.11 []"},
		"a rise in the month": { // 15 dates at 100 and 16 at 200, of which 4 and 6 are free: 4700 - 100 - 1600/21
			office, `[{"salary":3100,"per":"month"},{"from":"2027-01-16","salary":6200,"per":"month"}]`, "01-01", "01-31", days(1, 5, 5), "4523.81 []",
		},
		"a week without a pattern": {"null", weekly, "01-04", "01-10", days(1, 4, 8), "0.00 []"},
		"a day without a pattern":  {"null", weekly, "01-04", "01-10", days(1, 5, 5), "560.00 []"},
		"more than a standard day": {"null", weekly, "01-04", "01-10", []string{`01-05 "part":"minutes","minutes":600`}, "560.00 [{{anna =Anna} [unpaid_leave]}]"},
	} {
		whole := plan(t, settings, c.shift, c.rates, `{}`, c.from, c.to, c.leave...)
		if got := fmt.Sprint(whole.Total.Planned, whole.WithoutRate); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
		for _, day := range whole.Days {
			date := strings.TrimPrefix(day.ID, "2027-")
			if alone := plan(t, settings, c.shift, c.rates, `{}`, date, date, c.leave...).Total; alone != day.Costs || day.Planned < 0 {
				t.Errorf("%s: %s costs %s alone, and %s in the whole report", name, date, alone.Planned, day.Planned)
			}
		}
	}
}

func TestUnpaidLeaveCostsTheSameAsAnAdjustment(t *testing.T) {
	const (
		settings = `{"time_off":{"unpaid":["unpaid"]}}`
		office   = `{"start":"09:00","end":"17:00"}`
	)
	for _, salary := range []Amount{2100 * One, 3000 * One, 4321 * One} {
		rates := fmt.Sprintf(`[{"salary":%s,"per":"month"}]`, salary)
		want := share(salary, 20, 21, One/100) // January has 21 working days
		for _, day := range []string{"01-01", "01-05", "01-13", "01-21", "01-29"} {
			timeline, rules := anna(t, settings, office, day)
			timeline.From = timeline.Absences[0].Date
			timeline.To = timeline.From
			leave := summary.OfDay(&AsPlanned(timeline, rules)[0])
			adjustment := NewPerson(&Options{}, parse[Rates](t, rates), timeline, rules).Adjustment(timeline.From, &leave)

			adjusted := salary + adjustment.Total()
			direct := plan(t, settings, office, rates, `{}`, "01-01", "01-31", day).Total.Planned
			if direct != want || adjusted != want {
				t.Errorf("%s a month with leave on %s costs %s, and %s with an adjustment, want %s", salary, day, direct, adjusted, want)
			}
		}
	}
}

func TestTheFileMarksAPersonWithoutARate(t *testing.T) {
	var file strings.Builder
	err := plan(t, `{}`, `{"start":"09:00","end":"17:00"}`, `[]`, `{"currency":"EUR"}`, "01-04", "01-04").WriteCSV(&file, nil)
	if want := "anna,'=Anna,,,,,,EUR,true,hours,,,,\r\n"; err != nil || !strings.HasSuffix(file.String(), want) {
		t.Errorf("the file is %q (%v), want it to end with %q", file.String(), err, want)
	}
}

func TestTheFileHasTheCurrencysDecimals(t *testing.T) {
	for currency, want := range map[string]string{
		"JPY": ",8509,-3,", "EUR": ",8509.00,-3.00,", "": ",8509.00,-3.00,", "KWD": ",8509.000,-3.000,", "CLF": ",8509.0000,-3.0000,",
	} {
		r := plan(t, `{}`, `{"start":"09:00","end":"10:00"}`, `[{"hourly":8509}]`, `{"currency":"`+currency+`"}`, "01-04", "01-04")
		r.Rows[0].Actual = -3 * One
		var file strings.Builder
		if err := r.WriteCSV(&file, nil); err != nil || !strings.Contains(file.String(), want+currency) {
			t.Errorf("the file in %q is %q (%v), want %q in it", currency, file.String(), err, want)
		}
	}
	for amount, decimals := range map[string]int{"207.480": 3, "10.498": 3, "-0.05": 2, "14.50": 2, "0": 0, "100": 0} {
		if got := parse[Amount](t, `"`+amount+`"`).withDecimals(decimals); got != amount {
			t.Errorf("%s with %d decimals is %s", amount, decimals, got)
		}
	}
}

func FuzzAnAmountSurvivesItsText(f *testing.F) {
	for _, text := range []string{"14.5", "-0.0001", "1.23450", "1e3", ""} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		amount, err := ParseAmount(text)
		if again, failed := ParseAmount(amount.String()); err == nil && (failed != nil || again != amount) {
			t.Errorf("%q is %s, and then %s (%v)", text, amount, again, failed)
		}
	})
}
