package fold

import (
	"context"
	"iter"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

const (
	// smallChunk is the most entries in an ordinary transaction. It takes some tens of milliseconds, which is as long as
	// folding can delay a request. A transaction needs as many statements for one employee as for many, so smaller ones are
	// not worth their overhead.
	smallChunk = 64
	// slowBusy is the value of Deps.Busy from which a home's database counts as slow.
	slowBusy = 0.5
)

func (f *Folder) newPacer() overload.Pacer {
	return overload.Pacer{Share: f.cfg.Share, Yield: f.deps.Yield, Slow: func(home region.Name) bool {
		return f.deps.Level() >= region.NoBackground || f.deps.Busy(home) >= slowBusy
	}}
}

// rest lets requests go first after a step that ran for took, and reports whether it had to wait for them. It ends early
// when the Folder is closed, because what is still queued must then be folded at once.
func (w *worker) rest(ctx context.Context, took time.Duration) (waited bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stop := context.AfterFunc(w.f.open, cancel)
	defer stop()
	return w.f.pacer.Rest(ctx, w.home, took)
}

// isBehind reports whether the queue has not been empty for longer than its punches should wait.
func (w *worker) isBehind() bool {
	return w.queue.filledBefore(w.f.deps.Clock().Add(-2 * w.f.cfg.Linger))
}

// nextChunk returns the limit on the entries of the next transaction. A worker that falls behind although nothing makes
// it rest is limited by its round trips to a distant database, and only larger transactions help with that.
func (w *worker) nextChunk(rested bool) int {
	if w.isBehind() && !rested {
		return w.f.cfg.MaxChunk
	}
	return min(smallChunk, w.f.cfg.MaxChunk)
}

// rest lets requests go first after the work that the sweeper has done since it last rested. From degradation level 2 on,
// the sweep has no minimum and stops here.
func (s *sweeper) rest(ctx context.Context) {
	s.w.rest(ctx, time.Since(s.resumed))
	for ctx.Err() == nil && s.w.f.deps.Level() >= region.NoBackground {
		routine.Sleep(ctx, pauseInterval)
	}
	s.resumed = time.Now()
}

// paced splits touches into small transactions, and rests after each.
func (s *sweeper) paced(ctx context.Context, touches []touch, now time.Time) iter.Seq[[]touch] {
	return func(yield func([]touch) bool) {
		for part := range transactions(touches, smallChunk, now) {
			if !yield(part) {
				return
			}
			s.rest(ctx)
		}
	}
}
