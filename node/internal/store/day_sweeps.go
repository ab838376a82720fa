package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/region"
)

// This file holds the reads of node/internal/fold's sweep. On CockroachDB the large ones are follower reads, which come from
// the nearest replica and are a few seconds old.

// sweepOldStrings is sweepStrings as a follower read.
func (db *DB) sweepOldStrings(ctx context.Context, sql string, args ...any) (list []string, err error) {
	err = db.poll(ctx, backgroundLane, rowsInto(&list, pgx.RowTo[string], sql, args...))
	return list, err
}

func (db *DB) sweepStrings(ctx context.Context, sql string, args ...any) (list []string, err error) {
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		list, err = queryStrings(ctx, pool, sql, args...)
		return err
	})
	return list, err
}

// Companies implements fold.Store.
func (db *DB) Companies(ctx context.Context, home region.Name, after string, limit int) ([]string, error) {
	return db.sweepOldStrings(ctx, `SELECT company_id FROM homes
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id > $2 AND moving_from IS NULL ORDER BY company_id LIMIT $3`,
		string(home), after, limit)
}

// Employees implements fold.Store.
func (db *DB) Employees(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error) {
	return db.sweepOldStrings(ctx, `SELECT employee_id FROM employees
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND employee_id > $3 ORDER BY employee_id LIMIT $4`,
		string(home), company, after, limit)
}

// Punched implements fold.Store.
func (db *DB) Punched(ctx context.Context, home region.Name, company string, day attendance.Date, after string, limit int) ([]string, error) {
	return db.sweepOldStrings(ctx, punchedSQL, string(home), company, day.Time(), after, limit)
}

const punchedSQL = `SELECT DISTINCT employee_id FROM punches
	WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND day = $3 AND employee_id > $4
	ORDER BY employee_id LIMIT $5`

// OnDate implements fold.Store.
func (db *DB) OnDate(ctx context.Context, home region.Name, company string, date attendance.Date, after string, limit int) ([]string, error) {
	return db.sweepOldStrings(ctx, `SELECT employee_id FROM (
		(SELECT DISTINCT employee_id FROM punches
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND day = $3 AND employee_id > $4
			ORDER BY employee_id LIMIT $5)
		UNION
		(SELECT employee_id FROM days
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND work_date = $3 AND employee_id > $4
			ORDER BY employee_id LIMIT $5)) AS e ORDER BY employee_id LIMIT $5`,
		string(home), company, date.Time(), after, limit)
}

// Present is the database for a rebuild or a settlement. It reads current rows where a sweep reads rows that are a few seconds old,
// because an operator who rebuilds after an import expects the imported punches to count.
type Present struct{ *DB }

// Punched implements fold.Store.
func (p Present) Punched(ctx context.Context, home region.Name, company string, day attendance.Date, after string, limit int) ([]string, error) {
	return p.sweepStrings(ctx, punchedSQL, string(home), company, day.Time(), after, limit)
}

// Look implements fold.Store.
func (p Present) Look(ctx context.Context, home region.Name, work fold.Work, known fold.RulesVersions) (fold.Sheet, error) {
	return p.readSheet(ctx, home, work, loadInputs(known), true)
}

// Everyone implements fold.SettleStore. The primary key of punches has the day before the employee, so it reads a
// page of ids for each day, all in one round trip, and merges the pages.
func (p Present) Everyone(ctx context.Context, s fold.Settlement, limit int) (ids []string, err error) {
	err = p.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		return p.snapshot(ctx, pool, true, func(tx *dbconn.Tx) error {
			ids = nil
			queueSteadyFence(tx, s.Home, s.Company, func(int64) {})
			var id string
			take := func() error {
				ids = append(ids, id)
				return nil
			}
			forEach(tx.Queue(p.foldedSQL(), string(s.Home), s.Company, s.After, limit), []any{&id}, take)
			for day := s.From - changesBack; day <= s.To+changesBack; day++ {
				forEach(tx.Queue(punchedSQL, string(s.Home), s.Company, day.Time(), s.After, limit), []any{&id}, take)
			}
			return nil
		})
	})
	if err != nil {
		return nil, err
	}
	ids = distinct(ids)
	if len(ids) < limit && s.Until == "" {
		return ids, nil
	}
	// Let the database end the page, because its collation may differ from byte order, and the next page would then skip some.
	return p.sweepStrings(ctx, `SELECT u.id FROM unnest($1::text[]) AS u (id) WHERE $2 = '' OR u.id <= $2 ORDER BY u.id LIMIT $3`, ids, s.Until, limit)
}

// Folded implements fold.Store.
func (db *DB) Folded(ctx context.Context, home region.Name, company, after string, limit int) ([]string, error) {
	return db.sweepStrings(ctx, db.foldedSQL(), string(home), company, after, limit)
}

