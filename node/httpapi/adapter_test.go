package httpapi

import (
	"cmp"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/auth"
)

// A stand-in lacks most methods, so a route whose needs are wrong would panic here.
func TestEveryRouteAnswersWhicheverPartIsMissing(t *testing.T) {
	values := strings.NewReplacer("{employee}", "anna", "{kind}", "settings", "{what}", "days?from=2026-02-01&to=2026-02-02", "{date}", "2026-02-28",
		"{id}", idAt(0), "{role}", "all", "{", "", "}", "")
	for _, part := range []string{"App", "Homes", "Attendance", "Timesheet", "Roster", "Sessions", "Contacts", "Feed", "Exports", "Corrected"} {
		h := newOutsideHarness(t, withSheets(newSheets(t)), func(_ *Config, d *Deps) { reflect.ValueOf(d).Elem().FieldByName(part).SetZero() })
		h.eventsFor = 0
		callers := []string{h.as(t, auth.Operator, "root"), h.as(t, auth.Employee, "anna"), h.teamManager(t, "paint")}
		for _, rt := range h.routes() {
			lacking := h.API.store.require(cmp.Or(rt.needs, withStore)) != nil
			for _, caller := range callers {
				r := httptest.NewRequest(rt.method, values.Replace(rt.path), strings.NewReader("{}"))
				r.Header = http.Header{"Authorization": {caller}, "Content-Type": {"application/json"}}
				if got := h.do(t, r, true).status; lacking && got != 503 && got != 403 {
					t.Errorf("without %s, %s was answered %d, want 503", part, rt.pattern, got)
				}
			}
		}
	}
}

func TestAProgramNeedsOnlyTheReleasedMethods(t *testing.T) {
	s := newSheets(t)
	h := newOutsideHarness(t, withSheets(s), func(_ *Config, d *Deps) {
		d.Sessions, d.Contacts, d.Timesheet = struct{ Sessions }{d.Sessions}, struct{ Contacts }{d.Contacts}, struct{ Timesheet }{d.Timesheet}
	})
	h.mustSignIn(t, "kiosk", "gate")
	for _, step := range []struct{ method, path, body, want string }{
		{"DELETE", "/v1/sessions/all/gate", "", `"ended":1`},
		{"POST", "/v1/corrections", correctionBody(idAt(0), `"employee":"anna","op":"note","work_date":"2026-02-28"`), `"accepted"`},
		{"GET", "/v1/employees/anna/days/2026-02-28/history", "", `"seq":1`},
		{"GET", "/v1/flexitime?employee=anna&statement=1", "", `"employee":"anna"`},
		{"POST", "/v1/punches", `{"id":"` + idAt(0) + `","employee":"anna","kind":"in","source":"gate"}`, `"recorded_at"`},
		{"POST", "/v1/sources/gate/contact", "", ""},
	} {
		got := h.send(t, request{method: step.method, path: step.path, body: step.body, authorization: h.as(t, auth.Manager, "boss")})
		if got.status >= 300 || !strings.Contains(string(got.body), step.want) {
			t.Errorf("%s %s: got %d %s, want %s", step.method, step.path, got.status, got.body, step.want)
		}
	}
	if told := s.contacts.take(); len(told) != 2 {
		t.Errorf("the program was told %q, want the punch and the report", told)
	}
}
