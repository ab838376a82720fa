package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// Command is `punchclock-lab bench`.
type Command struct {
	Parts []string `arg:"" optional:"" help:"Parts to measure: sustained, share, idle, visits, screens, morning, companies, phones, history, storage, overload, recovery, flood, cpu, group, queues, region, memory, folding, board, payrun, sealing, distance, routing. Default: all of these. 'versions' compares executables by their goodput, and 'costs' by the CPU time of a press and a visit. 'report' measures none and writes the report again, as does the deprecated 'backlog'."`

	Engine   string `help:"Measure on one database engine, cockroach or postgres. Default: every engine that is installed." enum:",cockroach,postgres" default:""`
	Binary   string `help:"The punchclock executable. Default: the one beside this executable, then the PATH." type:"path"`
	Previous string `help:"The punchclock executable of the last release, which the parts 'sustained' and 'share' measure too." type:"path"`
	Peers    string `help:"The executable of the designs to compare with, as 'make bench' builds it." default:"bin/punchclock-peers" type:"path"`
	Out      string `help:"Folder for results, plots and profiles." default:"docs/benchmarks" type:"path"`
	Report   string `help:"The report to write." default:"BENCHMARKS.md" type:"path"`

	Cache   string  `help:"Folder in which populations are kept for later runs." default:".cache/bench" type:"path"`
	Scale   float64 `help:"Size of the populations, from 0.01 to 1. Below 1 their figures are void." default:"1"`
	Profile bool    `help:"Keep a CPU profile and the statements of each load on a population, in profiles/ under --out."`

	Clients      []string `help:"Clients of the parts that load one node." enum:"phone,preflight,balancer" default:"phone,balancer"`
	Share        float64  `help:"Share of a core that this node gets under overload. Lower it if the generator cannot keep up." default:"0.2"`
	Against      []string `help:"Executables that the parts 'versions' and 'costs' compare with --binary." type:"path"`
	Factor       float64  `help:"Load of the part 'versions', relative to capacity." default:"2"`
	Flood        bool     `help:"In the part 'versions', let one company send 80% of the load, and compare the goodput of the others."`
	SlowDatabase bool     `help:"In the part 'versions', limit the database to a quarter of --share, and not the node."`

	// The defaults keep a run of all parts within the budget for each engine.
	Budget   time.Duration `help:"Time for one engine. A part that would begin later is left out, and a part that runs is ended." default:"120m"`
	Round    time.Duration `help:"Length of one measurement in a comparison." default:"4s"`
	Rounds   int           `help:"Measurements of each side of a comparison. Their median counts." default:"3"`
	Step     time.Duration `help:"Length of one step of the search for the capacity." default:"4s"`
	Overload time.Duration `help:"Length of an overload." default:"6s"`
	Recovery time.Duration `help:"Length of the overload after which the recovery is measured." default:"60s"`
	Growth   time.Duration `help:"Length of the overload in which growing memory is looked for; 10m is the full length." default:"60s"`
	Morning  time.Duration `help:"Deprecated, and has no effect."`
	Rush     time.Duration `help:"Deprecated, and has no effect."`
	Idle     time.Duration `help:"How long the statements of idle nodes are counted." default:"1m"`
	Punches  int           `help:"Punches that are sent to each queue; a quarter of them on CockroachDB." default:"10000"`

	inFlight int // punches under way at the same time
}

// part is one part of the benchmark.
type part struct {
	name    string
	measure func(context.Context, *session, *partRun) error
	kind    partKind
}

type partKind int

const (
	ordinary partKind = iota
	// receiptOnly parts compare the way of a punch to its receipt with other designs, or with other ways. Their nodes do not
	// fold: no other design derives days, and days of one round would take time from the next.
	receiptOnly
	onSites   // loads populations, which need PostgreSQL
	onMillion // the same, and takes over the million's site from the part before
)

