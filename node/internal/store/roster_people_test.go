package store

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestPeopleOfAKiosk(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		r.imports("employees", "employee;name;active_from;active_to;pin\nanna;Anna;;;1234\nben;Ben;2026-03-01;;\ncarl;Carl;;2026-06-30;\ndora;Dora;2199-01-01;;\n", 4, 0, 0, 0)
		// T1 has a number of its own for Anna. Her first card has passed to Ben, and Carl has left with his.
		r.answering("badge_overlap=keep").imports("badges",
			"badge;employee;from;to\n@@T1@7;anna;;\n04A1;anna;;\n04A1;ben;2026-06-01;\n04A2;anna;;\n04A3;carl;;\n04A4;ben;;2026-06-01\n", 6, 0, 0, 0)
		read := func(q roster.PeopleQuery) string {
			t.Helper()
			q.Company = r.change.Company
			list, _, err := r.db.RosterPeople(s.ctx, "us-east", q, board.Look{Fresh: true})
			if err != nil {
				t.Fatal(err)
			}
			var b strings.Builder
			for _, p := range list {
				fmt.Fprintf(&b, "%s %s %v %t %d; ", p.Employee, p.Name, p.Badges, p.PIN, len(p.CodeSecret))
			}
			return b.String()
		}
		const anna, ben = "anna Anna [04A2] true 36; ", "ben Ben [04A1] false 36; "
		for _, c := range []struct {
			want string
			roster.PeopleQuery
		}{
			{anna + ben, roster.PeopleQuery{Limit: 10}}, {anna, roster.PeopleQuery{Limit: 1}}, {ben, roster.PeopleQuery{Limit: 1, After: "anna"}},
			{ben, roster.PeopleQuery{Limit: 1, Employee: "ben"}}, {"", roster.PeopleQuery{Limit: 1, Employee: "carl"}},
		} {
			if got := read(c.PeopleQuery); got != c.want {
				t.Errorf("%+v finds %q, want %q", c.PeopleQuery, got, c.want)
			}
		}
	})
}

func TestSigningOutReplacesTheKeyOfKioskCodes(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		r := s.rosterOf(s.company("us-east"))
		r.imports("employees", "employee;name\nanna;Anna\nben;Ben\n", 2, 0, 0, 0)
		revoke := func(role string) []roster.Person {
			if _, err := r.db.Revoke(s.ctx, anOperator, r.change.Company, access.SignOut{Subject: "anna", Roles: []string{role}}); err != nil {
				t.Fatal(err)
			}
			list, _, err := r.db.RosterPeople(s.ctx, "us-east", roster.PeopleQuery{Company: r.change.Company, Limit: 2}, board.Look{Fresh: true})
			if err != nil {
				t.Fatal(err)
			}
			return list
		}
		if before, after := revoke("kiosk"), revoke("employee"); before[0].CodeSecret == after[0].CodeSecret || before[1].CodeSecret != after[1].CodeSecret {
			t.Errorf("%+v became %+v, want a new key for Anna alone", before, after)
		}
	})
}
