package store

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/region"
)

// This file holds the sweep's statements that serve many companies at once.

// ofListed returns the alias and the condition of a subquery for the rows t of the company u, which is one of those in
// $2. CockroachDB may turn the subquery into a join, and then needs the list as a condition to avoid reading the whole
// region. PostgreSQL does not get the list, because it would go through it again for each company.
func (db *DB) ofListed() string {
	return ` AS t WHERE t.crdb_region = $1::text::crdb_internal_region AND t.company_id = u.company_id` + db.dialect(` AND t.company_id = ANY ($2)`, ``)
}

// RuleCache implements fold.Store.
func (db *DB) RuleCache() *storedrules.Cache { return db.rules }

// DueAtHome implements fold.Store.
func (db *DB) DueAtHome(
	ctx context.Context, home region.Name, at time.Time, after fold.Due, until time.Time, limit int,
) (list []fold.Due, last time.Time, err error) {
	const key = `fold_again_at, company_id, employee_id, work_date`
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		list = nil
		var d fold.Due
		var date time.Time
		return eachRow(ctx, q, `SELECT `+key+` FROM days WHERE crdb_region = $1::text::crdb_internal_region
			AND (`+key+`) > ($2::timestamptz, $3::text, $4::text, $5::date) AND fold_again_at <= $6 ORDER BY `+key+` LIMIT $7`,
			[]any{string(home), at, after.Company, after.Employee, after.Date.Time(), until, limit}, []any{&last, &d.Company, &d.Employee, &date},
			func() error {
				d.Date = dateOf(date)
				list = append(list, d)
				return nil
			})
	})
	if len(list) < limit {
		last = time.Time{}
	}
	return list, last, err
}

// WithPending implements fold.Store.
func (db *DB) WithPending(ctx context.Context, home region.Name, since time.Time) (companies []string, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		companies, err = queryStrings(ctx, q, `SELECT DISTINCT company_id FROM pending WHERE `+acrossHome+` AND added_at > $2`, string(home), since)
		return err
	})
	return companies, err
}

// Done implements fold.Store. It skips a company that is moving, whose rows in pending move with it and are
// folded again at its new home.
func (db *DB) Done(ctx context.Context, home region.Name, rows []fold.Pending) error {
	employees := make(map[string][]string)
	marks := make(map[string][][16]byte)
	// The ids and the marks can be matched as two separate lists, because each row has a unique mark.
	for _, p := range rows {
		employees[p.Company] = append(employees[p.Company], p.Employee)
		marks[p.Company] = append(marks[p.Company], p.Mark)
	}
	return db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		locks, err := db.lockSheets(ctx, tx, home, slices.Sorted(maps.Keys(marks)))
		// The BETWEEN looks redundant, but without it a plan that PostgreSQL has made while the table was empty reads all pending
		// rows of a large import each time.
		bounds := db.dialect(``,
			` AND employee_id BETWEEN (SELECT min(id) FROM unnest($3::text[]) AS u (id)) AND (SELECT max(id) FROM unnest($3::text[]) AS u (id))`)
		for company := range locks {
			pipelineOf(tx).Queue(`DELETE FROM pending WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
			AND employee_id = ANY ($3) AND mark = ANY ($4::uuid[])`+bounds,
				string(home), company, employees[company], marks[company])
		}
		return err
	})
}

// smallCompanySQL counts the rows of each employee of the company $2: on the roster if $5 is set, and in punches and days
// on the dates from $3 to $4. It reads at most $6 rows of each table. Each company gets a statement of its own, because
// in a join with a list of companies CockroachDB would apply the limits only after it has read all rows.
const smallCompanySQL = `SELECT employee_id, count(*) FROM (
	(SELECT employee_id FROM employees WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND $5::bool LIMIT $6)
	UNION ALL (SELECT employee_id FROM punches WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		AND day BETWEEN $3 AND $4 LIMIT $6)
	UNION ALL (SELECT employee_id FROM days WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2
		AND work_date BETWEEN $3 AND $4 ORDER BY work_date LIMIT $6)) AS found GROUP BY 1`

// SmallCompanies implements fold.Store.
func (db *DB) SmallCompanies(ctx context.Context, home region.Name, work []fold.Work, roster bool) (ids map[string][]string, err error) {
	const mostRows = 5000 // a month of 30 people
	if len(work) == 0 {
		return nil, nil
	}
	var rows map[string]int
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		ids = make(map[string][]string)
		rows = make(map[string]int)
		return db.snapshot(ctx, pool, false, func(tx *dbconn.Tx) error {
			var id string
			var n int
			for _, w := range work {
				ids[w.Company] = nil
				q := tx.Queue(smallCompanySQL, string(home), w.Company, w.Spans[0].From.Time(), w.Spans[0].To.Time(), roster, mostRows)
				forEach(q, []any{&id, &n}, func() error {
					ids[w.Company] = append(ids[w.Company], id)
					rows[w.Company] += n
					return nil
				})
			}
			return nil
		})
	})
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(ids, func(company string, _ []string) bool { return rows[company] >= mostRows })
	return ids, nil
}

// LookAtAll implements fold.Store.
func (db *DB) LookAtAll(ctx context.Context, home region.Name, work []fold.Work, known fold.RulesVersions) (sheets []fold.Sheet, err error) {
	if len(work) == 0 {
		return nil, nil
	}
	companies := make([]string, len(work))
	load := loadInputs(known)
	for i := range work {
		companies[i] = work[i].Company
	}
	load.last = true
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		return db.snapshot(ctx, pool, false, func(tx *dbconn.Tx) (err error) {
			epochs := make(map[string]int64)
			var company string
			var epoch int64
			forEach(tx.Queue(`SELECT company_id, epoch FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND company_id = ANY ($2)
				AND moving_from IS NULL`, string(home), companies), []any{&company, &epoch}, func() error {
				epochs[company] = epoch
				return nil
			})
			if sheets, err = db.loadSheets(ctx, tx, home, work, epochs, load); err == nil && len(epochs) < len(work) {
				sheets = nil
				err = notHome(0)
			}
			return err
		})
	})
	return sheets, err
}
