package api

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
)

func TestPagesOfTheDeploymentAloneMayCallFromABrowser(t *testing.T) {
	const ours = "https://eu-west.clock.example"
	h := newHarness(t, func(c *Config, _ *Deps) { c.Origins = []string{"https://us-east.clock.example", ours} })
	for _, test := range []struct {
		origin, want string
		status       int // of the question that a browser asks before it sends a token
	}{
		{ours, ours, http.StatusNoContent},
		{"https://clock.example", "", http.StatusMethodNotAllowed},
		{ours + ".evil.example", "", http.StatusMethodNotAllowed},
		{"null", "", http.StatusMethodNotAllowed},
	} {
		question, err := http.NewRequestWithContext(t.Context(), http.MethodOptions, h.url+"/v1/punches", nil)
		if err != nil {
			t.Fatal(err)
		}
		question.Header = http.Header{"Origin": {test.origin}, "Access-Control-Request-Method": {"POST"}}
		asked := h.do(t, question, false)
		if got := asked.header.Get("Access-Control-Allow-Origin"); got != test.want || asked.status != test.status {
			t.Errorf("preflight from %s: status %d for %q, want %d for %q", test.origin, asked.status, got, test.status, test.want)
		}
		sent := h.send(t, request{
			method: "POST", path: "/v1/punches", authorization: h.as(t, auth.Employee, "e1"), header: http.Header{"Origin": {test.origin}},
		})
		if got := sent.header.Get("Access-Control-Allow-Origin"); got != test.want {
			t.Errorf("punch from %s: allowed for %q, want %q", test.origin, got, test.want)
		}
		if exposed := sent.header.Get("Access-Control-Expose-Headers"); test.want != "" && !strings.Contains(exposed, "Retry-After") {
			t.Errorf("punch from %s: the page may read %q, want Retry-After among them", test.origin, exposed)
		}
	}
}

func TestAPreflightOfADrainingNodeEndsItsConnection(t *testing.T) {
	const ours = "https://eu-west.clock.example"
	h := newHarness(t, func(c *Config, _ *Deps) { c.Origins = []string{ours} })
	h.draining.Store(true)
	question, answer := httptest.NewRequestWithContext(t.Context(), http.MethodOptions, "/v1/punches", nil), httptest.NewRecorder()
	question.Header = http.Header{"Origin": {ours}, "Access-Control-Request-Method": {"POST"}}
	h.ServeHTTP(answer, question)
	if got := answer.Header().Get("Connection"); answer.Code != http.StatusNoContent || got != "close" {
		t.Errorf("status %d with Connection %q, want 204 with close", answer.Code, got)
	}
}

func TestPagesOfOtherOriginsMayReadEveryDocumentedHeader(t *testing.T) {
	exposed := strings.Split(answerHeaders, ", ")
	for path, item := range mustDocument(t).Paths.Map() {
		for method, op := range item.Operations() {
			for status, response := range op.Responses.Map() {
				for name := range response.Value.Headers {
					if !slices.Contains(exposed, name) {
						t.Errorf("%s %s answers %s with %s, but a page may read only %v", method, path, status, name, exposed)
					}
				}
			}
		}
	}
}
