package httpapi

import (
	"context"
	"encoding/csv"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3filter"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/feed"
	"github.com/punchclock/punchclock/node/punch"
)

// numbered is a Feed of n changes. arrive adds one.
type numbered struct {
	n      int64
	arrive chan struct{}
	fail   error
}

func (f *numbered) Changes(_ context.Context, company string, after int64, limit int) (list []feed.Change, _ error) {
	for seq := after + 1; seq <= f.n && len(list) < limit; seq++ {
		list = append(list, feed.Change{Seq: seq, Kind: "day", Employee: "anna", Date: "2026-02-28", At: now, Document: fmt.Sprintf(`{"company":%q,"n":%d}`, company, seq)})
	}
	return list, f.fail
}

func (f *numbered) Wait(ctx context.Context, _ string, after int64) (int64, error) {
	if f.n > after {
		return f.n, f.fail
	}
	select {
	case <-f.arrive:
		f.n++
		return f.n, f.fail
	case <-ctx.Done():
		return after, f.fail
	}
}

// decodeTexts lets openapi3filter compare exports, whose bodies are texts.
var decodeTexts = sync.OnceFunc(func() {
	openapi3filter.RegisterBodyDecoder("application/jsonl", openapi3filter.FileBodyDecoder)
	openapi3filter.RegisterBodyDecoder("text/csv", openapi3filter.FileBodyDecoder)
	openapi3filter.RegisterBodyDecoder("text/event-stream", openapi3filter.FileBodyDecoder)
})

// feedOf is a Feed without changes that fails as the sheets do.
type feedOf struct{ *sheets }

func (f feedOf) Changes(ctx context.Context, company string, _ int64, _ int) ([]feed.Change, error) {
	return nil, f.AtHome(ctx, company, func(string) error { return nil })
}

func (f feedOf) Wait(ctx context.Context, company string, after int64) (int64, error) {
	return max(1, after), f.AtHome(ctx, company, func(string) error { return nil })
}

type changesAnswer struct {
	Changes []struct {
		Seq                      int64
		Kind, Employee, Date, At string
		Document                 map[string]any
	}
	Next int64
}

func TestChangesAreReadByNumber(t *testing.T) {
	f := &numbered{n: 3, arrive: make(chan struct{}, 1)}
	h := newHarness(t, func(_ *Config, deps *Deps) { deps.Feed = f })
	payroll := h.as(t, auth.Payroll, "p")
	ask := func(query string) changesAnswer {
		t.Helper()
		got := h.send(t, request{method: "GET", path: "/v1/changes" + query, authorization: payroll})
		if got.status != http.StatusOK {
			t.Fatalf("%s: %d %s", query, got.status, got.body)
		}
		return mustDecode[changesAnswer](t, []byte(strings.NewReplacer(`"changes"`, `"Changes"`, `"next"`, `"Next"`, `"seq"`, `"Seq"`, `"kind"`, `"Kind"`,
			`"employee"`, `"Employee"`, `"date"`, `"Date"`, `"at"`, `"At"`, `"document"`, `"Document"`).Replace(string(got.body))))
	}
	if a := ask("?after=1&limit=1"); len(a.Changes) != 1 || a.Next != 2 || a.Changes[0].Seq != 2 || a.Changes[0].Document["company"] != "acme" {
		t.Errorf("%+v, want change 2", a)
	}
	if a := ask("?after=3&wait=10ms"); len(a.Changes) != 0 || a.Next != 3 {
		t.Errorf("%+v, want no change", a)
	}
	f.arrive <- struct{}{}
	if a := ask("?after=3&wait=30s"); len(a.Changes) != 1 || a.Next != 4 {
		t.Errorf("%+v, want the change that arrives", a)
	}
	for _, query := range []string{"?after=-1", "?after=x", "?limit=0", "?limit=1001", "?wait=31s", "?wait=1", "?since=1", "?after=1&after=2"} {
		if got := h.send(t, request{method: "GET", path: "/v1/changes" + query, authorization: payroll}); got.status != http.StatusBadRequest {
			t.Errorf("%s: %d, want 400", query, got.status)
		}
	}
	for role, want := range map[auth.Role]int{auth.Employee: 403, auth.Kiosk: 403, auth.Manager: 403, auth.Operator: 200} {
		if got := h.send(t, request{method: "GET", path: "/v1/changes", authorization: h.as(t, role, "anna")}); got.status != want {
			t.Errorf("%s: %d, want %d", role, got.status, want)
		}
	}
	// A node that drains must not keep callers for half a minute.
	h.draining.Store(true)
	began := time.Now()
	if a := ask("?after=4&wait=30s"); len(a.Changes) != 0 || time.Since(began) > 20*time.Second {
		t.Errorf("%+v after %s", a, time.Since(began))
	}
	f.fail = punch.Retryable(punch.Overloaded, time.Second, "too many", nil)
	if got := h.send(t, request{method: "GET", path: "/v1/changes", authorization: payroll}); got.status != http.StatusServiceUnavailable {
		t.Errorf("a full feed: %d", got.status)
	}
}

