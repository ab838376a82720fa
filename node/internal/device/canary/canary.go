// Package canary punches from outside, once a minute through every entry to every home, and reads each punch back. It sees
// what people see: names, certificates, balancers, nodes and the database. The service's own metrics show only requests
// that reach a node.
//
// It is neither a load test nor a device: it has no outbox, and gives up on a punch that gets no receipt.
package canary

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

// Config is every setting of `punchclock canary`.
type Config struct {
	Entry    []Entry       `help:"A public address to test, as NAME=URL. NAME is a region, or any other name for a URL that leads to all regions. Repeat the flag for each address." placeholder:"NAME=URL" required:""`
	Home     []Home        `help:"A home region to test, as REGION=FILE. The file holds the token of an employee whose company has its home there. Repeat the flag for each region." placeholder:"REGION=FILE" required:""`
	Employee string        `help:"Id of the employee for whom the tokens were made, and in whose name the canary punches." default:"canary"`
	Every    time.Duration `help:"Time between two checks of the same address and home region. Each check stores a punch." default:"1m"` // an alert needs some checks
	Timeout  time.Duration `help:"Time limit for one check, which is a punch with its retries and reading it back. Leave at least the 15 s that a node may take to report a failure." default:"20s"`
}

// Entry is a way into the service.
type Entry struct{ Name, URL string }

// UnmarshalText reads NAME=URL.
func (e *Entry) UnmarshalText(text []byte) (err error) {
	e.Name, e.URL, err = pair(string(text), "NAME=URL")
	return err
}

// Home is a region that stores companies.
type Home struct{ Region, TokenFile string }

// UnmarshalText reads REGION=FILE.
func (h *Home) UnmarshalText(text []byte) (err error) {
	h.Region, h.TokenFile, err = pair(string(text), "REGION=FILE")
	return err
}

func pair(text, form string) (name, value string, err error) {
	name, value, found := strings.Cut(text, "=")
	if !found || name == "" || value == "" {
		return "", "", fmt.Errorf("must have the form %s, is %q", form, text)
	}
	return name, value, nil
}

// Validate names the first setting that is wrong.
func (cfg *Config) Validate() error {
	seen := make(map[string]bool)
	for _, e := range cfg.Entry {
		if seen["entry "+e.Name] {
			return fmt.Errorf("entry: %s is there twice", e.Name)
		}
		seen["entry "+e.Name] = true
	}
	for _, h := range cfg.Home {
		if seen["home "+h.Region] {
			return fmt.Errorf("home: %s is there twice", h.Region)
		}
		seen["home "+h.Region] = true
	}
	switch {
	case len(cfg.Entry) == 0 || len(cfg.Home) == 0:
		return errors.New("entry and home: at least one of each is needed")
	case !punch.ValidEmployee(cfg.Employee):
		return fmt.Errorf("employee: %s", punch.EmployeeRule)
	case cfg.Timeout <= 0:
		return fmt.Errorf("timeout: must be positive, is %s", cfg.Timeout)
	case cfg.Every < cfg.Timeout:
		return fmt.Errorf("every: must be %s or more, the --timeout of one check, is %s", cfg.Timeout, cfg.Every)
	}
	return nil
}

// Deps are what a Canary needs from its program.
type Deps struct {
	Log   *slog.Logger
	Meter metric.MeterProvider
}

// Canary checks the service. Run it, or call Check.
type Canary struct {
	cfg     Config
	log     *slog.Logger
	metrics *metrics
	paths   []path
}

// path is one way that a punch may take, with its client.
type path struct {
	entry, home string
	client      *client.Client
}

// New makes a Canary. It opens no connection.
func New(cfg Config, deps Deps) (*Canary, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	c := &Canary{cfg: cfg, log: deps.Log}
	for _, e := range cfg.Entry {
		for _, h := range cfg.Home {
			// One endpoint: another entry must not hide that this entry is down.
			sender, err := client.New(client.Config{Endpoints: []string{e.URL}, Token: client.TokenFile(h.TokenFile), TotalTimeout: cfg.Timeout})
			if err != nil {
				return nil, fmt.Errorf("entry: %s: %w", e.Name, err)
			}
			c.paths = append(c.paths, path{entry: e.Name, home: h.Region, client: sender})
		}
	}
	c.metrics = newMetrics(deps.Meter, c.paths)
	return c, nil
}

// Run checks all paths now and then at each interval, until ctx ends. It logs failures and counts everything.
func (c *Canary) Run(ctx context.Context) {
	for range routine.NowAndTicks(ctx, c.cfg.Every) {
		for _, r := range c.Check(ctx) {
			if r.Err != nil && ctx.Err() == nil {
				c.log.ErrorContext(ctx, "a punch from outside has failed", "entry", r.Entry, "home", r.Home, "took", r.Took.String(), "error", r.Err)
			}
		}
	}
}

// Result is the outcome of one check.
type Result struct {
	Entry, Home string
	Took        time.Duration // until the receipt, or until the canary gave up
	Node        string        // that answered; empty without a receipt
	Err         error         // nil if the punch was recorded and read back
}

// ErrMissing says that a punch has a receipt and cannot be found. This must never happen.
var ErrMissing = errors.New("the punch has a receipt, and the service does not find it")

// Check sends a punch through every entry to every home at once and waits for all results. They come in the order of the
// settings. A check that ctx interrupts is not counted.
func (c *Canary) Check(ctx context.Context) []Result {
	results := make([]Result, len(c.paths))
	var running sync.WaitGroup
	for i, p := range c.paths {
		running.Go(func() {
			results[i] = c.check(ctx, p)
			if ctx.Err() == nil {
				c.metrics.count(results[i])
			}
		})
	}
	running.Wait()
	return results
}

func (c *Canary) check(ctx context.Context, p path) Result {
	ctx, cancel := context.WithTimeout(ctx, c.cfg.Timeout)
	defer cancel()
	defer p.client.Close() // the next check looks the name up again and makes a new connection, as a phone does
	r := Result{Entry: p.entry, Home: p.home}
	begin := time.Now()
	sent := client.Request{Employee: c.cfg.Employee, Kind: punch.Auto, Source: "canary"}.WithID()
	receipt, err := p.client.Punch(ctx, sent)
	r.Took = time.Since(begin)
	r.Node = receipt.Node
	if err != nil {
		r.Err = err
		return r
	}
	if receipt.HomeRegion != p.home {
		r.Err = fmt.Errorf("home: the company %s has its home in %s, not in %s; give a token of a company of that home", receipt.Company, receipt.HomeRegion, p.home)
		return r
	}
	_, err = p.client.Find(ctx, c.cfg.Employee, sent.ID)
	refusal, _ := errors.AsType[*client.Error](err)
	switch {
	case err == nil || (refusal != nil && refusal.Code == punch.Degraded): // at level 3 no one can read
	case refusal != nil && refusal.Code == punch.NotFound:
		r.Err = fmt.Errorf("%w: company %s, punch %s, trace %s", ErrMissing, receipt.Company, sent.ID, receipt.TraceID)
	default:
		r.Err = fmt.Errorf("the punch was recorded and cannot be read: %w", err)
	}
	return r
}
