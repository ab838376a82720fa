package access

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	operator    = Operator("ops")
	owner       = Caller(auth.Identity{Subject: "olga", Employee: "olga", Role: auth.Employee}.WithRoles(auth.Owner))
	manager     = Caller(auth.Identity{Subject: "mia", Role: auth.Manager})
	teamManager = Caller(auth.Identity{Subject: "lea", Role: auth.Manager, Team: "bar"})
	employee    = Caller(auth.Identity{Subject: "ben", Employee: "ben", Role: auth.Employee})
)

func codeOf(err error) punch.Code {
	if err == nil {
		return ""
	}
	return punch.CodeOf(err)
}

func TestWhoMaySignWhomOut(t *testing.T) {
	for _, c := range []struct {
		name       string
		by         Actor
		roles      string // of the subject, on the roster
		ended      string // the role that is signed out
		keep       bool
		otherOwner bool
		want       punch.Code
	}{
		{name: "a manager signs an employee out", by: manager, roles: "employee", ended: "employee"},
		{name: "a manager signs a manager out", by: manager, roles: "manager", ended: "manager"},
		{name: "a manager and payroll's phone", by: manager, roles: "payroll", ended: "employee", want: punch.Forbidden},
		{name: "a manager and payroll outside the roster", by: manager, ended: "payroll", want: punch.Forbidden},
		{name: "a manager and an owner", by: manager, roles: "owner", ended: "employee", otherOwner: true, want: punch.Forbidden},
		{name: "the manager of a team", by: teamManager, roles: "employee", ended: "employee"},
		{name: "the manager of a team and a manager's phone", by: teamManager, roles: "manager", ended: "employee", want: punch.Forbidden},
		{name: "the manager of a team and a manager's link", by: teamManager, roles: "employee", ended: "manager", want: punch.Forbidden},
		{name: "the manager of a team and a kiosk", by: teamManager, ended: "kiosk", want: punch.Forbidden},
		{name: "an employee", by: employee, roles: "employee", ended: "employee", want: punch.Forbidden},
		{name: "nobody", roles: "employee", ended: "employee", want: punch.Forbidden},
		{name: "an owner signs payroll out", by: owner, roles: "payroll", ended: "payroll"},
		{name: "an owner signs another owner out", by: owner, roles: "owner", ended: "manager", otherOwner: true},
		{name: "the last owner ends all her sessions", by: owner, roles: "owner", ended: "manager", want: punch.Forbidden},
		{name: "the last owner keeps this session", by: owner, roles: "owner", ended: "manager", keep: true},
		{name: "an operator signs the last owner out", by: operator, roles: "owner", ended: "manager"},
	} {
		s := SignOut{Subject: "x", Roles: []string{c.ended}}
		if c.keep {
			s.Keep = new("digest")
		}
		if err := s.Check(c.by, Parse(c.roles, ""), c.otherOwner); codeOf(err) != c.want {
			t.Errorf("%s: got %v, want %q", c.name, err, c.want)
		}
	}
}

func TestRevocationsHaveALimit(t *testing.T) {
	if err := CheckRevocations(maxRevoked); err != nil {
		t.Errorf("at the limit: %v", err)
	}
	if err := CheckRevocations(maxRevoked + 1); codeOf(err) != punch.Forbidden {
		t.Errorf("above the limit: got %v, want Forbidden", err)
	}
}
