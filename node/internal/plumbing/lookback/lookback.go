// Package lookback says how far back each poll of the database must search. It reads nothing itself.
//
// Searching a whole table is costly, and a scan of a queue also crosses the rows that have been deleted from it, which
// CockroachDB keeps for four hours by default. So most polls search only the time since the previous poll, and a little
// more. The price is that rows with an older time, such as those of a restored backup, wait for the next full search.
package lookback

import (
	"cmp"
	"math"
	"time"
)

const (
	// Overlap is how far a poll usually reaches back before the previous one. A row gets its time when its statement begins,
	// and may be committed a minute later. The overlap also covers follower reads, and work that was left for a retry, whose
	// backoff is at most a minute.
	Overlap = 2 * time.Minute
	// FullEvery is how often a poll usually searches everything.
	FullEvery = 5 * time.Minute
	// Never is the value of Cursor.FullEvery with which only the first poll searches everything.
	Never time.Duration = math.MaxInt64
)

// Cursor follows the polls of one table. It begins with a full search, and is for one goroutine.
type Cursor struct {
	// Overlap and FullEvery replace the constants of the same names, unless they are zero.
	Overlap, FullEvery time.Duration

	polled, full time.Time
	since        time.Time // where the next poll begins
}

// Poll calls search with the time from which it must search, which is the zero time for a full search. If search fails, the
// next poll covers its time too.
func (c *Cursor) Poll(now time.Time, search func(since time.Time) error) error {
	before := *c
	err := search(c.Next(now))
	if err != nil {
		*c = before
	}
	return err
}

// Next is Poll for a caller that searches later, or in several steps. It must call Rewind if the search fails.
func (c *Cursor) Next(now time.Time) (since time.Time) {
	since = c.since
	if c.polled.IsZero() || now.Before(c.polled) || now.Sub(c.full) >= cmp.Or(c.FullEvery, FullEvery) {
		c.full = now
		since = time.Time{}
	}
	c.polled = now
	c.since = now.Add(-cmp.Or(c.Overlap, Overlap))
	return since
}

// Hold makes the next poll find a row of this time again, because its work is not finished.
func (c *Cursor) Hold(at time.Time) {
	if !at.After(c.since) {
		c.since = at.Add(-time.Microsecond)
	}
}

// Rewind makes the next poll a full search, because older rows may have arrived or been missed.
func (c *Cursor) Rewind() { c.polled = time.Time{} }
