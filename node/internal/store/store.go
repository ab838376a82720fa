package store

import (
	"context"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/payroll/webhooks"
	"github.com/punchclock/punchclock/node/internal/people/names"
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
	names.Store
	table.Memory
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

// Handle is embedded in crdb.DB, and lets Of get the Store from a *crdb.DB that was passed as some other interface. Its
// methods are unexported, so it adds nothing to the public API of crdb.DB, and yet a program that passes a *crdb.DB to
// httpapi gets every route and check.
type Handle struct {
	lookupHandle
	store Store
	db    Released
}

type lookupHandle = names.Handle

// NewHandle returns the handle that db embeds for its store.
func NewHandle(db Released, s Store) Handle {
	return Handle{names.NewHandle(s), s, db}
}

func (h Handle) open() Handle { return h }

func handleOf(db any) Handle {
	if embeds, ok := db.(interface{ open() Handle }); ok {
		return embeds.open()
	}
	return Handle{}
}

// Of returns the Store of a *crdb.DB or of a value that embeds one, and nil for any other value.
func Of(db any) Store { return handleOf(db).store }

// OfUnwrapped is like Of, but returns nil for a value that only embeds a *crdb.DB. A program may have wrapped the database
// in order to override a released method, and a caller that is about to bypass such a method must not do so then.
func OfUnwrapped(db any) Store {
	if h := handleOf(db); db == any(h.db) {
		return h.store
	}
	return nil
}

// Around returns the Store of app, in which the released methods are still those of app itself, so that a program's wrapper
// keeps its effect. It returns nil if app has no Store.
func Around(app Released) Store {
	// A method of Released is one level closer than the same method of Store, and so it is the one that is promoted.
	type rest struct{ Store }
	if Of(app) == nil {
		return nil
	}
	return struct {
		Released
		rest
	}{app, rest{Of(app)}}
}
