package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// sourceCommand is `punchclock source`.
type sourceCommand struct {
	List   listSourcesCommand  `cmd:"" help:"List the devices that report to a company, and the role and subject of the token that may report for each."`
	Assign assignSourceCommand `cmd:"" help:"Let another token report for a device, such as the token of a new gateway."`
	Retire retireSourceCommand `cmd:"" help:"Stop waiting for the punches of a device that is gone. Its stored punches stay. If it ever reports again, it is no longer retired."`
}

type listSourcesCommand struct {
	database
	Company string `arg:"" help:"Company's id."`
}

// Run implements the command.
func (c *listSourcesCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.Company(ctx, c.Company)
	if err != nil {
		return err
	}
	rules, _, err := db.CompanyRules(ctx, company.HomeRegion, company.ID, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	bound, err := db.SourceReporters(ctx, company.HomeRegion, company.ID)
	if err != nil {
		return err
	}
	w := tabwriter.NewWriter(out, 0, 4, 2, ' ', 0)
	fmt.Fprintln(w, "SOURCE\tROLE\tSUBJECT\tLAST CONTACT\tWAITING")
	for _, s := range rules.Sources {
		by := bound[s.Name]
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%d\n", s.Name, cmp.Or(by.Role, "-"), names.Printable(cmp.Or(by.Name, "-")),
			s.LastContact.UTC().Format(time.RFC3339), s.Waiting)
	}
	return w.Flush()
}

// namedSource holds the arguments of a command that changes a source.
type namedSource struct {
	privacy
	Company string `arg:"" help:"Company's id."`
	Source  string `arg:"" help:"Name of the device, as in the source of its punches."`
}

type assignSourceCommand struct {
	namedSource
	Subject string `arg:"" help:"Subject of the token that reports from now on."`
	Role    string `help:"Role of that token: kiosk, manager or operator." enum:"kiosk,manager,operator" default:"kiosk"`
}

// maxSubject is the longest subject of a token, in bytes.
const maxSubject = 255

// Run implements the command.
func (c *assignSourceCommand) Run(ctx context.Context, out io.Writer) error {
	if c.Subject == "" || len(c.Subject) > maxSubject {
		return fmt.Errorf("subject: must have 1 to %d bytes, has %d", maxSubject, len(c.Subject))
	}
	return c.run(ctx, func(ctx context.Context, db *store.DB) error {
		err := db.AssignSource(ctx, c.actor(), c.Company, c.Source, board.Actor{Name: c.Subject, Role: c.Role})
		if err == nil {
			fmt.Fprintf(out, "%s %q now reports for %s\n", c.Role, c.Subject, c.Source)
		}
		return err
	})
}

type retireSourceCommand struct {
	namedSource
	DiscardWaiting bool `help:"Retire the device although it has reported punches that never arrived."`
}

// Run implements the command.
func (c *retireSourceCommand) Run(ctx context.Context, out io.Writer) error {
	return c.run(ctx, func(ctx context.Context, db *store.DB) error {
		err := db.RetireSource(ctx, c.actor(), c.Company, c.Source, c.DiscardWaiting)
		if err == nil {
			fmt.Fprintf(out, "no date waits for %s any longer\n", c.Source)
		}
		return err
	})
}
