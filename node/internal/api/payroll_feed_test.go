package api

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3filter"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/feed"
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

// feedOf is a Feed without changes that fails as the shop does.
type feedOf struct{ *shop }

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

// newShopWithAYear has an hour of work of three employees on every date of 2024, and on the dates around it.
func newShopWithAYear(t *testing.T) *shop {
	t.Helper()
	s := newShop(t)
	s.exec(`INSERT INTO days (crdb_region, company_id, work_date, employee_id, revision, seq, status, fold_version, zone_version, punches,
			digest, rules, folded_at, document)
		SELECT 'eu-west', $1, d::date, e, 1, 1, 'present', 1, '', 2, '', '', now(), format($2, $1::text, e, d::date)
		FROM generate_series('2023-12-31'::date, '2025-01-01', '1 day') AS d, unnest(ARRAY['anna', '=bob', 'carl']) AS e`,
		`{"company":"%s","employee":"%s","date":"%s","zone":"UTC","status":"present","totals":{"worked_seconds":3600,"late_seconds":-60},`+
			`"complete":{"until":"2024-01-01T00:00:00Z"},"inputs":{"punches":2}}`)
	return s
}

func TestExportsEndWithALineAboutTheWhole(t *testing.T) {
	s := newShopWithAYear(t)
	h := s.serve(t)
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
	audited := s.texts(`SELECT actor || ' ' || role || ' ' || split_part(subject, ' ', 1) FROM audit WHERE company_id = $1 AND action = 'export' ORDER BY done_at`)
	if want := []string{"p payroll days", "p payroll totals"}; !slices.Equal(audited, want) {
		t.Errorf("the audit log has %q, want %q: an export without rows or with a wrong query is none", audited, want)
	}
}

func TestPunchesAreExportedWithSourceAndNote(t *testing.T) {
	s := newShop(t)
	s.record(punch.Request{Employee: "anna", Kind: punch.In, At: now, Note: "@SUM(1)"})
	h := s.serve(t)
	got := h.send(t, request{method: "GET", path: "/v1/export/punches?from=2026-03-01&to=2026-03-02", authorization: h.as(t, auth.Payroll, "p")})
	if !strings.Contains(string(got.body), ",gate,'@SUM(1),") || !strings.Contains(string(got.body), "2026-03-01T08:00:00.123456Z") {
		t.Errorf("%s", got.body)
	}
}

// TestABrokenExportBreaksItsConnection holds that a part is never taken for the whole.
func TestABrokenExportBreaksItsConnection(t *testing.T) {
	const path = "/v1/export/days?from=2024-01-01&to=2024-12-31"
	s := newShopWithAYear(t)
	var reads, failing atomic.Int64
	s.fail = func() error {
		if reads.Add(1) == failing.Load() {
			return errors.New("the database is gone")
		}
		return nil
	}
	h := s.serve(t)
	h.get(t, path, auth.Payroll, "p")
	failing.Store(2 * reads.Load()) // the last read of the next export

	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, h.url+path, nil)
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
	h := newStaffedShop(t).serve(t)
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
