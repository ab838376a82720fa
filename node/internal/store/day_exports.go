package store

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// These are the statements of exports; expandHere explains HERE and the parameters $1 to $3. They use keyset pagination:
// a page starts after the key of the previous page's last row, so every page costs the same.
const (
	exportDaysSQL = `SELECT employee_id, work_date, revision, document FROM days
		WHERE HERE(days)
			AND work_date BETWEEN $4 AND $5 AND (work_date, employee_id) > ($6, $7)
		ORDER BY work_date, employee_id LIMIT $8`
	daysByEmployee = ` FROM days WHERE HERE(days)
			AND work_date BETWEEN $4 AND $5 AND (employee_id, work_date) > ($7, $6)
		ORDER BY employee_id, work_date`
	// exportTotalsSQL merges days and adjustments. %s takes an upper bound on the employee, without which each page would
	// read all later adjustments.
	exportTotalsSQL = `(SELECT employee_id, work_date, 0::int8 AS seq, document` + daysByEmployee + ` LIMIT $8)
		UNION ALL (SELECT a.employee_id, a.work_date, a.seq, a.document FROM adjustments AS a
			WHERE HERE(a) AND ` + booked + ` AND (a.employee_id, a.work_date, a.seq) > ($7, $6, $9) %s
			ORDER BY 1, 2, 3 LIMIT $8)
		ORDER BY 1, 2, 3 LIMIT $8`
	exportPunchesSQL = `SELECT employee_id, punch_id, coalesce(home_region, crdb_region::text), kind, punched_at, received_at, recorded_at,
			zone, utc_offset, entry_region, late, review, coalesce(source, ''), coalesce(note, ''),
			coalesce(sender_role, ''), coalesce(sender_subject, ''), coalesce(job, ''),
			coalesce(place, (SELECT l.place FROM punch_places AS l WHERE HERE(l) AND l.employee_id = punches.employee_id
				AND l.day = punches.day AND l.punch_id = punches.punch_id), '') FROM punches
		WHERE HERE(punches)
			AND day BETWEEN $4::date - 1 AND $5::date + 1 AND punched_at >= $6 AND punched_at < $7
			AND (day, employee_id, punch_id) > ($8, $9, $10)
		ORDER BY day, employee_id, punch_id LIMIT $11`
	// exportMarkSQL returns values of which one changes whenever an export of days or totals would. The first is the number
	// of the next change, because every new version of a day adds a change. The others cover what happens without one: an
	// erasure renames days after it has written its change, and opening balances and the rules for time off in lieu alter
	// totals without altering a day.
	exportMarkSQL = `SELECT coalesce((SELECT max(t.next_seq) FROM timesheets AS t WHERE HERE(t)), 1),
			(SELECT count(*) FROM erasures AS e WHERE HERE(e) AND e.pseudonym <> ''), count(*), max(f.changed_at),
			coalesce((SELECT d.document FROM company_documents AS d WHERE HERE(d) AND d.name = '` + change.AllowancesDocument + `'), '{}')
		FROM employees AS f WHERE HERE(f) AND f.flexitime_from IS NOT NULL`
	// lockHomeSQL keeps the company at its home until the commit.
	lockHomeSQL = `SELECT h.epoch FROM homes AS h WHERE h.crdb_region = $1::text::crdb_internal_region AND h.company_id = $2
FOR SHARE OF h`
	// punchesMarkSQL returns values that change with each new punch. A count and the latest time are enough, because a
	// node never changes or deletes a punch.
	punchesMarkSQL = `SELECT count(*), max(recorded_at) FROM punches
		WHERE HERE(punches)
			AND day BETWEEN $4::date - 1 AND $5::date + 1 AND punched_at >= $6 AND punched_at < $7`
)

// dayBounds returns the UTC dates that a query touches, and the instants at which it begins and ends.
func dayBounds(q *feed.ExportQuery) (from, to, start, end time.Time) {
	if !q.End.IsZero() {
		return q.Start.UTC().Truncate(24 * time.Hour), q.End.UTC().Truncate(24 * time.Hour), q.Start, q.End
	}
	from = q.From.Time()
	to = q.To.Time()
	return from, to, from, to.Add(24 * time.Hour)
}

// exportLook never accepts old rows, because an export must include the folds that its request has just caused.
func exportLook(q *feed.ExportQuery) board.Look { return board.Look{Fresh: true, Nearby: !q.Primary} }

// ExportDays implements feed.ExportStore.
func (db *DB) ExportDays(
	ctx context.Context, home string, q feed.ExportQuery, after *feed.DayRow, byEmployee bool, limit int,
) (list []feed.DayRow, err error) {
	sql := exportDaysSQL
	lastDate := time.Time{}
	last := ""
	if byEmployee {
		return db.exportTotals(ctx, home, q, cmp.Or(after, &feed.DayRow{}), limit)
	}
	if after != nil {
		lastDate = after.Date.Time()
		last = after.Employee
	}
	from, to, _, _ := dayBounds(&q)
	err = db.readHere(ctx, home, q.Company, exportLook(&q), func(ctx context.Context, pool *pool, old string) error {
		rows, err := pool.Query(ctx, expandHere(sql, home, old), home, old, q.Company, from, to, lastDate, last, limit)
		if err != nil {
			return err
		}
		list, err = collectDayPage(rows, func(row pgx.CollectableRow) (d feed.DayRow, err error) {
			var date time.Time
			err = row.Scan(&d.Employee, &date, &d.Revision, plain{&d.Document})
			d.Date = dateOf(date)
			return d, err
		})
		return err
	})
	return list, err
}

