package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// fenceSQL says whether the company's home is here, and which region still has rows of it.
	fenceSQL = `SELECT moving_from::text FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`

	feedSQL = `SELECT seq, kind, employee_id, work_date::text, document, changed_at FROM changes
		WHERE HERE(changes) `
	changesAfter   = `AND seq > $4 ORDER BY seq LIMIT $5`
	changesAt      = `AND seq = ANY ($4::int8[]) ORDER BY seq`
	lastChangesSQL = `SELECT company_id, next_seq - 1 FROM timesheets
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2::text[])`
)

// readHere runs do if the company's home is in this region, and otherwise returns NotHome. from is the region that the
// company is moving from, or the home if it is not moving. Unlike readCompany it uses no transaction, so each statement
// of do has its own snapshot.
func (db *DB) readHere(
	ctx context.Context, home, company string, look board.Look, do func(ctx context.Context, pool *pool, from string) error,
) error {
	here := false
	_, err := db.readNearby(ctx, home, look, func(ctx context.Context, pool *pool) error {
		var from *string
		rows, err := pool.Query(ctx, fenceSQL, home, company)
		if err != nil {
			return err
		}
		here = false
		if _, err := pgx.ForEachRow(rows, []any{&from}, func() error {
			here = true
			return nil
		}); err != nil || !here {
			return err
		}
		if from == nil {
			from = &home
		}
		return do(ctx, pool, *from)
	})
	switch {
	case dbconn.Classify(err) == dbconn.CauseNoRegion:
		return notHome(0)
	case err != nil:
		return unreadable(err)
	case !here:
		return notHome(0)
	default:
		return nil
	}
}

// Changes implements feed.Store. It ends the page before a gap in the sequence numbers. A gap is visible only for a
// moment, while a move carries rows that an earlier statement of this call did not see. The permanent gaps that
// retention and restores leave end with a retention change, and the next page starts with that change.
func (db *DB) Changes(ctx context.Context, home, company string, after int64, limit int) (list []feed.Change, err error) {
	err = db.readHere(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, pool *pool, from string) error {
		sizes, err := readChangeSizes(ctx, pool, expandHere(changeSizesSQL+changesAfter, home, from), home, from, company, after, limit)
		if err != nil || len(sizes) == 0 {
			return err
		}
		n := fitting(sizes, feedPageBytes)
		list, err = readChanges(ctx, pool, expandHere(feedSQL+changesAfter, home, from), home, from, company, after, n)
		return err
	})
	if err != nil {
		return nil, err
	}
	if len(list) > 0 && list[0].Kind == feed.GapKind {
		marker, err := feed.ParseGap(list[0].Document)
		if err != nil {
			return nil, unreadable(err)
		}
		if marker.Follows(after) {
			after = list[0].Seq - 1
		}
	}
	for i := range list {
		if list[i].Seq != after+int64(i)+1 {
			list = list[:i]
			break
		}
	}
	return list, nil
}

// ChangesAt implements feed.WebhookStore.
func (db *DB) ChangesAt(ctx context.Context, home, company string, seqs []int64) (list []feed.Change, err error) {
	err = db.readHere(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, pool *pool, from string) error {
		list, err = readChanges(ctx, pool, expandHere(feedSQL+changesAt, home, from), home, from, company, seqs)
		return err
	})
	return list, err
}

// readChanges returns only changes that survive a failover. A lost change's number would be used again, and a consumer
// whose cursor had passed it would miss the new change.
func readChanges(ctx context.Context, pool *pool, sql string, args ...any) ([]feed.Change, error) {
	rows, err := pool.QueryConfirmed(ctx, sql, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, func(row pgx.CollectableRow) (c feed.Change, err error) {
		var date *string
		err = row.Scan(&c.Seq, &c.Kind, &c.Employee, &date, plain{&c.Document}, &c.At)
		if date != nil {
			c.Date = *date
		}
		c.At = c.At.UTC()
		return c, err
	})
}

