package store

import (
	"context"
	"sync"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// A memo is a map in a request's context that remembers what the request has read. It lets the handler and the store each
// ask for a value, such as the company's rules, while the database is asked only once. Nothing in a memo outlives the
// request or is shared with another request, so it needs no expiry. The price is that a request does not see what others
// change after it has read a value.

type memoKey struct{}

// WithMemo returns a context with an empty memo. A request that waits for changes must not have a memo, because it would
// keep reading the remembered values.
func WithMemo(ctx context.Context) context.Context {
	return context.WithValue(ctx, memoKey{}, new(sync.Map))
}

// memoized returns the value that the context's memo has for a key, or else calls load and remembers the result. The key
// must be comparable. Errors are not remembered. Callers share the value and must not change it.
func memoized[T any](ctx context.Context, key any, load func() (T, error)) (T, error) {
	if values, ok := ctx.Value(memoKey{}).(*sync.Map); ok {
		if value, found := values.Load(key); found {
			return value.(T), nil
		}
	}
	value, err := load()
	if err == nil {
		memoize(ctx, key, value)
	}
	return value, err
}

// memoize remembers a value that was read along with something else.
func memoize(ctx context.Context, key, value any) {
	if values, ok := ctx.Value(memoKey{}).(*sync.Map); ok {
		values.Store(key, value)
	}
}

// forgetMemo empties the memo. Every write must call it, so that the request then reads what it has written.
func forgetMemo(ctx context.Context) {
	if values, ok := ctx.Value(memoKey{}).(*sync.Map); ok {
		values.Clear()
	}
}

// These are the keys of a request's memo. Every write transaction of the request empties it.
type (
	homeKey     string // a company
	settingsKey string
	periodsKey  string
	memberKey   employeeKey
	rulesKey    struct {
		company string
		look    board.Look
	}
)

// These are the memo keys of the locks that a transaction holds, so that it takes each lock only once. Each attempt of a
// transaction has a memo of its own.
type (
	fenceKey  string
	accessKey string
)

// homeOf returns the region in which this request last found the company, or else looks it up.
func (db *DB) homeOf(ctx context.Context, company string) (region.Name, error) {
	return memoized(ctx, homeKey(company), func() (region.Name, error) {
		home, err := db.Home(ctx, company)
		return home.Region, unknownCompany(err, company)
	})
}

// withHome runs do with the home of a company, and once more if the fence says that the company has moved since.
func (db *DB) withHome(ctx context.Context, company string, do func(home region.Name) error) error {
	for again := true; ; again = false {
		home, err := db.homeOf(ctx, company)
		if err != nil {
			return err
		}
		if err = do(home); err == nil {
			memoize(ctx, homeKey(company), home)
		}
		if punch.CodeOf(err) != punch.NotHome || !again {
			return err
		}
		forgetMemo(ctx)
	}
}

func unknownCompany(err error, company string) error {
	if err == region.ErrUnknownCompany { //nolint:errorlint // Home returns it unwrapped
		return punch.Errorf(punch.UnknownCompany, "there is no company %s", company)
	}
	return err
}
