package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/load"
)

// daysWithin is the time from a receipt in which 99% of the days must be stored, if a load is to count as held.
const daysWithin = 5 * time.Second

// daysFellBehind is the failure of a load whose requests were answered, but whose days took longer than daysWithin.
const daysFellBehind = "the days fell behind"

// calmDown is a node's rest after a load that it has not held. Without it, the days that the node has yet to fold would
// count against the next load.
const calmDown = 20 * time.Second

// offer is a steady load of visits or presses on a site.
type offer struct {
	kind   string // names the load in the progress and in the files of its profile
	rate   float64
	length time.Duration
	giveUp bool // the load ends as soon as it cannot be held any more
	send   func(context.Context) (answers, error)

	// share is the node's part of a core, and limit enforces it until lift is called. Without them, the node and the
	// database have one core together.
	share float64
	limit func(context.Context) (lift func())
}

// answers is what the generator saw of a load.
type answers struct {
	sent, receipts int
	reads          int           // of visits, that were answered
	p99            time.Duration // from the press to the receipt
	failure        string        // why the load was not held
	void           string        // why the generator's load was not the planned one
}

// trial is the result of an offer.
type trial struct {
	answers
	usage  // for each receipt, including its fold
	rate   float64
	lasted time.Duration
	busy   float64 // the CPU time, as a fraction of what was available while the load lasted
	lag    float64 // seconds from a receipt until its day was stored, p99
	memory float64 // the node's peak during the load, in MiB

	datesToRefold float64 // when the load ended, if the site is refolding
}

func (t *trial) held() bool { return t.failure == "" }

func (t *trial) String() string {
	text := fmt.Sprintf("%.0f/s held for %s", t.rate, load.Brief(t.lasted))
	if !t.held() {
		text = fmt.Sprintf("%.0f/s not held, ended after %s (%s)", t.rate, load.Brief(t.lasted), short(t.failure))
	}
	if t.receipts > 0 {
		text += fmt.Sprintf(": CPU each %s of the node and %s of the database, %.2f statements; %.0f%% busy; p99 %s to the receipt and %s to the day; %.0f MiB",
			asShort(t.node), asShort(t.database), t.statements, 100*t.busy, load.Brief(t.p99), asSeconds(t.lag), t.memory)
	}
	if t.void != "" {
		text += "; void: " + t.void
	}
	return text
}

// try sends a load, waits for its folds, and judges whether it was held.
func (t *site) try(ctx context.Context, o *offer) (result trial, err error) {
	routine.Sleep(ctx, time.Until(t.calmAt))
	t.resetPeakMemory()
	result.rate = o.rate
	name := t.profileName(o.kind, o.rate)
	began := time.Now()
	used, err := t.observe(ctx, name, o.length, func() error { return t.sendAndFold(ctx, o, &result) })
	if err != nil {
		t.say("%s: %v", name, err)
		return result, err
	}
	result.usage = used.per(result.receipts)
	result.busy = used.cpu() / result.lasted.Seconds()
	if o.share > 0 {
		result.busy = used.node / o.share / result.lasted.Seconds()
	}
	if result.memory, err = t.peakMemory(); err != nil {
		return result, err
	}
	if err := t.query(ctx, fmt.Sprintf(dayLagSQL, began.UnixMilli(), t.date(0)), &result.lag); err != nil {
		return result, err
	}
	if result.held() && result.lag > daysWithin.Seconds() {
		result.failure = daysFellBehind
	}
	if !result.held() {
		t.calmAt = began.Add(result.lasted + calmDown)
	}
	t.say("%s, %s: %s", o.kind, t.name(), &result)
	return result, nil
}

// dayLagSQL compares the commit of each day with its latest punch. A day that is still older counts with the punch's age.
const dayLagSQL = `SELECT coalesce(percentile_disc(0.99) WITHIN GROUP (ORDER BY extract(epoch FROM
		CASE WHEN d.punches > 0 AND pg_xact_commit_timestamp(d.xmin) >= p.at THEN pg_xact_commit_timestamp(d.xmin) ELSE now() END - p.at
	)::float8), 0)
	FROM (SELECT crdb_region, company_id, employee_id, max(recorded_at) AS at FROM punches
		WHERE recorded_at >= to_timestamp(%d / 1000.0) GROUP BY 1, 2, 3) AS p
	LEFT JOIN days AS d ON (d.crdb_region, d.company_id, d.employee_id, d.work_date) = (p.crdb_region, p.company_id, p.employee_id, '%s')`

var errBacklog = errors.New("the queue of folds grew too long")

// sendAndFold fills in the answers and the length of a trial.
func (t *site) sendAndFold(ctx context.Context, o *offer, result *trial) (err error) {
	lift := func() {}
	if o.limit != nil {
		lift = o.limit(ctx)
	}
	defer lift()

	sending, stop := context.WithCancelCause(ctx)
	var watcher sync.WaitGroup
	if o.giveUp {
		watcher.Go(func() { stop(t.awaitBacklog(sending, o.rate)) })
	}
	began := time.Now()
	result.answers, err = o.send(sending)
	result.lasted = time.Since(began)
	stop(nil)
	watcher.Wait()
	if errors.Is(context.Cause(sending), errBacklog) {
		result.failure = errBacklog.Error()
	} else if err != nil {
		return err
	}
	if t.refolding {
		if result.datesToRefold, err = t.datesToRefold(ctx); err != nil {
			return err
		}
	}

	// Days that are not stored in time have failed the load already, so the rest may use the whole core. If even that takes
	// too long, the days' lag shows it.
	if t.awaitFolds(ctx, daysWithin) != nil {
		lift()
		_ = t.awaitFolds(ctx, max(daysWithin, t.cmd.Hold*2/3))
	}
	return ctx.Err()
}

// awaitBacklog returns errBacklog once clearly more folds wait than arrive in daysWithin, and nil when ctx ends. It asks
// rarely, because a scrape costs the node CPU time.
func (t *site) awaitBacklog(ctx context.Context, rate float64) error {
	for routine.Sleep(ctx, t.cmd.Hold/8) {
		if waiting, err := t.foldsWaiting(ctx); err == nil && waiting > 1.3*rate*daysWithin.Seconds() {
			return errBacklog
		}
	}
	return nil
}

// awaitFolds waits until the days of the latest punches are stored, and fails if the queue is not empty within the limit.
func (t *site) awaitFolds(ctx context.Context, limit time.Duration) error {
	routine.Sleep(ctx, time.Second) // a worker collects for so long
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	err := t.folded(limited)
	routine.Sleep(ctx, 500*time.Millisecond) // the last fold has left the queue, but may not have ended
	return err
}

// name tells the executables of a comparison apart.
func (t *site) name() string { return filepath.Base(t.env.Binary) }

// profileName names the files in which --profile keeps a load's profile and statements.
func (t *site) profileName(kind string, rate float64) string {
	return fmt.Sprintf("%s-%s-%.0f", kind, t.name(), rate)
}

// resetPeakMemory makes the node's present size its peak, as proc(5) describes for clear_refs.
func (t *site) resetPeakMemory() {
	// After a failure the peak counts from the node's start, which can only make it higher.
	_ = os.WriteFile(fmt.Sprintf("/proc/%d/clear_refs", t.node().PID()), []byte("5"), 0)
}

// peakMemory returns the node's largest resident size, in MiB.
func (t *site) peakMemory() (float64, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", t.node().PID()))
	return mebi(kilobytes(string(status), "VmHWM:")), err
}
