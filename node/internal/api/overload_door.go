package api

import (
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/overload/admission"
	"github.com/punchclock/punchclock/node/punch"
)

// Gate is the node's admission control, which node/internal/overload/admission/DESIGN.md describes. Enter blocks until it is the turn of a
// request with n items, or refuses the request.
type Gate interface {
	Enter(class admission.Class, company string, n int) (retryAfter time.Duration, ok bool)
	// Refuse counts n items that are refused because the home in this node's region is full.
	Refuse(class admission.Class, company string, n int) (retryAfter time.Duration)
}

// itemBytes and itemCost estimate the cost of a batch before its body is read. A punch in a batch takes about 300 bytes,
// and is assumed to cost a quarter as much as a punch that is sent alone.
const (
	itemBytes = 300
	itemCost  = 0.25
)

// weight estimates the cost of a request, in units of one punch that is sent alone.
func (a *API) weight(class admission.Class, r *http.Request) int {
	if class != admission.Stored || r.ContentLength <= 0 {
		return 1
	}
	return 1 + int(itemCost*float64(min(r.ContentLength, a.cfg.MaxBody))/itemBytes)
}

// noticeableWait is the wait at the gate after which a caller may have left. Asking costs a system call, and nearly every
// request of a busy node waits for a few milliseconds.
const noticeableWait = 100 * time.Millisecond

// enter asks the gate to admit a request, and reports whether it did. A refused request gets its response here, before
// its token is verified or its body is decoded, because a refusal must cost far less than a punch or the refusals
// themselves would overload the node. A request whose caller has disconnected is dropped without a response, because
// under overload such requests would otherwise use up the whole node.
func (a *API) enter(rt *route, metrics *routeMetrics, w http.ResponseWriter, r *http.Request) bool {
	start := time.Now()
	a.dropIfLeft(metrics, r)
	wait, ok := a.ask(rt, r)
	if !ok {
		if a.deps.Swamped() {
			w.Header()["Connection"] = closeConnection
		}
		a.refuseAtDoor(&a.full, wait, metrics, w, r, start)
	} else if time.Since(start) > noticeableWait {
		// The request has waited in the gate's queue, so check again whether its caller is still connected.
		a.dropIfLeft(metrics, r)
	}
	return ok
}

// dropIfLeft aborts the handler by panicking if the caller has disconnected.
func (a *API) dropIfLeft(metrics *routeMetrics, r *http.Request) {
	if a.deps.CallerLeft(r.Context()) {
		metrics.record(r.Context(), r, outcomeGone, 0, 0)
		panic(http.ErrAbortHandler) // net/http closes the connection without responding or logging
	}
}

// ask waits for the turn of a request.
func (a *API) ask(rt *route, r *http.Request) (retryAfter time.Duration, ok bool) {
	company := a.deps.Auth.CompanyHint(bearer(r))
	if rt.limits.share == linkedCompany {
		company = auth.Unverified + companyOfLink(r)
	}
	if rt.class != admission.Interactive {
		return a.deps.Gate.Enter(rt.class, company, a.weight(rt.class, r))
	}
	return a.askHomeAndGate(company)
}

// askHomeAndGate refuses a punch at once if the queue of the company's home is full, and otherwise waits for the gate.
func (a *API) askHomeAndGate(company string) (retryAfter time.Duration, ok bool) {
	// The prefix for unverified tokens is removed, because each employee's first punch of the morning comes with a
	// token that has not been verified yet.
	switch home, full := a.deps.Full(strings.TrimPrefix(company, auth.Unverified)); {
	case full && home == a.cfg.Region:
		return a.deps.Gate.Refuse(admission.Interactive, company, 1), false
	case full:
		// The gate is not told about a full home in another region, because one slow home would then degrade the
		// nodes of all other regions.
		return time.Second + rand.N(otherHomeSpread), false
	}
	return a.deps.Gate.Enter(admission.Interactive, company, 1)
}

// otherHomeSpread is the jitter of Retry-After when a home in another region is full. It is several times as long as that
// home's punches wait in the queue.
const otherHomeSpread = 3 * time.Second

// refusal is a precomputed 503 response with its header values.
type refusal struct {
	retryAfter, length []string
	body               []byte
}

// longestRetryAfter is the largest Retry-After of a precomputed refusal, in seconds. It covers the longest backoff,
// doubled as it is for uploads from outboxes, plus jitter.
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
