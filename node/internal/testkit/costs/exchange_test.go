package costs

import (
	"encoding/json/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// exchange is a request with its response. It is made before a measurement and examined after it, so that the test's own
// allocations are not counted.
type exchange struct {
	request  *http.Request
	response *httptest.ResponseRecorder
}

// newExchange prepares a request from the phone or browser of a person.
func newExchange(t *testing.T, person int, method, target, body string) exchange {
	request := httptest.NewRequestWithContext(t.Context(), method, target, strings.NewReader(body))
	request.Header.Set("Authorization", "Bearer "+sessionToken(person))
	request.Header.Set("Content-Type", "application/json")
	return exchange{request, httptest.NewRecorder()}
}

func (e exchange) sendTo(n *node) { n.ServeHTTP(e.response, e.request) }

// body returns the body of the response, which must have the status.
func (e exchange) body(t *testing.T, status int) []byte {
	t.Helper()
	if e.response.Code != status {
		t.Fatalf("%s %s: got %d %s, want %d", e.request.Method, e.request.URL, e.response.Code, e.response.Body, status)
	}
	return e.response.Body.Bytes()
}

// decode reads the body of a response with the status 200.
func (e exchange) decode(t *testing.T, into any) {
	t.Helper()
	check(t, json.Unmarshal(e.body(t, http.StatusOK), into))
}

// expect reports a part of the response that shows that the node has not done the request's work.
func expect[T comparable](t *testing.T, e exchange, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s %s: %s: got %v, want %v", e.request.Method, e.request.URL, what, got, want)
	}
}
