package main

import (
	"context"
	"fmt"
	"log/slog"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/status"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/store/statements"
)

// examineStatements returns a finding for each statement that the database cannot plan, and a summary.
func (d *database) examineStatements(ctx context.Context) (found []status.Finding) {
	results, err := d.explainStatements(ctx)
	skipped := 0
	for _, r := range results {
		if r.Skipped {
			skipped++
		} else if r.Err != nil {
			found = append(found, status.Finding{Subject: "statement", Wrong: r.Err.Error() + "\n" + r.SQL})
		}
	}
	summary := status.Finding{Subject: "statements"}
	switch {
	case err != nil:
		summary.Wrong = err.Error()
	case len(found) > 0:
		summary.Wrong = fmt.Sprintf("%d of %d failed: do not run this release on this database", len(found), len(results))
	case skipped > 0:
		summary.Note = fmt.Sprintf("%d planned; %d of operators' commands need the account %s", len(results)-skipped, skipped, store.MigratorRole)
	default:
		summary.Note = fmt.Sprintf("all %d planned", len(results))
	}
	return append(found, summary)
}

func (d *database) explainStatements(ctx context.Context) ([]statements.Result, error) {
	ctx, db, done, err := d.begin(ctx)
	if err != nil {
		return nil, err
	}
	defer done()
	regions, err := db.Regions(ctx)
	if err != nil {
		return nil, err
	}
	url, err := d.url()
	if err != nil {
		return nil, err
	}
	cc, err := pgx.ParseConfig(url)
	if err != nil {
		return nil, err
	}
	cc.ConnectTimeout = connectTimeout
	if db.Engine == store.PostgreSQL {
		if cc, err = dbconn.Primary(ctx, cc, slog.New(slog.DiscardHandler)); err != nil {
			return nil, err
		}
	}
	conn, err := pgx.ConnectConfig(ctx, cc)
	if err != nil {
		return nil, err
	}
	defer conn.Close(ctx) //nolint:errcheck // nothing was written
	return statements.Explain(ctx, conn, db.Engine == store.CockroachDB, regions)
}
