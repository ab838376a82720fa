package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// A poll searches all companies of a home for work. On CockroachDB it is a follower read, because a read of current rows
// waits for every uncommitted write that it meets, so that one company's import would hold up the work of all others. A
// poll therefore misses the last few seconds, and may find work that has just been done. Its caller must let successive
// polls overlap, and must check the work again before doing it.

// acrossHome is the condition of a search through all companies of the home $1. Its second half is always true, and is
// the predicate of the partial indexes by region and time. A statement about a single company lacks that predicate, so
// the planner cannot choose one of those indexes for it, as it might when the statistics say that today has no rows.
const acrossHome = `crdb_region = $1::text::crdb_internal_region AND length(company_id) > 0`

// poll runs do as a poll, which the comment above describes.
func (db *DB) poll(ctx context.Context, l lane, do func(context.Context, querier) error) error {
	return db.query(ctx, l, func(ctx context.Context, pool *pool) error {
		if db.Engine != CockroachDB {
			return do(ctx, pool)
		}
		return db.snapshot(ctx, pool, false, func(tx *dbconn.Tx) error { return do(ctx, tx) })
	})
}

// withoutWaiting reads the current rows of several companies. On CockroachDB its high priority makes an open transaction of one
// of them commit at a later timestamp, which can cost that transaction a retry, instead of holding up the read for all.
// So it must not be used often on rows that long transactions write, or they might never commit.
func (db *DB) withoutWaiting(do func(context.Context, querier) error) func(context.Context, *pool) error {
	return func(ctx context.Context, pool *pool) error {
		if db.Engine != CockroachDB {
			return do(ctx, pool)
		}
		return pgx.BeginTxFunc(ctx, pool, pgx.TxOptions{BeginQuery: `BEGIN PRIORITY HIGH`}, func(tx pgx.Tx) error { return do(ctx, tx) })
	}
}

// pollStrings is poll for a statement with one column.
func (db *DB) pollStrings(ctx context.Context, home, sql string, args ...any) (list []string, err error) {
	err = db.poll(ctx, readLane(home), rowsInto(&list, pgx.RowTo[string], sql, args...))
	return list, err
}

// rowsInto returns the work of collecting a statement's rows.
func rowsInto[T any](list *[]T, scan pgx.RowToFunc[T], sql string, args ...any) func(context.Context, querier) error {
	return func(ctx context.Context, q querier) error {
		rows, err := q.Query(ctx, sql, args...)
		if err != nil {
			return err
		}
		*list, err = pgx.CollectRows(rows, scan)
		return err
	}
}
