package forward

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/propagation"
)

// prefix comes before the API's paths on the peer listener. On its own it is the path of probes.
const prefix = "/forwarded"

// releaseHeader carries the node's release in the response to a probe, because gossip may shorten or omit the release.
const releaseHeader = "Punchclock-Release"

// wireTimeout bounds reading a body and writing a response, in case the entry node freezes. It exceeds the public
// listener's timeouts, and streams extend it as they do there.
const wireTimeout = time.Minute

// Receiver is the receiving end of forwarding, on the node near the data. It declines requests until Open is called.
type Receiver struct {
	Release string // this node's

	mu      sync.Mutex // guards api, and orders serving.Add before serving.Wait
	api     http.Handler
	serving sync.WaitGroup
}

type receivedKey struct{}

// Received reports whether the request of a context came from a peer. The mark is set behind the peer listener and is
// not a header, so no client can forge it.
func Received(ctx context.Context) bool { return ctx.Value(receivedKey{}) != nil }

// Decline hands a request back to the entry node. It may be called only if no part of the request has been carried out.
func Decline(w http.ResponseWriter) { w.WriteHeader(http.StatusMisdirectedRequest) }

// Beside returns a handler for the peer listener that serves forwarded requests, and passes all other paths to rpc.
func (rc *Receiver) Beside(rpc http.Handler) http.Handler {
	forwarded := http.StripPrefix(prefix, http.HandlerFunc(rc.serve))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, prefix) {
			forwarded.ServeHTTP(w, r)
		} else {
			rpc.ServeHTTP(w, r)
		}
	})
}

func (rc *Receiver) serve(w http.ResponseWriter, r *http.Request) {
	rc.mu.Lock()
	api := rc.api
	if api != nil {
		rc.serving.Add(1)
		defer rc.serving.Done()
	}
	rc.mu.Unlock()
	switch {
	case api == nil:
		Decline(w)
	case r.URL.Path == "":
		w.Header().Set(releaseHeader, rc.Release)
		w.WriteHeader(http.StatusNoContent)
	default:
		control := http.NewResponseController(w)
		deadline := time.Now().Add(wireTimeout)
		// The errors are ignored because HTTP/2 supports both deadlines.
		_ = control.SetReadDeadline(deadline)
		_ = control.SetWriteDeadline(deadline)
		ctx := propagation.TraceContext{}.Extract(r.Context(), propagation.HeaderCarrier(r.Header))
		api.ServeHTTP(w, r.WithContext(context.WithValue(ctx, receivedKey{}, true)))
	}
}

// Open starts to pass requests to the API.
func (rc *Receiver) Open(api http.Handler) {
	rc.mu.Lock()
	defer rc.mu.Unlock()
	rc.api = api
}

// Close declines further requests, and waits for those under way until ctx ends. Closing the peer listener ends the rest.
func (rc *Receiver) Close(ctx context.Context) {
	rc.Open(nil)
	ctx, done := context.WithCancel(ctx)
	go func() {
		defer done()
		rc.serving.Wait()
	}()
	<-ctx.Done()
}
