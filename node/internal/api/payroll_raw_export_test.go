package api

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/punch"
)

func TestLocalDatesOfAnExportFollowTheCompanysClocks(t *testing.T) {
	for _, c := range []struct {
		zone, date, start string
		hours             int
	}{
		{"Europe/Berlin", "2025-03-30", "2025-03-29T23:00:00Z", 23},
		{"Pacific/Kiritimati", "2025-06-01", "2025-05-31T10:00:00Z", 24},
		{"America/Havana", "2025-03-09", "2025-03-09T05:00:00Z", 23}, // midnight is skipped
		{"America/Havana", "2025-11-02", "2025-11-02T04:00:00Z", 25}, // midnight comes twice
	} {
		start, err := time.Parse(time.RFC3339, c.start)
		if err != nil {
			t.Fatal(err)
		}
		end := start.Add(time.Duration(c.hours) * time.Hour)
		s := newShop(t)
		s.apply(change.Settings{attendance.DefaultSettings(c.zone)})
		for employee, at := range map[string]time.Time{"before": start.Add(-time.Second), "first": start, "last": end.Add(-time.Second), "after": end} {
			s.record(punch.Request{Employee: employee, Kind: punch.In, At: at})
		}
		h := s.serve(t)
		exported := func(query string) (employees []string, tag string) {
			got := h.get(t, "/v1/export/punches?format=jsonl&from="+c.date+"&to="+c.date+query, auth.Payroll, "p")
			for _, employee := range []string{"before", "first", "last", "after"} {
				if strings.Contains(string(got.body), `"employee":"`+employee+`"`) {
					employees = append(employees, employee)
				}
			}
			return employees, got.header.Get("ETag")
		}

		local, localTag := exported("&dates=local")
		if !slices.Equal(local, []string{"first", "last"}) {
			t.Errorf("%s in %s has the punches %q, want those of the %d hours from %s", c.date, c.zone, local, c.hours, c.start)
		}
		if utc, tag := exported(""); slices.Equal(utc, local) || tag == localTag {
			t.Errorf("without dates=local the punches are %q with the ETag %s, want UTC dates and another ETag", utc, tag)
		}
	}
	h := newHarness(t)
	for _, query := range []string{"punches?dates=berlin", "punches?dates=", "days?dates=utc"} {
		if got := h.get(t, "/v1/export/"+query+"&from=2025-01-01&to=2025-01-01", auth.Payroll, "p"); got.status != http.StatusBadRequest {
			t.Errorf("%s: %d, want 400", query, got.status)
		}
	}
}

func TestExportsMayUseACurrentStandbyUnlessFresh(t *testing.T) {
	const dates = "from=2026-02-01&to=2026-02-27"
	for query, primary := range map[string]bool{dates: false, dates + "&fresh=1": true} {
		if q, err := parseExportQuery("punches", query); err != nil || q.Primary != primary {
			t.Errorf("%s is read as %+v, %v; want Primary to be %t", query, q, err, primary)
		}
	}
	if got := newHarness(t).get(t, "/v1/export/punches?"+dates+"&fresh=yes", auth.Payroll, "p"); got.status != http.StatusBadRequest {
		t.Errorf("fresh=yes: %d, want 400", got.status)
	}
}
