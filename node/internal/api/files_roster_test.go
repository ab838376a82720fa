package api

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/punchclock/punchclock/node/internal/access/auth"
)

func TestAnImportReportsHowItReadTheFile(t *testing.T) {
	book := excelize.NewFile()
	for cell, row := range map[string][]any{"A1": {"Staff"}, "A3": {"Personalnummer", "Name", "Shoe size"}, "A4": {4711, "Jörg", 44}} {
		if err := book.SetSheetRow("Sheet1", cell, &row); err != nil {
			t.Fatal(err)
		}
	}
	workbook, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	var pins strings.Builder // too few in any one transaction to exceed the limit
	for i := range maxRosterPINs + 1 {
		fmt.Fprintf(&pins, "a%d,A,1234\nb%[1]d,B,\nc%[1]d,C,\n", i)
	}
	const dates = "employee,name,active_from\nanna,Anna,03/04/2026\n"
	const calendar = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART;VALUE=DATE:20261225\nSUMMARY:Christmas\nEND:VEVENT\nEND:VCALENDAR\n"
	for _, c := range []struct {
		path, body    string
		status, saved int
		want          string
	}{
		{"employees?dry_run=1", workbook.String(), 200, 0, `"ignored":["Shoe size"]`},
		{"employees?dry_run=1", workbook.String(), 200, 0, `"created":1`},
		{"employees?sheet=Other", workbook.String(), 400, 0, `"candidates":["Sheet1"]`},
		{"employees", dates, 200, 0, `"code":"ambiguous_date_order"`},
		{"employees?date_order=dmy", dates, 200, 1, `"date_order":"dmy"`},
		{"employees?date_order=odd", dates, 400, 0, `the parameter date_order`},
		{"employees?map=employee%3DKey&map=name%3DWho&encoding=windows-1252", "Key;Who\n7;J\xf6rg\n1.2E+11;Ben\n", 200, 1, `"code":"damaged_cell"`},
		{"employees", "employee,name,pin\n" + pins.String(), 413, 0, "PIN"},
		{"employees", "employee,name\nanna,Anna\n" + strings.Repeat("x,\n", 1500), 413, 1, `"result":{"read":1001,"created":1,`},
		{"holidays?calendar=berlin", calendar, 200, 0, `"read":1`},
	} {
		s := newShop(t)
		h := s.serve(t)
		got := h.send(t, request{method: "POST", path: "/v1/roster/" + c.path, body: c.body, authorization: h.as(t, auth.Manager, "boss"),
			header: http.Header{"Content-Type": {"application/octet-stream"}}})
		if saved := s.employees(); got.status != c.status || len(saved) != c.saved || !strings.Contains(string(got.body), c.want) {
			t.Errorf("%s: %d %.500s, %d saved; want %d with %s, %d saved", c.path, got.status, got.body, len(saved), c.status, c.want, c.saved)
		}
	}
}
