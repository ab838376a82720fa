package rosterfile

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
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
	// LeaveDays returns what each stretch counts for.
	LeaveDays(ctx context.Context, company string, list []ledger.Stretch) ([]ledger.Count, error)
	TakenIDs(ctx context.Context, company string, among []string) (badges, erased []string, err error)
	HeldRows(ctx context.Context, company string) ([]held.Row, error)
	SaveHeldRows(ctx context.Context, by access.Actor, company string, put, gone []held.Row) error
}

// batch is a change that consists of entries of one kind, such as change.Badges.
type batch[T any] interface {
	~[]T
	change.Change
}

// jobOf returns the beginning of a job that stores its entries as a change of the type B.
func jobOf[B batch[T], T any]() Job[T] { return Job[T]{Change: As[B]} }

// As is a Job.Change for entries that make a change as they are.
func As[B batch[T], T any](_ context.Context, entries []T, _ bool) (change.Change, error) {
	return B(entries), nil
}
