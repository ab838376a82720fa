package seal

import (
	"slices"
	"time"
)

const (
	// RecentFor is how long an amendment counts towards the pause before the person's next one.
	RecentFor = 24 * time.Hour
	// promptAmendments covers a day's punches after an early closing, or a manager who corrects several days.
	promptAmendments = 5
	// bytesPerHour is more than a whole day's amendments of an ordinary statement take in the database.
	bytesPerHour = 256 << 10
	longestPause = 6 * time.Hour
	// maxWaiting bounds a stored Progress. Further people are amended without a pause.
	maxWaiting = 1000
)

// Recent sums up one person's amendments of a period within RecentFor.
//
// Every amendment is a whole statement that stays in the period's file, and an employee can cause one with each punch. So
// amendments back off: the first few are sealed at once, and then the pause doubles from a minute to an hour. Large ones
// add to the pause by their size. The amendment that follows a pause has all that was changed meanwhile.
type Recent struct {
	Employee     string
	Count, Bytes int64
	Latest       time.Time
}

// Waits reports whether it is too early for another amendment.
func (r Recent) Waits(now time.Time) bool {
	pause := time.Duration(r.Bytes/bytesPerHour) * time.Hour
	if r.Count >= promptAmendments {
		pause += min(time.Minute<<min(r.Count-promptAmendments, 6), time.Hour)
	}
	return pause > 0 && now.Sub(r.Latest) < min(pause, longestPause)
}

// Backlog is a cursor with the people whom it has passed without amending their statements.
type Backlog struct {
	Cursor
	Waiting []string `json:"waiting"`
}

// Amending returns how far the amendments have come.
func (p *Progress) Amending() Backlog {
	if p.Backlog == nil {
		return Backlog{Cursor: p.Cursor}
	}
	return *p.Backlog
}

// SetAmending records how far the amendments have come.
func (p *Progress) SetAmending(b Backlog) {
	if len(b.Waiting) == 0 {
		p.Cursor = b.Cursor
		p.Backlog = nil
		return
	}
	p.Cursor = Cursor{Through: p.Through}
	p.Backlog = &b
}

// Take adds newly adjusted people to those who wait, and removes and returns up to limit people whose pause is over and
// who are not held for another reason. It also returns those for whom the backlog has no room.
func (b *Backlog) Take(adjusted, held []string, recent []Recent, now time.Time, limit int) (ready []string) {
	paused := make(map[string]bool)
	for _, r := range recent {
		paused[r.Employee] = r.Waits(now)
	}
	for _, id := range held {
		paused[id] = true
	}
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(b.Waiting, adjusted))))
	b.Waiting = nil
	for _, id := range all {
		if len(b.Waiting) < maxWaiting && (paused[id] || len(ready) >= limit) {
			b.Waiting = append(b.Waiting, id)
		} else {
			ready = append(ready, id)
		}
	}
	return ready
}
