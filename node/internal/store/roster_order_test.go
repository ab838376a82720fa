package store

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

func TestNamesSortAndMatchWithoutCaseAndAccents(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		change, home, fresh := s.office().change, string(foldHome), board.Look{Fresh: true}
		date, _ := workday()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		_, err := s.SaveEmployees(s.ctx, change, []roster.Employee{
			{ID: "anna", Name: "Zoe"}, {ID: "1", Name: "Özlem"}, {ID: "2", Name: "Émile"}, {ID: "3", Name: "de Vries"}, {ID: "4", Name: "emile"},
		})
		must(err)
		if n := s.count(`SELECT count(*) FROM employees WHERE company_id = $1 AND keyed_name <> name`, change.Company); n > 0 {
			t.Errorf("an import leaves %d names without a key", n)
		}
		people := func(search string) (ids []string) {
			q := people.Query{Search: search, Limit: 1}
			for q.Company = change.Company; len(ids) < 9; {
				page, _, err := s.Staff(s.ctx, home, &q, fresh)
				if must(err); len(page) == 0 {
					break
				}
				ids, q.AfterID, q.AfterName = append(ids, page[0].ID), page[0].ID, page[0].Name
			}
			return ids
		}
		sheet := func(search string) (ids []string) {
			q := timesheet.GridQuery{Search: search, Limit: 1}
			for q.Company, q.From, q.To = change.Company, date, date; len(ids) < 9; {
				page, err := s.GridEntries(s.ctx, home, &q, fresh)
				if must(err); len(page) == 0 {
					break
				}
				ids, q.After = append(ids, page[0].Employee), page[0]
			}
			return ids
		}
		today := func(search string) (ids []string) {
			q := board.Query{
				Date: date, Search: search, Limit: 9,
				Company: change.Company,
			}
			page, _, err := s.Board(s.ctx, home, q, fresh)
			must(err)
			for _, row := range page.Rows {
				ids = append(ids, row.Employee)
			}
			return ids
		}
		want := func(list func(string) []string, name, search, ids string) {
			t.Helper()
			s.exec(`UPDATE employees SET name = $2 WHERE company_id = $1 AND employee_id = 'anna'`, change.Company, name) // as 0.3 does
			if got := strings.Join(list(search), " "); got != ids {
				t.Errorf("with anna named %s, searching %q lists %q, want %q", name, search, got, ids)
			}
		}
		for _, list := range []func(string) []string{people, sheet} {
			want(list, "Zoe", "", "3 2 4 1 anna")
			want(list, "Łucja", "", "3 2 4 anna 1")
		}
		for _, list := range []func(string) []string{people, sheet, today} {
			want(list, "Weiß", "WEISS", "anna")
			want(list, "Ирина", "ирина", "anna")
			want(list, "Zoe", "ÉMI", "2 4")
		}
		_, err = s.SaveEmployees(s.ctx, change, []roster.Employee{{ID: "5", Name: "张伟"}, {ID: "6", Name: "陈伟"}})
		must(err)
		for _, list := range []func(string) []string{people, sheet} {
			want(list, "李娜", "", "3 2 4 1 6 anna 5")
			s.exec(`UPDATE employees SET name_key = name, keyed_name = name WHERE company_id = $1 AND employee_id = '5'`, change.Company) // as 0.4 does
			want(list, "李娜", "伟", "6 5")
		}
		if n := s.count(`SELECT count(*) FROM employees WHERE company_id = $1 AND keyed_name <> name`, change.Company); n != 3 {
			t.Errorf("release 0.4 would replace %d keys, want those of the 3 Chinese names", n)
		}
		s.exec(`UPDATE homes SET moving_from = 'eu-west' WHERE company_id = $1`, change.Company)
		defer s.exec(`UPDATE homes SET moving_from = NULL WHERE company_id = $1`, change.Company)
		for _, list := range []func(string) []string{people, sheet, today} {
			want(list, "Ada", "ADA", "anna")
		}
	})
}
