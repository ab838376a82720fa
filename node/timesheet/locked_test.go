package timesheet

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/store/fairshare"
	"github.com/punchclock/punchclock/region"
)

// lockedStore has companies whose locks a dead node holds until a time.
type lockedStore struct {
	*modelStore
	locked []string
	until  time.Time
}

func (s lockedStore) Fold(ctx context.Context, home region.Name, work []Work, known RulesVersions, do func([]Sheet) []Outcome) ([]string, error) {
	var met []string
	for _, w := range work {
		if slices.Contains(s.locked, w.Company) {
			met = append(met, w.Company)
		}
	}
	for len(met) > 0 && time.Now().Before(s.until) {
		if !wait(ctx, time.Second) {
			return nil, ctx.Err()
		}
		if fairshare.IsImpatient(ctx) {
			return nil, &fairshare.LockedError{Companies: met}
		}
	}
	return s.modelStore.Fold(ctx, home, work, known, do)
}

func TestLockedCompaniesDelayNoOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		var all []string
		for i := range 1000 {
			all = append(all, fmt.Sprint(i))
		}
		m := newModel(all...)
		locked, free := all[:300], all[300:]
		n := startNode(t, m, nil)
		n.deps.Store = lockedStore{m, locked, time.Now().Add(2 * time.Minute)}
		n.Start()
		defer n.close()
		wantDays := func(companies []string) {
			t.Helper()
			for _, c := range companies {
				if _, found := m.day(c, "anna", dateNow()); !found {
					t.Fatalf("company %s has no day", c)
				}
			}
		}

		time.Sleep(30 * time.Second)
		for _, c := range all {
			n.clockIn(m, c)
		}
		time.Sleep(10 * time.Second)
		wantDays(free)

		oldest := time.Duration(0)
		for range 80 {
			time.Sleep(time.Second)
			_, age := n.waiting()
			oldest = max(oldest, age)
		}
		if oldest < time.Minute {
			t.Errorf("the queue's age reached %s while companies were locked for 90 s, so no alert would fire", oldest)
		}
		time.Sleep(5 * time.Second)
		wantDays(locked)
	})
}
