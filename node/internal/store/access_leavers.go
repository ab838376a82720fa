package store

import (
	"context"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/region"
)

// leaversOfSQL reads the ends of employments, managers' teams, and the tombstones of erased employees whose id is not in
// use again. The table erasures also has tombstones of badges and of pseudonyms. The conditions on kept_from and until
// leave those out, because a badge's tombstone keeps all dates and a pseudonym's covers no time.
const leaversOfSQL = `SELECT e.company_id, e.employee_id, e.active_to, coalesce(e.employment_gaps, ''), coalesce(e.managed_team, '') FROM employees AS e
	WHERE HERE(e) AND (e.active_to IS NOT NULL OR e.employment_gaps IS NOT NULL OR e.managed_team <> '')
	UNION ALL
	SELECT t.company_id, t.employee_id, 'epoch'::timestamptz, ''::text, ''::text FROM erasures AS t
	WHERE HERE(t) AND t.employee_id <> '' AND t.kept_from > '1970-01-01'::date AND t.until > t.since
		AND NOT EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.company_id = t.company_id AND e.employee_id = t.employee_id)`

// AccessLimits is like Leavers, but also returns the teams and sites to which managers are limited.
func (db *DB) AccessLimits(ctx context.Context, home, company string) (l access.Limits, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{}, func(ctx context.Context, v *companyView) error {
		rows, err := v.last().query(ctx, leaversOfSQL)
		if err != nil {
			return err
		}
		l = access.Limits{Ends: map[string]time.Time{}, Teams: map[string]string{}}
		var r limitRow
		_, err = pgx.ForEachRow(rows, r.fields(), func() error { return r.addTo(&l) })
		return err
	})
	return l, err
}

// limitRow is a row of leaversOfSQL.
type limitRow struct {
	company, employee, gaps, team string
	last                          *time.Time
}

func (r *limitRow) fields() []any { return []any{&r.company, &r.employee, &r.last, &r.gaps, &r.team} }

func (r *limitRow) addTo(l *access.Limits) error {
	if l.Ends == nil {
		*l = access.Limits{Ends: map[string]time.Time{}, Teams: map[string]string{}}
	}
	if r.team != "" {
		l.Teams[r.employee] = r.team
	}
	periods, err := employment.Parse(time.Time{}, valueOf(r.last), r.gaps)
	if err != nil {
		return err
	}
	if left := credential.LeftBeforeReturn(periods, time.Now()); !left.IsZero() {
		if l.Left == nil {
			l.Left = map[string]time.Time{}
		}
		l.Left[r.employee] = left
	}
	if end := periods.EndAt(time.Now().Add(24 * time.Hour)); !end.IsZero() {
		l.Ends[r.employee] = end
	}
	return nil
}

// LimitsOf implements leavers.Store. It leaves out companies that are moving or have another home. It also leaves out a
// company with an unreadable row, so that this company's error does not fail the others.
func (db *DB) LimitsOf(ctx context.Context, home region.Name, companies []string) (found map[string]access.Limits, err error) {
	const (
		inHome = `crdb_region = $1::text::crdb_internal_region`
		asked  = inHome + ` AND company_id = ANY ($2::text[])`
	)
	// The query adds a row from homes for each company that is at this home and not moving. That row has an empty
	// employee id, so it sorts first, and the company's other rows are accepted only after it.
	sql := strings.NewReplacer(`HERE(e) AND e.company_id`, inHome+` AND e.company_id`, `HERE(e)`, asked, `HERE(t)`, asked).Replace(leaversOfSQL) +
		` UNION ALL SELECT company_id, '', NULL, '', '' FROM homes WHERE ` + asked + ` AND moving_from IS NULL ORDER BY 2`
	err = db.query(ctx, readLane(string(home)), db.withoutWaiting(func(ctx context.Context, q querier) error {
		found = make(map[string]access.Limits, len(companies))
		rows, _ := q.Query(ctx, sql, string(home), companies)
		var r limitRow
		_, err := pgx.ForEachRow(rows, r.fields(), func() error {
			if l, fenced := found[r.company]; r.employee == "" || (fenced && r.addTo(&l) == nil) {
				found[r.company] = l
			} else {
				delete(found, r.company)
			}
			return nil
		})
		return err
	}))
	return found, err
}

// ChangedLimits implements leavers.Store. It searches the audit log too, because a change of roles, an erasure and retention
// do not set changed_at in the roster.
func (db *DB) ChangedLimits(ctx context.Context, home region.Name, within time.Duration) ([]string, error) {
	const since = ` > now() - $2::float8 * interval '1 second'`
	return db.pollStrings(ctx, string(home), `SELECT company_id FROM employees WHERE `+acrossHome+` AND changed_at`+since+`
		UNION SELECT company_id FROM audit WHERE `+acrossHome+` AND action IN ('roles', 'erasure', 'retention') AND done_at`+since,
		string(home), within.Seconds())
}
