package paytest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// Every seed tries every layout in memory. A seed with a node also takes one layout through two real companies.
func TestTimecardsKeepThePay(t *testing.T) {
	longtest.Keep(t, "it tests rules against a second calculator")
	eachCheapSeed(t, "live", func(r *run) {
		c := &cardRun{run: r}
		c.invent()
		order, onNode := r.dice.IntN(3), r.dice.IntN(len(cardLayouts))
		for i := range cardLayouts {
			l := &cardLayouts[i]
			stints := l.fit(c.stints)
			if order > 0 {
				slices.SortStableFunc(stints, func(a, b stint) int { return a.in.Compare(b.in) })
			}
			// With one date in a row, the import rightly refuses a morning that might continue the night above it.
			if order > 1 && l.datesTheOut() {
				slices.Reverse(stints)
			}
			if difference := func() string { return c.roundTrip(l, stints) }; difference() != "" {
				thinOut(&stints, difference)
				c.report(l, stints, difference())
			}
			if r.shop != nil && i == onNode && len(stints) > 0 {
				c.roundTripOnNode(l, stints)
			}
		}
	})
}

func (c *cardRun) report(l *cardLayout, stints []stint, difference string) {
	c.t.Fatalf("%s: %s: %s\n%sthe first row is in %s, of %s, planned: %t\nsettings %s %s", c.flags(), l.name, difference, c.file(l, stints),
		stints[0].in.Location(), c.encode(stints[0].who.entry()), stints[0].who.planned, c.encode(c.general), c.encode(c.week))
}

// live returns the punches that the people would have made themselves.
func live(l *cardLayout, stints []stint) (batch []object) {
	kinds := []string{"in", "break_start", "break_end", "out"}
	if l.breaks == breakAsPair {
		kinds = []string{"in", "out", "in", "out"}
	}
	for _, s := range slices.SortedStableFunc(slices.Values(stints), func(a, b stint) int { return a.in.Compare(b.in) }) {
		for i, at := range []time.Time{s.in, s.pause, s.resume, s.out} {
			if at.IsZero() {
				continue
			}
			// The ids are not random, so that a seed repeats even if two punches have the same time.
			id := fmt.Sprintf("%08x-%04x-7000-8000-%012x", at.UnixMilli()>>16, at.UnixMilli()&0xffff, len(batch))
			p := object{"id": id, "employee": s.who.id, "kind": kinds[i], "at": at.UTC(), "source": "door" + s.site}
			if kinds[i] == "in" && s.job != "" {
				p["job"] = s.job
			}
			batch = append(batch, p)
		}
	}
	return batch
}

func (h *cardHolder) entry() object {
	return object{"employee": h.id, "name": h.name, "zone": h.ownZone, "postings": h.postingsText()}
}

func (h *cardHolder) rostered() table.RosterName {
	entry := table.RosterName{ID: h.id, Name: h.name, Zone: h.ownZone}
	for _, p := range h.postings {
		entry.Postings = append(entry.Postings, attendance.Posting{From: p.from.native(), Site: p.site, Jobs: []string{p.job}})
	}
	return entry
}

// exportLayout has every amount of the company, by person, site and job.
func (c *cardRun) exportLayout() *payroll.Layout {
	l := &payroll.Layout{Name: "All", Separator: ",", DecimalMark: ".", OmitEmpty: true, Excludes: []string{"absence_hours", "holiday_hours"}}
	for _, field := range append([]string{"employee", "site", "job"}, payroll.Amounts(&c.rules, nil)...) {
		if !strings.HasPrefix(field, "absence") && !strings.HasPrefix(field, "holiday") {
			l.Columns = append(l.Columns, payroll.Field{Field: field, Label: field})
		}
	}
	return l
}

type ownedPunch struct {
	Employee string
	attendance.Punch
}

var americanTime = regexp.MustCompile(`M [ECMP][SD]T`)

// dateOrder returns what the user has to say about a file. Square is known to put the month first only in the United States.
func (l *cardLayout) dateOrder(file []byte) table.DateOrder {
	if l.name == "Square" && !americanTime.Match(file) {
		return "mdy"
	}
	return table.DateOrder(l.order)
}

func (c *cardRun) read(l *cardLayout, file []byte) (punches []ownedPunch, err error) {
	people := &table.TimecardPeople{
		Load: func() (list []table.RosterName, _ error) {
			for _, h := range c.holders {
				list = append(list, h.rostered())
			}
			return list, nil
		},
		LoadCompany: func() (table.TimecardCompany, error) { return table.TimecardCompany{Settings: c.rules.Settings}, nil },
	}
	cfg := terminal.Config{Company: "shop", Repeated: terminal.RepeatedRefuse}
	lines, err := terminal.Open(c.t.Context(), io.NewSectionReader(bytes.NewReader(file), 0, int64(len(file))), cfg, table.Options{People: people, DateOrder: l.dateOrder(file)})
	for err == nil {
		var p terminal.Punch
		if p, err = lines.Next(); errors.Is(err, io.EOF) {
			return punches, nil
		}
		punches = append(punches, ownedPunch{p.Employee, attendance.Punch{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At, Source: p.Source, Job: p.Job}})
	}
	return nil, err
}

