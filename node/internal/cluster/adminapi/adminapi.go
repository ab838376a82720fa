// Package adminapi is the HTTP API for operators, and its client: health, metrics, the state of the cluster,
// evacuations, levels of degradation, gossip keys, profiles and the console. It is meant for loopback or a private
// network. Health, metrics and the console's empty page need no token. Everything else needs an operator's token: a
// profile shows the command line, and takes CPU time from punches.
package adminapi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/pprof"
	"strings"
	"time"

	"github.com/punchclock/punchclock/region"
)

// Config is what the API tells about the node.
type Config struct {
	Node    string // the node's name
	Region  string
	Version string // of the release
}

// Validate names the field that is wrong.
func (c Config) Validate() error {
	switch {
	case c.Node == "":
		return errors.New("admin API: Node is empty")
	case c.Region == "":
		return errors.New("admin API: Region is empty")
	case c.Version == "":
		return errors.New("admin API: Version is empty")
	default:
		return nil
	}
}

// Deps is what the API shows and calls.
type Deps struct {
	// NotReady returns the reasons why the node must not be sent punches. The list is empty if the node is ready.
	NotReady func() []string
	Metrics  http.Handler
	// Operator returns nil for the token of an operator.
	Operator func(ctx context.Context, token string) error
	// Status returns the cluster as the node sees it.
	Status func(ctx context.Context) Status
	// Keyrings returns the gossip keys of every node, as far as the node knows them.
	Keyrings func() Keyrings
	// Set sets a switch on all nodes and returns the resulting switches. A switch without a region is set for every
	// region, and each region then has a switch of its own. Errors are shown to the operator.
	Set func(ctx context.Context, s region.Switch, gossipOnly bool) ([]region.Switch, error)
	// StoreDrill keeps the result of a drill for the consoles of all nodes.
	StoreDrill func(ctx context.Context, d Drill) error
	// Pages serves the console's page and its files. Events streams the data that the page shows.
	Pages  http.Handler
	Events http.Handler
	Log    *slog.Logger
	Clock  func() time.Time // used to compute when a time-limited switch ends
}

// Request is the body of PUT /regions/{region}/evacuation.
type Request struct {
	// For is how long the switch holds. With 0 it holds until the operator sets it back.
	For time.Duration `json:"for_nanoseconds,omitempty"`
	// GossipOnly tells the nodes without storing anything in the database. It needs For.
	GossipOnly bool `json:"gossip_only,omitempty"`
}

// shareRequest is a Request that may name a percentage.
type shareRequest struct {
	Request
	Share int `json:"share"`
}

// DegradeRequest is the body of PUT /degradation.
type DegradeRequest struct {
	Request
	Level  uint8  `json:"level"`            // 0 is full service
	Region string `json:"region,omitempty"` // every region when empty
}

// Answer is the response to a change of switches.
type Answer struct {
	Error    string          `json:"error,omitempty"`
	Code     string          `json:"code,omitempty"` // names the cause of some errors, for the console
	Switches []region.Switch `json:"switches,omitempty"`
}

// operatorTimeout is the timeout of a change. A write to a global table takes up to a second, and an operator is waiting
// for the result.
const operatorTimeout = 10 * time.Second

// New returns the handler of the API.
func New(cfg Config, deps Deps) (http.Handler, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	about := map[string]string{"name": cfg.Node, "region": cfg.Region, "version": cfg.Version}
	mux := withPages(deps.Pages)
	mux.HandleFunc("GET /livez", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, http.StatusOK, map[string]any{"status": "alive"})
	})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		status := http.StatusOK
		body := map[string]any{"status": "ready", "node": about}
		if reasons := deps.NotReady(); len(reasons) > 0 {
			status = http.StatusServiceUnavailable
			body["status"] = "not ready"
			body["reasons"] = reasons
		}
		answer(w, status, body)
	})
	mux.Handle("GET /metrics", deps.Metrics)
	mux.HandleFunc("POST /drills", deps.operator(deps.reportDrill))
	mux.HandleFunc("GET /console/events", deps.operator(func(w http.ResponseWriter, r *http.Request) { deps.Events.ServeHTTP(w, r) }))
	for path, profile := range map[string]http.HandlerFunc{
		"": pprof.Index, "cmdline": pprof.Cmdline, "profile": pprof.Profile, "symbol": pprof.Symbol, "trace": pprof.Trace,
	} {
		mux.HandleFunc("/debug/pprof/"+path, deps.operator(profile))
	}

	mux.HandleFunc("GET /status", deps.operator(func(w http.ResponseWriter, r *http.Request) {
		answer(w, http.StatusOK, deps.Status(r.Context()))
	}))
	mux.HandleFunc("GET /gossip/keys", deps.operator(func(w http.ResponseWriter, _ *http.Request) {
		answer(w, http.StatusOK, deps.Keyrings())
	}))
	mux.HandleFunc("PUT /regions/{region}/evacuation", deps.operator(deps.evacuate))
	mux.HandleFunc("PUT /regions/{region}/practice", deps.operator(deps.practice))
	mux.HandleFunc("DELETE /regions/{region}/evacuation", deps.operator(func(w http.ResponseWriter, r *http.Request) {
		deps.set(w, r, region.Switch{Kind: region.Evacuation}, r.PathValue("region"), Request{GossipOnly: r.URL.Query().Has("gossip_only")})
	}))
	mux.HandleFunc("PUT /degradation", deps.operator(func(w http.ResponseWriter, r *http.Request) {
		var req DegradeRequest
		if decode(w, r, &req) {
			deps.set(w, r, region.Switch{Kind: region.Degradation, Level: req.Level}, req.Region, req.Request)
		}
	}))
	return mux, nil
}

