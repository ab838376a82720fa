package api

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode/utf8"

	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/cluster/routing/forward"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// mux returns the router for all routes. It has its own handlers for unknown methods and paths, because net/http would
// refuse those in plain text instead of JSON.
func (a *API) mux(routes []route) (*http.ServeMux, error) {
	mux := http.NewServeMux()
	allowed := make(map[string]string)
	for _, rt := range routes {
		if !rt.limits.fit(rt.anonymous) {
			return nil, fmt.Errorf("the route %s %s has no limits that fit its callers", rt.method, rt.path)
		}
		mux.Handle(rt.method+" "+rt.path, a.serve(rt))
		allow := rt.method
		if rt.method == http.MethodGet {
			allow += ", " + http.MethodHead
		}
		if before := allowed[rt.path]; before != "" {
			allow = before + ", " + allow
		}
		allowed[rt.path] = allow
	}
	// The fallbacks need a second mux, because a pattern without a method would conflict with a neighbouring route that
	// has a wildcard.
	rest := http.NewServeMux()
	mux.Handle("/", rest)
	for path, allow := range allowed {
		rest.Handle(path, a.serve(route{path: path, anonymous: true, travel: stays, limits: ofStranger, deadline: readDeadline, answer: func(c *call) (reply, error) {
			c.w.Header().Set("Allow", allow)
			return reply{}, punch.Errorf(punch.MethodNotAllowed, "this path answers %s only", allow)
		}}))
	}
	rest.Handle("/", a.serve(route{path: "/", anonymous: true, travel: stays, limits: ofStranger, deadline: readDeadline, answer: func(c *call) (reply, error) {
		a.setCommonHeaders(c.w.Header())
		if status := a.deps.Pages.Serve(c.w, c.r); status != 0 {
			return reply{status: status, streamed: true}, nil
		}
		return reply{}, punch.Errorf(punch.NotFound, "there is nothing at this path; see /openapi.yaml")
	}}))
	return mux, nil
}

// call is one request under way.
type call struct {
	api    *API
	ctx    context.Context // with the route's deadline
	w      http.ResponseWriter
	r      *http.Request
	limits *limits
	caller auth.Identity
	action auth.Action // the right by which the caller is limited to herself or to her teams
	at     time.Time   // when it arrived, by the node's clock
	// buf holds the request's body until it is decoded, and then the response's body.
	buf *bytes.Buffer
	// crowdedOut says that a limit of this node has refused the call before it changed anything.
	crowdedOut bool
	// session is the digest of the caller's session token. It is set only for requests that may make credentials.
	session string
	// inspector says that the caller has shown an inspection link.
	inspector bool
	// observe gets the plans of the call's dry runs, if it asks for their impact.
	observe func(*change.Plan)
	// statesAsked becomes change.Request.StatesAsked. Only checkStates sets it.
	statesAsked bool
}

// reply is the result of a route's handler. The response body is in the call's buf.
type reply struct {
	status      int
	contentType string // application/json when empty
	location    string
	home        string // home region, when known
	version     string // the version of a resource that accepts If-Match
	// derived says that the body is derived data that may be somewhat stale. The response then has an Age and an ETag,
	// and is a 304 if the client already has the body.
	derived bool
	age     time.Duration
	// streamed says that the route has written headers and body itself.
	streamed bool
	// forwarded says that a peer has answered the request, and counted it.
	forwarded bool
}

