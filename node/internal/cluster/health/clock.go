package health

import "time"

// clockReference carries the database's time forward from one comparison on the monotonic clock, which cannot be set. A jump
// of the node's clock therefore shows at once, without a statement.
type clockReference struct {
	clock     func() time.Time
	began     time.Time // only its monotonic reading is used
	database  time.Time // the database's time at began
	tolerance time.Duration
}

// beginReference reads the clock before a comparison, so that a jump during the comparison cannot be missed.
func beginReference(clock func() time.Time) *clockReference {
	r := &clockReference{clock: clock, began: time.Now()}
	r.database = clock().Round(0)
	// The goroutine may have stalled between the two readings.
	r.tolerance = time.Since(r.began)
	return r
}

// finish applies the offset that the comparison has measured, and the bound within which the clock counts as right.
func (r *clockReference) finish(offset, bound time.Duration) {
	r.database = r.database.Add(-offset)
	r.tolerance += bound
}

// isOff reports whether the clock is beyond the bound now. It reads the monotonic clock before and after the node's clock, so
// that a stall is not taken for a jump.
func (r *clockReference) isOff() bool {
	earliest := r.database.Add(time.Since(r.began) - r.tolerance)
	now := r.clock()
	latest := r.database.Add(time.Since(r.began) + r.tolerance)
	return now.Before(earliest) || now.After(latest)
}
