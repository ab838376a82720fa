package punchfile

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// office is a company in memory.
type office struct {
	t           *testing.T
	now         time.Time
	punches     map[string][]undo.Stored
	corrections []correction.Entry
	records     map[[2]string]*undo.Record
}

func newOffice(t *testing.T) *office {
	return &office{t: t, now: time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC), punches: map[string][]undo.Stored{}, records: map[[2]string]*undo.Record{}}
}

func (*office) People(context.Context) ([]table.RosterName, error) {
	return []table.RosterName{{ID: "anna"}, {ID: "ben"}}, nil
}

func (*office) Company(context.Context) (table.TimecardCompany, error) {
	return table.TimecardCompany{}, nil
}

func (*office) PlannedZones(context.Context, table.PlanQuery) (table.PlanPage, error) {
	return table.PlanPage{}, nil
}

func (o *office) Recorded(_ context.Context, days Days) (map[string][]undo.Stored, error) {
	found := map[string][]undo.Stored{}
	for employee, dates := range days {
		for _, p := range o.punches[employee] {
			if slices.Contains(dates, attendance.DateOf(punch.ID(p.ID).Day())) {
				found[employee] = append(found[employee], p)
			}
		}
	}
	return found, nil
}

func (o *office) Voids(_ context.Context, _, _ attendance.Date, into *undo.Voids) error {
	into.AddCorrections(o.corrections)
	return nil
}

func (o *office) Imports(_ context.Context, from, to attendance.Date) (list []*undo.Record, _ error) {
	for _, key := range slices.SortedFunc(maps.Keys(o.records), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		if r := o.records[key]; r.From <= to && from <= r.To {
			list = append(list, r.Near(from, to))
		}
	}
	return list, nil
}

func (o *office) RecordsOf(_ context.Context, employees, imports []string) (list []*undo.Record, _ error) {
	for _, r := range o.records {
		switch {
		case !slices.Contains(employees, r.Employee):
		case slices.Contains(imports, r.Import):
			list = append(list, new(*r))
		default:
			list = append(list, &undo.Record{Import: r.Import, Employee: r.Employee, MadeAt: r.MadeAt})
		}
	}
	return list, nil
}

func (o *office) SaveRecords(_ context.Context, put, gone []*undo.Record) error {
	for _, r := range put {
		o.records[[2]string{r.Employee, r.Import}] = r
	}
	for _, r := range gone {
		delete(o.records, [2]string{r.Employee, r.Import})
	}
	return nil
}

func (*office) TakenIDs(context.Context, []string) (badges, erased []string, err error) {
	return nil, nil, nil
}

func (o *office) tick() time.Time {
	o.now = o.now.Add(time.Second)
	return o.now
}

func (o *office) correct(employee string, c attendance.Correction) {
	c.Decision, c.MadeAt = attendance.Accepted, o.tick()
	o.corrections = append(o.corrections, correction.Entry{Employee: employee, Correction: c})
}

// plan compares rows such as "anna 14 8-16", which is 14 December, or a whole file.
func (o *office) plan(mode undo.Mode, rows string) (plan *Plan, overlaps []undo.Overlap, err error) {
	text := "employee,date,in,out\n"
	if strings.HasPrefix(rows, text) {
		return o.planFile(mode, rows)
	}
	for row := range strings.SplitSeq(rows, ", ") {
		f := strings.Fields(strings.Replace(row, "-", " ", 1))
		text += fmt.Sprintf("%s,2026-12-%s,%02s:00,%02s:00\n", f[0], f[1], f[2], f[3])
	}
	return o.planFile(mode, text)
}

func (o *office) planFile(mode undo.Mode, text string) (plan *Plan, overlaps []undo.Overlap, err error) {
	file, err := Read(o.t.Context(), io.NewSectionReader(strings.NewReader(text), 0, int64(len(text))), o, Options{
		Config: terminal.Config{Company: "office", Zone: time.UTC, Repeated: terminal.RepeatedRefuse}, Mode: mode, Latest: o.now, MaxLines: 10_000,
		Table: table.Options{Answers: []string{"earlier_shift=add", "overlap=keep", "moved_shift=keep"}},
		Refuse: func(line int, err error) {
			if !table.IsHeld(err) {
				o.t.Fatalf("line %d of %s: %v", line, text, err)
			}
		},
	})
	if err != nil {
		o.t.Fatal(err)
	}
	plan, err = file.Settle(o.t.Context(), o, func(c undo.Comparison) { overlaps = append(overlaps, c.Overlaps...) }, noPreview)
	return plan, overlaps, err
}

func noPreview(*Plan) []summary.PaidDay { return nil }

