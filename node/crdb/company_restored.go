package crdb

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
)

// A database that was restored from a backup lacks the companies that were created later. "Unknown company" is final for a
// device, so no node may say it before an operator has confirmed that all companies are there. Until then the table
// controls has a row with this name. Its value is the time at which `migrate` found the restored database, or an operator
// said so.
const restoredControl = "restored"

// resendControl names the row that says since when a restored database lacks punches, as an RFC 3339 time.
const resendControl = "resend since"

// markRestored finds out whether the database was restored, and notes it. A restore gives the tables to the administrator
// who ran it, and every other table belongs to the migrator. Nodes may read nothing before applyGrants, so none has seen
// the database without the note. markRestored must run before transferOwnership.
func markRestored(ctx context.Context, conn *pgx.Conn) error {
	_, err := conn.Exec(ctx, `INSERT INTO controls (name, value, version)
		SELECT $1, $2, 1 FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
		WHERE n.nspname = 'public' AND c.relname = 'companies' AND pg_get_userbyid(c.relowner) <> $3
		ON CONFLICT (name) DO NOTHING`, restoredControl, time.Now().UTC().Format(time.RFC3339), MigratorRole)
	if pg, ok := errors.AsType[*pgconn.PgError](err); ok && pg.Code == "42P01" { // a new database has no tables
		return nil
	}
	if err != nil {
		return fmt.Errorf("note that the database was restored: %w", err)
	}
	return nil
}

// restoredAt returns the time of markRestored's note, or "" if the database lacks no company.
func restoredAt(ctx context.Context, conn querier) (at string, err error) {
	rows, _ := conn.Query(ctx, `SELECT coalesce(max(value), '') FROM controls WHERE name = $1`, restoredControl) // the next call has the error
	at, err = pgx.CollectExactlyOneRow(rows, pgx.RowTo[string])
	if err != nil {
		err = fmt.Errorf("read whether the database was restored: %w", err)
	}
	return at, err
}

// RestoredAt returns since when the database may lack companies, such as 2026-11-28T09:12:00Z, or "" if it lacks none.
func (db *DB) RestoredAt(ctx context.Context) (at string, err error) {
	err = db.query(ctx, func(ctx context.Context, pool *pool) error {
		at, err = restoredAt(ctx, pool)
		return err
	})
	return at, err
}

// CompaniesIncomplete notes that the database may lack companies. Tables from a copy of disks belong to the migrator as
// before, so markRestored does not find them. It returns false if the note was there.
func (db *DB) CompaniesIncomplete(ctx context.Context) (changed bool, err error) {
	err = db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		done, err := tx.Exec(ctx, `INSERT INTO controls (name, value, version) VALUES ($1, $2, 1) ON CONFLICT (name) DO NOTHING`,
			restoredControl, time.Now().UTC().Format(time.RFC3339))
		changed = done.RowsAffected() > 0
		return err
	})
	return changed, err
}

// CompaniesComplete notes that the database has all companies, after a restore. From then on an unknown company is refused
// for good. It returns false if the database was not restored, or all companies were there already.
//
// Unless resendSince is zero, devices are asked to send again what was recorded since then.
func (db *DB) CompaniesComplete(ctx context.Context, resendSince time.Time) (changed bool, err error) {
	err = db.transaction(ctx, func(ctx context.Context, tx pgx.Tx) error {
		done, err := tx.Exec(ctx, `DELETE FROM controls WHERE name = $1`, restoredControl)
		changed = done.RowsAffected() > 0
		if err != nil || resendSince.IsZero() {
			return err
		}
		return setControl(ctx, tx, resendControl, resendSince.UTC().Format(time.RFC3339))
	})
	return changed, err
}

// ResendSince returns since when devices must send recorded punches again, or "". It is as old as the latest Switches.
func (db *DB) ResendSince() string {
	since, _ := db.resendSince.Load().(string)
	return since
}
