// Package readbatch lets concurrent reads of many companies share their statements, as node/internal/intake/batcher does for punches. It
// caches nothing: the rows that a caller gets come from a read that began after her call.
package readbatch

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// Batches start at once as long as there are few of them, up to burst in a row. Beyond that they are spaced, so that
	// the callers of one interval share a batch. A person does not notice the wait, because her page shows what it has
	// cached meanwhile, and a batch has a fixed cost of about five reads.
	spacing = 100 * time.Millisecond
	burst   = 5
	// atOnce batches may be running. Later callers join the next batch meanwhile, so a slow database gets larger batches
	// instead of more.
	atOnce = 2
	// patience is how long a caller waits for a batch with other companies before she reads alone. It is several times what
	// a batch takes on a busy or distant database, where reading alone would only add to the load.
	patience = time.Second
	// timeout ends a batch whose callers have all left.
	timeout = 5 * time.Second
	// rereadsAtOnce callers may be reading again alone, not counting those who began more than rereadGrace ago. Without this
	// bound, a stall of the database would release a lone read for every waiting caller. The batches would wait behind those
	// reads, and so release more of them.
	rereadsAtOnce = 2
	rereadGrace   = patience / 10
	// slowAfter is when the read of a single company is compared with the others.
	slowAfter = patience / 2
	// apartFor is how long a company that was found to be slow or failing stays out of the batches.
	apartFor = 30 * time.Second
	// mostApart companies are kept apart. When more of them fail, the database is at fault, and it needs batches to recover.
	mostApart = 8
)

// Batcher runs a Queue for reads that are costly, and that can wait a little. It spaces their batches.
//
// One company's rows can make a whole batch fail, or make it wait for an uncommitted write. The callers of such a batch
// therefore read again, each alone and within her company's share of the connections. That shows which company is at
// fault, and this company then reads alone for a while.
type Batcher[Q, R any] struct {
	read    func(context.Context, []Q) (R, error)
	tempo   tempo.Tempo
	pace    *rate.Limiter
	turns   chan struct{}
	rereads chan struct{}
	queue   Queue[Q, R]
	running routine.Group
	// Reads are numbered as they begin. succeeded is the number of the latest one to end well.
	begun, succeeded atomic.Int64

	mu    sync.Mutex // guards apart
	apart []exile    // the oldest first
}

// exile says until when a company reads alone.
type exile struct {
	company string
	until   time.Time
	failed  bool // it is there for a read that has failed, and not for a slow one
}

// New returns a Batcher that calls read for each batch. The caller must Close it.
func New[Q, R any](t tempo.Tempo, read func(context.Context, []Q) (R, error)) *Batcher[Q, R] {
	return &Batcher[Q, R]{
		read: read, tempo: t, pace: rate.NewLimiter(rate.Every(spacing), burst),
		turns: make(chan struct{}, atOnce), rereads: make(chan struct{}, rereadsAtOnce),
	}
}

// Close waits for the batches that are under way. No Read may begin after it.
func (b *Batcher[Q, R]) Close() {
	_ = b.running.Wait() // the callers of each batch have got its error
}

// Read returns the result of a batch with the query, which is about the company of fairshare.For. It does not bound the
// number of its callers, and so the size of a batch; its users must do that.
func (b *Batcher[Q, R]) Read(ctx context.Context, q Q) (result R, err error) {
	if b.isApart(fairshare.Company(ctx)) {
		result, err = b.read(ctx, []Q{q})
		if err == nil {
			b.pardon(fairshare.Company(ctx))
		}
		return result, err
	}
	shared, first := b.queue.Join(ctx, q)
	if first {
		// The batch belongs to the trace of its first caller, but not to her deadline or her company's share.
		b.running.Go(func() error {
			b.run(fairshare.For(context.WithoutCancel(ctx), ""), shared)
			return nil
		})
	}
	timer := time.NewTimer(patience)
	defer timer.Stop()
	done := shared.done
	var rereads chan struct{} // nil until the caller may read alone
	for {
		select {
		case <-done:
			if shared.err == nil || shared.company != "" {
				return shared.result, shared.err
			}
			done = nil
			rereads = b.rereads
		case <-timer.C:
			if b.queue.waitsForOthers(shared) {
				rereads = b.rereads
			}
		case rereads <- struct{}{}:
			return b.reread(ctx, q)
		case <-ctx.Done():
			return result, ctx.Err()
		}
	}
}

func (b *Batcher[Q, R]) isApart(company string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.ContainsFunc(b.apart, func(e exile) bool { return e.company == company && time.Now().Before(e.until) })
}

func (b *Batcher[Q, R]) run(ctx context.Context, next *Batch[Q, R]) {
	time.Sleep(b.tempo.Poll(b.pace.Reserve().Delay()))
	b.turns <- struct{}{}
	defer func() { <-b.turns }()
	ctx, cancel := b.tempo.WithTimeout(ctx, timeout)
	defer cancel()
	b.queue.Run(ctx, func(ctx context.Context, queries []Q) (R, error) { return b.readAndJudge(ctx, next.company, queries) })
}

// reread reads a query alone. The caller has taken a place in b.rereads.
func (b *Batcher[Q, R]) reread(ctx context.Context, q Q) (R, error) {
	release := sync.OnceFunc(func() { <-b.rereads })
	defer release()
	defer time.AfterFunc(rereadGrace, release).Stop()
	return b.readAndJudge(ctx, fairshare.Company(ctx), []Q{q})
}

// readAndJudge reads queries, and keeps their company apart if it is slow or failing. company is empty if there are several.
// A read is slow if a later one has overtaken it, because until then the whole database may be slow.
func (b *Batcher[Q, R]) readAndJudge(ctx context.Context, company string, queries []Q) (R, error) {
	number := b.begun.Add(1)
	if company != "" {
		slow := time.AfterFunc(slowAfter, func() {
			if b.succeeded.Load() > number {
				b.KeepApart(company)
			}
		})
		defer slow.Stop()
	}
	// A panic counts as a failure, so that its company is kept apart too.
	var result R
	err := routine.Safely(func() (err error) {
		result, err = b.read(ctx, queries)
		return err
	})
	switch {
	case err == nil:
		b.succeeded.Store(number)
	// A caller who has left, or who has found no free connection, proves nothing about the company's rows.
	case company != "" && !errors.Is(err, context.Canceled) && punch.CodeOf(err) != punch.Overloaded:
		b.banish(company, true)
	}
	return result, err
}

// KeepApart has a company read alone for a while.
func (b *Batcher[Q, R]) KeepApart(company string) { b.banish(company, false) }

func (b *Batcher[Q, R]) banish(company string, failed bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.apart = slices.DeleteFunc(b.apart, func(e exile) bool { return e.company == company })
	if len(b.apart) == mostApart {
		b.apart = slices.Delete(b.apart, 0, 1)
	}
	b.apart = append(b.apart, exile{company, time.Now().Add(apartFor), failed})
}

// pardon lets a company whose read has failed join the batches again, because it may only have met a failover.
func (b *Batcher[Q, R]) pardon(company string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.apart = slices.DeleteFunc(b.apart, func(e exile) bool { return e.company == company && e.failed })
}
