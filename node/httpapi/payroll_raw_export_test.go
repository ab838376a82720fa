package httpapi

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/feed"
	"github.com/punchclock/punchclock/node/timesheet"
)

// askedRange remembers which punches an export asked for.
type askedRange struct {
	rowsOf
	query feed.ExportQuery
}

func (r *askedRange) ExportPunches(_ context.Context, _ string, q feed.ExportQuery, _ *feed.PunchRow, _ int) ([]feed.PunchRow, error) {
	r.query = q
	return nil, nil
}

func TestLocalDatesOfAnExportFollowTheCompanysClocks(t *testing.T) {
	for _, c := range []struct {
		zone, date, start string
		hours             float64
	}{
		{"Europe/Berlin", "2025-03-30", "2025-03-29T23:00:00Z", 23},
		{"Pacific/Kiritimati", "2025-06-01", "2025-05-31T10:00:00Z", 24},
		{"America/Havana", "2025-03-09", "2025-03-09T05:00:00Z", 23}, // midnight is skipped
		{"America/Havana", "2025-11-02", "2025-11-02T04:00:00Z", 25}, // midnight comes twice
	} {
		rows, settings := &askedRange{}, mustSettings(t)
		settings.Zone = c.zone
		s := &sheets{rules: board.Company{Settings: []attendance.Settings{settings}}}
		h := newHarness(t, func(_ *Config, d *Deps) { d.Exports, d.Attendance, d.Homes = rows, s, s })
		path := "/v1/export/punches?from=" + c.date + "&to=" + c.date
		local := h.get(t, path+"&dates=local", auth.Payroll, "p")
		if q := rows.query; q.Start.Format(time.RFC3339) != c.start || q.End.Sub(q.Start).Hours() != c.hours {
			t.Errorf("%s in %s is %s to %s, want %v hours from %s", c.date, c.zone, q.Start, q.End, c.hours, c.start)
		}
		if utc := h.get(t, path, auth.Payroll, "p"); !rows.query.End.IsZero() || utc.header.Get("ETag") == local.header.Get("ETag") {
			t.Errorf("without dates=local the query is %+v with the ETag %s, want UTC dates and another ETag", rows.query, utc.header.Get("ETag"))
		}
	}
	h := newHarness(t)
	for _, query := range []string{"punches?dates=berlin", "punches?dates=", "days?dates=utc"} {
		if got := h.get(t, "/v1/export/"+query+"&from=2025-01-01&to=2025-01-01", auth.Payroll, "p"); got.status != http.StatusBadRequest {
			t.Errorf("%s: %d, want 400", query, got.status)
		}
	}
}

// askedLook remembers how the latest page of people was read.
type askedLook struct {
	*sheets
	look board.Look
}

func (a *askedLook) People(ctx context.Context, home string, q board.Span, look board.Look) ([]board.Person, bool, time.Duration, error) {
	a.look = look
	return a.sheets.People(ctx, home, q, look)
}

func TestTotalsAndExportsMayUseACurrentStandbyUnlessFresh(t *testing.T) {
	rows, s := &askedRange{}, &askedLook{sheets: newSheets(t)}
	h := newHarness(t, withSheets(s.sheets), func(_ *Config, d *Deps) {
		d.Exports, d.Attendance = rows, s
		d.Settle = func(context.Context, timesheet.Settlement, time.Duration) timesheet.Settled {
			return timesheet.Settled{Done: true}
		}
	})
	const dates = "?from=2026-02-01&to=2026-02-27"
	for query, primary := range map[string]bool{dates: false, dates + "&fresh=1": true} {
		if got := h.get(t, "/v1/export/punches"+query, auth.Payroll, "p"); got.status != http.StatusOK || rows.query.Primary != primary {
			t.Errorf("the export %s: %d with the query %+v", query, got.status, rows.query)
		}
		if got := h.get(t, "/v1/totals"+query, auth.Payroll, "p"); got.status != http.StatusOK || s.look != (board.Look{Fresh: true, Nearby: !primary}) {
			t.Errorf("the totals %s: %d, read with %+v", query, got.status, s.look)
		}
	}
	if got := h.get(t, "/v1/export/punches"+dates+"&fresh=yes", auth.Payroll, "p"); got.status != http.StatusBadRequest {
		t.Errorf("fresh=yes: %d, want 400", got.status)
	}
}
