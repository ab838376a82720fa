package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/days/sitesource"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/terminal"
)

// replacement is what the comparison of a timecard with earlier imports has found.
type replacement struct {
	stale                            spool
	overlaps, unlabelled, besideLive int
}

// replace compares a timecard with earlier imports before any punch is sent. If shifts differ, it stops the import or,
// in the mode Replace, voids the punches that the file no longer has. Voiding comes first because, after an interruption,
// shifts could not be told apart in a mixture of old and new punches.
func (in *punchImport) replace(ctx context.Context, f *punchFile, mode undo.Mode, dryRun bool) error {
	const step = "nothing was changed, because the file could not be compared with earlier imports"
	before, err := openEarlier(ctx, in.sender, f)
	if mode == undo.Add && (errors.Is(err, errForbidden) || (dryRun && errors.Is(err, errNoReads))) {
		fmt.Fprintf(os.Stderr, "warning: the file is not compared with earlier imports, so a corrected row is added to the old one: %v\n", err)
		return nil
	} else if err != nil {
		return unfinished(step, err)
	}

	var r replacement
	defer r.stale.close()
	err = f.eachCard(func(punches, dropped []terminal.Punch) error {
		stored, err := before.recorded(ctx, slices.Concat(punches, dropped))
		if err != nil || len(stored) == 0 {
			return err
		}
		if before.vague && mode == undo.Replace {
			return errors.New("--replace needs nodes that are newer than release 0.4; use --undo with the earlier file instead")
		}
		in.show(&r, before.Compare(punches, dropped, stored, mode))
		if len(punches) == 0 {
			return nil
		}
		return f.punches.setIDs(punches)
	})
	if err := errors.Join(err, r.stale.err); err != nil {
		return unfinished(step, err)
	}

	if r.unlabelled > 0 && !before.vague {
		fmt.Fprintf(os.Stderr, "warning: %d shifts were imported earlier without their job or site; --replace corrects that\n", r.unlabelled)
	}
	switch {
	case r.overlaps == 0:
		return nil
	case mode == undo.Add:
		return fmt.Errorf("nothing was changed, because %d shifts overlap different ones that were imported earlier; "+
			"add --replace to replace those, or take the earlier file back with --undo", r.overlaps)
	case dryRun:
		fmt.Fprintf(in.out, "%d shifts would replace earlier ones, of which %d punches would be voided\n", r.overlaps, r.stale.count())
		return nil
	}
	return in.supersede(ctx, before, &r)
}

// show prints what was found for one employee, and adds it to r.
func (in *punchImport) show(r *replacement, found undo.Comparison) {
	for _, o := range found.Overlaps {
		r.overlaps++
		if in.each || r.overlaps <= table.MaxRefused {
			fmt.Fprintf(in.out, "line %d: %s\n  imported: %s\n  file:     %s\n", o.Line, o.Employee, outlineShift(o.Before), outlineShift(o.After))
		}
	}
	for _, line := range found.BesideLive {
		r.besideLive++
		if r.besideLive <= table.MaxRefused {
			fmt.Fprintf(os.Stderr, "warning: line %d overlaps punches from a device or another source, which are never replaced; check that day\n", line)
		}
	}
	r.unlabelled += found.Unlabelled
	for i := range found.Stale {
		r.stale.add(&found.Stale[i])
	}
}

func outlineShift(punches []undo.Stored) string {
	if len(punches) == 0 {
		return "not work"
	}
	parts := make([]string, len(punches))
	layout := "2006-01-02 15:04"
	for i, p := range punches {
		parts[i] = p.At.Format(layout) + " " + string(p.Kind)
		layout = "15:04"
		if p.Job != "" {
			parts[i] += " as " + p.Job
		}
		if site := sitesource.Site(p.Source); site != "" {
			parts[i] += " at " + site
		}
	}
	return strings.Join(parts, ", ")
}

func (in *punchImport) supersede(ctx context.Context, before *earlier, r *replacement) error {
	for _, p := range r.stale.all() {
		outcome, err := before.apply(ctx, before.Supersede(&p))
		if err != nil {
			return unfinished(fmt.Sprintf("--replace stopped at line %d, before it recorded the new punches", p.Line), err)
		}
		if outcome == correctionWaits {
			in.undecided++
		}
	}
	fmt.Fprintf(in.out, "%d shifts replace earlier ones, of which %d punches were voided\n", r.overlaps, r.stale.count()-in.undecided)
	return r.stale.err
}
