package httpapi

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/roster"
)

// rosterOfOne knows the employee 04711, and accepts all absences.
type rosterOfOne struct{ *rosterOf }

func (rosterOfOne) RosterNames(context.Context, string, roster.Kind, ...string) ([]string, error) {
	return []string{"04711"}, nil
}

func (rosterOfOne) SaveAbsences(_ context.Context, _ roster.Change, list []roster.Absence) ([]roster.Outcome, error) {
	return make([]roster.Outcome, len(list)), nil
}

func TestTheRosterWarnsOfAnUnknownEmployee(t *testing.T) {
	s := newSheets(t)
	h := newHarness(t, withSheets(s), func(_ *Config, d *Deps) { d.Roster = rosterOfOne{&rosterOf{sheets: s}} })
	got := h.send(t, request{method: "POST", path: "/v1/roster/absences", authorization: h.as(t, auth.Manager, "boss"),
		body: `{"employee":"4711","date":"2026-03-02","kind":"leave"}`})
	for _, want := range []string{`"refused":[],"warnings":[{"number":1,"field":"employee"`, `"suggestion":"04711"`} {
		if got.status != http.StatusOK || !strings.Contains(string(got.body), want) {
			t.Errorf("answered %d %s, want %s in it", got.status, got.body, want)
		}
	}
}
