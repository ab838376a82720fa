package client

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// reports keeps the headers of an endpoint that records everything, or nothing while away is set.
type reports struct {
	mu    sync.Mutex
	lines []string
	away  bool
}

func (r *reports) answer(w http.ResponseWriter, req *http.Request, body []byte, n int) {
	held, ok := punch.ParseWaiting(req.Header.Get(punch.WaitingHeader))
	oldest := "-"
	if held.Count > 0 {
		oldest = held.Oldest.Format(time.TimeOnly)
	}
	line := req.URL.Path + " " + held.Source + " " + strings.Repeat("x", held.Count) + " " + oldest
	if !ok || held.Now.IsZero() {
		line = req.URL.Path + " no report"
	}
	r.mu.Lock()
	r.lines = append(r.lines, line)
	away := r.away
	r.mu.Unlock()
	switch {
	case away: // suspended, because the client does not try again in the same call
		writeJSON(w, "application/problem+json", http.StatusServiceUnavailable, map[string]any{"code": punch.Suspended, "final": false})
	case strings.HasSuffix(req.URL.Path, "/contact"):
		w.WriteHeader(http.StatusNoContent)
	case strings.HasSuffix(req.URL.Path, "/batch"):
		results(good)(w, req, body, n)
	default:
		recorded(w, req, body, n)
	}
}

// take returns the lines since the last call.
func (r *reports) take() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	lines := r.lines
	r.lines = nil
	return lines
}

func (r *reports) setAway(away bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.away = away
}

func TestAnUnattendedOutboxReportsWhatNeedsAPerson(t *testing.T) {
	var r reports
	urls, _ := servers(t, r.answer)
	c := mustNew(t, urls)
	dir := t.TempDir()
	o, err := OpenOutbox(OutboxConfig{Dir: dir, Source: "gate", Unattended: true})
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(err)
	wantHeartbeats := func(want ...string) {
		t.Helper()
		o.Contact(t.Context(), c)
		if got := r.take(); !slices.Equal(got, want) {
			t.Errorf("the heartbeats are %q, want %q", got, want)
		}
	}
	const contact = "/v1/sources/gate/contact gate "
	wantHeartbeats(contact + " -")

	at := time.Date(2025, 11, 28, 8, 51, 0, 0, time.UTC)
	refused := Request{Employee: "anna", Kind: punch.In, At: at, Source: "gate"}.WithID()
	_, err = o.PutAll(t.Context(), []Request{refused})
	must(err)
	must(o.locked(t.Context(), func() error { return o.quarantine(refused.ID, &Error{Code: punch.Forbidden, Final: true}) }))
	wantHeartbeats(contact + "x 08:51:00")
	wantHeartbeats() // nothing has changed

	must(o.SetAside(t.Context(), []string{"7\t2025-10-26 02:30:00\t0"}))
	wantHeartbeats(contact + "xx 10:00:00") // when that date began in the easternmost zone
	must(o.SetAside(t.Context(), []string{"no date"}))
	wantHeartbeats(contact + "xxx 00:00:00")

	must(os.Remove(filepath.Join(dir, asideFile)))
	_, err = o.Correct(t.Context(), refused.ID, at.Add(time.Minute))
	must(err)
	_, err = o.Flush(t.Context(), c)
	must(err)
	if got := r.take(); len(got) != 1 || !strings.HasSuffix(got[0], " -") {
		t.Errorf("after the correction the reports are %q, want one without punches", got)
	}
}

