package punchfile

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

var seeds = flag.Int("seeds", 100, "how many random histories of imports to try")

type row struct {
	employee       string
	day, from, end int
}

func (r row) String() string { return fmt.Sprintf("%s %d %d-%d", r.employee, r.day, r.from, r.end) }

func (r row) overlaps(other row) bool {
	return r.employee == other.employee && r.day == other.day && r.from < other.end && other.from < r.end
}

func textOf(rows []row) string {
	texts := make([]string, len(rows))
	for i, r := range rows {
		texts[i] = r.String()
	}
	return strings.Join(texts, ", ")
}

func randomFile(dice *rand.Rand) (rows []row) {
	for len(rows) == 0 {
		for _, employee := range []string{"anna", "ben"} {
			for day := 14; day <= 15; day++ {
				if from := 4 + 3*dice.IntN(3); dice.IntN(3) == 0 {
					rows = append(rows, row{employee, day, from, from + 3*(1+dice.IntN(3)) - 1})
				}
			}
		}
	}
	return rows
}

// ledger is the model, which has the imports that remain. It knows shifts but no punches: each import takes away the earlier shifts
// that it overlaps, and adds its own.
type ledger [][]row

func (l ledger) shifts() (all []row) {
	for _, rows := range l {
		all = slices.DeleteFunc(all, func(r row) bool { return slices.ContainsFunc(rows, r.overlaps) })
		all = append(all, rows...)
	}
	slices.SortFunc(all, func(a, b row) int {
		return strings.Compare(fmt.Sprint(a.employee, a.day, 100+a.from), fmt.Sprint(b.employee, b.day, 100+b.from))
	})
	return all
}

func (l ledger) without(rows []row) ledger {
	return slices.DeleteFunc(l, func(other []row) bool { return slices.Equal(other, rows) })
}

func (o *office) Dates(_ context.Context, id string) (from, to attendance.Date, found bool, _ error) {
	from = attendance.MaxDate
	for _, r := range o.records {
		if r.Import == id {
			from = min(from, r.From)
			to = max(to, r.To)
			found = true
		}
	}
	return from, to, found, nil
}

func (o *office) idOf(rows string) string {
	plan, _, _ := o.plan(undo.Add, rows)
	return plan.file.ID()
}

func (o *office) undoByID(rows string) error {
	id := o.idOf(rows)
	var latest []undo.Summary
	if _, _, found, _ := o.Dates(o.t.Context(), id); found {
		latest = append(latest, undo.Summary{Import: id})
	}
	file, err := Recorded("office", id, latest)
	if err != nil {
		return err
	}
	return o.undoFile(file)
}

func (o *office) undoFile(file *File) error {
	plan, err := file.Compare(o.t.Context(), o, nil)
	if err != nil {
		return err
	}
	for part := range plan.Parts() {
		for _, c := range part.Corrections {
			o.correct(c.Employee, c.Entry().Correction)
		}
		if key := part.Undone; key != nil {
			err = errors.Join(err, Remember(o.t.Context(), o, []undo.Record{{Import: key.Import, Employee: key.Employee, Undone: true, Finished: true}}, o.tick()))
		}
	}
	return err
}

func (o *office) mustRun(how, rows string) {
	o.t.Helper()
	if err := o.run(how, rows); err != nil {
		o.t.Fatalf("%s %s: %v", how, rows, err)
	}
}

func TestARecordedFileIsUndoneHoweverItIsReadToday(t *testing.T) {
	const imported = "anna 01 8-16, anna 14 8-16, ben 28 9-17"
	for _, today := range []string{"anna 14 8-16", "anna 14 9-15, ben 14 9-17", "employee,date,in,out\n"} {
		o := newOffice(t)
		o.mustRun("add", imported)
		o.mustRun("add", "ben 14 9-17")
		original, _, _ := o.plan(undo.Undo, imported)
		reread, _, _ := o.plan(undo.Undo, today)
		reread.file.digest = original.file.digest
		if err := o.undoFile(reread.file); err != nil || o.counting() != "ben 14 9-17" {
			t.Errorf("read as %q, the undo gives %v and leaves %q, want only the other import", today, err, o.counting())
		}
	}
}

func TestAFileIsUndoneByItsRowsForPeopleWhoseRecordsAreGone(t *testing.T) {
	const imported = "anna 14 8-16, anna 15 8-16, ben 14 9-17"
	o := newOffice(t)
	o.mustRun("add", imported)
	o.mustRun("add", "anna 15 8-16, anna 16 8-16")
	delete(o.records, [2]string{"anna", o.idOf(imported)})
	o.mustRun("undo", imported)
	if got := o.counting(); got != "anna 15 8-16, anna 16 8-16" {
		t.Errorf("the undo leaves %q, want the shifts of the other import", got)
	}
}

