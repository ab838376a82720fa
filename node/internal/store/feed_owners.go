package store

import (
	"context"
	"encoding/json/v2"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

// An owner's webhook is a row of webhooks whose url is empty. Its address is in owner_url, and its state is 'owned' where
// the operator's have 'active'. The command `webhook replay` of release 0.4 could overwrite the state, so only the
// empty url tells the two kinds apart for certain.
var (
	ownersWebhooksSQL = `SELECT w.company_id, w.webhook, w.owner_url, w.kinds, w.secret,
			CASE WHEN w.old_until > now() THEN w.old_secret ELSE '' END, w.next_seq, w.changed_at, CASE WHEN w.testing THEN w.test_at END,
			w.next_seq < coalesce((SELECT t.next_seq FROM timesheets AS t
				WHERE t.crdb_region = $1::text::crdb_internal_region AND t.company_id = w.company_id), 1)
			OR (SELECT count(*) FROM deliveries AS d WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = w.company_id
				AND d.webhook = w.webhook AND d.state = 'waiting' AND d.next_at <= now()) > 0,
			(SELECT count(*) FROM deliveries AS d WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = w.company_id
				AND d.webhook = w.webhook AND d.state = 'waiting') > 0,
			coalesce((SELECT r.document FROM company_documents AS r WHERE r.crdb_region = $1::text::crdb_internal_region
				AND r.company_id = w.company_id AND r.name = '` + restoreWaitDocument + `'), ''),
			` + webhookMakerColumns(`e.crdb_region = $1::text::crdb_internal_region AND e.company_id = w.company_id`) + listedWebhooks + `
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = w.company_id AND h.moving_from IS NULL
WHERE w.url = '' AND w.state <> 'gone'`

	companyWebhooksSQL = `SELECT w.webhook, w.url <> '', w.state = 'gone',
			(SELECT count(*) FROM deliveries AS d WHERE HERE(d) AND d.webhook = w.webhook AND d.state = 'waiting'),
			(SELECT count(*) FROM deliveries AS d WHERE HERE(d) AND d.webhook = w.webhook AND d.state = 'dead'),
			w.owner_url, w.kinds, coalesce((SELECT max(e.name) FROM employees AS e WHERE HERE(e) AND e.employee_id = w.made_by), ''),
			coalesce(w.made_at, w.changed_at), w.test_at, w.testing, w.results, ` + webhookMakerColumns(`HERE(e)`) + `
		FROM webhooks AS w WHERE HERE(w) ORDER BY w.webhook`
)

const (
	// addOwnersWebhookSQL starts the webhook at the company's next change. It leaves changed_by empty, so that made_by is
	// the only column that names a person.
	addOwnersWebhookSQL = `INSERT INTO webhooks (crdb_region, company_id, webhook, url, state, next_seq, changed_at, changed_by,
			owner_url, kinds, made_by, made_at, secret)
		VALUES ($1::text::crdb_internal_region, $2, $3, '', 'owned',
			(SELECT coalesce(max(next_seq), 1) FROM timesheets WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2),
			statement_timestamp(), '', $4, $5, $6, $7, $8)`

	ofWebhook       = ` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND webhook = $3`
	ofOwnersWebhook = ofWebhook + ` AND url = ''`
)

// CompanyWebhooks returns the webhooks of a company, the operator's included, in the order of their names.
func (db *DB) CompanyWebhooks(ctx context.Context, home, company string) (list []webhooks.Webhook, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		into(&list, scanWebhook, v.queue(companyWebhooksSQL))
		return nil
	})
	return list, err
}

func scanWebhook(row pgx.CollectableRow) (w webhooks.Webhook, err error) {
	var kinds, results string
	var tested *time.Time
	var maker webhookMaker
	err = row.Scan(&w.Name, &w.Operator, &w.Disabled, &w.Waiting, &w.GivenUp,
		&w.URL, &kinds, &w.MadeByName, &w.MadeAt, &tested, &w.Testing, &results, &maker.id, &maker.roles)
	if err != nil {
		return w, err
	}
	if w.Operator {
		all := webhooks.Target{Kinds: slices.Clone(webhooks.Kinds)}
		return webhooks.Webhook{Name: w.Name, Target: all, Operator: true, Disabled: w.Disabled, Waiting: w.Waiting, GivenUp: w.GivenUp}, nil
	}
	w.Kinds = strings.Fields(kinds)
	w.MadeBy = maker.id
	w.Orphaned = maker.gone()
	w.MadeAt = w.MadeAt.UTC()
	if tested != nil {
		w.TestAt = *tested
	}
	err = json.Unmarshal([]byte(results), &w.Results)
	return w, err
}

