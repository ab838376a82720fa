package firstrun

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// Upgrade migrates the database of one machine. Both init and the installation of a package use it, so neither can migrate a local
// database without a backup.
type Upgrade struct {
	Machine
	// BackUp makes a verified backup of the database.
	BackUp func(ctx context.Context, url string) error
	// Resume is the command that continues after a failure.
	Resume string
	Out    io.Writer
}

// migrate brings the schema up to date. If the database is local and an earlier release has made it, migrate first takes a backup while
// the old node still serves. It stops that node only if its release cannot run on the new schema.
func (u Upgrade) migrate(ctx context.Context, url string, schema int64, regions []string) (store.Migrations, error) {
	// A trial makes no backups, and its database runs only as long as this process, which has not started a node yet.
	migration := store.Migration{URL: url, Regions: regions, Log: slog.New(slog.DiscardHandler), NodesStopped: u.Trial}
	newest, err := store.SchemaVersion(store.PostgreSQL)
	if err != nil {
		return store.Migrations{}, err
	}
	if u.Trial || schema == 0 || schema >= newest {
		return migration.Run(ctx)
	}

	fmt.Fprintln(u.Out, "This release needs to migrate the database, so it makes a backup first.")
	if err := u.BackUp(ctx, url); err != nil {
		return store.Migrations{}, u.interrupted("the backup has failed, so nothing was migrated", err)
	}
	if schema < upgrade.PreviousSchema {
		if err := u.stopNode(ctx, url); err != nil {
			return store.Migrations{}, u.interrupted("nothing was migrated", err)
		}
		migration.NodesStopped = true
	}
	done, err := migration.Run(ctx)
	if err != nil {
		return done, u.interrupted("the migration has failed", err)
	}
	fmt.Fprintf(u.Out, "Migrated the database from schema %d to %d.\n", schema, done.Version)
	return done, nil
}

func (u Upgrade) interrupted(what string, cause error) error {
	return fmt.Errorf("%s: %w\nRemove the cause, and then continue the upgrade with:\n\n  %s", what, cause, u.Resume)
}

// disconnectTimeout is the time that PostgreSQL gets to notice the end of a stopped node's connections.
const disconnectTimeout = 5 * time.Second

// stopNode stops the service, and makes sure that no node is left. It cannot stop a node in another container or in somebody's terminal.
func (u Upgrade) stopNode(ctx context.Context, url string) error {
	if u.Service {
		fmt.Fprintln(u.Out, "Stopping the old node, which cannot run on the new schema.")
		if err := execute(ctx, "systemctl", "stop", "punchclock.service"); err != nil {
			return err
		}
	}
	conn, err := connect(ctx, url)
	if err != nil {
		return err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // every statement was answered

	how := "stop its node and its commands"
	if u.Container {
		how = "run `docker compose stop node`"
	}
	for deadline := time.Now().Add(disconnectTimeout); time.Now().Before(deadline); {
		var connected bool
		err := conn.QueryRow(ctx, `SELECT EXISTS (SELECT FROM pg_stat_activity
			WHERE datname = current_database() AND application_name LIKE 'punchclock %')`).Scan(&connected)
		if err != nil || !connected {
			return err
		}
		if err := pause(ctx); err != nil {
			return err
		}
	}
	return fmt.Errorf("a release before %s still uses the database, and cannot run on the new schema: %s", upgrade.PreviousRelease, how)
}

// localSchema returns the schema's version if the URL leads to a database of Punchclock on this machine, and 0 for any other. It does not
// connect to another host. The server must see a socket too, because a proxy for a remote database may listen on one.
func localSchema(ctx context.Context, url string) (int64, error) {
	cfg, err := pgx.ParseConfig(url)
	if err != nil || !filepath.IsAbs(cfg.Host) {
		return 0, err
	}
	conn, err := connect(ctx, url)
	if hasCode(err, unknownRole) || hasCode(err, unknownDatabase) { // init would have created both
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	defer conn.Close(context.WithoutCancel(ctx)) //nolint:errcheck // every statement was answered

	var ours bool
	err = conn.QueryRow(ctx, `SELECT inet_server_addr() IS NULL AND to_regclass('punches') IS NOT NULL
		AND to_regclass('goose_db_version') IS NOT NULL`).Scan(&ours)
	if err != nil || !ours {
		return 0, err
	}
	var schema int64
	err = conn.QueryRow(ctx, `SELECT coalesce(max(version_id), 0) FROM goose_db_version WHERE is_applied`).Scan(&schema)
	return schema, err
}
