package drill

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// These are the faults of the random drill that come from operating a database, and not from losing it.

// backUp takes the backup of the fault "restore" under load. The restore itself follows the first audit, because it makes
// the outcome of most writes unknown, and would so hide what the other faults have done to them.
func (r *randomRun) backUp(ctx context.Context, _ *fault, hold func()) error {
	hold()
	r.backupAt = time.Now()
	return backUpPostgres(ctx, r.target)
}

// restore replaces the database by the backup, as docs/operations/backup.md describes.
func (r *randomRun) restore(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, scheduleTimeout)
	defer cancel()
	for _, n := range r.environment.Nodes() {
		if err := n.Kill(); err != nil {
			return err
		}
	}
	if err := r.administer(ctx, "dropdb", "--force", cluster.DatabaseName); err != nil {
		return err
	}
	r.users.Forget(r.backupAt)
	if text, err := r.operate(ctx, "backup", "restore", "--from="+r.backups(), "--folder="+r.environment.Path("restored")); err != nil {
		return fmt.Errorf("backup restore: %w: %s", err, text)
	}
	var starts errgroup.Group
	for _, n := range r.environment.Nodes() {
		starts.Go(func() error { return r.restart(ctx, n) })
	}
	if err := starts.Wait(); err != nil {
		return err
	}
	r.note("the backup is restored")
	if err := r.endRestoredOperations(ctx); err != nil {
		return err
	}
	if err := r.whole(ctx); err != nil {
		return err
	}
	return r.users.Recover(ctx)
}

// endRestoredOperations ends the moves, closings, suspensions and evacuations that the backup may have caught while they were under way.
func (r *randomRun) endRestoredOperations(ctx context.Context) error {
	for _, f := range r.schedule {
		switch {
		case f.kind.name == companyMove:
			if text, err := r.move(ctx, f.company(), f.region); err != nil {
				return fmt.Errorf("company move: %w: %s", err, text)
			}
		case f.kind.name == closing, f.kind.name == suspension:
			if err := r.commandFor(ctx, f.company(), companySwitches[f.kind.name].on); err != nil {
				return err
			}
		case f.kind.scope == traffic:
			if err := r.switchRegion(ctx, "restore", f.region); err != nil {
				return err
			}
		}
	}
	return nil
}

// fillDisk restarts the server afterwards, because PostgreSQL stops when it cannot write its log.
func (r *randomRun) fillDisk(ctx context.Context, _ *fault, hold func()) error {
	database := r.environment.Database
	free, err := database.FillDisk()
	if err != nil {
		return err
	}
	hold()
	if err := free(); err != nil {
		return err
	}
	probe := databaseProbe{url: r.state.Database.URL}
	defer probe.close(ctx)
	return r.insist(ctx, func() error {
		if !database.Running(cluster.AllRegions) {
			r.note("the database has stopped, and is started again")
			return database.Restart(ctx, cluster.AllRegions)
		}
		if probe.commit(ctx) == "" {
			return errors.New("the database accepts no writes")
		}
		return nil
	})
}

// holdLock keeps a company's row locked, like a forgotten psql. It takes the lock again if another fault ends its session.
func (r *randomRun) holdLock(ctx context.Context, f *fault, hold func()) error {
	holding, release := context.WithCancel(ctx)
	var holder sync.WaitGroup
	holder.Go(func() {
		session := databaseProbe{url: r.state.Database.URL}
		defer session.close(ctx)
		for held := true; held; held = routine.Sleep(holding, time.Second) {
			probeRows(holding, &session, pgx.RowTo[int], `BEGIN`) // within a transaction, this is only a warning
			probeRows(holding, &session, pgx.RowTo[int], `SELECT 1 FROM timesheets WHERE company_id = $1 FOR UPDATE`, f.company())
		}
	})
	hold()
	release()
	holder.Wait()
	return nil
}

// migrate runs this release's migrations again. They find their columns and indexes in place, since the nodes need those, but they
// take the same locks as in an upgrade.
func (r *randomRun) migrate(ctx context.Context, _ *fault, hold func()) error {
	hold()
	probe := databaseProbe{url: r.state.Database.URL}
	defer probe.close(ctx)
	var newest []int64
	return r.insist(ctx, func() error {
		if len(newest) == 0 {
			newest = probeRows(ctx, &probe, pgx.RowTo[int64], `SELECT version_id FROM goose_db_version WHERE version_id > $1`, upgrade.PreviousSchema)
		}
		const forget = `WITH gone AS (DELETE FROM goose_db_version WHERE version_id = ANY ($1)) SELECT 1`
		if len(newest) == 0 || len(probeRows(ctx, &probe, pgx.RowTo[int], forget, newest)) == 0 {
			return errors.New("the database accepts no writes")
		}
		if text, err := r.operate(ctx, "migrate"); err != nil {
			return fmt.Errorf("migrate: %w: %s", err, text)
		}
		return nil
	})
}
