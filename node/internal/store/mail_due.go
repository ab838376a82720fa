package store

import (
	"context"
	"encoding/json/v2"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

const (
	// hasAddressSQL finds one e-mail address in the company $2. The order makes the planner use the index of addresses.
	hasAddressSQL = `SELECT email FROM employees WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		AND email > '' ORDER BY email LIMIT 1`

	// openEventsSQL finds the events of dayEventsSQL and requestEventsSQL for a whole home: those after $2 whose notice
	// is not finished. OpenEvents must agree with OpenNotices, because an event that only OpenEvents finds is never
	// finished, and would cause a pass over its company in every round.
	openEventsSQL = `SELECT u.company_id, u.made_at, h.moving_from IS NULL AND coalesce(n.due_at <= $3, true), u.document,
	u.notice LIKE 'invitation/%', m.document FROM (
		SELECT company_id, employee_id, status || '/' || work_date::text AS notice, folded_at AS made_at,
			CASE WHEN status = 'absent' AND folded_at > $5 THEN document END AS document
		FROM days WHERE ` + acrossHome + ` AND status IN ('absent', 'missing_out') AND work_date = ANY ($4::date[]) AND folded_at > $2
	UNION ALL SELECT c.company_id, c.employee_id, 'correction_requested/' || c.correction_id::text, c.made_at, NULL
		FROM (SELECT * FROM corrections WHERE ` + acrossHome + ` AND decision = 'requested' AND made_at > $2) AS c
LEFT JOIN decisions AS d
    ON d.crdb_region = $1::text::crdb_internal_region AND d.company_id = c.company_id AND d.correction_id = c.correction_id
		WHERE d.decision IS NULL
	UNION ALL SELECT c.company_id, c.employee_id, 'correction_' || d.decision || '/' || c.correction_id::text, d.made_at, NULL
		FROM (SELECT * FROM decisions WHERE ` + acrossHome + ` AND decision IN ('accepted', 'refused') AND made_at > $2) AS d
JOIN corrections AS c
    ON c.crdb_region = $1::text::crdb_internal_region AND c.company_id = d.company_id AND c.correction_id = d.correction_id
		WHERE c.decision = 'requested'
	UNION ALL SELECT company_id, employee_id, 'leave_' || state || '/' || request_id::text, changed_at, NULL
		FROM leave_requests AS l WHERE ` + acrossHome + ` AND changed_at > $2 AND ` + leaveEvent + `
	UNION ALL SELECT company_id, employee_id, notice, made_at, NULL
		FROM notices WHERE ` + acrossHome + ` AND due_at IS NOT NULL AND made_at > $2
		AND (notice LIKE 'invitation/%' OR notice LIKE 'new_device/%' OR notice LIKE 'rota%')) AS u
LEFT JOIN notices AS n
    ON n.crdb_region = $1::text::crdb_internal_region AND n.company_id = u.company_id AND n.employee_id = u.employee_id AND n.notice = u.notice
JOIN company_documents AS m
    ON m.crdb_region = $1::text::crdb_internal_region AND m.company_id = u.company_id AND m.name = '` + mailDocument + `'
JOIN homes AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id
	WHERE n.notice IS NULL OR n.due_at IS NOT NULL`

	// companiesPerSwitch bounds the fences that one transaction locks.
	companiesPerSwitch = 2000
	// companiesPerAddressCheck bounds the statements of one round trip.
	companiesPerAddressCheck = 200
)

// OpenEvents implements notify.Store.
func (db *DB) OpenEvents(ctx context.Context, home string, since, now time.Time, take func(notify.Event)) error {
	var events map[string][]notify.Event
	err := db.poll(ctx, readLane(home), func(ctx context.Context, q querier) error {
		events = make(map[string][]notify.Event)
		var row eventRow
		args := []any{home, since, now, datesOfNotices(now), now.Add(-notify.NoShowAfter)}
		return eachRow(ctx, q, db.dialect(openEventsSQL, withLookups(openEventsSQL)), args, row.targets(), func() error {
			if e, wanted := row.event(now); wanted {
				events[e.Company] = append(events[e.Company], e)
			}
			return nil
		})
	})
	if err != nil {
		return err
	}
	companies, err := db.withAddresses(ctx, home, slices.Sorted(maps.Keys(events)))
	for _, company := range companies {
		for _, e := range events[company] {
			take(e)
		}
	}
	return err
}

// eventRow is a row of openEventsSQL.
type eventRow struct {
	notify.Event
	day        *string // the document of a no-show's day
	invitation bool
	mailSwitch string
}

func (r *eventRow) targets() []any {
	return []any{&r.Company, &r.At, &r.Due, &r.day, &r.invitation, &r.mailSwitch}
}

// event returns the row's event, unless it happened before the company's mail was switched on. It ignores an unreadable
// document, because the pass over its company reports the error.
func (r *eventRow) event(now time.Time) (e notify.Event, wanted bool) {
	e = r.Event
	var day attendance.Day
	if e.Due && r.day != nil && decodeDay(&day, *r.day) == nil && len(day.Shifts) > 0 {
		e.Due = !now.Before(direction.InDue(&day.Shifts[0]).Add(notify.NoShowAfter))
	}
	var on mailSwitch
	_ = json.Unmarshal([]byte(r.mailSwitch), &on)
	return e, r.invitation || e.At.After(on.Since)
}

// withAddresses returns those of the companies in which somebody has an e-mail address. Each company gets a statement of
// its own, because in a join CockroachDB would apply the limit only after it has read the whole roster.
func (db *DB) withAddresses(ctx context.Context, home string, companies []string) ([]string, error) {
	found := make(map[string]bool)
	for page := range slices.Chunk(companies, companiesPerAddressCheck) {
		err := db.query(ctx, readLane(home), func(ctx context.Context, pool *pool) error {
			return db.snapshot(ctx, pool, false, func(tx *dbconn.Tx) error {
				for _, company := range page {
					each(tx.Queue(hasAddressSQL, home, company), pgx.RowTo[string], func(*string) { found[company] = true })
				}
				return nil
			})
		})
		if err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(companies, func(company string) bool { return !found[company] }), nil
}

// awaitingMail returns the companies that have an e-mail address but whose mail is not switched on. Unless since is zero,
// it looks only at companies whose roster has changed since then. The second statement reads a company's addresses only
// once, because its mail is switched on afterwards.
func (db *DB) awaitingMail(ctx context.Context, home string, since time.Time) (companies []string, _ error) {
	candidates := `SELECT company_id FROM homes WHERE crdb_region = $1::text::crdb_internal_region`
	args := []any{home}
	if !since.IsZero() {
		candidates = `SELECT company_id FROM employees WHERE ` + acrossHome + ` AND changed_at > $2`
		args = append(args, since)
	}
	withoutMail, err := db.pollStrings(ctx, home, `SELECT h.company_id FROM (SELECT DISTINCT company_id FROM (`+candidates+`) AS c) AS h
		WHERE (SELECT m.name FROM company_documents AS m WHERE m.crdb_region = $1::text::crdb_internal_region
			AND m.company_id = h.company_id AND m.name = '`+mailDocument+`') IS NULL ORDER BY 1`, args...)
	if err != nil {
		return nil, err
	}
	for page := range slices.Chunk(withoutMail, companiesPerSwitch) {
		found, err := db.pollStrings(ctx, home, `SELECT DISTINCT company_id FROM employees WHERE crdb_region = $1::text::crdb_internal_region
			AND company_id = ANY ($2::text[]) AND email > '' ORDER BY 1`, home, page)
		if err != nil {
			return nil, err
		}
		companies = append(companies, found...)
	}
	return companies, nil
}

// SwitchMailOn implements notify.Store.
func (db *DB) SwitchMailOn(ctx context.Context, home string, since, now time.Time) error {
	companies, err := db.awaitingMail(ctx, home, since)
	if err != nil {
		return err
	}
	document, err := change.EncodeDocument(mailDocument, mailSwitch{now.UTC()})
	if err != nil {
		return err
	}
	sql := `WITH switched AS (INSERT INTO company_documents (crdb_region, company_id, name, document)
			SELECT h.crdb_region, h.company_id, $3::text, $4::text FROM homes AS h WHERE h.crdb_region = $1::text::crdb_internal_region
			AND h.company_id = ANY ($2::text[]) AND h.moving_from IS NULL ORDER BY h.company_id` + db.dialect(``, ` FOR SHARE OF h`) + `
			ON CONFLICT (crdb_region, company_id, name) DO NOTHING RETURNING crdb_region, company_id)
		INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject, document)
		SELECT crdb_region, company_id, statement_timestamp(), gen_random_uuid(), $5::text, $6::text, 'document', $3::text, $4::text FROM switched`
	actor := access.Node.Logged
	for page := range slices.Chunk(companies, companiesPerSwitch) {
		if err := db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
			return execLater(ctx, tx, sql, home, page, mailDocument, document, actor.Name, actor.Role)
		}); err != nil {
			return err
		}
	}
	return nil
}
