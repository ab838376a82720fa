package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/region"
)

// rezoneCommand is `punchclock punches rezone`.
type rezoneCommand struct {
	database
	Company string   `arg:"" help:"Company's id."`
	From    string   `help:"First date of the punches." required:""`
	To      string   `help:"Last date of the punches. The default is today in UTC."`
	Source  []string `help:"Only the punches of these sources, as the list names them." placeholder:"NAME"`
	Move    bool     `help:"Move the listed punches to the local times of their files, as audited corrections. Needs the database account of the nodes."`
}

// rezonePage is how many employees are listed at once.
const rezonePage = 500

// Run implements the command.
func (c *rezoneCommand) Run(ctx context.Context, out io.Writer) error {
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

	found := 0
	for after := ""; ; {
		employees, err := db.Folded(ctx, home.Region, c.Company, after, rezonePage)
		if err != nil {
			return err
		}
		if len(employees) == 0 {
			break
		}
		for _, employee := range employees {
			n, err := c.rezone(ctx, out, db, home.Region, fold.Span{Employee: employee, From: from, To: to})
			if err != nil {
				return fmt.Errorf("employee %s: %w", employee, err)
			}
			found += n
		}
		after = employees[len(employees)-1]
	}
	switch {
	case found == 0:
		_, err = fmt.Fprintln(out, "no punch is off")
	case c.Move:
		_, err = fmt.Fprintf(out, "%d punches were moved\n", found)
	default:
		_, err = fmt.Fprintf(out, "%d punches are off; add --move to correct them\n", found)
	}
	return err
}

// rezone lists one employee's misplaced punches, moves them if that is asked for, and returns their number.
func (c *rezoneCommand) rezone(ctx context.Context, out io.Writer, db *store.DB, home region.Name, span fold.Span) (int, error) {
	sheet, err := db.Sheet(ctx, home, c.Company, span)
	if err != nil || len(sheet.Rows) == 0 {
		return 0, err
	}
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return 0, err
	}
	moves, err := rezone.Find(sheet.Rows[0].Timeline, rules, time.Now())
	if err != nil {
		return 0, err
	}
	moves = slices.DeleteFunc(moves, func(m rezone.Move) bool { return len(c.Source) > 0 && !slices.Contains(c.Source, m.Source) })
	for _, m := range moves {
		if c.Move {
			request := &change.Request{Company: c.Company, By: c.actor(), Home: home}
			if _, err := db.Apply(ctx, request, change.Correction{Employee: span.Employee, Correction: m.Correction()}); err != nil {
				return 0, fmt.Errorf("%w (--move needs the database account of the nodes)", err)
			}
		}
		fmt.Fprintf(out, "%s  %s  %s  %s instead of %s  source %s, table %s\n", span.Employee, m.ID, m.Kind,
			m.At.In(m.To.Location()).Format(time.DateTime), m.To.Format(time.DateTime), names.Printable(m.Source), m.Table)
	}
	return len(moves), nil
}
