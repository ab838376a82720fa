package notify

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// Store is the database as a Sender needs it.
type Store interface {
	// SwitchMailOn switches mail on for those companies of a home in which someone has an e-mail address. Unless since is
	// zero, it looks only at companies whose roster has changed after that time.
	SwitchMailOn(ctx context.Context, home string, since, now time.Time) error
	// OpenEvents calls take for each unfinished event of a home that happened after since. It may pass an event more than
	// once.
	OpenEvents(ctx context.Context, home string, since, now time.Time, take func(Event)) error
	Profile(ctx context.Context, home, company string, look board.Look) (settings.Profile, time.Duration, error)
	// OpenNotices derives the notices of a company. Its first call switches mail on for the company.
	OpenNotices(ctx context.Context, home, company string, now time.Time) (Company, error)
	// Addressees returns the named employees and all managers.
	Addressees(ctx context.Context, home, company string, employees []string) (map[string]*Contact, error)
	// MailSecret returns Preference.Secret, which it makes on the first call.
	MailSecret(ctx context.Context, company, employee string) (string, error)
	// ClaimNotices leases those notices that are still open, and returns them with their progress.
	ClaimNotices(ctx context.Context, company string, list []*Notice, now, until time.Time) ([]*Notice, error)
	// SaveNotices stores the progress and due time of the notices. It skips those that are no longer held under the given
	// lease.
	SaveNotices(ctx context.Context, company string, list []*Notice, lease time.Time) error
	// RenewInvitations replaces the codes of invitations, and returns the new codes in the same order. All the invitations
	// must be held under the same lease.
	RenewInvitations(ctx context.Context, company string, list []*Notice) ([]Code, error)
	// MailSuspended reports whether a state of the company forbids e-mail.
	MailSuspended(ctx context.Context, company string, now time.Time) (bool, error)
	// ReserveMail excludes other reservations, calls choose with the slots taken during the last SlotAge, and stores the slots
	// that choose returns.
	ReserveMail(ctx context.Context, company string, now time.Time, choose func(taken []Slot) []Slot) error
	// ReleaseMail removes slots.
	ReleaseMail(ctx context.Context, company string, slots []Slot) error
}

// Config says how often a Sender works, and where its links lead.
type Config struct {
	Interval     time.Duration
	BaseURL      string // without a final slash
	Rate         int    // the most messages per minute from this node; zero means no limit
	CompanyLimit int    // the most messages of one class per company and hour; zero means no limit
}

// Deps are the parts that a Sender uses.
type Deps struct {
	Store Store
	Send  func(context.Context, Message) error
	// HangUp closes the connections that Send has kept. Run calls it before each pause.
	HangUp func(context.Context)
	// Homes and Owns choose this node's companies. They are hints: the lease keeps two nodes from sending one notice.
	Homes func() []string
	Owns  func(home, company string) bool
	// Paused reports whether mail must wait because the node is degraded.
	Paused func() bool
	// Rest lets requests go first after a pass, as overload.Pacer.Rest does.
	Rest func(ctx context.Context, home region.Name, took time.Duration) bool
	// Settle folds the committed punches of some employees into a date, and reports whether it has finished.
	Settle func(ctx context.Context, home, company string, date attendance.Date, employees []string) bool
	Log    *slog.Logger
	Meter  metric.MeterProvider
	Tracer trace.TracerProvider
	Clock  func() time.Time
}

const (
	// storeTimeout outlasts the failover of a database region.
	storeTimeout = 15 * time.Second
	// rateBurst is the size of the token bucket: one token for a pass, and one spare for a sign-in code.
	rateBurst = 2
)

// Sender sends the notifications of this node's companies. It sends one message at a time for each company.
type Sender struct {
	cfg      Config
	deps     Deps
	tracer   trace.Tracer
	messages metric.Int64Counter
	failures rate.Sometimes
	searched map[string]*search // by home; only Round uses it
	stuck    metric.Int64Counter
	rate     *rate.Limiter
	pacing   chan struct{} // a lock that lets one pass at a time wait for a token
	hurry    atomic.Bool   // if set, Run pauses for at most retrySoon before the next round
}

// New makes a Sender.
func New(cfg Config, deps Deps) *Sender {
	meter := tracing.NewMeter(deps.Meter, "punchclock/notify")
	messages := meter.Int64Counter("punchclock.mail.messages", "{message}",
		"Attempts to hand an e-mail to the SMTP server, by outcome: sent, rejected or failed.")
	stuck := meter.Int64Counter("punchclock.mail.stuck", "{message}",
		"How often an e-mail was put off again after it had waited an hour for the SMTP server or for a limit on sending.")
	perSecond := rate.Inf
	if cfg.Rate > 0 {
		perSecond = rate.Limit(cfg.Rate) / 60
	}
	tracer := deps.Tracer.Tracer("punchclock/notify")
	return &Sender{
		cfg: cfg, deps: deps, tracer: tracer, messages: messages, failures: rate.Sometimes{Interval: time.Minute},
		searched: make(map[string]*search), stuck: stuck, rate: rate.NewLimiter(perSecond, rateBurst), pacing: make(chan struct{}, 1),
	}
}

// Run serves the companies until the context ends.
func (s *Sender) Run(ctx context.Context) {
	s.count(ctx, "sent", 0)
	s.count(ctx, "rejected", 0)
	s.count(ctx, "failed", 0)
	s.stuck.Add(ctx, 0)
	defer s.deps.HangUp(ctx)
	for pause := time.Duration(0); routine.Sleep(ctx, pause); {
		for _, home := range s.deps.Homes() {
			s.warn(ctx, s.Round(ctx, home), "home", home)
		}
		s.deps.HangUp(ctx)
		pause = s.cfg.Interval
		if s.hurry.Swap(false) {
			pause = min(pause, retrySoon)
		}
	}
}

func (s *Sender) warn(ctx context.Context, err error, key, value string) {
	if err != nil && ctx.Err() == nil {
		s.failures.Do(func() { s.deps.Log.WarnContext(ctx, "e-mail was not sent", key, value, "error", err) })
	}
}

func (s *Sender) count(ctx context.Context, outcome string, n int64) {
	s.messages.Add(ctx, n, metric.WithAttributes(attribute.String("outcome", outcome)))
}
