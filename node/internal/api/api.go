// Package api is the public HTTP API. It decodes requests, calls the recorder or the store, and encodes the
// response. No other package maps errors to HTTP statuses for this API. It neither decides where a punch goes nor holds any
// SQL, and it asks package access what a caller may do. Its tests check it against the contract in openapi.yaml.
//
// routes.go lists every operation with its handler. The files of the handlers begin with their subject in node/internal.
package api

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/cluster/routing/forward"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/seal/sealing"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
	"github.com/punchclock/punchclock/tracing"
)

// Config names the node and bounds requests.
type Config struct {
	Node         string        // this node's unique name, shown in a response header
	Region       region.Name   // stamped on punches as their entry region
	PunchTimeout time.Duration // timeout of a punch or a batch of punches
	MaxBody      int64         // largest request body in bytes
	Secure       bool          // the listener speaks TLS
	Mail         bool          // the node has an SMTP server
	// Origins are the origins whose pages may call this node from a browser. A node's own pages always may.
	Origins []string
	Tempo   tempo.Tempo
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	switch {
	case c.Node == "":
		return errors.New("public API: Node is empty")
	case c.Region == "":
		return errors.New("public API: Region is empty")
	case c.PunchTimeout <= 0:
		return fmt.Errorf("public API: PunchTimeout must be more than 0, is %s", c.PunchTimeout)
	case c.MaxBody <= 0:
		return fmt.Errorf("public API: MaxBody must be more than 0, is %d", c.MaxBody)
	default:
		return nil
	}
}

// Authenticator returns the identity of a token. Its errors are *punch.Error.
type Authenticator interface {
	Verify(ctx context.Context, token string) (auth.Identity, error)
	// CompanyHint returns the company that a token claims, without verifying the token. Under overload it decides whose
	// share of the node the request uses.
	CompanyHint(token string) string
}

// Reader reads punches. Its errors are *punch.Error. Any other error means Unavailable.
type Reader interface {
	// Find returns the receipt of a punch, NotFound when there is none.
	Find(ctx context.Context, key punch.Key) (punch.Receipt, error)
	// List returns at most q.Limit receipts in the order of q.
	List(ctx context.Context, q punch.Query) ([]punch.Receipt, error)
}

// Pages serves the pages that people open in a browser.
type Pages interface {
	// Serve returns the status of its response, or 0 if it has no page for the request.
	Serve(w http.ResponseWriter, r *http.Request) (status int)
	// Version changes with the pages. The response to a visit names it, so that a phone notices that its pages are outdated.
	Version() string
}

// Deps are the parts that the API calls and reports to. All are required, unless their comments say otherwise.
type Deps struct {
	Recorder punch.Recorder
	Reader   Reader
	Imports  ImportLog
	Store    *store.DB
	Homes    Homes
	// Corrected is called for each stored correction and decision, so that the affected days are folded again soon.
	Corrected func(home region.Name, company string, e *correction.Entry)
	// Settle brings days up to date before they are totalled, exported or closed.
	Settle   func(ctx context.Context, s fold.Settlement, patience time.Duration) fold.Settled
	Leavers  Leavers
	Contacts Contacts
	Feed     Feed
	// Providers are the identity providers whose codes this node exchanges. There may be none.
	Providers []*provider.Provider
	// SignIn signs people in by e-mail, passkey or recovery code.
	SignIn *signin.Service
	// Sealer is woken when a period is closed, and holds the seal keys. With nil, this node has no key.
	Sealer *sealing.Sealer
	// Forwarder takes requests to a node near their data. With nil, this node serves them all.
	Forwarder *forward.Forwarder
	// Pages are served at paths that the API does not have.
	Pages  Pages
	Auth   Authenticator
	Gate   Gate
	Levels Levels
	// ResendSince returns since when devices must send recorded punches again, or "".
	ResendSince func() string
	// Swamped reports whether a refusal for overload should close its connection.
	Swamped func() bool
	// CallerLeft reports whether the caller of a request has already disconnected.
	CallerLeft func(ctx context.Context) bool
	// Full reports whether a punch of a company would wait too long for its write. The API asks before it begins any work
	// for the punch.
	Full    func(company string) (home region.Name, full bool)
	Cluster *region.Cluster
	Ready   func() bool // reports whether the node may be sent punches
	// Withholds reports whether /v1/regions shows a region as unavailable to a company.
	Withholds func(from region.Name, company string) bool
	// Draining reports whether the node has begun to drain, or its region is evacuated. Every response then closes its
	// connection, so that the client moves to another node before the shutdown could cut off one of its requests.
	Draining func() bool
	// ClockWrong reports whether the node's clock is known to differ from the database's by more than is allowed.
	// Punches are then refused with Unavailable: see checkClock.
	ClockWrong func() bool
	Clock      func() time.Time // the node's clock
	Log        *slog.Logger
	Meter      metric.MeterProvider
	Tracer     trace.TracerProvider
}

