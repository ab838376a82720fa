package api

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/cluster/routing/forward"
	"github.com/punchclock/punchclock/region"
)

// pair is an entry node and a node near the data. Each believes that the data is at near.
type pair struct {
	entry, near *harness
	receiver    forward.Receiver
	listener    *httptest.Server
	hops        atomic.Int64
	replica     atomic.Bool
	refreshed   atomic.Bool
}

func (p *pair) Peers(region.Name) []region.Member { return p.AllPeers() }

func (p *pair) AllPeers() []region.Member {
	return []region.Member{{Node: "near", Region: "eu-west", State: region.Ready, PeerAddr: p.listener.Listener.Addr().String()}}
}

func (*pair) Home(context.Context, string) (region.Home, error) { return region.Home{}, nil }
func (*pair) Known(string) (region.Home, bool)                  { return region.Home{}, false }

func (p *pair) Refresh(context.Context, string) (region.Home, error) {
	p.refreshed.Store(true)
	return region.Home{}, nil
}

// serve replaces what the near node does with a forwarded request.
func (p *pair) serve(handler http.HandlerFunc) {
	p.hops.Store(0)
	p.receiver.Open(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.hops.Add(1)
		handler(w, r)
	}))
}

// newPair returns two nodes without a database.
func newPair(t *testing.T) *pair {
	t.Helper()
	return newPairOf(t, newHarness)
}

func newPairOf(t *testing.T, newNode func(testing.TB, ...func(*Config, *Deps)) *harness) *pair {
	t.Helper()
	t.Parallel()
	p := new(pair)
	p.listener = httptest.NewUnstartedServer(p.receiver.Beside(http.NotFoundHandler()))
	p.listener.Config.Protocols = new(http.Protocols)
	p.listener.Config.Protocols.SetUnencryptedHTTP2(true)
	p.listener.Start()
	t.Cleanup(p.listener.Close)
	p.entry = newNode(t, func(cfg *Config, deps *Deps) {
		cfg.Origins = []string{"https://clock.example"}
		deps.Forwarder = forward.New(forward.Deps{
			Placement: p, Directory: p, HasReplica: p.replica.Load, Log: deps.Log, Meter: deps.Meter, Tracer: deps.Tracer,
		})
	})
	p.near = newNode(t, func(cfg *Config, deps *Deps) {
		cfg.Node, cfg.Origins, deps.Auth, deps.Forwarder = "near", p.entry.cfg.Origins, p.entry.deps.Auth, p.entry.deps.Forwarder
	})
	p.serve(p.near.ServeHTTP)
	var running sync.WaitGroup
	running.Go(func() { p.entry.deps.Forwarder.Run(t.Context()) })
	t.Cleanup(running.Wait)
	eventually(t, "a link to the peer", func() bool { return p.ask(t, listOfAnna, "").header.Get(servedBy) == "near" })
	p.hops.Store(0)
	return p
}

const listOfAnna, servedBy = "GET /v1/employees/anna/punches", "Punchclock-Served-By"

