package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
)

// reviewsCommand is `punchclock company reviews`.
type reviewsCommand struct{ database }

// Run implements the command.
func (c *reviewsCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	overview, err := db.StatesOverview(ctx, true)
	if err != nil {
		return err
	}
	var failed []error
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "COMPANY\tRESTORED\tWAITING\tOWNERS WHO HAVE NOT REVIEWED")
	for _, company := range overview.Restored {
		report, err := db.States(ctx, company)
		if err != nil {
			failed = append(failed, fmt.Errorf("company %s: %w", company, err))
		} else if len(report.Awaited) > 0 {
			fmt.Fprintf(w, "%s\t%s\t%s\t%s\n", company, timeOrDash(report.RestoredAt), heldBy(&report), awaitedOwners(&report))
		}
	}
	return errors.Join(append(failed, w.Flush())...)
}

func heldBy(report *state.Report) string {
	if report.States.Has(state.Released) {
		return "deleting"
	}
	return "webhooks, deleting"
}

func awaitedOwners(report *state.Report) string {
	var list []string
	for _, owner := range report.Awaited {
		list = append(list, usertext.Line(fmt.Sprintf("%s (%s)", owner.Name, owner.Employee)))
	}
	return strings.Join(list, ", ")
}

// releaseCommand is `punchclock company release`.
type releaseCommand struct {
	acting
	Companies []string `arg:"" optional:"" name:"company" help:"Companies' ids."`
	All       bool     `help:"Release the webhooks, API keys and inspectors' links of all restored companies."`
	Deleting  bool     `help:"End the company's whole wait, so that its retention and erasures go on too. Check its retention first, because the restore may have brought back a shorter one. It takes exactly one company."`
}

// Validate checks the command line.
func (c *releaseCommand) Validate() error {
	switch {
	case c.Deleting && (c.All || len(c.Companies) != 1):
		return errors.New("--deleting takes exactly one company, because deleted records do not come back")
	case c.All == (len(c.Companies) > 0):
		return errors.New("name some companies, or give --all, but not both")
	}
	return nil
}

// Run implements the command.
func (c *releaseCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	companies := c.Companies
	if c.All {
		overview, err := db.StatesOverview(ctx, true)
		if err != nil {
			return err
		}
		companies = overview.Restored
	}
	release := db.ReleaseWebhooks
	what := "webhooks, keys and links"
	if c.Deleting {
		release = db.EndWait
		what = "webhooks, keys, links and the deleting"
	}

	var failed []error
	released := 0
	for _, company := range companies {
		if changed, err := release(ctx, c.actor(), company); err != nil {
			failed = append(failed, fmt.Errorf("company %s: %w", company, err))
		} else if changed {
			released++
		}
	}
	fmt.Fprintf(out, "released the %s of %d companies; %d did not wait for that\n", what, released, len(companies)-released-len(failed))
	restored, err := db.RestoredAt(ctx)
	if restored != "" {
		fmt.Fprintln(out, "all companies still wait for `punchclock company complete`")
	}
	return errors.Join(append(failed, err)...)
}
