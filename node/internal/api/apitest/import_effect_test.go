package apitest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// preview returns what a route says that a file would do, in the words of a command.
func (s *Shop) preview(route, file string) string {
	s.T.Helper()
	impact := Call[struct{ Impact effect.Impact }](s, s.Token, "POST /v1/"+route, []byte(file), 200).Impact
	return impact.String()
}

func (s *Shop) fileWith(text string) string {
	name := filepath.Join(s.T.TempDir(), "file.csv")
	s.must(os.WriteFile(name, []byte(text), 0o600))
	return name
}

func TestRoutesAndDryRunsShowTheSameEffect(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	past, next := s.DateIn(-3), s.NextMarch(2)
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":20}]}`)
	s.Punch(s.Token, "card7", "in", s.At(9, 0).AddDate(0, 0, -3))
	s.Punch(s.Token, "card7", "out", s.At(12, 0).AddDate(0, 0, -3))
	s.wantImport(s.Token, "shifts/import", []byte("Name,"+next+"\nanna,8-18"), "{0 1 0 [] [] published}")
	for _, c := range []struct{ route, command, file, want string }{
		{"shifts/import", "rota", "Name," + next + "\nanna,10-14", "planned 10:00 to 4:00\n    removes or replaces the shift 08:00-18:00 on " + next},
		{"roster/absences", "absence", "employee,kind,date\nanna,leave," + next, "paid leave 0:00 to 10:00, planned 10:00 to 0:00, shifts 1 to 0, leave left in " + next[:4] + " 20 to 19 days"},
		{"leave-balances/import", "balance", "Name,Balance,As of\nben,3," + past, "BEN (ben): leave left in " + past[:4] + " 20 to 3 days"},
		{"roster/badges", "badge", "badge,employee\ncard7,ben", "BEN (ben), on " + past + ": worked 0:00 to 3:00"},
		{"roster/employees", "employee", "employee,active_to\nanna," + s.DateIn(-2), "planned 1:00 to 0:00, from today on planned 57:00 to 0:00"},
	} {
		byRoute := s.preview(c.route+"?impact=1", c.file)
		if !strings.Contains(byRoute, c.want) {
			t.Errorf("%s shows for %q\n%s\nwant %s", c.route, c.file, byRoute, c.want)
		}
		if printed := s.Run(c.command, "import", s.fileWith(c.file), "--company="+s.Company, "--dry-run", s.database()); !strings.Contains(printed, byRoute) {
			t.Errorf("the dry run of %s prints %s, want %s", c.command, printed, byRoute)
		}
	}

	card := "Employee ID,Date,In,Out\nanna," + past + ",9:00,11:00\nben," + past + ",9:00,16:00"
	byRoute := s.preview("punch-files?impact=1", card)
	if ben, anna := strings.Index(byRoute, "worked 0:00 to 7:00"), strings.Index(byRoute, "worked 0:00 to 2:00"); ben < 0 || anna < ben {
		t.Errorf("the timecard shows %s, want Ben's 7 hours before Anna's 2", byRoute)
	}
	if printed := importText(s, card, "--dry-run"); !strings.Contains(printed, byRoute) {
		t.Errorf("the dry run of the timecard prints %s, want %s", printed, byRoute)
	}
}

func TestAKeyThatMayOnlyImportSeesNoHours(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "anna")
	owner := s.SessionOf(s.OwnerCode("olga"))
	file := []byte("Name," + s.DateIn(3) + "\nanna,9-12")
	Call[object](s, s.newKey(owner, "manage_shifts"), "POST /v1/shifts/import?impact=1", file, 403)
	Call[object](s, s.newKey(owner, "manage_shifts", "read_hours"), "POST /v1/shifts/import?impact=1", file, 200)
}

func TestAReplacementShowsWhatItDropsAndItsUndoRestoresThat(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	card := func(out, second string) string {
		return fmt.Sprintf("Employee ID,Date,In,Out\nanna,%s,8:00,%s\n%s,%s,8:00,16:00\n", s.DateIn(-4), out, second, s.DateIn(-3))
	}
	importText(s, card("16:00", "anna"), "")
	read := Call[struct{ Punches []struct{ Punch object } }](s, s.Token, "POST /v1/punch-files", []byte(card("16:00", "anna")), 200)
	s.Post("/v1/corrections", object{
		"id": IDAt(s.Now), "employee": "anna", "op": "retime", "target": read.Punches[1].Punch["id"], "at": s.At(18, 0).AddDate(0, 0, -4), "reason": "stayed",
	})
	for _, step := range []struct {
		flags, hours string
		says         []string
	}{
		{"--replace --answer=loses_correction=keep --answer=moved_shift=keep --dry-run", "18 0", []string{
			"16:00 out (corrected by a manager to 18:00)", "loses_correction: the answer keep applies to 1 row", "worked 10:00 to 8:30",
			"are not in the file", "anna: " + s.DateIn(-3) + " 08:00 in, 16:00 out",
		}},
		{"--replace --answer=loses_correction=keep --answer=moved_shift=keep", "16.5 8", nil},
		{"--undo --dry-run", "16.5 8", []string{"worked 8:30 to 10:00"}},
		{"--undo", "18 0", []string{"1 punches that the import had replaced count again", "3 taken back, 0 already void, 0 not recorded, 1 kept"}},
	} {
		said := importText(s, card("16:30", "ben"), step.flags)
		for _, want := range append(step.says, "<nil>") {
			if !strings.Contains(said, want) {
				t.Errorf("with %s the import says %s, want %q", step.flags, said, want)
			}
		}
		var hours []any
		for _, employee := range []string{"anna", "ben"} {
			hours = append(hours, s.workedOn(employee, s.DateIn(-4))+s.workedOn(employee, s.DateIn(-3)))
		}
		if got := fmt.Sprint(hours...); got != step.hours {
			t.Fatalf("after %s Anna and Ben have %s hours, want %s", step.flags, got, step.hours)
		}
	}
}

