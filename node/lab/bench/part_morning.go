package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

const (
	// peakShare of all employees come in each second of the busiest minute: three times the mean of half an hour.
	peakShare = 0.0017
	// steadyShare of the capacity is held for more than a minute. The capacity itself comes from steps of a few seconds.
	steadyShare = 0.7
	// watchers is how many managers have Today open, that of the largest company among them.
	watchers = 100
	// absentWithin is the target for a no-show, so the load lasts that long after the grace period.
	absentWithin = time.Minute
)

// measureMorning finds how many whole visits of the million one core carries, and then offers 0.7 and 3 times as many.
func measureMorning(ctx context.Context, s *session, run *partRun) error {
	t, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	return t.whileWatched(ctx, func() error { return t.measureRush(ctx, run) })
}

func (t *site) measureRush(ctx context.Context, run *partRun) error {
	capacity, err := t.capacity(ctx)
	if err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; steps of %s, and an overload of %s", t, t.cmd.Step, 2*t.cmd.Overload)
	run.add("morning.capacity", capacity, "node and database on one core")
	if err := t.measureLags(ctx, run, steadyShare*capacity); err != nil {
		return err
	}
	j := t.arrivals(3*capacity, 2*t.cmd.Overload)
	j.overload = true
	v, err := t.visit(ctx, "morning-overload", j)
	if err != nil {
		return err
	}
	run.add("morning.goodput", v.Goodput/capacity, "%.0f receipts/s; %d of %d visits were whole", v.Goodput, v.Whole, v.Visits)
	run.figure("morning.goodput").Void = v.Void
	memory, err := t.peakMemory()
	run.add("morning.memory.overload", memory, "after %d visits", t.visits)
	return err
}

// watch keeps the managers' boards open until ctx ends.
func (t *site) watch(ctx context.Context) error {
	bounds := t.bounds()
	j := &watchJob{URL: t.node().PublicURL, Managers: bounds[:min(watchers, len(bounds)-1)]}
	_, err := t.generate(ctx, &job{Watch: j})
	if ctx.Err() == nil {
		return errors.Join(errors.New("the managers left early"), err)
	}
	return nil
}

// peakMemory returns the node's largest size since its start, in MiB.
func (t *site) peakMemory() (float64, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", t.node().PID()))
	return mebi(kilobytes(string(status), "VmHWM:")), err
}

// capacity raises the load until it fills the core or visits fail, and returns the best rate of whole visits. Folds that a
// step postpones count, because a step takes at least as long as its CPU time.
func (t *site) capacity(ctx context.Context) (best float64, err error) {
	rate := t.costRate()
	failed := 0
	for range capacitySteps {
		v, err := t.visit(ctx, "morning-capacity", t.arrivals(rate, t.cmd.Step))
		if err != nil {
			return 0, err
		}
		if v.Whole == 0 {
			return 0, fmt.Errorf("no visit was whole: %s", v.Failure)
		}
		busy := v.cpu() * float64(v.Receipts) / t.cmd.Step.Seconds()
		best = max(best, float64(v.Whole)/t.cmd.Step.Seconds()/max(1, busy))
		if float64(v.Whole) < 0.95*float64(v.Visits) {
			failed++ // one step may have met a stall
		}
		if failed == 2 || busy >= 1 && rate > t.costRate() {
			break
		}
		rate *= max(stepUp, min(2, 0.9/busy))
	}
	return best, nil
}

