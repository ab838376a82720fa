package bench

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// rig is one node under the presses of one kind of client. The node has so small a share of a core that neither the
// generator nor the database is the bottleneck. The presses are those of a population, so that each has a day to fold.
type rig struct {
	*site
	client       string
	slowDatabase bool // the database is limited instead of the node
	staff        []cluster.Company
	pressed      int // how many employees of each company have had their turn
}

const (
	// slowShare is the share of a core of a slow database, relative to --share.
	slowShare = 0.25
	// lostWhileHeld is the share of presses that may go without a receipt in a load that counts as held. It is ten times the
	// target for refusals below capacity, so a node can hold a load and still miss that target.
	lostWhileHeld = 0.01
)

// openRigs starts a rig for each executable.
func (s *session) openRigs(ctx context.Context, client string, binaries ...string) ([]*rig, error) {
	var rigs []*rig
	var sites []*site
	for _, binary := range binaries {
		t := s.siteWith(binary, tenCompanies)
		t.phones = client != load.Balancer
		sites = append(sites, t)
		rigs = append(rigs, &rig{site: t, client: client})
	}
	if err := s.openSites(ctx, sites...); err != nil {
		return nil, err
	}
	for _, r := range rigs {
		bounds := r.bounds()
		for i := range r.population.companies {
			token, err := r.env.ManagerToken(ctx, companyID(i))
			if err != nil {
				return nil, err
			}
			r.staff = append(r.staff, cluster.Company{ID: companyID(i), Home: regions[0], Token: token, Employees: bounds[i+1] - bounds[i]})
		}
	}
	return rigs, nil
}

// job returns a load in which each caller presses once.
func (r *rig) job(rate float64, length time.Duration) *openJob {
	url, authority := r.url()
	return &openJob{
		Load: load.Load{
			Rate: rate, Duration: length, Steady: true, Seed: 1 + uint64(r.pressed), MaxInFlight: r.cmd.inFlight,
			TotalTimeout: 45 * time.Second,
		},
		Stress:    load.Stress{Client: r.client, Origin: r.node().PublicURL, Impatience: impatience, Presses: 1},
		Authority: authority,
		Entries:   []cluster.Entry{{Region: regions[0], Endpoints: []string{url}}},
		Companies: r.staff,
		Bounds:    r.bounds(),
		First:     r.pressed,
		Processes: load.Processes{Nodes: []int{r.node().PID()}, Database: r.databasePIDs()},
	}
}

// limit holds the node, or the slow database, to its share of a core until lift is called.
func (r *rig) limit(ctx context.Context) (lift func()) {
	share := r.cmd.Share
	pids := []int{r.node().PID()}
	if r.slowDatabase {
		children, _ := childrenOf() // the measurement of CPU time reports the same error
		share *= slowShare
		pids = r.databasePIDs()
		for _, pid := range r.databasePIDs() {
			pids = append(pids, children[pid]...)
		}
	}
	limited, cancel := context.WithCancel(ctx)
	var limiter sync.WaitGroup
	limiter.Go(func() { limitCPU(limited, share, pids) })
	return func() {
		cancel()
		limiter.Wait()
	}
}

// offerOf returns the offer of a job under the CPU limit. Sending it stores the generator's result.
func (r *rig) offerOf(kind string, j *openJob, result *load.Result) *offer {
	send := func(ctx context.Context) (a answers, err error) {
		if *result, err = r.send(ctx, j); err != nil {
			return a, err
		}
		// Companies are drawn at random, so some have had more turns than the average.
		r.pressed += 10 + result.Sent*11/10/len(r.staff)
		p := &result.Presses
		a = answers{sent: p.Sent, receipts: p.Acknowledged, p99: p.AcknowledgedIn.P99}
		lost := p.Sent - p.Acknowledged
		gaveUp := j.GiveUpAfter > 0 && lost >= j.GiveUpAfter
		if gaveUp || float64(lost) > lostWhileHeld*float64(p.Sent) {
			a.failure = fmt.Sprintf("of %d presses, %d were refused, %d reset and %d given up", p.Sent, sum(p.Refused), p.NoAnswer, p.GaveUp)
		}
		if err := result.Void(); err != nil {
			a.void = err.Error()
		}
		return a, nil
	}
	return &offer{
		kind: r.client + "-" + kind, rate: j.Load.Rate, length: j.Load.Duration, giveUp: j.GiveUpAfter > 0, send: send,
		share: r.cmd.Share, limit: r.limit,
	}
}

// press sends a load under the CPU limit, and waits for its folds.
func (r *rig) press(ctx context.Context, kind string, j *openJob) (result load.Result, err error) {
	_, err = r.try(ctx, r.offerOf(kind, j, &result))
	return result, err
}

// overload sends a load under the CPU limit, and leaves its folds undone.
func (r *rig) overload(ctx context.Context, j *openJob) (load.Result, error) {
	routine.Sleep(ctx, time.Until(r.calmAt))
	lift := r.limit(ctx)
	defer lift()
	return r.send(ctx, j)
}

// warm sends about twice the capacity without the CPU limit, because a new process is slower until it has touched its whole
// heap. It returns an estimate of the capacity.
func (r *rig) warm(ctx context.Context) (float64, error) {
	// These presses may fail, because the database has just restarted.
	if _, err := r.send(ctx, r.job(20, time.Second)); err != nil {
		return 0, err
	}
	rate := 800 * r.cmd.Share
	if r.client == load.Balancer {
		rate *= 5
	}
	o := r.offerOf("warm", r.job(rate, r.cmd.probe()), new(load.Result))
	o.share = 0
	o.limit = nil
	t, err := r.try(ctx, o)
	if err != nil {
		return 0, err
	}
	if t.receipts == 0 {
		return 0, fmt.Errorf("%s: no press got a receipt: %s", r.name(), t.failure)
	}
	estimate := r.cmd.Share / t.node
	if r.slowDatabase {
		estimate = slowShare * r.cmd.Share / t.database
	}
	return 0.8 * estimate, r.exec(ctx, "ANALYZE punches")
}

// searchHolds is the time of a search, in multiples of --hold.
const searchHolds = 3

// searchCapacity warms the rig up, and returns its search for the capacity once that has ended.
func (r *rig) searchCapacity(ctx context.Context) *contender {
	c := &contender{name: r.name()}
	c.try = func(ctx context.Context, rate float64, length time.Duration) (trial, error) {
		j := r.job(rate, length)
		j.GiveUpAfter = int(lostWhileHeld*rate*length.Seconds()) + 1
		return r.try(ctx, r.offerOf("presses", j, new(load.Result)))
	}
	c.begin(r.warm(ctx))
	c.run(ctx, r.cmd.Hold, searchHolds*r.cmd.Hold)
	return c
}

// capacity warms the rig up and returns --capacity. Without that flag, it searches.
func (r *rig) capacity(ctx context.Context) (float64, error) {
	if r.cmd.Capacity > 0 {
		_, err := r.warm(ctx)
		return r.cmd.Capacity, err
	}
	c := r.searchCapacity(ctx)
	return c.best.rate, c.outcome()
}
