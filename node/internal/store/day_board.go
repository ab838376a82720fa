package store

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// Board returns a page of the board of a date.
func (db *DB) Board(ctx context.Context, home string, q board.Query, look board.Look) (page board.Page, age time.Duration, err error) {
	age, err = db.lookByName(ctx, home, q.Company, look, q.Search != "", func(ctx context.Context, v *companyView, by nameOrder) error {
		sql, args := db.boardSQL(q, by)
		page = board.Page{}
		// expectPage makes all indexes look equally good, so it is used only without filters, which rely on the choice of
		// an index.
		if q.Among.Everybody() && q.Employee+q.Search+string(q.Status) == "" && !q.Late && !q.Unknown && !q.Exceptions {
			if err := db.expectPage(ctx, v, q.Limit+1); err != nil {
				return err
			}
		}
		page.Rows, err = v.last().collect(ctx, scanBoardRow, sql, args...)
		if err == nil && len(page.Rows) > q.Limit {
			page.Rows = page.Rows[:q.Limit]
			page.More = true
		}
		return err
	})
	if err == nil {
		err = db.nameLeavers(ctx, home, q.Company, look, page.Rows)
	}
	return page, age, err
}

// nameLeavers completes the rows of people who have punched outside their employment. The statement of a whole board joins only
// the employed, which lets it stop after one page of the roster.
func (db *DB) nameLeavers(ctx context.Context, home, company string, look board.Look, rows []board.Row) error {
	nameless := make(map[string]*board.Row)
	for i := range rows {
		if r := &rows[i]; !r.Rostered && r.Day != nil && slices.Contains(r.Day.Marks, attendance.MarkNotEmployed) {
			nameless[r.Employee] = r
		}
	}
	if len(nameless) == 0 {
		return nil
	}
	_, err := db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		var id, name, team string
		found := v.queue(`SELECT e.employee_id, e.name, e.team FROM employees AS e WHERE HERE(e) AND `+namedPeople, slices.Sorted(maps.Keys(nameless)))
		forEach(found, []any{&id, &name, &team}, func() error {
			r := nameless[id]
			r.Name = name
			r.Team = team
			r.Rostered = true
			return nil
		})
		return nil
	})
	return err
}

// employed is the condition that an employee of the roster is employed on the date $4, in any time zone.
const employed = `(e.active_from IS NULL OR e.active_from < $4::date + 2) AND (e.active_to IS NULL OR e.active_to > $4::date - 1)`

// cameLate is the condition that the day d has a positive late_seconds total. It avoids parsing JSON wherever it can.
//
// The first half rules out days that are plainly on time. It repeats the predicate of the partial index days_late word
// for word, because otherwise the database would read and parse every day of the date. For a packed day the first half is
// exact. For JSON the second half tests the first character of the number, which is enough because a JSON integer has no
// leading zero, and it parses the document only if a text search leaves a doubt.
const cameLate = `strpos(d.document, '"late_seconds":0') = 0
	AND CASE WHEN ` + isPacked + ` THEN true
		WHEN substr(split_part(d.document, '"late_seconds":', 2), 1, 1) BETWEEN '1' AND '9' THEN true
		ELSE substr(d.document::jsonb->'totals'->>'late_seconds', 1, 1) BETWEEN '1' AND '9' END`

// joinDay joins the day d of an employee on the date $4 by its key. It leaves the planner no choice, for the reason given
// in read_lookups.go. On PostgreSQL the lookup is ordered by employee first, because with the date first any index on the
// date would seem to find no rows, and so look as cheap as the right one.
func (db *DB) joinDay(id string) string {
	return db.dialect(` LEFT LOOKUP JOIN days@days_pkey AS d ON HERE(d) AND`,
		` LEFT JOIN LATERAL (SELECT * FROM days AS d WHERE HERE(d) AND (d.employee_id, d.work_date) >= (`+id+`, $4)
			ORDER BY d.employee_id, d.work_date LIMIT 1) AS d ON`) + ` d.work_date = $4 AND d.employee_id = ` + id
}

// joinEmployee joins the roster's employee e by its key, in the same way as joinDay.
func (db *DB) joinEmployee(id string) string {
	return db.dialect(` LEFT LOOKUP JOIN employees@employees_pkey AS e ON HERE(e) AND`,
		` LEFT JOIN LATERAL (SELECT * FROM employees AS e WHERE HERE(e) AND e.employee_id >= `+id+`
			ORDER BY e.employee_id LIMIT 1) AS e ON`) + ` e.employee_id = ` + id
}

// joinEmployeeUnhinted is joinEmployee for statements whose plan has not been checked on CockroachDB, where a hint that
// cannot be planned is an error. The condition is the whole primary key, so at worst it reads one company's roster.
func (db *DB) joinEmployeeUnhinted(id string) string {
	return db.dialect(` LEFT JOIN employees AS e ON HERE(e) AND e.employee_id = `+id, db.joinEmployee(id))
}

