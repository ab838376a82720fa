package e2e_test

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// presetMonth is a company that accepts every default of the guide, and then works an ordinary month.
type presetMonth struct {
	preset, zone, country, region string
	// workday is the clock-ins and clock-outs of a weekday, which fit the pattern that the form proposes.
	workday []string
	// longTuesday is how many hours Ann stays longer on the month's second Tuesday.
	longTuesday int
	// saturday says that everyone also works the month's second Saturday.
	saturday bool
	// want returns somebody's overtime hours by multiplier, as the law has them.
	want func(employee string) map[string]float64
}

func TestEachPresetIsRightWithTheDefaults(t *testing.T) {
	t.Parallel()
	withLunch := []string{"09:00-12:30", "13:00-17:00"} // 7.5 hours, and 37.5 in a week
	forAnn := func(rates map[string]float64) func(string) map[string]float64 {
		return func(employee string) map[string]float64 { return map[string]map[string]float64{"ann": rates}[employee] }
	}
	months := []presetMonth{
		// 29 CFR 778.101: the hours over 40 in a workweek. Ann has 37.5 + 3.
		{preset: "us-federal", zone: "America/New_York", country: "US", workday: withLunch, longTuesday: 3, want: forAnn(map[string]float64{"1.5": 0.5})},
		// Labor Code § 510: the hours over 8 in a day. Ann has 7.5 + 2.
		{preset: "california", zone: "America/Los_Angeles", country: "US", workday: withLunch, longTuesday: 2, want: forAnn(map[string]float64{"1.5": 1.5})},
		// ArbZG §§ 3 and 4: up to 9 hours with half an hour's break are lawful, and the law sets no overtime pay.
		{preset: "germany", zone: "Europe/Berlin", country: "DE", region: "DE-BE", workday: withLunch, longTuesday: 1, want: forAnn(nil)},
		// Labour Law article 44: 150% beyond 8 hours on a working day, and 200% on a rest day. Nobody punches lunch.
		{preset: "china", zone: "Asia/Shanghai", country: "CN", workday: []string{"09:00-18:00"}, longTuesday: 2, saturday: true, want: func(employee string) map[string]float64 {
			return map[string]map[string]float64{"ann": {"1.5": 2, "2": 8}, "bob": {"2": 8}}[employee]
		}},
	}
	if len(months) != len(settings.Presets())-1 {
		t.Errorf("%d presets are tried, want all but the one without rules", len(months))
	}
	for _, m := range months {
		t.Run(m.preset, func(t *testing.T) {
			t.Parallel()
			m.work(newOctoberCompany(t, strings.ReplaceAll(m.preset, "-", ""), m.zone, "en-US"))
		})
	}
}

func (m presetMonth) work(c *octoberCompany) {
	first := latestMarchOrAugust(time.Now())
	day := first.Format(time.DateOnly)
	m.followGuide(c, day)
	p := c.manager

	// Ann gets the pattern that the form proposes. Bob has none.
	c.goTo("/settings/patterns")
	p.hit("Add work pattern")
	p.enter("Name", "Office")
	p.enter("Applies from", day)
	p.savePast("Save", "Save and recalculate")
	api[object](c.shop, c.token, "POST /v1/roster/assignments?rebuild=1", []object{{"employee": "ann", "schedule": "Office", "from": day}}, 200)

	cards, worked := m.timecards(first, c.closedDates())
	c.goTo("/timesheets")
	p.hit("Import punches")
	p.dropFile(strings.Join(cards, "\n"))
	punches := 2 * (len(cards) - 1)
	p.hit(fmt.Sprintf("Import %d punches", punches))
	p.sees(fmt.Sprintf("%d new", punches))

	dates := fmt.Sprintf("from=%s&to=%s", day, first.AddDate(0, 1, -1).Format(time.DateOnly))
	c.settledHours(dates)
	m.wantNoException(c, dates)
	c.goTo("/payrun/" + day)
	export := p.download("Download CSV")
	rows := readRecords(c.t, bytes.TrimPrefix(export, []byte("\uFEFF")))
	if len(rows) != 2 {
		c.t.Fatalf("the export has %d people, want 2: %s", len(rows), export)
	}
	for _, row := range rows {
		regular := worked[row["employee"]]
		want := map[string]string{}
		for multiplier, hours := range m.want(row["employee"]) {
			want["overtime_hours:"+multiplier] = fmt.Sprintf("%.2f", hours)
			regular -= hours
		}
		want["regular_hours"] = fmt.Sprintf("%.2f", regular)
		got := maps.Clone(row)
		maps.DeleteFunc(got, func(name, value string) bool {
			return value == "0.00" || (name != "regular_hours" && !strings.HasPrefix(name, "overtime_hours:"))
		})
		if !maps.Equal(got, want) {
			c.t.Errorf("%s has %v, want %v", row["employee"], got, want)
		}
	}
}

