package store

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

var (
	insertSQL   = statement("insert")
	readbackSQL = statement("readback")

	// inTransitSQL is insertSQL for companies whose rows are still being carried here. It may only follow a read-back
	// that found the row in neither region. That result stays true, because no row is inserted at the old home while this
	// fence exists, and a carried row arrives in the same transaction in which it leaves.
	inTransitSQL = replace(insertSQL, "\n    AND h.moving_from IS NULL", "")

	insertLookupSQL    = withLookupJoins(insertSQL)
	inTransitLookupSQL = withLookupJoins(inTransitSQL)
	readbackLookupSQL  = withLookupJoins(readbackSQL)
)

func replace(sql, old, with string) string {
	if strings.Count(sql, old) != 1 {
		panic("statement without " + old) // the files are embedded at build time
	}
	return strings.Replace(sql, old, with, 1)
}

// dialect returns the statement for the engine.
func (db *DB) dialect(cockroach, postgres string) string {
	if db.Engine == CockroachDB {
		return cockroach
	}
	return postgres
}

func (db *DB) insertSQL() string    { return db.dialect(insertLookupSQL, insertSQL) }
func (db *DB) inTransitSQL() string { return db.dialect(inTransitLookupSQL, inTransitSQL) }
func (db *DB) readbackSQL() string  { return db.dialect(readbackLookupSQL, readbackSQL) }

// Writer commits batches of punches of one home. Each attempt is one INSERT in its own transaction. Rows that the insert
// does not return are read back, and those whose outcome is still unknown are inserted again, with backoff and possibly
// through another gateway. Retrying is safe even after an ambiguous failure, because a key is stored once and never
// changed. "The statement" and "Errors" in DESIGN.md have the details.
type Writer struct {
	db   *DB
	home string
}

// Writer returns the writer for a home, which must be a region of the database.
func (db *DB) Writer(home string) *Writer { return &Writer{db: db, home: home} }

// maxUnresolved limits the retries for rows that were neither inserted nor found. That happens only if another statement
// on the same key, or a move of the company, comes between the insert and the read-back.
const maxUnresolved = 4

// Write stores the punches of a batch and returns their outcomes in order. It tries until ctx is done. Then the
// remaining punches are Unavailable.
func (w *Writer) Write(ctx context.Context, items []punch.Item) []punch.Outcome {
	rows := groupRows(items)
	refusals := maxRefusals
	w.resolve(ctx, rows, &refusals)
	outcomes := outcomesOf(items, rows)
	w.count(ctx, outcomes)
	return outcomes
}

// resolve retries until each row is stored or has an error. refusals is the batch's remaining budget of statements that
// the database refuses; see isolate.
func (w *Writer) resolve(ctx context.Context, rows []*row, refusals *int) {
	unresolved := 0
	for attempt := 0; ; attempt++ {
		g := w.db.gateways.Pick(attempt)
		// A punch that a peer has forwarded has a shorter deadline than one that comes straight from a client. Use at
		// most half of the remaining time, so that a second gateway can still be tried.
		timeout := max(attemptTimeout(ctx, g.Writes.Attempt, 2), shortestAttempt)
		reason, err := w.db.gateways.Try(ctx, g, g.Writes, timeout, func(ctx context.Context) error {
			return w.attempt(ctx, g, rows, attempt)
		})
		if reason == dbconn.CauseUnconfirmed {
			reopen(rows)
		}
		if rows = openRows(rows); len(rows) == 0 {
			return
		}
		switch reason {
		case dbconn.CauseData, dbconn.CauseConstraint:
			w.isolate(ctx, rows, reason, err, refusals)
			return
		case dbconn.CauseNone:
			reason = dbconn.CauseUnresolved
			unresolved++
		case dbconn.CauseNoRegion:
			fail(rows, notHome(0))
			return
		case dbconn.CauseLicence:
			w.db.log.ErrorContext(ctx, "CockroachDB throttles because it has no licence: punches are refused", "error", err)
		case dbconn.CauseStale:
			g.Writes.ResetSometimes()
		}
		w.db.metrics.retried(ctx, reason)
		if unresolved > maxUnresolved || !routine.Sleep(ctx, dbconn.Backoff(reason, attempt+1)) {
			fail(rows, punch.Retryable(punch.Unavailable, time.Second,
				"the database did not confirm the punch in time; send it again with the same id", errors.Join(err, ctx.Err())))
			return
		}
		if rows = w.stillWanted(rows, err); len(rows) == 0 {
			return
		}
	}
}

// stillWanted fails the rows whose callers have all left, and returns the others. A busy database that takes longer than
// callers wait would otherwise get each statement several times in vain, and stay busy after the rush.
func (w *Writer) stillWanted(rows []*row, err error) []*row {
	for _, r := range rows {
		if r.abandoned() {
			r.err = punch.Retryable(punch.Unavailable, time.Second, "the punch was not confirmed in time; send it again with the same id", err)
		}
	}
	return openRows(rows)
}

// maxRefusals limits how many statements of one batch the database may refuse while isolate bisects it. Finding one bad
// row among 512 takes ten, whereas a schema that refuses every row would cost a thousand.
const maxRefusals = 64

// schemaRetryAfter is the wait that a device is told after a rule of the schema refused its punch. An operator must act
// first, and retries must not fill the queue meanwhile.
const schemaRetryAfter = time.Minute