// TestAnOutboxReportsWhatItHolds follows a kiosk through an outage: each request says how many other punches it holds.
func TestAnOutboxReportsWhatItHolds(t *testing.T) {
	var r reports
	urls, _ := servers(t, r.answer)
	c := mustNew(t, urls)
	o, err := OpenOutbox(OutboxConfig{Dir: t.TempDir(), Source: "kiosk", Batch: 2, Concurrency: 1})
	if err != nil {
		t.Fatal(err)
	}
	base := time.Date(2026, 11, 28, 8, 51, 0, 0, time.UTC)
	send := func(minutes int) {
		_, _ = o.Punch(t.Context(), c, Request{Employee: "anna", Kind: punch.In, At: base.Add(time.Duration(minutes) * time.Minute), Source: "kiosk"})
	}
	wantLast := func(what string, want string) {
		t.Helper()
		if lines := r.take(); len(lines) == 0 || lines[len(lines)-1] != want {
			t.Errorf("%s: reported %q, want %q last", what, lines, want)
		}
	}
	r.setAway(true)
	for minute := range 4 {
		send(minute)
	}
	wantLast("the fourth punch of an outage", "/v1/punches kiosk xxx 08:51:00")
	r.setAway(false)
	if done, err := o.Flush(t.Context(), c); err != nil || len(done.Receipts) != 4 {
		t.Fatalf("the flush recorded %d, %v", len(done.Receipts), err)
	}
	if lines, want := r.take(), []string{"/v1/punches/batch kiosk xx 08:53:00", "/v1/punches/batch kiosk  -"}; !slices.Equal(lines, want) {
		t.Errorf("a flush in two batches reported %q, want %q", lines, want)
	}
	o.Contact(t.Context(), c)
	if lines := r.take(); len(lines) > 0 {
		t.Errorf("the service knows that the outbox is empty, and was told %q", lines)
	}
	o.report.set(1, 0)
	o.Contact(t.Context(), c)
	wantLast("an empty outbox of which the service knows a punch", "/v1/sources/kiosk/contact kiosk  -")
}

// TestRunReportsAnIdleDevice holds that a device without a punch tells that it works, and again if it was not heard.
func TestRunReportsAnIdleDevice(t *testing.T) {
	var r reports
	urls, _ := servers(t, r.answer)
	c := mustNew(t, urls)
	o, err := OpenOutbox(OutboxConfig{Dir: t.TempDir(), Source: "kiosk"})
	if err != nil {
		t.Fatal(err)
	}
	r.setAway(true)
	o.Contact(t.Context(), c)
	if !o.report.due(time.Now(), 0) {
		t.Error("a contact that failed is not due again")
	}
	r.setAway(false)
	r.take()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	o.Run(ctx, afterContact{c, cancel}, nil)
	if lines := r.take(); len(lines) != 1 || lines[0] != "/v1/sources/kiosk/contact kiosk  -" {
		t.Errorf("an idle device reported %q", lines)
	}
	if now := time.Now(); o.report.due(now, 0) || !o.report.due(now.Add(contactEvery), 0) {
		t.Error("the next contact is not due after its interval")
	}
}

// afterContact calls then once a contact has its response. Cancelling any earlier would fail the contact.
type afterContact struct {
	*Client
	then func()
}

func (a afterContact) Contact(ctx context.Context, source string) error {
	defer a.then()
	return a.Client.Contact(ctx, source)
}

// TestALargeBatchReportsItsRest sends a call in two requests: the first one says that the second follows.
func TestALargeBatchReportsItsRest(t *testing.T) {
	var r reports
	urls, _ := servers(t, r.answer)
	c := mustNew(t, urls)
	note := strings.Repeat("n", punch.MaxNote)
	list := make([]Request, MaxBatch)
	base := time.Date(2026, 11, 28, 8, 0, 0, 0, time.UTC)
	for i := range list {
		list[i] = Request{Employee: "anna", Kind: punch.In, At: base.Add(time.Duration(i) * time.Second), Note: note}
	}
	if _, err := c.PunchBatch(WithWaiting(t.Context(), punch.Waiting{Source: "kiosk"}), list); err != nil {
		t.Fatal(err)
	}
	lines := r.take()
	if len(lines) < 2 || !strings.HasPrefix(lines[0], "/v1/punches/batch kiosk xxx") || lines[len(lines)-1] != "/v1/punches/batch kiosk  -" {
		t.Errorf("%d requests reported %.60q", len(lines), lines)
	}
}
