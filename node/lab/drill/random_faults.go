package drill

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// faultKind is a way to break the cluster.
type faultKind struct {
	name    string
	scope   scope
	atLeast time.Duration // how long it must last to show its effect
	engine  string        // the only engine that has it, or empty
	// alert must fire if the fault lasts for alertWithin on an otherwise healthy cluster. It may be empty.
	alert       string
	alertWithin time.Duration
	// symptoms are the other alerts that it may raise.
	symptoms []string
	// play breaks, calls hold, and heals. hold returns when the fault has lasted as long as the schedule says.
	play func(r *randomRun, ctx context.Context, f *fault, hold func()) error
}

// outlast is longer than blockedAtMost, so that it is not the heal that frees a dead node's locks. It is also longer than
// Patroni needs for a failover.
const outlast = blockedAtMost + 5*time.Second

// The kinds that other parts of the drill must recognise.
const (
	fullDisk    = "full-disk"
	foreignLock = "foreign-lock"
	companyMove = "move-company"
	oldRelease  = "old-release"
	closing     = "close-company"
	suspension  = "suspend-company"
)

// faultKinds returns all kinds. A change of the list changes the schedule of every seed. Its length must be odd, so that
// each kind leads on both engines.
func faultKinds() []*faultKind {
	lose := func(name string, s scope, atLeast time.Duration, play func(*randomRun, context.Context, *fault, func()) error) *faultKind {
		kind := &faultKind{name: name, scope: s, atLeast: atLeast, play: play, symptoms: ofNodes}
		if s == allNodes {
			kind.alert = "RegionUnreachable"
			kind.alertWithin = 25 * time.Second
		}
		return kind
	}
	// A node that froze during a write wakes up with that home's circuit breaker open, until it writes again or a minute has
	// passed. That outlasts the drill's shortened wait for the alert.
	freeze := func(name string, s scope) *faultKind {
		kind := lose(name, s, outlast, (*randomRun).freeze)
		kind.symptoms = append([]string{"HomeCircuitOpen"}, kind.symptoms...)
		return kind
	}
	return []*faultKind{
		{
			name: "power-off-node", scope: oneNode, atLeast: outlast, play: (*randomRun).powerOff,
			alert: "NodeNotReady", alertWithin: outlast, symptoms: ofNodes,
		},
		{name: "restore", scope: database, engine: cluster.Postgres, play: (*randomRun).backUp},
		{name: "fail-over-database", scope: database, atLeast: outlast, engine: cluster.Patroni, play: (*randomRun).crashDatabase, symptoms: ofDatabase},
		{name: fullDisk, scope: database, engine: cluster.Postgres, play: (*randomRun).fillDisk, symptoms: ofDatabase},
		{name: "migration", scope: database, play: (*randomRun).migrate, symptoms: ofFolds},
		{
			name: foreignLock, scope: oneCompany, atLeast: outlast, play: (*randomRun).holdLock,
			alert: "FoldLags", alertWithin: 45 * time.Second, symptoms: ofFolds,
		},
		{name: "failing-receiver", scope: oneCompany, play: (*randomRun).failReceiver, alert: "FeedLags", alertWithin: 55 * time.Second},
		{name: oldRelease, scope: oneNode, play: (*randomRun).runOldRelease, symptoms: ofNodes},
		{
			name: "restart-database", scope: database, play: (*randomRun).crashDatabase,
			alert: "DatabaseDoesNotAnswer", alertWithin: 20 * time.Second, symptoms: ofDatabase,
		},
		{name: "wrong-clock", scope: oneNode, play: (*randomRun).skewClock, alert: "ClockOff", alertWithin: 25 * time.Second, symptoms: ofNodes},
		{name: "partition", scope: network, atLeast: outlast, play: (*randomRun).partition, symptoms: ofDatabase},
		{name: "one-way-partition", scope: network, play: (*randomRun).partitionOneWay, symptoms: ofDatabase},
		freeze("freeze-node", oneNode),
		lose("kill-node", oneNode, 0, (*randomRun).kill),
		lose("power-off-region", allNodes, outlast, (*randomRun).powerOff),
		freeze("freeze-region", allNodes),
		lose("kill-region", allNodes, 0, (*randomRun).kill),
		{name: companyMove, scope: oneCompany, play: (*randomRun).moveCompany, symptoms: ofFolds},
		{name: "evacuate", scope: traffic, play: (*randomRun).evacuate, symptoms: ofDelays},
		{name: closing, scope: oneCompany, play: (*randomRun).switchCompany},
		{name: suspension, scope: oneCompany, play: (*randomRun).switchCompany},
	}
}