// isolate bisects a batch that the database has refused, so that the good rows do not fail with the bad ones. A punch is
// refused for good only if it has a value that cannot be stored at all; after any other refusal the device is told to
// retry.
func (w *Writer) isolate(ctx context.Context, rows []*row, reason dbconn.Cause, err error, refusals *int) {
	*refusals--
	switch {
	case len(rows) > 1 && *refusals > 0:
		w.resolve(ctx, rows[:len(rows)/2], refusals)
		w.resolve(ctx, rows[len(rows)/2:], refusals)
	case len(rows) == 1 && reason == dbconn.CauseData:
		fail(rows, &punch.Error{Code: punch.Invalid, Message: "the database cannot store a value of this punch", Err: err})
	default:
		w.db.refusalLog.Do(func() {
			w.db.log.ErrorContext(ctx, "the database refuses valid punches; is this node newer than the schema?", "punches", len(rows), "error", err)
		})
		fail(rows, punch.Retryable(punch.Unavailable, schemaRetryAfter,
			"the punch could not be stored; keep it and send it again with the same id", err))
	}
}

// shortestAttempt is the least timeout of an attempt, however little remains of the deadline. It is enough for a
// statement between regions on a new connection.
const shortestAttempt = time.Second

// attempt inserts the rows and reads back the rows that the insert did not return. Rows of companies that are moving
// here take a second insert.
func (w *Writer) attempt(ctx context.Context, g *gateway, rows []*row, n int) error {
	trace.SpanFromContext(ctx).SetAttributes(tracing.Attempt.Int(n+1), attribute.String("punchclock.database.host", g.Addr))
	if err := w.insert(ctx, g, w.db.insertSQL(), rows); err != nil {
		return err
	}
	rows = openRows(rows)
	if len(rows) == 0 {
		return nil
	}
	inTransit, err := w.readBack(ctx, g, rows)
	if err != nil || len(inTransit) == 0 {
		return err
	}
	w.db.metrics.countInTransit(ctx, w.home, len(inTransit))
	return w.insert(ctx, g, w.db.inTransitSQL(), inTransit)
}

func (w *Writer) insert(ctx context.Context, g *gateway, sql string, rows []*row) error {
	returned, err := g.Writes.Query(ctx, sql, insertArgs(w.home, rows)...)
	if err != nil {
		return err
	}
	byKey := make(map[punch.Key]*row, len(rows))
	for _, r := range rows {
		byKey[r.punch.Key()] = r
	}
	var (
		key        punch.Key
		id         [16]byte
		day        time.Time
		recordedAt time.Time
		inserted   = make([]*row, 0, len(rows))
	)
	_, err = pgx.ForEachRow(returned, []any{&key.Company, &day, &key.Employee, &id, &recordedAt}, func() error {
		key.ID = id
		if r := byKey[key]; r != nil {
			inserted = append(inserted, r)
		}
		return nil
	})
	if err != nil {
		return err // rows that were returned before an error are not known to be committed
	}
	for _, r := range inserted {
		r.stored = &punch.Stored{Receipt: r.punch.Receipt(recordedAt)}
	}
	return nil
}

// readBack finds out why the insert did not return these rows. If a company has no home in this region, its rows get
// NotHome, and the entry node finds out whether the company exists at all. inTransit holds the rows that are in neither
// region and whose company is moving here.
func (w *Writer) readBack(ctx context.Context, g *gateway, rows []*row) (inTransit []*row, err error) {
	found, err := g.Writes.QueryConfirmed(ctx, w.db.readbackSQL(), keyArgs(w.home, rows)...)
	if err != nil {
		return nil, err
	}
	var (
		ord      int64
		epoch    *int64
		carrying bool
		rec      scannedPunch
	)
	_, err = pgx.ForEachRow(found, append([]any{&ord, &epoch, &carrying}, rec.targets()...), func() error {
		r := rows[ord-1]
		switch {
		case rec.Kind != nil:
			r.stored = rec.stored(r.punch.Key())
		case epoch == nil:
			r.err = notHome(0)
		case *epoch != r.punch.Epoch:
			r.err = notHome(*epoch)
		case carrying:
			inTransit = append(inTransit, r)
		}
		return nil
	})
	if err != nil {
		reopen(rows) // the rows that were read may not have reached the standby
	}
	return inTransit, err
}

// reopen forgets what an attempt has learnt about rows.
func reopen(rows []*row) {
	for _, r := range rows {
		r.stored = nil
		r.err = nil
	}
}

func notHome(epoch int64) error {
	return punch.Errorf(punch.NotHome, "the company's home has changed, to epoch %d", epoch)
}

func openRows(rows []*row) []*row {
	var left []*row
	for _, r := range rows {
		if !r.resolved() {
			left = append(left, r)
		}
	}
	return left
}

func fail(rows []*row, err error) {
	for _, r := range rows {
		r.err = err
	}
}

func (w *Writer) count(ctx context.Context, outcomes []punch.Outcome) {
	counts := make(map[string]int, 4)
	for i := range outcomes {
		switch {
		case outcomes[i].Err != nil:
			counts[string(punch.CodeOf(outcomes[i].Err))]++
		case outcomes[i].Receipt.Replayed:
			counts["replayed"]++
		default:
			counts["recorded"]++
		}
	}
	for result, n := range counts {
		w.db.metrics.results(ctx, w.home, result, n)
	}
}