// latestMarchOrAugust returns a recent month in which China has neither a holiday nor a make-up day.
func latestMarchOrAugust(now time.Time) time.Time {
	first := time.Date(now.Year(), now.Month()-2, 1, 0, 0, 0, 0, time.UTC)
	for first.Month() != time.March && first.Month() != time.August {
		first = first.AddDate(0, -1, 0)
	}
	return first
}

func (m presetMonth) followGuide(c *octoberCompany, firstDay string) {
	p := c.manager
	p.enter("Company name", "Defaults")
	p.enter("Time zone", m.zone)
	p.hit("Next")
	p.enter("Country", m.country)
	if m.region != "" {
		p.enter("State or region", m.region)
	}
	if m.preset == "california" {
		p.enter("Break and overtime rules", m.preset) // The guide does not ask for the state.
	}
	preset, err := settings.FindPreset(m.preset)
	c.must(err)
	p.sees(preset.LeavesOut[0])
	p.sees("Does overtime need approval?")
	p.hit("Next")
	p.hit("Finish setup")
	p.sees("You’re ready")
	api[object](c.shop, c.token, "POST /v1/roster/employees?rebuild=1", []object{
		{"employee": "ann", "name": "Ann", "active_from": firstDay}, {"employee": "bob", "name": "Bob", "active_from": firstDay},
	}, 200)
}

func (c *octoberCompany) closedDates() map[string]bool {
	closed := map[string]bool{}
	for _, holiday := range apitest.Stored[struct{ Date string }](c.Shop, "holidays") {
		closed[holiday.Date] = true
	}
	return closed
}

// timecards returns the lines of the month's file, and each person's hours of work without lunch.
func (m presetMonth) timecards(first time.Time, closed map[string]bool) (lines []string, worked map[string]float64) {
	lines = []string{"employee,date,in,out"}
	worked = map[string]float64{}
	for date := first; date.Month() == first.Month(); date = date.AddDate(0, 0, 1) {
		isSecond := (date.Day()-1)/7 == 1
		isFree := date.Weekday() == time.Sunday || (date.Weekday() == time.Saturday && (!isSecond || !m.saturday))
		if isFree || closed[date.Format(time.DateOnly)] {
			continue
		}
		for _, employee := range []string{"ann", "bob"} {
			longer := 0
			if employee == "ann" && isSecond && date.Weekday() == time.Tuesday {
				longer = m.longTuesday
			}
			for i, span := range m.workday {
				in, out, _ := strings.Cut(span, "-")
				if i == len(m.workday)-1 {
					end, _ := time.Parse("15:04", out)
					out = end.Add(time.Duration(longer) * time.Hour).Format("15:04")
				}
				lines = append(lines, strings.Join([]string{employee, date.Format(time.DateOnly), in, out}, ","))
			}
			worked[employee] += map[int]float64{1: 8, 2: 7.5}[len(m.workday)] + float64(longer)
		}
	}
	return lines, worked
}

func (m presetMonth) wantNoException(c *octoberCompany, dates string) {
	for _, employee := range []string{"ann", "bob"} {
		sheet := api[struct{ Days []attendance.Day }](c.shop, c.token, "GET /v1/employees/"+employee+"/days?fresh=1&"+dates, nil, 200)
		for i := range sheet.Days {
			// An import arrives after the fact, which the pages do not show as an exception.
			if kinds := slices.DeleteFunc(summary.ExceptionsOf(&sheet.Days[i]), func(e summary.Exception) bool { return e == summary.BackDated }); len(kinds) > 0 {
				c.t.Errorf("%s has the exceptions %v on %s: %v", employee, kinds, sheet.Days[i].Date, sheet.Days[i].Marks)
			}
		}
		if len(sheet.Days) < 20 {
			c.t.Errorf("%s has only %d days", employee, len(sheet.Days))
		}
	}
}
