package api

import (
	"cmp"
	"context"
	"math"
	"net/http"
	"runtime"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/punch"
)

// A quota limits how many requests of one kind run at once at a node. Routes name their quotas in their limits, and all routes
// that name the same quota share it. Punches have none, because the gate and the memory budget bound them.
type quota struct {
	what string // for the error message

	// Zero is no limit.
	perNode, perCompany, perCaller int

	// yields replaces perCompany with a dynamic threshold: a company may hold heldPerFree times the places that are still free.
	// Busy companies therefore converge on equal shares and leave some places to the quiet ones, while a company that is alone
	// gets far more than a fixed share could allow.
	yields bool
	// waits makes a request queue for a place until its context ends, instead of being refused. Companies take turns. Such a
	// quota has no limit per caller, and relies on another quota to bound its queue.
	waits bool
	// retryAfter is what a caller is told when the node is full. It is one second if zero.
	retryAfter time.Duration
}

const (
	// heldPerFree lets a lone company fill four fifths of a quota that yields.
	heldPerFree = 4
	// maxReads is as many reads as the few database connections can serve within readDeadline.
	maxReads = 256
	// readsPerProcessor limits how many reads of one route a company may run at once, per processor. The connection pools do
	// not limit the computation between statements, so dozens of requests that compute a rota could take the processors from
	// everybody else. Counting by route also lets a company's cheap reads overtake its own expensive ones.
	readsPerProcessor = 2
)

// The quotas of short requests. A request over them is refused at once, because it could not be served in time.
var (
	readQuota = &quota{what: "reads", perNode: maxReads, yields: true}
	// linkQuota is apart from readQuota, because anybody can claim any company in a link.
	linkQuota = &quota{what: "reads", perNode: maxReads, yields: true}
	// visitQuota is apart too, because a rush would fill readQuota during any short pause of the database. This many visits
	// arrive on a busy core in the two to three seconds that callers wait.
	visitQuota = &quota{what: "reads", perNode: 4096, yields: true}
)

// The quotas of long requests. Their duration is often up to the caller, who could otherwise hold all of the node's places.
var (
	// exportQuota is small because each export keeps a database connection busy. It always leaves one of the node's places to
	// other companies, and one of a company's places to its other callers.
	exportQuota = &quota{what: "exports", perNode: 4, perCompany: 3, perCaller: 2, retryAfter: 10 * time.Second}
	// largeStatementQuota lets all employees of a company hold only one place of exportQuota, so that they cannot lock out payroll.
	largeStatementQuota = &quota{what: "downloads of large statements", perCompany: 1, perCaller: 1}
	// The feed lets 200 callers of a company wait at once. Both quotas are lower, so that neither boards, which use event
	// streams, nor payroll systems, which use long polls, can lock the other out.
	streamQuota = &quota{what: "event streams", perCompany: 180, perCaller: 20}
	pollQuota   = &quota{what: "long polls", perCompany: 100, perCaller: 20}
	// flexitimeQuota is needed because a balance can span years.
	flexitimeQuota = &quota{what: "reads of flexitime", perCompany: 8, perCaller: 2}
	impactQuota    = &quota{what: "count of changed days", perCompany: 1, perCaller: 1}
)

// The quotas of requests that parse files or hash PINs. One hash takes 19 MiB.
var (
	// importQuota is taken before a large file is read, so that one company cannot take all of largeChangeQuota.
	importQuota = &quota{what: "large roster change", perCompany: 1, perCaller: 1}
	// recordQuota is apart from importQuota, because a command that is refused here imports without its record.
	recordQuota = &quota{what: "record of an import", perCompany: 4, perCaller: 2}
	// largeChangeQuota does not wait, because a waiting request would hold its file in memory.
	largeChangeQuota = &quota{what: "changes of rosters", perNode: 2}
	// smallChangeQuota is apart from it, so that a form never queues behind an import.
	smallChangeQuota = &quota{what: "changes of rosters", perNode: 3, perCompany: 2, waits: true}
	pinQuota         = &quota{what: "PINs", perNode: maxPINChecks, perCompany: maxPINChecks - 1, waits: true}
)

// counter counts the places of one quota that are taken at this node. It keeps nothing for an idle company.
type counter struct {
	*quota
	queue *fairshare.Slots // counts instead of the fields below if the quota waits

	mu        sync.Mutex // guards the fields below
	total     int
	companies map[string]int
	callers   map[holder]int
}