func (p *pair) request(t *testing.T, line, body string) *http.Request {
	t.Helper()
	method, path, _ := strings.Cut(line, " ")
	r, err := http.NewRequestWithContext(t.Context(), method, p.entry.url+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{"Authorization": {p.entry.as(t, auth.Manager, "mia")}, "Content-Type": jsonContent}
	return r
}

func (p *pair) ask(t *testing.T, line, body string) response {
	t.Helper()
	return p.entry.do(t, p.request(t, line, body), false)
}

func TestEveryRouteMakesOneHopAtMost(t *testing.T) {
	p := newPairOf(t, newShop(t).serve)
	p.near.eventsFor = 0 // a stream has no other end
	for _, rt := range p.entry.routes() {
		pattern := rt.method + " " + rt.path
		want := int64(1)
		if rt.travel == stays {
			want = 0
		}
		for _, role := range []auth.Role{auth.Manager, auth.Employee, auth.Payroll, auth.Kiosk, auth.Operator} {
			r := p.request(t, regexp.MustCompile(`\{\w+\}`).ReplaceAllString(pattern, "anna"), "")
			r.Header.Set("Authorization", p.entry.as(t, role, "anna"))
			if p.entry.do(t, r, false).status != http.StatusForbidden || p.hops.Load() > 0 {
				break
			}
		}
		if got := p.hops.Swap(0); got != want || (rt.action == rights.RecordPunches && got > 0) {
			t.Errorf("%s made %d hops, want %d", pattern, got, want)
		}
	}
}

func TestAPeersTimeoutMakesTheEntryNodeLookForANewHome(t *testing.T) {
	p := newPair(t)
	if p.refreshed.Load() {
		t.Error("a successful request has refreshed the directory")
	}
	p.serve(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	p.ask(t, listOfAnna, "")
	eventually(t, "the refresh of the directory", p.refreshed.Load)
}

func TestReadsThatAReplicaCanAnswerStay(t *testing.T) {
	p := newPair(t)
	p.replica.Store(true)
	for line, want := range map[string]string{"GET /v1/days": "", "GET /v1/days?fresh=1": "near", "GET /v1/timesheets": "near"} {
		if got := p.ask(t, line, "").header.Get(servedBy); got != want {
			t.Errorf("%s was served by %q, want %q", line, got, want)
		}
	}
}

func TestAForwardedRequestLooksLikeALocalOne(t *testing.T) {
	p := newPair(t)
	const forged = "0af7651916cd43dd8448eb211c80319c"
	r := p.request(t, listOfAnna+"?limit=1;2", "")
	for name, value := range map[string]string{
		"Origin": "https://clock.example", "Traceparent": "00-" + forged + "-b7ad6b7169203331-01", "Connection": "Upgrade", "Upgrade": "h2c",
	} {
		r.Header.Set(name, value)
	}
	got := p.entry.do(t, r, false)
	if h := got.header; got.status != http.StatusBadRequest || h.Get(servedBy) != "near" || h.Get("Punchclock-Node") != p.entry.cfg.Node ||
		len(h.Values("Access-Control-Allow-Origin")) != 1 || len(h.Values("Cache-Control")) != 1 {
		t.Fatalf("a malformed query got %d %v %s", got.status, h, got.body)
	}
	sent, received := p.entry.spans.Started(), p.near.spans.Started()
	if hop, parent := sent[len(sent)-1], received[len(received)-1].Parent(); hop.Name() != "request.forward" ||
		parent.SpanID() != hop.SpanContext().SpanID() || parent.TraceID().String() == forged {
		t.Errorf("the peer's span is below %v, want it below the entry node's %s", parent, hop.Name())
	}
	if got := p.ask(t, "GET /forwarded/v1/employees/anna/punches", ""); got.status != http.StatusNotFound {
		t.Errorf("the public listener answers the peers' path with %d", got.status)
	}
}

func TestThePeerListenerTakesNoPunchAndChecksTokens(t *testing.T) {
	p := newPair(t)
	for line, want := range map[string]int{listOfAnna: http.StatusUnauthorized, "POST /v1/punches": http.StatusMisdirectedRequest} {
		method, path, _ := strings.Cut(line, " ")
		w := httptest.NewRecorder()
		p.listener.Config.Handler.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), method, "/forwarded"+path, nil))
		if w.Code != want {
			t.Errorf("%s without a token: %d, want %d", line, w.Code, want)
		}
	}
}

func TestTheEntryNodeRepeatsOnlyWhatIsSafe(t *testing.T) {
	const makeCode, code = "POST /v1/codes", `{"role":"employee","subject":"anna"}`
	dies := func(p *pair) {
		p.serve(func(_ http.ResponseWriter, r *http.Request) {
			_, _ = io.Copy(io.Discard, r.Body)
			panic(http.ErrAbortHandler)
		})
	}
	signIn := `{"code":"K7QM-3XHP-RD4T","token":"pcs_` + strings.Repeat("A", 43) + `"}`
	for name, c := range map[string]struct {
		fault      func(*pair)
		line, body string
		want       int
	}{
		"a read":                  {dies, listOfAnna, "", http.StatusOK},
		"an idempotent write":     {dies, "POST /v1/session", signIn, http.StatusNotFound},
		"another write":           {dies, makeCode, code, http.StatusServiceUnavailable},
		"a body that is not held": {dies, "POST /v1/session", signIn + strings.Repeat(" ", 64<<10), http.StatusServiceUnavailable},
		"the peer shuts down":     {func(p *pair) { p.receiver.Close(context.Background()) }, makeCode, code, http.StatusCreated},
		"the peer has no free slot": {func(p *pair) {
			for i := range maxReads {
				_, _ = (&call{api: p.near.API, limits: &ofPage, caller: auth.Identity{Company: strconv.Itoa(i)}}).take(readQuota)
			}
		}, makeCode, code, http.StatusCreated},
		"the peer lacks the key": {func(p *pair) {
			p.serve(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) })
		}, makeCode, code, http.StatusCreated},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPairOf(t, newShop(t).serve)
			c.fault(p)
			if got := p.ask(t, c.line, c.body); got.status != c.want || got.header.Get(servedBy) != "" || p.hops.Load() > 1 {
				t.Errorf("%s: %d %s after %d hops, want %d from the entry node", c.line, got.status, got.body, p.hops.Load(), c.want)
			}
		})
	}
}