func (k *faultKind) worksOn(engine string) bool { return k.engine == "" || k.engine == engine }

// onNodes calls do at once for all nodes that a fault hits.
func (r *randomRun) onNodes(f *fault, do func(*cluster.Node) error) error {
	var all errgroup.Group
	for number, n := range r.environment.Region(f.region) {
		if f.hits(f.region, number) {
			all.Go(func() error { return do(n) })
		}
	}
	return all.Wait()
}

// insist repeats a step as an operator or a supervisor would, because another fault may stand in its way for a while.
func (r *randomRun) insist(ctx context.Context, step func() error) error {
	for first := true; ; first = false {
		err := step()
		if err == nil || !routine.Sleep(ctx, time.Second) {
			return err
		}
		if first {
			r.note("retrying after: %.200q", err)
		}
	}
}

func (r *randomRun) restart(ctx context.Context, n *cluster.Node) error {
	return r.insist(ctx, func() error { return n.Restart(ctx) })
}

// aimFor bounds the search for a moment at which a node holds a lock. A node that is far from the database holds none.
const aimFor = 3 * time.Second

// freezeInTransaction freezes a node, if possible while it holds a company's lock. Transactions take milliseconds, so a
// fault at a random moment would hardly ever interrupt one. It therefore freezes the node, asks the database, and lets
// the node run a little further if it holds no lock.
func (r *randomRun) freezeInTransaction(ctx context.Context, n *cluster.Node) error {
	aiming, cancel := context.WithTimeout(ctx, aimFor)
	defer cancel()
	probe := databaseProbe{url: r.state.Database.URL}
	defer probe.close(ctx)
	for routine.Sleep(aiming, rand.N(10*time.Millisecond)) {
		// A look without freezing keeps the node from stuttering while nobody holds a lock.
		if len(probe.locks(aiming)) == 0 {
			continue
		}
		if err := n.Freeze(); err != nil {
			return err
		}
		connections, err := n.Connections()
		if err != nil {
			return err
		}
		for _, lock := range probe.locks(aiming) {
			own := slices.ContainsFunc(connections, func(c cluster.Connection) bool { return c.LocalPort == lock.Port })
			if own && lock.Idle && lock.Host == r.environment.Host(n.Region) {
				r.note("%s stops while it holds the lock of %s", n.Name, lock.Company)
				return nil
			}
		}
		if err := n.Thaw(); err != nil {
			return err
		}
	}
	return n.Freeze()
}

func (r *randomRun) freeze(ctx context.Context, f *fault, hold func()) error {
	if err := r.onNodes(f, func(n *cluster.Node) error { return r.freezeInTransaction(ctx, n) }); err != nil {
		return err
	}
	hold()
	return r.onNodes(f, (*cluster.Node).Thaw)
}

func (r *randomRun) kill(ctx context.Context, f *fault, hold func()) error {
	err := r.onNodes(f, func(n *cluster.Node) error {
		if err := r.freezeInTransaction(ctx, n); err != nil {
			return err
		}
		return n.Kill()
	})
	if err != nil {
		return err
	}
	hold()
	return r.onNodes(f, func(n *cluster.Node) error { return r.restart(ctx, n) })
}

func (r *randomRun) powerOff(ctx context.Context, f *fault, hold func()) error {
	err := r.onNodes(f, func(n *cluster.Node) error {
		if err := r.freezeInTransaction(ctx, n); err != nil {
			return err
		}
		return r.environment.PowerOff(ctx, n)
	})
	if err != nil {
		return err
	}
	hold()
	return r.onNodes(f, func(n *cluster.Node) error {
		if err := r.environment.PowerOn(ctx, n); err != nil {
			return err
		}
		return r.restart(ctx, n)
	})
}

func (r *randomRun) partition(_ context.Context, f *fault, hold func()) error {
	if err := r.environment.Cut(f.region); err != nil {
		return err
	}
	hold()
	return r.environment.Mend(f.region)
}

func (r *randomRun) partitionOneWay(ctx context.Context, f *fault, hold func()) error {
	if err := r.environment.AddFilter(ctx, f.region, cluster.BlockInbound); err != nil {
		return err
	}
	hold()
	_, err := r.environment.RemoveFilter(ctx, f.region)
	return err
}

