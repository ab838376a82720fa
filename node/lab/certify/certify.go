// Package certify checks that a release works on an operator's database cluster. It runs nodes on this machine against a
// scratch database, uses them as people would, and reports each statement that the server refuses. It injects no faults,
// measures no speed, and touches no other database.
package certify

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/mailsink"
	"github.com/punchclock/punchclock/node/lab/visitor"
)

// Command is `punchclock-lab certify`.
type Command struct {
	DatabaseURL []string `help:"URL of any database of the cluster. On CockroachDB, repeat the flag with a server of each region, the one nearest to this machine first, and use an account with the role admin. On PostgreSQL, use an account that may create databases and roles." required:"" sep:"none" placeholder:"URL"`
	Regions     []string `help:"Regions to use, the primary one first. Default: all regions of a CockroachDB cluster, or three made-up ones on PostgreSQL."`
	Binary      string   `help:"The punchclock executable to check. Default: the one beside this executable, then the PATH." type:"path"`
	Unexecuted  bool     `help:"List the statements of nodes that the check did not execute."`
}

// run is one certification. Its steps fill the fields in their order.
type run struct {
	*Command
	report *report
	binary string

	scratch  *scratch
	tap      *tap
	regions  []string // those that are near enough to be certified
	slowdown int
	inbox    mailsink.Inbox
	sink     *mailsink.Sink
	env      *cluster.Environment
}

// ErrFailed is returned if the report has a failed step.
var ErrFailed = errors.New("the certification has failed")

// cleanUpTimeout allows for CockroachDB, where dropping a database is a schema change.
const cleanUpTimeout = 10 * time.Minute

// Run writes the progress to standard error, and the report to out. It removes what it has created even if ctx ends.
func (c *Command) Run(ctx context.Context, out io.Writer) error {
	// A lost terminal, or the end of a program that reads the output, must not end this process before it has cleaned up.
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	if !signal.Ignored(syscall.SIGHUP) {
		var stop context.CancelFunc
		ctx, stop = signal.NotifyContext(ctx, syscall.SIGHUP)
		defer stop()
	}
	r, err := c.certify(ctx, os.Stderr)
	if err != nil {
		return err
	}
	r.write(out, c.Unexecuted)
	if r.failed() {
		return ErrFailed
	}
	return nil
}

func (c *Command) certify(ctx context.Context, progress io.Writer) (*report, error) {
	binary, err := cluster.FindBinary(c.Binary)
	if err != nil {
		return nil, err
	}
	forgetSettings()
	r := &run{Command: c, binary: binary, report: &report{progress: progress, release: releaseOf(ctx, binary)}}

	// These steps depend on each other, while the checks after them all run even if one fails.
	ready := r.step(ctx, "create a scratch database", r.createDatabase) &&
		r.step(ctx, "migrate it", r.migrate) &&
		r.step(ctx, "measure the round trip to each home", r.measureHomes) &&
		r.step(ctx, "start a node for each region", r.startNodes)
	if ready {
		r.step(ctx, "plan every recorded statement", r.planStatements)
		r.step(ctx, "run the workload, and audit every write", r.runWorkload)
		r.step(ctx, "use every route", r.useRoutes)
		r.step(ctx, "find each company's rows in its home", r.checkPlacement)
	}
	if ready && r.scratch.cockroach {
		r.step(ctx, "find the leaseholders of those rows in the same region", r.checkLeaseholders)
	}
	r.report.interrupted = ctx.Err() != nil
	if r.tap != nil {
		r.report.countExecuted(r.scratch.cockroach, r.tap.executed())
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanUpTimeout)
	defer cancel()
	r.step(ctx, "stop the nodes, and drop what was created", r.cleanUp)
	return r.report, nil
}

// forgetSettings keeps the commands that this process runs from reading the operator's own settings, which may name a
// database in production.
func forgetSettings() {
	for _, entry := range os.Environ() {
		name, _, _ := strings.Cut(entry, "=")
		if strings.HasPrefix(name, "PUNCHCLOCK_") && !strings.HasPrefix(name, "PUNCHCLOCK_LAB_") {
			_ = os.Unsetenv(name) // fails only for an invalid name
		}
	}
}

