package readbatch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const readTime = 2 * time.Millisecond

var errBadRow = errors.New("a bad row")

// database answers queries that are the names of companies, and returns the time of its snapshot. A read of the company
// "locked" waits until it is given up, and one of "broken" fails.
type database struct {
	*Batcher[string, time.Time]
	reads atomic.Int64
	// Until the time back, every read fails if failing is set, and waits otherwise.
	back    time.Time
	failing bool
}

func newDatabase(t *testing.T) *database {
	db := new(database)
	db.Batcher = New(tempo.Tempo{}, func(ctx context.Context, companies []string) (time.Time, error) {
		db.reads.Add(1)
		if db.failing && time.Now().Before(db.back) {
			return time.Time{}, errBadRow
		}
		time.Sleep(time.Until(db.back))
		snapshot := time.Now()
		if slices.Contains(companies, "locked") {
			<-ctx.Done()
			return snapshot, ctx.Err()
		}
		time.Sleep(readTime)
		if slices.Contains(companies, "broken") {
			return snapshot, errBadRow
		}
		return snapshot, nil
	})
	t.Cleanup(db.Close)
	return db
}

// visit reads as a request does, and returns how long that took.
func (db *database) visit(t *testing.T, company string) (time.Duration, error) {
	ctx, cancel := context.WithTimeout(fairshare.For(t.Context(), company), 5*time.Second)
	defer cancel()
	began := time.Now()
	snapshot, err := db.Read(ctx, company)
	if err == nil && snapshot.Before(began) {
		t.Errorf("%s got rows from %s before its call", company, began.Sub(snapshot))
	}
	return time.Since(began), err
}

// rush sends a visit every millisecond, of which every hundredth is from the given company. It returns the longest time
// that the other companies' visits took.
func (db *database) rush(t *testing.T, length time.Duration, special string) time.Duration {
	waits := make([]time.Duration, length/time.Millisecond)
	var visits sync.WaitGroup
	for i := range waits {
		visits.Go(func() {
			if i%100 == 50 {
				_, _ = db.visit(t, special)
				return
			}
			var err error
			if waits[i], err = db.visit(t, fmt.Sprint("shop", i%70)); err != nil {
				t.Errorf("visit %d beside %s: %v", i, special, err)
			}
		})
		time.Sleep(time.Millisecond)
	}
	visits.Wait()
	return slices.Max(waits)
}

func TestALoneReadDoesNotWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := newDatabase(t)
		for range 20 {
			if took, err := db.visit(t, "cafe"); took != readTime || err != nil {
				t.Fatalf("a lone read took %s (%v), want %s", took, err, readTime)
			}
			time.Sleep(spacing)
		}
	})
}

func TestARushSharesItsReads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := newDatabase(t)
		longest := db.rush(t, time.Second, "cafe")
		if most := int64(time.Second/spacing) + burst + 1; db.reads.Load() > most || longest > spacing+readTime {
			t.Errorf("1,000 visits took %d reads and waited up to %s, want at most %d and %s", db.reads.Load(), longest, most, spacing+readTime)
		}
	})
}

func TestASlowOrBadCompanyIsKeptApart(t *testing.T) {
	for _, company := range []string{"locked", "broken"} {
		synctest.Test(t, func(t *testing.T) {
			db := newDatabase(t)
			if longest := db.rush(t, 8*time.Second, company); longest > 2*patience {
				t.Errorf("before %s is known, the others wait up to %s, want at most %s", company, longest, 2*patience)
			}
			if longest := db.rush(t, time.Second, company); longest > spacing+readTime {
				t.Errorf("once %s is known, the others wait up to %s, want at most %s", company, longest, spacing+readTime)
			}
			if _, err := db.visit(t, company); err == nil {
				t.Errorf("%s got no error", company)
			}
		})
	}
}

func TestAStallOfTheDatabaseDoesNotEndTheBatching(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := newDatabase(t)
		db.back = time.Now().Add(2 * time.Second)
		db.rush(t, 3*time.Second, "cafe")
		if reads := db.reads.Load(); reads > 300 {
			t.Errorf("3,000 visits took %d reads, want at most 300", reads)
		}
	})
}

func TestAnOutageDoesNotKeepEveryCompanyApart(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := newDatabase(t)
		db.failing = true
		db.back = time.Now().Add(time.Minute)
		for i := 0; time.Now().Before(db.back); i++ {
			_, _ = db.visit(t, fmt.Sprint("shop", i%70))
			time.Sleep(100 * time.Millisecond)
		}
		db.reads.Store(0)
		db.rush(t, time.Second, "cafe")
		if reads := db.reads.Load(); reads > 50 {
			t.Errorf("1,000 visits took %d reads, want at most 50", reads)
		}
	})
}

func TestAPanicOfAReadFailsOnlyItsCaller(t *testing.T) {
	b := New(tempo.Tempo{}, func(context.Context, []string) (string, error) { panic("broken") })
	defer b.Close()
	_, err := b.Read(fairshare.For(t.Context(), "cafe"), "anna")
	if _, contained := errors.AsType[*routine.PanicError](err); !contained {
		t.Errorf("got %v, want the panic as an error", err)
	}
}
