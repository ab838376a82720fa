package feed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/fnv"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/payroll/webhooks"
	"github.com/punchclock/punchclock/node/internal/store/optional"
)

// WebhookStore is the database as a Sender needs it. All calls concern companies of one home that are not moving.
type WebhookStore interface {
	Changes(ctx context.Context, home, company string, after int64, limit int) ([]Change, error)
	// ChangesAt returns the changes with these numbers.
	ChangesAt(ctx context.Context, home, company string, seqs []int64) ([]Change, error)
	// Webhooks returns the operator's active webhooks of a home, each with its backlog.
	Webhooks(ctx context.Context, home string) ([]WebhookState, error)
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
}

// Sender delivers changes to webhooks, at least once and in order for each employee.
//
// It works in rounds, in which each webhook of this node that has a backlog gets one pass. A pass retries the deliveries
// that are due, sends the next changes after the webhook's cursor NextSeq, and then saves the cursor and the failures
// together. Only changes that were not delivered are stored as a Delivery, so a healthy webhook costs one save for each
// pass, and a crash repeats what the current pass has sent. A round waits for all its passes, so a slow receiver delays
// the next round for the others. The webhooks that owners add have rounds of their own. DESIGN.md has the guarantees.
type Sender struct {
	cfg      SenderConfig
	deps     SenderDeps
	http     *http.Client
	failures rate.Sometimes
	metrics  *senderMetrics
	stop     context.CancelFunc
	done     chan struct{}
	pauses   map[string]*pause // by company/name; only the main loop and that webhook's pass use an entry
}

// NewSender makes a Sender. Start must follow.
func NewSender(cfg SenderConfig, deps SenderDeps) (*Sender, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	metrics, err := newSenderMetrics(deps.Meter)
	if err != nil {
		return nil, err
	}
	s := &Sender{
		cfg: cfg, deps: deps, http: newHTTPClient(cfg.Private, cfg.Timeout, nil), failures: rate.Sometimes{Interval: time.Minute},
		metrics: metrics, stop: func() {}, done: make(chan struct{}), pauses: make(map[string]*pause),
	}
	close(s.done)
	return s, nil
}

// Start begins to deliver.
func (s *Sender) Start(ctx context.Context) error {
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	if fake := webhooks.FakeDialerOf(ctx); fake != nil {
		s.http = newHTTPClient(s.cfg.Private, s.cfg.Timeout, fake)
	}
	done := make(chan struct{})
	s.done = done
	go func() {
		defer close(done)
		var owners sync.WaitGroup
		if queue, ok := s.deps.Store.(webhooks.Queue); ok {
			owners.Go(func() { s.serveOwners(ctx, queue) })
		}
		s.poll(ctx, s.round)
		owners.Wait()
	}()
	return nil
}

// poll runs rounds until ctx ends. round reports whether there is any webhook.
func (s *Sender) poll(ctx context.Context, round func(context.Context) bool) {
	for pause := s.cfg.Every; sleep(ctx, pause); {
		pause = s.cfg.Every
		if !s.deps.Paused() && !round(ctx) {
			pause = withoutWebhooks * s.cfg.Every
		}
	}
}

// Close stops delivering. Changes that were delivered but not yet recorded as such will be delivered again by another
// node.
func (s *Sender) Close() {
	s.stop()
	<-s.done
	s.http.CloseIdleConnections()
}

// withoutWebhooks multiplies the polling interval while no webhook exists. Most deployments have none, and each poll
// wakes the node and its database. In return, the first change for the first webhook may be delayed by that longer
// interval.
const withoutWebhooks = 10

// round serves the webhooks of this node that have work. It reports whether there is any webhook.
func (s *Sender) round(ctx context.Context) (some bool) {
	var own []WebhookState
	for _, home := range s.deps.Homes() {
		all, err := s.deps.Store.Webhooks(ctx, home)
		if err != nil {
			s.complain(ctx, "the webhooks of a home cannot be read", err)
			some = true // the home may have webhooks, so polling must not slow down
			continue
		}
		some = some || len(all) > 0
		for _, w := range all {
			w.Home = home
			if s.deps.Owns(home, w.Company) {
				own = append(own, w)
			}
		}
	}
	s.metrics.observe(own, s.deps.Clock())
	s.forget(own)
	var passes sync.WaitGroup
	slots := make(chan struct{}, s.cfg.Concurrency)
	for i := range own {
		if own[i].Waiting == 0 && own[i].Oldest.IsZero() {
			continue
		}
		w := &own[i].Webhook
		p := s.pauses[key(w)]
		slots <- struct{}{}
		passes.Go(func() {
			defer func() { <-slots }()
			if err := s.pass(ctx, w, p, operatorsCourier{s}); err != nil {
				s.complain(ctx, "a webhook was not served", err)
			}
		})
	}
	passes.Wait()
	return some
}

