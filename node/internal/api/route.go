package api

import (
	"cmp"
	"net/http"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// handler answers a request, or returns its refusal.
type handler = func(*call) (reply, error)

// route says how one operation of openapi.yaml is served. Who may call it is in the table of package rights. Every route
// names its pattern, answer and limits. The other fields are needed only where their zero values do not fit.
type route struct {
	pattern string // such as "GET /v1/company"
	answer  handler
	limits  limits

	steps    steps
	priority priority
	deadline time.Duration // appDeadline if zero
	travel   travel

	noSpan       bool     // not traced, because health checkers call it constantly
	readsCaller  bool     // skips checkEmployed, because the handler calls applyRoster when needed
	pagesVersion []string // the value of the header Punchclock-Pages, if the route's responses have it

	// complete derives the fields below.
	method, path string
	action       auth.Action  // the right that the caller needs, unless the route is anonymous
	asks         state.Action // of the table of states
	anonymous    bool         // needs no token
	gated        bool         // passes admission control, in the given class
	class        admission.Class
}

// appDeadline is the usual deadline of a route. It is long because a node far from the data may have to open a connection
// first. On CockroachDB each statement may also travel to a distant leaseholder, even if the node sends several statements
// to the database in one round trip.
const appDeadline = 10 * time.Second

// steps says what is done for a handler before it is called.
type steps uint8

const (
	// usualSteps are limitReads and then prepared.
	usualSteps steps = iota
	// limitOnly is for a handler that reads its body itself, or has errors of its own.
	limitOnly
	// noSteps is for a handler that has limits of its own, or does not wait for the database.
	noSteps
)

// priority says how early a route is shed under overload. It differs from admission.Class in its zero value, which must not
// be that of a person's punch.
type priority uint8

const (
	asRead priority = iota // whatever the method
	asPunch
	asStored
	asBoard
	asExport
	// neverShed is for routes that cost the database nothing, or one shared probe. They are never forwarded either.
	neverShed
)

var classes = map[priority]admission.Class{
	asRead: admission.Read, asPunch: admission.Interactive, asStored: admission.Stored, asBoard: admission.Board, asExport: admission.Export,
}

// routes returns the rows of routeTable, ready to be served.
func (a *API) routes() []route {
	all := a.routeTable()
	for i := range all {
		a.complete(&all[i])
	}
	return all
}

// complete fills in the defaults and the derived fields of a route. A route that the table of rights does not list needs a
// right that nobody has.
func (a *API) complete(rt *route) {
	rt.method, rt.path, _ = strings.Cut(rt.pattern, " ")
	action, listed := rights.ActionOf(rt.pattern)
	rt.action = auth.Action(action)
	rt.anonymous = listed && action == rights.NoToken
	rt.asks = actionOfRoute(rt)
	if feature := upgrade.FeatureOfRoute(rt.pattern); feature != "" {
		rt.answer = a.waitingFor(feature, rt.answer)
	}
	rt.deadline = cmp.Or(rt.deadline, appDeadline)
	rt.class, rt.gated = classes[rt.priority]
	if !rt.gated {
		rt.travel = stays
	}
	switch rt.steps {
	case usualSteps:
		rt.answer = limitReads(rt.limits, a.prepared(rt.answer))
	case limitOnly:
		rt.answer = limitReads(rt.limits, rt.answer)
	case noSteps:
	}
}

// waitingFor wraps the handler of a route that the previous release lacks, and refuses it until the deployment allows its feature.
func (a *API) waitingFor(feature upgrade.Feature, answer handler) handler {
	return func(c *call) (reply, error) {
		if err := a.store.Deployed().Check(feature); err != nil {
			return reply{}, err
		}
		return answer(c)
	}
}

// operation returns the name under which the table of rights lists a request. Each table of the roster has its own.
func (rt *route) operation(r *http.Request) string {
	return strings.Replace(rt.pattern, "{kind}", r.PathValue("kind"), 1)
}

// prepared wraps the handler of an ordinary route. It reads the request's body, gives the request a memo of what it has read,
// notes the caller's session, and turns errors without a code into responses that invite a retry.
func (a *API) prepared(answer handler) handler {
	return func(c *call) (reply, error) {
		reads := c.r.Method == http.MethodGet || c.r.Method == http.MethodHead
		if !reads && c.r.Method != http.MethodDelete {
			if err := c.readBody(); err != nil {
				return reply{}, err
			}
			if err := a.checkClock(); err != nil {
				return reply{}, err
			}
		}
		if !reads {
			c.session, _ = enrol.TokenDigest(bearer(c.r))
		}
		c.ctx = store.WithMemo(c.ctx)
		r, err := answer(c)
		switch {
		case err == nil:
			return r, nil
		case reads:
			return reply{}, readError(err)
		}
		return reply{}, changeError(err)
	}
}
