package timesheet

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/store/fairshare"
	"github.com/punchclock/punchclock/node/punch"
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

func TestAStoppingNodeFoldsACompanyThatWasLocked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company := ownedBy("b")
		m := newModel(company)
		n := startNode(t, m, nil)
		n.deps.Store = lockedStore{m, []string{company}, time.Now().Add(2 * time.Second)}
		n.Start()
		n.clockIn(m, company)
		time.Sleep(2500 * time.Millisecond)
		n.close()
		if _, found := m.day(company, "anna", dateNow()); !found {
			t.Error("the node stopped without folding the company")
		}
	})
}

func TestALockDoesNotCostAnOldDateItsRound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company := ownedBy("a")
		m := newModel(company)
		m.commit(company, "anna", punch.In, time.Now().AddDate(0, 0, -20))
		time.Sleep(missedBack)
		n := startNode(t, m, func(c *Config) { c.OldEvery = time.Hour })
		n.deps.Store = lockedStore{m, []string{company}, time.Now().Add(62 * time.Minute)}
		n.Start()
		defer n.close()
		time.Sleep(65 * time.Minute)
		if _, found := m.day(company, "anna", dateNow()-20); !found {
			t.Error("the old date has no day, although its company is no longer locked")
		}
	})
}
