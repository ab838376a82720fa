package store

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

// The column timesheets.news_at is the minute in which a company last had something new for its webhooks: a change in its feed,
// or an edit of a webhook. A small index on it lets a poll skip all other companies. The column is NULL until the company has
// a webhook, and otherwise changes once a minute at most, so most folds need not update any index of timesheets. It is only a
// hint, because release 0.6 did not write it.
const (
	thisMinute = `date_trunc('minute', statement_timestamp())`

	// announceSQL sets news_at for the companies $2. It locks their rows in timesheets, so it must come before any write of a
	// webhook, as in an owner's edit.
	announceSQL = `INSERT INTO timesheets (crdb_region, company_id, news_at)
		SELECT $1::text::crdb_internal_region, u.company_id, ` + thisMinute + ` FROM unnest($2::text[]) AS u (company_id)
		ON CONFLICT (crdb_region, company_id) DO UPDATE SET news_at = excluded.news_at`

	// newsSQL reads the companies with recent news, those of the $3 webhooks after the company $2, and the control $4.
	newsSQL = `SELECT 'recent', company_id FROM timesheets
			WHERE crdb_region = $1::text::crdb_internal_region AND news_at > now() - interval '2 minutes'
		UNION ALL SELECT CASE WHEN (SELECT t.news_at FROM timesheets AS t
				WHERE t.crdb_region = $1::text::crdb_internal_region AND t.company_id = w.company_id) IS NULL THEN 'silent' ELSE 'turn' END, w.company_id
			FROM (SELECT company_id FROM webhooks WHERE crdb_region = $1::text::crdb_internal_region AND company_id > $2
				ORDER BY company_id LIMIT $3) AS w
		UNION ALL SELECT 'restored', value FROM controls WHERE name = $4`

	// webhooksInTurn is how many webhooks a poll reads although they have no news. It sets what an idle home costs. At one poll
	// a second, 1,000 webhooks take about a minute, for which a change that news_at has missed may then wait.
	webhooksInTurn = 16
	// announcePatience limits how long a poll waits for the locks of companies that have no news_at yet.
	announcePatience = 250 * time.Millisecond
)

// WebhookNews implements webhooks.Queue.
func (db *DB) WebhookNews(ctx context.Context, home, after string) (news webhooks.News, err error) {
	var rows []struct{ Kind, Value string }
	read := rowsInto(&rows, pgx.RowToStructByPos[struct{ Kind, Value string }], newsSQL, home, after, webhooksInTurn, restoredControl)
	if err := db.poll(ctx, readLane(home), read); err != nil {
		return news, err
	}
	var silent []string
	for _, row := range rows {
		switch row.Kind {
		case "recent":
			news.Recent = append(news.Recent, row.Value)
		case "restored":
			news.Hold = state.Set{state.Recovering}.Check(state.OperatorsWebhooks)
		case "silent":
			silent = append(silent, row.Value)
			fallthrough
		default:
			news.Turn = append(news.Turn, row.Value)
		}
	}
	if len(news.Turn) == webhooksInTurn {
		news.Next = slices.Max(news.Turn)
	}
	db.beginNews(ctx, home, distinct(silent))
	return news, nil
}

// beginNews gives a news_at to companies whose webhooks an older release has added, so that their folds keep it from now on.
func (db *DB) beginNews(ctx context.Context, home string, companies []string) {
	if len(companies) == 0 {
		return
	}
	ctx, cancel := db.cfg.Tempo.WithTimeout(fairshare.Impatient(ctx), announcePatience)
	defer cancel()
	err := db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		locks, err := db.lockSheets(ctx, tx, region.Name(home), companies)
		if err != nil {
			return err
		}
		return execLater(ctx, tx, announceSQL, home, slices.Sorted(maps.Keys(locks)))
	})
	if err != nil {
		// Their webhooks are still served in turn, and the next turn tries again.
		db.log.DebugContext(ctx, "companies with webhooks were not marked", "home", home, "error", err)
	}
}

// currentWebhooksSQL reads the webhooks of the companies $2 that may be served: the operator's if $3 is set, and otherwise the
// owners'. It reads neither timesheets nor changes, which a company's long transactions write.
const currentWebhooksSQL = `SELECT w.company_id, w.webhook, coalesce(nullif(w.url, ''), w.owner_url), w.kinds, w.secret,
		CASE WHEN w.old_until > now() THEN w.old_secret ELSE '' END, w.next_seq, w.changed_at, CASE WHEN w.testing THEN w.test_at END,
		false, false, ''
FROM webhooks AS w
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = w.company_id AND h.moving_from IS NULL
WHERE w.crdb_region = $1::text::crdb_internal_region AND w.company_id = ANY ($2::text[]) AND w.state <> 'gone' AND (w.url <> '') = $3::bool`

type webhookKey struct{ company, name string }

// webhookPoll lists one kind of a home's webhooks.
type webhookPoll[T any] struct {
	sql        string
	args       []any // from $2 on
	ofOperator bool
	scan       pgx.RowToFunc[T]
	work       func(*T) (key webhookKey, has bool)
	update     func(*T, *webhooks.Active) // replaces everything but the backlog
}

// run polls the home. On CockroachDB it then reads the current rows of only those webhooks that have work, because an old row
// would repeat deliveries, or send them to an address that has been removed. An old backlog only causes a pass that finds nothing.
func (p webhookPoll[T]) run(ctx context.Context, db *DB, home string) ([]T, error) {
	var polled []T
	if err := db.poll(ctx, readLane(home), rowsInto(&polled, p.scan, p.sql, append([]any{home}, p.args...)...)); err != nil {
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
	read := rowsInto(&current, scanActive(home, false), db.byKey(currentWebhooksSQL), home, distinct(companies), p.ofOperator)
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

// scanActive reads a webhook that waits, after a restore or for an owner to keep it, as one without work. It then costs no more
// than an idle one, and keeps its position in the feed. The end of the wait announces the company.
func scanActive(home string, withMaker bool) pgx.RowToFunc[webhooks.Active] {
	return func(row pgx.CollectableRow) (w webhooks.Active, err error) {
		var kinds, wait string
		var test *time.Time
		var maker webhookMaker
		columns := []any{&w.Company, &w.Name, &w.URL, &kinds, &w.Secret, &w.OldSecret, &w.NextSeq, &w.ChangedAt, &test, &w.Behind, &w.Waiting, &wait}
		if withMaker {
			columns = append(columns, &maker.id, &maker.roles)
		}
		err = row.Scan(columns...)
		w.Home = home
		w.Kinds = strings.Fields(kinds)
		w.TestAt = valueOf(test)
		if !statesOfWait(wait).May(state.OwnWebhooks) || (withMaker && maker.gone()) {
			w.Behind = false
			w.Waiting = false
			w.TestAt = time.Time{}
		}
		return w, err
	}
}
