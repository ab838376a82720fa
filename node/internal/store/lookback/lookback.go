// Package lookback says how far back each poll of a queue in the database must search. It reads nothing itself.
//
// A scan of a queue also crosses the rows that have been deleted from it, which CockroachDB keeps for four hours by
// default. So most polls search only the time since the previous poll. The price is that work with an older time, such as
// that of a restored backup, waits for the next full search.
package lookback

import "time"

const (
	// overlap is how far a poll reaches back before the previous one. It covers late commits, follower reads, and work that
	// was left for a retry, whose backoff is at most a minute.
	overlap = 2 * time.Minute
	// FullEvery is how often a poll searches the whole queue.
	FullEvery = 5 * time.Minute
)

// Cursor follows the polls of one queue. The zero value begins with a full search. It is for one goroutine.
type Cursor struct {
	polled, full time.Time
}

// Next notes a poll, and returns the time from which it must search. That is the zero time for a full search.
func (c *Cursor) Next(now time.Time) time.Time {
	previous := c.polled
	c.polled = now
	if now.Sub(c.full) >= FullEvery || now.Before(previous) {
		c.full = now
		return time.Time{}
	}
	return previous.Add(-overlap)
}

// Rewind makes the next poll a full search. Call it when a poll has failed, or when older work may have arrived.
func (c *Cursor) Rewind() { *c = Cursor{} }
