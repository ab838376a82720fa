package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/pressly/goose/v3"
)

// Nodes and commands of two releases use one database during an upgrade. The version of the schema says which release
// is the newer one.

// CheckSchema returns an error when the schema is older than this program needs. The error says which command to run. A
// newer schema is accepted, because releases overlap in an upgrade, until the deployment's version is raised.
// CheckSchema tries until ctx is done.
func (db *DB) CheckSchema(ctx context.Context) error {
	need, err := SchemaVersion(db.Engine)
	if err != nil {
		return err
	}
	var have int64
	err = db.query(ctx, startLane, func(ctx context.Context, pool *pool) (err error) {
		have, err = versionOf(ctx, pool)
		return err
	})
	if err != nil {
		return err
	}
	if have < need {
		return fmt.Errorf("the database's schema has version %d and this program needs %d: run `punchclock migrate` first", have, need)
	}
	return db.checkDeployed(ctx)
}

// SchemaIsNewer reports whether a later release has migrated the database.
func (db *DB) SchemaIsNewer(ctx context.Context) (bool, error) {
	known, err := SchemaVersion(db.Engine)
	if err != nil {
		return false, err
	}
	var have int64
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) (err error) {
		have, err = versionOf(ctx, pool)
		return err
	})
	return have > known, err
}

// SchemaVersion returns the version of this program's newest migration.
func SchemaVersion(engine Engine) (newest int64, err error) {
	files, err := fs.Glob(schemas, "schema/"+string(engine)+"/*.sql")
	if err != nil {
		return 0, err
	}
	for _, name := range files {
		v, err := goose.NumericComponent(name)
		if err != nil {
			return 0, err
		}
		newest = max(newest, v)
	}
	return newest, nil
}

// versionOf returns the version of the database's schema, 0 for an empty database.
func versionOf(ctx context.Context, q interface {
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}) (version int64, err error) {
	err = q.QueryRow(ctx, `SELECT coalesce(max(version_id), 0) FROM goose_db_version WHERE is_applied`).Scan(&version)
	if pg, ok := errors.AsType[*pgconn.PgError](err); ok && pg.Code == "42P01" { // the table of versions does not exist
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("read the schema's version: %w", err)
	}
	return version, nil
}

// readVersion returns the version of the database's schema, and whether it is newer than this program.
func readVersion(ctx context.Context, conn *pgx.Conn, engine Engine) (have int64, newer bool, err error) {
	need, err := SchemaVersion(engine)
	if err != nil {
		return 0, false, err
	}
	have, err = versionOf(ctx, conn)
	if denied(err) {
		err = fmt.Errorf("%w: connect as %s or as a member of it", err, MigratorRole)
	}
	return have, have > need, err
}

// leaveAlone ends a migration that found the schema of a newer release. It changes nothing, because this program does not
// know which tables and privileges the newer release needs. It fails if a requested region is missing, because the caller
// relies on that region.
func leaveAlone(ctx context.Context, conn *pgx.Conn, done Migrations, regions []string) (Migrations, error) {
	var err error
	if done.Regions, err = labels(ctx, conn, done.Engine); err != nil {
		return done, err
	}
	for _, r := range regions {
		if !slices.Contains(done.Regions, r) {
			return done, fmt.Errorf("region %s is not in the database, and a newer release has migrated it to version %d: "+
				"run `punchclock migrate` of that release to add the region", r, done.Version)
		}
	}
	return done, nil
}
