package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

// Command is `punchclock-lab bench`.
type Command struct {
	Parts []string `arg:"" optional:"" help:"Parts to measure. Default: populations, history, tls, years, refold, overload, queues. 'all' adds storage, payrun, distance. 'profile' offers --rate to one executable, and 'presses' loads one around --capacity. 'versions' compares executables by their goodput, and 'costs' by the CPU time of a press and a visit. 'report' only writes the report again. A part of an earlier release says what has replaced it, and runs that if it is a part."`

	Engine   string `help:"Measure on one database engine, cockroach or postgres. Default: postgres, or every engine that is installed if parts are named." enum:",cockroach,postgres" default:""`
	Binary   string `help:"The punchclock executable. Default: the one beside this executable, then the PATH." type:"path"`
	Previous string `help:"The punchclock executable of the last release, which is measured beside --binary and stores the days for the part 'refold'." type:"path"`
	Peers    string `help:"The executable of the designs to compare with, as 'make bench' builds it." default:"bin/punchclock-peers" type:"path"`
	Out      string `help:"Folder for results and profiles." default:"docs/benchmarks" type:"path"`
	Report   string `help:"The report to write." default:"BENCHMARKS.md" type:"path"`

	Cache   string  `help:"Folder in which populations are kept for later runs." default:".cache/bench" type:"path"`
	Scale   float64 `help:"Size of the populations, from 0.01 to 1. Below 1 their figures are void." default:"1"`
	Profile bool    `help:"Keep a CPU profile and the statements of each load on a population, in profiles/ under --out."`

	Clients      []string  `help:"Clients of the parts that load one node." enum:"phone,preflight,balancer" default:"phone,balancer"`
	Share        float64   `help:"Share of a core that this node gets under overload. Lower it if the generator cannot keep up." default:"0.2"`
	Capacity     float64   `help:"Presses a second that the parts 'presses' and 'versions' take as the capacity. Default: they search for it."`
	Rate         []float64 `help:"Visits a second that the part 'profile' offers, one rate after the other."`
	Against      []string  `help:"Executables that the parts 'versions' and 'costs' compare with --binary." type:"path"`
	Factor       float64   `help:"Load of the part 'versions', relative to capacity." default:"2"`
	Flood        bool      `help:"In the part 'versions', let one company send 80% of the load, and compare the goodput of the others."`
	SlowDatabase bool      `help:"In the part 'versions', limit the database to a quarter of --share, and not the node."`

	// The defaults keep a run of all parts within the budget for each engine.
	Budget   time.Duration `help:"Time for one engine. A part that would begin later is left out, and a part that runs is ended." default:"120m"`
	Hold     time.Duration `help:"How long a load must be held. Probes and the time for a search are in proportion to it. Below 1m the figures are void." default:"1m"`
	Round    time.Duration `help:"Length of one measurement in a comparison." default:"4s"`
	Rounds   int           `help:"Measurements of each side of a comparison, and four times as many for CPU times. Their median counts." default:"3"`
	Overload time.Duration `help:"Length of an overload in the part 'versions'." default:"6s"`
	Punches  int           `help:"Punches that are sent to each queue; a quarter of them on CockroachDB." default:"10000"`

	inFlight int // punches under way at the same time
}

// holds returns a multiple of --hold.
func (c *Command) holds(n float64) time.Duration { return time.Duration(n * float64(c.Hold)) }

// probe returns the length of a short load, such as a warm-up.
func (c *Command) probe() time.Duration { return c.Hold / probesPerTrial }

func (c *Command) validate() error {
	for name, d := range map[string]time.Duration{"round": c.Round, "overload": c.Overload} {
		if d < time.Second {
			return fmt.Errorf("--%s: must be at least 1s, is %s", name, d)
		}
	}
	switch {
	case c.probe() < time.Second:
		return fmt.Errorf("--hold: must be at least %ds, is %s", probesPerTrial, c.Hold)
	case !(c.Capacity >= 0):
		return fmt.Errorf("--capacity: must not be negative, is %g", c.Capacity)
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
	onlyQuick := len(chosen) > 0 && !slices.ContainsFunc(chosen, func(p part) bool { return !p.quick })
	if ctx.Err() != nil || onlyQuick {
		return err
	}
	missed, reported := c.writeReport(out)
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
	// The nodes must not inherit the setting with which scripts/go-env speeds up the compiler.
	if err := os.Unsetenv("GOGC"); err != nil {
		return err
	}
	engines := []string{cmp.Or(c.Engine, cluster.Postgres)}
	if c.Engine == "" && len(c.Parts) > 0 {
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
	s, err := c.newSession(engine, os.Stderr)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.closeSites(ctx), s.closeCluster(ctx)) }()
	deadline := time.Now().Add(c.Budget)
	var failed []string
	for i := range chosen {
		p := &chosen[i]
		if p.usesSites() && engine != cluster.Postgres {
			s.say("%s is left out: populations need PostgreSQL", p.name)
			continue
		}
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

// partLimit ends a part that hangs. It is about twice the time of the longest part.
func (c *Command) partLimit() time.Duration {
	versions := time.Duration(c.Rounds*len(c.Clients)*len(c.Against)) * (c.Overload + c.Hold)
	return 15*time.Minute + c.holds(float64(12*len(c.Clients)+len(c.Rate))) + versions
}

func (s *session) runPart(ctx context.Context, p *part, deadline time.Time) error {
	run := partRun{When: time.Now().UTC().Truncate(time.Second), Commit: commit(ctx), Machine: describeMachine(ctx)}
	err := p.prepare(ctx, s)
	if err == nil {
		err = s.runLimited(ctx, p, &run, deadline)
	}
	if err != nil && ctx.Err() != nil {
		return err // the user's end of the run says nothing about the part
	}
	run.Took = time.Since(run.When).Round(time.Second)
	if err != nil {
		run.Failure = err.Error()
	}
	for i := range run.Figures {
		f := &run.Figures[i]
		s.say("%s: %s %s %s", f.Key, f.spread(func(v float64) string { return fmt.Sprintf("%.4g", v) }), f.Text, f.Void)
	}
	s.say("%s took %s", p.name, run.Took)
	if p.quick {
		return err
	}
	// JSON cannot hold such a value, and one of them would keep the results of all later parts from being written.
	run.Figures = slices.DeleteFunc(run.Figures, func(f figure) bool { return !f.finite() })
	before := s.results.Parts[p.name]
	run.addRepeat(p.name, &before)
	s.results.Parts[p.name] = run
	return errors.Join(err, s.results.write(s.cmd.Out))
}

func (s *session) runLimited(ctx context.Context, p *part, run *partRun, deadline time.Time) error {
	began := time.Now()
	limited, cancel := context.WithDeadline(ctx, times.Earlier(deadline, began.Add(s.cmd.partLimit())))
	defer cancel()
	stolen := load.Stolen(serverCore)
	err := p.run(limited, s, run)
	run.Machine.Stolen = (load.Stolen(serverCore) - stolen).Seconds() / time.Since(began).Seconds()
	if err != nil && limited.Err() != nil {
		err = fmt.Errorf("the part was ended after %s: %w", time.Since(began).Round(time.Second), err)
	}
	if p.usesSites() {
		return err
	}
	if _, ended := cpuOf(s.databasePIDs()...); ended != nil { // the other servers go on, and would give other figures
		err = errors.Join(err, fmt.Errorf("a server of the database has ended: %w", ended))
	}
	return err
}