// rowsOf is a store of days in memory, three employees and some dates each.
type rowsOf struct {
	days    []feed.DayRow
	punches []feed.PunchRow
	broken  bool
	asked   int
	audited []string // who exported what
}

func (r *rowsOf) AuditExport(ctx context.Context, _ string, q feed.ExportQuery) error {
	actor := board.ActorOf(ctx)
	r.audited = append(r.audited, actor.Name+" "+actor.Role+" "+q.What)
	return nil
}

func (r *rowsOf) FoldsPending(context.Context, string, string, attendance.Date) (bool, error) {
	return false, nil
}

func (r *rowsOf) ExportMark(context.Context, string, feed.ExportQuery) (string, error) {
	return fmt.Sprint(len(r.days)), nil
}

func (r *rowsOf) ExportDays(_ context.Context, _ string, q feed.ExportQuery, after *feed.DayRow, byEmployee bool, limit int) (page []feed.DayRow, _ error) {
	if r.asked++; r.broken && r.asked > 1 {
		return nil, fmt.Errorf("the database is gone")
	}
	list := slices.Clone(r.days)
	key := func(d *feed.DayRow) string {
		if byEmployee {
			return d.Employee + d.Date.String()
		}
		return d.Date.String() + d.Employee
	}
	slices.SortFunc(list, func(a, b feed.DayRow) int { return strings.Compare(key(&a), key(&b)) })
	for _, d := range list {
		if d.Date >= q.From && d.Date <= q.To && (after == nil || key(&d) > key(after)) && len(page) < limit {
			page = append(page, d)
		}
	}
	return page, nil
}

func (r *rowsOf) ExportPunches(_ context.Context, _ string, _ feed.ExportQuery, after *feed.PunchRow, _ int) ([]feed.PunchRow, error) {
	if after != nil {
		return nil, nil
	}
	return r.punches, nil
}

func exportHarness(t *testing.T, rows *rowsOf) *harness {
	t.Helper()
	for d := range 1200 {
		for _, e := range []string{"anna", "=bob", "carl"} {
			date := attendance.DateOf(time.Date(2024, 1, 1+d, 0, 0, 0, 0, time.UTC))
			rows.days = append(rows.days, feed.DayRow{Employee: e, Date: date, Revision: 1, Document: fmt.Sprintf(
				`{"company":"acme","employee":%q,"date":%q,"zone":"UTC","status":"present","totals":{"worked_seconds":3600,"late_seconds":-60},"complete":{"until":"2024-01-01T00:00:00Z"},"inputs":{"punches":2}}`,
				e, date)})
		}
	}
	sheets := &sheets{rules: board.Company{Settings: []attendance.Settings{mustSettings(t)}}}
	return newHarness(t, func(_ *Config, deps *Deps) { deps.Exports, deps.Attendance, deps.Homes = rows, sheets, sheets })
}