// foldedSQL reads a page of the employees who are in the roster or have a day. With DISTINCT, PostgreSQL would walk through
// all days of these people, so there the statement jumps from each employee to the next in the index days_employees.
func (db *DB) foldedSQL() string {
	const ofCompany = `crdb_region = $1::text::crdb_internal_region AND company_id = $2`
	withDays := db.dialect(
		`SELECT DISTINCT employee_id FROM days WHERE `+ofCompany+` AND employee_id > $3 ORDER BY employee_id LIMIT $4`,
		`WITH RECURSIVE found (employee_id, place) AS (SELECT $3::text, 0
			UNION ALL SELECT d.employee_id, f.place + 1 FROM found AS f, LATERAL (SELECT employee_id FROM days
				WHERE `+ofCompany+` AND employee_id > f.employee_id ORDER BY employee_id, work_date LIMIT 1) AS d
			WHERE f.place < $4::int8)
		SELECT employee_id FROM found WHERE place > 0`)
	return `SELECT employee_id FROM ((` + withDays + `)
		UNION (SELECT employee_id FROM employees WHERE ` + ofCompany + ` AND employee_id > $3 ORDER BY employee_id LIMIT $4)) AS e
		ORDER BY employee_id LIMIT $4`
}

// Dates implements fold.Store.
func (db *DB) Dates(
	ctx context.Context, home region.Name, company, employee string, from, to attendance.Date,
) (list []attendance.Date, err error) {
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		list = nil
		var date time.Time
		return eachRow(ctx, pool, `SELECT work_date FROM days WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
			AND employee_id = $3 AND work_date BETWEEN $4 AND $5 ORDER BY work_date`,
			[]any{string(home), company, employee, from.Time(), to.Time()}, []any{&date}, func() error {
				list = append(list, dateOf(date))
				return nil
			})
	})
	return list, err
}

// FirstDay implements fold.Store. It is not a poll, because a preview asks only once, often just after an import.
func (db *DB) FirstDay(ctx context.Context, home region.Name, company string) (day attendance.Date, found bool, err error) {
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		found = false
		var first time.Time
		return eachRow(ctx, pool, `SELECT day FROM (
			(SELECT day FROM punches WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 ORDER BY day LIMIT 1)
			UNION ALL
			(SELECT work_date FROM days WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 ORDER BY work_date LIMIT 1)
			) AS d ORDER BY day LIMIT 1`,
			[]any{string(home), company}, []any{&first}, func() error {
				day = dateOf(first)
				found = true
				return nil
			})
	})
	return day, found, err
}

// missedSQL finds punches that no fold has seen: those for which no day within two dates has been folded since the punch
// was recorded. A badge's punch counts as missed unless every holder of the badge has such a day, so a card that has
// changed hands causes folds that change nothing.
func (db *DB) missedSQL() string {
	const punches = `SELECT DISTINCT p.company_id, p.employee_id, p.day FROM (
SELECT p.company_id, p.employee_id, p.day, p.recorded_at, coalesce(b.employee_id, p.employee_id) AS holder, p.day - 2 AS earliest
FROM punches AS p
LEFT JOIN badges AS b
    ON b.crdb_region = $1::text::crdb_internal_region AND b.company_id = p.company_id AND b.badge = p.employee_id
WHERE p.crdb_region = $1::text::crdb_internal_region AND p.company_id = ANY ($2) AND p.day BETWEEN $3 AND $4
    AND p.recorded_at > $5 AND p.recorded_at <= $6) AS p`
	// With the primary key, each punch would read the days of all employees. On PostgreSQL the ORDER BY makes the planner
	// use days_employees instead.
	return db.byKey(punches + db.dialect(`
LEFT JOIN days@days_employees AS d
    ON d.crdb_region = $1::text::crdb_internal_region AND d.company_id = p.company_id AND d.work_date >= p.earliest AND`, `
LEFT JOIN LATERAL (SELECT * FROM days AS d
    WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = p.company_id
        AND (d.employee_id, d.work_date) >= (p.holder, p.earliest) AND d.employee_id <= p.holder
    ORDER BY d.employee_id, d.work_date LIMIT 5) AS d ON`) + `
    d.employee_id = p.holder AND d.work_date <= p.day + 2 AND d.folded_at >= p.recorded_at
WHERE d.company_id IS NULL
LIMIT $7`)
}

// Missed implements fold.Store.
func (db *DB) Missed(
	ctx context.Context, home region.Name, companies []string, punches fold.Recorded, limit int,
) (list []fold.Due, err error) {
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		rows, err := pool.Query(ctx, db.missedSQL(),
			string(home), companies, punches.From.Time(), punches.To.Time(), punches.After, punches.Until, limit)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, scanDue)
		return err
	})
	return list, err
}

func scanDue(row pgx.CollectableRow) (d fold.Due, err error) {
	var date time.Time
	err = row.Scan(&d.Company, &d.Employee, &date)
	d.Date = dateOf(date)
	return d, err
}

// Pending implements fold.Store.
func (db *DB) Pending(ctx context.Context, home region.Name, companies []string, limit int) (list []fold.Pending, err error) {
	err = db.query(ctx, backgroundLane, db.withoutWaiting(func(ctx context.Context, q querier) error {
		rows, err := q.Query(ctx, `SELECT company_id, employee_id, from_date, to_date, mark FROM pending
			WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2) ORDER BY company_id, employee_id LIMIT $3`,
			string(home), companies, limit)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, scanPending)
		return err
	}))
	return list, err
}

func scanPending(row pgx.CollectableRow) (p fold.Pending, err error) {
	var from, to time.Time
	err = row.Scan(&p.Company, &p.Employee, &from, &to, &p.Mark)
	p.From = dateOf(from)
	p.To = dateOf(to)
	return p, err
}
