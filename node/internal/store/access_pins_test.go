package store

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// A missing row means no PIN, no leaving date and no team limit, so these reads must find rows that are not carried yet.
func TestAccessIsCheckedDuringAMove(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, home := s.company("us-east"), "us-east"
		s.rosterOf(company).imports("employees", "employee;name;team;pin;email;active_to\ntina;Tina;red;4711;tina@acme.example;2090-01-01\n", 1, 0, 0, 0)
		if err := s.SetRoles(s.ctx, company, "tina", access.Parse("manager", "red"), ""); err != nil {
			t.Fatal(err)
		}
		begun := WithMemo(s.ctx) // a request that remembers the old home
		read := func() map[string]string {
			s.awaitPolls()
			people, _, err := s.RosterPeople(s.ctx, home, roster.PeopleQuery{Company: company, Limit: 9}, board.Look{Fresh: true})
			return map[string]string{
				"kiosk":      fmt.Sprint(people, err),
				"PIN":        fmt.Sprint(s.PINHashes(s.ctx, company, []string{"tina"})),
				"PIN, begun": fmt.Sprint(s.PINHashes(begun, company, []string{"tina"})),
				"roles":      fmt.Sprint(s.RolesOf(s.ctx, home, company, "tina")),
				"addresses":  fmt.Sprint(s.Accounts(s.ctx, home, company)),
				"team":       fmt.Sprint(s.Member(s.ctx, home, company, "tina")),
				"limits":     fmt.Sprint(s.DB.AccessLimits(s.ctx, home, company)),
			}
		}
		before := read()
		home = "eu-west"
		s.exec(`UPDATE companies SET home_region = 'eu-west', moving_from = 'us-east' WHERE company_id = $1`, company)
		s.exec(`UPDATE homes SET crdb_region = 'eu-west', moving_from = 'us-east' WHERE company_id = $1`, company)
		for _, stage := range []string{"before", "after"} {
			for what, got := range read() {
				if got != before[what] {
					t.Errorf("%s, %s the row is carried: got %s, want %s", what, stage, got, before[what])
				}
			}
			if _, err := s.Revoke(s.ctx, anOperator, company, access.SignOut{Subject: "tina", Roles: personRoles}); punch.CodeOf(err) != punch.Unavailable {
				t.Errorf("a sign-out %s the row is carried: %v, want Unavailable", stage, err)
			}
			s.exec(`UPDATE employees SET crdb_region = 'eu-west' WHERE company_id = $1`, company)
		}
	})
}