const (
	// readDeadline bounds a read. A person does not wait longer for a list.
	readDeadline = 5 * time.Second
	// closingDeadline bounds the closing of a period, which first folds its days. It is within the server's write timeout.
	closingDeadline = 30 * time.Second
	// logInterval is the minimum time between two log lines about failed requests, because an outage fails thousands of
	// requests per second for the same cause.
	logInterval = time.Second
)

// API is the public HTTP API, an http.Handler.
type API struct {
	cfg     Config
	deps    Deps
	store   *store.DB
	handler http.Handler
	metrics *instruments
	tracer  trace.Tracer
	node    []string // the value of the header Punchclock-Node, allocated once

	full      atDoor   // precomputed refusals for overload
	degraded  atDoor   // precomputed refusals for classes that the degradation level excludes
	counters  sync.Map // *quota to its *counter
	wrongPINs guesses
	endpoints atomic.Pointer[endpoints]
	// inFlight counts the punches that are accepted and not yet answered.
	inFlight     atomic.Int64
	memory       memory // the memory that is reserved for punches and batches
	logLimiter   rate.Sometimes
	panicLimiter rate.Sometimes
	counts       *timesheet.CountCache
	settled      *settledBoards
	folded       *foldedBoards
	probe        *writeProbe
	codes        *rate.Limiter // limits attempts to redeem one-time codes
	eventsFor    time.Duration // the constant eventsFor, which tests shorten
}

// New makes the API.
func New(cfg Config, deps Deps) (*API, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	a := &API{
		cfg: cfg, deps: deps, store: deps.Store, node: []string{cfg.Node}, tracer: deps.Tracer.Tracer("punchclock/httpapi"),
		full:         newAtDoor(punch.Overloaded, "this node has more requests than it can answer; retry after the time in Retry-After"),
		degraded:     newAtDoor(punch.Degraded, "only punches are accepted for now, because of load; retry after the time in Retry-After"),
		logLimiter:   rate.Sometimes{Interval: logInterval},
		panicLimiter: rate.Sometimes{Interval: logInterval},
		counts:       newCountCache(timesheet.DefaultCountCacheConfig(), deps.Store, &deps), codes: newCodeLimit(), eventsFor: eventsFor,
		settled: newSettledBoards(), folded: newFoldedBoards(), probe: newWriteProbe(deps.Store.ProbeWrite),
	}
	var err error
	a.metrics = newInstruments(tracing.NewMeter(deps.Meter, "punchclock/httpapi"), cfg.Secure, a.InFlight, a.memory.held.Load)
	if a.handler, err = a.mux(a.routes()); err != nil {
		return nil, fmt.Errorf("public API: %w", err)
	}
	return a, nil
}

// Close stops the API's background work. The HTTP server must have stopped first.
func (a *API) Close() { a.counts.Close() }

// ServeHTTP serves a request. It relies on the timeouts of the http.Server to limit how long headers, bodies and
// responses take to transfer.
func (a *API) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !a.preflight(w, r) {
		a.handler.ServeHTTP(w, r)
	}
}

// InFlight returns how many punches have been accepted and not yet answered.
func (a *API) InFlight() int64 { return a.inFlight.Load() }
