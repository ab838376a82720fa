package node_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
)

// TestAnOperatorNeedsNoIdentityProvider uses a token that was made before the identity provider went away, and that it has
// never known.
func TestAnOperatorNeedsNoIdentityProvider(t *testing.T) {
	onOneEngine(t, func(t *testing.T, w *world) {
		links := auth.LinkFile(filepath.Join(t.TempDir(), "operators.json"))
		claims := auth.Claims{Company: "oncall", Subject: "safe", Issuer: auth.LinkIssuer, Audience: auth.LinkIssuer, TTL: time.Hour}
		operator, manager := claims, claims
		operator.Role, manager.Role = auth.Operator, auth.Manager
		tokens, err := links.Create([]auth.Claims{operator, manager}, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		settings := w.settings(t)
		settings.Ops.LinksFile = string(links)
		runWhileReady(t, settings, func() {
			for i, accepted := range []bool{true, false} {
				_, err := adminapi.Client{URL: "http://" + settings.Ops.Addr, Token: tokens[i]}.Status(t.Context())
				if (err == nil) != accepted {
					t.Errorf("link %d: %v, want it accepted: %t", i, err, accepted)
				}
			}
		})
		settings = w.settings(t)
		settings.Ops.LinksFile = "/missing/operators.json"
		runWhileReady(t, settings, func() {}) // a node without the file must take punches
	})
}
