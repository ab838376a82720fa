package api

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
)

func TestTheSenderComesFromTheCredential(t *testing.T) {
	h := newHarness(t)
	anna, gate := h.as(t, auth.Employee, "anna"), h.as(t, auth.Kiosk, "gate-1")
	body := func(id, more string) string {
		return `{"id":"` + id + `","employee":"anna","kind":"in","source":"gate-1"` + more + `}`
	}
	id := idAt(-72 * time.Hour)
	for _, r := range []request{
		{method: "POST", path: "/v1/punches", body: body(id, ""), authorization: anna},
		{method: "POST", path: "/v1/punches", body: body(id, ""), authorization: gate},
		{method: "POST", path: "/v1/punches/batch", body: `{"punches":[` + body(idAt(-time.Hour), "") + `]}`, authorization: anna},
		{method: "GET", path: "/v1/employees/anna/punches/" + id, authorization: anna},
	} {
		if got, want := h.send(t, r), `"sender":{"role":"employee","subject":"anna"}`; !strings.Contains(string(got.body), want) {
			t.Errorf("%s %s: %d %s, want %s", r.method, r.path, got.status, got.body, want)
		}
	}
	claimed := body(idAt(-time.Minute), `,"sender":{"role":"kiosk","subject":"gate-1"}`)
	if got := h.send(t, request{method: "POST", path: "/v1/punches", body: claimed, authorization: anna}); got.status < http.StatusBadRequest {
		t.Errorf("a sender in the body: %d %s, want a refusal", got.status, got.body)
	}
}
