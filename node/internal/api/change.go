package api

import (
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/region"
)

// apply makes a change to the caller's company, as the caller.
func (a *API) apply(c *call, how roster.Change, what change.Change) (*change.Plan, error) {
	request := c.changeRequest(how)
	return a.store.Apply(c.ctx, &request, what)
}

// changeRequest returns the request for a change to the caller's company.
func (c *call) changeRequest(how roster.Change) change.Request {
	how.Company = c.caller.Company
	return change.Request{Change: how, By: c.by(), IfMatch: c.ifMatch(), Observe: c.observe, Settle: c.settleBriefly, StatesAsked: c.statesAsked}
}

// settleBriefly waits for a settlement for half of the call's remaining time, which leaves the rest for the change and its response.
func (c *call) settleBriefly(days fold.Settlement) (done bool) {
	patience := settlePatience
	if deadline, limited := c.ctx.Deadline(); limited {
		patience = min(patience, time.Until(deadline)/2)
	}
	return c.api.deps.Settle(c.ctx, days, patience).Done
}

// answerApplied is apply for a route that responds with 204.
func (a *API) answerApplied(c *call, how roster.Change, what change.Change) (reply, error) {
	_, err := a.apply(c, how, what)
	return reply{status: http.StatusNoContent}, err
}

// applyToTimesheet makes a change to corrections or periods, as the caller. seen is change.Request.Seen.
func (a *API) applyToTimesheet(c *call, home, seen string, what change.Change) (*change.Plan, error) {
	request := &change.Request{
		Company: c.caller.Company, By: c.by(), Home: region.Name(home), Seen: seen, Settle: c.settleBriefly, StatesAsked: c.statesAsked,
	}
	return a.store.Apply(c.ctx, request, what)
}
