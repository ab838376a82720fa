package compat

import (
	"net/http"
	"path/filepath"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestReleasesKeepAnAPIKeyWithinItsScopes rolls back to each release that has sessions. A release without API keys loads
// the row of a key with the sessions and knows no scopes, so it must refuse the key altogether.
func TestReleasesKeepAnAPIKeyWithinItsScopes(t *testing.T) {
	t.Parallel()
	folders := releases(t)
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	last, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range folders {
		if !releaseHas(filepath.Base(folder), "sessions") {
			continue
		}
		t.Run(filepath.Base(folder), func(t *testing.T) {
			if filepath.Base(folder) != last {
				longtest.SkipLanding(t, "it runs an earlier release than the last")
			}
			t.Parallel()
			s := newSite(t, folder)
			release := s.binary
			s.upgrade(today)
			operator := s.link("operator", "oskar")
			s.awaitLink(operator)
			made := s.call(operator, "POST", "/v1/api-keys", `{"name":"HR","scopes":["read_hours"]}`)
			key := s.member(made, "key")
			s.call(key, "GET", punchesOf("anna"), "")

			s.replaceNode(release)
			if s.has("API keys") {
				s.call(key, "GET", punchesOf("anna"), "")
				s.refuses(http.StatusForbidden, key, "POST", "/v1/roster/employees", "employee,name\nanna,Anna\n")
				return
			}
			if status, response := s.request(key, "GET", punchesOf("anna"), ""); status != http.StatusUnauthorized && status != http.StatusForbidden {
				t.Errorf("the release answers a key with %d, want a refusal: %s", status, response)
			}
		})
	}
}
