package compat

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// lastWithTable2025c is release 0.6.
const lastWithTable2025c = "92e1c07"

// TestAClosedRunInVancouverSurvivesTheNewTable follows docs/operations/time-zones.md. With the new table the imported day is an
// hour late, so its last hour waits for approval and causes an adjustment, which moving the punches must cancel.
// Nobody rebuilds the days, because the checklist settles them.
func TestAClosedRunInVancouverSurvivesTheNewTable(t *testing.T) {
	longtest.SkipLanding(t, "the guard and the command have tests of their own")
	t.Parallel()
	day := time.Date(2026, time.December, 14, 0, 0, 0, 0, time.UTC)
	if time.Since(day) > 360*24*time.Hour {
		t.Skip("punches that arrive more than a year late do not count, so this test needs scripts/test-date")
	}
	release := filepath.Join(filepath.Dir(releases(t)[0]), lastWithTable2025c)
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, release)
	c := s.newTenant("dock")
	c.put("settings", `{"zone":"America/Vancouver","outside_shift":{}}`)
	c.put("employees", "employee,name\nana,Ana\n")
	c.call(c.token, "POST", "/v1/shifts?rebuild=1", `{"changes":[{"employee":"ana","date":"2026-12-14","shift":{"start":"08:00","end":"16:00"}}]}`)
	s.run("punches", "import", "--endpoint="+s.url(), "--company=dock", "--token-file="+s.file("token", c.token), "--zone=America/Vancouver",
		s.file("cards.csv", "employee,date,in,out\nana,2026-12-14,08:00,16:00\n"))
	c.wantWorked("ana", day, 8*time.Hour)
	c.call(c.token, "PUT", "/v1/periods/december", `{"from":"2026-12-01","to":"2026-12-31","closed":true,"accept_incomplete":true}`)

	s.upgradeToToday(today)
	checklist := func() string { return c.call(c.token, "GET", "/v1/pay-runs/checklist?date=2027-01-01", "") }
	owes := func() bool {
		return c.holds(`SELECT 1 FROM adjustments WHERE company_id = $1 HAVING sum((document::jsonb->'totals'->>'worked_seconds')::int) <> 0`)
	}
	if got := checklist(); !strings.Contains(got, `"misplaced_punches":{"count":2,`) {
		t.Errorf("the next run's checklist lacks the two punches: %s", got)
	}
	if !owes() {
		t.Fatal("the new table has caused no adjustment, so the test proves nothing")
	}
	if said := s.run("punches", "rezone", "dock", "--from=2026-10-31", "--move", s.database()); !strings.Contains(said, "2 punches were moved") {
		t.Errorf("rezone said:\n%s", said)
	}
	if got := checklist(); strings.Contains(got, "misplaced_punches") {
		t.Errorf("the checklist still has the moved punches: %s", got)
	}
	if owes() {
		t.Error("the adjustments do not cancel each other after the punches were moved")
	}
	c.wantWorked("ana", day, 8*time.Hour)
}
