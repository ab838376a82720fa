package httpapi

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/feed"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
)

// newerDays is what Deps.Attendance, Deps.Roster and Deps.Exports have gained since they were released.
type newerDays struct {
	flexitime ledger.FlexitimeStore
	// flexitimeStatement returns the balance of one account, and its lines in the month of the query's date. An outside store
	// gives no lines.
	flexitimeStatement func(
		ctx context.Context, home string, q ledger.FlexitimeQuery, opened ledger.FlexitimeBalance,
	) ([]ledger.FlexitimeBalance, []ledger.Line, error)
	// latestPunches returns nil only if the store cannot list them.
	latestPunches func(ctx context.Context, home string, q punch.Query, look board.Look) ([]attendance.Stamp, error)
	// rulesVersion is store.Store.RulesVersion. An outside store has no versions.
	rulesVersion func(ctx context.Context, home, company string, kind roster.Kind, look board.Look) (string, error)
}

func (b *backend) adaptDays(deps *Deps) {
	b.flexitime, _ = deps.Attendance.(ledger.FlexitimeStore)
	b.flexitimeStatement = b.balanceWithoutLines
	if db := store.Of(deps.Attendance); db != nil {
		b.flexitimeStatement = app{db}.monthOfFlexitime
	}

	b.latestPunches = func(context.Context, string, punch.Query, board.Look) ([]attendance.Stamp, error) { return nil, nil }
	if db, ok := deps.Attendance.(optional.LatestPunches[board.Look]); ok {
		b.latestPunches = func(ctx context.Context, home string, q punch.Query, look board.Look) ([]attendance.Stamp, error) {
			list, err := db.LatestPunches(ctx, home, q, look)
			return append([]attendance.Stamp{}, list...), err
		}
	}

	b.rulesVersion = func(context.Context, string, string, roster.Kind, board.Look) (string, error) { return "", nil }
	if db := store.Of(deps.Roster); db != nil {
		b.rulesVersion = db.RulesVersion
	}
}

func (b *backend) balanceWithoutLines(
	ctx context.Context, home string, q ledger.FlexitimeQuery, _ ledger.FlexitimeBalance,
) ([]ledger.FlexitimeBalance, []ledger.Line, error) {
	balances, err := b.flexitime.FlexitimeBalances(ctx, home, q)
	return balances, nil, err
}

// withPayouts adds payouts to the store of a raw export, if that store has the balances from which they are paid.
func (b *backend) withPayouts(c *call, exports feed.ExportStore) feed.ExportStore {
	balances, ok := exports.(ledger.FlexitimeStore)
	if !ok || b.require(withApp) != nil {
		return exports
	}
	return payoutExports{exports, balances, c.api, c}
}
