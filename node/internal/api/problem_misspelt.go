package api

import (
	"context"
	"errors"

	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/punch"
)

// errMisspelt is the cause of an UnknownField error for a field that no node of the deployment knows.
var errMisspelt = errors.New("no node knows the field")

// proveMisspelt makes the refusal of an unknown field final, if the caller has an API key and the fault is proven to be the
// caller's. That is so unless the schema is newer than this node, because a newer release migrates before its nodes start.
// Other tokens keep the retryable refusal that the API document promises, and so do punches, which a rollback must not
// make their sender drop.
func (a *API) proveMisspelt(ctx context.Context, rt *route, c *call, refusal *punch.Error) *punch.Error {
	if refusal.Code != punch.UnknownField || !c.by().IsKey() || rt.action == rights.RecordPunches {
		return refusal
	}
	if newer, err := a.store.SchemaIsNewer(ctx); newer || err != nil {
		return refusal
	}
	return &punch.Error{Code: punch.UnknownField, Field: refusal.Field, Err: errMisspelt, Message: "is not a field of this request; correct its name"}
}
