package store

import (
	"encoding/json/v2"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestAReturnerHasNoAccessMeanwhileAndReadsBackWhole(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		r.imports(roster.Employees, `employee,name,active_from,active_to,email,flexitime_balance,flexitime_from
anna,Anna,2020-01-01,2020-06-30,Anna@Example.com,-2:30,2020-01-01
anna,Anna,2190-01-01,,Anna@Example.com,-2:30,2020-01-01`, 1, 1, 0, 0)
		await(t, "the end of the first employment", func() bool {
			limits, err := s.AccessLimits(s.ctx, "us-east", r.change.Company)
			ends := limits.Ends
			return err == nil && ends["anna"].Year() == 2020
		})
		page, _, err := r.db.RosterPage(s.ctx, "us-east", roster.Query{Company: r.change.Company, Kind: roster.Employees, Limit: 9}, board.Look{Fresh: true})
		text, _ := json.Marshal(page.Entries)
		for _, want := range []string{"anna@example.com", "-2:30:00", "2020-06-30T22:00:00Z/2189-12-31T23:00:00Z"} {
			if !strings.Contains(string(text), want) {
				t.Errorf("the page is %s, %v; want %s in it", text, err, want)
			}
		}
		got, err := r.importIn(time.UTC).JSON(s.ctx, roster.Employees, text)
		if err != nil || got.Unchanged != 1 {
			t.Errorf("importing the page: %s, %v, %v; want it unchanged", &got, got.Refused, err)
		}
	})
}

// BenchmarkImport reports what ten times the employees and badges cost, in companies that the table's statistics do not know.
func BenchmarkImport(b *testing.B) {
	for _, server := range databases {
		b.Run(server.Engine, func(b *testing.B) {
			s := mustOpen(b, server, server.URL("us-east"))
			seconds := func(n int) float64 {
				file, badges := []byte("Employee ID,Name,Department,Hire date,E-Mail\n"), []byte("badge,employee\n")
				for i := range n {
					file = fmt.Appendf(file, "%d,Person %[1]d,Team %d,24.12.2020,p%[1]d@example.com\n", i, i%50)
					badges = fmt.Appendf(badges, "card%d,%[1]d\n", i)
				}
				r, start := s.rosterOf(s.company("us-east")), time.Now()
				r.imports(roster.Employees, string(file), n, 0, 0, 0)
				r.imports(roster.Badges, string(badges), n, 0, 0, 0)
				return time.Since(start).Seconds()
			}
			for b.Loop() {
				small, large := seconds(10_000), seconds(100_000)
				b.ReportMetric(large, "s/100k")
				b.ReportMetric(large/small, "100k/10k")
			}
		})
	}
}
