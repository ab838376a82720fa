package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// staffBadgesSQL reads the badges that an employee holds now. As in fold.HolderAt, the later of two holders counts.
const staffBadgesSQL = `SELECT b.badge FROM badges AS b WHERE HERE(b) AND b.employee_id = $4::text
	AND b.valid_from <= now() AND (b.valid_to IS NULL OR b.valid_to > now()) AND NOT EXISTS (
		SELECT 1 FROM badges AS l WHERE HERE(l) AND l.badge = b.badge AND l.valid_from > b.valid_from AND l.valid_from <= now()
		AND (l.valid_to IS NULL OR l.valid_to > now()))
	ORDER BY b.badge`

// Staff returns a page of people.
func (db *DB) Staff(ctx context.Context, home string, q *people.Query, look board.Look) (list []people.Person, age time.Duration, err error) {
	age, err = db.lookByName(ctx, home, q.Company, look, q.Employee == "" || q.Search != "", func(ctx context.Context, v *companyView, by nameOrder) error {
		var badges []string
		if q.Employee != "" {
			into(&badges, pgx.RowTo[string], v.queue(staffBadgesSQL, q.Employee))
		}
		if list, err = readStaff(ctx, v.last(), q, by); len(list) > 0 {
			list[0].Badges = badges
		}
		return err
	})
	return list, age, err
}

// readStaff reads a page of people in the order of the index on names. A search with few matches scans the whole company
// or team.
func readStaff(ctx context.Context, v *companyView, q *people.Query, by nameOrder) ([]people.Person, error) {
	var args []any
	param := func(value any, kind string) string {
		args = append(args, value)
		return fmt.Sprintf("$%d::%s", len(args)+3, kind)
	}
	where := []string{`HERE(e)` + among(&args, q.Among)}
	if q.Employee != "" {
		where = append(where, `e.employee_id = `+param(q.Employee, "text"))
	}
	switch q.State {
	case people.Active:
		where = append(where, `(e.active_to IS NULL OR e.active_to > `+param(q.Now, "timestamptz")+`)`)
	case people.Left:
		where = append(where, `e.active_to <= `+param(q.Now, "timestamptz"))
	}
	if q.Search != "" {
		where = append(where, `(strpos(e.email, `+param(strings.ToLower(q.Search), "text")+`) > 0
			OR strpos(lower(`+by.key+` || ' ' || e.employee_id), lower(`+param(by.fold(q.Search), "text")+`)) > 0)`)
	}
	if q.AfterID != "" {
		where = append(where, `(`+by.key+`, e.employee_id) > (lower(`+param(by.cursor(q.AfterName), "text")+`), `+param(q.AfterID, "text")+`)`)
	}
	sql := `SELECT ` + staffColumns + ` FROM employees AS e WHERE ` + strings.Join(where, " AND ") +
		` ORDER BY ` + by.key + `, e.employee_id LIMIT ` + param(q.Limit, "int8")
	return v.collect(ctx, scanStaff, sql, args...)
}

const staffColumns = `e.employee_id, e.name, e.team, coalesce(e.email, ''), coalesce(e.zone, ''), coalesce(e.pin_hash, ''),
	e.active_from, e.active_to, coalesce(e.employment_gaps, ''), e.flexitime_from, coalesce(e.flexitime_seconds, 0), coalesce(e.postings, '')`

func scanStaff(row pgx.CollectableRow) (people.Person, error) { return scanStaffAnd(row) }

// scanStaffAnd scans staffColumns and those after them.
func scanStaffAnd(row pgx.CollectableRow, more ...any) (p people.Person, err error) {
	var from, to, flexitime *time.Time
	var gaps, postings string
	targets := []any{&p.ID, &p.Name, &p.Team, &p.Email, &p.Zone, &p.PINHash, &from, &to, &gaps, &flexitime, &p.FlexitimeSeconds, &postings}
	if err := row.Scan(append(targets, more...)...); err != nil {
		return p, err
	}
	if flexitime != nil {
		p.FlexitimeFrom = flexitime.Format(time.DateOnly)
	}
	if p.Postings, err = employment.ParsePostings(postings); err != nil {
		return p, err
	}
	p.Periods, err = employment.Parse(valueOf(from), valueOf(to), gaps)
	return p, err
}

// Teams returns the names of the teams in a scope.
func (db *DB) Teams(ctx context.Context, home string, s board.Scope, look board.Look) (teams []string, age time.Duration, err error) {
	args := []any{people.MaxTeams}
	sql := `SELECT DISTINCT e.team FROM employees AS e WHERE HERE(e) AND e.team <> ''` + among(&args, s.Among) + ` ORDER BY e.team LIMIT $4::int8`
	age, err = db.readCompany(ctx, home, s.Company, look, func(ctx context.Context, v *companyView) error {
		teams, err = v.last().collect(ctx, pgx.RowTo[string], sql, args...)
		return err
	})
	keys := make(map[string]string, len(teams))
	for _, team := range teams {
		keys[team] = names.TeamSortKey(team)
	}
	slices.SortStableFunc(teams, func(a, b string) int { return strings.Compare(keys[a], keys[b]) })
	return teams, age, err
}
