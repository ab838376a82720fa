package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/punch"
)

// WebhookInfo is a webhook as an operator sees it, without its secret.
type WebhookInfo struct {
	Name, URL     string
	NextSeq, Last int64 // Last is the highest number of the company's changes
	Waiting, Dead int64
	LastError     string // of the newest delivery that failed
	ChangedAt     time.Time
	ChangedBy     string
	Disabled      bool // its receiver answered 410
}

func isNoRows(err error) bool { return errors.Is(err, pgx.ErrNoRows) }

// changeWebhook runs do in a transaction in which the company is not moving, and writes the subject to the audit log. The
// address of a webhook may contain a secret, so the log does not have it.
func (db *DB) changeWebhook(ctx context.Context, by access.Actor, company, subject string, do func(ctx context.Context, tx pgx.Tx, home string) error) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		c, err := oneCompany(ctx, tx, company)
		if err != nil {
			return err
		}
		if c.MovingFrom != "" {
			return punch.Errorf(punch.Conflict, "company %s is moving from %s to %s; finish the move first", company, c.MovingFrom, c.HomeRegion)
		}
		if err := db.lockOpenFence(ctx, tx, c.HomeRegion, company); err != nil {
			return err
		}
		if err := do(ctx, tx, c.HomeRegion); err != nil {
			return err
		}
		return writeAudit(ctx, by, tx, c.HomeRegion, company, audited{action: "webhook", subject: subject})
	})
}

// AddWebhook stores a webhook, or replaces its address and secret, and returns the number of the next change that it will
// get. A new webhook starts at w.NextSeq or, if that is 0, at the company's next change. It does not replace an owner's
// webhook.
func (db *DB) AddWebhook(ctx context.Context, by access.Actor, w feed.Webhook) (next int64, err error) {
	err = db.changeWebhook(ctx, by, w.Company, w.Name+" added", func(ctx context.Context, tx pgx.Tx, home string) error {
		if err := execLater(ctx, tx, announceSQL, home, []string{w.Company}); err != nil {
			return err
		}
		next = w.NextSeq
		if next == 0 {
			// A company without a timesheet has no change yet.
			err := tx.QueryRow(ctx, `SELECT coalesce(max(next_seq), 1) FROM timesheets
				WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`, home, w.Company).Scan(&next)
			if err != nil {
				return err
			}
		}
		err := tx.QueryRow(ctx, `INSERT INTO webhooks (crdb_region, company_id, webhook, url, secret, state, next_seq, changed_at, changed_by)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, 'active', $6, statement_timestamp(), $7)
			ON CONFLICT (crdb_region, company_id, webhook) DO UPDATE SET url = excluded.url, secret = excluded.secret,
				state = 'active', old_secret = '', old_until = NULL, changed_at = excluded.changed_at, changed_by = excluded.changed_by
			WHERE webhooks.url <> '' RETURNING next_seq`, home, w.Company, w.Name, w.URL, w.Secret, next, by.Logged.Name).Scan(&next)
		if isNoRows(err) {
			return punch.Errorf(punch.Conflict, "an owner of company %s has added the webhook %s: choose another name, or remove it first", w.Company, w.Name)
		}
		return err
	})
	return next, err
}

// RotateWebhook gives a webhook a new secret. For the duration of overlap, deliveries are signed with the previous secret
// too. A rotation during an overlap keeps the oldest secret as the previous one, because it is usually a retry, and the
// receiver has never seen the secret in between.
func (db *DB) RotateWebhook(ctx context.Context, by access.Actor, w feed.Webhook, overlap time.Duration) error {
	return db.changeWebhook(ctx, by, w.Company, w.Name+" rotated", func(ctx context.Context, tx pgx.Tx, home string) error {
		tag, err := tx.Exec(ctx, `UPDATE webhooks SET old_secret = CASE WHEN old_until > now() THEN old_secret ELSE secret END,
				old_until = now() + $5::float8 * interval '1 second', secret = $4, changed_at = statement_timestamp(), changed_by = $6
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3`,
			home, w.Company, w.Name, w.Secret, overlap.Seconds(), by.Logged.Name)
		if err == nil && tag.RowsAffected() == 0 {
			err = punch.Errorf(punch.NotFound, "company %s has no webhook %s", w.Company, w.Name)
		}
		return err
	})
}