// parts in the order in which they run. "overload" finds the capacity that later ones use.
var parts = []part{
	{"sustained", measureSustained, onSites}, {"share", measureReadShare, onSites},
	{"idle", measureIdleness, onMillion}, {"visits", measureVisits, onMillion}, {"screens", measureScreens, onMillion},
	{"morning", measureMorning, onMillion}, {"companies", measureCompanies, onSites}, {"phones", measurePhones, onSites},
	{"history", measureHistory, onSites}, {"storage", measureStorage, ordinary},
	{"overload", measureOverload, ordinary}, {"recovery", measureRecovery, ordinary}, {"flood", measureFlood, ordinary},
	{"cpu", measureCPU, receiptOnly}, {"group", measureGroup, receiptOnly}, {"queues", measureQueues, receiptOnly},
	{"region", measureWrong, receiptOnly}, {"memory", measureMemory, ordinary}, {"folding", measureFolding, ordinary},
	{"board", measureBoard, ordinary}, {"payrun", measurePayRun, onSites}, {"sealing", measureSealing, onSites},
	{"distance", measureDistance, ordinary}, {"routing", measureRouting, ordinary},
}

// run measures the part once the servers of earlier parts are out of its way.
func (p part) run(ctx context.Context, s *session, run *partRun) error {
	if err := s.closeSites(ctx, p.kind == onMillion); err != nil {
		return err
	}
	s.receiptOnly = p.kind == receiptOnly
	if p.kind < onSites {
		return p.measure(ctx, s, run)
	}
	if s.engine != cluster.Postgres {
		run.Ran = "nothing: populations need PostgreSQL"
		return nil
	}
	err := errors.Join(s.setNodes(ctx, nil), p.measure(ctx, s, run))
	if s.cmd.Scale < 1 {
		for i := range run.Figures {
			run.Figures[i].Void = fmt.Sprint("--scale=", s.cmd.Scale)
		}
	}
	return err
}

// onlyReport is the part that measures none.
const onlyReport = "report"

func (c *Command) chosen() ([]part, error) {
	if len(c.Parts) == 0 || slices.Equal(c.Parts, []string{"all"}) {
		return parts, nil
	}
	var list []part
	for _, name := range c.Parts {
		i := slices.IndexFunc(parts, func(p part) bool { return p.name == name })
		switch {
		case i >= 0:
			list = append(list, parts[i])
		case name == "versions":
			list = append(list, part{name, measureVersions, ordinary})
		case name == "costs":
			list = append(list, part{name, measureCosts, onSites})
		case name != onlyReport && name != "backlog":
			return nil, fmt.Errorf("there is no part %q", name)
		}
	}
	return list, nil
}

func (c *Command) validate() error {
	for name, d := range map[string]time.Duration{
		"round": c.Round, "step": c.Step, "overload": c.Overload, "recovery": c.Recovery, "growth": c.Growth, "idle": c.Idle,
	} {
		if d < time.Second {
			return fmt.Errorf("--%s: must be at least 1s, is %s", name, d)
		}
	}
	switch {
	case c.Rounds < 1:
		return fmt.Errorf("--rounds: must be at least 1, is %d", c.Rounds)
	case !(c.Scale >= 0.01 && c.Scale <= 1):
		return fmt.Errorf("--scale: must be 0.01 to 1, is %g", c.Scale)
	case c.Punches < leastPunches:
		return fmt.Errorf("--punches: must be at least %d, is %d", leastPunches, c.Punches)
	case !(c.Share >= 0.05 && c.Share <= 1):
		return fmt.Errorf("--share: must be 0.05 to 1, is %g", c.Share)
	case !(c.Factor > 0 && c.Factor <= 10):
		return fmt.Errorf("--factor: must be more than 0 and at most 10, is %g", c.Factor)
	case c.Budget <= 0:
		return fmt.Errorf("--budget: must be more than 0, is %s", c.Budget)
	default:
		return nil
	}
}

// Run measures the chosen parts on each engine and writes the report. A part that fails is named in the report, and the
// other parts go on.
func (c *Command) Run(ctx context.Context, out io.Writer) error {
	chosen, err := c.chosen()
	if err == nil {
		err = c.validate()
	}
	if err != nil {
		return err
	}
	if len(chosen) > 0 {
		err = c.measure(ctx, chosen)
	}
	if ctx.Err() != nil {
		return err
	}
	missed, reported := c.writeReport()
	if reported == nil {
		fmt.Fprintf(out, "wrote %s; %d figures miss their target\n", c.Report, missed)
	}
	return errors.Join(err, reported)
}