// withPages returns a mux that serves the console's files. They hold no data and need no token.
func withPages(pages http.Handler) *http.ServeMux {
	mux := http.NewServeMux()
	for _, path := range []string{"/console", "/assets/", "/icon.svg"} {
		mux.Handle("GET "+path, pages)
	}
	return mux
}

// ErrStarting is returned by Operator while the node cannot check tokens yet.
var ErrStarting = errors.New("the node is starting")

// operator refuses callers without an operator's token.
func (d Deps) operator(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		token, ok := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !ok {
			answer(w, http.StatusUnauthorized, Answer{Error: "send an operator's token as Authorization: Bearer"})
			return
		}
		err := d.Operator(r.Context(), token)
		if errors.Is(err, ErrStarting) {
			// A 403 would sign the operator out of the console.
			answer(w, http.StatusServiceUnavailable, refusalOf(err))
			return
		}
		if err != nil {
			answer(w, http.StatusForbidden, refusalOf(err))
			return
		}
		next(w, r)
	}
}

// decode reads the JSON body of a change into req. If the body is invalid, it responds with 400 and returns false.
func decode(w http.ResponseWriter, r *http.Request, req any) bool {
	body := json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)) // a few short fields
	body.DisallowUnknownFields()
	err := body.Decode(req)
	if err != nil {
		answer(w, http.StatusBadRequest, Answer{Error: "the body must be JSON with the fields of this change: " + err.Error()})
	}
	return err == nil
}

var (
	errNegative = errors.New("--for must not be negative")
	errUnbound  = errors.New("--gossip-only needs --for, at most 1h: a node that misses the way back would otherwise stay as it is")
)

// ErrNotConfirmed is returned by Set if the database did not answer: it may have stored the switch or not.
var ErrNotConfirmed = errors.New("the database did not confirm the change; repeat the command, " +
	"or bypass the database with --gossip-only, and --for=10m unless the change ends something")

// maxGossipOnly is the longest duration of a switch that is not stored in the database.
const maxGossipOnly = time.Hour

func (d Deps) evacuate(w http.ResponseWriter, r *http.Request) {
	req := shareRequest{Share: 100}
	switch {
	case !decode(w, r, &req):
	case req.Share < 1 || req.Share > 100:
		answer(w, http.StatusBadRequest, Answer{Error: fmt.Sprintf("--share must be 1 to 100, is %d", req.Share)})
	case req.Share == 100:
		d.set(w, r, region.Switch{Kind: region.Evacuation, Level: 1}, r.PathValue("region"), req.Request)
	default:
		d.set(w, r, region.Switch{Kind: region.Evacuation, Share: uint8(req.Share)}, r.PathValue("region"), req.Request)
	}
}

func (d Deps) set(w http.ResponseWriter, r *http.Request, s region.Switch, name string, req Request) {
	var err error
	if name != "" || s.Kind == region.Evacuation {
		s.Region, err = region.ParseName(name)
	}
	switch {
	case err != nil:
	case req.For < 0:
		err = errNegative
	case s.Level > 0 && req.GossipOnly && (req.For == 0 || req.For > maxGossipOnly):
		err = errUnbound
	}
	if err != nil {
		answer(w, http.StatusBadRequest, Answer{Error: err.Error()})
		return
	}
	if (s.Level > 0 || s.Share > 0) && req.For > 0 {
		// The end is rounded up to a whole second, which is easier to read and never earlier than the operator asked for.
		s.Until = d.Clock().Add(req.For + time.Second - 1).UTC().Truncate(time.Second)
	}
	ctx, cancel := context.WithTimeout(r.Context(), operatorTimeout)
	defer cancel()
	set, err := d.Set(ctx, s, req.GossipOnly)
	if errors.Is(err, ErrNotConfirmed) {
		answer(w, http.StatusServiceUnavailable, Answer{Error: err.Error()})
		return
	}
	if err != nil {
		answer(w, http.StatusConflict, Answer{Error: err.Error()})
		return
	}
	for _, s := range set {
		d.Log.WarnContext(r.Context(), "an operator set a switch", "kind", s.Kind.String(),
			"target", string(s.Region), "level", s.Level, "share", s.Share, "until", s.Until, "version", s.Version, "gossip_only", req.GossipOnly)
	}
	answer(w, http.StatusOK, Answer{Switches: set})
}

func answer(w http.ResponseWriter, status int, body any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store") // a balancer must see the present state
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(body) // fails if the client is gone
}
