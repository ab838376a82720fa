package fold

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// Recorded selects the punches that were recorded in the span After < t <= Until, and whose id day lies between From and
// To. The id day is the UTC date inside a punch's id; see punch.ID.Day.
type Recorded struct {
	From, To     attendance.Date
	After, Until time.Time
}

const (
	// missedAge is how old a punch must be before a round checks whether it has been folded. A younger punch may still be
	// waiting in the queue of its node.
	missedAge = 15 * time.Second
	// missedRound is the longest that a round over all companies takes.
	missedRound = 4 * time.Minute
	// missedBack is how long a lost queue may have held a punch. It covers a whole rush, during which an overloaded node may
	// have folded nothing.
	missedBack = 40 * time.Minute
	// missedDatesBack is how many dates before today are current. Older ones get few punches, from imports and from devices
	// that were offline, but a search has to read all of their punches to find those.
	missedDatesBack = 1
)

// These bound one query.
const (
	missedCompanies = 512
	missedDates     = 7
	missedSpan      = 2 * time.Minute // of a whole home's rush; a query for a whole morning would time out
	maxMissed       = 10_000          // rows, which are a fifth of the queue
)

// missedScan finds punches that no node has folded, because the queue that held them is lost. It works through a list of
// searches. A slow round keeps adding searches for new punches of the current dates. When there is a reason to suspect a
// loss, such as a node's death, searches for all dates that the sweep maintains are added at once.
type missedScan struct {
	searches []search
	pause    time.Time // no query runs before this time

	// suspects are the companies that have no searches yet, and sought those whose searches are in the list. Each has the
	// time since which its punches may be unfolded.
	suspects, sought map[string]time.Time

	round      []search
	every      time.Duration // between two searches of the round
	next, seen time.Time     // when the round's next search is due, and up to when the round covers punches
}

// search is one query.
type search struct {
	companies []string
	Recorded
}

func newMissedScan(now time.Time) missedScan {
	return missedScan{suspects: map[string]time.Time{}, sought: map[string]time.Time{}, seen: now.Add(-missedAge), next: now.Add(missedAge)}
}

// suspect notes that a queue with a company's punches may have been lost at a time, or since.
func (m *missedScan) suspect(company string, at time.Time) {
	since := at.Add(-missedBack)
	for _, earlier := range []time.Time{m.suspects[company], m.sought[company]} {
		if !earlier.IsZero() && earlier.Before(since) {
			since = earlier
		}
	}
	m.suspects[company] = since
}

func (m *missedScan) busy() bool { return len(m.suspects)+len(m.sought) > 0 }

// seekSuspects puts the searches for the suspects first, in place of any that they still have.
func (m *missedScan) seekSuspects(now time.Time) {
	if len(m.suspects) == 0 {
		return
	}
	companies := slices.Sorted(maps.Keys(m.suspects))
	since := slices.MinFunc(slices.Collect(maps.Values(m.suspects)), time.Time.Compare)
	list := currentSearches(companies, since, now)
	today := attendance.DateOf(now.UTC())
	for to := today - missedDatesBack - 1; to >= today-fillBack; to -= missedDates {
		// No round and no pass at midnight has looked at these dates, so the search goes back for another day.
		list = appendSearches(list, companies, Recorded{to - missedDates + 1, to, since.Add(-24 * time.Hour), now})
	}
	for _, old := range m.searches {
		old.companies = slices.DeleteFunc(slices.Clone(old.companies), func(c string) bool { return !m.suspects[c].IsZero() })
		list = appendSearches(list, old.companies, old.Recorded)
	}
	m.searches = list
	maps.Copy(m.sought, m.suspects)
	clear(m.suspects)
}

// currentSearches covers the current dates. The newest punches come first, and each further span of time is twice as long.
func currentSearches(companies []string, after, until time.Time) (list []search) {
	today := attendance.DateOf(until.UTC())
	for span := missedSpan * time.Duration(1+len(companies)/missedCompanies); until.After(after); span *= 2 {
		from := until.Add(-min(span, until.Sub(after)))
		list = appendSearches(list, companies, Recorded{today - missedDatesBack, today + ahead, from, until})
		until = from
	}
	return list
}

