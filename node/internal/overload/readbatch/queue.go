package readbatch

import (
	"context"
	"sync"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Queue coalesces reads: all queries of type Q that arrive before a batch starts share its one result of type R. Its user
// decides only when a batch starts, and in which goroutine. The zero value is ready for use.
type Queue[Q, R any] struct {
	mu   sync.Mutex   // guards next, and the fields of that batch
	next *Batch[Q, R] // the batch that callers join; nil if nobody is waiting
}

// Batch is the queries of one read, with its result.
type Batch[Q, R any] struct {
	queries []Q
	company string        // empty if there are several
	done    chan struct{} // closed when result and err are set
	result  R
	err     error
}

// Join adds a query to the next batch. The caller who is the first in a batch must see to it that Run is called once, even if
// she herself stops waiting.
func (q *Queue[Q, R]) Join(ctx context.Context, query Q) (joined *Batch[Q, R], first bool) {
	company := fairshare.Company(ctx)
	q.mu.Lock()
	defer q.mu.Unlock()
	first = q.next == nil
	if first {
		q.next = &Batch[Q, R]{company: company, done: make(chan struct{})}
	}
	if q.next.company != company {
		q.next.company = ""
	}
	q.next.queries = append(q.next.queries, query)
	return q.next, first
}

// Run reads the batch that is waiting, and later callers join a new one. A panic of read becomes the batch's error.
func (q *Queue[Q, R]) Run(ctx context.Context, read func(context.Context, []Q) (R, error)) {
	q.mu.Lock()
	running := q.next
	q.next = nil
	q.mu.Unlock()

	defer close(running.done)
	running.err = routine.Safely(func() (err error) {
		running.result, err = read(ctx, running.queries)
		return err
	})
}

// waitsForOthers reports whether another company may be the reason why a batch is not done.
func (q *Queue[Q, R]) waitsForOthers(b *Batch[Q, R]) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.next == b || b.company == ""
}

// Done returns a channel that is closed when the batch has been read. The other methods must not be called before.
func (b *Batch[Q, R]) Done() <-chan struct{} { return b.done }

// Result returns what the read has returned.
func (b *Batch[Q, R]) Result() (R, error) { return b.result, b.err }

// Shared reports whether the batch had several queries.
func (b *Batch[Q, R]) Shared() bool { return len(b.queries) > 1 }
