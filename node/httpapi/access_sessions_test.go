package httpapi

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

// sessions keeps sessions in memory, by the digests of their codes. Tests of node/crdb show the same of the database.
type sessions struct {
	mu     sync.Mutex
	byCode map[string]*enrol.Session
	fail   func() error
}

func newSessions() *sessions {
	return &sessions{byCode: make(map[string]*enrol.Session), fail: func() error { return nil }}
}

// AddCode implements Sessions.
func (s *sessions) AddCode(_ context.Context, code string, session enrol.Session) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.byCode[code] = &session
	return s.fail()
}

// BeginSession implements Sessions.
func (s *sessions) BeginSession(_ context.Context, code, token string) (enrol.Session, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	found := s.byCode[code]
	if found == nil || (found.Token != "" && found.Token != token) {
		return enrol.Session{}, punch.Errorf(punch.NotFound, "this code does not hold")
	}
	found.Token = token
	return *found, s.fail()
}

// EndSession implements Sessions.
func (s *sessions) BeginSessionOn(ctx context.Context, code, token, _ string) (enrol.Session, error) {
	return s.BeginSession(ctx, code, token)
}

func (s *sessions) EndSession(_ context.Context, token string) error {
	_, err := s.end(func(session *enrol.Session) bool { return session.Token == token })
	return err
}

// EndSessions implements Sessions.
func (s *sessions) EndSessions(_ context.Context, company, role, subject string) (int, error) {
	return s.end(func(session *enrol.Session) bool {
		return session.Company == company && session.Role == role && session.Subject == subject
	})
}

func (s *sessions) end(chosen func(*enrol.Session) bool) (ended int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for code, session := range s.byCode {
		if chosen(session) {
			delete(s.byCode, code)
			ended++
		}
	}
	return ended, s.fail()
}

// ChangedSessions implements auth.SessionStore.
func (s *sessions) ChangedSessions(context.Context, time.Duration, int) ([]enrol.Session, error) {
	return nil, nil
}

// FindSessions implements auth.SessionStore.
func (s *sessions) FindSessions(_ context.Context, tokens []string) (list []enrol.Session, _ error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, session := range s.byCode {
		if session.Token == tokens[0] {
			list = append(list, *session)
		}
	}
	return list, nil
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
	h := newHarness(t)
	anna := h.mustSignIn(t, "employee", "anna")
	for employee, want := range map[string]int{"anna": http.StatusCreated, "ben": http.StatusForbidden} {
		body := `{"id":"` + idAt(0) + `","employee":"` + employee + `","kind":"in"}`
		if got := h.send(t, request{method: "POST", path: "/v1/punches", authorization: anna, body: body}); got.status != want {
			t.Errorf("anna's punch for %s was answered %d %s, want %d", employee, got.status, got.body, want)
		}
	}
	if got := h.send(t, request{method: "POST", path: "/v1/codes", authorization: anna, body: `{"role":"manager","subject":"anna"}`}); got.status != http.StatusForbidden {
		t.Errorf("an employee makes codes: %d", got.status)
	}
}

func TestOnlyOperatorsMakeCodesForPayroll(t *testing.T) {
	h := newHarness(t)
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
	h := newHarness(t)
	guess := request{method: "POST", path: "/v1/session", body: `{"code":"AAAA-AAAA-AAAA","token":"` + enrol.NewToken() + `"}`}
	for range codesAtOnce * 2 {
		if got := h.send(t, guess); got.status == http.StatusTooManyRequests {
			return
		}
	}
	t.Errorf("%d wrong codes in a row were tried", codesAtOnce*2)
}

func (*sessions) SessionsAfter(context.Context, string, int) ([]enrol.Session, error) {
	return nil, nil
}

func (*sessions) Revocations(context.Context, time.Duration) ([]enrol.Revocation, error) {
	return nil, nil
}

func (*sessions) KeysUsed(context.Context, []string) error { return nil }
