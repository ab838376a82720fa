package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/terminal"
)

// What --undo reports for a punch.
const (
	takenBack   = "taken back"
	alreadyVoid = "already void"
	notRecorded = "not recorded"
	keptShared  = "kept"
	awaiting    = "waiting"
)

var undoResults = map[correctionOutcome]string{corrected: takenBack, neededNoCorrection: alreadyVoid, correctionWaits: awaiting}

// undoing is a run of --undo.
type undoing struct {
	*punchImport
	before *earlier
	other  *otherReading
	rivals spool // the punches that count under the other reading
	keep   bool  // the import with the other reading stays
	counts map[string]int
}

// undo voids the punches that an import of the file with the same options has recorded.
func (in *punchImport) undo(ctx context.Context, f *punchFile, dryRun bool) (err error) {
	u := &undoing{punchImport: in, counts: make(map[string]int)}
	defer u.rivals.close()
	u.other, err = f.otherReading(ctx)
	defer u.other.close()
	if err != nil {
		return err
	}
	if u.before, err = openEarlier(ctx, in.sender, f); err == nil {
		err = u.findRivals(ctx, f)
	}
	if err != nil {
		return unfinished("nothing was taken back", err)
	}

	u.before.dryRun = dryRun
	in.progress = in.newBar(f.punches.count())
	defer in.clearBar()
	err = f.punches.eachEmployee(func(punches []terminal.Punch) error {
		_ = in.progress.Add(len(punches)) // a failure to draw the bar does not fail the import
		if err := u.takeBack(ctx, punches); err != nil {
			return unfinished("--undo stopped at the punches of "+punches[0].Employee, err)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return in.reportUndo(f, u.counts, dryRun)
}

// findRivals decides what becomes of an import of the same file with the other reading.
func (u *undoing) findRivals(ctx context.Context, f *punchFile) error {
	err := u.other.eachOwn(func(own []terminal.Punch) error {
		rivals, err := u.before.counting(ctx, own)
		for i := range rivals {
			u.rivals.add(&rivals[i])
		}
		return errors.Join(err, u.rivals.err)
	})
	columns := u.other.cfg.Columns
	switch {
	case err != nil || u.rivals.count() == 0:
	case f.has("out"):
		fmt.Fprintf(u.out, "including %d punches of this file that were recorded without a direction\n", u.rivals.count())
	case f.detected && sameState(columns, terminal.DefaultColumns):
		// Earlier releases read the file with the other columns, given the same options.
		fmt.Fprintf(u.out, "including %d punches of this file that were recorded with %s\n", u.rivals.count(), columnsFlag(columns))
	default:
		fmt.Fprintf(u.out, "this file was also imported with %s; the punches of that import are kept\n", columnsFlag(columns))
		u.keep = true
	}
	return err
}

// takeBack voids the punches of one employee.
func (u *undoing) takeBack(ctx context.Context, punches []terminal.Punch) (err error) {
	var kept map[punch.ID]bool
	var rivals []terminal.Punch
	if u.keep {
		_, kept, err = u.other.split(punches)
	} else {
		rivals, err = u.rivals.of(punches[0].Employee)
	}
	if err != nil {
		return err
	}
	list, err := u.before.recorded(ctx, slices.Concat(punches, rivals))
	if err != nil {
		return err
	}
	if u.before.detailed {
		u.before.Compare(punches, nil, list, undo.Undo)
	}
	stored := undo.ByID(list)
	for _, p := range slices.Concat(punches, rivals) {
		result := notRecorded
		switch s, found := stored[p.ID]; {
		case !found:
		case !s.Same(&p):
			u.refuse(p.Line, fmt.Errorf("it was recorded as %s at %s; give the --zone and --repeated-hour of that import", s.Kind, s.At.Format(time.RFC3339)))
			continue
		case kept[p.ID] && !u.before.Voided(&p):
			result = keptShared
		default:
			outcome, err := u.before.apply(ctx, u.before.TakeBack(&p))
			if client.IsFinal(err) {
				u.refuse(p.Line, err)
				continue
			} else if err != nil {
				return err
			}
			result = undoResults[outcome]
		}
		u.counts[result]++
		u.line(&p, result)
	}
	return nil
}

func (in *punchImport) reportUndo(f *punchFile, counts map[string]int, dryRun bool) error {
	if dryRun {
		fmt.Fprintln(in.out, "dry run: nothing was changed; the result would be")
	}
	fmt.Fprintf(in.out, "%s: ", f.summary())
	for _, result := range []string{takenBack, alreadyVoid, notRecorded, keptShared, awaiting} {
		fmt.Fprintf(in.out, "%d %s, ", counts[result], result)
	}
	fmt.Fprintf(in.out, "%d refused\n", in.refused)
	switch {
	case counts[awaiting] > 0:
		return undecided(counts[awaiting])
	case in.refused > 0:
		return errors.New("some lines were not taken back")
	case counts[takenBack]+counts[alreadyVoid] == 0:
		return errors.New("no import of this file with these options was found; give the --source, --columns and --map of the import")
	}
	return nil
}

// reconcile deals with earlier imports of the file, because a receipt says that a punch is stored but not that it counts.
// It restores replayed punches that --undo has voided, and fails if the file also counts under the other layout.
func (in *punchImport) reconcile(ctx context.Context, f *punchFile) error {
	const step = "the punches are recorded, but the check for earlier imports failed"
	other, err := f.otherReading(ctx)
	defer other.close()
	if err != nil {
		return err
	}
	differs := false
	err = other.eachOwn(func([]terminal.Punch) error {
		differs = true
		return nil
	})
	if err != nil || (in.replayed.count() == 0 && !differs) {
		return err
	}

	before, err := openEarlier(ctx, in.sender, f)
	// An import must work without the right to read corrections, and while the region serves no reads.
	switch {
	case err == nil:
	case in.replayed.count() == 0:
		if !errors.Is(err, errForbidden) {
			fmt.Fprintf(os.Stderr, "warning: %s: %v\n", step, err)
		}
		return nil
	case errors.Is(err, errForbidden), errors.Is(err, errNoReads):
		fmt.Fprintf(os.Stderr, "warning: if --undo took back any of the %d replayed punches, they stay void until an import can restore them: %v\n",
			in.replayed.count(), err)
		return nil
	default:
		return unfinished(step, err)
	}

	if err := in.restore(ctx, before); err != nil {
		return err
	}
	if f.has("out") {
		return in.replaceUndirected(ctx, before, other)
	}

	rival, err := findRival(ctx, before, other)
	if err != nil {
		return unfinished(step, err)
	}
	if rival != nil {
		return fmt.Errorf("the hours are wrong, because line %d and perhaps others also count as %q, from an import with other columns; "+
			"if that import was the wrong one, run this command with --undo %s", rival.Line, rival.Kind, columnsFlag(other.cfg.Columns))
	}
	return nil
}

// findRival returns a punch that counts under the other reading, or nil. It tries up to 32, evenly spread over the lines.
// An import with wrong columns affects a whole stretch of a file, so a sample finds it without a request for each
// employee.
func findRival(ctx context.Context, before *earlier, other *otherReading) (*terminal.Punch, error) {
	const samples = 32
	stretch := other.chosen.lines()/samples + 1
	firsts := make(map[int]terminal.Punch)
	err := other.eachOwn(func(own []terminal.Punch) error {
		for _, p := range own {
			part := min(p.Line/stretch, samples-1)
			if first, found := firsts[part]; (!found || p.Line < first.Line) && !before.Voided(&p) {
				firsts[part] = p
			}
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, part := range slices.Sorted(maps.Keys(firsts)) {
		rivals, err := before.counting(ctx, []terminal.Punch{firsts[part]})
		if err != nil {
			return nil, err
		} else if len(rivals) > 0 {
			return &rivals[0], nil
		}
	}
	return nil, nil
}

func (in *punchImport) restore(ctx context.Context, before *earlier) error {
	var restored, void, waiting int
	var refused error
	for _, p := range in.replayed.all() {
		switch outcome, err := before.apply(ctx, before.Restore(&p)); {
		case client.IsFinal(err):
			fmt.Fprintf(os.Stderr, "line %d: not restored: %v\n", p.Line, err)
			refused = errors.New("some punches that --undo had taken back stay void")
		case err != nil:
			return unfinished(fmt.Sprintf("restoring what --undo had taken back stopped at line %d", p.Line), err)
		case outcome == corrected:
			restored++
		case outcome == correctionWaits:
			waiting++
		case before.Voided(&p):
			void++
		}
	}
	if restored+void > 0 {
		fmt.Fprintf(in.out, "of the replayed punches: %d restored after --undo, %d left void by a manager's correction\n", restored, void)
	}
	if waiting > 0 {
		return undecided(waiting)
	}
	return errors.Join(refused, in.replayed.err)
}

func undecided(punches int) error {
	return fmt.Errorf("the corrections of %d punches are requests, because they concern their author's own days; "+
		"have another manager decide them, then run this command again", punches)
}

// unfinished adds the step that failed to err. If the failure may be temporary, it also sets the exit status that asks
// for another run.
func unfinished(step string, err error) error {
	if e, ok := errors.AsType[*client.Error](err); ok && !e.Final {
		return &client.ExitError{Status: client.ExitKept, Err: fmt.Errorf("%s; run the same command again: %w", step, err)}
	}
	return fmt.Errorf("%s: %w", step, err)
}
