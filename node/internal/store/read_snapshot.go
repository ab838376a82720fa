package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// snapshotPatience is how long PostgreSQL keeps a held snapshot between two reads. Vacuum has to leave the rows that the snapshot can
// see, so the snapshot of a program that has frozen must end by itself.
const snapshotPatience = 10 * time.Minute

// heldSnapshot is a read-only transaction that serves many reads of one company, one after the other.
type heldSnapshot struct {
	tx            pgx.Tx
	home, company string
	timeout       time.Duration // of one read
}

type heldSnapshotKey struct{}

// InSnapshot calls do with a context in which every readCompany of the company sees the database as it was at one moment, which lies
// after all commits that came before the call. It refuses a company that is moving at that moment, and a later move does not matter.
//
// The snapshot is one transaction, which lasts as long as do. It takes its connection out of the pool, so that a slow download cannot
// starve other reads, and callers must therefore limit their number. Each read still waits for its turn in the readLane, but is not
// retried, because the snapshot ends with its connection. On CockroachDB it is a follower read, because an ordinary transaction of that
// length could fail with a conflict.
func (db *DB) InSnapshot(ctx context.Context, home, company string, do func(context.Context) error) error {
	held := &heldSnapshot{home: home, company: company}
	var conn *pgx.Conn
	err := db.query(fairshare.For(ctx, company), readLane(home), func(ctx context.Context, pool *pool) error {
		pooled, err := pool.Acquire(ctx)
		if err == nil {
			conn = pooled.Hijack()
			held.timeout = pool.Attempt
		}
		return err
	})
	if err != nil {
		return unreadable(err)
	}
	defer func() {
		closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), held.timeout)
		defer cancel()
		_ = conn.Close(closing) // this also ends the transaction, which has nothing to commit
	}()

	if err := db.beginHeld(ctx, conn, held); err != nil {
		return fmt.Errorf("take a snapshot of company %s: %w", company, err)
	}
	return do(context.WithValue(ctx, heldSnapshotKey{}, held))
}

func (db *DB) beginHeld(ctx context.Context, conn *pgx.Conn, held *heldSnapshot) (err error) {
	const followerLag = 10 * time.Second // twice the usual age of a follower read
	ctx, cancel := context.WithTimeout(ctx, held.timeout+followerLag)
	defer cancel()
	if err := awaitFollowers(ctx, conn, db.Engine); err != nil {
		return err
	}
	begin := db.dialect(beginFollowerRead, fmt.Sprintf(`BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
		SET LOCAL idle_in_transaction_session_timeout = %d; SAVEPOINT unlocked`, snapshotPatience.Milliseconds()))
	if held.tx, err = conn.BeginTx(ctx, pgx.TxOptions{BeginQuery: begin}); err != nil {
		return err
	}

	var moving *string
	err = held.tx.QueryRow(ctx, fenceSQL, held.home, held.company).Scan(&moving)
	switch {
	case isNoRows(err):
		return notHome(0)
	case err != nil || moving == nil:
		return err
	}
	return (&companyView{home: held.home, from: *moving}).refuseIfMoving(time.Minute)
}

// readHeld is readCompany in a held snapshot.
func (db *DB) readHeld(ctx context.Context, held *heldSnapshot, do func(context.Context, *companyView) error) error {
	return withOperation(db.inReadSlot(fairshare.For(ctx, held.company), held.home, func() error {
		ctx, cancel := context.WithTimeout(ctx, held.timeout)
		defer cancel()
		return dbconn.Within(ctx, held.tx, func(tx *dbconn.Tx) error {
			err := do(ctx, &companyView{tx: tx, home: held.home, from: held.home, company: held.company})
			if db.Engine == PostgreSQL {
				// This keeps the snapshot, but releases the locks on the tables, for which a migration would wait until the end.
				tx.Queue(`ROLLBACK TO SAVEPOINT unlocked`)
			}
			return err
		})
	}))
}