// boardSQL returns the statement for a page of the board. Unless q has a search or asks for unknown employees, it reads
// no more rows than the page or the team has. No condition compares the regions of an employee and a day, because they
// may differ while the company is moving.
func (db *DB) boardSQL(q board.Query, by nameOrder) (sql string, args []any) {
	args = []any{q.Date.Time(), q.After, q.Limit + 1} // $4, $5, $6
	and := func(condition, value string) string {
		if value == "" {
			return ""
		}
		args = append(args, value)
		return fmt.Sprintf(` AND `+condition, len(args)+3)
	}
	ofDay := and(`d.status = $%d`, string(q.Status))
	if q.Late {
		ofDay += ` AND ` + cameLate
	}
	if q.Exceptions {
		ofDay += ` AND ` + hasException
	}
	const (
		columns = `coalesce(e.name, ''), coalesce(e.team, ''), e.employee_id IS NOT NULL, coalesce(d.revision, 0), d.document`
		onDate  = ` WHERE HERE(d) AND d.work_date = $4 AND d.employee_id > $5`
		page    = ` ORDER BY 1 LIMIT $6`
	)
	search := strings.ToLower(q.Search)
	rostered := func() string {
		return `SELECT e.employee_id, ` + columns + ` FROM employees AS e` + db.joinDay(`e.employee_id`) +
			` WHERE HERE(e) AND e.employee_id > $5` + cmp.Or(ofDay, ` AND `+employed) + amongOrVisiting(&args, q.Among, `$4`) +
			and(`e.employee_id = $%d`, q.Employee) + and(`strpos(lower(`+by.key+` || ' ' || e.employee_id), lower($%d::text)) > 0`, by.fold(q.Search))
	}
	// unknown selects the days of ids that are not in the roster. EXCEPT compares only the ids in two indexes, so that
	// documents are read only for the days that remain.
	unknown := func() string {
		// A subquery narrows no scan on CockroachDB, which therefore reads as far in the roster as it does in the days.
		bounds := db.dialect(` AND e.employee_id > $5`,
			` AND e.employee_id BETWEEN (SELECT min(employee_id) FROM m) AND (SELECT max(employee_id) FROM m)`)
		return `SELECT u.employee_id, '', '', false, d.revision, d.document FROM (WITH m AS (SELECT d.employee_id FROM days AS d` + onDate + ofDay +
			and(`strpos(lower(d.employee_id), $%d) > 0`, search) + `) SELECT employee_id FROM m
			EXCEPT SELECT e.employee_id FROM employees AS e WHERE HERE(e)` + bounds + page + `) AS u` + db.joinDay(`u.employee_id`)
	}
	switch {
	case !q.Among.Everybody() || q.Employee != "": // the caller may be limited to these, so unknown employees are never listed
		sql = rostered() + ` AND ` + strconv.FormatBool(!q.Unknown)
	case q.Unknown:
		sql = unknown()
	case search != "":
		sql = `(` + rostered() + page + `) UNION ALL ` + unknown()
	case ofDay != "":
		sql = `SELECT d.employee_id, ` + columns + ` FROM (SELECT d.employee_id, d.revision, d.document FROM days AS d` + onDate + ofDay + page +
			`) AS d` + db.joinEmployee(`d.employee_id`)
	default: // includes employees who have punched but are not in the roster
		sql = `SELECT coalesce(e.employee_id, d.employee_id), ` + columns + ` FROM
			(SELECT * FROM employees AS e WHERE HERE(e) AND ` + employed + ` AND e.employee_id > $5 ORDER BY e.employee_id LIMIT $6) AS e
			FULL JOIN (SELECT * FROM ` + db.dialect(`days@days_pkey`, `days`) + ` AS d` + onDate + `
			ORDER BY d.employee_id LIMIT $6) AS d ON d.employee_id = e.employee_id`
	}
	return sql + page, args
}

func scanBoardRow(row pgx.CollectableRow) (r board.Row, err error) {
	var document *string
	if err := row.Scan(&r.Employee, &r.Name, &r.Team, &r.Rostered, &r.Revision, &document); err != nil || document == nil {
		return r, err
	}
	r.Day = new(attendance.Day)
	return r, decodeDay(r.Day, *document)
}

// countRows counts the employees of a board by status. It must be the last statement of its transaction.
func (db *DB) countRows(ctx context.Context, v *companyView, q board.Query) (board.Counts, error) {
	// Each row has a status, the number of employees with that status, and a number of employees who came late. Employees
	// without a day have an empty status.
	const onDate = ` FROM days AS d WHERE HERE(d) AND d.work_date = $4`
	// FULL JOIN is used because neither engine can turn it into a nested loop, whatever the statistics say.
	sql := `SELECT coalesce(d.status, ''), count(*), 0 FROM (SELECT d.employee_id, d.status` + onDate + `) AS d
		FULL JOIN (SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND ` + employed + `) AS e ON e.employee_id = d.employee_id GROUP BY 1
		UNION ALL SELECT '', 0, count(*)` + onDate + ` AND ` + cameLate
	args := []any{q.Date.Time()}
	if !q.Among.Everybody() {
		sql = `SELECT coalesce(d.status, ''), count(*), count(*) FILTER (WHERE ` + cameLate + `) FROM employees AS e` + db.joinDay(`e.employee_id`) + `
			WHERE HERE(e)` + amongOrVisiting(&args, q.Among, `$4`) + ` AND (d.status IS NOT NULL OR ` + employed + `) GROUP BY 1`
	}
	c := board.Counts{ByStatus: make(map[attendance.Status]int)}
	rows, _ := v.last().query(ctx, sql, args...) // ForEachRow returns the error
	var status string
	var n, late int
	_, err := pgx.ForEachRow(rows, []any{&status, &n, &late}, func() error {
		c.Late += late
		if status == "" {
			c.NotFolded += n
		} else {
			c.ByStatus[attendance.Status(status)] = n
		}
		return nil
	})
	return c, err
}
