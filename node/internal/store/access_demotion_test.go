package store

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/punch"
)

func TestDemotedOwnerCannotRestoreHerRole(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.rosterOf(company).imports("employees", "employee;name\nolga;Olga\nmia;Mia\n", 2, 0, 0, 0)
		grant := func(by, employee, role string) {
			t.Helper()
			if err := s.SetRoles(s.ctx, company, employee, access.Parse(role, ""), by); err != nil {
				t.Fatalf("%q makes %s %s: %v", by, employee, role, err)
			}
		}
		demoted := func(secondsAgo float64) {
			s.exec(`UPDATE revocations SET revoked_at = now() - $2::float8 * interval '1 second' WHERE company_id = $1`, company, secondsAgo)
		}
		grant("", "olga", "owner")
		grant("olga", "mia", "owner")
		for _, role := range []string{"manager", "employee"} {
			grant("mia", "olga", role)
			demoted(120) // a provider's token can still carry her old roles
			if err := s.SetRoles(s.ctx, company, "olga", access.Parse("owner", ""), "olga"); punch.CodeOf(err) != punch.Unavailable {
				t.Errorf("two minutes after becoming %s she restores her role: %v, want a refusal", role, err)
			}
			grant("mia", "olga", "owner")
		}
		demoted(181)
		grant("olga", "mia", "manager")
	})
}

func TestDemotionLeavesPlainEmployees(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, ends := s.company("us-east"), time.Now().Add(time.Hour)
		s.rosterOf(company).imports("employees", "employee;name\nmax;Max\npia;Pia\nanna;Anna\n", 3, 0, 0, 0)
		check := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		check(s.SetRoles(s.ctx, company, "max", access.Parse("manager", "red"), ""))
		_, err := s.Invite(s.ctx, anOperator, access.Invite{Company: company, Employees: []string{"max"}, CodeEnds: ends, Ends: ends})
		check(err)
		for _, made := range []enrol.Session{
			{Role: "manager", Subject: "max"}, {Role: "payroll", Subject: "pia"}, {Role: "manager", Subject: "mia"},
			{Role: "manager", Subject: "deputy", Maker: "max", Sponsor: "max"}, {Role: "kiosk", Subject: "door", Maker: "max", Sponsor: "max"},
		} {
			made.Company, made.CodeEnds, made.Ends = company, ends, ends
			check(s.AddCode(s.ctx, anOperator, company+made.Subject, made))
			_, err = s.BeginSession(s.ctx, company+made.Subject, company+made.Subject, "")
			check(err)
		}
		check(s.withCompanyLock(s.ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
			return v.followRoster(ctx, access.Caller(auth.Identity{Subject: "mia", Role: auth.Manager}), &change.Plan{Demoted: []string{"max", "pia", "anna", "max"}})
		}))

		if g, err := s.RolesOf(s.ctx, "us-east", company, "max"); err != nil || g.Privileged() || g.Team != "" {
			t.Errorf("max has %v (%v), want a plain employee", g, err)
		}
		sessions, err := s.Sessions(s.ctx, company)
		check(err)
		var left []string
		for _, session := range sessions {
			left = append(left, session.Role+":"+session.Subject+":"+session.Roles+session.Team)
		}
		if want := []string{"employee:max:employee", "kiosk:door:", "manager:mia:"}; !slices.Equal(left, want) {
			t.Errorf("sessions: %v, want %v", left, want)
		}
		if n := s.count(`SELECT count(*) FROM revocations WHERE company_id = $1 AND role <> 'employee'`, company); n != 6 {
			t.Errorf("%d revocations, want two roles of three people", n)
		}
		if n := s.count(`SELECT count(*) FROM audit WHERE company_id = $1 AND actor = 'mia' AND action <> 'sign-in'`, company); n != 4 {
			t.Errorf("%d audit entries, want max's roles and three sessions", n)
		}
		for _, old := range []string{`{"roles":["employee"]}`, `{"roles":["employee","manager"],"team":"red"}`} {
			if n := s.count(`SELECT count(*) FROM audit WHERE company_id = $1 AND document LIKE $2`, company, `%"old":`+old+`%`); n != 1 {
				t.Errorf("%d audit entries have the old value %s, want 1", n, old)
			}
		}
	})
}

func TestFormerManagersGetNoMail(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		m.hire("lea", "", "manager")
		m.expect()
		m.request("ana")
		m.exec(`UPDATE employees SET active_to = now() WHERE company_id = $1 AND employee_id = 'lea'`, m.id)
		m.must(m.SetRoles(m.ctx, m.id, "tom", access.Parse("employee", ""), ""))
		m.expect("mia")
	})
}
