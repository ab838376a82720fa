package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	dto "github.com/prometheus/client_model/go"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/load"
)

// firstSweep waits until every employee has a day for today and the node is idle, and prints what that has cost.
func (t *site) firstSweep(ctx context.Context) error {
	began := time.Now()
	u, err := t.observe(ctx, fmt.Sprint("sweep-", t.employees, "-", t.population.companies), 2*time.Second, func() error {
		for days := 0; days < t.employees; {
			routine.Sleep(ctx, time.Second)
			if err := errors.Join(t.settle(ctx), t.query(ctx, "SELECT count(*) FROM days WHERE work_date = '"+t.date(0)+"'", &days)); err != nil {
				return err
			}
		}
		return t.awaitIdle(ctx)
	})
	t.say("the first sweep of %s took %s; CPU: node %.1f s, database %.1f s", t, load.Brief(time.Since(began)), u.node, u.database)
	return err
}

// tidy does the database's work after a sweep that has rewritten days, which would otherwise fall into a measurement.
func (t *site) tidy(ctx context.Context) error {
	return errors.Join(t.vacuum(ctx), t.exec(ctx, "CHECKPOINT"))
}

// awaitIdle waits until the node has finished its sweep and its folds, and the work that no metric reports, such as the
// loading of sessions. If that last kind of work does not end, it prints a warning, because the node must still be measured.
func (t *site) awaitIdle(ctx context.Context) error {
	idle, err := becomesIdle(ctx, t.settle, t.isQuiet)
	if err == nil && !idle {
		t.say("%s is still busy after %d s without a backlog, and is measured as it is", t.name(), busySeconds)
	}
	return err
}

const (
	// busySeconds is how long a node may stay busy with work that no metric reports.
	busySeconds = 180
	// quietSeconds is longer than the sweep's pause between two steps, in which a node is quiet although work awaits it.
	quietSeconds = 3
)

// becomesIdle reports whether quietSeconds in a row follow the end of the backlog. It asks about the backlog again before
// each second, because a node that has just started reports none until its sweep has taken over the companies.
func becomesIdle(ctx context.Context, settle func(context.Context) error, isQuiet func(context.Context) (bool, error)) (bool, error) {
	quietInARow := 0
	for range busySeconds {
		if err := settle(ctx); err != nil {
			return false, err
		}
		quiet, err := isQuiet(ctx)
		if err != nil {
			return false, err
		}
		if !quiet {
			quietInARow = 0
			continue
		}
		quietInARow++
		if quietInARow == quietSeconds {
			return true, nil
		}
	}
	return false, nil
}

// isQuiet reports whether the node and its database use less than a tenth of a core during the next second.
func (t *site) isQuiet(ctx context.Context) (bool, error) {
	const quiet = 0.1
	before, beforeErr := cpuOf(append(t.databasePIDs(), t.node().PID())...)
	routine.Sleep(ctx, time.Second)
	after, afterErr := cpuOf(append(t.databasePIDs(), t.node().PID())...)
	return after-before < quiet, errors.Join(beforeErr, afterErr, ctx.Err())
}

// sweepNoted waits until the node has stored the notes of its sweep, unless its schema has no place for them.
func (t *site) sweepNoted(ctx context.Context) error {
	return t.awaitNone(ctx, `timesheets AS t WHERE to_jsonb(t) -> 'swept' = 'null' AND company_id LIKE 'c_____'`)
}

// awaitNone waits until no such rows are left.
func (t *site) awaitNone(ctx context.Context, rows string) error {
	ctx, cancel := context.WithTimeout(ctx, foldLimit)
	defer cancel()
	for left := true; left; {
		routine.Sleep(ctx, time.Second)
		if err := t.query(ctx, "SELECT EXISTS (SELECT FROM "+rows+")", &left); err != nil {
			return err
		}
	}
	return nil
}

// settle waits until neither the sweep, a refold nor the queue has work. It asks only once a second, because a scrape costs
// the node CPU.
func (t *site) settle(ctx context.Context) error {
	for i := 1; ; i++ {
		waiting := 0.0
		if err := t.scrape(ctx, "punchclock_sweep_waiting", func(m *dto.Metric) { waiting += m.GetGauge().GetValue() }); err != nil {
			return err
		}
		dates, err := t.datesToRefold(ctx)
		if err != nil {
			return err
		}
		if waiting == 0 && dates == 0 {
			return t.folded(ctx)
		}
		if i%15 == 0 {
			t.say("%.0f companies wait for the sweep, and %.0f dates for a refold", waiting, dates)
		}
		routine.Sleep(ctx, time.Second)
	}
}
