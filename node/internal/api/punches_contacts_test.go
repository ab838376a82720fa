package api

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// contacts keeps what the API tells, as lines.
type contacts struct {
	mu    sync.Mutex
	lines []string
}

func (c *contacts) add(format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lines = append(c.lines, fmt.Sprintf(format, args...))
}

// take returns the lines since the last call.
func (c *contacts) take() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	lines := c.lines
	c.lines = nil
	return lines
}

func (c *contacts) Heard(_ board.Actor, company, source string, at time.Time) {
	if now.Sub(at).Abs() > time.Minute {
		source += " at " + at.UTC().Format(time.TimeOnly)
	}
	c.add("%s %s heard", company, source)
}

func (c *contacts) Report(_ board.Actor, company, source string, w punch.Waiting, _ time.Time) {
	oldest := "-"
	if !w.Oldest.IsZero() {
		oldest = w.Oldest.Format(time.TimeOnly)
	}
	c.add("%s %s holds %d since %s", company, source, w.Count, oldest)
}

func (c *contacts) Ignored() { c.add("ignored") }

// TestWhatDevicesReport sends punches with and without the header, recorded and not. The clock is 08:00 UTC.
func TestWhatDevicesReport(t *testing.T) {
	item := func(source, employee string, ago time.Duration) string {
		s := `{"id":"` + idAt(-ago) + `","employee":"` + employee + `","kind":"in"`
		if source != "" {
			s += `,"source":"` + source + `"`
		}
		return s + `}`
	}
	one := func(source string) string { return item(source, "e-1", 0) }
	other := func(source string) string { return item(source, "e-2", time.Hour) }
	batch := func(items ...string) string { return `{"punches":[` + strings.Join(items, ",") + `]}` }
	away := punch.Retryable(punch.Unavailable, time.Second, "away", nil)
	for name, tt := range map[string]struct {
		path, body, header string
		fail               map[string]error // by employee
		want               []string
	}{
		"no source":                    {body: one("")},
		"a source":                     {body: one("gate"), want: []string{"acme gate heard"}},
		"a source, not recorded":       {body: one("gate"), fail: map[string]error{"e-1": away}},
		"the header":                   {body: one("gate"), header: "12; oldest=2026-03-01T07:30:00Z", want: []string{"acme gate holds 12 since 07:30:00"}},
		"the header names the device":  {body: one(""), header: "0; source=kiosk", want: []string{"acme kiosk holds 0 since -"}},
		"the header without a source":  {body: one(""), header: "0", want: []string{"ignored"}},
		"a bad header":                 {body: one("gate"), header: "many", want: []string{"ignored"}},
		"the header, not recorded":     {body: one("gate"), header: "0", fail: map[string]error{"e-1": away}, want: []string{"acme gate holds 1 since 08:00:00"}},
		"the header, refused for good": {body: one("gate"), header: "0", fail: map[string]error{"e-1": punch.Errorf(punch.Conflict, "x")}, want: []string{"acme gate holds 0 since -"}},
		"a batch":                      {path: "/batch", body: batch(one("gate"), other("dock")), want: []string{"acme gate heard", "acme dock heard"}},
		"a batch with the header": {
			path: "/batch", body: batch(one("gate"), other("gate")), header: "3; oldest=2026-03-01T07:30:00Z", want: []string{"acme gate holds 3 since 07:30:00"},
		},
		"the end of a file": {
			body: one("gate"), header: "0; until=2026-03-01T06:00:00Z", want: []string{"acme gate at 06:00:00 heard"},
		},
		"a part of a file": {body: one("gate"), header: "1; oldest=2026-03-01T06:00:00Z; until=2026-03-01T06:00:00Z"},
		"a batch, one not recorded": {
			path: "/batch", body: batch(one("gate"), other("gate")), header: "0", fail: map[string]error{"e-2": away},
			want: []string{"acme gate holds 1 since 07:00:00"},
		},
		"a batch without the header, one not recorded": {path: "/batch", body: batch(one("gate"), other("gate")), fail: map[string]error{"e-2": away}},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.store.fail = func(_ context.Context, employee string) error { return tt.fail[employee] }
			r := request{method: "POST", path: "/v1/punches" + tt.path, body: tt.body, authorization: h.as(t, auth.Kiosk, "gate")}
			if tt.header != "" {
				r.header = http.Header{punch.WaitingHeader: {tt.header}}
			}
			got := h.send(t, r)
			if got.status == http.StatusBadRequest {
				t.Fatalf("answered %d %s", got.status, got.body)
			}
			if lines := h.contacts.take(); !slices.Equal(lines, tt.want) {
				t.Errorf("told %q, want %q", lines, tt.want)
			}
		})
	}
}

func TestContact(t *testing.T) {
	h := newHarness(t)
	kiosk := h.as(t, auth.Kiosk, "gate")
	for _, tt := range []struct {
		path, header string
		status       int
		want         []string
	}{
		{"/v1/sources/gate/contact", "", 204, []string{"acme gate holds 0 since -"}},
		{"/v1/sources/gate/contact", "2; oldest=2026-03-01T07:30:00Z; source=gate", 204, []string{"acme gate holds 2 since 07:30:00"}},
		{"/v1/sources/gate/contact", "nonsense", 204, []string{"ignored"}},
		{"/v1/sources/gate/contact", "0; source=other", 400, nil},
		{"/v1/sources/a%20b/contact", "", 400, nil},
	} {
		r := request{method: "POST", path: tt.path, authorization: kiosk}
		if tt.header != "" {
			r.header = http.Header{punch.WaitingHeader: {tt.header}}
		}
		got := h.send(t, r)
		if lines := h.contacts.take(); got.status != tt.status || !slices.Equal(lines, tt.want) {
			t.Errorf("%s with %q: %d %s, told %q, want %d and %q", tt.path, tt.header, got.status, got.body, lines, tt.status, tt.want)
		}
	}
}
