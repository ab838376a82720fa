package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/region"
)

// rezoneCommand is `punchclock punches rezone`.
type rezoneCommand struct {
	database
	Company string   `arg:"" help:"Company's id."`
	From    string   `help:"First work date of the punches." required:""`
	To      string   `help:"Last work date of the punches. The default is today in UTC."`
	Source  []string `help:"Only the punches of these sources, as the list names them." placeholder:"NAME"`
	Move    bool     `help:"Move the listed punches to the local times of their files, as audited corrections. Needs the database account of the nodes."`
}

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
	for step, err := range db.RezoneSteps(ctx, string(home.Region), c.Company, from, to) {
		if err != nil {
			return err
		}
		list, err := c.rezone(ctx, db, home.Region, change.Rezone{Step: step, Sources: c.Source})
		if err != nil {
			return err
		}
		for i := range list {
			m := &list[i]
			fmt.Fprintf(out, "%s  %s  %s  %s instead of %s  source %s, table %s\n", m.Employee, m.ID, m.Kind,
				m.At.In(m.To.Location()).Format(time.DateTime), m.To.Format(time.DateTime), names.Printable(m.Source), m.Table)
		}
		found += len(list)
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

// rezone returns the misplaced punches of one step, and moves them if that is asked for.
func (c *rezoneCommand) rezone(ctx context.Context, db *store.DB, home region.Name, move change.Rezone) ([]rezone.Misplaced, error) {
	if !c.Move {
		list, err := db.Misplaced(ctx, string(home), c.Company, move.Step)
		return slices.DeleteFunc(list, func(m rezone.Misplaced) bool { return !move.Covers(&m) }), err
	}
	plan, err := db.Apply(ctx, &change.Request{Company: c.Company, By: c.actor(), Home: home}, move)
	if err != nil {
		return nil, fmt.Errorf("%w (--move needs the database account of the nodes)", err)
	}
	return plan.Rezoned.Decided, nil
}
