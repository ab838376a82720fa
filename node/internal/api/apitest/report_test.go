package apitest

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// wantInSheet looks for a text among the rows of a downloaded workbook's sheet.
func (s *Shop) wantInSheet(query, sheet, want string) {
	s.T.Helper()
	book, err := excelize.OpenReader(bytes.NewReader(s.send(s.Token, s.expand("GET /v1/payroll/export?"+query, ""), nil, nil).body))
	if err != nil {
		s.T.Fatal(err)
	}
	if got := fmt.Sprint(book.GetRows(sheet)); !strings.Contains(got, want) {
		s.T.Errorf("%s: want %q in the sheet %s: %s", query, want, sheet, got)
	}
}

func TestTheAttendanceReportAndItsSheets(t *testing.T) {
	longtest.Keep(t, "it is the main path of the attendance report")
	t.Parallel()
	s := newShop(t, "ana", "ben", "cyd") // their shift is from 01:00 to 02:00
	s.given(`PUT /v1/employees/ana {"team":"bar"}`, `PUT /v1/employees/ben {"team":"bar"}`, `PUT /v1/employees/cyd {"team":"office"}`)
	s.Post("/v1/roster/absences?rebuild=1", object{"employee": "ana", "date": s.DateIn(-3), "kind": "jury"})
	s.Punch(s.Token, "ana", "in", s.At(-5*24+1, 22))
	s.Punch(s.Token, "ana", "out", s.At(-5*24+1, 40))
	s.Punch(s.Token, "ana", "in", s.At(-4*24+1, -3))

	const dates = "fresh=1&from=<-6>&to=<-3>"
	const report = "/v1/attendance-report?" + dates
	s.wantInSheet(dates, "Attendance", "[ana ANA bar 3 2 1 22.00 1 1 1 0.00 1.00 1.00]")
	s.wantInSheet(dates, "Attendance by team", "[bar 2 7 2 1 22.00 1 1 5 0.00 1.00 1.00]")
	for row, want := range map[string]string{"employees.0.": "3 2 1 1320 1 1 1 jury", "teams.0.": "7 2 1 1320 1 1 5 jury", "total.": "11 2 1 1320 1 1 9 jury"} {
		s.wantView(shown(report, row+"due_days", row+"attended_days", row+"late_days", row+"late_seconds", row+"left_early_days",
			row+"missing_punch_days", row+"no_show_days", row+"leave.0.kind"), want)
	}
	s.wantView(shown(report, "arrivals", "complete", "employees.0.days"), "[0 0 0 0 0 0 1 0 0 0 0 1 0 0] true none")
	s.wantView(shown(report+"&employee=ana", "employees.0.days.1.late_seconds"), "1320")
	s.wantInSheet("fresh=1&from=<0>&to=<0>", "Completeness", "[Days that may still change 3]")
	s.wantView(shown("/v1/attendance-report?fresh=1&from=<0>&to=<0>", "complete", "open_days"), "false 3")

	ben := s.TokenOf("employee", "ben")
	s.wantListed(ben, report, "ben")
	Call[object](s, ben, s.expand("GET "+report+"&employee=ana", ""), nil, 403)
	Call[object](s, ben, s.expand("GET /v1/payroll/totals?"+dates, ""), nil, 403)
	Call[object](s, s.Token, s.expand("GET /v1/attendance-report?from=<0>&to=<-1>", ""), nil, 400)
}

func TestANodeThatDoesNotFoldStillSettlesWhatItReports(t *testing.T) {
	longtest.Skip(t, "it starts a node of its own")
	s := NewShop(t, testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: []string{"--fold=false"}}), "ana")
	s.Punch(s.Token, "ana", "in", s.At(-4*24+1, 0))
	s.Punch(s.Token, "ana", "out", s.At(-4*24+2, 0))
	s.wantView(shown("/v1/attendance-report?fresh=1&from=<-6>&to=<-3>", "complete", "total.attended_days"), "true 1")
}

func TestAnAttendanceReportOfTooManyDaysIsRefused(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	var people []object
	for i := range 155_000/367 + 1 {
		people = append(people, object{"employee": fmt.Sprint("e", i), "name": "N"})
	}
	s.Post("/v1/roster/employees", people)
	Call[object](s, s.Token, s.expand("GET /v1/attendance-report?fresh=1&from=<-366>&to=<0>", ""), nil, 413)
	s.wantView(shown("/v1/attendance-report?fresh=1&from=<-7>&to=<0>", "teams.0.people"), fmt.Sprint(len(people)))
}

func TestAnAttendanceReportOfThreePagesHasEveryoneOnceAndInOrder(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	ids := listOf(20, numbered("e")) // a page of 367 dates has eight people
	s.Post("/v1/roster/employees", listOf(len(ids), func(i int) object { return object{"employee": ids[i], "name": "N"} }))

	type report struct{ Employees []struct{ Employee string } }
	rows := Call[report](s, s.Token, s.expand("GET /v1/attendance-report?fresh=1&from=<-366>&to=<0>", ""), nil, 200).Employees
	if got := listOf(len(rows), func(i int) string { return rows[i].Employee }); !slices.Equal(got, ids) {
		t.Errorf("got %v, want %v", got, ids)
	}
}

func TestAnExportOfChosenTeamsOrSites(t *testing.T) {
	t.Parallel()
	s := newShop(t, spreadPeople...)
	s.spread("")
	for _, id := range spreadPeople {
		s.WorkedHours(id, 1, 1)
	}
	const dates = "fresh=1&from=<-1>&to=<0>&"
	for query, want := range map[string]string{
		dates + "teams=bar&teams=office":            "ana cyd dan",
		dates + "teams=bar&except=1":                "ben dan lea",
		dates + "sites=soho":                        "ana",
		dates + "sites=venice":                      "ben cyd dan",
		dates + "sites=soho&teams=kitchen&except=1": "cyd dan lea",
		"fresh=1&from=<-1>&to=<5>&sites=soho":       "ana dan",
	} {
		file := s.send(s.Token, s.expand("GET /v1/payroll/export?format=csv&"+query, ""), nil, nil).body
		var ids []string
		for line := range strings.Lines(string(file)) {
			id, _, _ := strings.Cut(line, ",")
			ids = append(ids, id)
		}
		if strings.Join(ids, " ") != "employee "+want {
			t.Errorf("%s: want %s in\n%s", query, want, file)
		}
		n := len(strings.Fields(want))
		s.wantView(shown("/v1/payroll/totals?"+query, "people", "worked_seconds"), fmt.Sprint(n, n*3600))
	}
	s.wantInSheet(dates+"sites=soho&teams=bar&except=1", "Completeness", "[People 3] [Left out Team: bar] [Left out Site: Soho]")
	for _, query := range []string{"except=1", "sites=nowhere", "teams=Barr&except=1", "teams=", "teams=a%0Ab", strings.Repeat("&teams=a", 101)} {
		for _, route := range []string{"export", "totals"} {
			Call[object](s, s.Token, s.expand("GET /v1/payroll/"+route+"?"+dates, "")+query, nil, 400)
		}
	}
}
