package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cockroachdb/cockroach-go/v2/crdb"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// retryInterval is the pause between attempts while a node starts. It is long enough not to load the database, and
	// short enough not to delay the start.
	retryInterval = time.Second
	// transactionTimeout ends the attempts of a caller without a deadline. It is longer than any failover.
	transactionTimeout = 5 * time.Minute
)

// transaction runs do in a transaction. If do finds its company locked, the transaction gives its slots back and queues for
// them again, so that other companies get their turns.
//
// After a conflict, a timeout or a lost connection the whole transaction is retried with backoff, possibly through
// another gateway, until ctx ends or transactionTimeout has passed. Errors that a retry cannot fix, such as a constraint
// violation, are returned at once. A failed attempt may have committed after all, which unlessCommitted detects for
// transactions that write an audit entry.
func (db *DB) transaction(ctx context.Context, l lane, do func(context.Context, pgx.Tx) error) error {
	ctx, cancel := context.WithTimeout(ctx, transactionTimeout)
	defer cancel()
	defer forgetMemo(ctx)
	do = unlessCommitted(do)
	for {
		err := db.inLane(ctx, l, db.transactions, func() error { return db.attemptTransaction(ctx, l, do) })
		if !fairshare.IsLocked(err) || fairshare.IsImpatient(ctx) {
			return withOperation(err)
		}
		db.metrics.retried(ctx, dbconn.CauseConflict)
	}
}

// noRegionRetries is how often a statement is retried when the database says that its region is unknown. It does not
// apply to punches. For a moment after a change of regions, a CockroachDB connection may still refuse the label of a
// region that exists. Eight attempts take 2 s.
const noRegionRetries = 8

// readOnlyRetries is how often a transaction reconnects when the URL names only one host and that host is read-only. This
// is more likely a wrong URL than a failover, so an operator should see the error within seconds.
const readOnlyRetries = 8

// attemptTransaction repeats a transaction until it commits, is refused, finds its company locked, or ctx ends.
func (db *DB) attemptTransaction(ctx context.Context, l lane, do func(context.Context, pgx.Tx) error) error {
	for n := 0; ; n++ {
		g := db.gateways.Pick(n)
		p := l.pool(g)
		reason, err := db.gateways.TryPatiently(ctx, g, p, p.Attempt, func(ctx context.Context) error {
			return db.executeTx(ctx, p.Pool, func(tx pgx.Tx) error { return do(WithMemo(ctx), tx) })
		})
		if _, refused := errors.AsType[*punch.Error](err); err == nil || refused || fairshare.IsLocked(err) {
			return err
		}
		if reason == dbconn.CauseWrongHost && len(db.gateways.All) == 1 && n >= readOnlyRetries {
			return err
		}
		stale := reason == dbconn.CauseStale || (reason == dbconn.CauseNoRegion && n < noRegionRetries)
		if stale {
			p.ResetSometimes()
		}
		if (reason.IsAnswer() && !stale) || !routine.Sleep(ctx, dbconn.Backoff(reason, n+1)) {
			return err
		}
		db.metrics.retried(ctx, reason)
	}
}

// maxRestarts limits how often CockroachDB restarts one transaction after a conflict. A restarted transaction keeps its
// priority. After that many restarts a new transaction begins, perhaps through another gateway.
const maxRestarts = 5

// executeTx runs do in a *dbconn.Tx. On CockroachDB, cockroach-go rolls back to a savepoint after a conflict and runs do
// again, which preserves the transaction's priority. That library discards the error of COMMIT, so commitRecorder
// captures it. PostgreSQL has no such priority, and gets a plain transaction.
func (db *DB) executeTx(ctx context.Context, pool *pgxpool.Pool, do func(pgx.Tx) error) error {
	queued := func(tx *dbconn.Tx) error { return do(tx) }
	if db.Engine != CockroachDB {
		return dbconn.Write(ctx, pool, queued)
	}
	tx, err := pool.Begin(ctx)
	if err != nil {
		return err
	}
	recorder := &commitRecorder{tx: tx}
	if err := crdb.ExecuteInTx(crdb.WithMaxRetries(ctx, maxRestarts), recorder, func() error { return dbconn.Within(ctx, tx, queued) }); err != nil {
		return err
	}
	return recorder.err
}

