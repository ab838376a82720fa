package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

func (s *Shop) card(employee, from, until string) string {
	return fmt.Sprintf("Employee ID,Date,In,Out\n%s,%s,%s,%s\n", employee, s.DateIn(-4), from, until)
}

func (s *Shop) partsOf(token, mode, file string) []undo.Part {
	s.T.Helper()
	return Call[struct{ Parts []undo.Part }](s, token, "POST /v1/punch-files?mode="+mode, []byte(file), 200).Parts
}

func (s *Shop) sendParts(token string, parts []undo.Part) string {
	s.T.Helper()
	return fmt.Sprint(Call[struct{ Outcomes []string }](s, token, "POST /v1/imports/parts", object{"parts": parts}, 200).Outcomes)
}

func (s *Shop) wantImportedHours(employee string, want int64) {
	s.T.Helper()
	line := fmt.Sprintf("GET /v1/employees/%s/days/%s/explanation", employee, s.DateIn(-4))
	if got := Call[struct {
		Worked int64 `json:"worked_rounded_seconds"`
	}](s, s.Token, line, nil, 200).Worked; got != want*3600 {
		s.T.Errorf("%s has %d seconds, want %d hours", employee, got, want)
	}
}

func (s *Shop) undoneImports() (n int) {
	s.T.Helper()
	for _, r := range Call[struct{ Records []undo.Record }](s, s.Token, s.expand("GET /v1/imports?from=<-9>&to=<0>", ""), nil, 200).Records {
		if r.Undone {
			n++
		}
	}
	return n
}

func TestAnUndoIsRefusedIfAColleagueHasReplacedItsShiftMeanwhile(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	importText(s, s.card("anna", "9:00", "17:00"), "")
	importText(s, s.card("anna", "8:00", "18:00"), "--replace")
	stale := s.partsOf(s.Token, "undo", s.card("anna", "8:00", "18:00"))
	importText(s, s.card("anna", "7:00", "14:00"), "--replace")
	if got := s.sendParts(s.Token, stale); got != "[changed]" || s.undoneImports() != 0 {
		t.Errorf("a stale undo is %s, and %d imports are undone", got, s.undoneImports())
	}
	s.wantImportedHours("anna", 7)

	fresh := s.partsOf(s.Token, "undo", s.card("anna", "7:00", "14:00"))
	for range 2 {
		if got := s.sendParts(s.Token, fresh); got != "[accepted]" || s.undoneImports() != 1 {
			t.Errorf("an undo is %s, and %d imports are undone", got, s.undoneImports())
		}
	}
	s.wantImportedHours("anna", 10)
}

func TestAnUndoIsRefusedIfAnImportThatVoidsNothingHasComeInMeanwhile(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	file := s.card("anna", "9:00", "17:00")
	longer := file + "anna," + s.DateIn(-3) + ",9:00,13:00\n"
	importText(s, file, "")
	parts := s.partsOf(s.Token, "undo", file)
	s.sendParts(s.Token, parts)
	importText(s, file, "")
	if got := s.sendParts(s.Token, parts); got != "[changed]" || s.undoneImports() != 0 {
		t.Errorf("an undo that is repeated after a new import is %s, and %d imports are undone", got, s.undoneImports())
	}

	parts = s.partsOf(s.Token, "undo", file)
	importText(s, longer, "")
	if got := s.sendParts(s.Token, parts); got != "[changed]" {
		t.Errorf("an undo of a shift that another import now has too is %s", got)
	}
	s.wantImportedHours("anna", 8)
}

func TestAnUndoOfOnesOwnDaysCountsOnlyOnceItIsAccepted(t *testing.T) {
	t.Parallel()
	for decision, want := range map[string]int64{"refused": 8, "accepted": 0} {
		s := newShop(t, "anna")
		anna := s.TokenOf("manager", "anna")
		importText(s, s.card("anna", "9:00", "21:00"), "")
		importText(s, s.card("anna", "9:00", "17:00"), "--replace")
		parts := s.partsOf(anna, "undo", s.card("anna", "9:00", "17:00"))
		if got := s.sendParts(anna, parts); got != "[requested]" || s.undoneImports() != 0 {
			t.Errorf("her own undo is %s, and %d imports are undone", got, s.undoneImports())
		}
		for _, c := range parts[0].Corrections {
			s.Post("/v1/corrections/"+c.ID.String()+"/decision", object{"decision": decision, "reason": "checked"})
		}
		importText(s, s.card("anna", "9:00", "21:00"), "--undo")
		s.wantImportedHours("anna", want)
	}
}

func TestALargeUndoGoesInPartsThatCanBeResumed(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	file := "Employee ID,Date,In,Out\n"
	for i := range 120 {
		file += fmt.Sprintf("anna,%s,%d:00,%[2]d:30\n", s.DateIn(-4-i/12), 6+i%12)
	}
	importText(s, file, "")
	parts := s.partsOf(s.Token, "undo", file)
	if got := s.sendParts(s.Token, parts[:1]); len(parts) != 2 || got != "[accepted]" || s.undoneImports() != 0 {
		t.Fatalf("the first of %d parts is %s, and %d imports are undone", len(parts), got, s.undoneImports())
	}
	if got := s.sendParts(s.Token, parts); got != "[accepted accepted]" || s.undoneImports() != 1 {
		t.Errorf("the repeated request gives %s, and %d imports are undone", got, s.undoneImports())
	}
	if said := importText(s, file, "--undo"); !strings.Contains(said, "0 taken back, 240 already void") {
		t.Errorf("a further undo says %s", said)
	}
}

func TestLatePunchesStayFlaggedUnlessTheirSenderCouldCorrectTheDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben", "cem")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "team": "red"}, {"employee": "ben", "team": "blue"}})
	tom := s.TeamManager("tom", "red")
	for employee, token := range map[string]string{"anna": tom, "ben": tom, "cem": s.Token} {
		s.Punch(token, employee, "in", s.At(9, 0).AddDate(0, 0, -4))
		s.Punch(token, employee, "out", s.At(17, 0).AddDate(0, 0, -4))
	}
	type row struct {
		Employee string
		Days     []struct{ Imported bool }
	}
	var sheet struct {
		Settled   bool
		Employees []row
	}
	for !sheet.Settled {
		line := s.expand("GET /v1/timesheets?fresh=1&from=<-4>&to=<-4>", "")
		sheet = Call[struct {
			Settled   bool
			Employees []row
		}](s, s.Token, line, nil, 200)
	}
	for employee, want := range map[string]bool{"anna": true, "ben": false, "cem": true} {
		cell := sheet.Employees[slices.IndexFunc(sheet.Employees, func(r row) bool { return r.Employee == employee })].Days[0]
		explained := Call[struct{ Imported bool }](s, s.Token, s.expand("GET /v1/employees/"+employee+"/days/<-4>/explanation", ""), nil, 200)
		if cell.Imported != want || explained.Imported != want {
			t.Errorf("%s's day is imported in the timesheet: %t, and on its page: %t; want %t", employee, cell.Imported, explained.Imported, want)
		}
	}
}
