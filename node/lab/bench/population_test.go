package bench

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

func TestEveryEmployeeBelongsToACompanyAndNoCompanyIsEmpty(t *testing.T) {
	for _, p := range []population{aMonth, fiveYears, tenCompanies, manyCompanies, aMonth.scaled(0.01)} {
		bounds := p.bounds()
		rising := slices.IsSorted(bounds) && len(slices.Compact(slices.Clone(bounds))) == len(bounds)
		if len(bounds) != p.companies+1 || bounds[0] != 0 || bounds[p.companies] != p.employees || !rising {
			t.Errorf("%s has the bounds %v", p, bounds)
		}
	}
}

func TestEverybodyButTheNoShowsComesOnce(t *testing.T) {
	came := make([]bool, 1050)
	for n := range 1045 {
		e, earlier := whoComes(n, len(came))
		if came[e] || earlier > 0 || e%noShowEvery == noShowEvery-1 {
			t.Fatalf("visit %d is by employee %d, who has come before or is a no-show", n, e)
		}
		came[e] = true
	}
}

// The seed bypasses the product, so a migration can break it unnoticed.
func TestASeededPopulationCanVisit(t *testing.T) {
	s := mustSession(t)
	if s.engine != cluster.Postgres {
		t.Skip("populations need PostgreSQL")
	}
	s.cmd.Scale, s.cmd.Cache = 1, t.TempDir()
	site := s.newSite(population{employees: 20, companies: 10, history: 2, approvals: true})
	defer func() {
		if err := s.closeSites(t.Context()); err != nil {
			t.Error(err)
		}
	}()
	if err := s.openSites(t.Context(), site); err != nil {
		t.Fatal(err)
	}
	v, err := site.visit(t.Context(), "test", site.arrivals(4, 4*time.Second))
	if err != nil || v.receipts == 0 || v.statements == 0 || v.lag == 0 {
		t.Errorf("got %s, %v; want receipts with their statements and days", &v, err)
	}
	if v.reads == 0 {
		t.Errorf("got %s; want reads that were answered", &v)
	}
	checkApprovalsCount(t, site)
	again, err := s.ensureCached(t.Context(), s.cmd.Binary, site.population)
	if err != nil || again.built.Sub(site.built).Abs() > time.Second {
		t.Errorf("the population of %s was built again at %s, %v; want it from the cache", site.built, again.built, err)
	}
}

// checkApprovalsCount expects that the past days have no time that waits, and that they would have some without the seeded approvals.
func checkApprovalsCount(t *testing.T, s *site) {
	t.Helper()
	waitingSQL := `SELECT count(*) FROM days WHERE punches = 2 AND strpos(document, 'unapproved_seconds') > 0 AND work_date < '` + s.date(0) + `'`
	var with, without int
	ctx := t.Context()
	err := errors.Join(s.query(ctx, waitingSQL, &with), s.exec(ctx, "DELETE FROM corrections"), s.foldHistory(ctx), s.query(ctx, waitingSQL, &without))
	if err != nil || with > 0 || without == 0 {
		t.Errorf("%d days have unapproved time with the approvals and %d without them, %v; want none, and then some", with, without, err)
	}
}

func TestTheShareOfWorkerChecksIsKept(t *testing.T) {
	for share, want := range map[float64]int{0: 0, 0.25: 250, 1: 1000} {
		j := visitJob{WorkerChecks: share}
		got := 0
		for n := range 1000 {
			if j.checksWorker(n) {
				got++
			}
		}
		if got != want {
			t.Errorf("with a share of %g, %d of 1000 visits check the worker; want %d", share, got, want)
		}
	}
}