// LastChanges implements feed.Store. It is a poll, so on CockroachDB it misses the last few seconds.
func (db *DB) LastChanges(ctx context.Context, home string, companies []string) (last map[string]int64, err error) {
	err = db.poll(ctx, readLane(home), func(ctx context.Context, q querier) error {
		rows, err := q.Query(ctx, lastChangesSQL, home, companies)
		if err != nil {
			return err
		}
		last = make(map[string]int64)
		var company string
		var seq int64
		_, err = pgx.ForEachRow(rows, []any{&company, &seq}, func() error {
			last[company] = seq
			return nil
		})
		return err
	})
	return last, err
}

// The statements of webhooks. While a company moves its rows are read-only, so no webhook of it is served.
const (
	// listedWebhooksSQL reads the operator's active webhooks of the companies $2 with their backlogs. If retention has deleted
	// the first change of a backlog, the current time stands in for that change's time, so that the backlog is still reported.
	listedWebhooksSQL = backlogColumns + listedWebhooks + backlogJoins

	listedWebhooks = `
FROM unnest($2::text[]) AS u (company_id)
JOIN webhooks AS w
    ON w.crdb_region = $1::text::crdb_internal_region AND w.company_id = u.company_id`
	backlogColumns = `SELECT w.company_id, w.webhook, w.url, w.secret, CASE WHEN w.old_until > now() THEN w.old_secret ELSE '' END, w.next_seq,
			(SELECT count(*) FROM deliveries AS d WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = w.company_id
				AND d.webhook = w.webhook AND d.state = 'waiting'),
			(SELECT count(*) FROM deliveries AS d WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = w.company_id
				AND d.webhook = w.webhook AND d.state = 'dead'),
			coalesce(c.changed_at, CASE WHEN w.next_seq < (SELECT t.next_seq FROM timesheets AS t
				WHERE t.crdb_region = $1::text::crdb_internal_region AND t.company_id = w.company_id) THEN now() END)`
	backlogJoins = `
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = w.company_id AND h.moving_from IS NULL
LEFT JOIN changes AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = w.company_id AND c.seq = w.next_seq
WHERE w.state = 'active' AND w.url <> ''`

	waitingSQL = `SELECT seq, employee_id, state, attempts, coalesce(next_at, changed_at), last_error FROM deliveries
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND state = 'waiting'
		ORDER BY seq LIMIT $4`
	// openFenceSQL locks the fence of a company that is not moving.
	openFenceSQL = `SELECT h.epoch FROM homes AS h
		WHERE h.crdb_region = $1::text::crdb_internal_region AND h.company_id = $2 AND h.moving_from IS NULL
FOR SHARE OF h`
	advanceWebhookSQL = `UPDATE webhooks SET next_seq = $5
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND next_seq = $4`
	acceptedSQL = `DELETE FROM deliveries
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND seq = ANY ($4::int8[])`
	// keepSQL stores deliveries that were not accepted. It takes the employee from the stored change, because an erasure
	// may have renamed the employee since the change was read.
	keepSQL = `INSERT INTO deliveries (crdb_region, company_id, webhook, seq, employee_id, state, attempts, next_at, last_error, changed_at)
		SELECT $1::text::crdb_internal_region, $2, $3, u.seq, c.employee_id, u.state, u.attempts, u.next_at, u.error, statement_timestamp()
		FROM unnest($4::int8[], $5::text[], $6::int8[], $7::timestamptz[], $8::text[]) AS u (seq, state, attempts, next_at, error)
JOIN changes AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = $2 AND c.seq = u.seq
		ON CONFLICT (crdb_region, company_id, webhook, seq) DO UPDATE SET state = excluded.state, attempts = excluded.attempts,
			next_at = excluded.next_at, last_error = excluded.last_error, changed_at = excluded.changed_at`
)

