package store

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// chain stores a company with teams of ten and sites of fifty. Everyone has four weeks of shifts, a twentieth of them at the
// next site.
func (s *testStore) chain(people int) (company string) {
	company = s.company("us-east")
	s.exec(`INSERT INTO company_documents (crdb_region, company_id, name, document) VALUES ('us-east', $1, $2, '{"rota":{"sharing":true}}')`,
		company, change.ProfileDocument)
	s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, team, site, changed_at)
		SELECT 'us-east', $1::text, 'e' || i::text, '', 't' || (i / 10)::text, 's' || (i / 50)::text, now() FROM generate_series(1, $2::int) AS i`,
		company, people)
	s.exec(`INSERT INTO shifts (crdb_region, company_id, employee_id, date, document, changed_at)
		SELECT 'us-east', $1::text, 'e' || i::text, current_date + d, '{"start":"09:00","end":"17:00"' ||
			CASE WHEN (i + d) % 20 = 0 THEN ',"site":"s' || (i / 50 + 1)::text || '"}' ELSE '}' END, now()
		FROM generate_series(1, $2::int) AS i, generate_series(0, 27) AS d`, company, people)
	s.exec(`ANALYZE employees, shifts`)
	return company
}

// BenchmarkChain shows whether an employee's rota and the board of one site cost more in a larger company.
func BenchmarkChain(b *testing.B) {
	for _, server := range databases {
		s := mustOpen(b, server, server.URL("us-east"))
		today := dateOf(time.Now())
		for _, people := range []int{200, 10_000} {
			company := s.chain(people)
			b.Run(fmt.Sprint(server.Engine, "/rota/", people), func(b *testing.B) {
				for b.Loop() {
					m, _, err := s.DB.OwnRota(s.ctx, "us-east", board.Scope{Company: company, Employee: "e75"}, today-1, time.Now())
					if err != nil || len(m.Members) != 149 {
						b.Fatalf("%d people, %v; want her site, its visitors and the site that she visits", len(m.Members), err)
					}
				}
			})
			b.Run(fmt.Sprint(server.Engine, "/site/", people), func(b *testing.B) {
				site := board.Scope{Company: company, Among: board.Selection{Site: "s1", Today: today}}
				for b.Loop() {
					if _, _, err := s.Counts(s.ctx, "us-east", board.Query{Scope: site, Date: today}, board.Look{Fresh: true}); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
