package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// Home records punches through this node's own database gateway, never through another node.
type Home interface {
	RecordBatch(items []punch.Item) []punch.Outcome
}

// Gate decides whether n forwarded punches of a company may enter. It does not wait.
type Gate interface {
	EnterForwarded(class admission.Class, company string, n int) (retryAfter time.Duration, ok bool)
}

// Deps are the parts that the handler calls.
type Deps struct {
	Home   Home
	Gate   Gate
	Tracer trace.TracerProvider
	// CallerRegion returns the region that the caller's certificate names. It is nil in plain text, where callers have no
	// certificate.
	CallerRegion func(*tls.ConnectionState) string
	// Figures returns what this node has counted.
	Figures func() (*peerpb.FiguresResponse, error)
}

// maxItems bounds the items of a request. It is more than any batch, and few enough to hold in memory many times over.
const maxItems = 4096

// NewHandler serves the RPC. It trusts the listener to let only nodes of this deployment connect.
func NewHandler(deps Deps) http.Handler {
	server := connect.NewServer()
	peerpb.RegisterPeerHandler(server, &handler{
		home: deps.Home, gate: deps.Gate, tracer: deps.Tracer.Tracer("punchclock/peer"), figures: deps.Figures,
	})
	mux := http.NewServeMux()
	connecthttp.Mount(mux, server, rpcOptions...)
	if deps.CallerRegion == nil {
		return mux
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mux.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), callerRegion{}, deps.CallerRegion(r.TLS))))
	})
}

// callerRegion is the key of the caller's region in a context. In plain text the context has none.
type callerRegion struct{}

type handler struct {
	home    Home
	gate    Gate
	tracer  trace.Tracer
	figures func() (*peerpb.FiguresResponse, error)
}

// Figures implements peerpb.PeerHandler. It bypasses admission control, because an operator needs the metrics most under
// overload.
func (h *handler) Figures(context.Context, *peerpb.FiguresRequest) (*peerpb.FiguresResponse, error) {
	return h.figures()
}

// Record implements peerpb.PeerHandler.
func (h *handler) Record(ctx context.Context, req *peerpb.RecordRequest) (*peerpb.RecordResponse, error) {
	start := time.Now()
	if n := len(req.GetItems()); n > maxItems {
		return nil, connect.Errorf(connect.CodeInvalidArgument, "%d items are more than %d", n, maxItems)
	}
	// A punch is forwarded only once, so it must have entered in the caller's region. This is checked because the entry
	// region is stored in the row as evidence.
	if caller, known := ctx.Value(callerRegion{}).(string); known {
		for _, w := range req.GetItems() {
			if w.GetEntryRegion() != caller {
				return nil, connect.Errorf(connect.CodePermissionDenied, "a node of %s sent a punch that entered in %q", caller, w.GetEntryRegion())
			}
		}
	}
	refused, all := h.enter(req.GetItems())
	if all { // one small response tells the caller to skip this node for a moment
		return nil, connect.Errorf(connect.CodeResourceExhausted, "this node is overloaded with punches")
	}
	var (
		results = make([]*peerpb.Result, len(req.GetItems()))
		spans   = make([]trace.Span, len(req.GetItems()))
		items   = make([]punch.Item, 0, len(req.GetItems()))
		places  = make([]int, 0, len(req.GetItems())) // of items in results
	)
	for i, w := range req.GetItems() {
		if results[i] = refused[lineOf(w)]; results[i] != nil {
			continue
		}
		item, cancel := fromWire(ctx, w)
		defer cancel()
		item.Ctx, spans[i] = tracing.StartItem(item.Ctx, h.tracer, "peer.receive", trace.SpanKindServer)
		// The entry node has validated the item, so if it is not valid here, the entry node runs a newer release.
		// Unavailable is not final, and makes the entry node try another node.
		err := checkKnown(w.ProtoReflect().GetUnknown())
		if err == nil {
			err = check(&item.Punch)
		}
		if err != nil {
			results[i] = h.finish(spans[i], item.HomeRegion, &punch.Outcome{Err: punch.Retryable(punch.Unavailable, 0,
				"this node cannot validate the punch; use another one", err)})
			continue
		}
		items = append(items, item)
		places = append(places, i)
	}
	for j, outcome := range h.home.RecordBatch(items) {
		results[places[j]] = h.finish(spans[places[j]], items[j].HomeRegion, &outcome)
	}
	return &peerpb.RecordResponse{Results: results, HandledMicros: time.Since(start).Microseconds()}, nil
}

// line is the place of a punch in the gate's queues.
type line struct {
	class   admission.Class
	company string
}

func lineOf(w *peerpb.Item) line {
	if w.GetOutbox() {
		return line{admission.Stored, w.GetCompany()}
	}
	return line{admission.Interactive, w.GetCompany()}
}

// enter asks the gate for each line of a call. It returns the results of the refused lines, and whether no line entered.
func (h *handler) enter(items []*peerpb.Item) (refused map[line]*peerpb.Result, all bool) {
	counts := make(map[line]int)
	for _, w := range items {
		counts[lineOf(w)]++
	}
	for l, n := range counts {
		retryAfter, ok := h.gate.EnterForwarded(l.class, l.company, n)
		if ok {
			continue
		}
		if refused == nil {
			refused = make(map[line]*peerpb.Result)
		}
		refused[l] = resultToWire(&punch.Outcome{Err: errFull(retryAfter, nil)}, "")
	}
	return refused, len(refused) > 0 && len(refused) == len(counts)
}

func errFull(retryAfter time.Duration, cause error) error {
	return punch.Retryable(punch.Overloaded, retryAfter, "a node of the company's home region is overloaded", cause)
}

func (h *handler) finish(span trace.Span, home string, o *punch.Outcome) *peerpb.Result {
	span.SetAttributes(tracing.Replayed.Bool(o.Receipt.Replayed))
	tracing.End(span, o.Err)
	return resultToWire(o, home)
}

// firstHint is the lowest field number that is only a hint: a node that does not know such a field of an item may ignore
// it.
const firstHint = 100

var errNewerField = errors.New("the punch has a field of a newer release")

// checkKnown refuses an item whose unknown protobuf fields include one below firstHint, because this release would store
// the punch without that field.
func checkKnown(unknown []byte) error {
	for len(unknown) > 0 {
		number, _, n := protowire.ConsumeField(unknown)
		if n < 0 || number < firstHint {
			return errNewerField
		}
		unknown = unknown[n:]
	}
	return nil
}

func check(p *punch.Punch) error {
	if err := p.Validate(); err != nil {
		return err
	}
	if p.HomeRegion == "" || p.Epoch <= 0 || p.ReceivedAt.UnixMicro() <= 0 || p.EntryRegion == "" || p.Zone == "" {
		return punch.Errorf(punch.NotHome, "the punch came without its route")
	}
	return nil
}
