package store

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/region"
)

// TestLookupsShareStatements lets the first lookup begin alone. The others come during its statement.
func TestLookupsShareStatements(t *testing.T) {
	for _, c := range []struct {
		name       string
		companies  []string
		statements int
		took       time.Duration // until the last good company has its home
	}{
		{"a burst", []string{"a", "b", "c", "d"}, 2, 20 * time.Millisecond},
		{"a row that is locked", []string{"locked", "b", "c"}, 2, homeReadPatience + 10*time.Millisecond},
		{"a name that the database refuses", []string{"a", "b", "refused"}, 4, 30 * time.Millisecond},
		{"a caller that leaves", []string{"a", "leaves", "c"}, 3, 11 * time.Millisecond},
	} {
		synctest.Test(t, func(t *testing.T) {
			var mu sync.Mutex // guards statements and took
			statements, took, began := 0, time.Duration(0), time.Now()
			h := homeReads{turn: make(chan struct{}, 1), read: func(ctx context.Context, companies []string) (map[string]region.Home, error) {
				mu.Lock()
				statements++
				mu.Unlock()
				return readSlowly(ctx, companies)
			}}
			var all sync.WaitGroup
			for _, company := range c.companies {
				all.Go(func() {
					ctx, cancel := context.WithTimeout(t.Context(), map[bool]time.Duration{true: time.Millisecond, false: time.Minute}[company == "leaves"])
					defer cancel()
					homes, err := h.get(ctx, company)
					if good := len(company) == 1; good != (err == nil && homes[company].Region == region.Name(company)) {
						t.Errorf("%s: %s got %v, %v", c.name, company, homes, err)
					} else if good {
						mu.Lock()
						defer mu.Unlock()
						took = time.Since(began)
					}
				})
				synctest.Wait()
			}
			all.Wait()
			if statements != c.statements || took != c.took {
				t.Errorf("%s: %d statements in %s, want %d in %s", c.name, statements, took, c.statements, c.took)
			}
		})
	}
}

// readSlowly takes 10 ms. Each company's home has the company's name.
func readSlowly(ctx context.Context, companies []string) (map[string]region.Home, error) {
	took := 10 * time.Millisecond
	if slices.Contains(companies, "locked") {
		took = time.Hour
	}
	if !routine.Sleep(ctx, took) {
		return nil, ctx.Err()
	}
	if slices.Contains(companies, "refused") {
		return nil, errors.New("invalid byte sequence")
	}
	homes := make(map[string]region.Home)
	for _, company := range companies {
		homes[company] = region.Home{Region: region.Name(company)}
	}
	return homes, nil
}

func TestLookupsAtTheSameTimeGetTheirOwnAnswers(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		want := map[string]string{"nobody": fmt.Sprint(region.ErrUnknownCompany)}
		for _, home := range regions {
			want[s.company(home)] = home
		}
		var all sync.WaitGroup
		for range 5 {
			for company, want := range want {
				all.Go(func() {
					home, err := s.Home(s.ctx, company)
					if string(home.Region) != want && fmt.Sprint(err) != want {
						t.Errorf("%s: %q, %v; want %s", company, home.Region, err, want)
					}
				})
			}
		}
		all.Wait()
	})
}
