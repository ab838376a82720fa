package store

import (
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/store/bloat"
)

func TestLargeTablesAreVacuumedEarlyInEveryRegion(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("CockroachDB has no vacuum")
		}
		s = mustOwnDatabase(t, s)
		want := func(partition, options string) {
			t.Helper()
			var got []string
			s.must(s.admin.QueryRow(s.ctx, `SELECT coalesce(reloptions, '{}') FROM pg_class WHERE relname = $1`, partition).Scan(&got))
			if slices.Sort(got); strings.ReplaceAll(strings.Join(got, " "), "autovacuum_", "") != options {
				t.Errorf("%s has the storage parameters %v, want %s", partition, got, options)
			}
		}
		const tuned = "analyze_scale_factor=0.01 vacuum_insert_scale_factor=0.01 vacuum_scale_factor=0.02"
		want("days_us_east", tuned)
		want("punches_eu_west", tuned)
		want("timesheets_us_east", "")

		s.exec(`ALTER TABLE days_us_east RESET (autovacuum_analyze_scale_factor), SET (autovacuum_vacuum_scale_factor = 0.05)`)
		_, err := s.AddRegion(s.ctx, "sa-east", func(string) {})
		s.must(err)
		want("changes_sa_east", tuned)
		want("days_us_east", strings.Replace(tuned, "0.02", "0.05", 1))
	})
}

func TestANodeSeesTheDeadRowsOfATable(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		if s.Engine != PostgreSQL {
			t.Skip("CockroachDB has no vacuum")
		}
		s = mustOwnDatabase(t, s)
		s.exec(`ALTER TABLE company_documents_us_east SET (autovacuum_enabled = false)`)
		s.exec(`INSERT INTO company_documents (crdb_region, company_id, name, document)
			SELECT 'us-east', 'c', n::text, repeat('x', 100) FROM generate_series(1, 3000) AS n`)
		s.exec(`DELETE FROM company_documents WHERE name::int > 1000`)
		s.exec(`SELECT pg_stat_force_next_flush()`)
		s.exec(`ANALYZE company_documents_us_east`)

		statistics, err := s.mustOpenForBackground(NodeRole).tableStatistics(s.ctx, func(bloat.Table) bool { return true })
		s.must(err)
		i := slices.IndexFunc(statistics.Tables, func(table bloat.Table) bool { return table.Name == "company_documents_us_east" })
		if i < 0 || !statistics.Autovacuum {
			t.Fatalf("got %+v, want the partition, and autovacuum running", statistics)
		}
		got := statistics.Tables[i]
		if got.Live != 1000 || got.Rows != 1000 || got.Dead != 2000 || got.Width < 124 || got.Width > 150 || got.Bytes < 3000*124 {
			t.Errorf("got %+v, want 1000 live rows of over 100 bytes, in the room of 3000", got)
		}
	})
}
