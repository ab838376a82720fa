package status

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/tracing"
)

// replicationEvery is the pause between two checks of replication, and the timeout of each check. Prometheus scrapes less
// often than this.
const replicationEvery = 5 * time.Second

// replicationWarnings has the consequence and the remedy of each state that is a fault.
var replicationWarnings = map[store.ReplicationState]string{
	store.Asynchronous: "replication is asynchronous, so a failover can lose acknowledged punches (%s); see RUNBOOK.md#replicationasynchronous",
	store.NoStandby:    "commits wait for a synchronous standby, so punches get no receipt (%s); see RUNBOOK.md#nosynchronousstandby",
	store.NoPrimary:    "--database-url leads to no primary, so punches cannot be written (%s); see RUNBOOK.md#noprimary",
}

func describeReplication(r store.Replication) *adminapi.Replication {
	if r.State == "" {
		return nil
	}
	described := &adminapi.Replication{State: string(r.State)}
	if format, bad := replicationWarnings[r.State]; bad {
		described.Warning = fmt.Sprintf(format, r.Evidence)
	}
	return described
}

// ReplicationWatch polls the state of replication in the background and caches it, so that neither the status nor the metrics
// wait for a database that hangs. The zero value is ready for use.
type ReplicationWatch struct {
	latest atomic.Pointer[adminapi.Replication] // nil on CockroachDB, and while the state is unknown
}

// Run polls until ctx ends.
func (w *ReplicationWatch) Run(ctx context.Context, db *store.DB, log *slog.Logger) {
	var logged store.ReplicationState
	for {
		attempt, cancel := context.WithTimeout(ctx, replicationEvery)
		r, err := db.Replication(attempt)
		cancel()
		if ctx.Err() != nil {
			return
		}
		now := describeReplication(r)
		w.latest.Store(now)
		if err != nil { // the health watcher reports a database that does not answer
			log.DebugContext(ctx, "the state of replication is unknown", "error", err)
		} else if r.State != logged {
			logged = r.State
			if now.Warning != "" {
				log.WarnContext(ctx, "the database's replication needs attention", "warning", now.Warning)
			}
		}
		if !routine.Sleep(ctx, replicationEvery) {
			return
		}
	}
}

// Observe registers the metric of the state.
func (w *ReplicationWatch) Observe(meter tracing.Meter) {
	gauge := meter.Int64ObservableGauge("punchclock.database.replication", "{state}",
		"1 for the state of PostgreSQL's replication: single, synchronous, asynchronous, no_standby or no_primary. All are 0 on CockroachDB, or while the state is unknown.")
	meter.Observe(func(_ context.Context, o metric.Observer) {
		now := w.latest.Load()
		for _, state := range []store.ReplicationState{store.SingleServer, store.Synchronous, store.Asynchronous, store.NoStandby, store.NoPrimary} {
			var holds int64
			if now != nil && now.State == string(state) {
				holds = 1
			}
			o.ObserveInt64(gauge, holds, metric.WithAttributes(attribute.String("state", string(state))))
		}
	}, gauge)
}

// ExamineDurability looks for settings of PostgreSQL under which an acknowledged punch can be lost, or no punch can be
// acknowledged.
func ExamineDurability(ctx context.Context, db *store.DB) (note string, err error) {
	r, err := db.Replication(ctx)
	if err != nil {
		return "", err
	}
	if described := describeReplication(r); described != nil && described.Warning != "" {
		err = errors.New(described.Warning)
	}
	if r.FsyncOff {
		err = errors.Join(err, errors.New("fsync is off, so a power failure can lose punches and corrupt the database: set fsync = on"))
	}
	if r.State == store.SingleServer {
		return "one server, no standby", err
	}
	return "synchronous replication: " + r.Evidence, err
}
