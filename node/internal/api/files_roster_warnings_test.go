package api

import (
	"net/http"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
)

func TestTheRosterAsksAboutAnUnknownEmployee(t *testing.T) {
	s := newShop(t)
	s.hire("04711", "Anna", "")
	h := s.serve(t)
	got := h.send(t, request{method: "POST", path: "/v1/roster/absences?rebuild=1", authorization: h.as(t, auth.Manager, "boss"),
		body: `{"employee":"4711","date":"2026-03-02","kind":"leave"}`})
	for _, want := range []string{`"created":0`, `"held":1,"doubts":[{"code":"unknown_employee"`, `did you mean \"04711\"`} {
		if got.status != http.StatusOK || !strings.Contains(string(got.body), want) {
			t.Errorf("answered %d %s, want %s in it", got.status, got.body, want)
		}
	}
}
