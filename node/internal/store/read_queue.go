package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// Statements that do not depend on each other's results are queued, so that they share one round trip. The price is that
// a queued statement's result, or its error, is available only after the next statement that is not queued, after Flush,
// or when the transaction has ended. See "Round trips" in DESIGN.md.

// pipelineOf returns the statement queue of a transaction, which must have been started by transaction or snapshot.
func pipelineOf(tx pgx.Tx) *dbconn.Tx { return tx.(*dbconn.Tx) }

// execLater queues a statement whose result is not needed. A transaction without a queue runs it at once.
func execLater(ctx context.Context, tx pgx.Tx, sql string, args ...any) (err error) {
	if queue, ok := tx.(*dbconn.Tx); ok {
		queue.Queue(sql, args...)
	} else {
		_, err = tx.Exec(ctx, sql, args...)
	}
	return err
}

// last declares that the next round trip is the last of a read-only transaction, so that it can carry the commit too.
func (v *companyView) last() *companyView {
	v.tx.Last()
	return v
}

// queue is the queued form of query.
func (v *companyView) queue(sql string, args ...any) *pgx.QueuedQuery {
	return v.tx.Queue(expandHere(sql, v.home, v.from), append([]any{v.home, v.from, v.company}, args...)...)
}

// into makes a queued statement collect its rows.
func into[T any](list *[]T, scan func(pgx.CollectableRow) (T, error), q *pgx.QueuedQuery) *pgx.QueuedQuery {
	q.Query(func(rows pgx.Rows) (err error) {
		*list, err = pgx.CollectRows(rows, scan)
		return err
	})
	return q
}

// forEach makes a queued statement scan each row into targets and call take.
func forEach(q *pgx.QueuedQuery, targets []any, take func() error) *pgx.QueuedQuery {
	q.Query(func(rows pgx.Rows) error {
		_, err := pgx.ForEachRow(rows, targets, take)
		return err
	})
	return q
}

// orOfCompany reads a fallback value from the company's row in companies. It passes the column to take if missing still
// reports true after q has run.
func (v *companyView) orOfCompany(q *pgx.QueuedQuery, missing func() bool, column string, take func(string)) {
	askGlobal(v.tx, q, missing, func() {
		v.tx.Queue(`SELECT `+column+` FROM companies WHERE company_id = $1`, v.company).QueryRow(func(row pgx.Row) error {
			var value string
			err := row.Scan(&value)
			if err == nil && missing() {
				take(value)
			}
			return err
		})
	})
}

// askGlobal calls ask, which queues the read of a fallback value from a GLOBAL table. On PostgreSQL it does so at once,
// so that the read shares a round trip with q. On CockroachDB it does so only if missing reports true after q has run,
// because a read of a GLOBAL table waits when another region fails. The value is therefore available only after a Flush
// or at the end of the transaction.
func askGlobal(tx *dbconn.Tx, q *pgx.QueuedQuery, missing func() bool, ask func()) {
	if tx.Pipelined() {
		ask()
		return
	}
	read := q.Fn
	q.Fn = func(results pgx.BatchResults) error {
		err := read(results)
		if err == nil && missing() {
			ask()
		}
		return err
	}
}