// OperatorsWebhooks implements feed.WebhookStore.
func (db *DB) OperatorsWebhooks(ctx context.Context, home string, companies []string) ([]feed.WebhookState, error) {
	if len(companies) == 0 {
		return nil, nil
	}
	return webhookPoll[feed.WebhookState]{
		sql:        db.byKey(listedWebhooksSQL),
		args:       []any{companies},
		ofOperator: true,
		scan: func(row pgx.CollectableRow) (w feed.WebhookState, err error) {
			var oldest *time.Time
			err = row.Scan(&w.Company, &w.Name, &w.URL, &w.Secret, &w.OldSecret, &w.NextSeq, &w.Waiting, &w.Dead, &oldest)
			w.Oldest = valueOf(oldest)
			return w, err
		},
		work: func(w *feed.WebhookState) (webhookKey, bool) {
			return webhookKey{w.Company, w.Name}, w.Waiting > 0 || !w.Oldest.IsZero()
		},
		update: func(w *feed.WebhookState, now *webhooks.Active) {
			w.URL = now.URL
			w.Secret = now.Secret
			w.OldSecret = now.OldSecret
			w.NextSeq = now.NextSeq
		},
	}.run(ctx, db, home)
}

// Deliveries implements feed.WebhookStore. After a restore it fails until CompaniesComplete has been called. Every pass of a
// webhook begins with this read, so nothing is delivered meanwhile, even by a sender whose poll has not seen the restore.
func (db *DB) Deliveries(ctx context.Context, home, company, webhook string, limit int) (list []feed.Delivery, err error) {
	err = db.query(ctx, readLane(home), func(ctx context.Context, pool *pool) error {
		if err := holdWebhooks(ctx, pool); err != nil {
			return err
		}
		rows, err := pool.Query(ctx, waitingSQL, home, company, webhook, limit)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, pgx.RowToStructByPos[feed.Delivery])
		return err
	})
	return list, err
}

// SaveDeliveries implements feed.WebhookStore.
func (db *DB) SaveDeliveries(
	ctx context.Context, home string, w *feed.Webhook, next int64, keep []feed.Delivery, accepted []int64,
) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if err := db.lockOpenFence(ctx, tx, home, w.Company); err != nil {
			return err
		}
		tag, err := tx.Exec(ctx, advanceWebhookSQL, home, w.Company, w.Name, w.NextSeq, next)
		if err != nil || tag.RowsAffected() == 0 {
			// If no row matched, another node has advanced the webhook and has recorded its own deliveries.
			return err
		}
		if len(accepted) > 0 {
			if _, err := tx.Exec(ctx, acceptedSQL, home, w.Company, w.Name, accepted); err != nil {
				return err
			}
		}
		return db.saveKept(ctx, tx, home, w, keep)
	})
}

func (db *DB) saveKept(ctx context.Context, tx pgx.Tx, home string, w *feed.Webhook, keep []feed.Delivery) error {
	if len(keep) == 0 {
		return nil
	}
	n := len(keep)
	seqs := make([]int64, n)
	states := make([]string, n)
	attempts := make([]int64, n)
	nexts := make([]time.Time, n)
	reasons := make([]string, n)
	for i, d := range keep {
		seqs[i] = d.Seq
		states[i] = d.State
		attempts[i] = int64(d.Attempts)
		nexts[i] = d.NextAt
		reasons[i] = d.LastError
	}
	_, err := tx.Exec(ctx, db.byKey(keepSQL), home, w.Company, w.Name, seqs, states, attempts, nexts, reasons)
	return err
}

// lockOpenFence refuses a company whose home is elsewhere, or that is moving: its rows are read-only then.
func (db *DB) lockOpenFence(ctx context.Context, tx pgx.Tx, home, company string) error {
	var epoch int64
	err := tx.QueryRow(ctx, db.dialect(withLookupJoins(openFenceSQL), openFenceSQL), home, company).Scan(&epoch)
	if isNoRows(err) {
		return punch.Retryable(punch.Unavailable, 10*time.Second, "the company is moving to another region; try again", nil)
	}
	return err
}
