package feed

import (
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"
)

// GapKind is the kind of every change that ends a gap. A restore uses it too, because a consumer may pass a gap
// only before this kind.
const GapKind = "retention"

// Gap is the document of a change that ends a permanent gap in the numbers of a company's feed, which retention and restores
// leave. DESIGN.md gives the reasons for its rules.
type Gap struct {
	// Before is the date before which retention has deleted the changes.
	Before string `json:"before"`
	// RestoredAt is set if a restore made the gap. The changes before such a gap still exist.
	RestoredAt time.Time `json:"restored_at,omitzero"`
	// Lost lists the parts of the gap whose numbers may have been used for changes that a restore has lost.
	Lost []Numbers `json:"lost,omitempty"`
}

// Numbers is the numbers between After and Before, without these two.
type Numbers struct {
	After  int64 `json:"after"`
	Before int64 `json:"before"`
}

// gapTick is the time that one number stands for. A longer gapTick would let a busy company's numbers overtake the clock. With
// a shorter one, the sum of the numbers of 100,000 days, which a flexitime balance reads, could overflow 64 bits. Numbers
// stay far below 2^53, up to which JavaScript reads them exactly.
const gapTick = 100 * time.Microsecond

// RestoreGap returns the marker of a restore and its number, for a company whose next change would have had the number
// next. The number comes from the clock, because nothing in a backup says how many numbers were used after it.
func RestoreGap(at time.Time, next int64) (Gap, int64) {
	seq := max(next, at.UnixMicro()/gapTick.Microseconds())
	return Gap{
		Before:     "1970-01-01", // tells a consumer that knows only retention that nothing has expired
		RestoredAt: at.UTC(),
		Lost:       []Numbers{{After: next - 1, Before: seq}},
	}, seq
}

// ParseGap reads the document of a change of GapKind.
func ParseGap(document string) (Gap, error) {
	var m Gap
	if err := json.Unmarshal([]byte(document), &m); err != nil {
		return m, fmt.Errorf("read the document of a %s change: %w", GapKind, err)
	}
	return m, nil
}

// Follows reports whether a reader can go from the cursor straight to the marker, without skipping a change that exists.
func (m Gap) Follows(cursor int64) bool {
	return m.RestoredAt.IsZero() || len(m.Lost) == 0 || cursor >= m.Lost[0].After
}

// IsLost reports whether a restore has lost the change with this number.
func (m Gap) IsLost(seq int64) bool {
	return slices.ContainsFunc(m.Lost, func(s Numbers) bool { return s.After < seq && seq < s.Before })
}
