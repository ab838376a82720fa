// Package times has min and max for instants, which the built-in functions cannot compare. It knows no zones or dates.
package times

import "time"

// Earlier returns the earlier of two instants, and b if they are equal.
func Earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// Later returns the later of two instants, and b if they are equal.
func Later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
