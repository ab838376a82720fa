// Package forward carries API requests to a node near their company's data, and implements both the sending and the
// receiving end. A request makes one hop, over the peers' mutual TLS, on connections that carry no punches. The package
// neither knows routes nor checks tokens: package api does both, on both nodes. DESIGN.md has the rules.
package forward

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptrace"
	"net/http/httputil"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// Placement knows the nodes that are closer to a home's data than this one.
type Placement interface {
	Peers(home region.Name) []region.Member
	AllPeers() []region.Member
}

// Directory knows the homes of companies.
type Directory interface {
	Home(ctx context.Context, company string) (region.Home, error)
	Known(company string) (region.Home, bool)
	Refresh(ctx context.Context, company string) (region.Home, error)
}

// Deps are the parts that a Forwarder asks and reports to.
type Deps struct {
	Placement Placement
	Directory Directory
	// Keeps reports whether this node serves a company itself instead of forwarding to the region from. It may be nil.
	Keeps func(from region.Name, company string) bool
	// Release is this node's release. Peers of another release get no requests, because they may lack a route or a
	// parameter.
	Release string
	// HasReplica reports whether a follower or a standby in this region answers reads that may be a little old.
	HasReplica func() bool
	// TLS returns the configuration for the nodes of a region. With nil, requests travel in plain text.
	TLS    func(region string) *tls.Config
	Log    *slog.Logger
	Meter  metric.MeterProvider
	Tracer trace.TracerProvider
}

// Forwarder is the entry node's end. It is safe for concurrent use, and forwards only while Run runs.
type Forwarder struct {
	deps     Deps
	tracer   trace.Tracer
	requests metric.Int64Counter
	// doubts limits the calls of doubtHome, because a database that is down fails the requests of every company.
	doubts *rate.Limiter

	mu    sync.RWMutex     // guards links
	links map[string]*link // by the peer's name
}

// New makes a Forwarder.
func New(deps Deps) *Forwarder {
	requests := tracing.NewMeter(deps.Meter, "punchclock/forward").Int64Counter("punchclock.forward.requests", "{request}",
		"Requests for another region's data: forwarded, local (no peer took it) or lost (no response).")
	const doubtsPerSecond = 2
	doubts := rate.NewLimiter(doubtsPerSecond, doubtsPerSecond)
	return &Forwarder{deps: deps, tracer: deps.Tracer.Tracer("punchclock/forward"), requests: requests, doubts: doubts}
}

// Request is an HTTP request with what the API knows about it.
type Request struct {
	*http.Request
	Company string // may be empty
	// Caller identifies who sent the request. All requests of one caller go to the same peer, which keeps track of the
	// caller's quotas. If Caller is empty, the request is not authenticated and Company is unverified.
	Caller string
	// Stale says that a replica may answer, and Idempotent that serving the request twice does no harm.
	Stale, Idempotent bool
	// Respond adjusts the headers of the peer's response.
	Respond func(http.Header)
}

// Serve forwards the request to a peer, copies the response to w, and returns its status. If it returns 0 and no error,
// nothing has been written, and the caller must serve the request itself. If the peer's response breaks off midway, Serve
// panics with http.ErrAbortHandler.
func (f *Forwarder) Serve(ctx context.Context, w http.ResponseWriter, r *Request) (status int, err error) {
	if (r.Stale && f.deps.HasReplica()) || !f.linked() {
		return 0, nil
	}
	peers := f.deps.Placement.Peers(f.home(ctx, r))
	if len(peers) == 0 || (f.deps.Keeps != nil && f.deps.Keeps(peers[0].Region, cmp.Or(r.Company, r.Caller))) {
		return 0, nil
	}
	h := hop{link: f.choose(peers, cmp.Or(r.Caller, r.RemoteAddr)), request: r}
	result := "local"
	defer func() {
		if h.status != 0 {
			result = "forwarded"
		}
		f.requests.Add(ctx, 1, metric.WithAttributes(
			attribute.String("target_region", string(peers[0].Region)), attribute.String("result", result)))
	}()

	if h.link == nil {
		return 0, nil
	}
	h.link.open.Add(1)
	defer h.link.open.Add(-1)
	if h.body = holdBody(r.Request); !h.body.broken.Load() {
		f.send(ctx, w, &h)
	}
	if h.status == http.StatusServiceUnavailable {
		f.doubtHome(ctx, r)
	}
	if h.status != 0 {
		return h.status, nil
	}

	// The failed hop may have used up the listener's write timeout, so the deadline is renewed.
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(wireTimeout))
	var advice string
	switch safe := r.Idempotent || !h.sent.Load() || errors.Is(h.err, errDeclined); {
	case h.body.broken.Load():
		advice = "the body arrived incomplete; send it again"
	case safe && h.body.restore(r.Request):
		return 0, nil
	case safe:
		advice = "the node near the company's data is busy or away; send the request again"
	default:
		result = "lost"
		advice = "the connection broke while the request was under way; check whether the change was made, and if not, send it again"
	}
	return 0, punch.Retryable(punch.Unavailable, time.Second, advice, h.err)
}

