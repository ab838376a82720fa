package auth

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// addressPeriod is how often a company's addresses are read, and how long a token's match is cached.
	addressPeriod = time.Minute
	// addressPause is the least time between two reads, so that unknown accounts cannot flood the database.
	addressPause = 5 * time.Second
)

// Account is a person in the roster, with the roles assigned there. Team limits a manager.
type Account struct {
	Employee string
	Roles    []Role
	Team     string
}

// addressBook holds all e-mail addresses of one company's roster in memory. A cache by person would not do: people punch
// hours apart and at any node, so nearly every punch would miss it. The last good list stays while the database is down.
type addressBook struct {
	company string
	deps    Deps
	known   atomic.Pointer[map[string]Account] // never nil

	reading chan struct{} // a lock that honours a context; it guards the fields below
	readAt  time.Time
	failure error
}

func newAddressBook(company string, deps Deps) *addressBook {
	b := &addressBook{company: company, deps: deps, reading: make(chan struct{}, 1)}
	b.known.Store(new(map[string]Account))
	return b
}

func (b *addressBook) run(ctx context.Context) {
	for {
		if err := b.refresh(ctx); err != nil && ctx.Err() == nil {
			b.deps.Log.WarnContext(ctx, "the roster's e-mail addresses cannot be read", "company", b.company, "error", err)
		}
		if !routine.Sleep(ctx, addressPeriod) {
			return
		}
	}
}

// find returns the account of an e-mail address, or the zero Account if there is none. An unknown address may be a new
// hire's, so find first reads the roster again, at most once in addressPause.
func (b *addressBook) find(ctx context.Context, address string) (Account, error) {
	address = lowerASCII(address)
	if account, ok := (*b.known.Load())[address]; ok {
		return account, nil
	}
	if err := b.refresh(ctx); err != nil {
		return Account{}, punch.Retryable(punch.Unavailable, addressPause, "the roster cannot be read; try again", err)
	}
	return (*b.known.Load())[address], nil
}

func (b *addressBook) refresh(ctx context.Context) error {
	select {
	case b.reading <- struct{}{}:
		defer func() { <-b.reading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if b.deps.Clock().Sub(b.readAt).Abs() < addressPause {
		return b.failure
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	known, err := b.deps.Accounts(ctx, b.company)
	if errors.Is(ctx.Err(), context.Canceled) {
		return ctx.Err() // one caller's cancellation must not be cached for the others
	}
	b.readAt = b.deps.Clock()
	b.failure = err
	if err == nil {
		b.known.Store(&known)
	}
	return err
}

// lowerASCII leaves other letters alone: Unicode lowers the Kelvin sign to k, which would match someone else's address.
func lowerASCII(s string) string {
	b := []byte(s)
	for i, c := range b {
		if 'A' <= c && c <= 'Z' {
			b[i] += 'a' - 'A'
		}
	}
	return string(b)
}
