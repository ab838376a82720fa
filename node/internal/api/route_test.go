package api

import (
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

func TestTheTableOfRightsListsEachRouteOnce(t *testing.T) {
	listed := map[string]int{}
	for action, right := range rights.Table {
		for operation := range right.Operations {
			// A table of the roster must stand under the same right as its route.
			method, kind, ofRoster := strings.Cut(operation, " /v1/roster/")
			if general, _ := rights.ActionOf(method + " /v1/roster/{kind}"); !ofRoster || general != action || !slices.Contains(roster.Kinds, roster.Kind(kind)) {
				listed[operation]++
			}
		}
	}
	for _, rt := range newHarness(t).routes() {
		if listed[rt.pattern] != 1 {
			t.Errorf("the table of rights lists %s %d times, want once", rt.pattern, listed[rt.pattern])
		}
		delete(listed, rt.pattern)
	}
	if len(listed) > 0 {
		t.Errorf("the table of rights lists operations that are no routes: %v", listed)
	}
}

func TestAnUnlistedRouteIsClosedToEverybody(t *testing.T) {
	h := newHarness(t)
	rt := route{pattern: "GET /v1/new", answer: serveOpenAPI, limits: ofRecord}
	h.complete(&rt)
	if got := statusOfRoute(h.serve(rt), "/v1/new"); got != 401 {
		t.Errorf("without a token the status is %d, want 401", got)
	}
	key := auth.Identity{Role: apikey.Role}
	for _, scope := range apikey.Scopes {
		key = key.WithRoles(auth.Role(scope))
	}
	for _, caller := range []auth.Identity{key, auth.Identity{Role: auth.Operator}.WithRoles(auth.Owner, auth.Employee, auth.Kiosk)} {
		if err := access.Caller(caller).CheckOperation(rt.action, rt.pattern); punch.CodeOf(err) != punch.Forbidden {
			t.Errorf("%v got %v, want a refusal", caller.Roles(), err)
		}
	}
}
