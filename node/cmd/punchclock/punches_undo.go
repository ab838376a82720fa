package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

// correctionOutcome is what became of a punch.
type correctionOutcome int

const (
	neededNoCorrection correctionOutcome = iota
	corrected
	correctionWaits // its correction is only a request, which another manager must decide
)

// apply sends the corrections of a step, unless this is a dry run, or sendParts has sent them.
func (in *punchImport) apply(ctx context.Context, step undo.Step) (correctionOutcome, error) {
	switch {
	case step.Waits:
		return correctionWaits, nil
	case len(step.Corrections) == 0:
		return neededNoCorrection, nil
	case in.requested[step.Corrections[0].Employee]:
		return correctionWaits, nil
	case in.dryRun, in.requested != nil:
		return corrected, nil
	}
	outcome := corrected
	for _, c := range step.Corrections {
		var stored correction.Entry
		if err := in.api.Call(ctx, http.MethodPost, "/v1/corrections", c, &stored); err != nil {
			return neededNoCorrection, err
		}
		if stored.Decision != attendance.Accepted {
			outcome = correctionWaits
		}
	}
	return outcome, nil
}

// applyAll carries out the steps of one action, and counts their outcomes.
func (in *punchImport) applyAll(ctx context.Context, plan *punchfile.Plan, action punchfile.Action) (map[correctionOutcome]int, error) {
	counts := make(map[correctionOutcome]int)
	for step := range plan.Steps(action) {
		outcome, err := in.apply(ctx, step.Step)
		if err != nil {
			return counts, fmt.Errorf("at a punch of %s at %s: %w", step.Punch.Employee, step.Punch.At.Format(time.RFC3339), err)
		}
		counts[outcome]++
	}
	in.undecided += counts[correctionWaits]
	return counts, plan.Err()
}

// supersede voids the punches that the file replaces. That comes before the new punches because, after an interruption,
// shifts could not be told apart in a mixture of old and new punches.
func (in *punchImport) supersede(ctx context.Context, plan *punchfile.Plan) error {
	if plan.Overlaps == 0 {
		return nil
	}
	if !in.dryRun {
		if err := in.sendParts(ctx, plan, punchfile.Supersede); err != nil {
			return err
		}
	}
	counts, err := in.applyAll(ctx, plan, punchfile.Supersede)
	in.requested = nil // The corrections that follow the punches are sent one by one.
	switch {
	case err != nil:
		return unfinished("--replace stopped before it recorded the new punches", err)
	case in.dryRun:
		fmt.Fprintf(in.out, "%d shifts would replace earlier ones, of which %d punches would be voided\n", plan.Overlaps, counts[corrected])
	default:
		fmt.Fprintf(in.out, "%d shifts replace earlier ones, of which %d punches were voided\n", plan.Overlaps, counts[corrected])
	}
	return nil
}

// What --undo reports for a punch.
const (
	takenBack   = "taken back"
	alreadyVoid = "already void"
	notRecorded = "not recorded"
	keptShared  = "kept"
	awaiting    = "waiting"
)

var undoResults = map[correctionOutcome]string{corrected: takenBack, neededNoCorrection: alreadyVoid, correctionWaits: awaiting}

// undo voids the punches that an import of the file has recorded, and then restores those that it has replaced.
func (in *punchImport) undo(ctx context.Context, f *punchfile.File, plan *punchfile.Plan) error {
	in.explainUndo(f, &plan.Undo)
	in.progress = in.newBar(f.Punches.Count())
	defer in.clearBar()
	counts := make(map[string]int)
	for step := range plan.Steps(punchfile.TakeBack, punchfile.Keep, punchfile.Unrecorded, punchfile.Misread) {
		_ = in.progress.Add(1) // a failure to draw the bar does not fail the import
		p := &step.Punch
		outcome, err := in.apply(ctx, step.Step)
		result := undoResults[outcome]
		switch {
		case step.Action == punchfile.Misread:
			in.refuse(p.Line, fmt.Errorf("it was recorded as %s at %s; give the --zone and --repeated-hour of that import", p.Kind, p.At.Format(time.RFC3339)))
			continue
		case client.IsFinal(err):
			in.refuse(p.Line, err)
			continue
		case err != nil:
			return unfinished("--undo stopped at the punches of "+p.Employee, err)
		case step.Action == punchfile.Keep:
			result = keptShared
		case step.Action == punchfile.Unrecorded:
			result = notRecorded
		}
		counts[result]++
		in.line(p, result)
	}

	reinstated, err := in.applyAll(ctx, plan, punchfile.Reinstate)
	if err != nil {
		return unfinished("--undo stopped before it restored what the import had replaced", err)
	}
	counts[awaiting] += reinstated[correctionWaits]
	if reinstated[corrected] > 0 {
		fmt.Fprintf(in.out, "%d punches that the import had replaced count again\n", reinstated[corrected])
	}
	return in.reportUndo(f, counts, len(reinstated) > 0)
}

