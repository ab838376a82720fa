package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/days/refold"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

// sweepStore is all that a timesheet.Folder asks of its store.
type sweepStore interface {
	timesheet.Store
	Done(ctx context.Context, home region.Name, rows []timesheet.Pending) error
	Periods(ctx context.Context, home region.Name, company string) ([]timesheet.Period, error)
	// RefoldProgress adds up the stored positions of all companies of the homes. It may be some seconds old.
	RefoldProgress(ctx context.Context, homes []region.Name) (refold.Progress, error)
}
