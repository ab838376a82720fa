package store

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

type punchStore interface {
	// PunchDetails returns at least the punches whose ids are of the given days of each employee, with their sources and
	// jobs and in no order. It returns TooLarge if it finds more than limit.
	PunchDetails(ctx context.Context, home, company string, days map[string][]attendance.Date, limit int) ([]punch.Request, error)
}
