package auth

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/punch"
)

// trustedProvider is an identity provider with its own keys, which verify no other provider's tokens.
type trustedProvider struct {
	*provider.Provider
	keys   *keyCache
	emails *addressBook // nil if a claim names the employee
}

// providerSet is the identity providers of a Verifier.
type providerSet struct {
	list    []*trustedProvider
	books   map[string]*addressBook // by company
	stop    context.CancelFunc      // nil before start
	running sync.WaitGroup
}

func newProviderSet(cfg Config, deps Deps, count func(outcome string)) (*providerSet, error) {
	s := &providerSet{books: make(map[string]*addressBook)}
	for _, p := range deps.Providers {
		t := &trustedProvider{Provider: p, keys: newKeyCache(Config{JWKS: p.Issuer, Development: cfg.Development}, deps)}
		t.keys.source.read = p.Keys
		t.keys.count = count
		if p.EmployeeClaim == "" {
			if deps.Accounts == nil {
				return nil, errors.New("tokens: a provider matches e-mail addresses, but Accounts is nil")
			}
			if s.books[p.Company] == nil {
				s.books[p.Company] = newAddressBook(p.Company, deps)
			}
			t.emails = s.books[p.Company]
		}
		s.list = append(s.list, t)
	}
	return s, nil
}

// start does not wait, because one company's provider must not keep a node from serving the others. A token that arrives
// before its keys waits for them.
func (s *providerSet) start(ctx context.Context) {
	ctx, s.stop = context.WithCancel(context.WithoutCancel(ctx))
	for _, p := range s.list {
		s.running.Go(func() {
			if err := p.keys.load(ctx); err != nil && ctx.Err() == nil {
				p.keys.log.ErrorContext(ctx, "an identity provider has no keys yet; its tokens get 503", "provider", p.ID, "error", err)
			}
			p.keys.run(ctx)
		})
	}
	for _, book := range s.books {
		s.running.Go(func() { book.run(ctx) })
	}
}

func (s *providerSet) close() {
	if s.stop != nil {
		s.stop()
		s.running.Wait()
	}
}

// of returns the provider that a token claims to come from, or nil.
func (s *providerSet) of(token string) *trustedProvider {
	if len(s.list) == 0 {
		return nil
	}
	c := provider.Peek(token)
	for _, p := range s.list {
		if p.Issued(c.Issuer, c.Audience) {
			return p
		}
	}
	return nil
}

func (p *trustedProvider) check(ctx context.Context, token string, clock func() time.Time) (verified, error) {
	var (
		c   jwt.Claims
		all claimSet
	)
	set, err := p.keys.verify(ctx, token, &c, &all)
	if err != nil && p.keys.current.Load().generation == 0 {
		err = punch.Retryable(punch.Unavailable, p.keys.source.onDemand, "the identity provider's keys cannot be fetched; try again", nil)
	}
	if err != nil {
		return verified{}, err
	}
	if !p.Issued(c.Issuer, c.Audience) {
		return verified{}, refuse("the token is from another issuer (iss)")
	}
	if err := checkRegistered(&c, jwt.Expected{Time: clock()}); err != nil {
		return verified{}, err
	}
	id, err := p.identity(ctx, all)
	if err != nil {
		return verified{}, err
	}
	expires := c.Expiry.Time().Add(leeway)
	if again := clock().Add(addressPeriod); p.emails != nil && again.Before(expires) {
		expires = again // the address may pass to someone else while the token lives
	}
	return verified{
		identity: id, expires: expires, keys: p.keys, generation: set.generation,
		issued: c.IssuedAt.Time(), person: enrol.SubjectDigest(id.Company, id.Person()),
	}, nil
}
