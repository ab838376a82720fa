package bench

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

func TestTheMillionIsMostlySmallCompanies(t *testing.T) {
	bounds := million.bounds()
	var sizes []int
	for i, next := range bounds[1:] {
		sizes = append(sizes, next-bounds[i])
	}
	slices.Sort(sizes)
	n := len(sizes)
	if n != 50_000 || bounds[n] != 1_000_000 || sizes[0] < 1 || sizes[n/2] != 11 || sizes[n-1] != 100_000 {
		t.Errorf("%d employees in %d companies of %d to %d, median %d; want %s, median 11", bounds[n], n, sizes[0], sizes[n-1], sizes[n/2], million)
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
	site := s.newSite(population{employees: 20, companies: 10, history: 2})
	defer func() {
		if err := s.closeSites(t.Context(), false); err != nil {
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
	if built, err := s.ensureCached(t.Context(), site.population); err != nil || built.Sub(site.built).Abs() > time.Second {
		t.Errorf("the population of %s was built again at %s, %v; want it from the cache", site.built, built, err)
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
