package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// checkCommand is `punchclock attendance check`.
type checkCommand struct {
	database
	Company []string `arg:"" optional:"" help:"Ids of the companies."`
	All     bool     `help:"Check all companies."`
	From    string   `help:"First work date. The default is each company's first stored date."`
	To      string   `help:"Last work date. The default is today in UTC."`
	Resume  string   `placeholder:"COMPANY[/EMPLOYEE]" help:"Continue an interrupted check with this company, after this employee. The check prints the value as it goes."`
	JSON    bool     `help:"Print JSON at the end, which also lists the days that differ without a change of hours."`
	sealChecks

	report     checkReport
	reached    string // the value of --resume that repeats nothing that has been printed
	progressAt time.Time
}

var errOtherDays = errors.New("some days are stored in another way than a rebuild gives them; days of the last minute may still be folded")

const (
	// checkChunk is how many employees are compared in one transaction. The company's folds wait for that transaction.
	checkChunk = 128
	// progressEvery keeps the log of a long command short.
	progressEvery = 5 * time.Second
)

// Validate runs before the command, so that these mistakes have the exit status of an invalid command line.
func (c *checkCommand) Validate() error {
	first, _, _ := strings.Cut(c.Resume, "/")
	switch {
	case c.All == (len(c.Company) > 0):
		return errors.New("name the companies to check, or add --all")
	case c.Resume != "" && c.JSON:
		return errors.New("--resume needs the text output, because --json prints nothing until the check has ended")
	case c.Resume != "" && !c.All && !slices.Contains(c.Company, first):
		return fmt.Errorf("--resume: %.64q is not among the companies", first)
	}
	return nil
}

// Run implements the command.
func (c *checkCommand) Run(ctx context.Context, out io.Writer) error {
	earliest := attendance.MinDate.String()
	from, to, err := workDates(cmp.Or(c.From, earliest), c.To)
	if err != nil {
		return err
	}
	if err := c.load(c.Company); err != nil {
		return err
	}

	ctx, db, done, err := c.beginFor(ctx, rebuildTimeout, 0)
	if err != nil {
		return err
	}
	defer done()
	companies, after, err := c.companies(ctx, db)
	if err != nil {
		return err
	}

	c.report = checkReport{out: out, asJSON: c.JSON}
	c.progressAt = time.Now()
	var unchecked []error
	for _, company := range companies {
		rebuild := fold.Rebuild{Company: company, From: from, To: to, After: after, Chunk: checkChunk, Clock: time.Now}
		after = ""
		switch err := c.checkCompany(ctx, db, rebuild); {
		case err == nil:
		case c.All && !c.JSON && ctx.Err() == nil:
			// A company that is moving or has wrong rules must not hide the others.
			// It is listed at once, because --resume will pass it.
			failure := fmt.Errorf("company %s was not checked to the end: %w", company, err)
			fmt.Fprintln(out, names.Printable(failure.Error()))
			unchecked = append(unchecked, failure)
		default:
			return errors.Join(append(unchecked, c.explain(company, err))...)
		}
	}
	return errors.Join(append(unchecked, c.conclude())...)
}

// companies returns the companies that are left to check, and the employee of the first one after whom to begin.
func (c *checkCommand) companies(ctx context.Context, db *store.DB) (companies []string, after string, _ error) {
	companies = c.Company
	if c.All {
		var err error
		if companies, err = companiesWithData(ctx, db); err != nil {
			return nil, "", err
		}
	}
	if c.Resume == "" {
		return companies, "", nil
	}
	first, after, _ := strings.Cut(c.Resume, "/")
	at := slices.Index(companies, first)
	if at < 0 {
		return nil, "", fmt.Errorf("--resume: there is no company %.64q", first)
	}
	return companies[at:], after, nil
}

// checkCompany compares one company's days, figures and seals, and prints what it finds after each chunk of employees.
func (c *checkCommand) checkCompany(ctx context.Context, db *store.DB, rebuild fold.Rebuild) error {
	company := rebuild.Company
	c.reach(company, rebuild.After)
	report, err := db.States(ctx, company)
	if err != nil {
		return err
	}
	if err := report.States.Check(state.Fold); err != nil {
		return err
	}
	home, err := db.Home(ctx, company)
	if err != nil {
		return err
	}
	rebuild.Home = home.Region
	seals := sealing.Check{Home: string(home.Region), Company: company, From: rebuild.From, To: rebuild.To}
	if c.From == "" {
		first, found, err := db.FirstDay(ctx, home.Region, company)
		if err != nil {
			return err
		}
		rebuild.From = rebuild.To
		if found {
			rebuild.From = min(first, rebuild.To)
		}
	}

	compared := fold.Comparison{Store: store.Present{DB: db}}
	rebuild.Progress = func(p fold.Progress) {
		c.report.addDays(compared.Days, compared.Differences)
		compared.Days = 0
		compared.Differences = nil
		c.reach(company, p.After)
	}
	if _, err := rebuild.Run(ctx, &compared); err != nil {
		return err
	}

	// The attendance report adds up figures that were copied from the days.
	wrong, err := db.WrongFigures(ctx, string(home.Region), company, rebuild.From, rebuild.To)
	if err != nil {
		return err
	}
	c.report.addWrongFigures(company, wrong)
	known := len(c.found.Findings)
	err = c.checkSeals(ctx, db, seals)
	c.report.addFindings(c.found.Findings[known:])
	return err
}

// reach notes how far the check has come, and says so now and then, because a check that is killed cannot say so itself.
func (c *checkCommand) reach(company, employee string) {
	c.reached = company
	if employee != "" {
		c.reached += "/" + employee
	}
	if !c.JSON && time.Since(c.progressAt) >= progressEvery {
		c.progressAt = time.Now()
		fmt.Fprintf(os.Stderr, "%d days compared so far; --resume %q would continue from here\n", c.report.days, c.reached)
	}
}

// explain adds to a company's failure how to go on.
func (c *checkCommand) explain(company string, err error) error {
	if c.JSON || c.report.days == 0 {
		return fmt.Errorf("company %s: %w", company, err)
	}
	return fmt.Errorf("company %s: %w; to go on, repeat the command with --resume %q", company, err, c.reached)
}

// conclude prints the totals, and returns an error if anything differs.
func (c *checkCommand) conclude() error {
	if err := c.report.end(cmp.Or(c.From, "the first stored date"), &c.sealChecks); err != nil {
		return err
	}
	if c.found.faults() > 0 {
		return errOtherSeals
	}
	if c.report.listed+c.report.others > 0 {
		return errOtherDays
	}
	return nil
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
