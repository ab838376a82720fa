package upgrading

import (
	"context"
	"log/slog"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/region"
)

const (
	// searchEvery is how often a node searches for companies that have arrived without their corrections, as by `migrate-from`. The
	// search reads two rows for each company of a home.
	searchEvery = time.Minute
	// retryEvery replaces it while a search has found any, because they may be moving or change their owner among the nodes.
	retryEvery = 5 * time.Second
	// searchTimeout bounds one search.
	searchTimeout = 30 * time.Second
	// correctTimeout bounds the corrections of one company, which read all of its accounts of banked overtime.
	correctTimeout = 5 * time.Minute
)

// CorrectionStore is the database as a Corrector needs it.
type CorrectionStore interface {
	Deployed() upgrade.Version
	Uncorrected(ctx context.Context, home string) ([]string, error)
	Apply(ctx context.Context, r *change.Request, c change.Change) (*change.Plan, error)
}

// Corrector gives the companies of one node their one-time corrections. It remembers nothing, because each company's record says what
// is missing.
type Corrector struct {
	Store  CorrectionStore
	Homes  func() []string
	Owns   func(home, company string) bool
	Paused func() bool
	Rest   func(ctx context.Context, home region.Name, worked time.Duration) bool
	Log    *slog.Logger
	Tempo  tempo.Tempo
}

// Run corrects companies until ctx ends. It begins within a second of the raise.
func (c Corrector) Run(ctx context.Context) {
	var next time.Time
	for range routine.NowAndTicks(ctx, c.Tempo.Poll(lookEvery)) {
		if !c.Store.Deployed().Raised() || c.Paused() || time.Now().Before(next) {
			continue
		}
		wait := searchEvery
		for _, home := range c.Homes() {
			if !c.correctHome(ctx, home) {
				wait = retryEvery
			}
		}
		next = time.Now().Add(c.Tempo.Poll(wait))
	}
}

// correctHome reports whether the home had nothing left to correct.
func (c Corrector) correctHome(ctx context.Context, home string) (finished bool) {
	search, cancel := c.Tempo.WithTimeout(ctx, searchTimeout)
	companies, err := c.Store.Uncorrected(search, home)
	cancel()
	if err != nil && ctx.Err() == nil {
		c.Log.WarnContext(ctx, "the companies that lack a correction could not be listed; the node tries again", "home", home, "error", err)
	}
	for _, company := range companies {
		if ctx.Err() != nil || c.Paused() || !c.Owns(home, company) {
			continue
		}
		began := time.Now()
		if err := c.correct(ctx, region.Name(home), company); err != nil && ctx.Err() == nil {
			c.Log.WarnContext(ctx, "a company did not get its corrections; the node tries again", "company", company, "error", err)
		}
		c.Rest(ctx, region.Name(home), time.Since(began))
	}
	return err == nil && len(companies) == 0
}

func (c Corrector) correct(ctx context.Context, home region.Name, company string) error {
	ctx, cancel := c.Tempo.WithTimeout(ctx, correctTimeout)
	defer cancel()
	// Owns has asked the table of states. A closed company is corrected too, because it still has a last run to pay.
	request := &change.Request{Company: company, By: access.Operator("upgrade"), Home: home, StatesAsked: true}
	_, err := c.Store.Apply(ctx, request, change.Upgrade{})
	return err
}
