package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"
)

// usage is what a site has spent.
type usage struct {
	node, database float64 // seconds of CPU
	statements     float64 // of the node, including BEGIN and COMMIT
}

func (u usage) cpu() float64 { return u.node + u.database }

// per returns the usage for each of n receipts.
func (u usage) per(n int) usage {
	each := 1 / float64(max(1, n))
	return usage{u.node * each, u.database * each, u.statements * each}
}

func (u usage) minus(other usage) usage {
	return usage{u.node - other.node, u.database - other.database, u.statements - other.statements}
}

// spent returns the CPU time that the site's database and the process in front of it have used so far.
func (t *site) spent(server int) (usage, error) {
	node, nodeErr := cpuOf(server)
	database, databaseErr := cpuOf(t.databasePIDs()...)
	return usage{node: node, database: database}, errors.Join(nodeErr, databaseErr)
}

const statementsSQL = `SELECT coalesce(sum(calls), 0)::float8, coalesce(string_agg(format('%8s calls %8s ms %9s rows %9s blocks  %s', calls,
	round(total_exec_time), rows, shared_blks_hit + shared_blks_read, regexp_replace(query, '\s+', ' ', 'g')), E'\n' ORDER BY total_exec_time DESC), '')
	FROM pg_stat_statements WHERE userid = '` + nodeRole + `'::regrole`

// observe returns what the site spends during do. With --profile it keeps the statements, a CPU profile of the given
// length and a heap profile, under the name.
func (t *site) observe(ctx context.Context, name string, length time.Duration, do func() error) (u usage, err error) {
	err = t.exec(ctx, "SELECT pg_stat_statements_reset()")
	var profiling errgroup.Group
	file := filepath.Join(t.cmd.Out, "profiles", name)
	if t.cmd.Profile {
		err = errors.Join(err, os.MkdirAll(filepath.Dir(file), 0o755))
		profiling.Go(func() error {
			return t.fetch(ctx, fmt.Sprintf("%s/debug/pprof/profile?seconds=%.0f", t.node().OpsURL, min(length.Seconds(), 20)), file+".pprof")
		})
	}
	before, beforeErr := t.spent(t.node().PID())
	doErr := do()
	after, afterErr := t.spent(t.node().PID())
	u = after.minus(before)
	err = errors.Join(err, beforeErr, doErr, afterErr)
	var top string
	err = errors.Join(err, t.query(ctx, statementsSQL, &u.statements, &top))
	if t.cmd.Profile {
		heapErr := t.fetch(ctx, t.node().OpsURL+"/debug/pprof/heap", file+".heap")
		if err := errors.Join(profiling.Wait(), heapErr, os.WriteFile(file+".txt", []byte(top+"\n"), 0o644)); err != nil {
			t.say("no profile of %s: %v", name, err)
		}
	}
	return u, err
}
