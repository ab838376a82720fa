package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change/history"
)

type historyStore interface {
	// History returns a page of the audit log, and how stale the page may be.
	History(ctx context.Context, home string, q *history.Query, look board.Look) (history.Page, time.Duration, error)
	// LogImport adds punches that have been imported to the history.
	LogImport(ctx context.Context, by access.Actor, home string, imported history.Import) error
}
