package e2e_test

import (
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

const formulaName = `=1+1 <img src=x> _x0041_ & "Zoë"`

// payFile downloads the payroll export of some days, counted from today.
func (s *shop) payFile(from, to int, query string) []byte {
	s.t.Helper()
	return s.exported("/v1/payroll/export", from, to, query)
}

func (s *shop) exported(path string, from, to int, query string) []byte {
	s.t.Helper()
	url := fmt.Sprintf("%s%s?from=%s&to=%s&%s", s.URL(), path, s.DateIn(from), s.DateIn(to), query)
	r, _ := http.NewRequestWithContext(s.t.Context(), http.MethodGet, url, nil)
	r.Header.Set("Authorization", "Bearer "+s.token)
	response, err := http.DefaultClient.Do(r)
	if err != nil {
		s.t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	file, err := io.ReadAll(response.Body)
	h := response.Header
	unsized := strings.HasPrefix(h.Get("Content-Type"), "text/csv") && response.ContentLength < 0
	if err != nil || response.StatusCode != http.StatusOK || unsized || h.Get("Punchclock-Complete-Until") == "" {
		s.t.Fatalf("GET %s: %v, %s %v %.300q", url, err, response.Status, h, file)
	}
	return file
}

func wantRecord(t *testing.T, rows []record, want record) {
	t.Helper()
	if !slices.ContainsFunc(rows, func(r record) bool {
		for header, cell := range want {
			if !strings.Contains(r[header], cell) {
				return false
			}
		}
		return true
	}) {
		t.Errorf("no row has %q among %q", want, rows)
	}
}

func TestPayrollFilesEqualTheTotalsAcrossAClosing(t *testing.T) {
	longtest.Keep(t, "it is the main path of payroll exports")
	t.Parallel()
	s := newAPIShop(t, "anna", "007")
	s.Post("/v1/roster/employees", object{"employee": "007", "name": formulaName, "team": "Bar"})
	s.Post("/v1/roster/schedules?rebuild=1", object{
		"schedule": "early", "effective_from": s.DateIn(-9), "cycle_start": s.DateIn(-9), "cycle": []object{{"start": "01:00", "end": "09:00"}},
		"overtime_tiers": []object{{"basis": "day", "after_minutes": 480, "multiplier": 1.5}, {"basis": "day", "after_minutes": 540, "multiplier": 2}},
	})
	s.Post("/v1/roster/absences?rebuild=1", object{"employee": "007", "date": s.DateIn(-3), "kind": "jury"})
	work := func(day, minutes int) {
		s.Punch(s.token, "anna", "in", s.At(24*day+1, 0))
		s.Punch(s.token, "anna", "out", s.At(24*day+1, minutes))
	}
	work(-6, 480)
	work(-3, 560)
	s.Punch(s.token, "007", "in", s.At(-4*24+1, 30))
	state := s.Env.State()
	period := fmt.Sprintf(`{"from":%q,"to":%q,"closed":true,"accept_incomplete":true}`, s.DateIn(-6), s.DateIn(-5))
	if err := state.Call(t.Context(), s.token, "PUT", "/v1/periods/first", period, &object{}); err != nil {
		t.Fatal(err)
	}
	work(-5, 510)

	wantRecord(t, readRecords(t, s.payFile(-6, -5, "format=csv")), record{"employee": "anna", "worked_hours": "8.00", "adjusted_hours": "0.00"})
	rows := readRecords(t, s.payFile(-4, -3, "format=csv"))
	if len(rows) != 2 {
		t.Fatalf("want a row for each of two people and no footer: %q", rows)
	}
	wantRecord(t, rows, record{"name": "ANNA", "regular_hours": "16.00", "overtime_hours:1.5": "1.50", "overtime_hours:2": "0.33", "adjusted_hours": "8.50"})
	wantRecord(t, rows, record{"name": "'" + formulaName, "team": "Bar", "absence_hours:jury": "8.00", "absence_days:jury": "1.00"})
	offered := api[map[string][]string](s, s.token, "GET /v1/payroll/amounts", nil, 200)["amounts"]
	if !slices.Contains(offered, "overtime_hours:1.5") || !slices.Contains(offered, "absence_days:jury") {
		t.Errorf("the company's tiers and kinds are missing from %q", offered)
	}

	sums := api[object](s, s.token, "GET /v1/payroll/totals?fresh=1&except=1&teams=Bar&from="+s.DateIn(-4)+"&to="+s.DateIn(-3), nil, 200)
	if got := fmt.Sprint(sums["regular_seconds"], sums["overtime_seconds"], sums["adjusted_seconds"]); got != "57600 6600 30600" {
		t.Errorf("the totals without the bar are %v, want those of Anna's row", sums)
	}

	workbook := s.payFile(-4, -3, "")
	totals := api[struct{ Employees []attendance.Period }](s, s.token, "GET /v1/totals?fresh=1&from="+s.DateIn(-4)+"&to="+s.DateIn(-3), nil, 200)
	t.Run("LibreOffice", func(t *testing.T) {
		longtest.Skip(t, "it starts LibreOffice")
		sheets := openWorkbook(t, workbook)
		if first := sheets["Summary"][0]; len(sheets) != 6 || first["Employee ID"] != "007" || first["Name"] != formulaName {
			t.Errorf("want six sheets, and text as it was entered: %q", sheets)
		}
		daily := map[string]int64{}
		for _, day := range sheets["Days"] {
			daily[day["Name"]] += day.seconds(t, "Worked hours")
		}
		for i, total := range totals.Employees {
			row := sheets["Summary"][i]
			if worked := row.seconds(t, "Worked hours"); worked != daily[row["Name"]] || worked != total.WorkedRounded+row.seconds(t, "Included adjustments") {
				t.Errorf("summary %q, but the days have %v and the API %d seconds", row, daily, total.WorkedRounded)
			}
		}
		// A fold between the late in and the late out makes two adjustments of that day instead of one.
		var adjusted int64
		for _, day := range sheets["Days"] {
			if strings.Contains(day["Notes"], "Adjustment") {
				adjusted += day.seconds(t, "Worked hours")
			}
		}
		if adjusted != 510*60 {
			t.Errorf("the adjustments add up to %d seconds, want eight and a half hours: %q", adjusted, sheets["Days"])
		}
		wantRecord(t, sheets["Days"], record{"In": "01:00", "Out": "09:30", "Notes": "Adjustment"})
		wantRecord(t, sheets["Exceptions"], record{"Employee ID": "007", "Exception": "Missing clock-out"})
		wantRecord(t, sheets["Completeness"], record{"Item": "People", "Value": "2"})
	})
}

func TestPayrollExportRefusals(t *testing.T) {
	t.Parallel()
	s := newAPIShop(t, "anna")
	const path = " /v1/payroll/layouts/mine"
	layout := object{"name": "Mine", "separator": ";", "decimal_mark": ",", "columns": []object{{"field": "name", "label": "Who"}}}
	export := "GET /v1/payroll/export?from=" + s.DateIn(0) + "&to=" + s.DateIn(1)
	clerk, employee := s.TokenOf("payroll", "pat"), s.TokenOf("employee", "anna")
	for _, line := range []string{export, "GET /v1/payroll/layouts", "GET /v1/payroll/amounts", "PUT" + path, "DELETE" + path} {
		api[object](s, employee, line, nil, 403)
	}
	api[object](s, clerk, "GET /v1/payroll/layouts", nil, 200)
	api[object](s, clerk, "PUT"+path, layout, 200)
	api[object](s, clerk, "PUT"+path, object{"name": "Broken"}, 400)
	for query, status := range map[string]int{"format=pdf": 400, "language=xx": 400, "format=xlsx&layout=mine": 400, "layout=mine": 409} {
		api[object](s, clerk, export+"&"+query, nil, status)
	}
	if got := string(s.payFile(0, 1, "layout=mine&accept_incomplete=1")); got != "Who\r\nANNA\r\n" {
		t.Errorf("the saved layout gives %q", got)
	}
	for range 2 {
		api[object](s, clerk, "DELETE"+path, nil, 200)
	}
	api[object](s, clerk, export+"&layout=mine", nil, 404)
}

func TestClerkSavesALayoutAndDownloadsIt(t *testing.T) {
	longtest.Land(t, "it is the journey of export layouts")
	t.Parallel()
	s := newShop(t, "anna")
	in := s.Punch(s.token, "anna", "in", s.At(1, 0))
	s.Punch(s.token, "anna", "out", s.At(2, 30))
	p := s.open("/board/payrun/"+s.DateIn(0), s.TokenOf("payroll", "pat"))
	p.hit("New layout")
	p.enter("Name", "Wages")
	p.enter("Rows", "code")
	p.enter("Separator", ";")
	p.enter("Decimal mark", ",")
	for i, code := range []string{"100", "110", "200", "210"} {
		p.enter(fmt.Sprint("Pay code ", i+1), code)
	}
	p.hit("Move up: Column 2")
	p.sound()
	p.picture("export-layout")
	p.hit("Save")
	p.hit("Download Wages")
	p.sees("Hours may be missing")
	if got, want := string(p.download("Download anyway")), "Pay code;Employee ID;Quantity\r\n100;anna;1,50\r\n"; got != want {
		t.Errorf("the layout gives %q, want %q", got, want)
	}
	p.hit("Edit Wages")
	p.enter("Name", formulaName)
	p.hit("Save")
	p.hit("Raw data")
	p.sees(formulaName)
	p.sound()
	p.enter("Content", "punches")
	wantRecord(t, readRecords(t, p.download("Download raw data")), record{"id": in})
	wantRecord(t, readRecords(t, p.download("Download CSV")), record{"name": "ANNA", "worked_hours": "1.50", "complete": "false"})
	p.hit("Edit " + formulaName)
	p.hit("Delete layout")
	p.await(`!document.body.innerText.includes("Zoë")`)
}
