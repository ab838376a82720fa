package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Every table except punches is moved by an UPDATE that changes the region of a batch of rows. This carries every column,
// including any that a newer release has added. Nothing else writes the rows meanwhile, because these tables are
// read-only while their company is moving.

// carrySQL returns CockroachDB's statement that moves up to $4 rows of the table, in the order of the primary key.
func (t companyTable) carrySQL() string {
	order := strings.TrimSuffix("company_id, "+t.key, ", ")
	return `UPDATE ` + t.name + ` SET crdb_region = $2::text::crdb_internal_region
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $3 ORDER BY ` + order + ` LIMIT $4`
}

// carryHereSQL is carrySQL for PostgreSQL, whose UPDATE has no LIMIT. It skips rows that another mover has locked,
// because waiting for a row that then leaves its partition would fail.
func (t companyTable) carryHereSQL() string {
	order := strings.TrimSuffix("company_id, "+t.key, ", ")
	return `WITH batch AS MATERIALIZED (
			SELECT ` + order + ` FROM ` + t.name + ` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $3
			ORDER BY ` + order + ` LIMIT $4 FOR UPDATE SKIP LOCKED)
		UPDATE ` + t.name + ` SET crdb_region = $2::text::crdb_internal_region
		WHERE crdb_region = $1::text::crdb_internal_region AND (` + order + `) IN (SELECT ` + order + ` FROM batch)`
}

// leftSQL reports whether any table has a row of the company in a region.
var leftSQL = func() string {
	parts := make([]string, len(companyTables))
	for i, t := range companyTables {
		parts[i] = `SELECT 1 FROM ` + t.name + ` WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2`
	}
	return `SELECT EXISTS (` + strings.Join(parts, "\nUNION ALL ") + `)`
}()

// CarryAttendance moves up to limit rows of the company's tables, except punches, to its new home, and returns their
// number. A result of 0 does not prove that no rows are left, because another mover may have locked some. NotHome means
// that the move has ended or was reversed. If a key exists in both regions, the error is Conflict and nothing is changed.
func (db *DB) CarryAttendance(ctx context.Context, m region.Move, limit int) (carried int, err error) {
	err = db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		carried = 0
		if err := checkMove(ctx, tx, m); err != nil {
			return err
		}
		for _, t := range companyTables {
			if t.name == "punches" || carried == limit {
				continue
			}
			tag, err := tx.Exec(ctx, db.dialect(t.carrySQL(), t.carryHereSQL()), string(m.From), string(m.Home), m.Company, limit-carried)
			if pg, ok := errors.AsType[*pgconn.PgError](err); ok && pg.Code == "23505" {
				return punch.Errorf(punch.Conflict, "table %s has rows of company %s with one key in %s and in %s: nothing was changed",
					t.name, m.Company, m.From, m.Home)
			}
			if err != nil {
				return fmt.Errorf("carry table %s: %w", t.name, err)
			}
			carried += int(tag.RowsAffected())
		}
		return nil
	})
	if err != nil {
		carried = 0
	}
	return carried, err
}

// checkTables refuses to move companies in a database with a regional table that this release does not know: a newer
// release has added it, and its rows would stay behind.
func (db *DB) checkTables(ctx context.Context) error {
	if db.tablesKnown.Load() {
		return nil
	}
	known := partitionedTables()
	err := db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		tables, err := regionalTables(ctx, pool)
		if err != nil {
			return err
		}
		for _, table := range tables {
			if !slices.Contains(known, table) {
				return punch.Errorf(punch.Conflict, "the database has the table %s, which this release does not carry: move companies "+
					"with the newest release", table)
			}
		}
		return nil
	})
	db.tablesKnown.Store(err == nil)
	return err
}
