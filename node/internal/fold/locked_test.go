package fold

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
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
		if !routine.Sleep(ctx, time.Second) {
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
		time.Sleep(25 * time.Hour) // so that the search for missed punches does not find it
		n := startNode(t, m, func(c *Config) { c.OldEvery = time.Hour })
		n.deps.Store = lockedStore{m, []string{company}, time.Now().Add(62 * time.Minute)}
		n.Start()
		defer n.close()
		time.Sleep(65 * time.Minute)
		if _, found := m.day(company, "anna", dateNow()-21); !found {
			t.Error("the old date has no day, although its company is no longer locked")
		}
	})
}

func TestAStuckCompanyIsSeenWhileOthersAreFolded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("stuck", "free")
		n := startNode(t, m, nil)
		var log strings.Builder
		n.log = slog.New(slog.NewTextHandler(&log, nil))
		n.deps.Store = lockedStore{m, []string{"stuck"}, time.Now().Add(5 * time.Minute)}
		n.Start()
		n.clockIn(m, "stuck")
		for second := range 290 {
			if second%5 == 0 {
				n.clockIn(m, "free")
			}
			time.Sleep(time.Second)
			_, age := n.waiting()
			if failures := fmt.Sprint(n.Failures()); second > 70 && (age <= time.Minute || !strings.Contains(failures, "company stuck")) {
				t.Errorf("after %d s the oldest work is %s old, and the status has %s", second, age, failures)
				break
			}
		}
		time.Sleep(30 * time.Second)
		if _, age := n.waiting(); age > 0 || len(n.Failures()) > 0 {
			t.Errorf("after the lock has ended, the oldest work is %s old, and the status has %v", age, n.Failures())
		}
		n.close()
		if lines := strings.Count(log.String(), `are stuck" company=stuck`); lines != 4 {
			t.Errorf("the log names the company %d times in less than five minutes: %s", lines, &log)
		}
	})
}
