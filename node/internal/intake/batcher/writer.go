package batcher

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// startWriter starts a writer if another write may be in flight. The lock is held.
func (b *Batcher) startWriter() {
	if b.writers < b.cfg.MaxWrites {
		b.began = time.Now()
		b.writers++
		b.wg.Go(b.writeLoop)
	}
}

// early returns how long the next write must still wait to keep the spacing. A full batch never waits. The lock is held.
func (b *Batcher) early() time.Duration {
	if b.queue.len() >= b.cfg.MaxBatchItems {
		return 0
	}
	return time.Until(b.began.Add(b.pace.spacing(b.queue.len(), b.cfg.MaxSpacing)))
}

// startSpaced starts a writer for items that have just arrived. If another write began only just now, it delays the
// writer, so that more items can join the batch or the first writer to finish takes them all. The lock is held.
func (b *Batcher) startSpaced() {
	if wait := b.early(); b.writers > 0 && b.writers < b.cfg.MaxWrites && wait > 0 {
		b.startWriterIn(wait)
		return
	}
	b.startWriter()
}

// startWriterIn sets the timer to start a writer after wait. Close need not wait for the timer, because a writer is
// running whenever an item is queued, and Close waits for the writers. The lock is held.
func (b *Batcher) startWriterIn(wait time.Duration) {
	due := time.Now().Add(wait)
	if !b.due.IsZero() && due.After(b.due.Add(-time.Millisecond)) { // the timer is not moved for each item
		return
	}
	b.due = due
	if b.timer != nil {
		b.timer.Reset(wait)
		return
	}
	b.timer = time.AfterFunc(wait, func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.due = time.Time{}
		if b.queue.len() > 0 {
			b.startSpaced() // another write may have begun meanwhile
		}
	})
}

// writeLoop writes batches until no item waits.
func (b *Batcher) writeLoop() {
	for {
		batch := b.next()
		if len(batch) == 0 {
			return
		}
		b.write(batch)
		pause, leave := b.afterWrite(len(batch))
		if pause > 0 {
			time.Sleep(pause)
			_, leave = b.afterWrite(0) // another write may have begun meanwhile
		}
		if leave {
			return
		}
	}
}

// afterWrite tells a writer that has written the given number of items how to keep the spacing. If other writers are
// running, it exits and leaves the queue to the timer. The last writer pauses instead, unless the batcher is closed,
// serves a single caller, or has enough items for a large write.
func (b *Batcher) afterWrite(items int) (pause time.Duration, leave bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	wait := b.early()
	switch {
	case wait <= 0:
		return 0, false
	case b.writers > 1:
		b.writers--
		if b.queue.len() > 0 {
			b.startWriterIn(wait)
		}
		return 0, true
	case b.closed, items+b.queue.len() == 1, items+b.queue.len() >= min(smallBatch, b.cfg.MaxBatchItems):
		return 0, false
	default:
		return wait, false
	}
}

// next takes the next batch from the queue, skipping entries whose callers have left. If the batch is empty, the writer is
// counted as ended under the same lock, so that a later entry starts a new writer. If entries remain in the queue, next
// starts another writer for them.
func (b *Batcher) next() []*entry {
	b.mu.Lock()
	defer b.mu.Unlock()
	var batch []*entry
	bytes := 0
	for len(batch) < b.cfg.MaxBatchItems && bytes < maxBatchBytes {
		e := b.queue.pop()
		if e == nil {
			break
		}
		// The caller has left without an answer and will retry. To write its item would only make the others wait.
		if err := e.item.Ctx.Err(); err != nil {
			b.window.remove(e)
			e.complete(punch.Outcome{Err: notConfirmed(err)})
			continue
		}
		bytes += e.item.Size()
		batch = append(batch, e)
	}
	if b.queue.len() == 0 {
		b.waitingSince = time.Time{}
	}
	switch {
	case len(batch) == 0:
		b.writers--
	default:
		b.began = time.Now()
		if b.queue.len() > 0 {
			b.startWriter()
		}
	}
	return batch
}

// maxBatchBytes bounds one statement or call: a few hundred rows with long notes, well under what the database and the
// peers take in one message.
const maxBatchBytes = 1 << 20