// DisableWebhook stops deliveries and keeps the webhook's position, unless its address has changed meanwhile.
func (db *DB) DisableWebhook(ctx context.Context, w *feed.Webhook) error {
	return db.changeWebhook(ctx, access.Node, w.Company, w.Name+" answered 410", func(ctx context.Context, tx pgx.Tx, home string) error {
		_, err := tx.Exec(ctx, `UPDATE webhooks SET state = 'gone'
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND (url = $4 OR owner_url = $4)`,
			home, w.Company, w.Name, w.URL)
		return err
	})
}

// RemoveWebhook removes a webhook and its deliveries.
func (db *DB) RemoveWebhook(ctx context.Context, by access.Actor, company, name string) error {
	return db.changeWebhook(ctx, by, company, name+" removed", func(ctx context.Context, tx pgx.Tx, home string) error {
		tag, err := tx.Exec(ctx, `DELETE FROM webhooks
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3`, home, company, name)
		if err == nil && tag.RowsAffected() == 0 {
			err = punch.Errorf(punch.NotFound, "company %s has no webhook %s", company, name)
		}
		if err == nil {
			_, err = tx.Exec(ctx, `DELETE FROM deliveries
				WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3`, home, company, name)
		}
		return err
	})
}

// ReplayWebhook makes dead deliveries due again, each with its original number. If from is above 0, every change from
// that number on is sent again. It also resumes a disabled webhook.
func (db *DB) ReplayWebhook(ctx context.Context, by access.Actor, company, name string, from int64) (dead int64, err error) {
	err = db.changeWebhook(ctx, by, company, name+" replayed", func(ctx context.Context, tx pgx.Tx, home string) error {
		if err := execLater(ctx, tx, announceSQL, home, []string{company}); err != nil {
			return err
		}
		tag, err := tx.Exec(ctx, `UPDATE webhooks SET state = CASE WHEN url = '' THEN 'owned' ELSE 'active' END,
				next_seq = CASE WHEN $4::int8 > 0 AND $4::int8 < next_seq THEN $4::int8 ELSE next_seq END
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3`, home, company, name, from)
		if err == nil && tag.RowsAffected() == 0 {
			err = punch.Errorf(punch.NotFound, "company %s has no webhook %s", company, name)
		}
		if err != nil {
			return err
		}
		// Deliveries from that number on need no rows, because their changes are sent again anyway.
		if from > 0 {
			_, err = tx.Exec(ctx, `DELETE FROM deliveries
				WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND seq >= $4`, home, company, name, from)
			if err != nil {
				return err
			}
		}
		tag, err = tx.Exec(ctx, `UPDATE deliveries SET state = 'waiting', attempts = 0, next_at = statement_timestamp(),
				changed_at = statement_timestamp()
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3 AND state = 'dead'`, home, company, name)
		dead = tag.RowsAffected()
		return err
	})
	return dead, err
}

// ListWebhooks returns the webhooks of a company in the order of their names.
func (db *DB) ListWebhooks(ctx context.Context, company string) (list []WebhookInfo, err error) {
	c, err := db.Company(ctx, company)
	if err != nil {
		return nil, err
	}
	from := c.HomeRegion
	if c.MovingFrom != "" {
		from = c.MovingFrom
	}
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		rows, err := pool.Query(ctx, expandHere(`SELECT w.webhook, CASE WHEN w.url = '' THEN w.owner_url ELSE w.url END, w.next_seq,
				coalesce((SELECT max(t.next_seq) - 1 FROM timesheets AS t WHERE HERE(t)), 0),
				(SELECT count(*) FROM deliveries AS d WHERE HERE(d) AND d.webhook = w.webhook AND d.state = 'waiting'),
				(SELECT count(*) FROM deliveries AS d WHERE HERE(d) AND d.webhook = w.webhook AND d.state = 'dead'),
				coalesce((SELECT max(d.last_error) FROM deliveries AS d WHERE HERE(d) AND d.webhook = w.webhook
					AND d.changed_at = (SELECT max(l.changed_at) FROM deliveries AS l WHERE HERE(l) AND l.webhook = w.webhook)), ''),
				w.changed_at, w.changed_by, w.state NOT IN ('active', 'owned')
			FROM webhooks AS w WHERE HERE(w) ORDER BY w.webhook`, c.HomeRegion, from), c.HomeRegion, from, company)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, pgx.RowToStructByPos[WebhookInfo])
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("list the webhooks of company %s: %w", company, err)
	}
	return list, nil
}
