package apitest

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// wantImport compares the numbers of created, changed and unchanged entries, and the fields of refusals and warnings.
func (s *Shop) wantImport(token, route string, file []byte, want string) {
	s.T.Helper()
	got := Call[struct {
		Created, Changed, Unchanged int
		Refused                     []struct {
			Field string
			Fault table.Error
		}
		Warnings []struct{ Field string }
		SavedAs  string `json:"saved_as"`
	}](s, token, "POST /v1/"+route, file, 200)
	var refused []struct{ cause string } // the field, or else the doubt
	for _, line := range got.Refused {
		if line.Fault.Held {
			line.Field = string(line.Fault.Code) + "?"
		}
		refused = append(refused, struct{ cause string }{line.Field})
	}
	if said := fmt.Sprintf("{%d %d %d %v %v %s}", got.Created, got.Changed, got.Unchanged, refused, got.Warnings, got.SavedAs); said != want {
		s.T.Errorf("%s with %.200q: got %s, want %s", route, file, said, want)
	}
}

func TestARotaIsImported(t *testing.T) {
	longtest.Keep(t, "it is the main path of importing a rota")
	t.Parallel()
	s := newShop(t, "anna", "ben")
	lines := []string{"Name," + s.DateIn(1) + "," + s.DateIn(2), "anna,E,OFF", "ben,,03:00-04:00"}
	file := []byte(strings.Join(lines, "\n"))
	s.wantImport(s.Token, "shifts/import?dry_run=1", file, "{0 2 0 [{unexplained?}] [{shift}] published}")
	Call[object](s, s.TeamManager("ben", "bar"), "POST /v1/shifts/import", file, 403)
	for _, flags := range []string{"&dry_run=1", ""} {
		s.wantShift("anna", 1, "01:00")
		s.wantImport(s.Token, "shifts/import?means=Shift:E%3D06:00-14:00"+flags, file, "{0 3 0 [] [{shift}] published}")
	}
	s.wantShift("anna", 1, "06:00*")
	s.wantShift("anna", 2, "off*")
	s.wantImport(s.Token, "shifts/import", s.workbook(lines), "{0 0 3 [] [{shift}] published}")

	s.WorkedHours("ben", 2, 1)
	past := []byte("Name," + s.DateIn(-2) + "\nanna,03:00-04:00\nben,03:00-04:00")
	s.wantImport(s.Token, "shifts/import", past, "{0 0 0 [{date} {date}] [] }")
	s.wantImport(s.TokenOf("manager", "ben"), "shifts/import?rebuild=1", past, "{0 1 0 [{self_approval}] [] published}")

	s.given(`PUT /v1/shifts/options {"drafts":true}`)
	file = []byte("Name,Date,Start,End\nanna," + s.DateIn(2) + ",9:00,12:00")
	s.wantImport(s.Token, "shifts/import", file, "{1 0 0 [] [] drafts}")
	s.wantImport(s.Token, "shifts/import", file, "{0 0 1 [] [] drafts}")
	s.wantShift("anna", 2, "off*")
	s.given(`POST /v1/shifts/publish {"employees":["anna"],"week":"<2>"}`)
	s.wantShift("anna", 2, "09:00*")
	Call[object](s, s.Token, "POST /v1/shifts/import", []byte(lines[0]+strings.Repeat("\nanna,off,off", 5001)), 413)
}

func TestLeaveBalancesAreImported(t *testing.T) {
	longtest.Keep(t, "it is the main path of importing balances")
	t.Parallel()
	s := newOwnedShop(t)
	mia := s.promote("mia")
	lines := []string{"Employee,Allowance,Days left", "mia,28,9", "ben,28,3.5"}
	route := "leave-balances/import?date=" + s.DateIn(0)
	s.wantImport(s.Token, route+"&dry_run=1", s.workbook(lines), "{2 0 0 [] [] }")
	s.wantImport(mia, route, s.workbook(lines), "{1 0 0 [{self_approval}] [] }")
	s.wantImport(s.Token, route, []byte(strings.Join(lines, "\n")), "{1 0 1 [] [] }")
	s.wantView(shown("/v1/employees/ben/leave-balances", "balances.0.statement.remaining"), "3.5")
}

func TestAnOperatorMovesACompanyIn(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.given(`PUT /v1/shifts/options {"drafts":true}`)
	const balances = "Employee ID,Leave allowance,Leave balance\nanna,30,3"
	for _, c := range []struct{ command, option, file, want string }{
		{"employee", "--dry-run", balances, "punchclock balance import"},
		{"balance", "--date=" + s.DateIn(0), balances, "1 created"},
		{"rota", "--means=Shift:E=06:00-14:00", "Name," + s.DateIn(1) + "\nanna,E", "are drafts"},
		{"rota", "--dry-run", "Name," + s.DateIn(2) + "\nanna,18:00-23:00 On call", "(standby)"},
	} {
		path := s.Env.Path(s.Company + "-move.csv")
		s.must(os.WriteFile(path, []byte(c.file), 0o600))
		out, err := s.Command(c.command, "import", path, c.option, "--company="+s.Company, s.database()).CombinedOutput()
		refused := c.command == "employee" // the file has no names
		if (err != nil) != refused || !strings.Contains(string(out), c.want) {
			t.Errorf("%s import of %q: got %v and %s, want %q", c.command, c.file, err, out, c.want)
		}
	}
}
