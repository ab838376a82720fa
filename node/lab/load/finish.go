package load

import (
	"errors"
	"math/rand/v2"
	"net/http"
	"syscall"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/punch"
)

// finish settles an attempt whose flag over this call has set.
func (f *fleet) finish(a *attempt, o *answer) {
	now := time.Now()
	f.underWay.Add(-1)
	c := a.call
	receipt, err := f.judge(a, o)
	if c.first != nil {
		f.tally.repeated(*c.first, receipt, err)
		f.settle(c, now, receipt, err)
		return
	}
	sent := f.tally.begin.Add(time.Duration(a.sent.Load()))
	if a.sent.Load() == 0 {
		sent = now // not even begun
	}
	f.tally.press(&press{
		company: int(c.arrival.company), due: a.due, sent: sent, ended: now,
		acknowledge: err == nil, gaveUp: o.gaveUp, status: o.status,
	})
	if o.local {
		f.tally.failLocally()
	}
	if err != nil && !client.IsFinal(err) && c.presses < f.presses {
		if errors.Is(o.err, syscall.ECONNREFUSED) {
			f.regions[a.region].back.Store(int64(now.Sub(f.tally.begin) + withdrawnFor))
		}
		c.reconnects = f.cfg.Stress.Reconnect && o.status != 0
		if f.later(now.Add(f.pause(o)), c, a.region) {
			return
		}
	}
	if err == nil && c.arrival.repeat != none {
		f.open.Add(1)
		again := &call{arrival: c.arrival, claim: c.claim, body: c.body, due: now, first: &receipt}
		if !f.later(now, again, int(c.arrival.repeat)) {
			f.open.Add(-1)
		}
	}
	f.settle(c, now, receipt, err)
}

// judge returns the receipt or the error of an answer. It decodes a receipt only if there is a use for it.
func (f *fleet) judge(a *attempt, o *answer) (punch.Receipt, error) {
	c := a.call
	failure := &client.Error{ID: c.claim.ID, Status: o.status, Code: punch.Unavailable, RetryAfter: o.retryAfter, Attempts: int(c.requests.Load())}
	switch {
	case o.gaveUp:
		failure.Err = errGaveUp
	case o.err != nil:
		failure.Err = o.err
	case o.status != http.StatusOK && o.status != http.StatusCreated:
		failure.Code, failure.Final = o.problem()
	case f.cfg.Journal == nil && f.cfg.Observe == nil && c.arrival.repeat == none:
		if o.names(c.claim.ID) {
			return punch.Receipt{}, nil
		}
		failure.Err = errOtherReceipt
	default:
		receipt, err := client.ParseReceipt(o.body, c.claim.Employee, c.claim.ID)
		if err == nil {
			return receipt, nil
		}
		failure.Err = err
	}
	return punch.Receipt{}, failure
}

var (
	errGaveUp       = errors.New("the caller gave up")
	errOtherReceipt = errors.New("the answer does not name the punch")
)

// A person who got no answer presses again after about a second.
const (
	shortestPause = 500 * time.Millisecond
	longestPause  = 1500 * time.Millisecond
)

// pause is the time until the caller presses again.
func (f *fleet) pause(o *answer) time.Duration {
	switch {
	case f.cfg.Stress.Stampede && !o.gaveUp:
		return 0
	case o.retryAfter > 0:
		return o.retryAfter
	default:
		return shortestPause + rand.N(longestPause-shortestPause)
	}
}
