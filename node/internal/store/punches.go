package store

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/files/undo"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/region"
)

type punchStore interface {
	// PunchDetails returns at least the punches whose ids are of the given days of each employee, with their sources and
	// jobs and in no order. It returns TooLarge if it finds more than limit.
	PunchDetails(ctx context.Context, home, company string, days map[string][]attendance.Date, limit int) ([]punch.Request, error)
	Holders(ctx context.Context, home region.Name, badges []timesheet.Badge) ([]timesheet.Holding, error)

	Imports(ctx context.Context, home string, q ImportQuery) ([]*undo.Record, error)
	ImportsOf(ctx context.Context, home, company string, employees, imports []string) ([]*undo.Record, error)
	SaveImports(ctx context.Context, home, company string, put, gone []*undo.Record) error
}

// ImportQuery asks for a page of the records of imports that have punches in a range of dates, ordered by employee and import.
type ImportQuery struct {
	Company                    string
	From, To                   attendance.Date
	AfterEmployee, AfterImport string
	// Near shortens each record to the query's dates.
	Near bool
	// MaxIDs ends the page once its records have this many ids.
	MaxIDs int
	Limit  int
}
