package compat

import (
	"net/http"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// TestReleasesKeepAnAPIKeyWithinItsScopes rolls back to the last release with a key that today's code has made.
func TestReleasesKeepAnAPIKeyWithinItsScopes(t *testing.T) {
	t.Parallel()
	s := newSite(t, lastRelease(t))
	release := s.binary
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	s.upgrade(today)
	operator := s.link("operator", "oskar")
	s.awaitLink(operator)
	made := s.call(operator, "POST", "/v1/api-keys", `{"name":"HR","scopes":["read_hours"]}`)
	key := s.member(made, "key")
	s.call(key, "GET", punchesOf("anna"), "")

	s.replaceNode(release)
	s.call(key, "GET", punchesOf("anna"), "")
	s.refuses(http.StatusForbidden, key, "POST", "/v1/roster/employees", "employee,name\nanna,Anna\n")
}
