package store

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// origin says which release a migration has found the database in. It decides the deployment's version afterwards.
type origin int

const (
	notChecked origin = iota
	// unused is a database on which no release has run: an empty one, or one whose first migration has not finished.
	unused
	olderRelease
	// recentRelease is the previous release or this one.
	recentRelease
)

// usedSQL tells a database that a release has run on from one whose first migration was interrupted or is still running. That
// migration grants the privileges last. A restored database may lack them too, but it has companies.
const usedSQL = `SELECT EXISTS (SELECT 1 FROM companies) OR EXISTS (SELECT 1 FROM information_schema.table_privileges
	WHERE table_schema = 'public' AND table_name = 'punches' AND lower(grantee) = $1)`

// justRestoredSQL recognises a restore as markRestored does. No node can use such a database before a migration has granted its privileges.
const justRestoredSQL = `SELECT pg_get_userbyid(c.relowner) <> $1 FROM pg_class AS c JOIN pg_namespace AS n ON n.oid = c.relnamespace
	WHERE n.nspname = 'public' AND c.relname = 'companies'`

// checkOrigin sets found, and refuses an older release's database while its nodes may be running. It keeps the result of an earlier
// attempt of the same migration, which may have changed the schema since.
func (m Migration) checkOrigin(ctx context.Context, conn *pgx.Conn, schema int64, found *origin) error {
	if *found != notChecked {
		return nil
	}
	used := false
	if schema > 0 {
		if err := conn.QueryRow(ctx, usedSQL, NodeRole).Scan(&used); err != nil {
			return fmt.Errorf("find out whether the database is in use: %w", err)
		}
	}
	stopped := m.NodesStopped
	if used && !stopped && schema < upgrade.PreviousSchema {
		if err := conn.QueryRow(ctx, justRestoredSQL, MigratorRole).Scan(&stopped); err != nil {
			return fmt.Errorf("find out whether the database was restored: %w", err)
		}
	}
	switch {
	case !used:
		*found = unused
	case schema >= upgrade.PreviousSchema:
		*found = recentRelease
	case stopped:
		*found = olderRelease
	default:
		return fmt.Errorf("the database has schema %d, which is older than that of release %[2]s, and only nodes of %[2]s can run beside "+
			"this release, so nothing was changed: make a backup, stop all nodes and run `punchclock migrate --nodes-stopped`, "+
			"or upgrade to %[2]s first", schema, upgrade.PreviousRelease)
	}
	return nil
}

// setVersion stores the deployment's version after the migrations. It is the newest unless there is a release to roll back to.
func (o origin) setVersion(ctx context.Context, tx pgx.Tx) error {
	stored, err := readControl(ctx, tx, upgradeControl)
	if err != nil || (stored != "" && o == recentRelease) {
		return err
	}
	_, err = editUpgrade(ctx, tx, func(s *UpgradeState) {
		if o == unused && stored == "" {
			s.JSONChanges = false // no changefeed can be reading yet
		}
		if o == recentRelease {
			s.RaisedAt = s.Now // which writes the missing row, so that the previous release counts the database as finalized too
		} else {
			s.Raise()
		}
	})
	return err
}
