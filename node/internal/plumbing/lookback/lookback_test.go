package lookback

import (
	"io"
	"testing"
	"time"
)

func TestMostPollsBeginShortlyBeforeThePreviousOne(t *testing.T) {
	start := time.Date(2026, time.March, 2, 9, 0, 0, 0, time.UTC)
	const full = time.Hour // stands for the zero time
	var c Cursor
	for _, poll := range []struct {
		name     string
		at, want time.Duration
		rewind   bool
	}{
		{name: "the first", at: 0, want: full},
		{name: "the next", at: 5 * time.Second, want: -Overlap},
		{name: "after a pause", at: 4 * time.Minute, want: 5*time.Second - Overlap},
		{name: "when a full search is due", at: FullEvery, want: full},
		{name: "after that", at: 6 * time.Minute, want: FullEvery - Overlap},
		{name: "after a failure", at: 7 * time.Minute, want: full, rewind: true},
		{name: "after the clock was set back", at: time.Minute, want: full},
	} {
		if poll.rewind {
			c.Rewind()
		}
		want := start.Add(poll.want)
		if poll.want == full {
			want = time.Time{}
		}
		if got := c.Next(start.Add(poll.at)); !got.Equal(want) {
			t.Errorf("%s: the poll searches from %s, want %s", poll.name, got, want)
		}
	}
}

func TestAPollCoversFailedPollsAndUnfinishedRows(t *testing.T) {
	start := time.Date(2026, time.March, 2, 9, 0, 0, 0, time.UTC)
	c := Cursor{Overlap: time.Second, FullEvery: Never}
	c.Next(start)
	if err := c.Poll(start.Add(time.Hour), func(time.Time) error { return io.EOF }); err != io.EOF {
		t.Errorf("a failed search returned %v", err)
	}
	if got, want := c.Next(start.Add(2*time.Hour)), start.Add(-time.Second); !got.Equal(want) {
		t.Errorf("after a failure the poll searches from %s, want %s", got, want)
	}
	c.Hold(start)
	c.Hold(start.Add(time.Minute))
	if got, want := c.Next(start.Add(3*time.Hour)), start.Add(-time.Microsecond); !got.Equal(want) {
		t.Errorf("with unfinished rows the poll searches from %s, want %s", got, want)
	}
}
