package api

import (
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/takeout"
	"github.com/punchclock/punchclock/node/punch"
)

// takeoutDeadline is the timeout of a company's export. A company that needs longer must ask an operator for it.
const takeoutDeadline = time.Hour

// actionOfRoute returns what a route asks of the table of states. Every route that writes counts as an edit, unless its right
// is listed here, so a new route is refused to a closed company until someone decides otherwise.
func actionOfRoute(rt *route) state.Action {
	if rt.method == http.MethodGet {
		return state.Read
	}
	switch rt.action {
	case rights.ClosePeriods, rights.Export, rights.RetireSource, // the last pay run
		rights.AssignRoles, rights.InviteInspector, rights.MakeCode, rights.ReplacePhones, rights.ReadSession, rights.EndSession, // access
		rights.ReportContact, rights.KnowPeople: // a kiosk goes on to its punch, whose refusal says that it is kept
		return state.Read
	}
	return state.Edit
}

// checkStates refuses a request that the company's states forbid. Package dispatch does that for punches.
func (a *API) checkStates(rt *route, c *call) error {
	c.statesAsked = rt.method != http.MethodGet
	return a.deps.Homes.KnownStates(c.ctx, c.caller.Company).Check(rt.asks)
}

// companyStates answers GET /v1/company/states.
func (a *API) companyStates(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	report, err := a.store.States(c.ctx, c.caller.Company)
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(report, 0)
}

// askToClose answers PUT /v1/company/closing-request.
func (a *API) askToClose(c *call) (reply, error) {
	var body struct {
		Asked *bool `json:"asked"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	if body.Asked == nil {
		return reply{}, punch.InvalidField("asked", "is required: true asks to close the company, and false withdraws the request")
	}
	// An owner must not believe that withdrawing the request has saved a company that is closed already.
	report, err := a.store.States(c.ctx, c.caller.Company)
	if err != nil {
		return reply{}, err
	}
	if err := report.States.Check(state.Edit); err != nil {
		return reply{}, err
	}
	if err := a.store.AskToClose(c.ctx, c.by(), c.caller.Company, *body.Asked); err != nil {
		return reply{}, err
	}
	c.buf.Reset()
	return reply{status: http.StatusNoContent}, nil
}

// exportCompany answers GET /v1/company/export.
func (a *API) exportCompany(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	held, err := c.take(c.limits.costly)
	if err != nil {
		return reply{}, err
	}
	defer held.release()
	var export *takeout.Export
	if c.r.Method != http.MethodHead {
		export, err = takeout.Begin(c.ctx, a.store, c.by(), c.caller.Company, a.deps.Sealer.Keys(), a.deps.ResendSince())
		if err != nil {
			return reply{}, readError(err)
		}
	}

	h := c.w.Header()
	a.setCommonHeaders(h)
	h.Set("Content-Type", "application/zip")
	h.Set("Content-Disposition", `attachment; filename="`+c.caller.Company+"-"+c.at.UTC().Format(time.DateOnly)+`.zip"`)
	c.w.WriteHeader(http.StatusOK)
	if export != nil {
		_, err = export.Write(c.ctx, stallWriter{c.w})
		a.abortExportOn(c, err)
	}
	return reply{status: http.StatusOK, streamed: true}, nil
}
