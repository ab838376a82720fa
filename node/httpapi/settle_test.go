package httpapi

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/timesheet"
)

func TestUncheckedDaysAreNeverCalledComplete(t *testing.T) {
	s := newSheets(t)
	s.rules.Sources = nil
	h := newHarness(t, withSheets(s))
	h.deps.Settle = func(context.Context, timesheet.Settlement, time.Duration) timesheet.Settled {
		return timesheet.Settled{After: "ben"}
	}
	const period = `{"from":"2026-02-01","to":"2026-02-27","closed":true`
	for _, c := range []struct {
		method, path, body string
		status             int
		want               string
	}{
		{"GET", "/v1/totals?from=2026-02-01&to=2026-02-27", "", 200, `"unchecked":"employees after ben"`},
		{"GET", "/v1/totals?from=2026-02-01&to=2026-02-27", "", 200, `"complete":false`},
		{"PUT", "/v1/periods/p", period + `}`, 503, "employees after ben"},
		{"PUT", "/v1/periods/p", period + `,"accept_incomplete":true}`, 200, `"complete":false`},
	} {
		got := h.send(t, request{method: c.method, path: c.path, body: c.body, authorization: h.as(t, auth.Payroll, "pay")})
		if got.status != c.status || !strings.Contains(string(got.body), c.want) {
			t.Errorf("%s %s %s: %d %s, want %d with %s", c.method, c.path, c.body, got.status, got.body, c.status, c.want)
		}
	}
}
