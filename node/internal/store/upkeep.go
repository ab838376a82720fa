package store

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/punch"
)

// upkeepSQL reads the rows that scripts/release/files/backup-postgres writes.
const upkeepSQL = `SELECT coalesce((SELECT value FROM controls WHERE name = 'last backup'), ''),
	coalesce((SELECT value FROM controls WHERE name = 'last backup copy'), ''), current_setting('cluster_name')`

// Upkeep is what a node's database account can find out about the backups and the server of a PostgreSQL database.
type Upkeep struct {
	// Backup and BackupCopy are the times that backup-postgres has recorded, in RFC 3339, or "never". Each is empty if
	// there is no such record.
	Backup, BackupCopy string
	// LocalCluster is the server's cluster_name if the node reaches the server by a Unix socket, and otherwise empty. A
	// loopback address does not prove that the server is local, because it may lead to a tunnel or a container.
	LocalCluster string
}

// Upkeep returns the zero value on CockroachDB, which has its own metrics.
func (db *DB) Upkeep(ctx context.Context) (u Upkeep, err error) {
	if db.Engine != PostgreSQL {
		return u, nil
	}
	err = db.query(ctx, controlLane, func(ctx context.Context, pool *pool) error {
		return pool.QueryRow(ctx, upkeepSQL).Scan(&u.Backup, &u.BackupCopy, &u.LocalCluster)
	})
	if err != nil {
		return Upkeep{}, fmt.Errorf("read the time of the last backup: %w", err)
	}
	if all := db.gateways.All; len(all) > 1 || !strings.HasPrefix(all[0].ConnConfig(ctx).Host, "/") {
		u.LocalCluster = ""
	}
	return u, nil
}

// ProbeDisk fails if PostgreSQL's disk is full. It leaves nothing behind, and does nothing on CockroachDB. A small write
// proves nothing about the disk: PostgreSQL reuses room in pages and in its log, so an update still commits when new punches
// no longer fit. No function tells an ordinary account the free space either. The probe therefore makes a result too large
// for work_mem, which PostgreSQL spills to a temporary file in its data directory and deletes at once.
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

// ProbeWrite calls ProbeDisk, and then commits a dummy row to prove that the database accepts writes.
func (db *DB) ProbeWrite(ctx context.Context) error {
	if err := db.ProbeDisk(ctx); err != nil {
		return err
	}
	return db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error { return setControl(ctx, tx, probeControl+db.cfg.Home, "") })
}
