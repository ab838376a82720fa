package crdb

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

// upkeepSQL reads the rows that scripts/release/files/backup-postgres writes.
const upkeepSQL = `SELECT coalesce((SELECT value FROM controls WHERE name = 'last backup'), ''),
	coalesce((SELECT value FROM controls WHERE name = 'last backup copy'), ''), current_setting('cluster_name')`

// Upkeep implements store.Store.
func (db *DB) Upkeep(ctx context.Context) (u store.Upkeep, err error) {
	if db.Engine != PostgreSQL {
		return u, nil
	}
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, upkeepSQL).Scan(&u.Backup, &u.BackupCopy, &u.LocalCluster)
	})
	if err != nil {
		return store.Upkeep{}, fmt.Errorf("read the time of the last backup: %w", err)
	}
	if all := db.gateways.All; len(all) > 1 || !strings.HasPrefix(all[0].ConnConfig(ctx).Host, "/") {
		u.LocalCluster = ""
	}
	return u, nil
}

// ProbeDisk implements store.Store. A small write proves nothing about the disk: PostgreSQL reuses room in pages and
// in its log, so an update still commits when new punches no longer fit. No function tells an ordinary account the free
// space either. The probe therefore makes a result too large for work_mem, which PostgreSQL spills to a temporary file
// in its data directory and deletes at once.
func (db *DB) ProbeDisk(ctx context.Context) error {
	if db.Engine != PostgreSQL {
		return nil
	}
	err := db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, `SELECT set_config('work_mem', '64kB', true)`); err != nil {
			return err
		}
		err := tx.QueryRow(ctx, `SELECT count(*) FROM generate_series(1, 20000)`).Scan(nil)
		// These two failures become a *punch.Error, so that the transaction is not retried.
		switch pg, _ := errors.AsType[*pgconn.PgError](err); {
		case pg != nil && pg.Code == "53100":
			return punch.Errorf(punch.Unavailable, "the database's disk is full, so punches cannot be written; see RUNBOOK.md#databasediskfills")
		case pg != nil && pg.Code == "53400":
			return errNoTemporaryFiles
		default:
			return err
		}
	})
	if errors.Is(err, errNoTemporaryFiles) {
		return nil // punches need no temporary files
	}
	return err
}

var errNoTemporaryFiles = punch.Errorf(punch.Unavailable, "temp_file_limit forbids the probe's file")

// probeControl begins the name of the row of controls that ProbeWrite replaces. Each region has its own, so that no probe
// waits for a lock that is held from far away.
const probeControl = "write probe "

// ProbeWrite implements store.Store.
func (db *DB) ProbeWrite(ctx context.Context) error {
	if err := db.ProbeDisk(ctx); err != nil {
		return err
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return setControl(ctx, tx, probeControl+db.cfg.Home, "") })
}
