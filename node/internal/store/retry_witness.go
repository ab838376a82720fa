package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/punch"
)

// witness is the audit entry of a transaction's latest attempt. If the reply to the commit is lost, the entry shows whether
// the commit happened. Simply running the transaction again would audit the change twice, and tell the caller that nothing
// was imported, or that what it has just deleted does not exist.
type witness struct {
	home, company string
	id            punch.ID
}

type witnessKey struct{}

// newAuditID returns the id of an audit entry, and makes the entry the witness of ctx's transaction.
func newAuditID(ctx context.Context, home, company string) [16]byte {
	id := punch.NewID()
	if w, ok := ctx.Value(witnessKey{}).(*witness); ok {
		*w = witness{home, company, id}
	}
	return id
}

// unlessCommitted wraps do so that a retry is skipped if the witness shows that the previous attempt has committed. The
// results that this attempt left in the caller's variables then stand. do must still be idempotent, because it may write
// no audit entry, and because the previous commit may still be under way.
func unlessCommitted(do func(context.Context, pgx.Tx) error) func(context.Context, pgx.Tx) error {
	var w witness
	return func(ctx context.Context, tx pgx.Tx) error {
		if w.company != "" {
			// The interval of 10 minutes is twice transactionTimeout.
			var committed bool
			err := tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM audit WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
				AND done_at > now() - INTERVAL '10 minutes' AND audit_id = $3)`, w.home, w.company, [16]byte(w.id)).Scan(&committed)
			if err != nil || committed {
				return err
			}
		}
		w = witness{}
		return do(context.WithValue(ctx, witnessKey{}, &w), tx)
	}
}
