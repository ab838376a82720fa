package httpapi

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/punch"
)

// checkScope refuses an API key that has none of the scopes which open the route.
func (c *call) checkScope(rt *route) error {
	if c.caller.Role != apikey.Role {
		return nil
	}
	opening := apikey.Opening(rt.method + " " + strings.Replace(rt.path, "{kind}", c.r.PathValue("kind"), 1))
	switch {
	case slices.ContainsFunc(opening, func(scope string) bool { return c.caller.Has(auth.Role(scope)) }):
		return nil
	case len(opening) == 0:
		return punch.Errorf(punch.Forbidden, "no API key may make this request; it needs a person's token")
	}
	return punch.Errorf(punch.Forbidden, "this request needs an API key with the scope %s", strings.Join(opening, " or "))
}

// errMisspelt is the cause of an UnknownField error for a field that no node of the deployment knows.
var errMisspelt = errors.New("no node knows the field")

// proveMisspelt makes the refusal of an unknown field final, if the caller has an API key and the fault is proven to be the
// caller's. That is so unless the schema is newer than this node, because a newer release migrates before its nodes start.
// Other tokens keep the retryable refusal that earlier releases have promised, and so do punches, which a rollback must not
// make their sender drop.
func (a *API) proveMisspelt(ctx context.Context, rt *route, c *call, refusal *punch.Error) *punch.Error {
	if refusal.Code != punch.UnknownField || c.caller.Role != apikey.Role || rt.action == auth.RecordPunches || a.store == nil {
		return refusal
	}
	if newer, err := a.store.SchemaIsNewer(ctx); newer || err != nil {
		return refusal
	}
	return &punch.Error{Code: punch.UnknownField, Field: refusal.Field, Err: errMisspelt, Message: "is not a field of this request; correct its name"}
}
