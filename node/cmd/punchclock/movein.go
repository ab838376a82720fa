package main

import (
	"context"
	"fmt"
	"io"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/imports/movein"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
)

// rotaCommand is `punchclock rota`.
type rotaCommand struct {
	Import rotaImport `cmd:"" help:"Import shifts from a CSV file or workbook with people down and dates across, or with the columns employee, date, start_time and end_time. They become drafts if the company plans in drafts."`
}

// balanceCommand is `punchclock balance`.
type balanceCommand struct {
	Import balanceImport `cmd:"" help:"Import opening balances of leave from a CSV file or workbook with the columns employee and balance, and optionally kind, allowance, carried, expires, unit and date."`
}

// wagesCommand is `punchclock wages`.
type wagesCommand struct {
	Import wagesImport `cmd:"" help:"Import wage rates from a CSV file or workbook with the columns employee and hourly or salary, and optionally per, job and from."`
}

type wagesImport struct {
	rosterImport
	Date attendance.Date `help:"First date of the rates whose rows have none. A person's first rate needs no date." placeholder:"YYYY-MM-DD"`
}

type rotaImport struct {
	rosterImport
	Date attendance.Date `help:"First date of the rota. Needed only if its headings are weekdays or have no year." placeholder:"YYYY-MM-DD"`
}

type balanceImport struct {
	rosterImport
	Date attendance.Date `help:"Date on which the balances apply. Needed unless the file has a column for it." placeholder:"YYYY-MM-DD"`
}

// Run implements the command.
func (c *rotaImport) Run(ctx context.Context, out io.Writer) error {
	result, err := c.moveIn(ctx, out, c.Date, (*movein.Import).Shifts)
	switch result.SavedAs {
	case movein.Drafts:
		fmt.Fprintln(out, "imported shifts are drafts until a manager publishes their week")
	case movein.Published:
		fmt.Fprintln(out, "imported shifts are published at once, because the company does not plan in drafts")
	}
	return err
}

// Run implements the command.
func (c *balanceImport) Run(ctx context.Context, out io.Writer) error {
	_, err := c.moveIn(ctx, out, c.Date, (*movein.Import).Balances)
	return err
}

// Run implements the command.
func (c *wagesImport) Run(ctx context.Context, out io.Writer) error {
	_, err := c.moveIn(ctx, out, c.Date, (*movein.Import).Wages)
	return err
}

func (c *rosterImport) moveIn(ctx context.Context, out io.Writer, date attendance.Date, read movein.Method) (result rosterfile.Result, _ error) {
	defer c.File.Close() //nolint:errcheck // it was only read
	options, err := c.options()
	if err != nil {
		return result, err
	}
	err = c.save(ctx, out, roster.Change{Company: c.Company, DryRun: c.DryRun}, func(ctx context.Context, begun rosterfile.Import) (_ rosterfile.Result, err error) {
		in := &movein.Import{Roster: begun, Store: begun.Store.(*store.DB), Options: options, Date: date}
		result, err = read(in, ctx, c.File)
		return result, err
	})
	return result, err
}
