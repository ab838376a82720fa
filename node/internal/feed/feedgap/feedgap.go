// Package feedgap describes the permanent gaps in the numbers of a company's change feed, which retention and restores
// leave. It neither reads nor writes changes. node/internal/feed/DESIGN.md gives the reasons for its rules.
package feedgap

import (
	"fmt"
	"slices"
	"time"

	"github.com/go-json-experiment/json"
)

// Kind is the kind of every change that ends a gap. A restore uses it too, because a consumer may pass a gap
// only before this kind.
const Kind = "retention"

// Marker is the document of a change that ends a gap.
type Marker struct {
	// Before is the date before which retention has deleted the changes.
	Before string `json:"before"`
	// RestoredAt is set if a restore made the gap. The changes before such a gap still exist.
	RestoredAt time.Time `json:"restored_at,omitzero"`
	// Lost lists the parts of the gap whose numbers may have been used for changes that a restore has lost.
	Lost []Span `json:"lost,omitempty"`
}

// Span is the numbers between After and Before, without these two.
type Span struct {
	After  int64 `json:"after"`
	Before int64 `json:"before"`
}

// tick is the time that one number stands for. A longer tick would let a busy company's numbers overtake the clock. With
// a shorter one, the sum of the numbers of 100,000 days, which a flexitime balance reads, could overflow 64 bits. Numbers
// stay far below 2^53, up to which JavaScript reads them exactly.
const tick = 100 * time.Microsecond

// Restore returns the marker of a restore and its number, for a company whose next change would have had the number
// next. The number comes from the clock, because nothing in a backup says how many numbers were used after it.
func Restore(at time.Time, next int64) (Marker, int64) {
	seq := max(next, at.UnixMicro()/tick.Microseconds())
	return Marker{
		Before:     "1970-01-01", // tells a consumer that knows only retention that nothing has expired
		RestoredAt: at.UTC(),
		Lost:       []Span{{After: next - 1, Before: seq}},
	}, seq
}

// Parse reads the document of a change of Kind.
func Parse(document string) (Marker, error) {
	var m Marker
	if err := json.Unmarshal([]byte(document), &m); err != nil {
		return m, fmt.Errorf("read the document of a %s change: %w", Kind, err)
	}
	return m, nil
}

// Follows reports whether a reader can go from the cursor straight to the marker, without skipping a change that exists.
func (m Marker) Follows(cursor int64) bool {
	return m.RestoredAt.IsZero() || len(m.Lost) == 0 || cursor >= m.Lost[0].After
}

// IsLost reports whether a restore has lost the change with this number.
func (m Marker) IsLost(seq int64) bool {
	return slices.ContainsFunc(m.Lost, func(s Span) bool { return s.After < seq && seq < s.Before })
}
