// Package workload does what the users of a deployment do, through its public API, and then audits what became of every
// write. It injects no faults and starts no processes, so it can run against any deployment whose operator's commands it
// may use. It shares only the table of time zones with the product, so that one mistake cannot both cause a fault and
// hide it.
package workload

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Config describes the deployment that a Workload uses.
type Config struct {
	Nodes   []string // the base URLs of the public API
	Regions []string
	// Operate runs the punchclock command with an administrator's access to the database, and returns its output.
	Operate func(ctx context.Context, args ...string) ([]byte, error)
	// ReceiverHost is an IP address of this machine that the nodes can reach. They need --webhook-private to use it.
	ReceiverHost string
	SealKeyFile  string // the key with which the nodes seal pay periods
	Dir          string // an existing folder for the sealed files
	Seed         uint64 // chooses the order of each company's journeys
	// Slowdown multiplies the users' pauses and time limits, for nodes that are far from their database. 0 stands for 1.
	Slowdown int
	// Withheld reports whether the nodes refuse a request, such as "POST /v1/punches", until an upgrade is final. An errand ends
	// before such a step. It may be nil.
	Withheld func(request string) bool
}

func (c *Config) slowed(d time.Duration) time.Duration { return d * time.Duration(max(1, c.Slowdown)) }

// Workload is a set of companies with their users. The caller must Close it.
type Workload struct {
	cfg       Config
	api       *api
	ledger    *ledger
	receiver  *receiver
	companies []*company
	restored  atomic.Bool

	stopConsumers context.CancelFunc
	consumers     sync.WaitGroup
}

// CompaniesPerRegion is two, so that a company that is blocked has a neighbour which must not be.
const CompaniesPerRegion = 2

// withNewestRules is the number of each region's company that uses the newest rules.
const withNewestRules = 1

// CompanyID names a region's company by its number from 0.
func CompanyID(region string, number int) string { return fmt.Sprintf("%s-shop%d", region, number+1) }

// zones are far apart, so that the companies rarely all have the same date.
var zones = []string{"America/Los_Angeles", "Europe/Berlin", "Asia/Kolkata", "Pacific/Auckland"}

// Prepare creates the companies with their staff and webhooks, and starts a consumer of each company's feed.
func Prepare(ctx context.Context, cfg Config) (*Workload, error) {
	if len(cfg.Nodes) == 0 || len(cfg.Regions) == 0 {
		return nil, errors.New("workload: Nodes and Regions must not be empty")
	}
	receiver, err := startReceiver(cfg.ReceiverHost)
	if err != nil {
		return nil, err
	}
	consuming, stop := context.WithCancel(ctx)
	w := &Workload{cfg: cfg, api: newAPI(cfg.Nodes, cfg.slowed(attemptTimeout)), ledger: new(ledger), receiver: receiver, stopConsumers: stop}

	var founders errgroup.Group
	for _, region := range cfg.Regions {
		for number := range CompaniesPerRegion {
			c := newCompany(w, CompanyID(region, number))
			c.newest = number == withNewestRules
			zone := zones[len(w.companies)%len(zones)]
			w.companies = append(w.companies, c)
			founders.Go(func() error { return c.create(ctx, region, zone) })
		}
	}
	if err := founders.Wait(); err != nil {
		w.Close()
		return nil, fmt.Errorf("workload: %w", err)
	}
	for _, c := range w.companies {
		w.consumers.Go(func() { c.consume(consuming) })
	}
	return w, nil
}

// Close stops the consumers and the receiver of webhooks. The companies stay in the database.
func (w *Workload) Close() {
	w.stopConsumers()
	w.consumers.Wait()
	w.receiver.close()
	w.api.client.CloseIdleConnections()
}

const (
	// This pace does not overload a company's lock even if only distant nodes are left, which hold it for about a second
	// for each change and each fold.
	punchEvery   = 2 * time.Second
	journeyEvery = 3 * time.Second
	// mostAtOnce bounds a company's punches in flight, and separately its journeys.
	mostAtOnce = 4
)

