package crdb

import (
	"context"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/payroll/webhooks"
)

// currentWebhooksSQL reads the webhooks of the companies $2 that may be served: the operator's if $3 is set, and otherwise the
// owners'. It reads neither timesheets nor changes, which a company's long transactions write.
const currentWebhooksSQL = `SELECT w.company_id, w.webhook, coalesce(nullif(w.url, ''), w.owner_url), w.kinds, w.secret,
		CASE WHEN w.old_until > now() THEN w.old_secret ELSE '' END, w.next_seq, w.changed_at, CASE WHEN w.testing THEN w.test_at END, false
FROM webhooks AS w
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = w.company_id AND h.moving_from IS NULL
WHERE w.crdb_region = $1::text::crdb_internal_region AND w.company_id = ANY ($2::text[]) AND w.state <> 'gone' AND (w.url <> '') = $3::bool`

type webhookKey struct{ company, name string }

// webhookPoll lists one kind of a home's webhooks.
type webhookPoll[T any] struct {
	sql        string
	ofOperator bool
	scan       pgx.RowToFunc[T]
	work       func(*T) (key webhookKey, has bool)
	update     func(*T, *webhooks.Active) // replaces everything but the backlog
}

// run polls the home. On CockroachDB it then reads the current rows of only those webhooks that have work, because an old row
// would repeat deliveries, or send them to an address that has been removed. An old backlog only causes a pass that finds nothing.
func (p webhookPoll[T]) run(ctx context.Context, db *DB, home string) ([]T, error) {
	var polled []T
	if err := db.poll(ctx, readLane(home), rowsInto(&polled, p.scan, p.sql, home)); err != nil {
		return nil, err
	}
	var list []T
	var companies []string
	busy := make(map[webhookKey]*T)
	for i := range polled {
		if key, has := p.work(&polled[i]); has && db.Engine == CockroachDB {
			busy[key] = &polled[i]
			companies = append(companies, key.company)
		} else {
			list = append(list, polled[i])
		}
	}
	if len(busy) == 0 {
		return list, nil
	}

	var current []webhooks.Active
	read := rowsInto(&current, scanActive(home), db.byKey(currentWebhooksSQL), home, distinct(companies), p.ofOperator)
	if err := db.query(ctx, readLane(home), db.withoutWaiting(read)); err != nil {
		return nil, err
	}
	for i := range current {
		if w := busy[webhookKey{current[i].Company, current[i].Name}]; w != nil {
			p.update(w, &current[i])
			list = append(list, *w)
		}
	}
	return list, nil
}

func scanActive(home string) pgx.RowToFunc[webhooks.Active] {
	return func(row pgx.CollectableRow) (w webhooks.Active, err error) {
		var kinds string
		var test *time.Time
		err = row.Scan(&w.Company, &w.Name, &w.URL, &kinds, &w.Secret, &w.OldSecret, &w.NextSeq, &w.ChangedAt, &test, &w.Behind)
		w.Home = home
		w.Kinds = strings.Fields(kinds)
		w.TestAt = valueOf(test)
		return w, err
	}
}