func appendSearches(list []search, companies []string, punches Recorded) []search {
	for part := range slices.Chunk(companies, missedCompanies) {
		list = append(list, search{part, punches})
	}
	return list
}

// advanceRound adds the round's next search when it is due. A new round covers the punches that were recorded up to until.
func (s *sweeper) advanceRound(now, until time.Time) {
	m := &s.missed
	if now.Before(m.next) {
		return
	}
	if len(m.round) == 0 && until.After(m.seen) {
		owned := slices.DeleteFunc(slices.Clone(s.all), func(company string) bool { return !s.owns(company) })
		m.round = currentSearches(owned, m.seen, until)
		m.every = min(missedAge, missedRound/time.Duration(max(1, len(m.round))))
		m.seen = until
	}
	if len(m.round) > 0 {
		m.searches = append(m.searches, m.round[0])
		m.round = m.round[1:]
	}
	m.next = now.Add(m.every)
}

// missedStep runs searches for about a second. Most of them take milliseconds, and should not each wait for a page of the
// sweep's other work.
func (s *sweeper) missedStep(ctx context.Context, began time.Time) (worked bool, _ error) {
	for now := began; now.Sub(began) < time.Second; now = s.w.f.deps.Clock() {
		if searched, err := s.searchOnce(ctx, now); !searched || err != nil {
			return worked || searched, err
		}
		worked = true
		s.rest(ctx)
	}
	return worked, nil
}

// searchOnce runs at most one search, and queues the days that it finds.
func (s *sweeper) searchOnce(ctx context.Context, now time.Time) (worked bool, err error) {
	m := &s.missed
	entries, waits := s.w.queue.backlog(now)
	// While this node is behind, the scan rests, because its query is expensive and would only add to the backlog.
	if now.Before(m.pause) || entries > maxMissed || (entries > s.w.f.cfg.MaxChunk && waits > missedAge) {
		return false, nil
	}
	// During a rush the queues of all nodes are long, so a punch may be in one for as long as in this node's.
	s.advanceRound(now, now.Add(-max(missedAge, 2*waits)))
	m.seekSuspects(now)
	if len(m.searches) == 0 {
		clear(m.sought)
		return false, nil
	}
	next := m.searches[0]
	m.searches = m.searches[1:]
	missed, err := s.w.f.deps.Store.Missed(ctx, s.w.home, next.companies, next.Recorded, maxMissed)
	for _, d := range missed {
		s.w.queue.put(now, touch{company: d.Company, employee: d.Employee, from: d.Date, to: d.Date, sweep: true})
	}
	s.w.queue.signal()
	if err != nil || len(missed) == maxMissed {
		s.searchAgain(next, now)
	}
	return true, err
}

// searchAgain follows a search that has failed or was full, perhaps because it is too large, with its two halves. If that goes
// on for too long, the companies' recent days are compared instead, and their older ones are left to the audit.
func (s *sweeper) searchAgain(failed search, began time.Time) {
	m := &s.missed
	now := s.w.f.deps.Clock()
	m.pause = now.Add(max(s.w.f.cfg.PollEvery, now.Sub(began))) // so that timeouts leave the sweep time for its other work
	older := failed
	newer := failed
	switch span := failed.Until.Sub(failed.After); {
	case failed.From < failed.To:
		older.To = failed.From + (failed.To-failed.From)/2
		newer.From = older.To + 1
	case span > missedAge && now.Sub(failed.Until) < missedBack:
		older.Until = failed.After.Add(span / 2)
		newer.After = older.Until
	default:
		for _, company := range failed.companies {
			if s.owns(company) {
				s.companies[company].passAgain(now)
			}
		}
		return
	}
	m.searches = append(m.searches, newer, older)
}
