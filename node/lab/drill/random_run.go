package drill

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/workload"
)

// randomRun plays one schedule of faults under the workload.
type randomRun struct {
	*target
	schedule []*fault
	users    *workload.Workload
	began    time.Time
	metrics  *recording
	fired    []firing
	backupAt time.Time // when the backup began, if the schedule has a restore

	// Only watch writes these.
	liveness *liveness
	stalls   []workload.Violation
	counted  time.Duration // for how long progress was owed

	mu       sync.Mutex // guards the fields below
	active   []*fault   // from the start of the break to the end of the heal
	moving   map[string]bool
	off      map[string]bool // the companies that are closed or suspended
	primary  string          // the region in which the database last accepted a write
	timeline []event
}

// event is an entry of the timeline.
type event struct {
	At   time.Time `json:"at"`
	What string    `json:"what"`
}

func (r *randomRun) note(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.timeline = append(r.timeline, event{time.Now(), fmt.Sprintf(format, args...)})
	r.say(format, args...)
}

// scheduleTimeout is several times the longest schedule. It ends a heal that never succeeds.
const scheduleTimeout = 6 * time.Minute

// execute plays the schedule and returns the broken rules. An error means that the drill itself could not go on.
func (r *randomRun) execute(ctx context.Context) ([]workload.Violation, error) {
	scraper, err := r.environment.OpsClient()
	if err != nil {
		return nil, err
	}
	r.began = time.Now()
	working, stop := context.WithCancel(ctx)
	var background sync.WaitGroup
	background.Go(func() { r.users.Run(working) })
	background.Go(func() { r.watch(working) })
	background.Go(func() { r.metrics.scrape(working, scraper, r.state.Nodes) })
	err = r.playSchedule(ctx)
	stop()
	background.Wait()
	if err == nil && r.counted == 0 {
		err = errors.New("progress was never judged, because the drill never saw the database accept a write")
	}
	if err != nil {
		return r.stalls, err
	}

	r.note("all faults are healed, and the database accepts writes")
	found := r.stalls
	deadline := time.Now().Add(healedWithin)
	healed, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	r.users.TryEverything(healed)
	r.note("every journey has been tried again")
	// The nodes get a moment to respond even if the journeys have used up the time.
	meeting, cancel := context.WithDeadline(ctx, times.Later(deadline, time.Now().Add(answerWithin)))
	defer cancel()
	if err := r.whole(meeting); err != nil {
		found = append(found, workload.Violation{Rule: healsInTime, Company: "all companies", Detail: err.Error()})
	}
	found = append(found, r.users.Audit(ctx, deadline)...)
	r.note("the audit has ended")
	if len(found) == 0 && !r.backupAt.IsZero() {
		if err := r.restore(ctx); err != nil {
			return nil, fmt.Errorf("restore: %w", err)
		}
		found = r.users.Audit(ctx, time.Now().Add(healedWithin))
		r.note("the audit of the restored database has ended")
	}
	if r.fired, err = r.metrics.evaluate(ctx, r.environment.Path("alerts")); err != nil {
		return found, err
	}
	return append(found, judgeAlerts(r.schedule, r.began, r.fired)...), context.Cause(ctx)
}

// playSchedule returns when all faults are healed and the database has recovered, for which there is no bound.
func (r *randomRun) playSchedule(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, scheduleTimeout)
	defer cancel()
	faults, playing := errgroup.WithContext(ctx)
	for _, f := range r.schedule {
		faults.Go(func() error { return r.play(playing, f) })
	}
	if err := faults.Wait(); err != nil {
		return err
	}
	probe := databaseProbe{url: r.state.Database.URL}
	defer probe.close(ctx)
	for probe.commit(ctx) == "" {
		if !routine.Sleep(ctx, observeEvery) {
			return errors.New("the database accepts no writes, although all faults are healed")
		}
	}
	return nil
}

