package main

import (
	"context"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// completeCommand is `punchclock attendance complete`.
type completeCommand struct {
	database
	ID   string `arg:"" name:"company" help:"Company's id."`
	Date string `arg:"" optional:"" help:"Work date. The default is today in the company's zone."`
}

// Run implements the command.
func (c *completeCommand) Run(ctx context.Context, out io.Writer) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	company, err := db.Company(ctx, c.ID)
	if err != nil {
		return err
	}
	rules, _, err := db.CompanyRules(ctx, company.HomeRegion, company.ID, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	now := time.Now()
	date := attendance.DateOf(now.UTC())
	if c.Date != "" {
		if date, err = attendance.ParseDate(c.Date); err != nil {
			return fmt.Errorf("date: %w", err)
		}
	}
	settings := rules.On(date)
	loc, err := zone.Load(settings.Zone)
	if err != nil {
		return err
	}
	if c.Date == "" {
		date = board.Today(now, settings, loc)
	}
	return printComplete(out, date, loc,
		board.Complete(rules.Sources, board.EndOf(date, settings, loc), now, time.Duration(settings.SilentAfterMinutes)*time.Minute))
}

// printComplete prints up to when a date is complete, and which sources are outstanding.
func printComplete(out io.Writer, date attendance.Date, loc *time.Location, c board.Completeness) error {
	show := func(t time.Time) string { return t.In(loc).Format(time.RFC3339) }
	switch {
	case c.Complete:
		fmt.Fprintf(out, "%s: complete\n", date)
	case len(c.Outstanding) == 0:
		fmt.Fprintf(out, "%s: complete until %s; nothing is outstanding\n", date, show(c.Until))
	case c.Apart.IsZero():
		fmt.Fprintf(out, "%s: complete until %s; every source is outstanding\n", date, show(c.Until))
	default:
		fmt.Fprintf(out, "%s: complete until %s, and until %s apart from the outstanding sources\n", date, show(c.Until), show(c.Apart))
	}
	if len(c.Outstanding) == 0 {
		return nil
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "SOURCE\tCOMPLETE UNTIL\tLAST CONTACT\tWAITING\tOLDEST")
	for i := range c.Outstanding {
		s := &c.Outstanding[i]
		oldest := "-"
		if s.Waiting > 0 {
			oldest = show(s.Oldest)
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%d\t%s\n", s.Name, show(s.CompleteUntil()), show(s.LastContact), s.Waiting, oldest)
	}
	return table.Flush()
}