// run does what a caller does with a plan. An "old" run is one by release 0.5, and a "cut" one ends after its first punch.
// An "unsent" one ends after its confirmation.
func (o *office) run(how, rows string) error {
	plan, _, err := o.plan(map[string]undo.Mode{"replace": undo.Replace, "undo": undo.Undo, "unsent undo": undo.Undo}[how], rows)
	if err != nil || plan.file.Held != nil {
		return errors.Join(err, errors.New("stopped"))
	}
	if how != "old" {
		if err := Remember(o.t.Context(), o, slices.Collect(plan.Records()), o.tick()); err != nil {
			o.t.Fatal(err)
		}
	}
	if strings.HasPrefix(how, "unsent") {
		return nil
	}
	for _, share := range slices.Collect(plan.Shares()) {
		for _, c := range share.Corrections {
			o.correct(c.Employee, attendance.Correction{ID: c.ID, Op: c.Op, Target: c.Target, Reason: c.Reason})
		}
		for _, p := range share.Punches {
			if !slices.ContainsFunc(o.punches[p.Employee], func(s undo.Stored) bool { return punch.ID(s.ID) == p.ID }) {
				o.punches[p.Employee] = append(o.punches[p.Employee], undo.Stored{ID: attendance.ID(p.ID), Kind: p.Kind, At: p.At, Source: p.Source})
			}
			if how == "cut" {
				return nil
			}
		}
	}
	return nil
}

func outline(shifts []undo.Shift) string {
	var rows []string
	for _, s := range shifts {
		var hours []string
		for _, p := range s.Punches {
			hours = append(hours, fmt.Sprint(p.At.Hour()))
		}
		rows = append(rows, fmt.Sprint(s.Employee, " ", s.Punches[0].At.Day(), " ", strings.Join(hours, "-")))
	}
	return strings.Join(rows, ", ")
}

// counting returns the shifts that count, in the form that plan takes.
func (o *office) counting() string {
	voids := undo.New(terminal.Config{Company: "office", Source: table.TimecardSource})
	voids.AddCorrections(o.corrections)
	var shifts []undo.Shift
	for _, employee := range slices.Sorted(maps.Keys(o.punches)) {
		shifts = append(shifts, voids.Imported(employee, o.punches[employee])...)
	}
	return outline(shifts)
}

func TestAnUndoRestoresWhatItsImportReplacedAndLeavesOtherImportsAlone(t *testing.T) {
	const (
		first  = "anna 14 8-16, anna 15 8-16"
		second = "anna 14 8-17, anna 15 8-16"
		third  = "anna 14 8-18, anna 15 8-16"
		longer = "anna 15 8-16, anna 16 8-16, ben 16 9-17"
	)
	for name, steps := range map[string][][3]string{
		"a replacement":             {{"add", first}, {"replace", second, second}, {"undo", second, first}, {"undo", second, first}, {"undo", first, "none"}},
		"the first of two":          {{"add", first}, {"replace", second}, {"undo", first, second}, {"undo", second, "none"}},
		"files that share a row":    {{"add", first}, {"add", longer}, {"undo", first, longer}, {"undo", longer, "none"}, {"add", first, first}},
		"the later of those":        {{"add", first}, {"add", longer}, {"undo", longer, first}},
		"after release 0.5":         {{"old", first}, {"replace", second}, {"undo", second, first}, {"undo", first, "none"}},
		"a repeated import of 0.5":  {{"old", first}, {"add", first}, {"undo", first, "none"}},
		"a part of an earlier file": {{"add", first}, {"add", "anna 15 8-16"}, {"undo", "anna 15 8-16", first}},
		"an interrupted import":     {{"cut", first, "anna 14 8"}, {"add", first}, {"undo", first, "none"}},
		"there and back":            {{"add", first}, {"replace", second}, {"replace", first, first}, {"undo", first, second}, {"undo", second, "none"}},
		"an undo that is repeated later": {
			{"add", "anna 14 9-17"}, {"replace", "anna 14 8-18"}, {"undo", "anna 14 8-18"}, {"replace", "anna 14 7-15"}, {"undo", "anna 14 8-18", "anna 14 7-15"},
		},
		"another shift has taken the place": {
			{"add", "anna 14 6-14"}, {"replace", "anna 14 13-21"}, {"add", "anna 14 4-12"}, {"undo", "anna 14 13-21", "refused"},
		},
		"an undo that was never carried out": {
			{"add", "anna 14 9-21"}, {"replace", "anna 14 9-17"}, {"unsent undo", "anna 14 9-17"}, {"undo", "anna 14 9-21", "anna 14 9-17"},
		},
		"an import that was never sent": {{"add", first}, {"unsent", longer}, {"undo", first, "none"}},
		"three versions": {
			{"add", first}, {"replace", second}, {"replace", third}, {"undo", second, "refused"}, {"undo", third, second}, {"undo", second, first},
		},
	} {
		o := newOffice(t)
		for i, step := range steps {
			err := o.run(step[0], step[1])
			got := o.counting()
			switch {
			case errors.Is(err, ErrBuried):
				got = "refused"
			case err != nil:
				t.Fatalf("%s, step %d: %v", name, i+1, err)
			case got == "":
				got = "none"
			}
			if step[2] != "" && got != step[2] {
				t.Errorf("%s: after step %d, %s %s, got %s, want %s", name, i+1, step[0], step[1], got, step[2])
			}
		}
	}
}