func TestForwardedStreamsFlowAndEnd(t *testing.T) {
	for name, c := range map[string]struct {
		path, media string
		clean       bool
	}{
		"the caller leaves":     {path: "/v1/days/events"},
		"the entry node drains": {path: "/v1/days/events", clean: true},
		"the peer dies":         {path: "/v1/export/days", media: "text/csv"},
	} {
		t.Run(name, func(t *testing.T) {
			p, ended := newPair(t), make(chan struct{})
			p.serve(func(w http.ResponseWriter, r *http.Request) {
				defer close(ended)
				w.Header().Set("Content-Type", cmp.Or(c.media, "text/event-stream"))
				_, _ = io.WriteString(w, ":\n\n")
				w.(http.Flusher).Flush()
				<-r.Context().Done()
			})
			r := p.request(t, "GET "+c.path, "")
			if c.media != "" {
				r.Header.Set("Authorization", p.entry.as(t, auth.Payroll, "paul"))
			}
			res, err := p.entry.client.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			defer res.Body.Close() //nolint:errcheck // only read
			if _, err := io.ReadFull(res.Body, make([]byte, 3)); err != nil || res.StatusCode != http.StatusOK {
				t.Fatalf("the start of the stream: %s, %v", res.Status, err)
			}
			switch name {
			case "the caller leaves":
				_ = res.Body.Close()
			case "the entry node drains":
				p.entry.draining.Store(true)
			default:
				p.listener.CloseClientConnections()
			}
			if _, err := io.ReadAll(res.Body); (err == nil) != c.clean {
				t.Errorf("the stream ended with %v; a clean end is expected: %t", err, c.clean)
			}
			<-ended
		})
	}
}

func TestAnImportReachesThePeerBeforeItHasEnded(t *testing.T) {
	p, half := newPair(t), strings.Repeat("x", 100<<10)
	rest, upload := io.Pipe()
	p.serve(func(w http.ResponseWriter, r *http.Request) {
		first, _ := io.ReadAll(io.LimitReader(r.Body, int64(len(half)/2)))
		_, _ = io.WriteString(upload, "end")
		_ = upload.Close()
		second, _ := io.ReadAll(r.Body)
		_, _ = w.Write(append(first, second...))
	})
	r := p.request(t, "POST /v1/roster/employees", "")
	r.Body, r.ContentLength = io.NopCloser(io.MultiReader(strings.NewReader(half), rest)), -1
	if got := p.entry.do(t, r, false); string(got.body) != half+"end" {
		t.Errorf("the peer got %d bytes of %d; status %d", len(got.body), len(half)+3, got.status)
	}
}

func TestABrokenUploadIsNotBlamedOnThePeer(t *testing.T) {
	p := newPair(t)
	r := p.request(t, "POST /v1/codes", "{}")
	r.Body = io.NopCloser(iotest.ErrReader(io.ErrUnexpectedEOF))
	if got := p.entry.do(t, r, true); !strings.Contains(string(got.body), "arrived incomplete") {
		t.Errorf("got %d %s", got.status, got.body)
	}
}

func TestAFallbackOutlastsTheListenersWriteTimeout(t *testing.T) {
	p := newPair(t)
	p.receiver.Close(t.Context())
	hasty := httptest.NewUnstartedServer(p.entry.API)
	hasty.Config.WriteTimeout = time.Nanosecond
	hasty.Start()
	defer hasty.Close()
	p.entry.url = hasty.URL
	if got := p.ask(t, listOfAnna, ""); got.status != http.StatusOK {
		t.Errorf("got %d %s", got.status, got.body)
	}
}
