package httpapi

import (
	"bytes"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/admission"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/punch"
)

// Gate decides whether a request may enter. Enter waits for the turn of its n items.
type Gate interface {
	Enter(class admission.Class, company string, n int) (retryAfter time.Duration, ok bool)
	// Refuse counts n items that are refused because the home in this node's region is full.
	Refuse(class admission.Class, company string, n int) (retryAfter time.Duration)
}

// itemBytes and itemCost weigh a batch before its body is read. A stored punch has about 300 bytes. It costs less
// than a punch that comes alone: a quarter is an estimate.
const (
	itemBytes = 300
	itemCost  = 0.25
)

// weight estimates what a request costs, in punches that come alone.
func (a *API) weight(class admission.Class, r *http.Request) int {
	if class != admission.Stored || r.ContentLength <= 0 {
		return 1
	}
	return 1 + int(itemCost*float64(min(r.ContentLength, a.cfg.MaxBody))/itemBytes)
}

// enter asks the gate for a request of a gated route. A refused request gets its answer here, before its token is
// verified and its body is decoded. A refusal must cost far less than a punch, or refusing would itself be the overload.
// A caller that has left gets no answer and costs no work: under overload such requests would take the whole node.
func (a *API) enter(rt *route, metrics *routeMetrics, w http.ResponseWriter, r *http.Request) bool {
	start := time.Now()
	if a.arrival(metrics, r).Admitted {
		return true
	}
	wait, ok := a.ask(rt.class, r)
	if !ok {
		a.refuseAtDoor(&a.full, wait, metrics, w, r, start)
	} else if time.Since(start) > time.Millisecond { // it has waited for its turn
		a.arrival(metrics, r)
	}
	return ok
}

// arrival tells how a request has arrived. It ends the handler if the caller has left.
func (a *API) arrival(metrics *routeMetrics, r *http.Request) (arrival admission.Arrival) {
	if a.deps.Arrival != nil {
		arrival = a.deps.Arrival(r.Context())
	}
	if arrival.Left {
		metrics.record(r.Context(), r, outcomeGone, 0, 0)
		panic(http.ErrAbortHandler) // net/http closes the connection without a word
	}
	return arrival
}

const (
	// longestEarlyBody is the most bytes that are read before the gate. A punch without a note has about 150.
	longestEarlyBody = 2 << 10
	// mostEarlyBodies bounds the requests that wait for such a body or are held as repeats, at 20 to 40 kB each. Their
	// tokens are not verified, so they must not use the memory of admitted punches. Further requests ask the gate at once.
	mostEarlyBodies = 4096
)

// ask waits for the turn of a request. While the node refuses punches, it first reads a short punch to recognise a repeat.
func (a *API) ask(class admission.Class, r *http.Request) (retryAfter time.Duration, ok bool) {
	if class != admission.Interactive {
		return a.deps.Gate.Enter(class, a.deps.Auth.CompanyHint(bearer(r)), a.weight(class, r))
	}
	if r.ContentLength <= 0 || r.ContentLength > longestEarlyBody || !a.repeats.Active() {
		return a.askForPunch(bearer(r), nil)
	}
	select {
	case a.early <- struct{}{}:
		defer func() { <-a.early }()
	default:
		return a.askForPunch(bearer(r), nil)
	}
	body, err := io.ReadAll(r.Body)
	if err != nil { // the route must get the error too, or it would refuse half a body for good
		r.Body = failedBody{err}
		return a.askForPunch(bearer(r), nil)
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	return a.askForPunch(bearer(r), body)
}

// failedBody is a body that did not arrive whole.
type failedBody struct{ err error }

func (b failedBody) Read([]byte) (int, error) { return 0, b.err }
func (failedBody) Close() error               { return nil }

// askForPunch waits for the turn of a person's punch, unless it comes again too early. body is nil if it was not read.
func (a *API) askForPunch(token string, body []byte) (retryAfter time.Duration, ok bool) {
	if retryAfter = a.repeats.Hold(token, body); retryAfter > 0 {
		return retryAfter, false
	}
	if retryAfter, ok = a.askHomeAndGate(a.deps.Auth.CompanyHint(token)); !ok {
		a.repeats.Refused(token, body, retryAfter)
	}
	return retryAfter, ok
}

// askHomeAndGate lets a punch wait for the gate only if the company's home has room.
func (a *API) askHomeAndGate(company string) (retryAfter time.Duration, ok bool) {
	if a.deps.Full != nil {
		// The first punch of each employee in a morning has a token that is not verified yet.
		switch home, full := a.deps.Full(strings.TrimPrefix(company, auth.Unverified)); {
		case full && home == a.cfg.Region:
			return a.deps.Gate.Refuse(admission.Interactive, company, 1), false
		case full: // the gate must not hear of it: a slow home would degrade the nodes of all other regions
			return time.Second + rand.N(otherHomeSpread), false
		}
	}
	return a.deps.Gate.Enter(admission.Interactive, company, 1)
}

// otherHomeSpread is the jitter of Retry-After for a full home in another region: several times the wait of its punches.
const otherHomeSpread = 3 * time.Second

// refusal is an answer at the door.
type refusal struct {
	retryAfter, length []string
	body               []byte
}

// longestRetryAfter is the most seconds that an answer at the door asks for: twice the longest pause, for outboxes, with
// jitter.
const longestRetryAfter = 180

func newRefusals(code punch.Code, detail string) []refusal {
	list := make([]refusal, longestRetryAfter+1)
	for seconds := range list {
		after := time.Duration(max(1, seconds)) * time.Second
		e := punch.Retryable(code, after, detail, nil)
		body := appendProblem(nil, newProblem(e, ""))
		list[seconds] = refusal{
			retryAfter: []string{strconv.FormatInt(retryAfter(e), 10)}, length: []string{strconv.Itoa(len(body))}, body: body,
		}
	}
	return list
}

// bearer returns the request's token, "" when there is none.
func bearer(r *http.Request) string {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if !strings.EqualFold(scheme, "Bearer") {
		return ""
	}
	return strings.TrimSpace(token)
}
