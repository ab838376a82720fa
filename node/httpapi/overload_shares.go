package httpapi

import (
	"net/http"
	"runtime"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/store/fairshare"
	"github.com/punchclock/punchclock/node/punch"
)

// quota limits how many long requests of one kind a company and a caller may have open at a node. Their duration is up
// to the caller, so without a quota one caller could hold all of the node's slots.
type quota struct {
	what                  string // plural, for the error message
	perCompany, perCaller int
}

var (
	// exportQuota always leaves one of a node's maxExports slots to other companies, and one of a company's slots to its
	// other callers.
	exportQuota = quota{what: "exports", perCompany: maxExports - 1, perCaller: maxExports - 2}
	// The feed lets 200 callers of a company wait at once. Both quotas are lower, so that neither boards, which use event
	// streams, nor payroll systems, which use long polls, can lock the other out.
	streamQuota = quota{what: "event streams", perCompany: 180, perCaller: 20}
	pollQuota   = quota{what: "long polls", perCompany: 100, perCaller: 20}
)

// shares counts open requests against their quotas. The zero value is ready for use.
type shares struct {
	mu   sync.Mutex
	open map[shareKey]int
}

// shareKey names a caller, or the whole company when role and subject are empty.
type shareKey struct {
	what, company string
	role          auth.Role
	subject       string
}

// take counts a request until release is called. It returns Overloaded when the caller or its company is at the limit.
func (s *shares) take(q quota, id auth.Identity) (release func(), err error) {
	company := shareKey{what: q.what, company: id.Company}
	caller := shareKey{q.what, id.Company, id.Role, id.Subject}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.open[caller] >= q.perCaller:
		return nil, q.exceeded("caller", q.perCaller)
	case s.open[company] >= q.perCompany:
		return nil, q.exceeded("company", q.perCompany)
	case s.open == nil:
		s.open = make(map[shareKey]int)
	}
	s.open[company]++
	s.open[caller]++
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, k := range [...]shareKey{company, caller} {
			s.open[k]--
			if s.open[k] == 0 {
				delete(s.open, k)
			}
		}
	}, nil
}

func (q quota) exceeded(who string, limit int) error {
	err := punch.Errorf(punch.Overloaded, "this %s already has %d %s open at this node; try again when one has ended", who, limit, q.what)
	err.RetryAfter = 10 * time.Second
	return err
}

// maxSmallChanges limits the concurrent small changes of rosters, because each may need 19 MiB to hash PINs.
const maxSmallChanges = 3

// rosterTurn takes a slot for a change of a roster. Small changes have slots of their own and wait for one, so they never
// queue behind an import. A large change is refused if no slot is free, because it would hold its file in memory while it
// waited.
func (a *API) rosterTurn(c *call, large bool) (release func(), err error) {
	if large {
		select {
		case a.importing <- struct{}{}:
			return func() { <-a.importing }, nil
		default:
		}
	} else if release, err = a.rostering.Take(c.ctx); err == nil {
		return release, nil
	}
	return nil, c.noSlot(punch.Overloaded, time.Second, "too many changes of rosters at once")
}

// readsPerProcessor limits how many reads of one route a company may run at once, per processor. The connection pools do
// not limit the computation between statements, so dozens of requests that compute a rota could take the processors from
// everybody else. Counting by route also lets a company's cheap reads overtake its own expensive ones.
const readsPerProcessor = 2

// limitReads wraps a handler in inRoom, and also makes GET and HEAD requests wait until their company is below its limit
// for this route (see readsPerProcessor). Requests with a body are exempt from that limit, because a slow sender would
// occupy a slot.
func (a *API) limitReads(answer handler) handler {
	return a.limitReadsTo(a.reading, readsPerProcessor*max(2, runtime.GOMAXPROCS(0)), answer)
}

// limitReadsTo is limitReads with another room, and another limit for each company.
func (a *API) limitReadsTo(room *fairshare.Room, share int, answer handler) handler {
	running := fairshare.NewShares(share)
	return inRoom(room, func(c *call) (reply, error) {
		if c.limits.share != strangers && (c.r.Method == http.MethodGet || c.r.Method == http.MethodHead) {
			release, err := running.Take(c.ctx)
			if err != nil {
				return reply{}, punch.Retryable(punch.Overloaded, time.Second, "too many such reads of this company are waiting; try again", nil)
			}
			defer release()
		}
		return answer(c)
	})
}

// inRoom wraps a handler in a node-wide limit, such as maxReads. A request over the limit is refused at once, because it could
// not be served in time. fairshare.Room refuses the busiest company first.
func inRoom(usual *fairshare.Room, answer handler) handler {
	return func(c *call) (reply, error) {
		room := usual
		if c.limits.share == linkedCompany {
			room = c.api.linking
		}
		company := c.sharedBy()
		if !room.Enter(company) {
			return reply{}, c.noSlot(punch.Overloaded, time.Second, "too many reads at once")
		}
		defer room.Leave(company)
		return answer(c)
	}
}
