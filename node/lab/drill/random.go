package drill

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/workload"
)

// The random drill searches for faults that nobody has thought of. It draws a schedule of overlapping faults from a seed
// (random_schedule.go), plays it (random_faults.go) under the load of package workload, and watches meanwhile that the
// companies make progress (random_liveness.go). After the last heal, the workload audits what was stored,
// and the alert rules are evaluated on the metrics of the run (random_alerts.go).

const randomName = "random"

func randomScenarios() []Scenario {
	return []Scenario{{
		Name: randomName, About: "overlapping faults, drawn from --seed, hit users who punch, plan, import, sign in and close periods",
		needs: needs{networks: true, filters: true, clock: true, workload: true},
	}}
}

// mostSeeds keeps a seed that the drill chooses short enough to type.
const mostSeeds = 1_000_000

// random runs the random drill.
func (c *Command) random(ctx context.Context, sc *Scenario, out io.Writer) (err error) {
	if err := c.fitToRandom(); err != nil {
		return err
	}
	if err := c.possible(sc); err != nil {
		return err
	}
	metrics, err := newRecording()
	if err != nil {
		return err
	}
	s := newTarget()
	defer func() { err = errors.Join(err, s.close(ctx)) }()
	if err := c.findReleases(ctx, s); err != nil {
		return err
	}
	s.say("seed %d on %s", *c.Seed, c.Engine)
	regions := cluster.DefaultRegions()
	schedule := drawSchedule(*c.Seed, c.Engine, regions, cmp.Or(c.NodesPerRegion, cluster.DefaultNodesPerRegion))
	if c.Faults > 0 {
		schedule = schedule[:min(len(schedule), c.Faults)]
	}
	sc.needs.olderVersion = slices.ContainsFunc(schedule, func(f *fault) bool { return f.kind.name == oldRelease })
	if err := s.start(ctx, c.Setup, sc.needs); err != nil {
		return err
	}
	if slices.ContainsFunc(schedule, func(f *fault) bool { return f.kind.name == fullDisk }) {
		if err := s.environment.Database.UseSmallDisk(ctx); err != nil {
			return err
		}
	}
	if err := s.rest(ctx); err != nil {
		return err
	}
	dir, err := c.folder(fmt.Sprint(randomName, "-", *c.Seed))
	if err != nil {
		return err
	}
	users, err := s.prepareWorkload(ctx, *c.Seed, sc.needs.olderVersion)
	if err != nil {
		return errors.Join(err, os.Remove(dir))
	}
	defer users.Close()

	r := &randomRun{
		target: s, schedule: schedule, metrics: metrics, users: users,
		liveness: newLiveness(), moving: make(map[string]bool), off: make(map[string]bool), primary: regions[0],
	}
	violations, err := r.execute(ctx)
	result := r.result(*c.Seed, violations, err)
	if err == nil && len(violations) > 0 {
		err = fmt.Errorf("seed %d broke the rule that %s", *c.Seed, violations[0].Rule)
	}
	if err != nil {
		s.environment.Keep() // the evidence
	}
	return errors.Join(err, result.publish(dir, out))
}

// fitToRandom refuses the flags that the random drill cannot obey, and fills in its seed and its engine.
func (c *Command) fitToRandom() error {
	if c.Cluster != "" || c.Inject != "" || c.Heal != "" {
		return &skipped{"it starts and breaks a cluster of its own: leave out --cluster, --inject and --heal"}
	}
	if c.Engine == cluster.Cockroach {
		return &skipped{"it reads PostgreSQL's locks: use --engine postgres or --engine patroni"}
	}
	if c.NodesPerRegion < 0 {
		return fmt.Errorf("--nodes-per-region: must be at least 1, is %d", c.NodesPerRegion)
	}
	if c.Seed == nil {
		c.Seed = new(rand.Uint64N(mostSeeds))
	}
	if c.Engine == "" {
		c.Engine = engineOfSeed(*c.Seed)
	}
	if _, err := cluster.FindEngine(c.Engine); err != nil {
		return &skipped{err.Error()}
	}
	c.Distance = true
	c.CompaniesPerRegion = 1 // for the operator's token; the workload creates its own companies
	return nil
}

func (s *target) workloadConfig() workload.Config {
	cfg := workload.Config{
		Regions: s.state.Regions, Operate: s.operate,
		ReceiverHost: s.environment.Host(""), SealKeyFile: s.environment.SealKeyFile(), Dir: s.environment.Path(""),
	}
	for _, n := range s.state.Nodes {
		cfg.Nodes = append(cfg.Nodes, n.PublicURL)
	}
	return cfg
}

// prepareWorkload creates the users of the random drill. Beside an older release they leave out what waits for the raise.
func (s *target) prepareWorkload(ctx context.Context, seed uint64, besideOlder bool) (*workload.Workload, error) {
	s.say("setting up the workload's companies")
	cfg := s.workloadConfig()
	cfg.Seed = seed
	if besideOlder {
		contract, err := fetchContract(ctx, s.environment.Nodes()[0])
		if err != nil {
			return nil, err
		}
		cfg.Withheld = func(request string) bool { return waitsForRaise(contract.RouteOf(request)) }
	}
	return workload.Prepare(ctx, cfg)
}