// EditWebhook decides and stores a request under the company's lock, and returns the webhook as Decide does.
func (db *DB) EditWebhook(ctx context.Context, by access.Actor, company string, r *webhooks.Request) (w webhooks.Webhook, err error) {
	err = db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		var all []webhooks.Webhook
		into(&all, scanWebhook, v.queue(companyWebhooksSQL))
		l := newCredentialLoader(v)
		l.queuePeople(r.By)
		if _, err := v.presentedSession(ctx, by); err != nil {
			return err
		}
		// An operator's subject may be the id of an employee, in whose name the webhook would wait from the start.
		request := *r
		if by.Has(auth.Operator) && l.Waits(credential.OfWebhook(r.By)) != "" {
			request.By = "(operator)"
		}
		w, err = request.Decide(all)
		if err != nil {
			return err
		}
		v.queueWebhook(r, &w)
		document, err := json.Marshal(struct {
			Host  string   `json:"host"`
			Kinds []string `json:"kinds"`
		}{w.Host(), w.Kinds})
		if err != nil {
			return err
		}
		return writeAudit(ctx, by, v.tx, v.home, company, audited{action: "webhook", subject: w.Name + " " + string(r.Op), document: string(document)})
	})
	return w, err
}

// queueWebhook queues the writes of a request, whose result is w.
func (v *companyView) queueWebhook(r *webhooks.Request, w *webhooks.Webhook) {
	queue := func(sql string, args ...any) { v.tx.Queue(sql, append([]any{v.home, v.company, w.Name}, args...)...) }
	kinds := strings.Join(w.Kinds, " ")
	v.tx.Queue(announceSQL, v.home, []string{v.company})
	if strings.Contains(kinds, webhooks.NoticePrefix) {
		v.queueWatch()
	}
	switch r.Op {
	case webhooks.Add:
		queue(addOwnersWebhookSQL, w.URL, kinds, w.MadeBy, w.MadeAt, r.Secret)
	case webhooks.Change:
		queue(`UPDATE webhooks SET state = 'owned', changed_at = statement_timestamp(), owner_url = $4, kinds = $5, made_by = $6, made_at = $7`+
			ofOwnersWebhook, w.URL, kinds, w.MadeBy, w.MadeAt)
		queue(`UPDATE deliveries SET state = 'waiting', attempts = 0, next_at = statement_timestamp(), changed_at = statement_timestamp()` + ofWebhook)
	case webhooks.Test:
		queue(`UPDATE webhooks SET testing = true, test_at = $4`+ofOwnersWebhook, w.TestAt)
	case webhooks.Remove:
		queue(`DELETE FROM webhooks` + ofOwnersWebhook)
		queue(`DELETE FROM deliveries` + ofWebhook)
	}
}

// OwnersWebhooks implements webhooks.Queue.
func (db *DB) OwnersWebhooks(ctx context.Context, home string, companies []string) (list []webhooks.Active, err error) {
	if len(companies) == 0 {
		return nil, nil
	}
	return webhookPoll[webhooks.Active]{
		sql:  db.byKey(ownersWebhooksSQL),
		args: []any{companies},
		scan: scanActive(home, true),
		work: func(w *webhooks.Active) (webhookKey, bool) {
			return webhookKey{w.Company, w.Name}, w.Behind || !w.TestAt.IsZero()
		},
		update: func(w, now *webhooks.Active) {
			now.Behind = w.Behind
			now.Waiting = w.Waiting
			*w = *now
		},
	}.run(ctx, db, home)
}

// SaveResults implements webhooks.Queue. It saves nothing if the webhook has been removed or has another URL by now, so a
// test that was under way is then sent again, to the new URL.
func (db *DB) SaveResults(ctx context.Context, w *webhooks.Active, results []webhooks.Result) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if err := db.lockOpenFence(ctx, tx, w.Home, w.Company); err != nil {
			return err
		}
		found, err := queryStrings(ctx, tx, `SELECT results FROM webhooks`+ofOwnersWebhook+` AND owner_url = $4 FOR UPDATE`,
			w.Home, w.Company, w.Name, w.URL)
		if err != nil || len(found) == 0 {
			return err
		}
		var stored []webhooks.Result
		if err := json.Unmarshal([]byte(found[0]), &stored); err != nil {
			return err
		}
		text, err := json.Marshal(webhooks.Latest(stored, results))
		if err != nil {
			return err
		}
		return execLater(ctx, tx, `UPDATE webhooks SET results = $4, testing = (testing AND test_at <> $5)`+ofOwnersWebhook,
			w.Home, w.Company, w.Name, string(text), w.TestAt)
	})
}

// forgetWebhookMakers removes the employees' ids from the webhooks that they made. These webhooks wait until an owner
// keeps them.
func forgetWebhookMakers(ctx context.Context, v *companyView, employees []string) error {
	_, err := v.exec(ctx, `UPDATE webhooks AS t SET made_by = '' WHERE HERE(t) AND t.made_by = ANY ($4::text[])`, employees)
	return err
}

// forgetErasedWebhookMakers is forgetWebhookMakers for the erasures of release 0.4, which does not know the column.
func forgetErasedWebhookMakers(ctx context.Context, v *companyView) error {
	_, err := v.exec(ctx, `UPDATE webhooks AS t SET made_by = '' WHERE HERE(t) AND t.made_by <> '' AND EXISTS (SELECT 1 FROM erasures AS e
		WHERE HERE(e) AND e.employee_id = t.made_by AND t.made_at < e.until AND e.kept_from > '1970-01-01'::date)`)
	return err
}
