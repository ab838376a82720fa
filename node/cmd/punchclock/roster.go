package main

import (
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/movein"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// employeeCommand is `punchclock employee`.
type employeeCommand struct {
	Import employeeImport `cmd:"" help:"Import employees from a CSV file or workbook with the columns employee and name, and optionally team, zone, active_from, active_to, pin, email, site, jobs, site_from, flexitime_balance and flexitime_from. A column that the file lacks stays as it is."`
	Export employeeExport `cmd:"" help:"Print all that a company has stored about an employee, a line of JSON for each row."`
	Erase  employeeErase  `cmd:"" help:"Erase an employee who has left. Only totals stay, under a pseudonym. It cannot be undone. Run it as punchclock_migrator."`
}

// badgeCommand is `punchclock badge`.
type badgeCommand struct {
	Import badgeImport `cmd:"" help:"Import badges, such as cards and terminal user numbers, from a CSV file or workbook with the columns badge and employee, and optionally from, to and remove."`
}

// scheduleCommand is `punchclock schedule`.
type scheduleCommand struct {
	Import scheduleImport `cmd:"" help:"Import versions of schedules from a JSON file: one schedule, or a list of them."`
	Assign scheduleAssign `cmd:"" help:"Assign employees to schedules from a CSV file or workbook with the columns employee, schedule and from, and optionally remove and roster, which names the planning system that a row comes from. An empty schedule ends the previous assignment."`
}

// holidayCommand is `punchclock holiday`.
type holidayCommand struct {
	Import holidayImport `cmd:"" help:"Import holidays from an iCalendar file, or a CSV file or workbook with the columns calendar, date and name, and optionally part and remove."`

	AddCountry holidayCountry   `cmd:"" help:"Add the public holidays of a country or subdivision for a year."`
	Countries  holidayCountries `cmd:"" help:"List the codes that add-country knows."`
}

// absenceCommand is `punchclock absence`.
type absenceCommand struct {
	Import absenceImport `cmd:"" help:"Import leave, sickness and travel from a CSV file or workbook with the columns employee, kind, and date or from and to, and optionally part, hours, id and remove."`
}

// rostering holds the flags of the commands that change a roster.
type rostering struct {
	acting
	Rebuild bool `help:"Accept rules and time zones that affect days before today, and recalculate those days."`
}

// rosterImport holds the flags of the imports of files.
type rosterImport struct {
	rostering
	importFlags
	File    *os.File `arg:"" help:"File, - for standard input."`
	Company string   `help:"Company's id." required:""`

	calendar string
}

type (
	employeeImport struct{ rosterImport }
	badgeImport    struct{ rosterImport }
	scheduleAssign struct{ rosterImport }
	holidayImport  struct {
		rosterImport
		Calendar string `help:"Calendar for the holidays whose rows name no calendar. The default is the one in the company's settings."`
	}
	absenceImport  struct{ rosterImport }
	scheduleImport struct{ rosterImport }
)

// Run implements the command.
func (c *employeeImport) Run(ctx context.Context, out io.Writer) error {
	return c.read(ctx, out, roster.Employees)
}

// Run implements the command.
func (c *badgeImport) Run(ctx context.Context, out io.Writer) error {
	return c.read(ctx, out, roster.Badges)
}

// Run implements the command.
func (c *scheduleAssign) Run(ctx context.Context, out io.Writer) error {
	return c.read(ctx, out, roster.Assignments)
}

// Run implements the command.
func (c *holidayImport) Run(ctx context.Context, out io.Writer) error {
	c.calendar = c.Calendar
	return c.read(ctx, out, roster.Holidays)
}

// Run implements the command.
func (c *absenceImport) Run(ctx context.Context, out io.Writer) error {
	return c.read(ctx, out, roster.Absences)
}

// Run implements the command.
func (c *scheduleImport) Run(ctx context.Context, out io.Writer) error {
	return c.read(ctx, out, roster.Schedules)
}

// read imports the file.
func (c *rosterImport) read(ctx context.Context, out io.Writer, kind roster.Kind) error {
	defer c.File.Close() //nolint:errcheck // it was only read
	options, err := c.options()
	if err != nil {
		return err
	}
	return c.save(ctx, out, roster.Change{Company: c.Company, DryRun: c.DryRun}, func(ctx context.Context, in rosterfile.Import) (rosterfile.Result, error) {
		if _, table := rosterfile.Columns[kind]; !table {
			in.Answers = c.Answer
			return readRules(ctx, in, kind, c.File)
		}
		// A file at the size limits keeps over 200 MB alive. Without a memory limit, the garbage collector would let the
		// heap grow to twice that.
		if os.Getenv("GOMEMLIMIT") == "" {
			defer debug.SetMemoryLimit(debug.SetMemoryLimit(importMemory))
		}
		bar := importBar(c.File, string(kind))
		defer bar.Finish() //nolint:errcheck // a bar that cannot be drawn is no error of the import
		in.Progress = func(n int64) { _ = bar.Set64(n) }
		result, err := in.File(ctx, kind, c.File, rosterfile.FileOptions{Options: options, Calendar: c.calendar})
		if kind == roster.Employees && movein.HasBalances(result.Report, err) {
			fmt.Fprintln(os.Stderr, "the file seems to have balances of leave; import those with: punchclock balance import")
		}
		return result, err
	})
}

// importMemory is the soft memory limit during an import. It keeps the whole process below 300 MB.
const importMemory = 240 << 20

// save runs an import and prints what happened to each entry.
func (c *rostering) save(
	ctx context.Context, out io.Writer, how roster.Change, read func(context.Context, rosterfile.Import) (rosterfile.Result, error),
) error {
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	how.Rebuild = c.Rebuild
	in, err := rosterfile.Begin(ctx, db, change.Request{Change: how, By: c.actor()}, time.Now())
	if err != nil {
		return err
	}
	preview := previewOf(ctx, db, in)
	result, err := read(ctx, in)
	if err != nil && result.Read == 0 {
		return err
	}

	(&importFlags{DryRun: how.DryRun}).printReport(out, result.Report)
	for _, planned := range result.Planned {
		fmt.Fprintln(out, planned)
	}
	for _, refused := range slices.Concat(result.Skipped, result.Refused) {
		if !table.IsHeld(refused) {
			fmt.Fprintln(os.Stderr, refused)
		}
	}
	printFindings(&result.Findings, result.Unit)
	if err == nil {
		err = preview(out)
	}
	fmt.Fprintln(out, &result)
	switch {
	case err != nil:
		return err
	case result.Held > 0:
		return errHeld
	case len(result.Refused) > 0:
		return errBadLines
	}
	return nil
}

// maxRules bounds a file of schedules in bytes: a thousand schedules of the usual size.
const maxRules = 1 << 20

// readRules imports schedules or settings.
func readRules(ctx context.Context, in rosterfile.Import, kind roster.Kind, file io.Reader) (rosterfile.Result, error) {
	text, err := io.ReadAll(io.LimitReader(file, maxRules+1))
	if err == nil && len(text) > maxRules {
		err = punch.Errorf(punch.TooLarge, "the file must have at most %d bytes", maxRules)
	}
	if err != nil {
		return rosterfile.Result{}, err
	}
	return in.JSON(ctx, kind, text)
}

// settingsCommand is `punchclock company settings`.
type settingsCommand struct {
	rostering
	Company string   `arg:"" help:"Company's id."`
	File    *os.File `arg:"" optional:"" help:"JSON file with a new version of the settings, - for standard input. Without it, the command prints all versions."`
	DryRun  bool     `help:"Show what would change, and store nothing."`
	Answer  []string `help:"Answer a doubt, as in --answer unknown_calendar=keep." placeholder:"CODE=ANSWER" sep:"none"`
}

// Run implements the command.
func (c *settingsCommand) Run(ctx context.Context, out io.Writer) error {
	if c.File != nil {
		defer c.File.Close() //nolint:errcheck // it was only read
		return c.save(ctx, out, roster.Change{Company: c.Company, DryRun: c.DryRun}, func(ctx context.Context, in rosterfile.Import) (rosterfile.Result, error) {
			in.Answers = c.Answer
			return readRules(ctx, in, roster.Settings, c.File)
		})
	}
	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	list, err := db.Settings(ctx, c.Company)
	if err != nil {
		return err
	}
	document, err := json.Marshal(list, jsontext.Multiline(true))
	if err != nil {
		return err
	}
	_, err = out.Write(usertext.EscapeJSON(document))
	return err
}
