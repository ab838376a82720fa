package feed

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"go.opentelemetry.io/otel/metric"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
)

// WebhookStore is the database as a Sender needs it. All calls concern companies of one home that are not moving.
type WebhookStore interface {
	webhooks.Queue
	Changes(ctx context.Context, home, company string, after int64, limit int) ([]Change, error)
	// ChangesAt returns the changes with these numbers.
	ChangesAt(ctx context.Context, home, company string, seqs []int64) ([]Change, error)
	// ChangesInPage says how many of the leading changes fit into one call of ChangesAt. That call cannot stop early by itself,
	// because a change that it leaves out counts as removed by retention.
	ChangesInPage(ctx context.Context, home, company string, seqs []int64) (int, error)
	// OperatorsWebhooks returns the operator's active webhooks of some companies, each with its backlog.
	OperatorsWebhooks(ctx context.Context, home string, companies []string) ([]WebhookState, error)
	// DisableWebhook stops a webhook whose receiver has answered 410 Gone.
	DisableWebhook(ctx context.Context, w *Webhook) error
	// Deliveries returns waiting deliveries in the order of their numbers.
	Deliveries(ctx context.Context, home, company, webhook string, limit int) ([]Delivery, error)
	// SaveDeliveries stores the deliveries in keep, deletes those in accepted, and advances NextSeq to next. It does
	// nothing if another node has advanced NextSeq in the meantime, or if the company is moving.
	SaveDeliveries(ctx context.Context, home string, w *Webhook, next int64, keep []Delivery, accepted []int64) error
}

// WebhookState is a webhook with its backlog. A webhook with neither waiting deliveries nor new changes gets no pass.
type WebhookState struct {
	Webhook
	Waiting, Dead int
	// Oldest is the time of the oldest change that no pass has picked up yet. It is zero if there is none.
	Oldest time.Time
}

// Bounds of a Sender.
const (
	// workers is how many changes are sent to one webhook concurrently, each for a different employee.
	workers = 8
	// batch is the most new changes, and the most retries, that one pass picks up. It bounds how many are delivered again
	// after a crash.
	batch = 200
	// maxWaiting bounds the deliveries of one webhook that are waiting for a retry. At this limit no new changes are
	// picked up.
	maxWaiting = 2000
	// maxAttempts is how often a change is sent before it becomes a dead letter. With the backoff below that takes
	// about three days, which is meant to cover a weekend in which the receiver is down.
	maxAttempts  = 60
	firstBackoff = 2 * time.Second
	lastBackoff  = 2 * time.Hour
	// maxFailures is how many consecutive failures pause the whole webhook, for at most lastPause. The receiver is then
	// probably down, and every further change would fail too.
	maxFailures = 3
	lastPause   = 5 * time.Minute
)

// SenderConfig says how a node delivers.
type SenderConfig struct {
	Every   time.Duration // the interval between two polls for changes
	Timeout time.Duration // of one delivery
	// Private allows addresses that are not public, and plain HTTP, for the operator's webhooks.
	Private bool
	// Concurrency is how many webhooks are served at once.
	Concurrency int
}

// DefaultSenderConfig returns the settings of a node.
func DefaultSenderConfig() SenderConfig {
	return SenderConfig{Every: time.Second, Timeout: 15 * time.Second, Concurrency: 8}
}

// Validate names the field that is wrong.
func (c SenderConfig) Validate() error {
	switch {
	case c.Every <= 0 || c.Timeout <= 0 || c.Concurrency <= 0:
		return fmt.Errorf("webhooks: Every, Timeout and Concurrency must be more than 0, are %s, %s and %d", c.Every, c.Timeout, c.Concurrency)
	default:
		return nil
	}
}

// SenderDeps are the parts that a Sender uses.
type SenderDeps struct {
	Store WebhookStore
	// Homes returns the homes whose companies this node may deliver for: its own region, and regions without a node.
	Homes func() []string
	// Owns reports whether this node delivers for the company. If two nodes both believe so, a change is delivered twice
	// with the same delivery id.
	Owns func(home, company string) bool
	// Paused reports whether background work must rest, because the node is busy with punches.
	Paused func() bool
	Log    *slog.Logger
	Meter  metric.MeterProvider
	Clock  func() time.Time
	// FakeDialer is nil outside tests.
	FakeDialer webhooks.FakeDialer
}

// Sender delivers changes to webhooks, at least once and in order for each employee.
//
// It works in rounds, in which each webhook of this node that has a backlog gets one pass. A pass retries the deliveries
// that are due, sends the next changes after the webhook's cursor NextSeq, and then saves the cursor and the failures
// together. Only changes that were not delivered are stored as a Delivery, so a healthy webhook costs one save for each
// pass, and a crash repeats what the current pass has sent. DESIGN.md has the guarantees.
type Sender struct {
	cfg       SenderConfig
	deps      SenderDeps
	http      *http.Client
	failures  rate.Sometimes
	metrics   *senderMetrics
	stop      context.CancelFunc
	loops     sync.WaitGroup
	operators *loop
	watch     *watch[WebhookState] // of the operator's webhooks
}

// NewSender makes a Sender. Start must follow.
func NewSender(cfg SenderConfig, deps SenderDeps) (*Sender, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	metrics := newSenderMetrics(deps.Meter)
	s := &Sender{
		cfg: cfg, deps: deps, http: webhooks.NewClient(cfg.Private, cfg.Timeout, workers, deps.FakeDialer),
		failures: rate.Sometimes{Interval: time.Minute}, metrics: metrics, stop: func() {},
	}
	s.watch = s.watchOperators()
	s.operators = &loop{sender: s, failure: "a webhook was not served", list: s.listOperators, slots: make(chan struct{}, cfg.Concurrency)}
	return s, nil
}

// Start begins to deliver.
func (s *Sender) Start(ctx context.Context) error {
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	s.loops.Go(func() { s.operators.run(ctx) })
	s.loops.Go(func() { s.serveOwners(ctx) })
	return nil
}

// Close stops delivering. Changes that were delivered but not yet recorded as such will be delivered again by another
// node.
func (s *Sender) Close() {
	s.stop()
	s.loops.Wait()
	s.http.CloseIdleConnections()
}

// listOperators reads the operator's webhooks for a round, and reports their backlog to the metrics.
func (s *Sender) listOperators(ctx context.Context) (own []listed, some bool) {
	var states []WebhookState
	some = s.watch.each(ctx, func(home string, w WebhookState, held bool) {
		if !s.deps.Owns(home, w.Company) {
			return
		}
		w.Home = home
		states = append(states, w)
		if held {
			return
		}
		own = append(own, listed{
			key: w.Company + "/" + w.Name, hasWork: w.Waiting > 0 || !w.Oldest.IsZero(),
			pass: func(ctx context.Context, p *pause) error { return s.pass(ctx, &w.Webhook, p, operatorsCourier{s}) },
		})
	})
	s.metrics.observe(states, s.deps.Clock())
	return own, some
}

func (s *Sender) complain(ctx context.Context, text string, err error) {
	if ctx.Err() == nil {
		s.failures.Do(func() { s.deps.Log.WarnContext(ctx, text, "error", err) })
	}
}