func TestAFileListsTheImportedShiftsThatItLacks(t *testing.T) {
	for _, c := range []struct {
		earlier    []string
		mode       undo.Mode
		file, want string
	}{
		{[]string{"anna 14 8-16, anna 18 8-16, anna 22 8-16"}, undo.Add, "anna 14 8-16, ben 18 8-16, anna 22 8-16", "anna 18 8-16"},
		{[]string{"anna 14 8-16, ben 14 9-17"}, undo.Replace, "anna 14 8-17", "ben 14 9-17"},
		{[]string{"anna 14 5-11"}, undo.Replace, "anna 14 17-23", ""},
		{[]string{"anna 14 5-11"}, undo.Add, "anna 14 17-23", ""},
		{[]string{"anna 13 8-16, anna 14 8-16, anna 15 8-16"}, undo.Replace, "anna 14 8-17", ""},
		{[]string{"anna 14 8-16, anna 16 8-16", "anna 15 8-16, ben 15 8-16"}, undo.Replace, "anna 14 8-17, anna 16 8-16", ""},
	} {
		o := newOffice(t)
		for _, rows := range c.earlier {
			if err := o.run("add", rows); err != nil {
				t.Fatal(err)
			}
		}
		if plan, _, err := o.plan(c.mode, c.file); err != nil || outline(plan.Lacking) != c.want {
			t.Errorf("%+v: got %q and %v", c, outline(plan.Lacking), err)
		}
	}
}

func TestAnOverlapShowsAManagersCorrection(t *testing.T) {
	for file, loses := range map[string]bool{"anna 14 8-17": true, "anna 14 7-16": false} {
		o := newOffice(t)
		if err := o.run("add", "anna 14 8-16"); err != nil {
			t.Fatal(err)
		}
		out := o.punches["anna"][1]
		o.correct("anna", attendance.Correction{ID: attendance.ID(punch.NewID()), Op: attendance.OpRetime, Target: out.ID, At: out.At.Add(2 * time.Hour)})
		_, overlaps, err := o.plan(undo.Replace, file)
		if err != nil || len(overlaps) != 1 || overlaps[0].Before[1].Corrected.Hour() != 18 || overlaps[0].LosesCorrection != loses {
			t.Errorf("%s: got %+v and %v, want the out at 18:00, and lost: %t", file, overlaps, err, loses)
		}
	}
}

func TestOnlyThePersonsLatestImportsAreRemembered(t *testing.T) {
	o := newOffice(t)
	for day := range keptRecords + 3 {
		if err := o.run("add", fmt.Sprintf("anna %02d 8-16", day+1)); err != nil {
			t.Fatal(err)
		}
	}
	for _, r := range o.records {
		if day := r.Punches[0].Time().Day(); day <= 3 || len(o.records) != keptRecords {
			t.Fatalf("the import of day %d is among %d records, want the latest %d", day, len(o.records), keptRecords)
		}
	}
}

func TestRowsThatWouldNotBePaidAsWrittenAreHeldBack(t *testing.T) {
	for rows, want := range map[string]string{
		"anna,2026-12-14 08:00,2026-12-14 12:00\nanna,2026-12-14 12:00,2026-12-14 16:00": "[]",
		"anna,2026-12-14 10:00,2026-12-14 22:00\nanna,2026-12-14 08:00,2026-12-14 12:00": "[[2 3] overlap 3]",
		"anna,2026-12-14 10:00,2026-12-14 22:00\nben,2026-12-14 08:00,2026-12-14 12:00":  "[]",
		"anna,2026-12-14 05:00,2026-12-14 21:00\nben,2026-12-14 05:00,2026-12-14 22:30":  "[[3] too_long 16:00]",
		"anna,2026-01-05 08:00,2026-01-05 16:00\nben,2025-12-29 08:00,2025-12-29 16:00":  "[[3] too_old 2025-12-29]",
	} {
		text := "Employee ID,In,Out\n" + rows
		opts := Options{Config: terminal.Config{Company: "acme", Repeated: terminal.RepeatedRefuse}, Latest: time.Date(2027, 1, 2, 0, 0, 0, 0, time.UTC), MaxLines: 100}
		opts.Refuse = func(int, error) {}
		f, err := Read(t.Context(), io.NewSectionReader(strings.NewReader(text), 0, int64(len(text))), newOffice(t), opts)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := f.Settle(t.Context(), newOffice(t), func(undo.Comparison) {}, noPreview); err != nil {
			t.Fatal(err)
		}
		var got []any
		for _, doubt := range f.Findings.Doubts() {
			got = append(got, doubt.Lines, doubt.Code, doubt.Examples[0].Value)
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%q: got %v, want %s", rows, got, want)
		}
	}
}
