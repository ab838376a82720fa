package fold

import (
	"slices"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

// queue holds the employees and dates of one home that are waiting for a fold. Touches for the same employee and week are
// merged into one entry, and companies are served round robin. The queue never blocks, because it is fed from the path of
// punches. When it is full, it drops the touch and remembers only the company, which the sweep then checks. It lives in
// memory, so after a crash the sweep has to find what it held.
type queue struct {
	bound    int    // the maximum number of entries
	overflow func() // counts each company that is left to the sweep

	mu        sync.Mutex // guards the fields below
	companies map[string]*line
	turns     []string  // companies with entries, the next one first
	filled    time.Time // when turns last ceased to be empty
	resting   []rest    // companies with entries that are not in turns because they were locked, the earliest first
	entries   int
	lost      map[string]struct{} // companies to sweep
	lostAll   bool                // so many companies were lost that every one is swept
	wake      chan struct{}       // wakes a worker; has a buffer of one
}

// line holds the entries of one company.
type line struct {
	byWeek map[weekKey]*entry
	since  time.Time // when the company entered the queue
}

// weekKey identifies an entry. It includes the week, so that a punch from a wrong clock and a punch of today are not
// merged into one span of fifty years.
type weekKey struct {
	employee string
	week     attendance.Date
}

// entry holds the dates of the waiting punches. These are not yet the dates of all days that the punches can change;
// touch.reach works those out.
type entry struct {
	from, to attendance.Date
	oldest   time.Time // when the first of its punches was recorded
	link     trace.SpanContext
	tries    int
	sweep    bool // only the sweep has asked for this fold
}

// maxLost bounds the memory for the companies that a full queue has dropped. Beyond it all companies are swept, which
// costs no more than sweeping so many.
const maxLost = 10_000

func newQueue(bound int, overflow func()) *queue {
	return &queue{bound: bound, overflow: overflow, companies: make(map[string]*line), lost: make(map[string]struct{}), wake: make(chan struct{}, 1)}
}

// touch is a request to fold: it says that something has changed for an employee on the dates from from to to. The cause
// can be a punch, a correction or the passing of time. The days to fold extend beyond these dates; see reach.
type touch struct {
	company, employee string
	from, to          attendance.Date
	at                time.Time // when the punch was recorded, for the lag metric; zero if no punch is waiting
	link              trace.SpanContext
	tries             int
	sweep             bool
	exact             bool // only these dates are folded, because no input has changed; such a touch is never queued
}

// signal wakes a worker.
func (q *queue) signal() {
	select {
	case q.wake <- struct{}{}:
	default: // a worker has not yet seen the last one
	}
}

// put merges a touch into the queue. It allocates only if the employee has no entry for that week yet.
func (q *queue) put(now time.Time, t touch) {
	q.mu.Lock()
	defer q.mu.Unlock()
	l := q.companies[t.company]
	key := weekKey{t.employee, weekOf(t.from)}
	if l != nil {
		if e := l.byWeek[key]; e != nil {
			e.merge(&t)
			return
		}
	}
	if q.entries >= q.bound {
		q.lose(t.company)
		return
	}
	if l == nil {
		l = &line{byWeek: make(map[weekKey]*entry), since: now}
		q.companies[t.company] = l
		q.queueUp(t.company, now)
	}
	l.byWeek[key] = &entry{from: t.from, to: t.to, oldest: t.at, link: t.link, tries: t.tries, sweep: t.sweep}
	q.entries++
}

// queueUp gives a company a turn after the others. The caller must hold q.mu.
func (q *queue) queueUp(company string, now time.Time) {
	if len(q.turns) == 0 {
		q.filled = now
	}
	q.turns = append(q.turns, company)
}

// lockedPause is how long a company that was locked stays out of the worker's transactions. Each further attempt makes
// the other companies of its transaction wait for a second.
const lockedPause = 2 * time.Second

// rest is a company that takes no turn before a time.
type rest struct {
	company string
	until   time.Time
}

// putOff returns the touches of one company to the queue, and lets the company rest for lockedPause.
func (q *queue) putOff(now time.Time, touches []touch) {
	for _, t := range touches {
		q.put(now, t)
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	company := touches[0].company
	i := slices.Index(q.turns, company)
	if i < 0 {
		return // the queue was full, or another worker has taken the company
	}
	q.turns = slices.Delete(q.turns, i, i+1)
	q.resting = append(q.resting, rest{company, now.Add(lockedPause)})
}

// weekOf numbers the seven-day blocks of dates. It rounds down, so that the blocks before 1970 have seven dates too.
func weekOf(d attendance.Date) attendance.Date {
	if d < 0 {
		return (d - 6) / 7
	}
	return d / 7
}

func (e *entry) merge(t *touch) {
	e.from = min(e.from, t.from)
	e.to = max(e.to, t.to)
	e.tries = max(e.tries, t.tries)
	e.sweep = e.sweep && t.sweep
	if e.oldest.IsZero() || (!t.at.IsZero() && t.at.Before(e.oldest)) {
		e.oldest = t.at
	}
	if !e.link.IsValid() {
		e.link = t.link
	}
}

// give leaves a company to the sweep.
func (q *queue) give(company string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.lose(company)
}

// lose marks a company for the sweep. The caller must hold q.mu.
func (q *queue) lose(company string) {
	if _, known := q.lost[company]; known || q.lostAll {
		return
	}
	q.overflow()
	if len(q.lost) >= maxLost {
		q.lostAll = true
		return
	}
	q.lost[company] = struct{}{}
}

// take removes and returns up to limit entries, provided that the queue has not been empty since due. Once it is due, it
// is emptied altogether, and the next entry lingers again. That way transactions are full, which matters because each has
// an overhead of a dozen statements. A company whose entries do not all fit goes to the back, so that a large company does
// not keep the others waiting. next is since when the remaining entries count as waiting, or zero if there are none.
func (q *queue) take(due time.Time, limit int) (touches []touch, next time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for len(q.resting) > 0 && !q.resting[0].until.After(due) {
		q.queueUp(q.resting[0].company, q.resting[0].until)
		q.resting = q.resting[1:]
	}
	for len(q.turns) > 0 && len(touches) < limit && !q.filled.After(due) {
		company := q.turns[0]
		l := q.companies[company]
		q.turns = q.turns[1:]
		for key, e := range l.byWeek {
			if len(touches) == limit {
				break
			}
			touches = append(touches, touch{
				company: company, employee: key.employee, from: e.from, to: e.to, at: e.oldest, link: e.link, tries: e.tries, sweep: e.sweep,
			})
			delete(l.byWeek, key)
			q.entries--
		}
		if len(l.byWeek) == 0 {
			delete(q.companies, company)
		} else {
			q.turns = append(q.turns, company)
		}
	}
	if len(q.turns) > 0 {
		next = q.filled
	} else if len(q.resting) > 0 {
		next = q.resting[0].until
	}
	return touches, next
}

// rewind keeps entries that were queued by a fast clock from waiting until the corrected clock has caught up.
func (q *queue) rewind(now time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.filled = times.Earlier(now, q.filled)
}

// filledBefore reports whether companies have been waiting for their turns without a break since before a time.
func (q *queue) filledBefore(t time.Time) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.turns) > 0 && q.filled.Before(t)
}

// takeLost returns the companies that were lost since the last call, and whether all must be swept.
func (q *queue) takeLost() (companies []string, all bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for c := range q.lost {
		companies = append(companies, c)
	}
	clear(q.lost)
	all = q.lostAll
	q.lostAll = false
	return companies, all
}

// length returns the number of entries, and the age of the oldest.
func (q *queue) length(now time.Time) (entries int, age time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, l := range q.companies {
		age = max(age, now.Sub(l.since))
	}
	return q.entries, age
}

// backlog is like length, but leaves out the companies that rest because they are locked. It tells whether the node is
// behind, which one lock that is never released must not suggest.
func (q *queue) backlog(now time.Time) (entries int, age time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, company := range q.turns {
		l := q.companies[company]
		entries += len(l.byWeek)
		age = max(age, now.Sub(l.since))
	}
	return entries, age
}