func (s *Sender) complain(ctx context.Context, text string, err error) {
	if ctx.Err() == nil {
		s.failures.Do(func() { s.deps.Log.WarnContext(ctx, text, "error", err) })
	}
}

func key(w *Webhook) string { return w.Company + "/" + w.Name }

// forget rebuilds s.pauses so that it has an entry for each webhook that this node owns, and for no other.
func (s *Sender) forget(own []WebhookState) {
	kept := make(map[string]*pause, len(own))
	for i := range own {
		k := key(&own[i].Webhook)
		if kept[k] = s.pauses[k]; kept[k] == nil {
			kept[k] = new(pause)
		}
	}
	s.pauses = kept
}

// pass delivers the due retries and the new changes of one webhook, and saves the result. Every change that it picks up
// is either delivered or stored as a Delivery, unless the webhook has not asked for its kind.
func (s *Sender) pass(ctx context.Context, w *Webhook, p *pause, via courier) error {
	if p.resting(s.deps.Clock()) {
		return nil
	}
	waiting, err := s.deps.Store.Deliveries(ctx, w.Home, w.Company, w.Name, maxWaiting)
	if err != nil {
		return err
	}
	run := &passRun{sender: s, webhook: w, pause: p, via: via, blocked: make(map[string]bool), next: w.NextSeq}
	if err := run.retry(ctx, waiting); err != nil {
		return err
	}
	if len(waiting) < maxWaiting && !run.over() {
		if err := run.takeOn(ctx); err != nil {
			return err
		}
	}
	if run.next == w.NextSeq && len(run.keep)+len(run.accepted) == 0 {
		return nil
	}
	slices.SortFunc(run.keep, func(a, b Delivery) int { return cmp.Compare(a.Seq, b.Seq) })
	// The result must be saved even if the node is stopping, or the changes that the receiver has accepted would be sent
	// again.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.cfg.Timeout)
	defer cancel()
	err = s.deps.Store.SaveDeliveries(ctx, w.Home, w, run.next, run.keep, run.accepted)
	if store, ok := s.deps.Store.(optional.WebhookDisabler[Webhook]); ok && err == nil && run.gone.Load() {
		s.deps.Log.WarnContext(ctx, "disabling a webhook whose receiver answered 410; punchclock webhook replay resumes it",
			"company", w.Company, "webhook", w.Name)
		err = store.DisableWebhook(ctx, w)
	}
	return err
}

// passRun is one pass under way.
type passRun struct {
	sender  *Sender
	webhook *Webhook
	pause   *pause
	via     courier
	gone    atomic.Bool // the receiver has answered 410

	mu       sync.Mutex      // guards the fields below while workers run
	blocked  map[string]bool // employees with an earlier change that is not delivered
	keep     []Delivery
	accepted []int64 // the stored deliveries that can be deleted
	next     int64
}

// task is a change to send. so is the state of its delivery so far, and stored says that the database has that state.
type task struct {
	change Change
	so     Delivery
	stored bool
}