// holder is the caller who holds a place.
type holder struct {
	company string
	role    auth.Role
	subject string
}

func newCounter(q *quota) *counter {
	if q.waits {
		return &counter{quota: q, queue: fairshare.NewSlots(cmp.Or(q.perNode, math.MaxInt32), q.perCompany)}
	}
	return &counter{quota: q, companies: make(map[string]int), callers: make(map[holder]int)}
}

// counterOf returns this node's counter of a quota.
func (a *API) counterOf(q *quota) *counter {
	found, ok := a.counters.Load(q)
	if !ok {
		found, _ = a.counters.LoadOrStore(q, newCounter(q))
	}
	return found.(*counter)
}

// place is a request's part of a quota, which it must release. It is a value, so that taking it allocates nothing.
type place struct {
	counter    *counter
	holder     holder
	leaveQueue func()
}

// take returns a place of a quota for the call, or else Overloaded.
func (c *call) take(q *quota) (place, error) { return c.api.counterOf(q).take(c.ctx, c) }

// take is call.take with another context to wait in.
func (n *counter) take(ctx context.Context, c *call) (place, error) {
	if n.waits {
		leave, err := n.queue.Take(ctx)
		switch {
		case err == nil:
			return place{leaveQueue: leave}, nil
		case n.perNode == 0:
			return place{}, punch.Retryable(punch.Overloaded, time.Second, "too many "+n.what+" of this company are waiting; try again", nil)
		default:
			return place{}, n.nodeIsFull(c)
		}
	}

	who := holder{c.sharedBy(), c.caller.Role, c.caller.Subject}
	n.mu.Lock()
	defer n.mu.Unlock()
	switch {
	case n.perCaller > 0 && n.callers[who] >= n.perCaller:
		return place{}, n.exceededBy("caller", n.perCaller)
	case n.perCompany > 0 && n.companies[who.company] >= n.perCompany:
		return place{}, n.exceededBy("company", n.perCompany)
	case n.perNode > 0 && n.total >= n.perNode:
		return place{}, n.nodeIsFull(c)
	case n.yields && n.companies[who.company] >= heldPerFree*(n.perNode-n.total):
		return place{}, n.nodeIsFull(c)
	}
	n.count(who, 1)
	return place{counter: n, holder: who}, nil
}

func (p place) release() {
	if p.leaveQueue != nil {
		p.leaveQueue()
		return
	}
	p.counter.mu.Lock()
	defer p.counter.mu.Unlock()
	p.counter.count(p.holder, -1)
}

// count adds to the places of a holder. The caller holds n.mu.
func (n *counter) count(who holder, places int) {
	n.total += places
	n.companies[who.company] += places
	if n.companies[who.company] == 0 {
		delete(n.companies, who.company)
	}
	n.callers[who] += places
	if n.callers[who] == 0 {
		delete(n.callers, who)
	}
}

func (q *quota) nodeIsFull(c *call) error {
	return c.noSlot(punch.Overloaded, cmp.Or(q.retryAfter, time.Second), "too many "+q.what+" at once")
}

func (q *quota) exceededBy(who string, limit int) error {
	err := punch.Errorf(punch.Overloaded, "this %s already has %d %s open at this node; try again when one has ended", who, limit, q.what)
	err.RetryAfter = 10 * time.Second
	return err
}

// limitReads wraps the handler of a route in the quota of its short requests. It also makes GET and HEAD requests wait until
// their company is below its limit for this route. Requests with a body are exempt from that limit, because a slow sender would
// occupy a place.
func limitReads(l limits, answer handler) handler {
	usual := readsPerProcessor * max(2, runtime.GOMAXPROCS(0))
	ofRoute := newCounter(&quota{what: "such reads", perCompany: cmp.Or(l.running, usual), waits: true})
	return func(c *call) (reply, error) {
		admitted, err := c.take(l.short)
		if err != nil {
			return reply{}, err
		}
		defer admitted.release()

		if l.share != strangers && (c.r.Method == http.MethodGet || c.r.Method == http.MethodHead) {
			running, err := ofRoute.take(c.ctx, c)
			if err != nil {
				return reply{}, err
			}
			defer running.release()
		}
		return answer(c)
	}
}
