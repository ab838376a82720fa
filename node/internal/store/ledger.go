package store

import (
	"context"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// PayoutQuery selects payouts in the order of their employees and ids.
type PayoutQuery struct {
	board.Span
	AfterEmployee, AfterID string
	Limit                  int
}

type ledgerStore interface {
	// LeaveLedger reads all that the balances of the span's employee depend on, for the leave year that contains s.To. A
	// stored subtotal may stand in for the years before the current one, so the account is not fit for edits of those years.
	LeaveLedger(ctx context.Context, home string, s board.Span, today attendance.Date) (*leave.Account, error)
	// LeaveLedgers is LeaveLedger for several people and without subtotals. It returns their accounts in the same order.
	LeaveLedgers(ctx context.Context, home string, q leave.LedgerQuery) ([]*leave.Account, error)
	// InLieu returns the flexitime of the scope's employee, with the time off that is booked or requested against it.
	InLieu(ctx context.Context, home string, s board.Scope, today attendance.Date) (*leave.InLieu, error)
	// FlexitimeLedger adds up the flexitime account that opened describes, and returns it with its lines.
	FlexitimeLedger(ctx context.Context, home string, q ledger.FlexitimeQuery, opened ledger.FlexitimeBalance) (*ledger.FlexitimeAccount, error)
	Payouts(ctx context.Context, home string, q PayoutQuery) ([]ledger.Listed, error)
}