// crashDatabase kills the primary and starts it again. If that takes long enough, Patroni promotes a standby meanwhile.
func (r *randomRun) crashDatabase(ctx context.Context, _ *fault, hold func()) error {
	region := cluster.AllRegions
	if r.state.Database.Engine == cluster.Patroni {
		region = r.lastPrimary()
	}
	if err := r.environment.Database.Kill(region); err != nil {
		return err
	}
	hold()
	return r.environment.Database.Restart(ctx, region)
}

// skewClock sets the clock of a region's first node behind, and that of any other node ahead.
func (r *randomRun) skewClock(_ context.Context, f *fault, hold func()) error {
	ahead := wrongBy
	if f.number == 0 {
		ahead = -wrongBy
	}
	name := r.environment.Region(f.region)[f.number].Name
	if err := r.clocks.set(name, ahead); err != nil {
		return err
	}
	hold()
	return r.clocks.set(name, 0)
}

// moveCompany moves a company to the next region, and later back.
func (r *randomRun) moveCompany(ctx context.Context, f *fault, hold func()) error {
	moveTo := func(region string) error {
		r.mark(r.moving, f.company(), true)
		defer r.mark(r.moving, f.company(), false)
		return r.insist(ctx, func() error {
			if text, err := r.move(ctx, f.company(), region); err != nil {
				return fmt.Errorf("company move: %w: %s", err, text)
			}
			return nil
		})
	}
	regions := r.state.Regions
	if err := moveTo(regions[(slices.Index(regions, f.region)+1)%len(regions)]); err != nil {
		return err
	}
	hold()
	return moveTo(f.region)
}

// companySwitches has the commands that begin and end each fault in which an operator turns a company off.
var companySwitches = map[string]struct{ off, on []string }{
	closing:    {[]string{"company", "close", "--without-request", "--accept-incomplete"}, []string{"company", "reopen"}},
	suspension: {[]string{"company", "suspend"}, []string{"company", "resume"}},
}

// switchCompany closes or suspends a company while its users go on, and ends that later.
func (r *randomRun) switchCompany(ctx context.Context, f *fault, hold func()) error {
	r.mark(r.off, f.company(), true)
	defer r.mark(r.off, f.company(), false)
	commands := companySwitches[f.kind.name]
	if err := r.commandFor(ctx, f.company(), commands.off); err != nil {
		return err
	}
	hold()
	return r.commandFor(ctx, f.company(), commands.on)
}

func (r *randomRun) commandFor(ctx context.Context, company string, command []string) error {
	return r.insist(ctx, func() error {
		if text, err := r.operate(ctx, append(slices.Clip(command), company)...); err != nil {
			return fmt.Errorf("%s: %w: %s", strings.Join(command, " "), err, text)
		}
		return nil
	})
}

func (r *randomRun) evacuate(ctx context.Context, f *fault, hold func()) error {
	if err := r.switchRegion(ctx, "evacuate", f.region); err != nil {
		return err
	}
	hold()
	return r.switchRegion(ctx, "restore", f.region)
}

func (r *randomRun) switchRegion(ctx context.Context, verb, region string) error {
	return r.insist(ctx, func() error {
		nodes := r.servingNodes(r.lastPrimary())
		if len(nodes) == 0 {
			return errors.New("no node can take the switch")
		}
		if text, err := r.operateAt(ctx, nodes[rand.IntN(len(nodes))].OpsURL, "region", verb, region); err != nil {
			return fmt.Errorf("region %s: %w: %s", verb, err, text)
		}
		return nil
	})
}

// runOldRelease lets a node of the last release take the place of a node, and upgrades it again.
func (r *randomRun) runOldRelease(ctx context.Context, f *fault, hold func()) error {
	n := r.environment.Region(f.region)[f.number]
	r.clocks.fixed.Store(n.Name, true)
	if err := r.insist(ctx, func() error { return r.environment.Replace(ctx, n, r.releases.older) }); err != nil {
		return err
	}
	hold()
	return r.insist(ctx, func() error { return r.environment.Replace(ctx, n, r.releases.own) })
}

func (r *randomRun) failReceiver(ctx context.Context, f *fault, hold func()) error {
	repair := r.users.FailReceiver(f.company())
	hold()
	return repair(ctx)
}