// home returns the home region of the request's company, or "" if it is not known. An unauthenticated request is looked
// up only if the directory already knows its company, because strangers must not be able to cause database reads.
func (f *Forwarder) home(ctx context.Context, r *Request) region.Name {
	home, known := f.deps.Directory.Known(r.Company)
	if !known && r.Caller == "" {
		return ""
	}
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if fresh, err := f.deps.Directory.Home(ctx, r.Company); err == nil { // the route's handler reports a failure itself
		home = fresh
	}
	return home.Region
}

// doubtHome reads a company's home again after a peer could not serve it. If the company has moved, the peer is now far from its
// rows, and this node would go on sending it requests that time out until the directory's next refresh.
func (f *Forwarder) doubtHome(ctx context.Context, r *Request) {
	if r.Caller == "" || !f.doubts.Allow() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, 100*time.Millisecond) // the read continues, and the client need not wait for it
	defer cancel()
	_, _ = f.deps.Directory.Refresh(ctx, r.Company) // after a failure the known home stays
}

// hop is one request on its way to a peer.
type hop struct {
	link    *link
	request *Request
	body    *body
	sent    atomic.Bool // the request may have arrived
	status  int         // of the response that the client gets
	err     error
}

// errDeclined means that the peer refused the request without carrying out any of it.
var errDeclined = errors.New("the peer declined the request")

func (f *Forwarder) send(ctx context.Context, w http.ResponseWriter, h *hop) {
	ctx, span := tracing.StartItem(ctx, f.tracer, "request.forward", trace.SpanKindClient)
	defer func() { tracing.End(span, h.err) }()
	span.SetAttributes(tracing.CandidateNode.String(h.link.peer.Node), tracing.CandidateRegion.String(string(h.link.peer.Region)))

	proxy := httputil.ReverseProxy{
		Transport: h.link.transport, Rewrite: h.rewrite, ModifyResponse: h.accept,
		ErrorHandler: func(_ http.ResponseWriter, _ *http.Request, err error) { h.err = err },
		ErrorLog:     slog.NewLogLogger(f.deps.Log.Handler(), slog.LevelDebug),
	}

	out := h.request.Clone(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { h.sent.Store(true) }}))
	out.Body = h.body.stream()
	// CORS and the client's connection are handled by the entry node, and the peer must continue the entry node's trace
	// rather than the client's.
	for _, name := range []string{"Origin", "Connection", "Upgrade", "Expect", "Traceparent", "Tracestate", "Baggage"} {
		delete(out.Header, name)
	}
	propagation.TraceContext{}.Inject(ctx, propagation.HeaderCarrier(out.Header))

	proxy.ServeHTTP(steadyWriter{w}, out)
	if h.err != nil && !errors.Is(h.err, errDeclined) && ctx.Err() == nil && !h.body.broken.Load() && h.link.up.Swap(false) {
		f.deps.Log.WarnContext(ctx, "a peer does not answer forwarded requests", "peer", h.link.peer.Node, "error", h.err)
	}
}

func (h *hop) rewrite(r *httputil.ProxyRequest) {
	r.SetURL(h.link.url)
	r.Out.URL.RawQuery = r.In.URL.RawQuery // the proxy drops malformed parameters, which the route must refuse
}

// accept passes a response on to the client, unless the peer has declined the request or responded with 401. This node
// has already accepted the token, so a 401 means that its key has not reached the peer yet, and passing it on would sign
// the user out.
func (h *hop) accept(res *http.Response) error {
	if res.StatusCode == http.StatusMisdirectedRequest || res.StatusCode == http.StatusUnauthorized {
		return errDeclined
	}
	if res.Header.Get("Content-Type") == "text/event-stream" {
		res.Body = events{res.Body}
	}
	h.request.Respond(res.Header)
	h.status = res.StatusCode
	return nil
}

// events ends an event stream cleanly after any error. Unlike an export, an event stream has no complete form that a
// truncated one could be mistaken for, and its client reconnects and resumes.
type events struct{ io.ReadCloser }

func (e events) Read(p []byte) (int, error) {
	n, err := e.ReadCloser.Read(p)
	if err != nil {
		err = io.EOF
	}
	return n, err
}

// stall is how long a single write of a response may wait for the client to read.
const stall = 30 * time.Second

// steadyWriter replaces the server's write timeout, which long exports and event streams exceed, by one for each write.
type steadyWriter struct{ http.ResponseWriter }

func (w steadyWriter) Write(p []byte) (int, error) {
	// The error is ignored because not every writer supports deadlines.
	_ = http.NewResponseController(w.ResponseWriter).SetWriteDeadline(time.Now().Add(stall))
	return w.ResponseWriter.Write(p)
}

// Unwrap lets the proxy flush.
func (w steadyWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
