package paytest

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
)

// The browser tests of an office and a factory enter the work in testdata, and compare their exports with the files of pay
// there. The tests in this file show that the calculator arrives at the same files.

func october(day int) date { return dateOf(time.Date(2026, time.October, day, 0, 0, 0, 0, time.UTC)) }

func TestTheOfficesPayIsTheCalculators(t *testing.T) {
	c := &company{
		Zone: "Asia/Shanghai", WorkDate: "start", DeductLunch: true,
		UsualLunch: &shift{Start: 12 * hour, End: 13 * hour}, TimeOff: timeOffPay{Worked: []string{"出差"}},
		Pay:      payRules{Tiers: []tier{{"day", 8 * hour, 1.5, 30}, {restDay, 0, 2, 0}, {"holiday", 0, 3, 0}}},
		holidays: map[date]string{october(10): "as_friday"},
	}
	for i, part := range []string{full, full, full, restDay, substitute, restDay, restDay} {
		c.holidays[october(1+i)] = part
	}
	week := weekOf(5, &shift{Start: 9 * hour, End: 18 * hour, Window: 30, Lunch: &shift{Start: 12 * hour, End: 13 * hour}})
	staff := octoberStaff{}
	staff.hire(t, c, week, "1001", "1002", "1003", "1004", "1005", "1006", "1007", "1008")
	staff.work(t, "testdata/office-work.csv")
	staff.comparePay(t, "testdata/office-pay.csv")
}

func TestTheFactorysPayIsTheCalculators(t *testing.T) {
	c := &company{
		Zone: "Europe/Amsterdam", WorkDate: "start", OutsideShift: &approval{ShortLunch: true},
		Pay: payRules{
			Tiers: []tier{{Basis: "target", Multiplier: 1.5}},
			Premiums: []premium{
				{Name: "Night", Start: new(clock(22 * hour)), End: new(clock(30 * hour))},
				{Name: "Weekend", Weekdays: []string{"saturday", "sunday"}},
			},
		},
	}
	early := weekOf(5, &shift{Start: 6 * hour, End: 14 * hour})
	late := weekOf(5, &shift{Start: 14 * hour, End: 22 * hour})
	night := weekOf(6, &shift{Start: 22 * hour, End: 30 * hour})
	staff := octoberStaff{}
	staff.hire(t, c, slices.Concat(early, late, night), "ada", "arie", "anouk", "tess", "tom")
	staff.hire(t, c, slices.Concat(late, night, early), "bas", "bea", "bram")
	staff.hire(t, c, slices.Concat(night, early, late), "cas", "cleo", "cor")
	staff.work(t, "testdata/factory-work.csv")
	staff.comparePay(t, "testdata/factory-pay.csv")
}

// weekOf returns a week that has a shift on its first days.
func weekOf(workdays int, s *shift) []*shift {
	week := make([]*shift, 7)
	for i := range workdays {
		week[i] = s
	}
	return week
}

type octoberStaff map[string]*person

// hire adds people who join on 1 October, during the first week of their cycle.
func (staff octoberStaff) hire(t *testing.T, c *company, cycle []*shift, ids ...string) {
	in, err := zone.Load(c.Zone)
	must(t, err)
	start := october(1).latest(time.Monday) - date(10*len(cycle)) // the calculator cannot look before a cycle's start
	for _, id := range ids {
		staff[id] = &person{
			company: c, id: id, zone: in, joins: october(1), quits: october(100),
			pattern: pattern{CycleStart: start, Cycle: cycle}, rota: map[date]*shift{}, absences: map[date]absence{},
		}
	}
}

func (staff octoberStaff) work(t *testing.T, path string) {
	type personDay struct {
		id  string
		day int
	}
	latest := map[personDay][]string{}
	for _, row := range readRows(t, path)[1:] {
		for id := range strings.FieldsSeq(row[0]) {
			for text := range strings.FieldsSeq(row[1]) {
				from, to, _ := strings.Cut(text, "-")
				for day := mustNumber(t, from); day <= mustNumber(t, cmp.Or(to, from)); day++ {
					latest[personDay{id, day}] = row
				}
			}
		}
	}
	for key, row := range latest {
		staff[key.id].enterDay(t, october(key.day), row)
	}
}

// enterDay applies a row of a file of work to one date. The work runs from the first tap to the last.
func (p *person) enterDay(t *testing.T, d date, row []string) {
	at := func(text string) instant { return p.at(d, clock(mustNumber(t, text[:2])*hour+mustNumber(t, text[3:]))) }
	corrected := row[3]
	if taps := strings.Fields(cmp.Or(corrected, row[2])); len(taps) > 0 {
		p.punches = append(p.punches, punch{kind: "in", at: at(taps[0])}, punch{kind: "out", at: at(taps[len(taps)-1]), stated: corrected != ""})
	}
	switch event := strings.Split(row[4], " "); event[0] {
	case "":
	case "leave", "sick", "出差":
		p.absences[d] = absence{kind: event[0], part: full}
	case "standby":
		p.rota[d] = &shift{Start: 18 * hour, End: 30 * hour, Standby: true}
		p.decisions = append(p.decisions, decision{p.plannedStandby(d), d, true})
	case "approved", "declined":
		p.decisions = append(p.decisions, decision{span{at(event[1]), at(event[2])}, d, event[0] == "approved"})
	default:
		t.Fatalf("the row %q has an unknown event", row)
	}
}

func mustNumber(t *testing.T, text string) int {
	n, err := strconv.Atoi(text)
	must(t, err)
	return n
}

// comparePay expects a file with a row for each person, and a column for each amount that anybody has.
func (staff octoberStaff) comparePay(t *testing.T, path string) {
	pay := map[string]amounts{}
	used := amounts{}
	for id, p := range staff {
		pay[id] = p.calculate(october(1)-14, october(31)+14).sum(october(1), october(31))
		maps.DeleteFunc(pay[id], func(_ string, value float64) bool { return value == 0 })
		maps.Copy(used, pay[id])
	}
	columns := slices.Sorted(maps.Keys(used))
	want := fmt.Appendln(nil, "employee,"+strings.Join(columns, ","))
	for _, id := range slices.Sorted(maps.Keys(pay)) {
		want = append(want, id...)
		for _, name := range columns {
			want = fmt.Appendf(want, ",%.2f", pay[id][name])
		}
		want = append(want, '\n')
	}
	got, err := os.ReadFile(path)
	must(t, err)
	if string(got) != string(want) {
		t.Errorf("%s has\n%s\nand the calculator pays\n%s", path, got, want)
	}
}
