package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// failover is how a scenario runs on the engine Patroni, where all homes share one primary. No punch can be committed
// until Patroni has acted, so the drill measures two times: Patroni's, from the fault to the first commit of the lab's own
// probe, and the product's, from that commit until punches flow. Only the second has a bound.
type failover struct {
	standby bool // the victim is the region of the synchronous standby instead of the primary's
	// nodesServe is set if the victim's nodes run and reach the other regions, so that the bound holds for them too.
	nodesServe bool
}

const (
	// resumeWithin is the time in which punches must flow after the database takes writes again.
	resumeWithin = 3 * second
	// failoverPhase is the load before the fault, from the first commit to the heal, and after the old member has rejoined.
	// It is twice resumeWithin, so that a heal cannot help to meet that bound.
	failoverPhase = 2 * resumeWithin
	// failoverTimeout is several times the 20 s for which Patroni's lock outlives a primary.
	failoverTimeout = 2 * time.Minute
)

// fitToFailover sets the times and bounds of the engine Patroni. CockroachDB's bounds on single homes do not apply.
func (sc *Scenario) fitToFailover() {
	sc.Before = failoverPhase
	sc.During = failoverPhase
	sc.After = failoverPhase
	sc.Bounds = Bounds{Resumed: resumeWithin, NoneFailed: sc.Bounds.NoneFailed, LossSeen: sc.Bounds.LossSeen}
}

// Failover is what Patroni did about a fault, and how soon the nodes followed.
type Failover struct {
	From string `json:"from"` // the region of the primary before the fault
	To   string `json:"to"`   // and after it
	// Accepted is when the lab's probe had its first commit that a synchronous standby confirmed.
	Accepted time.Time `json:"accepted"`
	// Patroni is the time from the fault to Accepted.
	Patroni time.Duration `json:"patroni_ns"`
	// Gaps are those from Accepted on, of the entries that can reach the primary.
	Gaps []Gap `json:"gaps"`
	// Rejoined is the time from the end of the heal until the victim streamed as a standby. It is nil if that was not seen.
	Rejoined *time.Duration `json:"rejoined_ns,omitempty"`
}

func (f *Failover) String() string {
	what := "moved the primary from " + f.From + " to " + f.To
	if f.From == f.To {
		what = "gave the primary in " + f.To + " another synchronous standby"
	}
	return fmt.Sprintf("Patroni %s: writes were accepted %s after the fault; the old member was a standby %s after the heal",
		what, load.Brief(f.Patroni), orNever(f.Rejoined))
}

// chooseVictim picks the region whose member has the role that a scenario breaks.
func (s *target) chooseVictim(ctx context.Context, f *failover) error {
	ctx, cancel := context.WithTimeout(ctx, restTimeout)
	defer cancel()
	roles, err := s.environment.Database.Roles(ctx)
	if err != nil {
		return err
	}
	role := "primary"
	region := roles.Primary
	if f.standby {
		role = "synchronous standby"
		region = roles.Standby
	}
	if s.victim != "" && s.victim != region {
		return fmt.Errorf("--region: this drill breaks the region of the %s, which is %s and not %s: leave the flag out", role, region, s.victim)
	}
	s.victim = region
	s.primary = roles.Primary
	return nil
}

// breakAndFailOver breaks, and returns when the database has committed again.
func (r *run) breakAndFailOver(ctx context.Context) error {
	s := r.target
	probing, cancel := context.WithTimeoutCause(ctx, failoverTimeout, fmt.Errorf("%s have passed", failoverTimeout))
	defer cancel()
	var commit cluster.Commit
	done := make(chan error, 1)
	probe := func() {
		var err error
		commit, err = s.environment.Database.AwaitCommit(probing, s.victim)
		done <- err
	}
	// A new primary may commit before the break returns, as in a switchover. A primary that stays commits until the
	// break, so its probe must begin afterwards.
	stays := s.victim != s.primary
	if !stays {
		go probe()
	}
	broke := r.breakNow(ctx)
	if stays {
		go probe()
	}
	if broke != nil {
		cancel()
	}
	if err := cmp.Or(broke, <-done); err != nil {
		return err
	}
	r.failover = &Failover{From: s.primary, To: commit.Region, Accepted: commit.At, Patroni: commit.At.Sub(times.Later(r.now().Breaking, s.diedAt))}
	s.say("%s accepts writes, %s after the fault", commit.Region, load.Brief(r.failover.Patroni))
	return nil
}

// awaitRejoin returns when the victim is a standby again, or the time to settle has passed. The load goes on meanwhile,
// so that the bound also covers the return of an old primary.
func (r *run) awaitRejoin(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, cmp.Or(r.settle, restTimeout))
	defer cancel()
	roles, err := r.target.environment.Database.Roles(ctx)
	if err == nil && roles.Primary == r.target.victim {
		err = errors.New("it is the primary")
	}
	if err != nil {
		r.target.say("%s did not rejoin as a standby: %v", r.target.victim, err)
		return
	}
	r.failover.Rejoined = new(time.Since(r.now().Healed))
}

// gapsSince is gaps with the waiting before a moment left out.
func gapsSince(all []load.Outcome, homes, entries []string, since time.Time) []Gap {
	rest := only(all, func(o *load.Outcome) bool { return o.Settled.After(since) })
	for i := range rest {
		rest[i].Due = times.Later(rest[i].Due, since)
	}
	return gaps(rest, homes, entries, &Moments{Breaking: since})
}

// failoverOutcome completes what breakAndFailOver has measured. It is nil without a failover.
func (r *run) failoverOutcome() *Failover {
	if r.failover != nil {
		entries := only(r.target.entries(), func(e *string) bool { return *e != r.target.victim || r.scenario.failover.nodesServe })
		r.failover.Gaps = gapsSince(r.samples.all, r.target.homes(), entries, r.failover.Accepted)
	}
	return r.failover
}

func (o *Outcome) checkFailover(b Bounds, settle time.Duration) {
	if b.Resumed == 0 {
		return
	}
	f := cmp.Or(o.Failover, &Failover{})
	// A home and entry without any receipt has no gap either.
	gaps := slices.Clone(f.Gaps)
	for i := range gaps {
		gaps[i].Open = gaps[i].Open || gaps[i].Acknowledged == 0
	}
	o.checkGap("recovery of every home after the database accepted writes", longest(gaps, func(*Gap) bool { return true }), b.Resumed)
	if settle > 0 {
		o.checkSeen("time until the old member is a standby, after the heal", f.Rejoined, settle)
	}
}