// retry sends the waiting deliveries that are due. An employee's deliveries go in order, so one that is not due yet holds
// back all later ones of that employee.
func (r *passRun) retry(ctx context.Context, waiting []Delivery) error {
	now := r.sender.deps.Clock()
	var due []Delivery
	var seqs []int64
	// A delivery that is held back must block its employee's new changes, but not the earlier deliveries that are due
	// now. The employees are therefore added to r.blocked only when this function returns.
	held := make(map[string]bool)
	defer maps.Copy(r.blocked, held)
	for _, d := range waiting {
		if held[d.Employee] || d.NextAt.After(now) || len(due) == batch {
			held[d.Employee] = true
			continue
		}
		due = append(due, d)
		seqs = append(seqs, d.Seq)
	}
	if len(due) == 0 {
		return nil
	}
	if sizer, ok := r.sender.deps.Store.(optional.WebhookPages); ok {
		n, err := sizer.ChangesInPage(ctx, r.webhook.Home, r.webhook.Company, seqs)
		if err != nil {
			return err
		}
		for _, d := range due[n:] {
			held[d.Employee] = true
		}
		due = due[:n]
		seqs = seqs[:n]
	}
	changes, err := r.sender.deps.Store.ChangesAt(ctx, r.webhook.Home, r.webhook.Company, seqs)
	if err != nil {
		return err
	}
	list := make([]task, 0, len(due))
	for _, d := range due {
		i := slices.IndexFunc(changes, func(c Change) bool { return c.Seq == d.Seq })
		if i < 0 { // retention has removed it
			r.accepted = append(r.accepted, d.Seq)
			continue
		}
		list = append(list, task{changes[i], d, true})
	}
	r.deliver(ctx, list)
	return nil
}

// takeOn reads the next batch of new changes, moves the cursor past them, and delivers them.
func (r *passRun) takeOn(ctx context.Context) error {
	changes, err := r.sender.deps.Store.Changes(ctx, r.webhook.Home, r.webhook.Company, r.next-1, batch)
	if err != nil || len(changes) == 0 {
		return err
	}
	list := make([]task, len(changes))
	for i, c := range changes {
		list[i] = task{change: c, so: Delivery{Seq: c.Seq, Employee: c.Employee, State: Waiting, NextAt: r.sender.deps.Clock()}}
	}
	r.next = changes[len(changes)-1].Seq + 1
	r.deliver(ctx, list)
	return nil
}

// deliver sends the changes concurrently. It assigns them to workers by a hash of the employee, so that each employee's
// changes are sent one after another.
func (r *passRun) deliver(ctx context.Context, list []task) {
	var byWorker [workers][]task
	for _, t := range list {
		h := fnv.New32a()
		_, _ = h.Write([]byte(t.so.Employee)) // never fails
		n := h.Sum32() % workers
		byWorker[n] = append(byWorker[n], t)
	}
	var all sync.WaitGroup
	for _, tasks := range byWorker {
		if len(tasks) > 0 {
			all.Go(func() {
				for i := range tasks {
					r.one(ctx, &tasks[i])
				}
			})
		}
	}
	all.Wait()
}

func (r *passRun) one(ctx context.Context, t *task) {
	clock := r.sender.deps.Clock
	if !r.via.wants(&t.change) {
		r.finish(t)
		return
	}
	if r.isBlocked(t.so.Employee) || ctx.Err() != nil || r.gone.Load() || r.over() {
		r.block(t)
		return
	}
	err := r.via.post(ctx, r.webhook, &t.change)
	if err == nil {
		r.pause.succeeded()
		r.finish(t)
		return
	}
	// A request that was cancelled because the node is stopping does not count as a failed attempt.
	if ctx.Err() == nil {
		now := clock()
		var asked time.Duration
		if refusal, ok := errors.AsType[*statusError](err); ok {
			asked = refusal.retryAfter
			r.gone.CompareAndSwap(false, refusal.status == http.StatusGone)
		}
		r.pause.fail(now, asked)
		t.so.Attempts++
		t.so.NextAt = now.Add(max(asked, backoff(firstBackoff, lastBackoff, t.so.Attempts)))
		t.so.LastError = strings.ToValidUTF8(err.Error()[:min(len(err.Error()), 300)], "")
		if t.so.Attempts >= maxAttempts {
			t.so.State = Dead
		}
		t.stored = false // it must be stored again
	}
	r.block(t)
}

// over reports whether the pass may begin no further request.
func (r *passRun) over() bool {
	now := r.sender.deps.Clock()
	return r.pause.resting(now) || r.via.late(now)
}

// finish notes that a change needs no further attempt.
func (r *passRun) finish(t *task) {
	if t.stored {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.accepted = append(r.accepted, t.so.Seq)
	}
}

func (r *passRun) isBlocked(employee string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.blocked[employee]
}

// block keeps an undelivered change for a later pass, and holds back the later changes of its employee. A dead letter
// holds nothing back.
func (r *passRun) block(t *task) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if t.so.State != Dead {
		r.blocked[t.so.Employee] = true
	}
	if !t.stored {
		r.keep = append(r.keep, t.so)
	}
}
