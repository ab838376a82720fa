package api

import (
	"math"
	"net/http"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/punch"
)

// Levels says what the node serves at its present level of degradation, and when stored punches should be uploaded.
type Levels interface {
	Serves(class admission.Class) (retryAfter time.Duration, ok bool)
	// Level returns the level at which the node serves.
	Level() uint8
	// UploadAfter returns how long a device should wait before it uploads stored punches, or 0 if it need not wait.
	// refused says that the response refuses a request because of overload.
	UploadAfter(refused bool) time.Duration
}

// served reports whether the route's class is served at the node's degradation level, and sends the refusal if not. Like
// the gate, it runs before any work is spent on the request.
func (a *API) served(rt *route, metrics *routeMetrics, w http.ResponseWriter, r *http.Request) bool {
	wait, ok := a.deps.Levels.Serves(rt.class)
	if !ok {
		a.refuseAtDoor(&a.degraded, wait, metrics, w, r, time.Now())
	}
	return ok
}

// atDoor holds the precomputed refusals for one error code, indexed by the seconds of Retry-After. An overloaded node
// refuses many requests, so it encodes no JSON for them. In return these responses have no trace id.
type atDoor struct {
	code    punch.Code
	answers []refusal
}

func newAtDoor(code punch.Code, detail string) atDoor { return atDoor{code, newRefusals(code, detail)} }

// refuseAtDoor sends a precomputed refusal to a request that is not admitted.
func (a *API) refuseAtDoor(
	door *atDoor, wait time.Duration, metrics *routeMetrics, w http.ResponseWriter, r *http.Request, start time.Time,
) {
	answer := door.answers[min(len(door.answers)-1, int(math.Ceil(wait.Seconds())))]
	h := w.Header()
	a.spreadUploads(h, door.code == punch.Overloaded)
	a.setCommonHeaders(h)
	h["Content-Type"] = problemContent
	h["Retry-After"] = answer.retryAfter
	h["Content-Length"] = answer.length
	w.WriteHeader(http.StatusServiceUnavailable)
	_, _ = w.Write(answer.body) // an error means that the caller has left
	metrics.record(r.Context(), r, string(door.code), http.StatusServiceUnavailable, time.Since(start))
}

const uploadAfter = "Punchclock-Upload-After"

// spreadUploads sets the header Punchclock-Upload-After while the node is busy. The header asks a device to postpone the
// upload of its stored punches, and does not apply to a person's live punch.
func (a *API) spreadUploads(h http.Header, refused bool) {
	if len(h[uploadAfter]) > 0 { // the header is already set for this response
		return
	}
	if after := a.deps.Levels.UploadAfter(refused); after > 0 {
		h[uploadAfter] = []string{strconv.Itoa(int(math.Ceil(after.Seconds())))}
	}
}