// serve returns the HTTP handler of a route. The handler runs admission control first, so that a refusal is cheap. It
// then starts the span and the deadline, calls answer, writes the reply or the error, and records the metrics.
func (a *API) serve(rt route) http.Handler {
	// Spans are named after the route's pattern and never after the request's path, so that callers cannot invent span
	// names.
	pattern := strings.TrimSpace(rt.method + " " + rt.path)
	metrics := a.metrics.forRoute(rt)
	buffers := new(bufferPool)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		received := forward.Received(r.Context())
		if received && rt.travel == stays {
			forward.Decline(w)
			return
		}
		if rt.gated && (!a.served(&rt, metrics, w, r) || !a.enter(&rt, metrics, w, r)) {
			return
		}
		if rt.pagesVersion != nil && !received { // The browser gets its pages from the entry node.
			w.Header()["Punchclock-Pages"] = rt.pagesVersion
		}
		start := time.Now() // monotonic, whatever the node's clock does
		traced := r.Context()
		span := trace.Span(noop.Span{})
		if received {
			traced, span = a.continueSpan(r, pattern, rt.path)
		} else if !rt.noSpan {
			traced, span = a.startSpan(r, pattern, rt.path)
		}
		ctx, cancel := a.cfg.Tempo.WithTimeout(traced, rt.deadline)
		defer cancel()
		c := &call{api: a, ctx: ctx, w: w, r: r, limits: &rt.limits, action: rt.action, at: a.deps.Clock(), buf: buffers.get()}
		defer buffers.put(c.buf)

		// These initial values are recorded if the handler panics. net/http then closes the connection.
		status := http.StatusInternalServerError
		outcome := string(punch.Unavailable)
		var answer reply
		defer func() {
			endSpan(span, status)
			if outcome == outcomeGone { // the status reached no caller
				status = 0
			}
			if !answer.forwarded {
				metrics.record(ctx, r, outcome, status, time.Since(start))
			}
		}()
		answer, err := a.answer(traced, &rt, c)
		if err == nil {
			err = c.checkResponse()
		}
		if err != nil {
			refusal := a.proveMisspelt(ctx, &rt, c, a.toProblem(ctx, c, err))
			answer = c.refuse(refusal)
			outcome = outcomeOf(ctx, refusal.Code)
			a.spreadUploads(w.Header(), refusal.Code == punch.Overloaded)
		} else {
			outcome = outcomeOK
		}
		status = answer.status
		if received && c.crowdedOut {
			forward.Decline(w)
			return
		}
		a.write(c, answer)
	})
}

// answer runs the steps that all routes share, and then the route's handler. It validates the URL, authenticates and
// authorizes the caller, forwards the request if another node should serve it, and refuses former employees. ctx is the
// call's context without its deadline.
func (a *API) answer(ctx context.Context, rt *route, c *call) (reply, error) {
	if err := checkURL(c.r.URL); err != nil {
		return reply{}, err
	}
	if !rt.anonymous {
		var err error
		if c.caller, err = a.authenticate(c); err != nil {
			return reply{}, err
		}
		if err := c.by().CheckOperation(rt.action, rt.operation(c.r)); err != nil {
			return reply{}, err
		}
	}
	if a.mayForward(rt, c.r) {
		if answer, err := a.forward(ctx, rt, c); answer.forwarded || err != nil {
			return answer, err
		}
		var cancel context.CancelFunc
		// The local attempt gets a new deadline, because an unresponsive peer may have used up the first one.
		c.ctx, cancel = a.cfg.Tempo.WithTimeout(ctx, rt.deadline)
		defer cancel()
	}
	if rt.limits.share == linkedCompany {
		c.ctx = fairshare.For(c.ctx, c.sharedBy())
	}
	if !rt.anonymous && rt.action != rights.RecordPunches {
		c.ctx = fairshare.For(c.ctx, c.caller.Company)
		if err := a.checkStates(rt, c); err != nil {
			return reply{}, err
		}
		if rt.readsCaller {
			return rt.answer(c)
		}
		if err := a.checkEmployed(rt, c); err != nil {
			return reply{}, err
		}
	}
	return rt.answer(c)
}

// checkURL refuses a URL with bytes that the database cannot store as text, because the database's error would be
// reported as an outage.
func checkURL(u *url.URL) error {
	isText := func(s string) bool { return utf8.ValidString(s) && !strings.ContainsRune(s, 0) }
	if !isText(u.Path) {
		return punch.Errorf(punch.Invalid, "the path must be UTF-8 without NUL")
	}
	// The query is split only to name the parameter that is at fault.
	query, err := url.QueryUnescape(u.RawQuery)
	if err == nil && isText(query) {
		return nil
	}
	for name, values := range u.Query() {
		if !isText(name + "=" + strings.Join(values, "&")) {
			return punch.InvalidField(name[:min(len(name), punch.MaxName)], "must be UTF-8 without NUL")
		}
	}
	return nil
}