func (r *randomRun) play(ctx context.Context, f *fault) error {
	if !routine.Sleep(ctx, f.from) {
		return context.Cause(ctx)
	}
	r.mu.Lock()
	r.active = append(r.active, f)
	r.mu.Unlock()

	err := f.kind.play(r, ctx, f, func() {
		f.injected = time.Now()
		r.note("injected: %s", f)
		routine.Sleep(ctx, f.until-f.from)
	})
	if err != nil {
		return fmt.Errorf("%s: %w", f, err)
	}
	r.note("healed: %s", f)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.active = slices.DeleteFunc(r.active, func(other *fault) bool { return other == f })
	return nil
}

// mark changes whether a company is in r.moving or in r.off.
func (r *randomRun) mark(companies map[string]bool, company string, in bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	companies[company] = in
}

func (r *randomRun) lastPrimary() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.primary
}

func (r *randomRun) anyActive(matches func(*fault) bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.active, matches)
}

// servingNodes returns the nodes that no fault has hit, evacuated, or parted from the primary's region.
func (r *randomRun) servingNodes(primary string) (nodes []*cluster.Node) {
	for _, region := range r.state.Regions {
		for number, n := range r.environment.Region(region) {
			hindered := r.anyActive(func(f *fault) bool {
				evacuated := f.kind.scope == traffic && f.region == region
				parted := f.kind.scope == network && region != primary && (f.region == region || f.region == primary)
				return f.hits(region, number) || evacuated || parted
			})
			if !hindered {
				nodes = append(nodes, n)
			}
		}
	}
	return nodes
}

const observeEvery = 500 * time.Millisecond

// watch judges liveness until ctx ends, and notes in the timeline when the conditions for it change.
func (r *randomRun) watch(ctx context.Context) {
	probe := databaseProbe{url: r.state.Database.URL}
	defer probe.close(ctx)
	previous := observation{at: time.Now()}
	noted := ""
	for routine.Sleep(ctx, observeEvery) {
		o, situation := r.observe(ctx, &probe)
		if ctx.Err() != nil {
			return
		}
		if situation != noted {
			r.note("%s", situation)
			noted = situation
		}
		if o.counts {
			r.counted += o.at.Sub(previous.at)
		}
		previous = o
		for _, v := range r.liveness.observe(o) {
			r.note("%s has had %s", v.Company, v.Detail)
			r.stalls = append(r.stalls, v)
		}
	}
}

// excused returns the companies that cannot be expected to save or fold. The caller must hold r.mu.
func (r *randomRun) excused() map[string]bool {
	excused := maps.Clone(r.moving)
	for _, f := range r.active {
		if f.kind.name == foreignLock {
			excused[f.company()] = true
		}
	}
	return excused
}

// observe returns the current state, and a description of it.
func (r *randomRun) observe(ctx context.Context, probe *databaseProbe) (o observation, situation string) {
	host := probe.commit(ctx)
	o = observation{at: time.Now(), progress: r.users.Progress(), abandoned: make(map[string]bool)}
	i := slices.IndexFunc(r.state.Regions, func(region string) bool { return r.environment.Host(region) == host })
	if i < 0 {
		return o, "the database accepts no writes"
	}
	primary := r.state.Regions[i]
	r.mu.Lock()
	r.primary = primary
	o.excused = r.excused()
	o.off = maps.Clone(r.off)
	r.mu.Unlock()
	if r.anyActive(func(f *fault) bool { return f.kind.name == fullDisk }) {
		return o, "the database's disk is full"
	}

	situation = "the database accepts writes in " + primary
	if len(r.servingNodes(primary)) == 0 {
		return o, situation + ", but no healthy node can reach it"
	}
	for _, lock := range probe.locks(ctx) {
		if lock.Abandoned {
			o.abandoned[lock.Company] = true
		}
	}
	o.counts = true
	if len(o.abandoned) > 0 {
		situation += fmt.Sprint(", and a silent node holds the locks of ", slices.Sorted(maps.Keys(o.abandoned)))
	}
	return o, situation
}