// commitRecorder is a crdb.Tx that keeps the error of COMMIT.
type commitRecorder struct {
	tx  pgx.Tx
	err error
}

// Exec implements crdb.Tx.
func (r *commitRecorder) Exec(ctx context.Context, sql string, args ...any) error {
	_, err := r.tx.Exec(ctx, sql, args...)
	return err
}

// Commit implements crdb.Tx.
func (r *commitRecorder) Commit(ctx context.Context) error {
	r.err = r.tx.Commit(ctx)
	return r.err
}

// Rollback implements crdb.Tx. When ctx has ended, pgx closes the connection instead.
func (r *commitRecorder) Rollback(ctx context.Context) error { return r.tx.Rollback(ctx) }

// query runs do with the retries of retryRead. In the startLane it goes on until the database responds or ctx ends, because a
// node may start before its database. An error from the database itself, such as for a missing table, counts as a response.
func (db *DB) query(ctx context.Context, l lane, do func(context.Context, *pool) error) error {
	for {
		err := withOperation(db.inLane(ctx, l, db.queries, func() error { return db.retryRead(ctx, l, do) }))
		if err == nil || l.kind != forStart || dbconn.Classify(err).IsAnswer() || errors.Is(err, pgx.ErrNoRows) {
			return err
		}
		db.log.WarnContext(ctx, "the database does not answer yet", "error", err)
		if !routine.Sleep(ctx, retryInterval) {
			return fmt.Errorf("database: %w", errors.Join(context.Cause(ctx), err))
		}
	}
}

// maxStale limits the retries of a read whose cached plan predates a change of regions. With their backoff, the retries
// take several times as long as gateways need to learn of the change.
const maxStale = 10

// retryRead runs do through the nearest healthy gateway, and once more through another if the first fails or does not
// respond. Errors that follow a change of regions are counted separately, and reset the pool's connections: a stale plan
// is retried up to maxStale times, and an unknown region up to noRegionRetries times.
func (db *DB) retryRead(ctx context.Context, l lane, do func(context.Context, *pool) error) error {
	const attempts = 2 // two gateways are enough, because the caller repeats a failed read
	maxNoRegion := noRegionRetries
	if l.kind == forReads {
		maxNoRegion = 0 // here an unknown region means a stale route
	}
	stale := 0
	for i := 0; ; {
		g := db.gateways.Pick(i)
		p := l.pool(g)
		reason, err := db.gateways.TryPatiently(ctx, g, p, attemptTimeout(ctx, p.Attempt, attempts-i), func(ctx context.Context) error {
			return do(ctx, p)
		})
		if _, refused := errors.AsType[*punch.Error](err); err == nil || refused || errors.Is(err, pgx.ErrNoRows) {
			return err
		}
		again := (reason == dbconn.CauseStale && stale < maxStale) || (reason == dbconn.CauseNoRegion && stale < maxNoRegion)
		if reason.IsAnswer() && !again {
			return err
		}
		if again {
			p.ResetSometimes()
			stale++
		} else {
			i++
		}
		if i == attempts {
			if !db.outwaitFailover(ctx) {
				return err
			}
			i = 0
		}
		if !routine.Sleep(ctx, dbconn.Backoff(reason, i+stale)) {
			return err
		}
		db.metrics.retried(ctx, reason)
	}
}

// outwaitFailover waits while PostgreSQL has no primary, and reports whether one has appeared. Only operators' commands
// wait, because nobody retries their reads. A node fails at once.
func (db *DB) outwaitFailover(ctx context.Context) bool {
	return db.cfg.Home == "" && db.gateways.OutwaitFailover(ctx)
}

// attemptTimeout returns the timeout of an attempt when left attempts remain, including this one. It divides the time
// until ctx's deadline evenly, so that the last gateway is still tried in time, and never exceeds longest.
func attemptTimeout(ctx context.Context, longest time.Duration, left int) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return longest
	}
	return min(longest, time.Until(deadline)/time.Duration(left))
}
