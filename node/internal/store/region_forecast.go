package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

var (
	arrivalsSQL  = statement("arrivals")
	crowdsSQL    = statement("crowds")
	employeesSQL = statement("employees")
)

// hinted returns a statement with CockroachDB's join hints, and unchanged for PostgreSQL.
func (db *DB) hinted(sql string) string { return db.dialect(withLookupJoins(sql), sql) }

// Arrival is how many punches arrived in one minute.
type Arrival struct {
	Entry   string    // region in which they arrived
	Zone    string    // time zone of their companies
	Minute  time.Time // wall-clock time in Zone; its location is UTC and has no meaning
	Punches int64
}

// Arrivals counts the punches of a home whose ids are dated on day, by entry region, zone and minute of arrival. It reads
// at most limit rows, and complete is false if the day has more.
func (db *DB) Arrivals(ctx context.Context, home string, day time.Time, limit int64) (list []Arrival, complete bool, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		rows, err := q.Query(ctx, db.hinted(arrivalsSQL), home, day, limit+1)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, pgx.RowToStructByPos[Arrival])
		return err
	})
	total := int64(0)
	for _, a := range list {
		total += a.Punches
	}
	return list, total <= limit, err
}

// Crowd is a company that sends many punches at the same time.
type Crowd struct {
	Company string
	Busiest int64 // punches of its busiest minute
}

// Crowds returns the companies of a home that had at least busiest punches in one minute, among the punches whose ids are
// dated on day. It reads at most limit rows.
func (db *DB) Crowds(ctx context.Context, home string, day time.Time, limit, busiest int64) (list []Crowd, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		rows, err := q.Query(ctx, db.hinted(crowdsSQL), home, day, limit, busiest)
		if err != nil {
			return err
		}
		list, err = pgx.CollectRows(rows, pgx.RowToStructByPos[Crowd])
		return err
	})
	return list, err
}

// Split divides the keys of a company's punches on a day into the given number of CockroachDB ranges, and scatters these
// over the servers, so that one server does not take all of the company's writes. The splits last until expires. Each
// range gets about the same number of the employees who punched on the reference day, like. Split returns the number of
// split points. It needs the privilege to insert punches, and fails on PostgreSQL, which has no ranges.
func (db *DB) Split(ctx context.Context, home, company string, day, like time.Time, parts int, expires time.Time) (borders int, err error) {
	if db.Engine != CockroachDB {
		return 0, fmt.Errorf("%s has no ranges: nothing is split", db.Engine)
	}
	starts, err := db.partsOfCrowd(ctx, home, company, like, parts)
	if err != nil {
		return 0, err
	}
	// The first range must begin before every employee, including those who did not punch on the reference day.
	if len(starts) > 0 {
		starts[0] = ""
	}
	until := expires.UTC().Format(time.DateTime)
	return len(starts), db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		for _, employee := range starts {
			at := literals(home, company, day.Format(time.DateOnly), employee)
			if _, err := pool.Exec(ctx, `ALTER TABLE punches SPLIT AT VALUES `+at+` WITH EXPIRATION `+literals(until)); err != nil {
				return fmt.Errorf("split %s on %s: %w", company, day.Format(time.DateOnly), err)
			}
		}
		from := day.Format(time.DateOnly)
		to := day.AddDate(0, 0, 1).Format(time.DateOnly)
		if _, err := pool.Exec(ctx, `ALTER TABLE punches SCATTER FROM `+literals(home, company, from)+` TO `+literals(home, company, to)); err != nil {
			return fmt.Errorf("spread the ranges of %s: %w", company, err)
		}
		return nil
	})
}

// partsOfCrowd divides the employees who punched on a day into parts of equal size, and returns the first of each.
func (db *DB) partsOfCrowd(ctx context.Context, home, company string, day time.Time, parts int) (starts []string, err error) {
	err = db.poll(ctx, backgroundLane, func(ctx context.Context, q querier) error {
		starts, err = queryStrings(ctx, q, db.hinted(employeesSQL), home, company, day, parts)
		return err
	})
	return starts, err
}

// literals returns a parenthesized list of quoted strings, because SPLIT and SCATTER do not accept parameters in every
// position.
func literals(values ...string) string {
	quoted := make([]string, len(values))
	for i, v := range values {
		quoted[i] = "'" + strings.ReplaceAll(v, "'", "''") + "'"
	}
	return "(" + strings.Join(quoted, ", ") + ")"
}
