// Package sealing keeps companies' trees up to date in the background, streams their files, and compares them with the live
// rows. It has no SQL, and package seal defines what a seal contains.
package sealing

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/lookback"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

const (
	// pollEvery is how often a Sealer reloads its key file and looks for work. The sweep of package fold has
	// the same interval.
	pollEvery = 5 * time.Second
	duePage   = 256
	// takeOverAfter is how long a company's work may wait without progress before nodes other than its owner take it on.
	// That is needed, for example, when the owner has no key.
	takeOverAfter = 30 * time.Second
	// retryAfter is the pause after a failure. A lasting failure, such as a missing key, needs an operator anyway.
	retryAfter = time.Minute
	// turn is how long one company is worked on while others may be waiting.
	turn = 2 * time.Second
)

// Deps are what a Sealer works with.
type Deps struct {
	Store queue
	Homes func() []string
	Owns  func(home, company string) bool
	// Paused reports whether sealing must wait because the node is degraded.
	Paused func() bool
	// Rest lets requests go first after a step, as overload.Pacer.Rest does.
	Rest  func(ctx context.Context, home region.Name, took time.Duration) bool
	Log   *slog.Logger
	Meter metric.MeterProvider
	Tempo tempo.Tempo
}

// Sealer appends the entries that closings, reopenings and adjustments call for. It polls the database for companies with
// work, and serves them round-robin for one turn each. It slows down or stops while punches keep a home busy, so seals may
// be late under load.
//
// The work and its progress are stored in the database, and each step holds the company's lock, so any node with the key
// may take a step at any time. A nil *Sealer has no keys and ignores Wake.
type Sealer struct {
	deps              Deps
	keyFile, keyFault string
	keys              atomic.Pointer[seal.Keys]
	woken             chan job
	searched          map[string]lookback.Cursor // by home; only Run uses it
	entries, failures metric.Int64Counter
}

type job struct{ home, company string }

// New returns a Sealer that signs with the keys in keyFile. A file that cannot be used is logged and read again at each
// poll instead of causing an error, because it must not keep a node from taking punches.
func New(keyFile string, deps Deps) *Sealer {
	s := &Sealer{deps: deps, keyFile: keyFile, woken: make(chan job, duePage), searched: make(map[string]lookback.Cursor)}
	meter := tracing.NewMeter(deps.Meter, "punchclock/sealing")
	s.entries = meter.Int64Counter("punchclock.seals.entries", "{entry}",
		"Entries that this node has appended to companies' logs of sealed records.")
	s.failures = meter.Int64Counter("punchclock.seals.failures", "{failure}",
		"Failed attempts to seal, or to read the key file.")
	s.failures.Add(context.Background(), 0)
	s.entries.Add(context.Background(), 0)
	s.loadKeys(context.Background())
	return s
}

// loadKeys keeps the last good keys while the file is bad.
func (s *Sealer) loadKeys(ctx context.Context) {
	k, err := ReadKeys(s.keyFile)
	if err == nil && !k.Signs() {
		err = fmt.Errorf("%s has only public keys", s.keyFile)
	}
	if err == nil {
		s.keys.Store(k)
		s.keyFault = ""
		return
	}
	s.failures.Add(ctx, 1)
	if err.Error() != s.keyFault {
		s.keyFault = err.Error()
		s.deps.Log.ErrorContext(ctx, "--seal-key-file cannot be used; see RUNBOOK.md#sealingfails", "error", err)
	}
}

// Keys returns the present keys, or nil.
func (s *Sealer) Keys() *seal.Keys {
	if s == nil {
		return nil
	}
	return s.keys.Load()
}

// Wake starts on a company without waiting for the next poll. It never blocks.
func (s *Sealer) Wake(home, company string) {
	if s == nil {
		return
	}
	select {
	case s.woken <- job{home, company}:
	default:
	}
}

// Run works until ctx ends. Companies with more to do take turns.
func (s *Sealer) Run(ctx context.Context) {
	var waiting []job
	add := func(j job) {
		if !slices.Contains(waiting, j) {
			waiting = append(waiting, j)
		}
	}
	poll := time.Tick(s.deps.Tempo.Poll(pollEvery))
	ready := make(chan struct{})
	close(ready)
	for ctx.Err() == nil {
		var work chan struct{}
		if len(waiting) > 0 {
			work = ready
		}
		select {
		case <-ctx.Done():
		case j := <-s.woken:
			add(j)
		case <-poll:
			s.loadKeys(ctx)
			s.poll(ctx, add)
		case <-work:
			j := waiting[0]
			waiting = waiting[1:]
			if s.work(ctx, j) {
				add(j)
			}
		}
	}
}

func (s *Sealer) poll(ctx context.Context, add func(job)) {
	for _, home := range s.deps.Homes() {
		if !s.able() {
			continue
		}
		attempt, cancel := s.deps.Tempo.WithTimeout(ctx, pollEvery)
		cursor := s.searched[home]
		due, err := s.deps.Store.SealsDue(attempt, home, cursor.Next(time.Now()), duePage)
		cancel()
		// Work that has waited this long may be left for longer, and must stay within reach of the next poll.
		if err != nil || (len(due) > 0 && due[0].Waited > takeOverAfter) {
			cursor.Rewind()
		}
		s.searched[home] = cursor
		// Debug level is enough, because the health watcher reports a database that does not respond.
		if err != nil {
			s.deps.Log.DebugContext(ctx, "the work of sealing is unknown", "home", home, "error", err)
		}
		for _, d := range due {
			if d.Waited > takeOverAfter || s.deps.Owns(home, d.Company) {
				add(job{home, d.Company})
			}
		}
	}
}

func (s *Sealer) able() bool { return s.Keys().Signs() && !s.deps.Paused() }

// work seals for one company for one turn, and reports whether the company needs another turn. If it gives up because of
// load or an error, a later poll finds the work again.
func (s *Sealer) work(ctx context.Context, j job) bool {
	for end := time.Now().Add(turn); time.Now().Before(end); {
		if !s.able() {
			return false
		}
		began := time.Now()
		appended, more, err := s.step(ctx, j)
		if err != nil {
			s.failed(ctx, j, err)
			return false
		}
		s.entries.Add(ctx, int64(appended))
		s.deps.Rest(ctx, region.Name(j.home), time.Since(began))
		if !more {
			return false
		}
	}
	return true
}

// step appends a company's next entries. It turns a panic into an error, so that one company's rows cannot crash a node
// that takes punches.
func (s *Sealer) step(ctx context.Context, j job) (appended int, more bool, err error) {
	err = routine.Safely(func() (err error) {
		appended, more, err = s.deps.Store.SealNext(fairshare.Impatient(ctx), j.home, j.company, s.Keys())
		return err
	})
	return appended, more, err
}

func (s *Sealer) failed(ctx context.Context, j job, err error) {
	if code := punch.CodeOf(err); ctx.Err() != nil || code == punch.NotHome || fairshare.IsLocked(err) {
		return
	}
	// While the company is moving or its database is unavailable, PostponeSeals fails too. That is not a failure of
	// sealing, so it is neither counted nor logged.
	if s.deps.Store.PostponeSeals(ctx, j.home, j.company, retryAfter) == nil {
		s.failures.Add(ctx, 1)
		s.deps.Log.ErrorContext(ctx, "a closed period cannot be sealed; see RUNBOOK.md#sealingfails", "company", j.company, "error", err)
	}
}
