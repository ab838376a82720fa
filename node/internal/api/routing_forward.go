package api

import (
	"context"
	"net/http"
	"time"

	semconv "go.opentelemetry.io/otel/semconv/v1.43.0"
	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/internal/cluster/routing/forward"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

// travel says on which node the requests of a route are served. node/internal/cluster/routing/forward/DESIGN.md explains
// forwarding.
type travel uint8

const (
	// toData is the default: the request is forwarded to a node near the company's data. If that node fails after the
	// request was sent, only a read is retried.
	toData travel = iota
	// idempotent is like toData, for a write that is safe to retry because it carries an id or a token. Being a PUT is
	// not enough, because a frozen peer could apply the write when it wakes up and overwrite a later change.
	idempotent
	// waiting is like toData, for a read that waits for changes. It is cancelled when the entry node drains, so that it
	// does not delay the shutdown.
	waiting
	// replica is for a read that a local follower or standby can serve completely. It is forwarded like toData if the
	// caller asks for fresh rows.
	replica
	// stays is never forwarded. It is for punches, which have their own path, and for routes that do not wait for the
	// database.
	stays
)

// returnTrip is added to a route's deadline at the entry node, so that the peer's own response to a timeout arrives.
const returnTrip = time.Second

// forward tries to have a node near the data serve an authenticated call. If it returns neither a forwarded reply nor an
// error, the call is untouched and this node must serve it. ctx is the call's context without its deadline.
func (a *API) forward(ctx context.Context, rt *route, c *call) (reply, error) {
	ctx, cancel := a.cfg.Tempo.WithTimeout(ctx, rt.deadline+returnTrip)
	defer cancel()
	if rt.travel == waiting {
		if a.deps.Draining() {
			return reply{}, nil
		}
		defer a.cancelOnDrain(ctx, cancel)()
	}
	query := c.r.URL.Query()
	// Whether an employee is in a manager's team is always read from fresh rows.
	checksTeam := c.by().OnlyForTeam(c.action) && (query.Has("employee") || c.r.PathValue("employee") != "")
	r := forward.Request{
		Request: c.r, Company: c.caller.Company, Caller: c.caller.Company + "/" + c.caller.Subject,
		Stale:      rt.travel == replica && !checksTeam && !a.freshness(&parameters{values: query}).Fresh,
		Idempotent: rt.travel != toData || rt.method == http.MethodGet,
		Respond:    func(h http.Header) { a.adoptHeaders(h, rt.anonymous) },
	}
	if rt.anonymous { // links in calendars and mail name their company
		r.Company = query.Get("company")
		r.Caller = ""
	}
	status, err := a.deps.Forwarder.Serve(ctx, c.w, &r)
	return reply{status: status, streamed: true, forwarded: status != 0}, err
}

// mayForward reports whether a request may be forwarded. A request that came from a peer is not forwarded again, and one
// with an oversized body stays so that it is refused without a hop.
func (a *API) mayForward(rt *route, r *http.Request) bool {
	return rt.travel != stays && a.deps.Forwarder != nil && !forward.Received(r.Context()) && r.ContentLength <= a.cfg.MaxBody
}

// noSlot returns the error for a call that has hit a limit of this node before it changed anything. If the call was
// forwarded, serve hands it back to its entry node instead of refusing it. Otherwise the limits of the few nodes near the
// data would cap the whole deployment.
func (c *call) noSlot(code punch.Code, retryAfter time.Duration, message string) error {
	c.crowdedOut = true
	return punch.Retryable(code, retryAfter, message, nil)
}

// cancelOnDrain calls cancel when the node begins to drain, or at the latest when stop is called.
func (a *API) cancelOnDrain(ctx context.Context, cancel context.CancelFunc) (stop func()) {
	var watcher routine.Group
	watcher.Go(func() error {
		defer cancel()
		for ctx.Err() == nil && !a.deps.Draining() {
			routine.Sleep(ctx, changesWaitSlice)
		}
		return nil
	})
	return func() {
		cancel()
		_ = watcher.Wait() // the request has ended either way
	}
}

// adoptHeaders replaces the node-specific headers of a peer's response with this node's, because clients use them to
// judge the endpoint that they called. An anonymous caller is not told which node served the request, because that would
// reveal that a company exists.
func (a *API) adoptHeaders(h http.Header, anonymous bool) {
	if !anonymous {
		h["Punchclock-Served-By"] = h["Punchclock-Node"]
	}
	caching := h["Cache-Control"]
	delete(h, "Date")
	delete(h, uploadAfter)
	a.setCommonHeaders(h)
	h["Cache-Control"] = caching
}

// continueSpan starts the span of a forwarded request in the entry node's trace.
func (a *API) continueSpan(r *http.Request, pattern, path string) (context.Context, trace.Span) {
	return a.tracer.Start(r.Context(), pattern, trace.WithSpanKind(trace.SpanKindServer), //nolint:spancheck // serve ends it
		trace.WithAttributes(semconv.HTTPRequestMethodKey.String(r.Method), semconv.HTTPRoute(path)))
}