func (b *Batcher) write(batch []*entry) {
	ctx, cancel := context.WithDeadline(b.running, latestDeadline(batch))
	defer cancel()
	contexts := make([]context.Context, len(batch))
	items := make([]punch.Item, len(batch))
	start := b.writeStarted()
	for i, e := range batch {
		e.wait.End()
		b.metrics.wait.Record(ctx, start.Sub(e.queuedAt).Seconds(), b.metrics.attrs)
		contexts[i] = e.item.Ctx
	}
	ctx, spans := tracing.StartBatch(ctx, b.tracer, b.cfg.Spans, contexts)
	for i, e := range batch {
		items[i] = punch.Item{Ctx: spans.Item(i), Punch: e.item.Punch}
	}
	outcomes := b.callWriter(ctx, items)
	succeeded := false
	for i, e := range batch {
		succeeded = succeeded || answered(outcomes[i].Err)
		spans.EndItem(i, outcomes[i].Err, tracing.HomeRegion.String(b.cfg.Home), tracing.Replayed.Bool(outcomes[i].Receipt.Replayed))
		e.complete(outcomes[i])
	}
	spans.End(nil)
	if b.observe != nil {
		b.observe.Written(items, outcomes)
	}
	took := time.Since(start)
	b.metrics.write.Record(ctx, took.Seconds(), b.metrics.attrs)
	b.metrics.size.Record(ctx, int64(len(batch)), b.metrics.attrs)
	b.writeFinished(took, batch, succeeded)
}

// callWriter turns a panic of the writer into Unavailable for its batch. Otherwise the panic would end the process, with
// the punches of every other home in it. Devices would then send the punch that caused it to the next node, and the next.
func (b *Batcher) callWriter(ctx context.Context, items []punch.Item) (outcomes []punch.Outcome) {
	err := routine.Safely(func() error {
		if outcomes = b.writer.Write(ctx, items); len(outcomes) != len(items) {
			panic(fmt.Sprintf("%d outcomes for %d items", len(outcomes), len(items)))
		}
		return nil
	})
	if p, panicked := errors.AsType[*routine.PanicError](err); panicked {
		b.log.ErrorContext(ctx, "panic while a batch was written; its punches are answered with 503", "home", b.cfg.Home, "kind", b.cfg.Kind,
			"punches", len(items), "panic", p.Cause, "stack", p.Stack)
		return allUnconfirmed(items, fmt.Errorf("panic: %v", p.Cause))
	}
	return outcomes
}

func allUnconfirmed(items []punch.Item, cause error) []punch.Outcome {
	outcomes := make([]punch.Outcome, len(items))
	for i := range outcomes {
		outcomes[i].Err = punch.Retryable(punch.Unavailable, time.Second,
			"the punch could not be confirmed; send it again with the same id", cause)
	}
	return outcomes
}

// answered reports whether the database has answered for an item, by a receipt or by a refusal. Unavailable and
// Overloaded are no answers of the database.
func answered(err error) bool {
	code := punch.CodeOf(err)
	return code != punch.Unavailable && code != punch.Overloaded
}

func (b *Batcher) writeStarted() time.Time {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	b.breaker.writeStarted(now)
	return now
}

func (b *Batcher) writeFinished(took time.Duration, batch []*entry, succeeded bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	b.breaker.writeFinished(now, succeeded)
	for _, e := range batch {
		b.window.remove(e)
	}
	if succeeded {
		b.pace.wrote(now, took)
		b.window.answered(now, took, len(batch))
		if b.pace.write < b.cfg.MaxWait && took < b.cfg.MaxWait { // writes are quick again, so callers stay
			b.window.abandoned = time.Time{}
		}
	}
}

func (e *entry) complete(o punch.Outcome) {
	e.wait.End() // for an entry that was never written; a second End does nothing
	e.done <- o
}

// maxCallTime bounds a write whose callers have no deadline: the longest time-out that the node's configuration allows.
const maxCallTime = 2 * time.Minute

// latestDeadline bounds a write by the caller with the most time. The callers with less time have left by then.
func latestDeadline(batch []*entry) time.Time {
	latest := time.Time{}
	for _, e := range batch {
		deadline, ok := e.item.Ctx.Deadline()
		if !ok {
			deadline = time.Now().Add(maxCallTime)
		}
		latest = times.Later(deadline, latest)
	}
	return latest
}
