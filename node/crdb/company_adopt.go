package crdb

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// A company passes from one deployment to another in these steps. Each is safe to repeat.
//
//  1. leave: the old database loses the company's fence. Then no node there writes or reads its rows. Every punch is
//     refused with 503, and devices keep it.
//  2. The new database gets the company without a fence, and all of its rows. No reader sees them.
//  3. Both databases count the rows, and the punches of each day.
//  4. handOver: the old database notes that the company has gone. This transaction and that of Return change the same row,
//     so only one of them succeeds.
//  5. openFence: nodes of the new deployment take punches. A punch that was acknowledged before the first step has its row
//     there, so a retry gets its receipt.
//
// A killed run leaves the company closed on both sides, and never open on both. Each run raises the epoch in the first step,
// and its copy has that epoch plus copyAhead. So only the latest run can hand over, and only its copy can be opened.

// The reasons of suspensions: of both companies meanwhile, and of the old one after handOver.
const (
	adopting   = "moves to another deployment"
	handedOver = "has moved to another deployment"
)

// copyAhead keeps a copy's epoch and version above those of the old database, even after Return, so that nodes which are
// moved from one to the other believe no old route.
const copyAhead = 2

// Adopted is what Adopt has found and copied.
type Adopted struct {
	Punches int  // in the new database
	Rows    int  // in all other tables
	Earlier bool // a run before this one has copied the company
}

// Adopt takes over a company from another deployment, with its home in the given region. The old database keeps the rows,
// and refuses the company's punches until Return. Adopt needs the rights of the migrator on both databases, whose schemas
// must have one version. After an interruption call it again.
func (db *DB) Adopt(ctx context.Context, old *DB, id string, home region.Name) (Adopted, error) {
	company, err := old.Company(ctx, id)
	if err != nil {
		return Adopted{}, err
	}
	if open, err := db.open(ctx, id); err != nil || open {
		if open && company.Reason != adopting && company.Reason != handedOver {
			err = punch.Errorf(punch.Conflict, "both deployments have a company %s: give one of them another id", id)
		}
		return Adopted{Earlier: open}, err
	}
	if company.Reason == handedOver { // a run was interrupted before its last step
		return Adopted{Earlier: true}, db.openCopy(ctx, company)
	}
	regions, err := db.Regions(ctx)
	if err != nil {
		return Adopted{}, err
	}
	if err := errors.Join(old.checkTables(ctx), db.checkTables(ctx), db.checkAdoptable(ctx, old)); err != nil {
		return Adopted{}, err
	}
	company.HomeRegion = string(home)
	if err := company.Validate(regions); err != nil { // before the company is closed
		return Adopted{}, err
	}
	if company, err = old.leave(ctx, id); err != nil {
		return Adopted{}, fmt.Errorf("close company %s in the old deployment: %w", id, err)
	}
	company.HomeRegion = string(home)
	if err := db.receive(ctx, company); err != nil {
		return Adopted{}, fmt.Errorf("make company %s: %w", id, err)
	}
	copied, err := db.copyCompany(ctx, old, company)
	if err != nil {
		return copied, fmt.Errorf("copy company %s: %w", id, err)
	}
	if err := old.handOver(ctx, company); err != nil {
		return copied, err
	}
	return copied, db.openCopy(ctx, company)
}

// Return opens a company in the old deployment again, if the new one has not taken it over.
func (db *DB) Return(ctx context.Context, old *DB, id string) error {
	switch open, err := db.open(ctx, id); {
	case err != nil:
		return err
	case open:
		return punch.Errorf(punch.Conflict, "company %s is in use in the new deployment, which has punches that the old one has not", id)
	}
	left, err := old.openFence(ctx, id, func(c Company) error {
		if c.Reason == handedOver {
			return errHandedOver(id)
		}
		return nil
	})
	if err != nil {
		return err
	}
	return db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error { return dropCopy(ctx, tx, left, adopting) })
}

func errHandedOver(id string) error {
	return punch.Errorf(punch.Conflict, "company %s was handed over already: to finish, run migrate-from without --give-up, "+
		"and with the database that got its rows", id)
}

// dropCopy deletes a company that is closed for one of the reasons, unless a later run has made it.
func dropCopy(ctx context.Context, tx pgx.Tx, left Company, reasons ...string) error {
	_, err := tx.Exec(ctx, `DELETE FROM companies WHERE company_id = $1 AND suspension_reason = ANY ($2::text[]) AND epoch <= $3`,
		left.ID, reasons, left.Epoch+copyAhead)
	return err
}