func (a *API) authenticate(c *call) (auth.Identity, error) {
	token := bearer(c.r)
	caller, err := a.deps.Auth.Verify(c.ctx, token)
	if punch.CodeOf(err) == punch.Unauthenticated {
		// If this node's clock is wrong, a valid token may look expired or not yet valid, so the caller is sent to
		// another node.
		if wrong := a.checkClock(); wrong != nil && token != "" {
			return caller, wrong
		}
	}
	if err == nil && tracing.Sampled(c.ctx) {
		trace.SpanFromContext(c.ctx).SetAttributes(tracing.Company.String(caller.Company))
	}
	return caller, err
}

// Header values that all responses share.
var (
	noStore        = []string{"no-store"} // working hours are private
	noSniff        = []string{"nosniff"}
	jsonContent    = []string{"application/json"}
	problemContent = []string{"application/problem+json"}
	// closeConnection ends an HTTP/1.1 connection after the answer. net/http sends GOAWAY instead on HTTP/2.
	closeConnection = []string{"close"}
)

func (a *API) setCommonHeaders(h http.Header) {
	h["Punchclock-Node"] = a.node
	h["Cache-Control"] = noStore
	h["X-Content-Type-Options"] = noSniff
	a.spreadUploads(h, false)
	if since := a.deps.ResendSince(); since != "" {
		h["Punchclock-Resend-Since"] = []string{since}
	}
	a.endIfLeaving(h)
}

// endIfLeaving closes the connection after the response if clients should move to another node.
func (a *API) endIfLeaving(h http.Header) {
	if a.deps.Draining() || a.deps.ClockWrong() {
		h["Connection"] = closeConnection
	}
}

func (a *API) write(c *call, answer reply) {
	if answer.streamed {
		return
	}
	h := c.w.Header()
	a.setCommonHeaders(h)
	h["Content-Type"] = jsonContent
	if answer.contentType != "" {
		h["Content-Type"] = []string{answer.contentType}
	}
	if answer.home != "" {
		h["Punchclock-Home-Region"] = []string{answer.home}
	}
	if answer.location != "" {
		h["Location"] = []string{answer.location}
	}
	if answer.derived && c.unchanged(answer.age, answer.version) {
		delete(h, "Content-Type")
		c.w.WriteHeader(http.StatusNotModified)
		return
	}
	if answer.status == http.StatusNoContent {
		delete(h, "Content-Type")
	}
	c.w.WriteHeader(answer.status)
	_, _ = c.w.Write(c.buf.Bytes()) // an error means that the caller has left
}

// toProblem converts err into the error that the caller may see. The underlying cause is hidden from the caller, and is
// logged at most once per logInterval.
func (a *API) toProblem(ctx context.Context, c *call, err error) *punch.Error {
	refusal := punch.AsError(err)
	_, coded := errors.AsType[*punch.Error](err)
	if !coded || (refusal.Err != nil && !refusal.Code.Final()) {
		a.logFailure(ctx, c, "request failed", err)
	}
	if _, known := refusals[refusal.Code]; !known {
		// The code is only meant for use between nodes, or comes from a newer release.
		refusal = punch.Retryable(punch.Unavailable, refusal.RetryAfter, "the punch could not be confirmed; send it again with the same id", err)
	}
	if tracing.Sampled(ctx) {
		trace.SpanFromContext(ctx).SetAttributes(tracing.Code.String(string(refusal.Code)))
	}
	return refusal
}

// logFailure logs why a request has failed. Panics have a limit of their own, so that an outage cannot hide them.
func (a *API) logFailure(ctx context.Context, c *call, message string, err error) {
	if p, panicked := errors.AsType[*routine.PanicError](err); panicked {
		a.panicLimiter.Do(func() {
			a.deps.Log.ErrorContext(ctx, "panic while serving a request", "route", c.r.Pattern, "panic", p.Cause, "stack", p.Stack)
		})
	} else if !clientGone(ctx) {
		a.logLimiter.Do(func() {
			a.deps.Log.WarnContext(ctx, message, "route", c.r.Pattern, "code", punch.CodeOf(err), "error", err)
		})
	}
}

// clientGone reports whether the caller left before it had its answer.
func clientGone(ctx context.Context) bool { return errors.Is(ctx.Err(), context.Canceled) }
