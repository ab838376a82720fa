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

// missedSpan bounds the punches of one look. A look at those of a whole morning would never end within its time-out. Older
// punches are left to the comparison of the present dates.
const missedSpan = 2 * time.Minute

// maxMissed bounds one answer.
const maxMissed = 2000

// findMissed queues the employees whose latest punches no node has folded: the node that committed them died with its
// queue. It looks once at each punch of the companies that this node owns.
func (s *sweeper) findMissed(ctx context.Context, companies []string, now time.Time) error {
	// In a rush all queues are long. Then twice the age of this one says that no node is going to fold the punch.
	_, waits := s.l.queue.length(now)
	until := now.Add(-max(missedAge, 2*waits))
	if until.Sub(s.seen) < missedAge {
		return nil
	}
	if until.Sub(s.seen) > missedSpan {
		s.seen = until.Add(-missedSpan)
	}
	today, all := attendance.DateOf(now.UTC()), true
	for part := range slices.Chunk(companies, companiesAtOnce) {
		missed, err := s.l.f.deps.Store.Missed(ctx, s.l.home, part, Recorded{today - 1, today + ahead, s.seen, until}, maxMissed)
		if err != nil {
			return err
		}
		for _, d := range missed {
			s.l.queue.put(now, touch{company: d.Company, employee: d.Employee, from: d.Date, to: d.Date, sweep: true})
		}
		if len(missed) > 0 {
			s.l.queue.signal()
		}
		all = all && len(missed) < maxMissed
	}
	if all {
		s.seen = until
	}
	return nil
}