func (in *punchImport) explainUndo(f *punchfile.File, found *punchfile.UndoFindings) {
	switch {
	case found.Rivals == 0:
	case f.IsTimecard():
		fmt.Fprintf(in.out, "including %d punches of this file that were recorded without a direction\n", found.Rivals)
	case found.KeepsRivals:
		fmt.Fprintf(in.out, "this file was also imported with %s; the punches of that import are kept\n", columnsFlag(found.OtherColumns))
	default:
		fmt.Fprintf(in.out, "including %d punches of this file that were recorded with %s\n", found.Rivals, columnsFlag(found.OtherColumns))
	}
	if found.Unrecorded {
		fmt.Fprintln(os.Stderr, "warning: no import of exactly this file is remembered, so all of its punches are taken back, "+
			"even those that an earlier import has recorded, and nothing that it has replaced is restored")
	}
	if found.Shared > 0 {
		fmt.Fprintf(os.Stderr, "warning: %d of these punches belong to an import of another file\n", found.Shared)
	}
}

func (in *punchImport) reportUndo(f *punchfile.File, counts map[string]int, replaced bool) error {
	if in.dryRun {
		fmt.Fprintln(in.out, "dry run: nothing was changed; the result would be")
	}
	fmt.Fprintf(in.out, "%s: ", summaryOf(f))
	for _, result := range []string{takenBack, alreadyVoid, notRecorded, keptShared, awaiting} {
		fmt.Fprintf(in.out, "%d %s, ", counts[result], result)
	}
	fmt.Fprintf(in.out, "%d refused\n", in.refused)
	if counts[keptShared] > 0 {
		fmt.Fprintln(in.out, "the kept punches belong to another import too, and go when that one is undone")
	}
	switch {
	case counts[awaiting] > 0:
		return undecided(counts[awaiting])
	case in.refused > 0:
		return errors.New("some lines were not taken back")
	case counts[takenBack]+counts[alreadyVoid]+counts[keptShared] == 0 && !replaced:
		return errors.New("no import of this file with these options was found; give the --source, --columns and --map of the import")
	}
	return nil
}

// reconcile deals with earlier imports of the file, because a receipt says that a punch is stored but not that it counts.
// It restores replayed punches that --undo has voided, and fails if the file also counts under the other layout. plan is nil
// if the file has not been compared yet.
func (in *punchImport) reconcile(ctx context.Context, f *punchfile.File, plan *punchfile.Plan) error {
	var rival *punchfile.Rival
	var err error
	if plan == nil {
		plan, err = f.Compare(ctx, replays{in.service, &in.replayed}, func(undo.Comparison) {})
		defer plan.Close() //nolint:staticcheck // it must be closed after an error too
	}
	if err == nil {
		rival, err = f.FindRival(ctx, in.service)
	}
	if err != nil {
		return in.unreconciled(err)
	}

	if err := in.restore(ctx, plan); err != nil {
		return err
	}
	// Unless the rule for double taps applies, each punch without a direction would end the session that its in begins.
	undirected, err := in.applyAll(ctx, plan, punchfile.Undirected)
	if err != nil {
		return unfinished("the punches are recorded, but those of an earlier import without directions still count", err)
	}
	if undirected[corrected] > 0 {
		fmt.Fprintf(in.out, "took back %d punches that an earlier import of this file recorded without a direction\n", undirected[corrected])
	}
	if rival != nil {
		return fmt.Errorf("the hours are wrong, because line %d and perhaps others also count as %q, from an import with other columns; "+
			"if that import was the wrong one, run this command with --undo %s", rival.Line, rival.Kind, columnsFlag(rival.Columns))
	}
	return nil
}

// unreconciled reports that earlier imports could not be read. An import must work without the right to read corrections, and
// while the region serves no reads.
func (in *punchImport) unreconciled(err error) error {
	const step = "the punches are recorded, but the check for earlier imports failed"
	switch {
	case in.replayed.Count() == 0 && errors.Is(err, errForbidden):
	case in.replayed.Count() == 0:
		fmt.Fprintf(os.Stderr, "warning: %s: %v\n", step, err)
	case errors.Is(err, errForbidden), errors.Is(err, errNoReads):
		fmt.Fprintf(os.Stderr, "warning: if --undo took back any of the %d replayed punches, they stay void until an import can restore them: %v\n",
			in.replayed.Count(), err)
	default:
		return unfinished(step, err)
	}
	return nil
}

func (in *punchImport) restore(ctx context.Context, plan *punchfile.Plan) error {
	var restored, void int
	var refused error
	for step := range plan.Steps(punchfile.Restore) {
		switch outcome, err := in.apply(ctx, step.Step); {
		case client.IsFinal(err):
			fmt.Fprintf(os.Stderr, "line %d: not restored: %v\n", step.Punch.Line, err)
			refused = errors.New("some punches that --undo had taken back stay void")
		case err != nil:
			return unfinished(fmt.Sprintf("restoring what --undo had taken back stopped at line %d", step.Punch.Line), err)
		case outcome == corrected:
			restored++
		case outcome == correctionWaits:
			in.undecided++
		case step.Voided:
			void++
		}
	}
	if restored+void > 0 {
		fmt.Fprintf(in.out, "of the replayed punches: %d restored after --undo, %d left void by a manager's correction\n", restored, void)
	}
	return errors.Join(refused, plan.Err())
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
