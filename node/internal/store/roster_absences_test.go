package store

import (
	"encoding/json/v2"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

const absenceHeader = "employee,date,kind,part,remove\n"

func (r *rosterOf) wantAbsences(want string) {
	r.tb.Helper()
	list, err := queryStrings(r.ctx, r.admin, `SELECT part || '=' || kind FROM absences WHERE company_id = $1 ORDER BY 1`, r.change.Company)
	if got := strings.Join(list, " "); err != nil || got != want {
		r.tb.Fatalf("stored absences: %q, %v; want %q", got, err, want)
	}
}

func TestRosterKeepsTwoAbsencesOfADate(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		r.imports(roster.Employees, "employee,name\nanna,Anna\n", 1, 0, 0, 0)
		// Release 81c5b43 stored either half under the empty id.
		s.exec(`INSERT INTO absences (crdb_region, company_id, employee_id, date, absence_id, kind, part, changed_at)
			VALUES ('us-east', $1, 'anna', '2026-06-01', '', 'sick', 'second_half', now())`, r.change.Company)
		const both = absenceHeader + "anna,2026-06-01,leave,first_half,\nanna,2026-06-01,sick,second_half,\n"
		r.imports(roster.Absences, both, 1, 0, 1, 0)
		r.imports(roster.Absences, both+"anna,2026-06-01,travel,full,\n", 0, 0, 2, 1)
		r.wantAbsences("first_half=leave second_half=sick")

		page, _, err := r.db.RosterPage(s.ctx, "us-east", roster.Query{Company: r.change.Company, Kind: roster.Absences, Limit: 9}, board.Look{Fresh: true})
		text, _ := json.Marshal(page.Entries)
		if err != nil || strings.Count(string(text), `"id":""`) != 2 {
			t.Errorf("the page is %s, %v; want two entries without an id", text, err)
		}

		r.imports(roster.Absences, absenceHeader+"anna,2026-06-01,sick,,yes\n", 0, 1, 0, 0)
		r.imports(roster.Absences, absenceHeader+"anna,2026-06-01,sick,,yes\n", 0, 0, 1, 0)
		r.wantAbsences("first_half=leave")
		got := r.imports(roster.Absences, absenceHeader+"anna,2026-06-01,sick,full,\n", 0, 1, 0, 0)
		if text := fmt.Sprint(got.Findings.Notes); !strings.Contains(text, `replaces "leave" (first_half)`) {
			t.Errorf("%s, want a note that names the replaced absence", text)
		}
	})
}

func TestRosterAbsenceChangesOnlyWhatItOverlaps(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r, random := s.rosterOf(s.company("us-east")), rand.New(rand.NewPCG(1, 2))
		files := [][]string{{"full"}, {"first_half"}, {"second_half"}, {"first_half", "second_half"}, {"second_half", "first_half"}}
		model := map[string]string{} // part to kind
		replace := rosterfile.FileOptions{Answers: []string{"replaces_leave=keep"}}
		for range 60 {
			file, parts := absenceHeader, files[random.IntN(len(files))]
			for _, part := range parts {
				kind, remove := []string{"leave", "sick"}[random.IntN(2)], "no"
				if part == "full" {
					clear(model)
				}
				delete(model, "full")
				if model[part] = kind; part != "full" && random.IntN(4) == 0 {
					model[part], remove = "", "yes"
				}
				file += fmt.Sprintf("anna,2026-06-01,%s,%s,%s\n", kind, part, remove)
			}
			if _, err := r.importIn(nil).File(s.ctx, roster.Absences, strings.NewReader(file), replace); err != nil {
				t.Fatal(err)
			}
			var want []string
			for _, part := range []string{"first_half", "full", "second_half"} {
				if model[part] != "" {
					want = append(want, part+"="+model[part])
				}
			}
			r.wantAbsences(strings.Join(want, " "))
			r.imports(roster.Absences, file, 0, 0, len(parts), 0)
		}
	})
}
