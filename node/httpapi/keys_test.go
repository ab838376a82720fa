package httpapi

import (
	"regexp"
	"testing"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
)

func TestAScopeHasTheActionsOfItsRoutes(t *testing.T) {
	actions := map[string]auth.Action{}
	for _, rt := range newHarness(t).routes() {
		actions[rt.method+" "+rt.path] = rt.action
	}
	table := regexp.MustCompile(`/roster/\w+`)
	for scope, routes := range apikey.Routes {
		key := auth.Identity{Role: apikey.Role}.WithRoles(auth.Role(scope))
		for _, line := range routes {
			action := actions[table.ReplaceAllString(line, "/roster/{kind}")]
			if key.Reach(action) != auth.Company {
				t.Errorf("the scope %s opens %s, but not its action %q", scope, line, action)
			}
		}
	}
}
