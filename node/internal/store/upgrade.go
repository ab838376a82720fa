package store

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/store/storedrules"
)

// Upgrade says whether a database's upgrade has been finalized, and so which storage formats nodes may write.
type Upgrade struct {
	FinalizedAt time.Time `json:"finalized_at"` // zero while release 0.3 can still read everything
	Format      int       `json:"format"`       // 0 is JSON, and 1 is the format of package compact
	// JSONChanges keeps the rows of the table "changes" in JSON, for programs that read it directly, as changefeeds do.
	JSONChanges bool `json:"json_changes"`
}

type upgradeStore interface {
	Upgrade(ctx context.Context) (Upgrade, error)
	// SchemaIsNewer reports whether a later release has migrated the database.
	SchemaIsNewer(ctx context.Context) (bool, error)
	// OlderConnections counts the connections of releases that cannot read the compact form. Only PostgreSQL shows them.
	OlderConnections(ctx context.Context) (n int, known bool, err error)
	// CheckRollback searches all companies for stored data that the previous release does not understand. It only reads.
	CheckRollback(ctx context.Context) (storedrules.Report, error)
	// Finalize allows the compact form, which cannot be undone. Calling it again can only change jsonChanges.
	Finalize(ctx context.Context, jsonChanges bool) error
}
