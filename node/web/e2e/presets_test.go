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
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// presetMonth is a company that takes what the guide offers, and then works an ordinary month.
type presetMonth struct {
	// workday is the clock-ins and clock-outs of a weekday, a few minutes off the pattern that the form proposes.
	workday []string
	// hours is what that day pays.
	hours float64
	// longTuesday is how many hours Ann stays longer on the month's second Tuesday.
	longTuesday int
	// saturday says that everyone also works the month's second Saturday.
	saturday bool
	// want has people's overtime hours by multiplier, as the law has them.
	want map[string]map[string]float64
	// approved is the time that a manager must approve, and minutes has the hours that this adds to each person's ordinary days.
	approved string
	minutes  map[string]float64
}

func TestEachPresetIsRightWithTheDefaults(t *testing.T) {
	t.Parallel()
	withLunch := []string{"08:53-12:28", "13:01-17:08"} // 7.7 hours, and 38.5 in a week
	months := map[string]presetMonth{
		// 29 CFR 778.101: the hours over 40 in a workweek. Ann has 38.5 + 2.
		"us-federal": {workday: withLunch, hours: 7.7, longTuesday: 2, want: map[string]map[string]float64{"ann": {"1.5": 0.5}}},
		// Labor Code § 510: the hours over 8 in a day. Ann has 7.7 + 2.
		"california": {workday: withLunch, hours: 7.7, longTuesday: 2, want: map[string]map[string]float64{"ann": {"1.5": 1.7}}},
		// The law sets no overtime pay. Nobody punches lunch, which is deducted for Bob too, who has no pattern.
		"germany": {workday: []string{"08:56-18:02"}, hours: 8.1},
		// Labour Law article 44: 150% beyond 8 hours on a working day, and 200% on a rest day. Nobody punches lunch. The 12 minutes around
		// the shift pay nothing, except on the three days that a manager approves whole.
		"china": {
			workday: []string{"08:52-18:04"}, hours: 8, longTuesday: 2, saturday: true,
			approved: "18:36", minutes: map[string]float64{"ann": 0.4, "bob": 0.2},
			want: map[string]map[string]float64{"ann": {"1.5": 2.2, "2": 8.2}, "bob": {"2": 8.2}},
		},
	}
	for _, place := range presetPlaces {
		t.Run(place.preset, func(t *testing.T) {
			t.Parallel()
			c := newOctoberCompany(t, strings.ReplaceAll(place.preset, "-", ""), place.zone, "en-US")
			place.followGuide(c)
			months[place.preset].work(c)
		})
	}
}

func (m presetMonth) work(c *octoberCompany) {
	first := latestMarchOrAugust(time.Now())
	day := first.Format(time.DateOnly)
	api[object](c.shop, c.token, "POST /v1/roster/employees?rebuild=1", []object{
		{"employee": "ann", "name": "Ann", "active_from": day}, {"employee": "bob", "name": "Bob", "active_from": day},
	}, 200)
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
	if m.approved != "" {
		c.goTo("/requests?" + dates)
		p.hit("Decide all")
		p.submit("Approve " + m.approved)
		c.settledHours(dates)
	}
	m.wantNoException(c, dates)
	c.goTo("/payrun/" + day)
	export := p.download("Download CSV")
	rows := readRecords(c.t, bytes.TrimPrefix(export, []byte("\uFEFF")))
	if len(rows) != 2 {
		c.t.Fatalf("the export has %d people, want 2: %s", len(rows), export)
	}
	for _, row := range rows {
		regular := worked[row["employee"]] + m.minutes[row["employee"]]
		want := map[string]string{}
		for multiplier, hours := range m.want[row["employee"]] {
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
			worked[employee] += m.hours + float64(longer)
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