// fold returns a row for each person and date, so that an hour cannot move to another date unnoticed.
func (c *cardRun) fold(punches []ownedPunch) (rows []board.Person) {
	rules, err := attendance.NewRules(c.rules)
	must(c.t, err)
	for _, h := range c.holders {
		t := attendance.Timeline{Employee: h.id, From: (c.first - 1).native(), To: (c.last + 3).native(), Rostered: true, Postings: h.rostered().Postings}
		if h.ownZone != "" {
			t.Location = c.zone(h.ownZone)
		}
		if h.planned {
			t.Assignments = []attendance.Assignment{{From: c.week.From.native(), Schedule: c.week.Name}}
		}
		for _, p := range punches {
			if p.Employee == h.id {
				t.Punches = append(t.Punches, p.Punch)
			}
		}
		for _, d := range attendance.Fold(t, rules, c.today.time()) {
			rows = append(rows, board.Person{Employee: h.id + "/" + d.Date.String(), Days: []board.StoredDay{{Day: d}}})
		}
	}
	return rows
}

func sameHours(a, b board.Person) bool {
	return reflect.DeepEqual(attendance.Sum([]attendance.Day{a.Days[0].Day}), attendance.Sum([]attendance.Day{b.Days[0].Day}))
}

func (c *cardRun) payFor(rows []board.Person) string {
	export := payroll.Export{Zone: time.UTC, People: func(string, int) ([]board.Person, bool, error) { return rows, false, nil }}
	file, err := export.CSV(c.exportLayout())
	must(c.t, err)
	var text strings.Builder
	must(c.t, file.Write(&text))
	return text.String()
}

// payDifference returns the rows that only one of two exports has.
func payDifference(got, want string) string {
	if got == want {
		return ""
	}
	only := func(one, other string) []string {
		return slices.DeleteFunc(strings.Fields(one), func(row string) bool { return slices.Contains(strings.Fields(other), row) })
	}
	return fmt.Sprintf("the import pays %v, want %v, as %s", only(got, want), only(want, got), strings.Fields(want)[0])
}

// alignBreaks lets the import choose where a break begins in a night with a clock change, whose middle depends on whether
// one goes by the clock or by the time that passes. The break keeps its length, and stays within the stint.
func alignBreaks(stints []stint, imported []ownedPunch) {
	for i, s := range stints {
		length := s.resume.Sub(s.pause)
		if length == 0 || s.in.IsDST() == s.out.IsDST() {
			continue
		}
		for _, p := range imported {
			if at := p.At.In(s.in.Location()); p.Employee == s.who.id && p.Kind == "break_start" && at.After(s.in) && at.Add(length).Before(s.out) {
				stints[i].pause, stints[i].resume = at, at.Add(length)
			}
		}
	}
}

func (c *cardRun) roundTrip(l *cardLayout, stints []stint) string {
	if len(stints) == 0 {
		return ""
	}
	imported, err := c.read(l, c.file(l, stints))
	if err != nil {
		return err.Error()
	}
	if l.breaks == breakAsLength {
		alignBreaks(stints, imported)
	}
	got, want := c.fold(imported), c.fold(as[[]ownedPunch](c.run, live(l, stints)))
	if slices.EqualFunc(got, want, sameHours) {
		return "" // an export is made from these sums, and writing it takes longer than the fold
	}
	return payDifference(c.payFor(got), c.payFor(want))
}

func (c *cardRun) enter() {
	c.store("settings", c.general)
	c.store("schedules", c.week)
	var employees, assignments []any
	for _, h := range c.holders {
		if employees = append(employees, h.entry()); h.planned {
			assignments = append(assignments, object{"employee": h.id, "schedule": c.week.Name, "from": c.week.From})
		}
	}
	c.store("employees", employees...)
	c.store("assignments", assignments...)
	c.call(c.manager, "PUT /v1/payroll/layouts/all", c.exportLayout(), nil)
}

func (c *cardRun) roundTripOnNode(l *cardLayout, stints []stint) {
	pay := func(batch []object) string {
		c.send(c.manager, batch)
		return string(c.call(c.manager, fmt.Sprintf("GET /v1/payroll/export?layout=all&accept_incomplete=1&fresh=1&from=%s&to=%s", c.first-1, c.last+3), nil, nil))
	}
	c.enter()
	want := pay(live(l, stints))

	c.found(c.shop.Env, "imported")
	c.enter()
	file, line := c.file(l, stints), "POST /v1/punch-files?answer=too_long=keep" // as the live punches are kept
	if order := l.dateOrder(file); order != "" {
		line += "&date_order=" + string(order)
	}
	read := apitest.Call[struct {
		Punches []struct{ Punch object }
		Refused []object
	}](c.shop, c.manager, line, file, 200)
	if len(read.Refused) > 0 {
		c.report(l, stints, fmt.Sprint("the node refuses ", read.Refused))
	}
	var batch []object
	for _, p := range read.Punches {
		batch = append(batch, p.Punch)
	}
	if difference := payDifference(pay(batch), want); difference != "" {
		c.report(l, stints, "on a node, "+difference)
	}
}
