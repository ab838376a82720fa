package batcher

import (
	"math"
	"time"
)

// window bounds the live punches that are queued or being written. Bounding the queue alone is not enough, because writes
// in flight can hold thousands of punches, which then wait in the database.
//
// By Little's law, a home that completes r punches a second may hold r·w of them for a wait of w. For r the window uses
// the best rate of the last minutes. With the current rate it would shrink whenever the database is slow, and so lower the
// rate further. DESIGN.md has the exceptions. The batcher's lock guards the window.
type window struct {
	held       map[string]int // by company
	total      int
	crowded    time.Time // since when total is above leastWindow
	rate, best float64   // items completed per second: the current rate and the best recent one
	quickest   minimum   // of the latest writes
	left       float64   // callers per second who gave up on a slow punch
	lastLeft   time.Time
	abandoned  time.Time     // when the share of such callers last exceeded fewLeave
	last       time.Time     // when the latest successful write ended
	took       time.Duration // how long that write took
	stall      time.Duration // the longest recent time in which no write succeeded; each write fades it
}

const (
	// leastWindow is how many punches are always admitted, unless callers are giving up. It is about one statement's
	// worth, because a statement costs CockroachDB as much as 60 rows.
	leastWindow = 64
	// strictWindow replaces leastWindow when callers give up, which shows that the windows of all nodes together held more
	// than the database can write before callers time out. The window then widens by a constant factor each second for
	// strictFor, or at once when writes are quick. strictFor is five times as long as a caller waits, so that a window
	// that has become too wide is noticed early.
	strictWindow = 16
	strictFor    = 10 * time.Second
	// fewLeave is how many callers may give up for each completed punch before the window narrows. Below this share they
	// waste less work than the narrow window would refuse.
	fewLeave = 0.1
	// rateOver is the time over which the rate is smoothed. It spans several writes, even on a busy database.
	rateOver = time.Second
	// slowFor is how long all writes must be slow before the window allows a longer wait. Under mere overload, some writes
	// in such a span are still quick.
	slowFor = 5 * time.Second
	// bestOver is the time in which the best rate fades to a third: far longer than a failover, shorter than a rush.
	bestOver = 2 * time.Minute
)

func (w *window) add(e *entry) {
	if e.outbox {
		return
	}
	if w.total == leastWindow {
		w.crowded = e.queuedAt
	}
	w.total++
	w.held[e.item.Company]++
}

func (w *window) remove(e *entry) {
	if e.outbox {
		return
	}
	w.total--
	w.held[e.item.Company]--
	if w.held[e.item.Company] == 0 {
		delete(w.held, e.item.Company)
	}
}

func (w *window) answered(now time.Time, took time.Duration, items int) {
	w.quickest.add(now, took, slowFor)
	since := now.Sub(w.last)
	w.rate = w.rate*fade(since, rateOver) + float64(items)/rateOver.Seconds()
	w.best = max(w.rate, w.best*fade(since, bestOver))
	w.stall = time.Duration(float64(w.stall) * fade(since, rateOver))
	w.stall = max(w.stall, min(since, took))
	w.last = now
	w.took = took
}

// leave counts a caller who has left a slow punch.
func (w *window) leave(now time.Time) {
	w.left = w.left*fade(now.Sub(w.lastLeft), rateOver) + 1/rateOver.Seconds()
	w.lastLeft = now
	if w.left > fewLeave*w.rate*fade(now.Sub(w.last), rateOver) {
		w.abandoned = now
	}
}

func fade(since, over time.Duration) float64 { return math.Exp(-since.Seconds() / over.Seconds()) }

// full reports whether the window is full and the company has its share of it.
func (w *window) full(now time.Time, company string, wait time.Duration) bool {
	room := w.room(now, wait)
	return w.total >= room && (w.held[company]+1)*len(w.held) > room
}

func (w *window) room(now time.Time, wait time.Duration) int {
	// If no write is quick, admitting fewer punches would not speed them up, so a longer wait is allowed. Callers tolerate
	// three times the default wait.
	slow := min(2*w.quickest.get(), 3*wait)
	// While no write succeeds, as during a lease transfer, punches keep entering at the best rate and wait for writes to
	// resume.
	silent := min(now.Sub(w.last), now.Sub(w.crowded)+wait)
	// After a stall the database still has to work off those punches, so their allowance fades instead of ending at once.
	backlog := min(w.stall, 3*wait)
	wide := leastWindow + max(w.best*max(wait, silent, backlog).Seconds(), w.rate*slow.Seconds())
	switch calm := now.Sub(w.abandoned); {
	case calm < strictFor: // a window that stayed narrow would keep statements small, and so keep the database busy
		narrow := strictWindow + w.rate*wait.Seconds()
		return int(narrow * math.Pow(wide/narrow, calm.Seconds()/strictFor.Seconds()))
	case w.total <= leastWindow || now.Sub(w.crowded) < wait/2: // a burst
		return math.MaxInt
	case max(w.took, now.Sub(w.last)) < wait/3: // the database keeps up, so the best rate is only what has been offered
		return math.MaxInt
	}
	return int(wide)
}
