package httpapi

import (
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
		if a.deps.Swamped != nil && a.deps.Swamped() {
			w.Header()["Connection"] = closeConnection
		}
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

// ask waits for the turn of a request.
func (a *API) ask(class admission.Class, r *http.Request) (retryAfter time.Duration, ok bool) {
	company := a.deps.Auth.CompanyHint(bearer(r))
	if class != admission.Interactive {
		return a.deps.Gate.Enter(class, company, a.weight(class, r))
	}
	return a.askHomeAndGate(company)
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

// AtDoor judged a request before net/http read it.
//
// Deprecated: It passes every request, and ServeHTTP asks the gate.
func (*API) AtDoor([]byte) (answer []byte, v admission.Verdict) { return nil, admission.Pass }