// Run lets the users work until ctx ends. Journeys begin at a steady rate, whether or not earlier ones have ended, so a
// user who waits for a dead node does not hide that the other nodes work.
func (w *Workload) Run(ctx context.Context) {
	var users sync.WaitGroup
	all := withErrands(0, 1)
	for i, c := range w.companies {
		order := rand.New(rand.NewPCG(w.cfg.Seed, uint64(i))).Perm(len(all))
		anyNode := user{company: c}
		users.Go(func() {
			repeat(ctx, w.cfg.slowed(punchEvery), func(int) { anyNode.punch(ctx) })
		})
		users.Go(func() {
			repeat(ctx, w.cfg.slowed(journeyEvery), func(turn int) { all[order[turn%len(order)]].run(anyNode, ctx) })
		})
		users.Go(func() {
			repeat(ctx, w.cfg.slowed(punchEvery), func(int) { c.askWorkingNode(ctx) })
		})
	}
	users.Wait()
}

// quietFor is a pause in a company's progress that its ordinary users rarely leave.
const quietFor = 5 * time.Second

// askWorkingNode sends a punch or a change to a node that works, if the company has been quiet. While most nodes are
// broken, all ordinary users may be waiting for those nodes, which would look as if the company were blocked.
func (c *company) askWorkingNode(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, c.cfg.slowed(attemptTimeout))
	defer cancel()
	node := *c.api.working.Load()
	if time.Since(c.last(Punching)) > c.cfg.slowed(quietFor) {
		user{company: c, onlyNode: node}.punch(ctx)
	}
	if time.Since(c.last(Saving)) > c.cfg.slowed(quietFor) && c.api.send(ctx, node, c.invitation(signer)).ok() {
		c.advance(Saving)
	}
}

// repeat starts do at random intervals with the given mean, unless mostAtOnce calls are running.
func repeat(ctx context.Context, mean time.Duration, do func(turn int)) {
	var running errgroup.Group
	running.SetLimit(mostAtOnce)
	for turn := 0; routine.Sleep(ctx, mean/2+rand.N(mean)); turn++ {
		running.TryGo(func() error {
			do(turn)
			return nil
		})
	}
	_ = running.Wait() // no call returns an error
}

// TryEverything sends a punch and every journey through each node, and reports those that have not succeeded when ctx
// ends. A user who is refused retries at the same node, so that a healthy node cannot stand in for a broken one.
//
// Each node gets only a third of the errands, because all of them at once would queue for the lock of its company for most of the time.
func (w *Workload) TryEverything(ctx context.Context) {
	var users sync.WaitGroup
	count := max(len(w.cfg.Nodes), len(w.companies))
	shares := min(count, 3)
	for i := range count {
		u := user{company: w.companies[i%len(w.companies)], onlyNode: w.cfg.Nodes[i%len(w.cfg.Nodes)]}
		for _, j := range append(withErrands(i%shares, shares), journey{"punch", user.punch}) {
			users.Go(func() {
				ctx, last := watchFailures(ctx)
				if !j.run(u, ctx) {
					detail := fmt.Sprintf("%s failed through %s: %s", j.name, u.onlyNode, last)
					w.ledger.report(Violation{Rule: EverythingWorks, Company: u.id, Detail: detail})
				}
			})
		}
	}
	users.Wait()
}

// Activity is something that a company must be able to go on doing.
type Activity string

// The activities.
const (
	Punching Activity = "punch acknowledged"
	Saving   Activity = "change acknowledged"
	Folding  Activity = "day in its feed"
)

// Progress says when an activity of a company last succeeded. Last is zero if it never has. No day is due without a
// punch, so for Folding it is the time of the first punch since the latest day, or now if there has been none.
type Progress struct {
	Company  string
	Activity Activity
	Last     time.Time
}

// Progress returns the progress of every activity of every company.
func (w *Workload) Progress() (list []Progress) {
	for _, c := range w.companies {
		for _, activity := range []Activity{Punching, Saving, Folding} {
			list = append(list, Progress{c.id, activity, c.last(activity)})
		}
	}
	return list
}

// Writes returns every write that has ended, with its attempts.
func (w *Workload) Writes() []Write { return w.ledger.all() }
