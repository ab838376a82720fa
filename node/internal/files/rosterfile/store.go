package rosterfile

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/roster"
)

// Store stores rosters. Each call is one transaction, which also notes the dates that must be folded again. The outcomes
// have the order of the entries. An error concerns the call as a whole.
type Store interface {
	SaveEmployees(ctx context.Context, c roster.Change, list []roster.Employee) ([]roster.Outcome, error)
	SaveBadges(ctx context.Context, c roster.Change, list []roster.Badge) ([]roster.Outcome, error)
	SaveAssignments(ctx context.Context, c roster.Change, list []roster.Assignment) ([]roster.Outcome, error)
	SaveHolidays(ctx context.Context, c roster.Change, list []roster.Holiday) ([]roster.Outcome, error)
	SaveAbsences(ctx context.Context, c roster.Change, list []roster.Absence) ([]roster.Outcome, error)
	SaveSchedules(ctx context.Context, c roster.Change, list []attendance.Schedule) ([]roster.Outcome, error)
	SaveSettings(ctx context.Context, c roster.Change, list []attendance.Settings) ([]roster.Outcome, error)
	// Settings returns all versions in their order, and the default ones for a company without any.
	Settings(ctx context.Context, company string) ([]attendance.Settings, error)
	// PINHashes returns the hashes of those employees that have one.
	PINHashes(ctx context.Context, company string, employees []string) (map[string]string, error)
}