func mustSettings(t *testing.T) attendance.Settings {
	t.Helper()
	s, err := attendance.ParseSettings([]byte(`{"zone":"Europe/Berlin"}`))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestExportsEndWithALineAboutTheWhole(t *testing.T) {
	rows := &rowsOf{}
	h := exportHarness(t, rows)
	payroll := h.as(t, auth.Payroll, "p")
	got := h.send(t, request{method: "GET", path: "/v1/export/days?from=2024-01-01&to=2024-12-31", authorization: payroll})
	cells, err := csv.NewReader(strings.NewReader(string(got.body))).ReadAll()
	if err != nil || got.status != http.StatusOK {
		t.Fatalf("%d, %v", got.status, err)
	}
	last := cells[len(cells)-1]
	if len(cells) != 3*366+2 || last[0] != "#end" || last[1] != "rows=1098" || cells[1][1] != "'=bob" || cells[2][1] != "anna" || cells[1][15] != "-60" {
		t.Errorf("%d lines, %v, %v", len(cells), cells[1], last)
	}
	again := h.send(t, request{method: "GET", path: "/v1/export/days?from=2024-01-01&to=2024-12-31", authorization: payroll,
		header: http.Header{"If-None-Match": {`"x", ` + got.header.Get("ETag")}}})
	if again.status != http.StatusNotModified || len(again.body) != 0 {
		t.Errorf("the same rows: %d %.50s, want 304", again.status, again.body)
	}
	totals := h.send(t, request{method: "GET", path: "/v1/export/totals?from=2024-01-01&to=2024-12-31&format=jsonl", authorization: payroll})
	lines := strings.Split(strings.TrimSpace(string(totals.body)), "\n")
	if len(lines) != 4 || !strings.Contains(lines[1], `"worked_seconds":1317600`) || !strings.Contains(lines[3], `"end":{"rows":3`) {
		t.Errorf("%s", totals.body)
	}
	for _, path := range []string{"days?from=2024-01-01", "days?from=2024-02-01&to=2024-01-01", "days?from=2024-01-01&to=2025-01-02", "days?from=2024-01-01&to=2024-01-01&format=xls"} {
		if got := h.send(t, request{method: "GET", path: "/v1/export/" + path, authorization: payroll}); got.status != http.StatusBadRequest {
			t.Errorf("%s: %d, want 400", path, got.status)
		}
	}
	if got := h.send(t, request{method: "GET", path: "/v1/export/days?from=2024-01-01&to=2024-01-01", authorization: h.as(t, auth.Employee, "anna")}); got.status != http.StatusForbidden {
		t.Errorf("an employee: %d, want 403", got.status)
	}
	if want := []string{"p payroll days", "p payroll totals"}; !slices.Equal(rows.audited, want) {
		t.Errorf("the audit log has %q, want %q: an export without rows or with a wrong query is none", rows.audited, want)
	}
}

func TestPunchesAreExportedWithSourceAndNote(t *testing.T) {
	rows := &rowsOf{punches: []feed.PunchRow{{Receipt: punch.Receipt{Employee: "anna", ID: punch.NewID(), Kind: punch.In, PunchedAt: now}, Source: "gate", Note: "@SUM(1)"}}}
	h := exportHarness(t, rows)
	got := h.send(t, request{method: "GET", path: "/v1/export/punches?from=2024-01-01&to=2024-01-02", authorization: h.as(t, auth.Payroll, "p")})
	if !strings.Contains(string(got.body), ",gate,'@SUM(1),") || !strings.Contains(string(got.body), "2026-03-01T08:00:00.123456Z") {
		t.Errorf("%s", got.body)
	}
}

// TestABrokenExportBreaksItsConnection holds that a part is never taken for the whole.
func TestABrokenExportBreaksItsConnection(t *testing.T) {
	h := exportHarness(t, &rowsOf{broken: true})
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.url+"/v1/export/days?from=2024-01-01&to=2024-12-31", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", h.as(t, auth.Payroll, "p"))
	rows := 0
	resp, err := h.client.Do(req)
	if err == nil {
		buf := make([]byte, 1<<20)
		for err == nil {
			var n int
			n, err = resp.Body.Read(buf)
			rows += strings.Count(string(buf[:n]), "\n")
		}
		_ = resp.Body.Close()
	}
	if (rows == 0 && err == nil) || err.Error() == "EOF" {
		t.Errorf("%d lines, then %v; want a broken connection", rows, err)
	}
}

func TestExportedRowsSayUpToWhenTheyAreComplete(t *testing.T) {
	today := attendance.DateOf(now)
	rows := &rowsOf{days: []feed.DayRow{{Employee: "anna", Date: today - 1, Document: `{"complete":{}}`}}}
	h := newHarness(t, func(c *Config, d *Deps) { withSheets(newSheets(t))(c, d); d.Exports = rows })
	for what, want := range map[string]string{"days": "2026-03-01T04:00:00", "totals": "2026-03-01T08:40:00"} {
		for format, line := range map[string]int{"csv": 1, "jsonl": 0} {
			got := h.get(t, "/v1/export/"+what+"?from=2026-02-28&to=2026-03-01&format="+format, auth.Payroll, "p")
			if row := strings.Split(string(got.body), "\n")[line]; !strings.Contains(row, want) {
				t.Errorf("%s as %s has %s, want it complete until %s", what, format, row, want)
			}
		}
	}
}

func TestALostCursorIsRefusedWithoutWaiting(t *testing.T) {
	lost := &numbered{fail: punch.Errorf(punch.Conflict, "change 7 was lost")}
	h := newHarness(t, func(_ *Config, deps *Deps) { deps.Feed = lost })
	for _, query := range []string{"?after=7", "?after=7&wait=30s"} {
		got := h.send(t, request{method: "GET", path: "/v1/changes" + query, authorization: h.as(t, auth.Payroll, "p")})
		if got.status != http.StatusConflict || !strings.Contains(string(got.body), "change 7 was lost") {
			t.Errorf("%s: %d %s, want 409 with the reason", query, got.status, got.body)
		}
	}
}
