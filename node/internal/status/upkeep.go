package status

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/install/backup"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/tracing"
)

const (
	// upkeepEvery is the pause between two checks of backups and the disk. Their alerts wait ten minutes or more before
	// they fire.
	upkeepEvery = time.Minute
	// backupTooOld matches the threshold of the alert BackupTooOld. The packaged timer runs a backup at least every nine
	// hours.
	backupTooOld = 12 * time.Hour
	// diskNearlyFull is the fraction of free space at which the alert DatabaseDiskFills pages.
	diskNearlyFull = 0.10
	// debianClusters is where Debian and Ubuntu keep the settings of PostgreSQL servers. Each server has a subfolder,
	// named by its cluster_name.
	debianClusters = "/etc/postgresql"
)

// WatchUpkeep polls the state of backups and the disk until ctx ends. While the database is unreachable it keeps
// measuring the disk that the last successful query named, because a full disk may be the cause of the outage.
func (r *Reporter) WatchUpkeep(ctx context.Context) {
	var last store.Upkeep
	for {
		attempt, cancel := context.WithTimeout(ctx, ExamineTimeout)
		if now, err := r.DB.Upkeep(attempt); err == nil {
			last = now
		} else { // the health watcher reports a database that does not answer
			r.Log.DebugContext(ctx, "the time of the last backup is unknown", "error", err)
		}
		cancel()
		r.upkeep.Store(describeUpkeep(last, r.Clock()))
		if !routine.Sleep(ctx, upkeepEvery) {
			return
		}
	}
}

func describeUpkeep(u store.Upkeep, now time.Time) *adminapi.Upkeep {
	return &adminapi.Upkeep{
		Backup: describeBackup("backup", u.Backup, now), BackupCopy: describeBackup("backup on the second disk", u.BackupCopy, now),
		Disk: localDisk(debianClusters, u.LocalCluster),
	}
}

func describeBackup(what, recorded string, now time.Time) *adminapi.Backup {
	const remedy = ": read `journalctl -u punchclock-backup`; see RUNBOOK.md#backuptooold"
	at, err := time.Parse(time.RFC3339, recorded)
	switch {
	case recorded == "":
		return nil
	case recorded == "never":
		return &adminapi.Backup{Warning: "there is no " + what + remedy}
	case err != nil:
		return &adminapi.Backup{Warning: fmt.Sprintf("the record of the last %s is %.40q, which is not a time%s", what, recorded, remedy)}
	case backup.FromFuture(at, now): // without a time, the metric says "never", so that the alert fires
		return &adminapi.Backup{Warning: fmt.Sprintf("the last %s is dated %s, in the future, so a clock is or was wrong%s", what, recorded, remedy)}
	case now.Sub(at) > backupTooOld:
		return &adminapi.Backup{At: at, Warning: fmt.Sprintf("the last good %s is %.0f hours old%s", what, now.Sub(at).Hours(), remedy)}
	default:
		return &adminapi.Backup{At: at}
	}
}

var dataDirectory = regexp.MustCompile(`(?m)^\s*data_directory\s*=?\s*'(/[^']*)'`)

// localDisk measures the disk of a server on this machine, or returns nil. PostgreSQL hides data_directory from a node's
// account, but Debian's pg_createcluster writes it to a file that all may read. Any other folder would be a guess, and
// the wrong disk is worse than none.
func localDisk(clusters, name string) *adminapi.Disk {
	if !filepath.IsLocal(name) {
		return nil
	}
	settings, _ := os.ReadFile(filepath.Join(clusters, name, "postgresql.conf")) // an unreadable file yields no match below
	found := dataDirectory.FindAllSubmatch(settings, -1)
	if found == nil {
		return nil
	}
	free, used, known := diskSpace(string(found[len(found)-1][1]))
	if !known {
		return nil
	}
	return describeDisk(free, used)
}

func describeDisk(free, used float64) *adminapi.Disk {
	d := &adminapi.Disk{Free: free / max(free+used, 1), FreeBytes: int64(free)}
	if d.Free < diskNearlyFull {
		d.Warning = fmt.Sprintf("the database's disk has only %s: make room; see RUNBOOK.md#databasediskfills", d)
	}
	return d
}

// ObserveUpkeep registers the metrics of backups and the disk.
func (r *Reporter) ObserveUpkeep(meter tracing.Meter) {
	lastBackup := meter.Int64ObservableGauge("punchclock.backup.last_success", "s",
		"Unix time of PostgreSQL's last good backup, by place: local or copy (0: never).")
	disk := meter.Float64ObservableGauge("punchclock.database.disk.free", "1",
		"Free share of a local PostgreSQL's disk.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		u := r.upkeep.Load()
		if u == nil {
			return
		}
		for place, b := range map[string]*adminapi.Backup{"local": u.Backup, "copy": u.BackupCopy} {
			if b != nil {
				o.ObserveInt64(lastBackup, max(b.At.Unix(), 0), metric.WithAttributes(attribute.String("place", place)))
			}
		}
		if u.Disk != nil {
			o.ObserveFloat64(disk, u.Disk.Free)
		}
	}, lastBackup, disk)
}

// ExamineUpkeep reports PostgreSQL's backups and disk. It is not an error if no backup is recorded, because the
// installation may be new or may make backups in its own way.
func ExamineUpkeep(ctx context.Context, db *store.DB, now time.Time) (found []Finding) {
	ctx, cancel := context.WithTimeout(ctx, ExamineTimeout)
	defer cancel()
	recorded, err := db.Upkeep(ctx)
	if err != nil {
		return []Finding{{Subject: "last backup", Wrong: err.Error()}}
	}
	u := describeUpkeep(recorded, now)
	if u.Backup == nil {
		found = append(found, Finding{Subject: "last backup", Note: "none recorded: punchclock-backup has not succeeded yet, or backups are up to you"})
	}
	disk := Finding{Subject: "database disk", Note: "a node cannot see its free space: see docs/operations/monitoring.md"}
	if u.Disk != nil {
		disk.Note = u.Disk.String()
		disk.Wrong = u.Disk.Warning
		u.Disk = nil
	}
	if err := db.ProbeDisk(ctx); err != nil {
		disk.Wrong = err.Error()
	}
	u.Each(func(subject, text, warning string) {
		found = append(found, Finding{Subject: subject, Note: text, Wrong: warning})
	})
	return append(found, disk)
}

// ExamineBloat reports the tables of PostgreSQL that hold much more than their rows.
func ExamineBloat(ctx context.Context, db *store.DB) Finding {
	ctx, cancel := context.WithTimeout(ctx, ExamineTimeout)
	defer cancel()
	statistics, err := db.TableStatistics(ctx)
	if err != nil {
		return Finding{Subject: "bloat", Wrong: err.Error()}
	}
	note, wrong := statistics.Judge()
	return Finding{Subject: "bloat", Note: note, Wrong: wrong}
}
