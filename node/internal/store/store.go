package store

import (
	"context"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/rosterfile"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/payroll/webhooks"
	"github.com/punchclock/punchclock/node/internal/seal/inspection"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/roster"
)

// Store is everything that the node's own packages ask of the database. node/crdb implements it.
type Store interface {
	Released
	sweepStore
	historyStore
	backgroundStore
	ledgerStore
	payRunStore
	punchStore
	restoreStore
	rotaStore
	stateStore
	sealing.Store
	inspection.Store
	webhooks.Store
	visitStore
	wageStore
	waitingStore
	upgradeStore
	zoneStore
	upkeepStore
	Access
	notify.Store
	notify.InstantStore
	rosterfile.Store
	// WithLastDay returns the employees whose latest employment has an end.
	WithLastDay(ctx context.Context, company string) ([]string, error)
	// LeaveDays returns the working days that each stretch covers.
	LeaveDays(ctx context.Context, company string, list []ledger.Stretch) ([]float64, error)
	Proximity() *dbconn.Proximity
	// Apply decides and stores a change, in one transaction under the company's lock.
	Apply(ctx context.Context, r *change.Request, c change.Change) (*change.Plan, error)
	// RulesVersion returns what If-Match is compared with in an import of settings or schedules.
	RulesVersion(ctx context.Context, home, company string, kind roster.Kind, look board.Look) (string, error)
}

// Of returns the Store of a *crdb.DB, and nil for any other value.
func Of(db any) Store {
	s, _ := db.(Store)
	return s
}

// OfUnwrapped is Of.
func OfUnwrapped(db any) Store { return Of(db) }

// Around is Of.
func Around(db Released) Store { return Of(db) }
