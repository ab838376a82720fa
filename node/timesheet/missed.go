package timesheet

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Recorded selects the punches of some id days that were recorded in a span: After < t <= Until.
type Recorded struct {
	From, To     attendance.Date
	After, Until time.Time
}

// missedAge is how old a punch is when the sweep looks whether anyone has folded it. A younger one may still wait in the
// queue of its node.
const missedAge = 15 * time.Second

const (
	// missedSpan bounds the punches of one look. A look at those of a whole morning would never end within its time-out.
	missedSpan = 2 * time.Minute
	// missedBack is a whole rush, in which an overloaded node may have folded nothing. Older punches are left to the
	// comparison of the present dates.
	missedBack = 40 * time.Minute
)

// maxMissed bounds one answer: a fifth of the queue, and more than a worker folds until the next look.
const maxMissed = 10_000

// findMissed queues the employees whose latest punches no node has folded: the node that committed them died with its
// queue. It looks once at each punch of the companies that this node owns.
func (s *sweeper) findMissed(ctx context.Context, companies []string, now time.Time) error {
	// In a rush all queues are long. Then twice the age of this one says that no node is going to fold the punch.
	n, waits := s.w.queue.length(now)
	if n > s.w.f.cfg.MaxChunk && waits > missedAge { // a look costs the database much, and would only add to this backlog
		return nil
	}
	until := now.Add(-max(missedAge, 2*waits))
	if until.Sub(s.seen) > missedSpan { // the newest punches first, and then back from there
		s.seen = until.Add(-missedSpan)
		s.seenFrom = s.seen
	}
	switch {
	case until.Sub(s.seen) >= missedAge:
		all, err := s.queueMissed(ctx, companies, s.seen, until, now)
		if all {
			s.seen = until
		}
		return err
	case now.Sub(s.seenFrom) < missedBack:
		all, err := s.queueMissed(ctx, companies, s.seenFrom.Add(-missedSpan), s.seenFrom, now)
		if all {
			s.seenFrom = s.seenFrom.Add(-missedSpan)
		}
		return err
	default:
		return nil
	}
}

// queueMissed looks at the punches of a span of time, and reports whether it has seen all of them.
func (s *sweeper) queueMissed(ctx context.Context, companies []string, after, until, now time.Time) (all bool, err error) {
	today, all := attendance.DateOf(now.UTC()), true
	for part := range slices.Chunk(companies, companiesAtOnce) {
		missed, err := s.w.f.deps.Store.Missed(ctx, s.w.home, part, Recorded{today - 1, today + ahead, after, until}, maxMissed)
		if err != nil {
			return false, err
		}
		for _, d := range missed {
			s.w.queue.put(now, touch{company: d.Company, employee: d.Employee, from: d.Date, to: d.Date, sweep: true})
		}
		if len(missed) > 0 {
			s.w.queue.signal()
		}
		all = all && len(missed) < maxMissed
	}
	return all, nil
}
