package signin

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/go-webauthn/webauthn/webauthn"

	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Mail is what the Service needs from its node to send codes by e-mail.
type Mail struct {
	Send     func(context.Context, Letter) error
	Interval time.Duration // between two searches for new addresses
	Homes    func() []string
	Owns     func(home, company string) bool
	Paused   func() bool
	// Rest lets requests go first after a company's addresses have been indexed, as overload.Pacer.Rest does.
	Rest func(ctx context.Context, home region.Name, took time.Duration) bool
}

// Deps are what a Service works with.
type Deps struct {
	Store Store
	Mail  *Mail // nil turns codes by e-mail off
	Log   *slog.Logger
}

// Service implements the ways to sign in again.
type Service struct {
	Store
	deps    Deps
	party   *webauthn.WebAuthn // nil without a domain
	letters chan Letter
}

const (
	maxLetters = 512
	senders    = 4
	// indexAllEvery is how often a full search finds the addresses that polls miss, such as those of a company that has come
	// from another deployment.
	indexAllEvery = 24 * time.Hour
)

// New returns a Service. Passkeys are off if the domain is empty.
func New(party Party, deps Deps) (*Service, error) {
	s := &Service{Store: deps.Store, deps: deps, letters: make(chan Letter, maxLetters)}
	var err error
	if party.Domain != "" {
		s.party, err = party.open()
	}
	return s, err
}

// Ways says which ways to sign in a deployment offers.
type Ways struct {
	Mail          bool   `json:"mail"`
	PasskeyDomain string `json:"passkey_domain,omitempty"`
	// TakesToken says that the node accepts an Arrival. It is always true.
	TakesToken bool `json:"takes_token,omitzero"`
}

// Ways returns the ways to sign in that this node offers.
func (s *Service) Ways() Ways {
	w := Ways{Mail: s.deps.Mail != nil, TakesToken: true}
	if s.party != nil {
		w.PasskeyDomain = s.party.Config.RPID
	}
	return w
}

// unlessBegun returns the result of a sign-in whose ticket has a known code. After a refusal it looks whether the device has
// already redeemed that code, because a device repeats its request if the response is lost.
func (s *Service) unlessBegun(ctx context.Context, code string, arrival Arrival, signIn func() (Ticket, error)) (Ticket, error) {
	o, err := signIn()
	if punch.CodeOf(err) == punch.NotFound && arrival.Token != "" {
		return s.PreviewCode(ctx, code, arrival)
	}
	return o, err
}

// Run does the background work until ctx ends.
func (s *Service) Run(ctx context.Context) {
	var work sync.WaitGroup
	defer work.Wait()
	if s.deps.Mail != nil {
		work.Go(func() { s.index(ctx) })
		for range senders {
			work.Go(func() { s.sendLetters(ctx) })
		}
	}
	for routine.Sleep(ctx, ChallengeValid) {
		s.attempt(ctx, "old sign-in challenges were not removed", s.PruneChallenges)
	}
}

// index keeps the index from e-mail addresses to companies up to date, until ctx ends. A person who asks for a code names
// no company, so HoldersOf needs this index. Each node indexes the companies that it owns, at every Mail.Interval and
// unless the home is paused. A new address cannot sign in until it has been indexed.
func (s *Service) index(ctx context.Context) {
	searched := make(map[string]*lookback.Cursor)
	for awake := true; awake; awake = routine.Sleep(ctx, s.deps.Mail.Interval) {
		for _, home := range s.deps.Mail.Homes() {
			if searched[home] == nil {
				searched[home] = &lookback.Cursor{FullEvery: indexAllEvery}
			}
			if s.deps.Mail.Paused() {
				continue
			}
			s.attempt(ctx, "new addresses cannot sign in yet", func(ctx context.Context) error {
				return searched[home].Poll(time.Now(), func(since time.Time) error { return s.indexHome(ctx, home, since) })
			})
		}
	}
}

// indexHome indexes the addresses that have changed since a time. It rests between companies, so that punches go first.
func (s *Service) indexHome(ctx context.Context, home string, since time.Time) error {
	resumed := time.Now()
	return s.IndexAddresses(ctx, home, since, func(company string) bool {
		s.deps.Mail.Rest(ctx, region.Name(home), time.Since(resumed))
		for s.deps.Mail.Paused() && ctx.Err() == nil {
			routine.Sleep(ctx, time.Second)
		}
		resumed = time.Now()
		return s.deps.Mail.Owns(home, company)
	})
}

// attempt gives background work a deadline, and logs its failure.
func (s *Service) attempt(ctx context.Context, failure string, do func(context.Context) error) {
	limited, cancel := context.WithTimeout(ctx, ChallengeValid)
	defer cancel()
	err := do(limited)
	if err != nil && ctx.Err() == nil {
		s.deps.Log.WarnContext(ctx, "sign-in: background work failed", "effect", failure, "error", err)
	}
}
