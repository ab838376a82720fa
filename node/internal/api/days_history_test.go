package api

import (
	"strconv"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
)

func TestAHistoryIsReadInPages(t *testing.T) {
	const changes = 1500 // more than a page holds
	s := newShop(t)
	s.exec(`INSERT INTO changes (crdb_region, company_id, seq, kind, employee_id, work_date, document, changed_at)
		SELECT 'eu-west', $1, n, 'day', 'anna', '2026-02-28', '{}', $2 FROM generate_series(1, $3) AS n`, now, changes)
	h := s.serve(t)
	const path = "/v1/employees/anna/days/2026-02-28/history"
	type page struct {
		Employee string       `json:"employee"`
		Date     string       `json:"date"`
		Changes  []wireChange `json:"changes"`
		Next     string       `json:"next"`
	}

	got := mustDecode[page](t, h.get(t, path, auth.Employee, "anna").body)
	if got.Next != strconv.Itoa(len(got.Changes)) {
		t.Fatalf("the first page has %d changes and the cursor %q, want the number of its last change", len(got.Changes), got.Next)
	}
	read := got.Changes
	for got.Next != "" {
		got = mustDecode[page](t, h.get(t, path+"?cursor="+got.Next, auth.Employee, "anna").body)
		read = append(read, got.Changes...)
	}
	if len(read) != changes || read[changes-1].Seq != changes {
		t.Errorf("the pages have %d changes, want each of the %d once", len(read), changes)
	}
	for _, cursor := range []string{"x", "-1"} {
		if got := h.get(t, path+"?cursor="+cursor, auth.Employee, "anna"); got.problem(t).Field != "cursor" {
			t.Errorf("the cursor %s: %d %s, want a refusal that names it", cursor, got.status, got.body)
		}
	}
}