func (c *Command) measure(ctx context.Context, chosen []part) error {
	limit, err := raiseFileLimit(files)
	if err != nil {
		return err
	}
	c.inFlight = min(maxInFlight, int(limit)-spareFiles)
	if runtime.NumCPU() < 2 {
		return errors.New("the benchmark needs two cores: one for the load generator, one for the servers")
	}
	if err := pinSelf(serverCore); err != nil {
		return err
	}
	engines := []string{c.Engine}
	if c.Engine == "" {
		engines = nil
		for _, e := range cluster.Engines() {
			engines = append(engines, e.Name)
		}
	}
	if len(engines) == 0 {
		return errors.New("no database engine was found: run scripts/setup database")
	}
	var errs []error
	for _, engine := range engines {
		if err := c.measureEngine(ctx, engine, chosen); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", engine, err))
		}
		if ctx.Err() != nil {
			break
		}
	}
	return errors.Join(errs...)
}

func (c *Command) measureEngine(ctx context.Context, engine string, chosen []part) (err error) {
	s, err := c.start(ctx, engine, os.Stderr)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.closeSites(ctx, false), s.env.Close(ctx)) }()
	deadline := time.Now().Add(c.Budget)
	var failed []string
	for _, p := range chosen {
		if !time.Now().Before(deadline) {
			s.say("%s is left out: the time of %s is used up", p.name, c.Budget)
			failed = append(failed, p.name)
			continue
		}
		s.say("== %s on %s", p.name, engine)
		if err := s.runPart(ctx, p, deadline); err != nil {
			s.say("%s failed: %v", p.name, err)
			failed = append(failed, p.name)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	if len(failed) > 0 {
		return fmt.Errorf("these parts failed or were left out: %s", strings.Join(failed, ", "))
	}
	return nil
}

// partLimit is a bound for a part that hangs: far more than a part takes beside the lengths that flags set.
const partLimit = 45 * time.Minute

func (c *Command) partLimit() time.Duration {
	round := c.Recovery + time.Duration(5+len(c.Against))*c.Overload
	return partLimit + time.Duration(c.Rounds*len(c.Clients))*round + c.Growth + c.Idle
}

func (s *session) runPart(ctx context.Context, p part, deadline time.Time) error {
	limited, cancel := context.WithDeadline(ctx, earlier(deadline, time.Now().Add(s.cmd.partLimit())))
	defer cancel()
	run := partRun{When: time.Now().UTC().Truncate(time.Second), Commit: commit(limited), Machine: describeMachine(limited)}
	began := time.Now()
	stolen := load.Stolen(serverCore)
	err := p.run(limited, s, &run)
	run.Machine.Stolen = (load.Stolen(serverCore) - stolen).Seconds() / time.Since(began).Seconds()
	if err != nil && ctx.Err() != nil {
		return err // the user's end of the run says nothing about the part
	}
	if err != nil && limited.Err() != nil {
		err = fmt.Errorf("the part was ended after %s: %w", time.Since(run.When).Round(time.Second), err)
	}
	if _, ended := cpuOf(s.databasePIDs()...); ended != nil { // the other servers go on, and would give other figures
		err = errors.Join(err, fmt.Errorf("a server of the database has ended: %w", ended))
	}
	if err == nil {
		s.explain(limited, p.name, &run)
	}
	run.Took = time.Since(run.When).Round(time.Second)
	if err != nil {
		run.Failure = err.Error()
	}
	s.results.Parts[p.name] = run
	for i := range run.Figures {
		f := &run.Figures[i]
		s.say("%s: %s %s %s", f.Key, f.spread(func(v float64) string { return fmt.Sprintf("%.4g", v) }), f.Text, f.Void)
	}
	s.say("%s took %s", p.name, run.Took)
	return errors.Join(err, s.results.write(s.cmd.Out))
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}
