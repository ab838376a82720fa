package dbconn

import (
	"cmp"
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Pool holds the connections of a gateway for one kind of work.
//
// pgx closes the connection of a statement whose context ends. The replacement connection costs the server a handshake
// and new query plans, so a database that is slow for a moment would be kept busy with reconnects, and would stay slow.
// Therefore Query and QueryRow let a statement run to its end after its caller has left. Such a statement is called an
// orphan. It holds its connection meanwhile, so PoolConfig.Orphans bounds their number and statement_timeout their
// duration.
type Pool struct {
	*pgxpool.Pool
	Attempt time.Duration   // limits a statement, and each wait within a transaction
	resets  rate.Sometimes  // limits the resets
	orphans chan struct{}   // one value for each orphan; when it is full, statements are cancelled
	open    context.Context //nolint:containedctx // the lifetime of the orphans
	stop    context.CancelFunc

	confirms bool // the server is PostgreSQL
}

// resetEvery is the shortest time between two resets by ResetSometimes. It is longer than all gateways need to learn of a
// change of regions.
const resetEvery = 10 * time.Second

func newPool(connections *pgxpool.Pool, attempt time.Duration, orphans int) *Pool {
	open, stop := context.WithCancel(context.Background())
	return &Pool{
		Pool: connections, Attempt: attempt, resets: rate.Sometimes{Interval: resetEvery},
		orphans: make(chan struct{}, orphans), open: open, stop: stop,
	}
}

// Close ends the orphans, and returns when all connections are closed.
func (p *Pool) Close() {
	p.stop()
	p.Pool.Close()
}

// ResetSometimes closes the pool's connections so that new ones are made, but at most once in resetEvery. A change of
// regions fails the statements of all homes at once, and a reset for each failure would cost every statement its
// connection.
func (p *Pool) ResetSometimes() { p.resets.Do(p.Reset) }

// Orphans returns how many statements are still running after their callers have left.
func (p *Pool) Orphans() int { return len(p.orphans) }

// serverTimeout is the statement_timeout of a pool. It ends orphans, so that they do not queue behind a lock.
func serverTimeout(attempt time.Duration) time.Duration { return attempt + time.Second }

// Query is like pgxpool's Query, except that the statement becomes an orphan if ctx ends before the server responds. The
// caller must not change args afterwards, because an orphan may still read them.
func (p *Pool) Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error) {
	return p.query(ctx, func(ctx context.Context, rows *heldRows) {
		rows.Rows, _ = rows.conn.Conn().Query(ctx, sql, args...) // the rows hold the error
	})
}

// QueryConfirmed is Query for rows that a caller will rely on, such as a receipt. On PostgreSQL, reading the rows
// succeeds only once a synchronous standby has them too. ConfirmSQL is sent in the same round trip and transaction as the
// query, so that no failover can come between the two.
func (p *Pool) QueryConfirmed(ctx context.Context, sql string, args ...any) (pgx.Rows, error) {
	if !p.confirms {
		return p.Query(ctx, sql, args...)
	}
	return p.query(ctx, func(ctx context.Context, rows *heldRows) {
		var b pgx.Batch
		b.Queue(sql, args...)
		b.Queue(ConfirmSQL)
		rows.batch = rows.conn.Conn().SendBatch(ctx, &b)
		rows.Rows, _ = rows.batch.Query() // the rows hold the error
	})
}

func (p *Pool) query(ctx context.Context, send func(context.Context, *heldRows)) (pgx.Rows, error) {
	// The deadline is hidden because pgxpool pings an idle connection, and would close the connection at the deadline.
	conn, err := p.Acquire(withoutDeadline{ctx})
	if err != nil {
		return noRows{err: err}, err
	}
	statement, cancel := context.WithCancel(context.WithoutCancel(ctx))
	rows := &heldRows{conn: conn, cancel: cancel}
	answered := make(chan struct{})
	var panicked error
	go func() {
		defer close(answered)
		panicked = routine.Safely(func() error {
			send(statement, rows)
			return nil
		})
		if panicked != nil {
			rows.Rows = noRows{err: panicked}
		}
	}()
	select {
	case <-ctx.Done():
		go p.finish(rows, answered) // Pool.Close waits for this goroutine to release the connection
		return noRows{err: ctx.Err()}, ctx.Err()
	case <-answered:
	}
	if panicked != nil {
		// The panic goes on in the caller's goroutine, which has a guard. As an error it would be retried.
		rows.Close()
		panic(panicked)
	}
	context.AfterFunc(ctx, cancel) // the server may stall in the middle of its response
	if err = rows.Err(); err != nil {
		rows.Close()
	}
	return rows, err
}

// finish waits for the end of an orphan, and gives its connection back.
func (p *Pool) finish(rows *heldRows, answered <-chan struct{}) {
	defer time.AfterFunc(serverTimeout(p.Attempt)+PingTimeout, rows.cancel).Stop()
	defer context.AfterFunc(p.open, rows.cancel)()
	select {
	case p.orphans <- struct{}{}:
		defer func() { <-p.orphans }()
	default:
		rows.cancel()
	}
	<-answered
	rows.Close()
}

// QueryRow is Query for one row.
func (p *Pool) QueryRow(ctx context.Context, sql string, args ...any) pgx.Row {
	rows, _ := p.Query(ctx, sql, args...) // Scan returns the error
	return firstRow{rows}
}

type firstRow struct{ rows pgx.Rows }

// Scan implements pgx.Row.
func (r firstRow) Scan(dest ...any) error {
	_, err := pgx.CollectOneRow(r.rows, func(row pgx.CollectableRow) (any, error) { return nil, row.Scan(dest...) })
	return err
}

// heldRows holds its connection until Close.
type heldRows struct {
	pgx.Rows
	conn   *pgxpool.Conn // nil in a Tx, which holds it
	cancel context.CancelFunc

	batch    pgx.BatchResults // of QueryConfirmed or a Tx, until Close
	batchErr error
}

// Err implements pgx.Rows.
func (r *heldRows) Err() error { return cmp.Or(r.Rows.Err(), r.batchErr) }

// Next implements pgx.Rows, which close themselves after the last row.
func (r *heldRows) Next() bool {
	more := r.Rows.Next()
	if !more {
		r.Close()
	}
	return more
}

// Close implements pgx.Rows. It may be called again.
func (r *heldRows) Close() {
	r.Rows.Close()
	if r.batch != nil {
		r.batchErr = r.batch.Close()
		r.batch = nil
	}
	if r.conn != nil {
		r.conn.Release()
		r.cancel()
	}
}

// noRows stands in for the rows of a statement that failed or got no response.
type noRows struct {
	pgx.Rows // nil, because the other methods need a row or a response
	err      error
}

// Next implements pgx.Rows.
func (noRows) Next() bool { return false }

// Close implements pgx.Rows.
func (noRows) Close() {}

// Err implements pgx.Rows.
func (r noRows) Err() error { return r.err }

// withoutDeadline is a context that ends when the wrapped context does, but reports no deadline.
type withoutDeadline struct {
	context.Context //nolint:containedctx // it is a context
}

// Deadline implements context.Context.
func (withoutDeadline) Deadline() (time.Time, bool) { return time.Time{}, false }
