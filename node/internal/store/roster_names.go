package store

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

var _ rosterfile.Store = (*DB)(nil)

// namesOfCompany restricts a table to one company.
const namesOfCompany = ` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`

var rosterNamesSQL = map[roster.Kind]string{
	roster.Employees: `SELECT employee_id AS name FROM employees` + namesOfCompany,
	roster.Schedules: `SELECT schedule AS name FROM schedules` + namesOfCompany,
	roster.Holidays:  `SELECT calendar AS name FROM calendars` + namesOfCompany,
}

// RosterNames implements rosterfile.Store.
func (db *DB) RosterNames(ctx context.Context, company string, kind roster.Kind, among ...string) (names []string, err error) {
	if kind == roster.Settings {
		return db.calendarsInUse(ctx, company, among)
	}
	from, ok := rosterNamesSQL[kind]
	if !ok {
		return nil, punch.Errorf(punch.NotFound, "%s have no names to look up", kind)
	}
	// Look employees up by key. Otherwise each batch of an import would scan the whole company while its statistics are
	// stale.
	if kind == roster.Employees && len(among) > 0 {
		err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
			into(&names, pgx.RowTo[string], v.queue(`SELECT e.employee_id FROM unnest($4::text[]) AS u (id)`+db.joinEmployeeUnhinted("u.id")+
				` WHERE e.employee_id`+db.dialect(` = ANY ($4::text[])`, ` IS NOT NULL`), distinct(among)))
			return nil
		})
		return names, err
	}
	home, err := db.homeOf(ctx, company)
	if err != nil {
		return nil, err
	}
	sql := `SELECT DISTINCT n.name FROM (` + from + `) AS n WHERE n.name IS NOT NULL`
	args := []any{string(home), company}
	if len(among) > 0 {
		sql += ` AND n.name = ANY ($3::text[])`
		args = append(args, among)
	}
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		names, err = queryStrings(ctx, pool, sql, args...)
		return err
	})
	return names, err
}

// calendarsInUse returns the calendars that a company's settings, sites and schedules name. Unless among is empty, it returns
// only those that are listed there.
func (db *DB) calendarsInUse(ctx context.Context, company string, among []string) (names []string, err error) {
	var documents []string
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		into(&documents, pgx.RowTo[string], v.queue(`SELECT s.document FROM settings AS s WHERE HERE(s)
			UNION ALL SELECT s.document FROM schedules AS s WHERE HERE(s)`))
		return nil
	})
	if err != nil {
		return nil, err
	}
	for _, document := range documents {
		var rule struct {
			Calendar  string `json:"calendar"`
			Workplace struct {
				Sites []struct {
					Calendar string `json:"calendar"`
				} `json:"sites"`
			} `json:"workplace"`
		}
		if err := decodeRule(document, "settings or schedules", company, &rule); err != nil {
			return nil, err
		}
		names = append(names, rule.Calendar)
		for _, site := range rule.Workplace.Sites {
			names = append(names, site.Calendar)
		}
	}
	names = slices.DeleteFunc(names, func(name string) bool { return name == "" || (len(among) > 0 && !slices.Contains(among, name)) })
	return distinct(names), nil
}

// Everyone implements rosterfile.Store.
func (db *DB) Everyone(ctx context.Context, company string) (*names.Index, error) {
	people := new(names.Index)
	err := db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		var id, name string
		forEach(v.queue(`SELECT e.employee_id, e.name FROM employees AS e WHERE HERE(e)`), []any{&id, &name}, func() error {
			people.Add(id, name)
			return nil
		})
		return nil
	})
	return people, err
}

// LeaveKinds implements rosterfile.Store.
func (db *DB) LeaveKinds(ctx context.Context, company string) (kinds []string, err error) {
	policy := leave.DefaultPolicy()
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		v.queueDocument(change.AllowancesDocument, &policy)
		return nil
	})
	for _, allowance := range policy.Allowances {
		kinds = append(kinds, allowance.Kind)
	}
	return kinds, err
}

// UsedKinds implements rosterfile.Store. No index contains the kind, so it reads only as many absences as take a fraction of a
// second.
func (db *DB) UsedKinds(ctx context.Context, company string) (kinds []string, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		into(&kinds, pgx.RowTo[string], v.queue(`SELECT DISTINCT kind FROM (SELECT t.kind FROM absences AS t WHERE HERE(t) LIMIT 200000) AS k`))
		return nil
	})
	return kinds, err
}

// WithLastDay returns the employees whose latest employment has an end.
func (db *DB) WithLastDay(ctx context.Context, company string) (ids []string, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		into(&ids, pgx.RowTo[string], v.queue(`SELECT e.employee_id FROM employees AS e WHERE HERE(e) AND e.active_to IS NOT NULL`))
		return nil
	})
	return ids, err
}
