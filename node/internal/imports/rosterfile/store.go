package rosterfile

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Store is the database as an import needs it.
type Store interface {
	// Apply decides and stores a change in one transaction. The plan's outcomes have the order of the entries.
	Apply(ctx context.Context, r *change.Request, c change.Change) (*change.Plan, error)
	// Settings returns all versions in their order, and the default ones for a company without any.
	Settings(ctx context.Context, company string) ([]attendance.Settings, error)
	// PINHashes returns the hashes of those employees that have one.
	PINHashes(ctx context.Context, company string, employees []string) (map[string]string, error)
	// RosterNames returns the ids of Employees, the names of Schedules, the calendars that have Holidays, or, for
	// Settings, the calendars that settings, sites and schedules use. If among is not empty, only those names are looked for.
	RosterNames(ctx context.Context, company string, kind roster.Kind, among ...string) ([]string, error)
	// Everyone returns the names that an import's cells may refer to.
	Everyone(ctx context.Context, company string) (*names.Index, error)
	// LeaveKinds returns the kinds of absence that the company has set up.
	LeaveKinds(ctx context.Context, company string) ([]string, error)
	// UsedKinds returns the kinds that occur in the company's stored absences.
	UsedKinds(ctx context.Context, company string) ([]string, error)
	// ImportAnswers returns the answers that earlier imports have remembered.
	ImportAnswers(ctx context.Context, company string) ([]table.Answer, error)
	// WithLastDay returns the employees whose latest employment has an end.
	WithLastDay(ctx context.Context, company string) ([]string, error)
	// LeaveDays returns the working days that each stretch covers.
	LeaveDays(ctx context.Context, company string, list []ledger.Stretch) ([]float64, error)
}

// Apply makes a change as the import's actor. The request's If-Match is checked only until a batch changes something,
// because that batch also changes the version.
func (in Import) Apply(ctx context.Context, how roster.Change, c change.Change) (*change.Plan, error) {
	request := *in.Request
	request.Change = how
	plan, err := in.Store.Apply(ctx, &request, c)
	if err == nil && len(plan.History) > 0 {
		in.Request.IfMatch = ""
	}
	return plan, err
}

// batch is a change that consists of entries of one kind, such as change.Badges.
type batch[T any] interface {
	~[]T
	change.Change
}

// saverOf returns the function that stores entries as a change of the type B.
func saverOf[B batch[T], T any](in Import) saver[T] {
	return func(ctx context.Context, how roster.Change, entries []T) ([]roster.Outcome, error) {
		plan, err := in.Apply(ctx, how, B(entries))
		if err != nil {
			return nil, err
		}
		return plan.Outcomes, nil
	}
}