// open reports whether a company has its fence.
func (db *DB) open(ctx context.Context, id string) (open bool, err error) {
	err = db.query(ctx, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM homes WHERE company_id = $1)`, id).Scan(&open)
	})
	return open, err
}

// leave takes the fence away, and returns the closed company. It waits for the punches that have passed the fence.
func (db *DB) leave(ctx context.Context, id string) (c Company, err error) {
	err = db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		m, err := lockCompany(ctx, tx, id)
		if err != nil {
			return err
		}
		switch c, err = oneCompany(ctx, tx, id); {
		case err != nil:
			return err
		case c.Reason == handedOver:
			return errHandedOver(id)
		case m.Carrying():
			return punch.Errorf(punch.Conflict, "company %s is moving to %s: finish that first", id, m.Home)
		case c.Reason == adopting: // an earlier run has taken the fence
		case c.Suspended:
			return punch.Errorf(punch.Conflict, "company %s is suspended (%s): resume it first", id, c.Reason)
		default:
			if err := db.lockFence(ctx, tx, m); err != nil {
				return err
			}
			if err := execOne(ctx, tx, `DELETE FROM homes WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND epoch = $3`,
				string(m.Home), id, m.Epoch); err != nil {
				return err
			}
		}
		return tx.QueryRow(ctx, `UPDATE companies SET suspended = true, suspended_until = NULL, suspension_reason = $2,
			epoch = epoch + 1, version = version + 1 WHERE company_id = $1 RETURNING epoch, version`, id, adopting).Scan(&c.Epoch, &c.Version)
	})
	return c, err
}

// handOver closes a company for good, unless Return or another run has raised its epoch since leave.
func (db *DB) handOver(ctx context.Context, left Company) error {
	return db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, `UPDATE companies SET suspension_reason = $3 WHERE company_id = $1 AND epoch = $2`, left.ID, left.Epoch, handedOver)
		if err == nil && tag.RowsAffected() == 0 {
			return punch.Errorf(punch.Conflict, "company %s was not handed over: --give-up or another migrate-from ran during the copy", left.ID)
		}
		return err
	})
}

// openCopy opens the copy to which a company was handed over.
func (db *DB) openCopy(ctx context.Context, left Company) error {
	_, err := db.openFence(ctx, left.ID, func(c Company) error {
		if c.Reason == handedOver || c.Reason == adopting && c.Epoch != left.Epoch+copyAhead {
			return errHandedOver(c.ID)
		}
		return nil
	})
	if punch.CodeOf(err) == punch.UnknownCompany {
		return errHandedOver(left.ID)
	}
	return err
}

// openFence gives a company its fence and ends the suspension of leave or receive, if check accepts its locked row. It
// returns that row.
func (db *DB) openFence(ctx context.Context, id string, check func(Company) error) (c Company, err error) {
	err = db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		if _, err := lockCompany(ctx, tx, id); err != nil {
			return err
		}
		if c, err = oneCompany(ctx, tx, id); err != nil {
			return err
		}
		if err := check(c); err != nil || c.Reason != adopting { // without that reason it is open already
			return err
		}
		if err := execOne(ctx, tx, `UPDATE companies SET suspended = false, suspension_reason = '', epoch = epoch + 1, version = version + 1
			WHERE company_id = $1`, id); err != nil {
			return err
		}
		return execOne(ctx, tx, `INSERT INTO homes (crdb_region, company_id, epoch)
			SELECT home_region, company_id, epoch FROM companies WHERE company_id = $1`, id)
	})
	return c, err
}

// receive makes the company without a fence. It replaces the copy of an earlier run, which may have another home, and the
// row that the company left behind if it is moving back.
func (db *DB) receive(ctx context.Context, c Company) error {
	return db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		if err := dropCopy(ctx, tx, c, adopting, handedOver); err != nil {
			return err
		}
		_, err := tx.Exec(ctx, `INSERT INTO companies
			(company_id, name, home_region, epoch, version, time_zone, created_at, suspended, suspension_reason, rate_limit)
			VALUES ($1, $2, $3::text::crdb_internal_region, $4, $5, $6, $7, true, $8, nullif($9::int8, 0))`,
			c.ID, c.Name, c.HomeRegion, c.Epoch+copyAhead, c.Version+copyAhead, c.TimeZone, c.CreatedAt, adopting, c.RateLimit)
		return err
	})
}

// copyCompany copies all rows of a company that has no fence in either database, and compares their numbers.
func (db *DB) copyCompany(ctx context.Context, old *DB, c Company) (copied Adopted, err error) {
	if err := db.checkAdoptable(ctx, old); err != nil { // it may have been finalized while the company was closed
		return copied, err
	}
	from, err := old.connect(ctx)
	if err != nil {
		return copied, err
	}
	defer from.Close(context.WithoutCancel(ctx)) //nolint:errcheck // it was only read
	to, err := db.connect(ctx)
	if err != nil {
		return copied, err
	}
	defer to.Close(context.WithoutCancel(ctx)) //nolint:errcheck // every statement was answered
	if db.Engine == CockroachDB {
		// One transaction could not hold the punches of years. No one sees the rows before the fence.
		if _, err := to.Exec(ctx, `SET copy_from_atomic_enabled = off`); err != nil {
			return copied, err
		}
	}
	for _, t := range append(slices.Clip(companyTables), companyTable{name: "sessions"}, companyTable{name: "credentials"}, companyTable{name: "revocations"}) {
		if err := t.copy(ctx, from, to, c); err != nil {
			return copied, fmt.Errorf("table %s: %w", t.name, err)
		}
		was, err := t.countDays(ctx, from, c.ID)
		if err != nil {
			return copied, err
		}
		is, err := t.countDays(ctx, to, c.ID)
		if err != nil {
			return copied, err
		}
		if !maps.Equal(was, is) {
			return copied, fmt.Errorf("table %s has other numbers of rows than in the old database: %v, there %v", t.name, is, was)
		}
		for _, n := range is {
			if t.name == "punches" {
				copied.Punches += n
			} else {
				copied.Rows += n
			}
		}
	}
	return copied, nil
}

// copy replaces the company's rows in a table of another database. COPY carries each value as text, so no type is named.
// In its other format CockroachDB takes PostgreSQL's bytea for text.
func (t companyTable) copy(ctx context.Context, from, to *pgx.Conn, c Company) error {
	columns, err := queryStrings(ctx, from, columnsSQL, t.name)
	if err != nil {
		return err
	}
	there, err := queryStrings(ctx, to, columnsSQL, t.name)
	if err != nil {
		return err
	}
	if !slices.Equal(columns, there) {
		return fmt.Errorf("has the columns %v, and in the old database %v: run `punchclock migrate` of one release on both", there, columns)
	}
	if err := t.empty(ctx, to, c); err != nil {
		return err
	}
	quote := func(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
	names, values := make([]string, len(columns)), make([]string, len(columns))
	for i, column := range columns {
		names[i] = pgx.Identifier{column}.Sanitize()
		values[i] = names[i]
		switch {
		case column == "crdb_region":
			values[i] = quote(c.HomeRegion)
		case t.name == "punches" && column == "home_region": // the home at recording, as for a move
			values[i] = `coalesce(home_region, crdb_region::text)`
		}
	}
	read, write := io.Pipe()
	sent := make(chan error, 1)
	go func() {
		_, err := from.PgConn().CopyTo(ctx, write, `COPY (SELECT `+strings.Join(values, ", ")+` FROM `+t.name+` WHERE company_id = `+quote(c.ID)+`) TO STDOUT WITH CSV`)
		_ = write.CloseWithError(err) // always returns nil
		sent <- err
	}()
	_, err = to.PgConn().CopyFrom(ctx, read, `COPY `+t.name+` (`+strings.Join(names, ", ")+`) FROM STDIN WITH CSV`)
	_ = read.CloseWithError(errors.Join(err, io.ErrClosedPipe)) // ends a sender that still writes
	if sendErr := <-sent; err == nil {
		err = sendErr
	}
	return err
}

const columnsSQL = `SELECT column_name FROM information_schema.columns
	WHERE table_schema = 'public' AND table_name = $1 AND is_generated = 'NEVER' ORDER BY 1`

// empty deletes what an earlier run has copied. The epoch shows that no later run has replaced or opened this run's copy.
func (t companyTable) empty(ctx context.Context, to *pgx.Conn, left Company) error {
	const ours = ` WHERE company_id = $1 AND EXISTS (SELECT 1 FROM companies WHERE company_id = $1 AND epoch = $2 AND suspension_reason = $3)`
	_, err := to.Exec(ctx, `DELETE FROM `+t.name+ours, left.ID, left.Epoch+copyAhead, adopting)
	return err
}

// countDays counts the rows of a company: punches by their day, and others together.
func (t companyTable) countDays(ctx context.Context, conn *pgx.Conn, company string) (map[string]int, error) {
	day := `''`
	if t.name == "punches" {
		day = `day::text`
	}
	rows, err := conn.Query(ctx, `SELECT `+day+`, count(*) FROM `+t.name+` WHERE company_id = $1 GROUP BY 1`, company)
	if err != nil {
		return nil, err
	}
	counts := make(map[string]int)
	var d string
	var n int
	_, err = pgx.ForEachRow(rows, []any{&d, &n}, func() error { counts[d] = n; return nil })
	return counts, err
}
