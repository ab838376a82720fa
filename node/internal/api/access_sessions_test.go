package api

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

// withRealClock is for tests of codes, which expire by the database's clock.
func withRealClock(_ *Config, d *Deps) { d.Clock = time.Now }

// addCode returns a new one-time code of an employee.
func (s *shop) addCode(employee string) string {
	s.tb.Helper()
	code := enrol.NewCode()
	digest, _ := enrol.CodeDigest(code)
	ends := punch.Microseconds(time.Now().Add(time.Hour))
	s.must(s.store.AddCode(s.tb.Context(), access.Operator("test"), digest, enrol.Session{Company: s.id, Role: "employee", Subject: employee, CodeEnds: ends, Ends: ends}))
	return code
}

// mustSignIn returns the Authorization header of a new session.
func (h *harness) mustSignIn(tb testing.TB, role, subject string) string {
	tb.Helper()
	made := h.send(tb, request{method: "POST", path: "/v1/codes", authorization: h.as(tb, auth.Operator, "root"), body: `{"role":"` + role + `","subject":"` + subject + `"}`})
	if made.status != http.StatusCreated {
		tb.Fatalf("a code was refused: %d %s", made.status, made.body)
	}
	token := enrol.NewToken()
	code := mustDecode[wireCode](tb, made.body).Code
	body := `{"code":"` + strings.ToLower(code) + `","token":"` + token + `"}`
	for range 2 { // the second one is a replay
		if got := h.send(tb, request{method: "POST", path: "/v1/session", body: body}); got.status != http.StatusOK {
			tb.Fatalf("the code was refused: %d %s", got.status, got.body)
		}
	}
	other := strings.Replace(body, token, enrol.NewToken(), 1)
	if got := h.send(tb, request{method: "POST", path: "/v1/session", body: other}); got.status != http.StatusNotFound {
		tb.Errorf("a used code was answered %d %s", got.status, got.body)
	}
	return "Bearer " + token
}

func TestACodeSignsIn(t *testing.T) {
	h := newShop(t).serve(t, withRealClock)
	anna := h.mustSignIn(t, "employee", "anna")
	for employee, want := range map[string]int{"anna": http.StatusCreated, "ben": http.StatusForbidden} {
		body := `{"id":"` + punch.NewID().String() + `","employee":"` + employee + `","kind":"in"}`
		if got := h.send(t, request{method: "POST", path: "/v1/punches", authorization: anna, body: body}); got.status != want {
			t.Errorf("anna's punch for %s was answered %d %s, want %d", employee, got.status, got.body, want)
		}
	}
	if got := h.send(t, request{method: "POST", path: "/v1/codes", authorization: anna, body: `{"role":"manager","subject":"anna"}`}); got.status != http.StatusForbidden {
		t.Errorf("an employee makes codes: %d", got.status)
	}
}

func TestOnlyOperatorsMakeCodesForPayroll(t *testing.T) {
	h := newShop(t).serve(t, withRealClock)
	for role, want := range map[auth.Role]int{auth.Manager: http.StatusForbidden, auth.Operator: http.StatusCreated} {
		if got := h.send(t, request{method: "POST", path: "/v1/codes", authorization: h.as(t, role, "boss"), body: `{"role":"payroll","subject":"pay"}`}); got.status != want {
			t.Errorf("a code for payroll by the role %s was answered %d %s, want %d", role, got.status, got.body, want)
		}
	}
}

func TestCodesThatCannotBeMade(t *testing.T) {
	h := newHarness(t)
	for body, field := range map[string]string{
		`{"role":"operator","subject":"root"}`:                        "role",
		`{"role":"kiosk","subject":"anna@example.com"}`:               "subject",
		`{"role":"employee","subject":""}`:                            "subject",
		`{"role":"employee","subject":"anna","team":"paint"}`:         "team",
		`{"role":"kiosk","subject":"gate","valid_minutes":10081}`:     "valid_minutes",
		`{"role":"kiosk","subject":"gate","valid_minutes":-1}`:        "valid_minutes",
		`{"role":"kiosk","subject":"gate","session_days":1826}`:       "session_days",
		`{"role":"kiosk","subject":"gate","session_days":2000000000}`: "session_days",
	} {
		got := h.send(t, request{method: "POST", path: "/v1/codes", authorization: h.as(t, auth.Manager, "boss"), body: body})
		if problem := mustDecode[wireProblem](t, got.body); got.status != http.StatusBadRequest || problem.Field != field {
			t.Errorf("%s was answered %d %s, want the field %s", body, got.status, got.body, field)
		}
	}
}

func TestGuessesAreLimited(t *testing.T) {
	h := newShop(t).serve(t, withRealClock)
	h.codes.SetLimit(0) // otherwise the limit refills while the database answers
	guess := request{method: "POST", path: "/v1/session", body: `{"code":"AAAA-AAAA-AAAA","token":"` + enrol.NewToken() + `"}`}
	for range codesAtOnce * 2 {
		if got := h.send(t, guess); got.status == http.StatusTooManyRequests {
			return
		}
	}
	t.Errorf("%d wrong codes in a row were tried", codesAtOnce*2)
}
