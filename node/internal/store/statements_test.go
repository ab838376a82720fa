package store

import (
	"regexp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/store/statements"
)

// emptyRegion is a further region in which no company lives.
const emptyRegion = "uninhabited"

var scansEmptyRegion = regexp.MustCompile(`Scan .*on \w+_` + emptyRegion)

// acrossRegions are parts of the statements that may read any region, with the reasons.
var acrossRegions = []string{
	`ON old.crdb_region = h.moving_from`,                        // a lookup by key, which reads nothing unless the company moves
	`WHERE p.day = $1 AND p.punch_id = $2`,                      // `why` without a company
	`SELECT EXISTS (SELECT 1 FROM homes WHERE company_id = $1)`, // migrate-from must not miss a fence anywhere
	`SELECT max(p.recorded_at) FROM (SELECT`,                    // a restore has brought back all regions, and asks once how old they are
}

// TestStatementsStayAtHome plans every statement that the tests have recorded. A plan names the empty region unless the
// statement's arguments rule it out, whatever the tables hold. On CockroachDB such a statement would wait for every
// region, and fail with any of them.
func TestStatementsStayAtHome(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine == PostgreSQL { // CockroachDB would need a server there
			s = mustOwnDatabase(t, s)
			if _, err := s.AddRegion(s.ctx, emptyRegion, func(string) {}); err != nil {
				t.Fatal(err)
			}
		}
		results, err := statements.Explain(s.ctx, s.admin, s.Engine == CockroachDB, regions)
		if err != nil {
			t.Fatal(err)
		}
		used := make(map[string]bool)
		for _, r := range results {
			if r.Err != nil {
				t.Errorf("%s: %v", r.SQL, r.Err)
			}
			stray := scansEmptyRegion.MatchString(r.Plan)
			for _, part := range acrossRegions {
				if stray && strings.Contains(r.SQL, part) {
					stray, used[part] = false, true
				}
			}
			if stray {
				t.Errorf("a statement scans a region that is not the company's; use HERE:\n%s\n%s", r.SQL, r.Plan)
			}
		}
		for _, part := range acrossRegions {
			if s.Engine == PostgreSQL && !used[part] {
				t.Errorf("no statement needs the exception %q", part)
			}
		}
	})
}
