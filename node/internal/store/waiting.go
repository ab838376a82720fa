package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/days/inbox"
	"github.com/punchclock/punchclock/node/timesheet"
)

type waitingStore interface {
	// WaitingDays returns a page of the stored days that may have time which waits for approval. A short page is the last.
	WaitingDays(ctx context.Context, home string, q *inbox.Query) ([]inbox.Stored, error)
	// DayFolds reads, in one snapshot, what is needed to fold some days.
	DayFolds(ctx context.Context, home, company string, keys []timesheet.DayKey) (*inbox.Folds, error)
}
