package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"

	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/punchfile"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/sitesource"
)

// compare compares a file with earlier imports before anything is sent, and prints what it finds. The plan is nil if the file
// has not been compared: a terminal's file must be imported even while the service serves no reads, and a kiosk's token may
// add punches without reading any.
func (in *punchImport) compare(ctx context.Context, f *punchfile.File) (*punchfile.Plan, error) {
	if in.mode == undo.Add && !f.IsTimecard() && !in.dryRun {
		return nil, nil
	}
	plan, err := f.Compare(ctx, in.service, in.show)
	if err == nil {
		in.showLacking(plan)
		return plan, nil
	}

	plan.Close()
	switch {
	case in.mode == undo.Undo:
		return nil, unfinished("nothing was taken back", err)
	case in.mode == undo.Add && (errors.Is(err, errForbidden) || (in.dryRun && errors.Is(err, errNoReads))):
		fmt.Fprintf(os.Stderr, "warning: the file is not compared with earlier imports, so a corrected row is added to the old one: %v\n", err)
		return nil, nil
	}
	return nil, unfinished("nothing was changed, because the file could not be compared with earlier imports", err)
}

// show prints what was found for one employee.
func (in *punchImport) show(found undo.Comparison) {
	for _, o := range found.Overlaps {
		in.overlaps++
		if in.each || in.overlaps <= table.MaxRefused {
			fmt.Fprintf(in.out, "line %d: %s\n  imported: %s\n  file:     %s\n", o.Line, o.Employee, outlineShift(o.Before)+andMore(o.MoreBefore), outlineShift(o.After))
		}
		if o.LosesCorrection {
			fmt.Fprintf(os.Stderr, "warning: line %d replaces a punch that a manager has corrected, so that correction is lost with it\n", o.Line)
		}
	}
	for _, line := range found.BesideLive {
		in.besideLive++
		if in.besideLive <= table.MaxRefused {
			fmt.Fprintf(os.Stderr, "warning: line %d overlaps punches from a device, a manager or another source, which are never replaced; check that day\n", line)
		}
	}
}

func (in *punchImport) showLacking(plan *punchfile.Plan) {
	if plan.Unlabelled > 0 {
		fmt.Fprintf(os.Stderr, "warning: %d shifts were imported earlier without their job or site; --replace corrects that\n", plan.Unlabelled)
	}
	if len(plan.Lacking) == 0 {
		return
	}
	fmt.Fprintf(os.Stderr, "warning: %d shifts were imported earlier for the file's dates, and are not in the file. They still count, "+
		"so void those that have moved or were deleted:\n", len(plan.Lacking)+plan.MoreLacking)
	for _, s := range plan.Lacking {
		fmt.Fprintf(os.Stderr, "  %s: %s\n", s.Employee, outlineShift(s.Punches))
	}
}

func andMore(punches int) string {
	if punches == 0 {
		return ""
	}
	return fmt.Sprintf(", and %d more", punches)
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
		if !p.Corrected.IsZero() {
			parts[i] += " (corrected by a manager to " + p.Corrected.Format(layout) + ")"
		}
	}
	return strings.Join(parts, ", ")
}

// showEffect prints the warnings about a file's rows, whose totals it compares with what they will pay. In a dry run it also prints
// that effect. plan is nil if the file has not been compared.
func (in *punchImport) showEffect(ctx context.Context, f *punchfile.File, plan *punchfile.Plan) {
	impact := new(effect.Impact)
	var err error
	previews := plan != nil && !plan.Stops() && !f.IsEmpty() && (in.dryRun || f.StatesTotals())
	if previews {
		impact, err = in.effectOf(ctx, plan)
	}
	f.CompareTotals(impact.Paid)
	if f.Report != nil {
		for _, note := range f.Report.WarningNotes() {
			fmt.Fprintln(in.out, note)
		}
	}
	switch {
	case !previews || !in.dryRun:
	case err != nil:
		fmt.Fprintf(os.Stderr, "warning: the effect on people's hours cannot be shown: %v\n", err)
	default:
		fmt.Fprintln(in.out, impact)
	}
}

// effectOf returns what a plan would do to people's hours. The node folds the days, some people in each request.
func (in *punchImport) effectOf(ctx context.Context, plan *punchfile.Plan) (*effect.Impact, error) {
	total := effect.Impact{Exact: true}
	var proposal punchfile.Proposal
	send := func() error {
		var part effect.Impact
		err := in.api.Call(ctx, http.MethodPost, "/v1/imports/impact", proposal, &part)
		total.Add(&part)
		proposal = punchfile.Proposal{}
		return err
	}

	var err error
	people := 0
	for share := range plan.Shares() {
		size := len(share.Punches) + len(share.Corrections)
		if people == effect.MaxPeople || size > punchfile.MaxProposed {
			total.Exact = false
			continue
		}
		if proposal.Size()+size > punchfile.MaxProposed {
			if err = send(); err != nil {
				break
			}
		}
		proposal.Add(&share)
		people++
	}
	if err == nil {
		err = send()
	}
	return &total, err
}

// keepRecords stores what the import is about to do, so that --undo can tell its punches from those of other imports.
func (in *punchImport) keepRecords(ctx context.Context, plan *punchfile.Plan) error {
	var body struct {
		Records []undo.Record `json:"records"`
	}
	send := func() error {
		ctx, cancel := context.WithTimeout(ctx, probeTimeout)
		defer cancel()
		return in.api.Call(ctx, http.MethodPost, "/v1/imports", body, nil)
	}

	var err error
	for body.Records = range punchfile.Batches(plan.Records()) {
		if err = send(); err != nil {
			break
		}
	}
	switch {
	case err == nil, isForbidden(err):
		return nil // a kiosk may keep no records
	case in.mode != undo.Add:
		return unfinished("no punch was changed, because the record of the import could not be stored", err)
	}
	fmt.Fprintf(os.Stderr, "warning: the import is not remembered, so --undo would take back all punches of this file: %v\n", err)
	return nil
}
