package apitest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

type listedImport struct {
	Import, From, To string
	MadeAt           time.Time `json:"made_at"`
	People, Punches  int
	Undone           bool
}

func (s *Shop) listedImports() []listedImport {
	s.T.Helper()
	return Call[struct{ Imports []listedImport }](s, s.Token, "GET /v1/imports", nil, 200).Imports
}

// punchesCommand runs a subcommand of punches, and returns all that it says.
func (s *Shop) punchesCommand(args ...string) string {
	s.T.Helper()
	token := filepath.Join(s.T.TempDir(), "token")
	if err := os.WriteFile(token, []byte(s.Token), 0o600); err != nil {
		s.T.Fatal(err)
	}
	args = append([]string{"punches"}, args...)
	said, err := s.Command(append(args, "--company="+s.Company, "--endpoint="+s.URL(), "--token-file="+token)...).CombinedOutput()
	return fmt.Sprint(string(said), err)
}

func wantSaid(t *testing.T, said string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(said, want) {
			t.Errorf("the command says %s, want %q", said, want)
		}
	}
}

func TestAnImportIsListedAndUndoneWithoutItsFile(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	importText(s, s.card("anna", "9:00", "17:00"), "")
	importText(s, s.card("anna", "8:00", "18:00")+"ben,"+s.DateIn(-4)+",9:00,13:00\nben,"+s.DateIn(-2)+",9:00,\n", "--replace")
	list := s.listedImports()
	if len(list) != 2 {
		t.Fatalf("the list is %+v, want two imports", list)
	}
	want := listedImport{Import: list[0].Import, MadeAt: list[0].MadeAt, From: s.DateIn(-4), To: s.DateIn(-2), People: 2, Punches: 5}
	if list[0] != want || list[1].Punches != 2 || !list[0].MadeAt.After(list[1].MadeAt) {
		t.Errorf("the list is %+v, want %+v first, and then an earlier one of 2 punches", list, want)
	}

	line := "POST /v1/punch-files?impact=1&undo=" + list[0].Import
	plan := Call[struct {
		Parts  []undo.Part
		Impact struct{ Changes []object }
	}](s, s.Token, line, nil, 200)
	s.wantImportedHours("anna", 10)
	if got := s.sendParts(s.Token, plan.Parts); got != "[accepted accepted]" || len(plan.Impact.Changes) != 2 {
		t.Errorf("the undo is %s, with the effect %v", got, plan.Impact.Changes)
	}
	s.wantImportedHours("anna", 8)
	s.wantImportedHours("ben", 0)
	if list = s.listedImports(); !list[0].Undone || list[1].Undone {
		t.Errorf("the list is %+v, want only the first undone", list)
	}

	first := list[1].Import
	wantSaid(t, s.punchesCommand("imports"), first, s.DateIn(-4), "undone", "<nil>")
	wantSaid(t, s.punchesCommand("undo", first, "--dry-run"), "worked 8:00 to 0:00", "nothing was changed", "<nil>")
	s.wantImportedHours("anna", 8)
	wantSaid(t, s.punchesCommand("undo", first), "2 taken back", "<nil>")
	wantSaid(t, s.punchesCommand("undo", first), "0 taken back, 2 already void", "<nil>")
	s.wantImportedHours("anna", 0)

	unknown := strings.Repeat("0", 24)
	wantSaid(t, s.punchesCommand("undo", unknown), "none of the latest imports has the id", "exit status 1")
	wantSaid(t, s.punchesCommand("undo", ""), "hexadecimal digits", "exit status")
	Call[object](s, s.Token, "POST /v1/punch-files?undo="+unknown, nil, 404)
	Call[object](s, s.Token, "POST /v1/punch-files?undo=", nil, 400)
	Call[object](s, s.Token, "GET /v1/imports?import=x", nil, 400)
	Call[object](s, s.TeamManager("tom", "bar"), line, nil, 403)
	Call[object](s, s.TeamManager("tom", "bar"), "GET /v1/imports", nil, 403)
}

func TestAnUndoByIDReachesShiftsFarFromUTC(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "zone": "Pacific/Honolulu"}, {"employee": "ben", "zone": "Pacific/Kiritimati"}})
	worked := func() (hours float64) {
		for day := -5; day <= -3; day++ {
			hours += s.workedOn("anna", s.DateIn(day)) + s.workedOn("ben", s.DateIn(day))
		}
		return hours
	}
	for _, file := range []string{
		"Employee ID,In,Out\nanna,%[1]s 22:00,%[2]s 06:00\nben,%[1]s 01:00,%[1]s 09:00\n",
		"Employee ID,In,Out\nanna,%[1]sT23:00:00-10:00,%[2]sT07:00:00-10:00\nben,%[1]sT05:00:00+14:00,%[1]sT13:00:00+14:00\n",
	} {
		importText(s, fmt.Sprintf(file, s.DateIn(-4), s.DateIn(-3)), "")
		before := worked()
		wantSaid(t, s.punchesCommand("undo", s.listedImports()[0].Import), "4 taken back")
		if after := worked(); before != 16 || after != 0 {
			t.Errorf("%q pays %v hours before its undo and %v after it, want 16 and 0", file, before, after)
		}
	}
}

func TestAnEditedFileDoesNotUndoItsImport(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	edited := s.card("anna", "9:00", "17:00")
	importText(s, edited+"ben,"+s.DateIn(-4)+",9:00,13:00\n", "")
	id := Call[struct{ Records []undo.Record }](s, s.Token, s.expand("GET /v1/imports?from=<-9>&to=<0>", ""), nil, 200).Records[0].Import
	wantSaid(t, importText(s, edited, "--undo"), id, "exit status 1")
	s.wantImportedHours("anna", 8)
	if got := Call[struct{ Field, Detail string }](s, s.Token, "POST /v1/punch-files?mode=undo", []byte(edited), 409); !strings.Contains(got.Detail, id) {
		t.Errorf("the refusal is %+v, want it to name %s", got, id)
	}
}

func TestAnImportAfterAnUndoAnnouncesEditsAndNoBackDatedDays(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	file := s.card("anna", "9:00", "17:00")
	importText(s, file, "")
	read := Call[struct{ Punches []struct{ Punch object } }](s, s.Token, "POST /v1/punch-files", []byte(file), 200)
	s.Post("/v1/corrections", object{
		"id": IDAt(s.Now), "employee": "anna", "op": "retime", "target": read.Punches[1].Punch["id"], "at": s.At(18, 0).AddDate(0, 0, -4), "reason": "stayed",
	})
	importText(s, file, "--undo")

	preview := Call[struct {
		Edits []struct {
			Employee  string
			Corrected string `json:"corrected_at"`
		}
		Impact struct{ Total struct{ Exceptions object } }
	}](s, s.Token, "POST /v1/punch-files?impact=1", []byte(file), 200)
	if len(preview.Edits) != 1 || !strings.HasPrefix(preview.Edits[0].Corrected, s.DateIn(-4)+"T18:00") {
		t.Errorf("the edits are %+v, want the one to 18:00", preview.Edits)
	}
	if preview.Impact.Total.Exceptions["sent_late"] != nil {
		t.Errorf("the preview has the exceptions %v, although timesheets flag no imported day", preview.Impact.Total.Exceptions)
	}
	for _, flags := range []string{"--dry-run", ""} {
		wantSaid(t, importText(s, file, flags), "17:00 out (corrected by a manager to 18:00)")
	}
	s.wantImportedHours("anna", 9)
}
