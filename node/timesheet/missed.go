package timesheet

import (
	"context"
	"math/bits"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Recorded selects the punches that were recorded in the span After < t <= Until, and whose id day lies between From and
// To. The id day is the UTC date inside a punch's id; see punch.ID.Day.
type Recorded struct {
	From, To     attendance.Date
	After, Until time.Time
}

// missedAge is how old a punch must be before the sweep checks whether it has been folded. A younger punch may still be
// waiting in the queue of its node.
const missedAge = 15 * time.Second

const (
	// missedSpan bounds the span of recording time that one query covers, because a query for the punches of a whole
	// morning would always time out. The span is longer by the number of groups, unless a query has failed or was full.
	missedSpan = 2 * time.Minute
	// missedBack is how far back the scan goes. It covers a whole rush, during which an overloaded node may have folded
	// nothing. Older punches are left to the passes over the current dates.
	missedBack = 40 * time.Minute
	// missedDatesBack is how many dates before today the scan covers. Older dates are left to the lateScan.
	missedDatesBack = 1
)

// maxMissed is the most rows that one query returns. It is a fifth of the queue, and more than a worker can fold before
// the next query.
const maxMissed = 10_000

const (
	// missedGroup is roughly the most companies that one query covers.
	missedGroup = 512
	// missedRound is roughly the longest time between two queries for the same company.
	missedRound = 4 * time.Minute
)

// missedScan finds the employees whose latest punches no node has folded, which happens when the node that committed them
// died with its queue. No index orders punches by time, so the scan has to query by company. It hashes the companies into
// groups, and normally queries one group after another with pauses in between. After the cluster's membership has
// changed, it queries all groups without those pauses, because a node may just have died.
type missedScan struct {
	groups      []group
	turn        int
	alarm, next time.Time // when the membership last changed, and when the next routine query is due
	pause       time.Time // no query of any kind runs before this time
}

type group struct {
	companies      []string
	seenFrom, seen time.Time     // the punches that were recorded between these times have been checked
	span           time.Duration // how much recording time one query covers
}

// divide assigns the companies to groups by a hash of their ids, so that a company stays in its group while others come
// and go.
func (m *missedScan) divide(companies []string) {
	n := 1 << bits.Len(uint(len(companies)/missedGroup))
	if len(m.groups) < n {
		m.groups = make([]group, n)
	}
	for i := range m.groups {
		m.groups[i].span = min(missedBack, missedSpan*time.Duration(len(m.groups)))
		m.groups[i].companies = nil
	}
	for _, c := range companies {
		g := &m.groups[weight("", c)%uint64(len(m.groups))]
		g.companies = append(g.companies, c)
	}
}

// missedStep runs at most one query of the scan. Over time it checks each punch of this node's companies once: new
// punches take priority, and otherwise it works backwards as far as missedBack.
func (s *sweeper) missedStep(ctx context.Context, now time.Time) (worked bool, err error) {
	// During a rush the queues of all nodes are long. A punch then counts as missed only when it is twice as old as the
	// oldest entry in this node's queue.
	n, waits := s.w.queue.backlog(now)
	// While this node is behind, the scan rests, because its query is expensive and would only add to the backlog.
	if n > s.w.f.cfg.MaxChunk && waits > missedAge {
		return false, nil
	}
	m := &s.missed
	until := now.Add(-max(missedAge, 2*waits))
	for i := 0; i < len(m.groups) && !now.Before(m.pause); i++ {
		m.turn = (m.turn + 1) % len(m.groups)
		g := &m.groups[m.turn]
		switch {
		case len(g.companies) == 0:
		case until.Sub(g.seen) >= missedAge && (g.seen.Before(m.alarm) || !now.Before(m.next)):
			if until.Sub(g.seen) > g.span {
				g.seenFrom = until.Add(-g.span)
				g.seen = until.Add(-g.span)
			}
			all, err := s.queueMissed(ctx, g, g.seen, until, now)
			if all {
				g.seen = until
				m.next = now.Add(min(missedAge, missedRound/time.Duration(len(m.groups))))
			}
			return true, err
		case now.Sub(g.seenFrom) < missedBack:
			from := g.seenFrom.Add(-g.span)
			all, err := s.queueMissed(ctx, g, from, g.seenFrom, now)
			if all {
				g.seenFrom = from
			}
			return true, err
		}
	}
	return false, nil
}

// queueMissed queues the employees of a group who have unfolded punches that were recorded between after and until. It
// reports whether it has seen all of them.
func (s *sweeper) queueMissed(ctx context.Context, g *group, after, until, now time.Time) (all bool, err error) {
	today := attendance.DateOf(now.UTC())
	found, err := s.queueUnfolded(ctx, g.companies, Recorded{today - missedDatesBack, today + ahead, after, until}, now)
	if all = err == nil && found < maxMissed; !all {
		g.span = missedSpan
		s.missed.pause = now.Add(s.w.f.cfg.PollEvery)
	}
	return all, err
}

// queueUnfolded queues the days of those selected punches that no fold has seen, and returns their number.
func (s *sweeper) queueUnfolded(ctx context.Context, companies []string, punches Recorded, now time.Time) (int, error) {
	missed, err := s.w.f.deps.Store.Missed(ctx, s.w.home, companies, punches, maxMissed)
	for _, d := range missed {
		s.w.queue.put(now, touch{company: d.Company, employee: d.Employee, from: d.Date, to: d.Date, sweep: true})
	}
	s.w.queue.signal()
	return len(missed), err
}
