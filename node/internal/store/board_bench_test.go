package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// BenchmarkBoard reads a board of 50,000 employees with the statistics of the day before, as in each rush.
func BenchmarkBoard(b *testing.B) {
	for _, server := range databases {
		b.Run(server.Engine, func(b *testing.B) {
			s := mustOpen(b, server, server.URL("us-east"))
			company := s.company("us-east")
			date, _ := workday()
			s.exec(s.dialect(`ALTER TABLE days SET (sql_stats_automatic_collection_enabled = false)`,
				`ALTER TABLE days_us_east SET (autovacuum_enabled = false)`))
			const people, part = 50_000, 2500
			const days = `INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version,
					punches, digest, rules, folded_at, document)
				SELECT 'us-east', $1, $4, 'e' || i::text, 1, i, CASE WHEN i % 20 = 0 THEN 'absent' ELSE 'working' END, 1, '', 1, '', '', now(),
					'{"totals":{"late_seconds":' || (i % 50 = 0)::int::text || '}}' FROM generate_series($2::int8, $3::int8) AS i`
			for i := 0; i < people; i += part {
				s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, keyed_name, name_key, team, changed_at)
					SELECT 'us-east', $1, 'e' || i::text, 'Name', 'Name', 'name', 't' || (i % 500)::text, now() FROM generate_series($2::int8, $3::int8) AS i`,
					company, i+1, i+part)
			}
			s.exec(days, company, 1, part, (date - 1).Time())
			s.exec(`ANALYZE employees`)
			s.exec(`ANALYZE days`)
			for i := 0; i < people; i += part {
				s.exec(days, company, i+1, i+part, date.Time())
			}
			var team board.Query
			team.Among.Teams = []string{"t7"}
			for name, q := range map[string]board.Query{
				"all": {}, "status": {Status: attendance.Absent}, "late": {Late: true}, "unknown": {Unknown: true}, "search": {Search: "e1"},
				"team": team,
			} {
				q.Company, q.Date, q.Limit = company, date, 100
				b.Run("page of "+name, func(b *testing.B) {
					for b.Loop() {
						if _, _, err := s.Board(s.ctx, "us-east", q, board.Look{Fresh: true}); err != nil {
							b.Fatal(err)
						}
					}
				})
			}
			for name, q := range map[string]board.Query{"all": {}, "team": team} {
				q.Company, q.Date = company, date
				b.Run("counts of "+name, func(b *testing.B) {
					for b.Loop() {
						if _, _, err := s.Counts(s.ctx, "us-east", q, board.Look{Fresh: true}); err != nil {
							b.Fatal(err)
						}
					}
				})
			}
		})
	}
}