// exportTotals returns a page of days and of the adjustments that their dates pay, by employee.
func (db *DB) exportTotals(
	ctx context.Context, home string, q feed.ExportQuery, after *feed.DayRow, limit int,
) (list []feed.DayRow, err error) {
	_, err = db.readCompany(ctx, home, q.Company, exportLook(&q), func(ctx context.Context, v *companyView) error {
		args := []any{q.From.Time(), q.To.Time(), after.Date.Time(), after.Employee, limit}
		next, err := v.collect(ctx, pgx.RowTo[string],
			`SELECT employee_id`+daysByEmployee+` LIMIT 1 OFFSET $8`, args...)
		if err != nil {
			return err
		}
		args = append(args, after.Adjustment)
		bound := ``
		if len(next) > 0 {
			args = append(args, next[0])
			bound = `AND a.employee_id <= $10`
		}
		rows, err := v.last().query(ctx, fmt.Sprintf(exportTotalsSQL, bound), args...)
		if err != nil {
			return err
		}
		list, err = collectDayPage(rows, func(row pgx.CollectableRow) (d feed.DayRow, err error) {
			var date time.Time
			err = row.Scan(&d.Employee, &date, &d.Adjustment, plain{&d.Document})
			d.Date = dateOf(date)
			return d, err
		})
		return err
	})
	return list, err
}

// ExportPunches implements feed.ExportStore.
func (db *DB) ExportPunches(
	ctx context.Context, home string, q feed.ExportQuery, after *feed.PunchRow, limit int,
) (list []feed.PunchRow, err error) {
	from, to, start, end := dayBounds(&q)
	var day time.Time
	var employee string
	var id punch.ID
	if after != nil {
		day = after.ID.Day()
		employee = after.Employee
		id = after.ID
	}
	_, err = db.readCompany(ctx, home, q.Company, exportLook(&q), func(ctx context.Context, v *companyView) error {
		if err := db.expectPage(ctx, v, limit); err != nil {
			return err
		}
		rows, err := v.last().query(ctx, exportPunchesSQL, from, to, start, end, day, employee, [16]byte(id), limit)
		if err != nil {
			return err
		}
		list = make([]feed.PunchRow, 0, limit)
		p := feed.PunchRow{Company: q.Company}
		var id [16]byte
		var kind, place string
		_, err = pgx.ForEachRow(rows, []any{
			&p.Employee, &id, &p.HomeRegion, &kind, &p.PunchedAt, &p.ReceivedAt, &p.RecordedAt, &p.Zone, &p.UTCOffset, &p.EntryRegion, &p.Late,
			&p.NeedsReview, &p.Source, &p.Note, &p.Sender.Role, &p.Sender.Subject, &p.Job, &place,
		}, func() error {
			p.ID = punch.ID(id)
			p.Kind = punch.Kind(kind)
			p.Place = punch.ParsePlace(place)
			list = append(list, p)
			return nil
		})
		return err
	})
	return list, err
}

// AuditExport implements feed.ExportStore. It may run while the company is moving, because the entry is either written at
// the new home or carried there by the move.
func (db *DB) AuditExport(ctx context.Context, by access.Actor, home string, q feed.ExportQuery) error {
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		var epoch int64
		err := tx.QueryRow(ctx, db.dialect(withLookupJoins(lockHomeSQL), lockHomeSQL), home, q.Company).Scan(&epoch)
		if isNoRows(err) {
			return notHome(0)
		}
		if err != nil {
			return err
		}
		what := q.What
		if q.Excluded != "" {
			what += " excluding " + q.Excluded
		}
		entry := audited{action: "export", subject: fmt.Sprintf("%s from %s to %s", what, q.From, q.To)}
		if q.ByTeam {
			entry.document = exportedByTeam
		}
		return writeAudit(ctx, by, tx, home, q.Company, entry)
	})
}

// ExportMark implements feed.ExportStore.
func (db *DB) ExportMark(ctx context.Context, home string, q feed.ExportQuery) (mark string, err error) {
	from, to, start, end := dayBounds(&q)
	var nextChange, erasures, rows int64
	var latest *time.Time
	allowances := "{}"
	err = db.readHere(ctx, home, q.Company, board.Look{Fresh: true}, func(ctx context.Context, pool *pool, old string) error {
		if q.What == "punches" {
			return pool.QueryRow(ctx, expandHere(punchesMarkSQL, home, old), home, old, q.Company, from, to, start, end).Scan(&rows, &latest)
		}
		return pool.QueryRow(ctx, expandHere(exportMarkSQL, home, old), home, old, q.Company).Scan(&nextChange, &erasures, &rows, &latest, &allowances)
	})
	if err != nil {
		return "", err
	}
	var policy ledger.FlexitimePolicy
	if err := decodeRule(allowances, "company_documents", q.Company, &policy); err != nil {
		return "", err
	}
	return fmt.Sprint(nextChange, erasures, rows, valueOf(latest).UnixMicro(), policy.InLieu), nil
}
