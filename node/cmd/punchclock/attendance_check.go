package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/timesheet"
)

// checkCommand is `punchclock attendance check`.
type checkCommand struct {
	database
	Company []string `arg:"" help:"Ids of the companies."`
	From    string   `help:"First work date." required:""`
	To      string   `help:"Last work date. The default is today in UTC."`
	JSON    bool     `help:"Print JSON, which also lists the days that differ without a change of hours."`
	sealChecks

	wrongFigures []timesheet.Difference
}

var errOtherDays = errors.New("some days are stored in another way than a rebuild gives them; days of the last minute may still be folded")

// checkChunk is how many employees are compared in one transaction. The company's folds wait for that transaction.
const checkChunk = 128

// Run implements the command.
func (c *checkCommand) Run(ctx context.Context, out io.Writer) error {
	from, to, err := workDates(c.From, c.To)
	if err != nil {
		return err
	}
	if err := c.load(c.Company); err != nil {
		return err
	}

	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()

	all := timesheet.Comparison{Store: crdb.Present{DB: db}}
	for _, company := range c.Company {
		home, err := db.Home(ctx, company)
		if err != nil {
			return fmt.Errorf("company %s: %w", company, err)
		}
		rebuild := timesheet.Rebuild{Home: home.Region, Company: company, From: from, To: to, Chunk: checkChunk, Clock: time.Now}
		if _, err = rebuild.Run(ctx, &all); err == nil {
			err = c.checkFigures(ctx, db, &rebuild)
		}
		if err == nil {
			err = c.checkSeals(ctx, db, sealing.Check{Home: string(home.Region), Company: company, From: from, To: to})
		}
		if err != nil {
			return fmt.Errorf("company %s: %w", company, err)
		}
	}

	if err := c.print(out, &all); err != nil {
		return err
	}
	if c.found.faults() > 0 {
		return errOtherSeals
	}
	if len(all.Differences)+len(c.wrongFigures) > 0 {
		return errOtherDays
	}
	return nil
}

// checkFigures compares the numbers that the attendance report adds up with the days that they were taken from.
func (c *checkCommand) checkFigures(ctx context.Context, db *crdb.DB, r *timesheet.Rebuild) error {
	wrong, err := store.Of(db).WrongFigures(ctx, string(r.Home), r.Company, r.From, r.To)
	for _, day := range wrong {
		c.wrongFigures = append(c.wrongFigures, timesheet.Difference{
			Company: r.Company, Employee: day.Employee, Date: day.Date,
			What: "the figures for the attendance report differ from the day; set the row's figures_revision to NULL",
		})
	}
	return err
}

// byHours separates the differences that change hours. Their descriptions list each change after a semicolon.
func byHours(all []timesheet.Difference) (changed, others []timesheet.Difference) {
	for _, d := range all {
		if strings.Contains(d.What, "; ") {
			changed = append(changed, d)
		} else {
			others = append(others, d)
		}
	}
	return changed, others
}

// print begins with the days whose hours change, because those are what payroll has to see.
func (c *checkCommand) print(out io.Writer, all *timesheet.Comparison) error {
	changed, others := byHours(all.Differences)
	listed := slices.Concat(changed, c.wrongFigures)
	if c.JSON {
		return json.MarshalWrite(out, struct {
			Days        int                    `json:"days"`
			Differences []timesheet.Difference `json:"differences"`
			Seals       sealFindings           `json:"seals,omitzero"`
		}{all.Days, slices.Concat(listed, others), c.found})
	}
	for _, d := range listed {
		fmt.Fprintf(out, "%s %s %s: %s\n", d.Company, d.Employee, d.Date, d.What)
	}
	if len(others) > 0 {
		fmt.Fprintf(out, "%d days differ without a change of hours; --json lists them\n", len(others))
	}
	c.printSeals(out)
	_, err := fmt.Fprintf(out, "%d days from %s compared with a rebuild, %d differ\n", all.Days, c.From, len(listed)+len(others))
	return err
}

// workDates reads --from and --to.
func workDates(first, last string) (from, to attendance.Date, err error) {
	if from, err = attendance.ParseDate(first); err != nil {
		return 0, 0, fmt.Errorf("--from: %w", err)
	}
	to = attendance.DateOf(time.Now().UTC())
	if last != "" {
		if to, err = attendance.ParseDate(last); err != nil {
			return 0, 0, fmt.Errorf("--to: %w", err)
		}
	}
	if from > to {
		return 0, 0, fmt.Errorf("--from: must not be after %s", to)
	}
	return from, to, nil
}