type explainedDay struct {
	Day struct {
		Marks  []string
		Totals struct {
			Worked float64 `json:"worked_seconds"`
			Target float64 `json:"target_seconds"`
		}
	}
}

func (s *Shop) explained(employee, date string) explainedDay {
	return Call[explainedDay](s, s.Token, "GET /v1/employees/"+employee+"/days/"+date+"/explanation", nil, 200)
}

func (s *Shop) workedOn(employee, date string) float64 {
	return s.explained(employee, date).Day.Totals.Worked / 3600
}

func TestAnOverlapThatGetsPastTheComparisonIsFlagged(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	type reading struct {
		Digest  string
		Punches []struct{ Punch object }
	}
	card := func(times string) []byte {
		return []byte("Employee ID,Date,In,Out\nanna," + s.DateIn(-3) + "," + times)
	}
	mine := Call[reading](s, s.Token, "POST /v1/punch-files", card("9:00,17:00"), 200)
	hers := Call[reading](s, s.Token, "POST /v1/punch-files", card("7:00,15:00"), 200)
	Call[reading](s, s.Token, "POST /v1/punch-files?confirm="+mine.Digest, card("9:00,17:00"), 200)
	for _, p := range hers.Punches {
		s.Post("/v1/punches", p.Punch)
	}
	Call[object](s, s.Token, "POST /v1/punch-files?confirm="+mine.Digest, card("9:00,17:00"), 409)
	for _, p := range mine.Punches {
		s.Post("/v1/punches", p.Punch)
	}
	if marks := fmt.Sprint(s.explained("anna", s.DateIn(-3)).Day.Marks); !strings.Contains(marks, "missing_out") || !strings.Contains(marks, "missing_in") {
		t.Errorf("the day has the marks %s, want a missing out and a missing in", marks)
	}
}

func TestABalanceComesOutAsTheFileSaysInEitherOrder(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben", "cem")
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":20}]}`)
	day := s.NextMarch(2)
	balance := func(employee, booked, left string) []byte {
		return fmt.Appendf(nil, "Name,Allowance,Taken,Booked,Balance,As of\n%s,20,5,%s,%s,%s", employee, booked, left, s.NextMarch(1))
	}
	leave := func(employee string) []byte { return []byte("employee,kind,date\n" + employee + ",leave," + day) }
	s.wantImport(s.Token, "shifts/import", []byte("Name,"+day+"\nanna,9-17\nben,9-17\ncem,9-17"), "{0 3 0 [] [] published}")
	s.wantImport(s.Token, "roster/absences", leave("anna"), "{1 0 0 [] [] }")
	s.wantImport(s.Token, "leave-balances/import", balance("anna", "1", "14"), "{1 0 0 [] [] }")
	s.wantImport(s.Token, "roster/absences", leave("cem"), "{1 0 0 [] [] }")
	s.wantImport(s.Token, "leave-balances/import", balance("ben", "1", "14"), "{0 0 0 [{later_leave?}] [] }")
	s.wantImport(s.Token, "leave-balances/import", balance("cem", "0", "15"), "{0 0 0 [{later_leave?}] [] }")
	s.wantImport(s.Token, "leave-balances/import?answer=later_leave%3Dkeep", balance("ben", "1", "14"), "{1 0 0 [] [] }")
	s.wantImport(s.Token, "leave-balances/import", balance("cem", "0", "15"), "{1 0 0 [] [] }")
	s.wantImport(s.Token, "roster/absences", leave("ben"), "{0 0 0 [{opening?}] [] }")
	s.wantImport(s.Token, "roster/absences?answer=opening%3Dkeep", leave("ben"), "{1 0 0 [] [] }")
	for _, employee := range []string{"anna", "ben", "cem"} {
		got := Call[struct{ Balances []struct{ Remaining float64 } }](s, s.Token, "GET /v1/employees/"+employee+"/leave-balances?date="+day, nil, 200)
		if got.Balances[0].Remaining != 14 {
			t.Errorf("%s has %v days left, want 14", employee, got.Balances[0].Remaining)
		}
	}
}

