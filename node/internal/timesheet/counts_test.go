package timesheet

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/day/board"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// slowDatabase takes a second for each query, and returns the number of the query as Late.
type slowDatabase struct{ queries int }

func (d *slowDatabase) Counts(ctx context.Context, _ string, _ board.Query, _ board.Look) (board.Counts, time.Duration, error) {
	select {
	case <-time.After(time.Second):
	case <-ctx.Done():
		return board.Counts{}, 0, ctx.Err()
	}
	d.queries++
	return board.Counts{Late: d.queries}, 0, nil
}

func (*slowDatabase) AtHome(_ context.Context, _ string, read func(string) error) error {
	return read("eu-west")
}

func TestSlowCountsAreKeptLongerButNotOnceExpired(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := new(slowDatabase)
		c := NewCountCache(DefaultCountCacheConfig(), CountCacheDeps{Counter: db, Homes: db, Degraded: func() bool { return false }})
		defer c.Close()
		for _, step := range []struct {
			name       string
			after, age time.Duration
			query      int
		}{
			{"the first request", 0, 0, 1},
			{"within ten times the query time", 9 * time.Second, 9 * time.Second, 1},
			{"just expired", 2 * time.Second, 0, 2},
		} {
			time.Sleep(step.after)
			counts, age, err := c.Counts(t.Context(), "eu-west", board.Query{}, board.Look{})
			if err != nil || counts.Late != step.query || age != step.age {
				t.Errorf("%s: query %d, %s old, %v; want query %d, %s old", step.name, counts.Late, age, err, step.query, step.age)
			}
		}
	})
}
