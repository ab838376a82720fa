package notify

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"go.opentelemetry.io/otel/metric"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed/webhooks"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// InstantStore is the database as an Instant needs it.
type InstantStore interface {
	// WatchedCompanies returns the companies of a home in which someone has chosen an instant channel, except moving ones. Their
	// news covers the requests and decisions after since.
	WatchedCompanies(ctx context.Context, home string, since time.Time) ([]Watched, error)
	// Audience reads who listens in a company, and what has happened there after since.
	Audience(ctx context.Context, home, company string, since, now time.Time) (Audience, error)
	Addressees(ctx context.Context, home, company string, employees []string) (map[string]*Contact, error)
	// FoldReminded folds, in memory, the dates of some notices and the dates before them. It returns each person's days, and the
	// company's sources as the same snapshot has them.
	FoldReminded(ctx context.Context, home, company string, list []*Notice, now time.Time) (board.Company, map[string]Folded, error)
	// MarkSent records notices as sent, and returns those that nobody had marked before.
	MarkSent(ctx context.Context, company string, list []*Notice, now time.Time) ([]*Notice, error)
	// EditPushChoice changes a person's choice. session is the digest of the caller's session, if she has one.
	EditPushChoice(ctx context.Context, by access.Actor, company, employee string, edit func(c *Choice, session string)) error
	// PushSecret returns the deployment's secret for webpush.NewSigner, and makes it if there is none.
	PushSecret(ctx context.Context) (string, error)
}

// Folded is a person's days, with the corrections that they were folded from.
type Folded struct {
	Days        []attendance.Day
	Corrections []attendance.Correction
}

// Watched says whether a company needs a pass. Only changes of its members mean something.
type Watched struct {
	Company string
	News    string // changes with requests, decisions, the rota and the channels
	Days    int64  // changes with the stored days
}

// Audience is what a pass reads of a company.
type Audience struct {
	Choices map[string]Choice
	Hooks   []webhooks.Active // those that ask for notices and may be served
	Events  []*Notice
	Days    []attendance.Day   // the unfinished days of those who may be reminded
	Sent    map[[2]string]bool // by employee and Notice.Key
}

// InstantDeps are the parts that an Instant uses. Most are as in Deps.
type InstantDeps struct {
	Store InstantStore
	// HTTP must refuse private addresses, because users choose where it connects to.
	HTTP *http.Client
	// Mail is Sender.SendReminder, or nil on a node without e-mail.
	Mail    func(ctx context.Context, home, company string, to *Contact, n *Notice) error
	BaseURL string
	Homes   func() []string
	Owns    func(home, company string) bool
	Paused  func() bool
	Rest    func(ctx context.Context, home region.Name, took time.Duration) bool
	Log     *slog.Logger
	Meter   metric.MeterProvider
	Clock   func() time.Time
	Tempo   tempo.Tempo
}

const (
	// roundEvery is the pause between two rounds. Without a watched company it is idleRoundEvery.
	roundEvery     = 15 * time.Second
	idleRoundEvery = time.Minute
	// replanEvery is how often a company's days are read again while they keep changing, as they do throughout the rush.
	replanEvery = 2 * time.Minute
	// retryEvery is the pause after a failure, and while a device may still hold a punch.
	retryEvery = time.Minute
	// newsFor is how far back a round looks for requests and decisions. It outlasts a failover.
	newsFor = 10 * time.Minute
	// InstantAge is the age after which a request or a decision is no longer worth a message.
	InstantAge = time.Hour
)

// Instant sends notices by the channels that are of use only at once: push messages, a company's webhooks, and reminders by
// e-mail. It marks a notice before it sends it, so a crash or a failover may lose a message, but never repeats one.
//
// A round asks a home what has changed, and gives a pass to each company that has news or whose next reminder is due. A pass
// finds the candidates among the stored days, and folds only those from the committed punches. So the rush costs one read for
// each company every two minutes, and one fold for each reminder. The times are kept only in memory, and a node that takes a
// company over begins with a pass.
type Instant struct {
	InstantDeps
	courier  *courier
	failures rate.Sometimes
	plans    map[string]map[string]*plan // by home and company; only Run uses it

	mu     sync.Mutex // guards signer
	signer keyedSigner
}