func TestAnImportedBreakLeavesTheTargetOfALongNightRight(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", object{"employee": "kim", "name": "Kim", "zone": "Europe/Berlin"})
	for date, want := range map[string]float64{"2026-10-24": 8.5, "2026-03-28": 6.5, "2026-10-17": 7.5} {
		s.wantImport(s.Token, "shifts/import?rebuild=1", []byte("Name,Date,Start,End,Break\nKim,"+date+",22:00,06:00,30 min"), "{1 0 0 [] [] published}")
		if got := s.explained("kim", date).Day.Totals.Target / 3600; got != want {
			t.Errorf("the night of %s has a target of %v hours, want %v", date, got, want)
		}
	}
}

func TestAnUnknownTypeOfLeaveIsAskedAbout(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave"},{"kind":"sabbatical"}]}`)
	file := []byte("employee,kind,date\nanna,Jury," + s.NextMarch(1) + "\nanna,Time off without pay," + s.NextMarch(2))
	for _, query := range []string{"", "ask=1", "dry_run=1"} {
		s.wantImport(s.Token, "roster/absences?"+query, file, "{0 0 0 [{unexplained?} {unexplained?}] [] }")
	}
	s.wantImport(s.Token, "roster/absences?means=kind:Jury=new_type", file, "{1 0 0 [{unexplained?}] [{kind}] }")
	s.wantImport(s.Token, "roster/absences?means=kind:*=as:sabbatical", file, "{1 0 1 [] [] }")
	if got := fmt.Sprint(Stored[struct{ Kind string }](s, "absences")); got != "[{Jury} {sabbatical}]" {
		t.Errorf("the kinds are %s, want Jury and sabbatical", got)
	}
}

func TestErasureRemovesTheRecordsOfImports(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/badges", object{"badge": "card7", "employee": "anna"})
	date := s.DateIn(-5)
	importText(s, fmt.Sprintf("Employee ID,Date,In,Out\nanna,%[1]s,8:00,9:00\ncard7,%[1]s,10:00,11:00\nben,%[1]s,8:00,9:00", date), "")
	recorded := func() string {
		return fmt.Sprint(Call[struct{ Records []struct{ Employee string } }](s, s.Token, "GET /v1/imports?from="+date+"&to="+date, nil, 200).Records)
	}
	if got := recorded(); got != "[{anna} {ben} {card7}]" {
		t.Fatalf("the records are of %s, want all three ids", got)
	}
	s.Post("/v1/roster/employees", object{"employee": "anna", "active_to": s.DateIn(-3)})
	s.Run("employee", "erase", s.Company, "anna", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
	if got := recorded(); got != "[{ben}]" {
		t.Errorf("after the erasure the records are of %s, want only Ben's", got)
	}
}

func TestPreviewsOfBalancesAndAbsencesFinishForAThousandPeople(t *testing.T) {
	longtest.SkipLanding(t, "it fills a limit")
	t.Parallel()
	people := make([]string, effect.MaxPeople)
	for i := range people {
		people[i] = fmt.Sprint("p", i)
	}
	s := newShop(t, people...)
	s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":20}]}`)
	balances, absences := "employee,kind,balance\n", "employee,kind,date\n"
	for _, id := range people {
		balances += id + ",leave,7\n"
		absences += id + ",leave," + s.DateIn(-40) + "\n" + id + ",leave," + s.DateIn(90) + "\n"
	}
	for route, file := range map[string]string{"leave-balances/import?impact=1&date=" + s.DateIn(-1): balances, "roster/absences?impact=1&rebuild=1": absences} {
		began := time.Now()
		impact := Call[struct{ Impact effect.Impact }](s, s.Token, "POST /v1/"+route, []byte(file), 200).Impact
		t.Logf("%s took %v", route, time.Since(began))
		if !impact.Exact || len(impact.Changes) != len(people) || len(impact.Changes[0].Balances) == 0 {
			t.Errorf("%s covers %d people, exactly: %t", route, len(impact.Changes), impact.Exact)
		}
	}
}

func TestAPreviewShowsChangesInTheFuture(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	for route, file := range map[string]string{
		"roster/employees": "employee,active_to\nanna," + s.DateIn(3),
		"roster/holidays":  "calendar,date,name\nlocal," + s.DateIn(200) + ",Fair",
	} {
		s.Post("/v1/roster/settings?rebuild=1", object{"zone": Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone, "calendar": "local"})
		if got := s.preview(route+"?impact=1", file); !strings.Contains(got, "planned") {
			t.Errorf("%s shows %s, want fewer planned hours", route, got)
		}
	}
}
