package store

import (
	"context"
	"time"
)

// Upgrade says whether a database's upgrade has been finalized, and so which storage formats nodes may write.
type Upgrade struct {
	FinalizedAt time.Time `json:"finalized_at"` // zero while all rows are JSON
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
	// CompaniesWithRulesAbove returns the companies that have a document of a higher version.
	CompaniesWithRulesAbove(ctx context.Context, version int64) ([]string, error)
	// Finalize allows the compact form, which cannot be undone. Calling it again can only change jsonChanges.
	Finalize(ctx context.Context, jsonChanges bool) error
}