const (
	// noShowsSQL gives the no-shows a shift whose grace period ends at @grace, and has their days folded again.
	noShowsSQL = `WITH moved AS (
		UPDATE assignments SET schedule = 'early', changed_at = now() WHERE substr(employee_id, 2)::int % @every = @every - 1 RETURNING *
	), noted AS (
		INSERT INTO no_shows SELECT crdb_region, company_id, employee_id, from_date FROM moved
	)
	INSERT INTO schedules (crdb_region, company_id, schedule, effective_from, document, changed_at, changed_by)
	SELECT crdb_region, company_id, 'early', effective_from, replace(replace(document, '"day"', '"early"'), '12:00',
		to_char((@grace::timestamptz - interval '15 min') AT TIME ZONE time_zone, 'HH24:MI')), now(), changed_by
	FROM schedules JOIN companies USING (company_id) WHERE company_id IN (SELECT company_id FROM moved)`
	noShowDays = `days WHERE (crdb_region, company_id, employee_id, work_date) IN (TABLE no_shows)`
	// A day that is still wrong counts with its age.
	absentLagSQL = `SELECT count(*), count(*) FILTER (WHERE status <> 'absent'), percentile_disc(0.99) WITHIN GROUP (ORDER BY
		extract(epoch FROM CASE WHEN status = 'absent' THEN pg_xact_commit_timestamp(xmin) ELSE now() END)::float8) FROM ` + noShowDays
	boardLagSQL = `SELECT count(*), count(*) FILTER (WHERE d.punches = 0), percentile_disc(0.99) WITHIN GROUP (ORDER BY
		extract(epoch FROM CASE WHEN d.punches > 0 THEN pg_xact_commit_timestamp(d.xmin) ELSE now() END - p.at)::float8)
		FROM (SELECT crdb_region, company_id, employee_id, max(recorded_at) AS at FROM punches
			WHERE recorded_at >= to_timestamp(%d) GROUP BY 1, 2, 3) AS p
		JOIN days AS d USING (crdb_region, company_id, employee_id)`
)

// planNoShows returns the end of their grace period, which is a whole minute.
func (t *site) planNoShows(ctx context.Context) (time.Time, error) {
	grace := time.Now().Add(time.Minute + 20*time.Second).Truncate(time.Minute)
	err := errors.Join(
		t.exec(ctx, "CREATE TABLE no_shows AS SELECT crdb_region, company_id, employee_id, work_date FROM days LIMIT 0"),
		t.exec(ctx, noShowsSQL, pgx.NamedArgs{"every": noShowEvery, "grace": grace}),
		t.exec(ctx, "ANALYZE no_shows, punches; UPDATE days SET fold_again_at = now()"+noShowDays[len("days"):]))
	if err != nil {
		return grace, err
	}
	return grace, t.awaitNone(ctx, noShowDays+" AND fold_again_at < now()")
}

// measureLags sends a steady load during which the grace period of all no-shows ends.
func (t *site) measureLags(ctx context.Context, run *partRun, rate float64) error {
	grace, err := t.planNoShows(ctx)
	if err != nil {
		return err
	}
	cluster.Pause(ctx, time.Until(grace)-5*time.Second)
	began := time.Now()
	v, err := t.visit(ctx, "morning-steady", t.arrivals(rate, 5*time.Second+absentWithin))
	if err != nil {
		return err
	}
	run.add("morning.whole", float64(v.Whole)/float64(v.Visits), "%d visits, %d receipts", v.Visits, v.Receipts)
	run.add("morning.p99", v.P99.Seconds(), "from the press to the receipt")
	run.figure("morning.p99").Void = v.Void
	run.add("morning.busy", v.cpu()*rate, "node and database; more than 0.7 if the machine has slowed down")
	run.add("morning.node", v.node, "at %.0f visits/s; %d mails so far", rate, t.mails.Load())
	run.add("morning.database", v.database, "%.1f statements", v.statements)
	var days, wrong int
	var p99 float64
	if err := t.query(ctx, fmt.Sprintf(boardLagSQL, began.Unix()), &days, &wrong, &p99); err != nil {
		return err
	}
	run.add("morning.lag", p99, "%d days, of which %d were not folded at the end", days, wrong)
	if err := t.query(ctx, absentLagSQL, &days, &wrong, &p99); err != nil {
		return err
	}
	run.add("morning.absent", p99-float64(grace.Unix()), "%d no-shows, of whom %d were not absent at the end", days, wrong)
	if began.After(grace) {
		run.figure("morning.absent").Void = "the grace period ended before the load began"
	}
	return nil
}
