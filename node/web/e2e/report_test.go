package e2e_test

import (
	"bytes"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestAFigureOfTheAttendanceReportOpensItsDays(t *testing.T) {
	longtest.Land(t, "it is the journey of the attendance report")
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "Anna", "team": "Bar"}, {"employee": "ben", "name": formulaName}})
	s.Post("/v1/roster/absences?rebuild=1", object{"employee": "ben", "date": s.DateIn(-2), "kind": "sick"})
	s.Punch(s.token, "anna", "in", s.At(-2*24+1, 22))
	s.Punch(s.token, "anna", "out", s.At(-2*24+2, 0))
	p := s.open("/board/attendance?month="+s.DateIn(-2)[:7], s.token)
	p.sees("Clock-ins by the start of the shift: 0 of 1")
	p.sees("20–25 minutes after: 1")
	p.sees("1 day · 1:00")
	p.sound()

	p.hit("Bar, Times late: 1")
	p.sees("Bar · Times late")
	p.hit("Anna, Times late: 1")
	p.sees("22 min")
	p.await(`document.querySelectorAll(".report-days li").length === 1`)
	p.click(".report-days button")
	p.sees("1:22")
	p.hit("Close")
	p.await(`document.querySelectorAll("dialog[open]").length === 2`)
}

func TestClerkLeavesOutATeamAndPreparesTheFileForExcel(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "name": "王芳"}, {"employee": "ben", "name": "Ben", "team": "Agency"}})
	layout := object{"name": "Wages", "separator": ",", "decimal_mark": ".", "columns": []object{{"field": "name", "label": "Who"}}}
	layout["excludes"] = []string{"regular_hours"}
	api[object](s, s.token, "PUT /v1/payroll/layouts/wages", layout, 200)
	for _, id := range []string{"anna", "ben"} {
		s.Punch(s.token, id, "in", s.At(1, 0))
		s.Punch(s.token, id, "out", s.At(2, 30))
	}
	p := s.open("/board/payrun/"+s.DateIn(0), s.TokenOf("payroll", "pat"))
	p.sees("Worked hours 3:00")
	p.hit("Options for downloads")
	p.enter("People to export", "except")
	p.hit("Agency")
	p.sees("Everyone except Agency Worked hours 1:30")
	if file := p.download("Download CSV"); !bytes.HasPrefix(file, []byte("employee,")) || len(readRecords(t, file)) != 1 {
		t.Errorf("want one person and no byte-order mark in %q", file)
	}
	api[object](s, s.token, "PUT /v1/employees/anna", object{"team": "Agency"}, 204)
	p.hit("Download CSV")
	p.sees("have changed teams since an earlier file")
	p.sound()
	if file := p.download("Use the same teams as the first file"); len(readRecords(t, file)) != 1 {
		t.Errorf("want the same person again in %q", file)
	}
	api[object](s, s.token, "PUT /v1/employees/anna", object{"team": ""}, 204)
	p.hit("Prepare CSV files for Excel")
	p.sound()
	for button, start := range map[string]string{"Download CSV": "\uFEFFemployee,", "Download workbook": "PK"} {
		if file := p.download(button); !bytes.HasPrefix(file, []byte(start)) {
			t.Errorf("%s gives %.20q, want %q first", button, file, start)
		}
	}
	p.hit("Download Wages")
	if got, want := string(p.download("Download anyway")), "\uFEFFWho\r\n王芳\r\n"; got != want {
		t.Errorf("the layout gives %q, want %q", got, want)
	}
}
