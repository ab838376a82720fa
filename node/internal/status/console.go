package status

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/cluster/console"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
)

// figuresFor is how long this node's figures are cached. Consoles on several other nodes may poll them at the same time.
const figuresFor = 500 * time.Millisecond

// Figures returns a function that reads this node's figures from its metrics, at most once in figuresFor.
func Figures(metrics prometheus.Gatherer) func() (*peerpb.FiguresResponse, error) {
	var latest cached[*peerpb.FiguresResponse]
	read := func() (*peerpb.FiguresResponse, error) { return console.ReadFigures(metrics) }
	return func() (*peerpb.FiguresResponse, error) { return latest.get(time.Now(), figuresFor, read) }
}

// StoredCompanies reads what the console shows from the database: companies, canaries and drills.
func (r *Reporter) StoredCompanies(ctx context.Context) (console.Companies, error) {
	var canaries map[string]time.Time
	var looks sync.WaitGroup
	looks.Go(func() { canaries = r.canaries(ctx) })
	c, err := r.countCompanies(ctx)
	looks.Wait()
	c.Canaries = canaries
	return c, err
}

func (r *Reporter) countCompanies(ctx context.Context) (c console.Companies, err error) {
	uses, err := r.DB.RegionUses(ctx)
	if err != nil {
		return c, err
	}
	c.Homes = make(map[string]console.Homes, len(uses))
	for _, u := range uses {
		c.Homes[u.Name] = console.Homes{Companies: u.Homes, Arriving: u.Arriving, Leaving: u.Leaving, Primary: u.Primary}
	}
	if c.Switched, err = r.switchedCompanies(ctx); err == nil {
		c.Drills, err = r.drills(ctx)
	}
	return c, err
}

// StoreDrill stores the result of a drill, for the console.
func (r *Reporter) StoreDrill(ctx context.Context, d adminapi.Drill) error {
	result, err := json.Marshal(d)
	if err != nil {
		return err
	}
	return r.DB.StoreDrill(ctx, d.Scenario, string(result))
}

// drillsShown limits the drills that are read. It exceeds the number of scenarios, so that no failed drill is hidden.
const drillsShown = 25

func (r *Reporter) drills(ctx context.Context) ([]adminapi.Drill, error) {
	results, err := r.DB.Drills(ctx, drillsShown)
	drills := make([]adminapi.Drill, len(results))
	for i, result := range results {
		err = errors.Join(err, json.Unmarshal([]byte(result), &drills[i]))
	}
	return drills, err
}

// canaryWait is the timeout for reading the canaries' latest punches, so that an unreachable home cannot hide the others.
const canaryWait = 2 * time.Second

// canaries returns when each home recorded the latest punch of a canary. A home is left out if it has no such punch or
// does not respond.
func (r *Reporter) canaries(ctx context.Context) map[string]time.Time {
	ctx, cancel := context.WithTimeout(ctx, canaryWait)
	defer cancel()
	var mu sync.Mutex // guards found
	found := make(map[string]time.Time)
	var looks sync.WaitGroup
	for _, home := range r.Regions.All() {
		looks.Go(func() {
			at, err := r.DB.LatestCanary(ctx, string(home))
			if err != nil {
				r.Log.DebugContext(ctx, "the console cannot read the canary's latest punch", "home", home, "error", err)
			}
			if !at.IsZero() {
				mu.Lock()
				defer mu.Unlock()
				found[string(home)] = at
			}
		})
	}
	looks.Wait()
	return found
}
