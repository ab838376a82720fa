package auth

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
)

func TestRolesAddUp(t *testing.T) {
	lead := Identity{Employee: "ana", Team: "bar"}.WithRoles(Employee, Payroll, Manager, "root")
	for action, want := range map[Action]Reach{rights.ReadMe: Own, rights.MakeCorrection: Team, rights.Export: Company, rights.WriteRoster: None, rights.AssignRoles: None} {
		if got := lead.Reach(action); got != want {
			t.Errorf("a team manager with payroll may %s for %s, want %s", action, got, want)
		}
	}
	if !lead.May(rights.RequestCorrection, "ana", "kitchen") || lead.May(rights.MakeCorrection, "ana", "kitchen") {
		t.Error("outside the team that she manages, she must have exactly an employee's rights")
	}
	if owner := lead.WithRoles(Owner); owner.Role != Manager || owner.Team != "" || owner.Reach(rights.AssignRoles) != Company || owner.MayOperate() {
		t.Errorf("%+v must manage the whole company and no nodes", owner)
	}
	if got := (Identity{}).WithRoles(Payroll); got != (Identity{Role: Payroll}) {
		t.Errorf("%+v differs from a literal with the same role", got)
	}
}

func TestRevokingAnyRoleEndsAToken(t *testing.T) {
	now := time.Now()
	token := verified{identity: Identity{}.WithRoles(Manager, Payroll), person: "ana", issued: now}
	for role, want := range map[Role]bool{Manager: true, Payroll: true, Kiosk: false} {
		var r revocations
		r.known.Store(&map[revoked]time.Time{{"ana", role}: now})
		if got := r.covers(&token); got != want {
			t.Errorf("after revoking %s: ended %t, want %t", role, got, want)
		}
	}
}

func TestPayrollIsRevokedByEitherName(t *testing.T) {
	id, _ := complete(Identity{Company: "acme", Subject: "u7"}, []Role{Payroll}, "pia", nil)
	token := verified{identity: id, person: enrol.SubjectDigest("acme", id.Person()), issued: time.Now()}
	for name, want := range map[string]bool{"u7": true, "pia": true, "ana": false} {
		var r revocations
		r.known.Store(&map[revoked]time.Time{{enrol.SubjectDigest("acme", name), Payroll}: token.issued})
		if got := r.covers(&token); got != want {
			t.Errorf("revoking %s ends the token: %t, want %t", name, got, want)
		}
	}
}
