package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/region"
)

// fencePatience is the lock timeout for a fence. It is longer than a batch of punches holds the fence, even with a
// distant standby, and shorter than the one second after which PostgreSQL resolves a deadlock by aborting a transaction.
const fencePatience = 400 * time.Millisecond

// lockFence keeps the company's punches from passing the fence until tx commits. It must follow lockCompany and precede
// every other statement on homes. On CockroachDB it does nothing, because changing the fence's row has the same effect.
//
// On PostgreSQL it first waits for the row lock, which blocks nobody else. But new shared row locks overtake a waiting
// exclusive one, so the punches of a busy company can starve it. Only then does it lock the partitions of homes, and it
// waits for them only briefly, because a generic plan locks the partitions of all regions, so that punches of other homes
// may queue behind it. The two timeouts tell the cases apart: one slow lock holder exceeds lock_timeout, whereas a
// succession of quick ones exceeds statement_timeout.
func (db *DB) lockFence(ctx context.Context, tx pgx.Tx, m region.Move) error {
	if db.Engine != PostgreSQL {
		return nil
	}
	for starved := 0; ; {
		err := lockFenceRow(ctx, tx, m, fencePatience, false)
		if hasState(err, queryCanceled) {
			starved++
			err = lockFenceRow(ctx, tx, m, time.Duration(starved)*fencePatience, true)
		}
		if !hasState(err, queryCanceled) && !hasState(err, lockNotAvailable) {
			return err
		}
	}
}

// deleteFence deletes the fence of a company that is not moving, once the punches that have passed it are committed.
func (db *DB) deleteFence(ctx context.Context, tx pgx.Tx, m region.Move) error {
	if err := db.lockFence(ctx, tx, m); err != nil {
		return err
	}
	return execOne(ctx, tx, `DELETE FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND epoch = $3`,
		string(m.Home), m.Company, m.Epoch)
}

// lockFenceRow makes one attempt to lock the fence's row, inside a savepoint so that a timeout does not abort tx. The row
// may be in either region of the move.
func lockFenceRow(ctx context.Context, tx pgx.Tx, m region.Move, patience time.Duration, partitions bool) error {
	home := string(m.Home)
	from := string(cmp.Or(m.From, m.Home))
	first := fmt.Sprintf(`SET LOCAL lock_timeout = %d; SET LOCAL statement_timeout = %d`, patience.Milliseconds(), 2*patience.Milliseconds())
	// Lock the partitions in a fixed order, so that moves in opposite directions cannot deadlock.
	if partitions {
		first += `; LOCK TABLE ` + partition("homes", min(home, from)) + `, ` + partition("homes", max(home, from)) + ` IN EXCLUSIVE MODE`
	}
	return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, first); err != nil {
			return err
		}
		if _, err := tx.Exec(ctx, expandHere(`SELECT 1 FROM homes AS h WHERE HERE(h) FOR UPDATE`, home, from), home, from, m.Company); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, `SET LOCAL lock_timeout = 0; SET LOCAL statement_timeout = 0`) // ctx still sets a deadline
		return err
	})
}

const (
	queryCanceled    = "57014"
	lockNotAvailable = "55P03"
)

func hasState(err error, code string) bool {
	pg, ok := errors.AsType[*pgconn.PgError](err)
	return ok && pg.Code == code
}