// step runs do and reports whether the step has passed. A statement of a node or of an operator's command that the server
// has refused meanwhile fails the step too, because nobody else sees the failures of background work.
func (r *run) step(ctx context.Context, name string, do func(context.Context) error) bool {
	if ctx.Err() != nil {
		return false
	}
	r.report.say("%s", name)
	began := time.Now()
	s := stepResult{name: name, err: do(ctx)}
	s.took = time.Since(began)
	if r.tap != nil {
		s.refusals = r.tap.takeRefusals(s.err != nil && ctx.Err() == nil)
	}
	if s.err != nil && ctx.Err() != nil {
		s.err = errors.New("interrupted")
	}
	r.report.steps = append(r.report.steps, s)
	return !s.failed()
}

func (r *run) createDatabase(ctx context.Context) (err error) {
	if r.scratch, err = inspect(ctx, r.DatabaseURL, r.Regions); err != nil {
		return err
	}
	r.report.server = r.scratch.version
	r.report.regions = r.scratch.regions
	r.report.say("if this program is killed, clean up with: %s", strings.Join(r.scratch.dropStatements(), "; "))
	if err := r.scratch.create(ctx); err != nil {
		return err
	}
	r.report.notes = r.scratch.notes
	r.tap, err = startTap(r.scratch)
	return err
}

func (r *run) migrate(ctx context.Context) error {
	url := r.tap.url(r.scratch.migrator, "")
	output, err := exec.CommandContext(ctx, r.binary, "migrate", "--database-url="+url, "--regions="+strings.Join(r.scratch.regions, ",")).CombinedOutput()
	if err != nil {
		// The log of the migrations that have succeeded comes first.
		lines := strings.Split(strings.TrimSpace(string(output)), "\n")
		return fmt.Errorf("punchclock migrate: %w\n%s", err, strings.Join(lines[max(0, len(lines)-mostLines/2):], "\n"))
	}
	return nil
}

func (r *run) startNodes(ctx context.Context) (err error) {
	if r.sink, err = mailsink.Start(r.inbox.Receive); err != nil {
		return err
	}
	setup := cluster.Setup{NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: r.Binary}
	env, err := setup.Start(ctx, io.Discard, func(cfg *cluster.Config) {
		cfg.Regions = r.regions
		cfg.DatabaseURL = r.tap.url(r.scratch.migrator, "")
		cfg.NodeDatabaseURLs = make(map[string]string)
		for _, region := range r.regions {
			cfg.NodeDatabaseURLs[region] = r.tap.url(nodeRole, region)
		}
		cfg.Seals = true
		// All nodes share this machine, and it may be far from the database. Neither is an overload of the release.
		cfg.ExtraFlags = append(visitor.NodeFlags(r.sink), "--webhook-private", "--overload-wait=1h")
		if r.slowdown > 1 {
			cfg.ExtraFlags = append(cfg.ExtraFlags, tempo.Flags()...)
			cfg.ExtraEnv = func(*cluster.Node) []string { return []string{tempo.Variable + "=" + tempo.LimitsOnly} }
		}
	})
	if err == nil {
		r.env = env
	}
	return err
}

// operate runs a command of punchclock under the operators' role, through a region's server.
func (r *run) operate(ctx context.Context, region string, args ...string) ([]byte, error) {
	output, err := r.env.Run(ctx, append(args, "--database-url="+r.tap.url(operatorRole, region))...)
	return []byte(output), err
}

func (r *run) cleanUp(ctx context.Context) error {
	var errs []error
	if r.env != nil {
		if r.report.failed() && !r.report.interrupted {
			r.env.Keep()
			r.report.say("the logs of the nodes are kept in %s", r.env.Dir())
		}
		errs = append(errs, r.env.Close(ctx))
	}
	if r.sink != nil {
		r.sink.Close()
	}
	if r.tap != nil {
		errs = append(errs, r.tap.close())
	}
	if r.scratch != nil {
		if err := r.scratch.drop(ctx); err != nil {
			errs = append(errs, fmt.Errorf("%w\nClean up by hand: %s", err, strings.Join(r.scratch.dropStatements(), "; ")))
		}
	}
	return errors.Join(errs...)
}
