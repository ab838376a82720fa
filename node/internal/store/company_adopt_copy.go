package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
)

// copyCompany copies all rows of a company that has no fence in either database, and checks that the row counts match.
func (db *DB) copyCompany(ctx context.Context, old *DB, c Company) (copied Adopted, err error) {
	// Check again, because the old deployment's version may have risen while the company was being closed.
	if err := db.checkAdoptable(ctx, old); err != nil {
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
	for _, t := range slices.Concat(companyTables, globalTables) {
		if err := db.copyTable(ctx, t, from, to, c); err != nil {
			return copied, fmt.Errorf("table %s: %w", t.name, err)
		}
		was, err := t.countDays(ctx, from, c.ID)
		if err != nil {
			return copied, err
		}
		db.stepDone(ctx, c.ID, "count_old", t.name)
		is, err := t.countDays(ctx, to, c.ID)
		if err != nil {
			return copied, err
		}
		if !maps.Equal(was, is) {
			return copied, fmt.Errorf("table %s has other numbers of rows than in the old database: %v, there %v", t.name, is, was)
		}
		db.stepDone(ctx, c.ID, "count_new", t.name)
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

// copyTable replaces the company's rows in a table of the new database with those of the old one. COPY carries each value
// as text, so this code needs to know no column types. It uses CSV because in COPY's default format CockroachDB would
// read PostgreSQL's bytea values as text.
func (db *DB) copyTable(ctx context.Context, t companyTable, from, to *pgx.Conn, c Company) error {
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
	db.stepDone(ctx, c.ID, "empty_table", t.name)
	quote := func(s string) string { return "'" + strings.ReplaceAll(s, "'", "''") + "'" }
	names := make([]string, len(columns))
	values := make([]string, len(columns))
	for i, column := range columns {
		names[i] = pgx.Identifier{column}.Sanitize()
		values[i] = names[i]
		switch {
		case column == "crdb_region":
			values[i] = quote(c.HomeRegion)
		case t.name == "punches" && column == "home_region": // keep the home in which the punch was recorded, as a move does
			values[i] = `coalesce(home_region, crdb_region::text)`
		}
	}
	parts := csvParts{size: postgresPart, send: func(part []byte) error {
		return db.writePart(ctx, to, c, t, strings.Join(names, ", "), part)
	}}
	if db.Engine == CockroachDB {
		parts.size = cockroachPart
	}
	if _, err := from.PgConn().CopyTo(ctx, &parts,
		`COPY (SELECT `+strings.Join(values, ", ")+` FROM `+t.name+` WHERE company_id = `+quote(c.ID)+`) TO STDOUT WITH CSV`); err != nil {
		return err
	}
	return parts.flush()
}

// These are the sizes, in bytes, of the parts that are each written in one transaction. CockroachDB prefers transactions
// of a few hundred rows, while on PostgreSQL larger parts save round trips.
const (
	cockroachPart = 256 << 10
	postgresPart  = 4 << 20
)

// csvParts cuts a stream of CSV into parts of whole rows.
type csvParts struct {
	size int
	send func(part []byte) error
	rows []byte
}

// Write implements io.Writer. A line break ends a row unless it is inside quotes.
func (p *csvParts) Write(b []byte) (int, error) {
	p.rows = append(p.rows, b...)
	if len(p.rows) >= p.size && bytes.HasSuffix(b, []byte("\n")) && bytes.Count(p.rows, []byte(`"`))%2 == 0 {
		return len(b), p.flush()
	}
	return len(b), nil
}

func (p *csvParts) flush() error {
	part := p.rows
	p.rows = p.rows[:0]
	if len(part) == 0 {
		return nil
	}
	return p.send(part)
}

// ourCopySQL finds the company row that this run created. It finds nothing once a later run has replaced the copy, or
// once the copy has been opened.
const ourCopySQL = `SELECT 1 FROM companies WHERE company_id = $1 AND epoch = $2 AND suspension_reason = $3`

// maxPartAttempts limits how often a part is tried when it fails with a transaction conflict, which CockroachDB reports
// even for a transaction that merely took long. Any other failure ends the run, because the part may have been committed.
const maxPartAttempts = 10

// writePart adds rows to this run's copy. COPY cannot have a condition on another table, so the transaction first locks
// the company's row and checks that the copy is still this run's. Otherwise a stalled run could add its rows to a company
// that a later run has already opened.
func (db *DB) writePart(ctx context.Context, to *pgx.Conn, left Company, t companyTable, columns string, part []byte) error {
	db.stepDone(ctx, left.ID, "read_part", t.name)
	for attempt := 1; ; attempt++ {
		err := pgx.BeginFunc(ctx, to, func(tx pgx.Tx) error {
			switch err := tx.QueryRow(ctx, ourCopySQL+` FOR SHARE`, left.ID, left.Epoch+copyAhead, arriving).Scan(nil); {
			case errors.Is(err, pgx.ErrNoRows):
				return errOvertaken(left.ID)
			case err != nil:
				return err
			}
			db.stepDone(ctx, left.ID, "lock_copy", t.name)
			_, err := to.PgConn().CopyFrom(ctx, bytes.NewReader(part), `COPY `+t.name+` (`+columns+`) FROM STDIN WITH CSV`)
			return err
		})
		if err == nil {
			db.stepDone(ctx, left.ID, "write_part", t.name)
			return nil
		}
		if reason := dbconn.Classify(err); reason != dbconn.CauseConflict || attempt == maxPartAttempts ||
			!routine.Sleep(ctx, dbconn.Backoff(reason, attempt)) {
			return err
		}
	}
}

const columnsSQL = `SELECT column_name FROM information_schema.columns
	WHERE table_schema = 'public' AND table_name = $1 AND is_generated = 'NEVER' ORDER BY 1`

// empty deletes the rows that an earlier run has copied into the table. Unlike writePart it needs no lock, because its
// single statement sees the company's row and the table's rows in the same snapshot.
func (t companyTable) empty(ctx context.Context, to *pgx.Conn, left Company) error {
	_, err := to.Exec(ctx, `DELETE FROM `+t.name+` WHERE company_id = $1 AND EXISTS (`+ourCopySQL+`)`, left.ID, left.Epoch+copyAhead, arriving)
	return err
}

// countDays counts a company's rows in the table. Punches are counted per day, and other tables have one count under "".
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
	_, err = pgx.ForEachRow(rows, []any{&d, &n}, func() error {
		counts[d] = n
		return nil
	})
	return counts, err
}
