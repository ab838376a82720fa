package admission

import (
	"container/list"
	"time"
)

// waiter is a place in a lane.
type waiter struct {
	n     int
	since time.Time
	// turn gets 0, or the Retry-After of a refusal. It is nil for a debt, which is a turn that is charged to work that has
	// already entered.
	turn chan time.Duration

	line    *line
	arrival *list.Element // in lane.arrivals; nil for a debt
}

// lineKey names a line. Debts have a line of their own: behind a company's waiting requests they would stay unpaid for
// longer, and its forwarded punches would be refused after their entry node has done its work.
type lineKey struct {
	name  string // of a company or a source
	debts bool
}

// line holds the waiters of one company or source, the oldest first.
type line struct {
	key     lineKey
	waiters []*waiter
	place   *list.Element // in lane.turns
	since   time.Time     // when it went to the back of lane.turns
}

// lane is the queue of one class. Like a fair.Queue it serves its lines round-robin. In addition it knows how long its
// waiters have waited, and can remove the one that has waited longest, whichever line that waiter is in. The gate's lock
// guards it, and its zero value is empty.
type lane struct {
	lines    map[lineKey]*line
	turns    list.List // of *line, the next one first
	arrivals list.List // of the *waiter that can still be refused, the oldest first
	length   int
	debtors  int // lines that hold debts

	// start is the lane's virtual start time. The lane with the earliest one goes next, which is start-time fair queueing
	// (Goyal, Vin, Cheng, SIGCOMM 1996).
	start float64

	filledAt  time.Time // when the lane last ceased to be empty
	refusedAt time.Time
}

func (l *lane) push(name string, w *waiter) {
	if l.length == 0 {
		l.filledAt = w.since
	}
	l.length++

	key := lineKey{name, w.turn == nil}
	w.line = l.lines[key]
	if w.line == nil {
		if l.lines == nil {
			l.lines = make(map[lineKey]*line)
		}
		w.line = &line{key: key, since: w.since}
		w.line.place = l.turns.PushBack(w.line)
		l.lines[key] = w.line
		if key.debts {
			l.debtors++
		}
	}
	w.line.waiters = append(w.line.waiters, w)
	if w.turn != nil {
		w.arrival = l.arrivals.PushBack(w)
	}
}

// next removes the waiter whose turn it is, and sends the rest of its line to the back. The lane must not be empty.
func (l *lane) next(now time.Time) *waiter {
	first := l.first()
	l.sendBack(first, now)
	w := first.waiters[0]
	l.remove(w)
	return w
}

func (l *lane) first() *line { return l.turns.Front().Value.(*line) }

func (l *lane) sendBack(which *line, now time.Time) {
	which.since = now
	l.turns.MoveToBack(which.place)
}

// expirePlaces sends back the lines of requests that have waited longer than their limits for their turns. A company with
// a single request loses its place when that request is refused. If busy companies kept theirs, enough of them would get
// all the turns.
func (l *lane) expirePlaces(now time.Time, limit func(name string) time.Duration) {
	for l.length > 0 {
		first := l.first()
		if now.Sub(first.since) <= limit(first.key.name) || first.key.debts {
			return
		}
		l.sendBack(first, now)
	}
}

// oldest returns the request that has waited longest, or nil. It is the first of its line, because debts have lines of
// their own.
func (l *lane) oldest() *waiter {
	if l.arrivals.Len() == 0 {
		return nil
	}
	return l.arrivals.Front().Value.(*waiter)
}

// oldestOf returns the request of a name that has waited longest, or nil.
func (l *lane) oldestOf(name string) *waiter {
	own := l.lines[lineKey{name: name}]
	if own == nil {
		return nil
	}
	return own.waiters[0]
}

// remove takes out a waiter that is the first of its line. The line keeps its place.
func (l *lane) remove(w *waiter) {
	l.length--
	if w.arrival != nil {
		l.arrivals.Remove(w.arrival)
	}

	from := w.line
	from.waiters[0] = nil
	from.waiters = from.waiters[1:]
	if len(from.waiters) == 0 {
		l.turns.Remove(from.place)
		delete(l.lines, from.key)
		if from.key.debts {
			l.debtors--
		}
	}
}

// debtsAhead returns how many debts would be paid before a further one of a name. They are the name's own, and the first of
// every name. The other debts do not count, so that a flood does not use up the credit of the others.
func (l *lane) debtsAhead(name string) int {
	if own := l.lines[lineKey{name, true}]; own != nil {
		return len(own.waiters) + l.debtors
	}
	return l.debtors
}

// waitAhead returns the longest time that has been waited by those who would go before a further debt of a name.
func (l *lane) waitAhead(now time.Time, name string) time.Duration {
	if l.length == 0 {
		return 0
	}
	waited := now.Sub(l.first().since)
	if own := l.lines[lineKey{name, true}]; own != nil {
		waited = max(waited, now.Sub(own.waiters[0].since))
	}
	return waited
}

// sheds reports whether the lane has refused a request lately.
func (l *lane) sheds(now time.Time) bool { return now.Sub(l.refusedAt) < overloadedFor }
