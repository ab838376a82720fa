package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/region"
)

// explainCommand is `punchclock attendance explain`.
type explainCommand struct {
	database
	Company  string `arg:"" help:"Company's id."`
	Employee string `arg:"" help:"Employee's id."`
	Date     string `arg:"" help:"Work date, such as 2026-11-28."`
	JSON     bool   `help:"Print JSON."`
}

// Run implements the command.
func (c *explainCommand) Run(ctx context.Context, out io.Writer) error {
	date, err := attendance.ParseDate(c.Date)
	if err != nil {
		return fmt.Errorf("date: %w", err)
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	home, err := db.Home(ctx, c.Company)
	if err != nil {
		return err
	}
	sheet, err := db.Sheet(ctx, home.Region, c.Company, fold.Span{Employee: c.Employee, From: date, To: date})
	if err != nil {
		return err
	}
	explanation, err := fold.Explain(&sheet, date, time.Now())
	if err != nil {
		return err
	}
	if c.JSON {
		return printJSON(out, explanation)
	}
	_, err = io.WriteString(out, explanation.String())
	return err
}

// rebuildCommand is `punchclock attendance rebuild`.
type rebuildCommand struct {
	database
	Company string `arg:"" help:"Company's id."`
	From    string `help:"First work date." required:""`
	To      string `help:"Last work date. The default is today in UTC."`
	After   string `help:"Skip the employees up to this id. An interrupted rebuild prints the id from which to resume."`
}

// rebuildTimeout stops a rebuild or a check that was left running and forgotten. A year of 100,000 employees takes some hours.
const rebuildTimeout = 24 * time.Hour

// rebuildChunk returns the most employees that one transaction folds: from 512 for a single date down to 32 for four weeks or
// more. Short ranges get larger chunks because a transaction's own statements cost CockroachDB as much as folding 50
// days. The company's punches never wait for a fold, but its corrections do.
func rebuildChunk(from, to attendance.Date) int { return min(512, max(32, 32*28/int(to-from+1))) }

// Run implements the command.
func (c *rebuildCommand) Run(ctx context.Context, out io.Writer) error {
	from, to, err := workDates(c.From, c.To)
	if err != nil {
		return err
	}

	ctx, db, done, err := c.beginFor(ctx, rebuildTimeout, 1)
	if err != nil {
		return err
	}
	defer done()
	home, err := db.Home(ctx, c.Company)
	if err != nil {
		return err
	}
	if err := db.AuditRebuild(ctx, c.actor(), c.Company, from, to); err != nil {
		return err
	}

	next := time.Now()
	progress, err := fold.Rebuild{
		Home: home.Region, Company: c.Company, From: from, To: to, After: c.After, Chunk: rebuildChunk(from, to), Clock: time.Now,
		Pause: func(ctx context.Context, took time.Duration) error { return giveWay(ctx, db, home.Region, took) },
		Progress: func(p fold.Progress) {
			if time.Now().After(next) {
				next = time.Now().Add(progressEvery)
				fmt.Fprintf(os.Stderr, "%d employees, %d days changed, %d adjustments\n", p.Employees, p.Days, p.Adjustments)
			}
		},
	}.Run(ctx, store.Present{DB: db})
	if err != nil {
		again := ""
		if progress.After != "" {
			again = fmt.Sprintf("; to go on, run the same command with --after %q", progress.After)
		}
		return errors.Join(fmt.Errorf("rebuilt %d employees%s", progress.Employees, again), err)
	}
	_, err = fmt.Fprintf(out, "company %s from %s to %s: %d employees, %d days changed, %d adjustments\n", c.Company, from, to,
		progress.Employees, progress.Days, progress.Adjustments)
	return err
}

// levelInterval is how often a paused rebuild checks whether the region is still degraded.
const levelInterval = time.Second

// longestPause bounds the pause after a transaction. A transaction that takes longer than this has been waiting rather
// than working, for example for a failover.
const longestPause = 5 * time.Second

// giveWay throttles a rebuild by pausing for as long as the last transaction took, up to longestPause. It then keeps
// waiting for as long as an operator has degraded the region to a level that stops background work.
func giveWay(ctx context.Context, db *store.DB, home region.Name, took time.Duration) error {
	pause := min(took, longestPause)
	for {
		if !routine.Sleep(ctx, pause) {
			return ctx.Err()
		}
		list, err := db.Switches(ctx)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(list, func(s region.Switch) bool {
			return s.Kind == region.Degradation && s.Region == home && s.LevelAt(time.Now()) >= region.NoBackground
		}) {
			return nil
		}
		pause = levelInterval
	}
}