func TestAnEditedFileIsRefusedUntilItsImportIsUndone(t *testing.T) {
	const imported = "anna 14 8-16, ben 14 9-17"
	o := newOffice(t)
	o.mustRun("add", imported)
	o.mustRun("replace", "anna 14 7-15") // so the edited file has only void punches
	if _, _, err := o.plan(undo.Undo, "anna 14 8-16"); !errors.Is(err, ErrEdited) || !strings.HasSuffix(err.Error(), ": "+o.idOf(imported)) {
		t.Errorf("the undo of an edited file gives %v, want a refusal that names only %s", err, o.idOf(imported))
	}
	if err := o.undoByID(imported); err != nil || o.counting() != "anna 14 7-15" {
		t.Errorf("the undo by id gives %v and leaves %q, want only the replacement", err, o.counting())
	}
	o.mustRun("undo", "anna 14 8-16")
}

func TestAManagersRemovalIsAnnouncedOnlyWhenItsShiftReturns(t *testing.T) {
	const rows = "anna 14 8-16"
	o := newOffice(t)
	o.mustRun("add", rows)
	o.correct("anna", attendance.Correction{ID: attendance.ID(punch.NewID()), Op: attendance.OpVoid, Target: o.punches["anna"][1].ID})
	if plan, _, _ := o.plan(undo.Add, rows); len(plan.Edits()) != 0 {
		t.Errorf("a repeated import announces %+v, want nothing", plan.Edits())
	}
	o.mustRun("undo", rows)
	if plan, _, _ := o.plan(undo.Add, rows); len(plan.Edits()) != 1 || !plan.Edits()[0].Removed {
		t.Errorf("an import after an undo announces %+v, want the removed out", plan.Edits())
	}
}

// refuseUndo confirms an undo as release 0.6 does, and has all of its corrections refused.
func (o *office) refuseUndo(rows string) {
	plan, _, err := o.plan(undo.Undo, rows)
	var shares []Share
	if err == nil {
		shares = slices.Collect(plan.Shares())
	}
	// An undo that needs no correction for one of its people takes effect for that person, so there is nothing to refuse.
	voidsNothing := func(s Share) bool { return len(s.Corrections) == 0 }
	if err != nil || slices.ContainsFunc(shares, voidsNothing) {
		return
	}
	if err := Remember(o.t.Context(), o, slices.Collect(plan.Records()), o.tick()); err != nil {
		o.t.Fatal(err)
	}
	for _, share := range shares {
		for _, c := range share.Corrections {
			o.correct(c.Employee, c.Entry().Correction)
			o.corrections[len(o.corrections)-1].Decision = attendance.Refused
		}
	}
}

func TestTheDaysAreThoseOfTheImportsThatRemain(t *testing.T) {
	undone, refused := 0, 0
	for seed := 1; seed <= *seeds; seed++ {
		dice := rand.New(rand.NewPCG(uint64(seed), 0))
		o := newOffice(t)
		var model ledger
		var files [][]row
		var history []string
		for range 14 {
			how := []string{"add", "replace", "replace", "undo", "undo", "refused undo"}[dice.IntN(6)]
			if len(files) == 0 {
				how = "add"
			}
			if len(files) == 0 || (!strings.Contains(how, "undo") && dice.IntN(3) > 0) {
				files = append(files, randomFile(dice))
			} else {
				files = append(files, files[dice.IntN(len(files))])
			}
			rows := files[len(files)-1]
			history = append(history, how+" "+textOf(rows))

			var err error
			switch {
			case how == "refused undo":
				o.refuseUndo(textOf(rows))
			case how == "undo" && seed%2 == 0:
				err = o.undoByID(textOf(rows))
			default:
				err = o.run(how, textOf(rows))
			}
			switch {
			case errors.Is(err, ErrBuried):
				refused++
			case err != nil && how == "add":
				files = files[:len(files)-1] // it overlaps an earlier import, so it has stopped
			case err != nil:
				t.Fatalf("seed %d: %v", seed, err)
			case how == "undo":
				undone++
				model = model.without(rows)
			case how != "refused undo":
				model = append(model.without(rows), rows)
			}
			if got, want := o.counting(), textOf(model.shifts()); got != want {
				t.Errorf("seed %d: after\n%s\nthe shifts are %q, want %q", seed, strings.Join(history, "\n"), got, want)
				break
			}
		}
	}
	if refused*4 > undone {
		t.Errorf("%d undos were refused, and only %d carried out", refused, undone)
	}
}

func TestAFileOfOverlapsIsAnsweredBrieflyOrRefused(t *testing.T) {
	for size, want := range map[int]error{100: nil, 2000: undo.ErrTangled} {
		o := newOffice(t)
		crowd := func(end int) string {
			text := "employee,date,in,out\n"
			for i := range size {
				text += fmt.Sprintf("anna,2026-12-14,08:%02[1]d:%02[2]d,%[3]d:%02[1]d:%02[2]d\n", i/60, i%60, end)
			}
			return text
		}
		if err := o.run("add", crowd(16)); err != nil {
			t.Fatal(err)
		}
		_, overlaps, err := o.plan(undo.Replace, crowd(17))
		if !errors.Is(err, want) || (err == nil && (len(overlaps) != size || len(overlaps[0].Before) > 16 || overlaps[0].MoreBefore == 0)) {
			t.Errorf("%d rows give %d overlaps and %v, want short lists and %v", size, len(overlaps), err, want)
		}
		if err := o.run("undo", crowd(16)); err != nil || o.counting() != "" {
			t.Errorf("the undo of %d rows gives %v, and leaves %.40s", size, err, o.counting())
		}
	}
}
