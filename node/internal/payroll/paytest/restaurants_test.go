package paytest

import (
	"encoding/csv"
	"maps"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
)

// The browser test of the restaurant group enters the same work, and compares its export with the same file. Its
// fortnight is a recent one, so the pay must be the same in each of a year's, whatever the clocks and holidays do.
func TestTheRestaurantsPayIsTheCalculators(t *testing.T) {
	want, file := map[string]amounts{}, readRows(t, "testdata/restaurants-pay.csv")
	for _, row := range file[1:] {
		if want[row[0]] == nil {
			want[row[0]] = amounts{}
		}
		for i := 3; i < len(row); i++ {
			hours, err := strconv.ParseFloat(row[i], 64)
			if must(t, err); hours != 0 {
				want[row[0]][post{row[1], row[2]}.name(file[0][i])] = hours
			}
		}
	}
	first := dateOf(time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC))
	for from := first; from < first+365; from += 6 { // so that weeks begin on each weekday
		for id, p := range restaurantStaff(t, from) {
			got := p.calculate(from-14, from+27).sum(from, from+13)
			maps.DeleteFunc(got, func(name string, _ float64) bool { return name[0] != '/' })
			if !maps.EqualFunc(got, want[id], func(a, b float64) bool { return a-b < 0.001 && b-a < 0.001 }) {
				t.Fatalf("from %s the calculator pays %s %v, and the file %v", from, id, got, want[id])
			}
		}
	}
}

func readRows(t *testing.T, path string) [][]string {
	text, err := os.ReadFile(path)
	must(t, err)
	reader := csv.NewReader(strings.NewReader(string(text)))
	reader.Comment = '#'
	rows, err := reader.ReadAll()
	must(t, err)
	return rows
}

// restaurants has federal rules, and California's at one site. It is open on holidays, and has one in the fortnight.
func restaurants(t *testing.T, from date) *company {
	east, err := zone.Load("America/New_York")
	must(t, err)
	west, err := zone.Load("America/Los_Angeles")
	must(t, err)
	federal := payRules{BreakRules: breakRules{PaidUpTo: 20}, Tiers: []tier{{Basis: "week", After: 40 * hour, Multiplier: 1.5}}}
	california := payRules{BreakRules: breakRules{PaidUpTo: 29, Minimum: 30}, Tiers: []tier{
		{Basis: "day", After: 8 * hour, Multiplier: 1.5},
		{Basis: "day", After: 12 * hour, Multiplier: 2},
		{Basis: "week", After: 40 * hour, Multiplier: 1.5},
	}}
	holidays, weekday := map[date]string{from + from%14: full}, from.time().Weekday()
	sites := []*site{{ID: "soho", zone: east, holidays: holidays}, {ID: "venice", zone: west, holidays: holidays, Pay: &california}}
	return &company{
		WorkDate: "start", Open: true, Pay: federal, Workplace: &workplace{Sites: sites},
		oldWeek: weekday, newWeek: weekday, holidays: holidays,
	}
}

func restaurantStaff(t *testing.T, from date) map[string]*person {
	c, people := restaurants(t, from), map[string]*person{}
	for id, own := range map[string]post{
		"felix": {"soho", "serving"}, "ben": {"soho", "bar"}, "cy": {"venice", "kitchen"}, "dee": {"venice", "serving"},
	} {
		p := &person{company: c, id: id, postings: []posting{{0, own}}, quits: from + 100, rota: map[date]*shift{}}
		p.zone, people[id] = p.siteOn(from).zone, p
	}
	clockOf := func(text string) clock {
		at, err := time.Parse("15:04", text)
		must(t, err)
		return clock(at.Hour()*hour + at.Minute())
	}
	for _, row := range readRows(t, "testdata/restaurants-work.csv")[1:] {
		p := people[row[0]]
		for day := range strings.FieldsSeq(row[1]) {
			n, err := strconv.Atoi(day)
			must(t, err)
			d, head := from+date(n), &shift{}
			last := head
			for text := range strings.FieldsSeq(row[3]) {
				last.Next = &shift{Start: clockOf(text[:5]), End: clockOf(text[6:11]), Site: row[2], Job: text[12:]}
				last = last.Next
			}
			p.rota[d] = head.Next
			for text := range strings.FieldsSeq(row[4]) {
				kind, job, _ := strings.Cut(text[6:], "/")
				p.punches = append(p.punches, punch{kind: kind, at: p.at(d, clockOf(text[:5])), job: job, pressed: job})
			}
		}
	}
	return people
}
