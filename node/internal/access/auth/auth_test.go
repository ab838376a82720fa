package auth

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/rights"
)

// TestWhatRolesMayDo states the reach of every role for every action once more, in letters: - none, o own, t team,
// c company. The columns are employee, kiosk, manager of a team, manager, payroll and operator.
func TestWhatRolesMayDo(t *testing.T) {
	want := map[Action]string{
		rights.RecordPunches:     "occc-c",
		rights.ReportContact:     "-ccc-c",
		rights.ReadPunches:       "o-tccc",
		rights.ReadRegions:       "cccccc",
		rights.KnowPeople:        "-c---c",
		rights.ReadMe:            "o-----",
		rights.ReadDays:          "o-tccc",
		rights.ReadBoard:         "--tccc",
		rights.ReadTotals:        "o-tccc",
		rights.ReadCompleteness:  "--cccc",
		rights.RequestCorrection: "o-tc-c",
		rights.MakeCorrection:    "--tc-c",
		rights.ShiftSource:       "---c-c",
		rights.RetireSource:      "-----c",
		rights.DecideRequest:     "--tc-c",
		rights.ReadPeriods:       "--cccc",
		rights.ClosePeriods:      "---ccc",
		rights.ReadRoster:        "--tccc",
		rights.WriteRoster:       "---c-c",
		rights.MakeCode:          "---c-c",
		rights.ReplacePhones:     "--tc-c",
		rights.MakePayrollCode:   "-----c",
		rights.AssignRoles:       "-----c",
		rights.InviteInspector:   "-----c",
		rights.ReadSession:       "cccccc",
		rights.EndSession:        "cccccc",
		rights.ReadChanges:       "----cc",
		rights.Export:            "---ccc",
		rights.ManageWages:       "----cc",
		rights.ReadCosts:         "--tccc",
		rights.Administer:        "-----c",
	}
	roles := []Identity{
		{Role: Employee, Employee: "e-1"}, {Role: Kiosk}, {Role: Manager, Team: "paint"}, {Role: Manager}, {Role: Payroll}, {Role: Operator},
	}
	for action, right := range rights.Table {
		if want[Action(action)] == "" && len(right.Operations) > 0 && action != rights.NoToken {
			t.Errorf("the action %q has a row in the table of rights and none in this test", action)
		}
	}
	for action, letters := range want {
		for i, id := range roles {
			got := "-otc"[id.Reach(action)]
			if got != letters[i] {
				t.Errorf("%s of team %q may %q with reach %c, want %c", id.Role, id.Team, action, got, letters[i])
			}
			self, mate, other := id.May(action, "e-1", "paint"), id.May(action, "e-2", "paint"), id.May(action, "e-2", "body")
			if self != (got != '-') || mate != (got == 't' || got == 'c') || other != (got == 'c') {
				t.Errorf("%s with reach %c may %q for itself %t, for its team %t, for others %t", id.Role, got, action, self, mate, other)
			}
		}
	}
	for _, id := range []Identity{{}, {Role: "root"}} {
		for action := range want {
			if id.Reach(action) != None || id.May(action, "", "") {
				t.Errorf("role %q may %q", id.Role, action)
			}
		}
	}
	if (Identity{Role: Operator}).Reach("fly") != None {
		t.Error("an operator may do an action without a row in the table of rights")
	}
	if (Identity{Role: Employee}).May(rights.ReadDays, "", "") || (Identity{Role: Manager, Team: "paint"}).May(rights.ReadDays, "e-1", "") {
		t.Error("an empty employee or team is the caller's own")
	}
}

func TestWhoMayPunchAndOperate(t *testing.T) {
	for _, tt := range []struct {
		id                   Identity
		own, others, operate bool
	}{
		{id: Identity{Role: Employee, Employee: "e-1"}, own: true},
		{id: Identity{Role: Kiosk}, own: true, others: true},
		{id: Identity{Role: Manager, Team: "paint"}, own: true, others: true},
		{id: Identity{Role: Payroll}},
		{id: Identity{Role: Operator}, own: true, others: true, operate: true},
	} {
		if tt.id.MayPunch("e-1") != tt.own || tt.id.MayPunch("e-2") != tt.others || tt.id.MayOperate() != tt.operate {
			t.Errorf("%s: punches for e-1 %t, for e-2 %t, operates %t; want %t, %t, %t", tt.id.Role,
				tt.id.MayPunch("e-1"), tt.id.MayPunch("e-2"), tt.id.MayOperate(), tt.own, tt.others, tt.operate)
		}
	}
}