// plan is what the latest pass over a company has seen.
type plan struct {
	Watched
	passed time.Time
	wake   time.Time // zero for never
}

// NewInstant makes an Instant.
func NewInstant(deps InstantDeps) *Instant {
	messages := tracing.NewMeter(deps.Meter, "punchclock/notify").Int64Counter("punchclock.push.messages", "{message}",
		"Push messages, notices for webhooks and e-mailed reminders, by outcome: sent, failed, gone (the subscription has ended) or dropped (too many were waiting).")
	return &Instant{
		InstantDeps: deps, courier: newCourier(messages, deps.Tempo.Limit(InstantTimeout)), failures: rate.Sometimes{Interval: time.Minute},
		plans: make(map[string]map[string]*plan),
	}
}

// Run serves the companies until the context ends.
func (s *Instant) Run(ctx context.Context) {
	defer s.HTTP.CloseIdleConnections()
	defer func() { s.warn(ctx, s.courier.wait(), "") }()
	for pause := time.Duration(0); routine.Sleep(ctx, s.Tempo.Poll(pause)); {
		pause = idleRoundEvery
		for _, home := range s.Homes() {
			s.warn(ctx, s.round(ctx, home), "")
			if len(s.plans[home]) > 0 {
				pause = roundEvery
			}
		}
	}
}

func (s *Instant) round(ctx context.Context, home string) error {
	if s.Paused() {
		return nil
	}
	listing, cancel := s.Tempo.WithTimeout(ctx, storeTimeout)
	defer cancel()
	list, err := s.Store.WatchedCompanies(listing, home, s.Clock().Add(-newsFor))
	if err != nil {
		return err
	}
	before := s.plans[home]
	s.plans[home] = make(map[string]*plan)
	due := make(chan *plan, len(list))
	for _, w := range list {
		if !s.Owns(home, w.Company) {
			continue
		}
		p := before[w.Company]
		if p == nil || p.needsPass(w, s.Clock(), s.Tempo.Poll(replanEvery)) {
			p = &plan{Watched: w, wake: s.Clock()}
			due <- p
		}
		s.plans[home][w.Company] = p
	}
	close(due)

	var workers routine.Group
	for range parallelPasses {
		workers.Go(func() error {
			for p := range due {
				s.serve(ctx, home, p)
			}
			return nil
		})
	}
	return workers.Wait()
}

func (p *plan) needsPass(w Watched, now time.Time, replan time.Duration) bool {
	woken := !p.wake.IsZero() && !now.Before(p.wake)
	return woken || w.News != p.News || (w.Days != p.Days && now.Sub(p.passed) >= replan)
}

// serve makes a pass. While the node is degraded it leaves the plan due.
func (s *Instant) serve(ctx context.Context, home string, p *plan) {
	if s.Paused() || ctx.Err() != nil {
		return
	}
	began := time.Now()
	p.passed = s.Clock()
	pass := instantPass{Instant: s, home: home, company: p.Company, now: p.passed, retry: p.passed.Add(s.Tempo.Poll(retryEvery))}
	if err := pass.run(ctx); err != nil {
		s.warn(ctx, err, p.Company)
		pass.wakeAt(pass.retry)
	}
	p.wake = pass.wake
	s.Rest(ctx, region.Name(home), time.Since(began))
}

func (s *Instant) warn(ctx context.Context, err error, company string) {
	if err != nil && ctx.Err() == nil {
		s.failures.Do(func() {
			s.Log.WarnContext(ctx, "a reminder or a push message was not sent", "company", company, "error", err)
		})
	}
}
