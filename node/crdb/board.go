package crdb

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
)

// Board returns a page of the board of a date.
func (db *DB) Board(ctx context.Context, home string, q board.Query, look board.Look) (page board.Page, age time.Duration, err error) {
	sql, args := boardSQL(q)
	age, err = db.look(ctx, home, q.Company, look, func(ctx context.Context, v *view) error {
		page = board.Page{}
		page.Rows, err = collect(ctx, v, scanBoardRow, sql, args...)
		if err == nil && len(page.Rows) > q.Limit {
			page.Rows, page.More = page.Rows[:q.Limit], true
		}
		return err
	})
	return page, age, err
}

// employed is the condition that an employee of the roster is employed on the date $4, in any time zone.
const employed = `(e.active_from IS NULL OR e.active_from < $4::date + 2) AND (e.active_to IS NULL OR e.active_to > $4::date - 1)`

// cameLate is the condition of the index days_late. Another wording would read every day of the date.
const cameLate = `strpos(d.document, '"late_seconds":0') = 0`

// boardSQL returns the statement for a page. Only a search and Unknown read more rows than the page has. While a
// company moves, an employee and the day may be in different regions: no condition compares their regions.
func boardSQL(q board.Query) (sql string, args []any) {
	args = []any{q.Date.Time(), q.After, q.Limit + 1} // $4, $5, $6
	limits := ``
	add := func(condition string, value any) {
		args = append(args, value)
		limits += fmt.Sprintf(` AND `+condition, len(args)+3)
	}
	if q.Team != "" {
		add(`e.team = $%d`, q.Team)
	}
	if q.Employee != "" {
		add(`e.employee_id = $%d`, q.Employee)
	}
	ofDays, id := q.Status != "" || q.Late || q.Unknown, `e.employee_id`
	if ofDays {
		id = `d.employee_id`
	}
	if q.Search != "" {
		add(`strpos(lower(coalesce(e.name, '') || ' ' || `+id+`), $%d) > 0`, strings.ToLower(q.Search))
	}
	if q.Status != "" {
		add(`d.status = $%d`, string(q.Status))
	}
	if q.Late {
		limits += ` AND ` + cameLate
	}
	if q.Unknown {
		limits += ` AND e.employee_id IS NULL`
	}
	const columns = `coalesce(e.name, ''), coalesce(e.team, ''), e.employee_id IS NOT NULL, coalesce(d.revision, 0), d.document`
	const days = `SELECT d.employee_id, ` + columns + ` FROM days AS d LEFT JOIN employees AS e
		ON HERE(e) AND e.employee_id = d.employee_id WHERE HERE(d) AND d.work_date = $4 AND d.employee_id > $5`
	const roster = `SELECT e.employee_id, ` + columns + ` FROM employees AS e LEFT JOIN days AS d
		ON HERE(d) AND d.work_date = $4 AND d.employee_id = e.employee_id
		WHERE HERE(e) AND ` + employed + ` AND e.employee_id > $5`
	const page = ` ORDER BY 1 LIMIT $6`
	switch {
	case ofDays:
		return days + limits + page, args
	case q.Team != "" || q.Employee != "":
		return roster + limits + page, args
	case q.Search != "":
		// EXCEPT compares ids of two indexes, so a search reads no document of a day that it does not find.
		return `(` + roster + limits + page + `) UNION ALL SELECT d.employee_id, '', '', false, d.revision, d.document
			FROM (SELECT d.employee_id FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND d.employee_id > $5
					AND strpos(lower(d.employee_id), $7) > 0
				EXCEPT SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND e.employee_id > $5` + page + `) AS u
			JOIN days AS d ON HERE(d) AND d.work_date = $4 AND d.employee_id = u.employee_id` + page, args
	default: // also employees that have punched and are not in the roster
		return `SELECT coalesce(e.employee_id, d.employee_id) AS id, ` + columns + ` FROM
			(SELECT * FROM employees AS e WHERE HERE(e) AND ` + employed + ` AND e.employee_id > $5 ORDER BY e.employee_id LIMIT $6) AS e
			FULL JOIN
			(SELECT * FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND d.employee_id > $5 ORDER BY d.employee_id LIMIT $6) AS d
			ON d.employee_id = e.employee_id ORDER BY id LIMIT $6`, args
	}
}

func scanBoardRow(row pgx.CollectableRow) (r board.Row, err error) {
	var document *string
	if err := row.Scan(&r.Employee, &r.Name, &r.Team, &r.Rostered, &r.Revision, &document); err != nil || document == nil {
		return r, err
	}
	r.Day = new(attendance.Day)
	return r, decodeDay(r.Day, *document)
}

// decodeDay reads a stored day. A node of a newer release may have added members.
func decodeDay(d *attendance.Day, document string) error {
	if err := json.Unmarshal([]byte(document), d); err != nil {
		return fmt.Errorf("a stored day cannot be read: %w", err)
	}
	return nil
}

// Counts returns how many employees have each status on the date, in a team or in the whole company. It reads an index
// alone.
func (db *DB) Counts(ctx context.Context, home string, q board.Query, look board.Look) (c board.Counts, age time.Duration, err error) {
	byStatus := `SELECT d.status, count(*) FROM days AS d WHERE HERE(d) AND d.work_date = $4 GROUP BY d.status`
	missing := `SELECT 'missing', count(*) FROM employees AS e WHERE HERE(e) AND ` + employed + ` AND NOT EXISTS (
		SELECT 1 FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND d.employee_id = e.employee_id)`
	late := `SELECT count(*) FROM days AS d WHERE HERE(d) AND d.work_date = $4 AND ` + cameLate
	args := []any{q.Date.Time()}
	if q.Team != "" {
		byStatus = `SELECT d.status, count(*) FROM employees AS e JOIN days AS d
			ON HERE(d) AND d.work_date = $4 AND d.employee_id = e.employee_id
			WHERE HERE(e) AND e.team = $5 GROUP BY d.status`
		late += ` AND d.employee_id IN (SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND e.team = $5)`
		missing += ` AND e.team = $5`
		args = append(args, q.Team)
	}
	age, err = db.look(ctx, home, q.Company, look, func(ctx context.Context, v *view) error {
		c = board.Counts{ByStatus: make(map[attendance.Status]int)}
		rows, err := v.query(ctx, byStatus, args...)
		if err != nil {
			return err
		}
		var status string
		var n int
		if _, err = pgx.ForEachRow(rows, []any{&status, &n}, func() error { c.ByStatus[attendance.Status(status)] = n; return nil }); err != nil {
			return err
		}
		came, err := collect(ctx, v, pgx.RowTo[int], late, args...)
		if err != nil {
			return err
		}
		c.Late = came[0]
		if rows, err = v.query(ctx, missing, args...); err != nil {
			return err
		}
		_, err = pgx.ForEachRow(rows, []any{&status, &n}, func() error { c.NotFolded = n; return nil })
		return err
	})
	return c, age, err
}
