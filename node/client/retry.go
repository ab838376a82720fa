package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/punch"
)

// do is the client's retry loop. It calls try with one endpoint after another until an attempt succeeds, an error is not
// retryable, or no time is left, and returns the number of attempts. Between attempts it cools the failed endpoint down
// and waits for the backoff and the retry budget. An attempt gets at most firstTimeout while there is an endpoint that
// this call has not tried. DESIGN.md gives the reasons.
func (c *Client) do(
	ctx context.Context, firstTimeout time.Duration, try func(ctx context.Context, endpoint string) *Error,
) (int, *Error) {
	ctx, cancel := context.WithTimeout(ctx, c.cfg.TotalTimeout)
	defer cancel()
	deadline, _ := ctx.Deadline()
	c.budget.call(time.Now())
	attempts := 0
	last := none
	var doubted []int          // endpoints that answered clock_ahead, each as often as it did
	var failed failures        // the attempts so far
	denied := false            // an endpoint answered unauthenticated
	list := c.endpoints.Load() // a Refresh does not change the endpoints of a call under way
	for {
		i := list.pick(last, doubted, time.Now())
		attempts++
		timeout := min(c.cfg.AttemptTimeout, firstTimeout)
		if attempts >= len(list.urls) {
			timeout = failed.timeout(list.urls[i], timeout, c.cfg.AttemptTimeout)
		}
		err := c.attempt(ctx, timeout, list.urls[i], try)
		if err == nil {
			list.worked(i)
			return attempts, nil
		}
		err.Endpoint = list.urls[i]
		err.Attempts = attempts
		if ctx.Err() != nil {
			failed.explain(err)
		}
		last = i
		failed = append(failed, err)
		// Until a node knows that its clock is wrong, it refuses good tokens as expired or not yet valid. So one other
		// endpoint is asked before the token counts as bad.
		if err.Code == punch.Unauthenticated && !denied && len(list.urls) > 1 && ctx.Err() == nil {
			denied = true
			continue
		}
		if ctx.Err() != nil || !err.retryable() {
			return attempts, err
		}
		if err.Code == punch.ClockAhead {
			if len(doubted) == 0 {
				list = c.withOthers(ctx, list)
			}
			if doubted = append(doubted, i); len(doubted) >= max(minClockAnswers, len(list.urls)) {
				return attempts, err
			}
			c.http.CloseIdleConnections() // behind a load balancer a new connection may reach another node
			continue
		}
		c.coolDown(list, i, err)
		wait, now := c.budget.retry(time.Now(), c.wait(attempts, err), time.Until(deadline))
		if !now {
			err.RetryAfter = wait
			return attempts, err
		}
		if !routine.Sleep(ctx, wait) {
			err.Err = errors.Join(err.Err, context.Cause(ctx))
			return attempts, err
		}
	}
}

// failures are the errors of a call's attempts.
type failures []*Error

// explain adds the cause of the previous failure to an attempt that the end of the call has cut short. That attempt may
// have begun a moment before the deadline, so its own error says nothing about what is wrong.
func (f failures) explain(cut *Error) {
	if len(f) == 0 || cut.Err == nil {
		return
	}
	if previous := f[len(f)-1].Err; previous != nil && !errors.Is(previous, context.DeadlineExceeded) {
		cut.Err = fmt.Errorf("%w; the attempt before: %s", cut.Err, previous.Error())
	}
}

// timeout returns the time for an attempt after the call's first round. If nothing has responded, the device's own link
// may be slow, so the attempt gets the longest time. If only other endpoints have responded, this one is probably lost and
// would keep the punch from them when they work again. Its time then merely doubles with each attempt.
func (f failures) timeout(endpoint string, first, longest time.Duration) time.Duration {
	timeout := first
	responded := false
	for _, err := range f {
		switch {
		case err.Endpoint != endpoint:
			responded = responded || err.Status != 0
		case err.Status != 0:
			return longest
		default:
			timeout = min(2*timeout, longest)
		}
	}
	if !responded {
		return longest
	}
	return timeout
}

func (c *Client) attempt(ctx context.Context, timeout time.Duration, endpoint string, try func(context.Context, string) *Error) *Error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return try(ctx, endpoint)
}

// coolDown skips the endpoint of a failed attempt. An overloaded answer with a Retry-After is about the region: its
// nodes tell each other when they are full, so asking the next one at once would only add load. Without a Retry-After the
// endpoint itself failed, or asks the device to go elsewhere.
func (c *Client) coolDown(list *endpoints, i int, err *Error) {
	now := time.Now()
	after := min(err.RetryAfter, maxCoolDown)
	switch {
	case err.Status == http.StatusTooManyRequests || err.Status == http.StatusRequestTimeout:
		// The answer is about the caller or the request, and any endpoint would give it.
	case after > 0 && err.Code == punch.Overloaded:
		list.skipRegion(i, now.Add(after))
	case after > 0:
		list.skip(i, now.Add(after))
	default:
		list.failed(i, now, c.cfg.Backoff.CoolDown)
	}
}

// leastSpread is the least jitter on top of a Retry-After. A thousand devices that got the same header then come back over
// a second, not at one moment.
const leastSpread = time.Second

// wait is the time before the next attempt. Retry-After applies to every endpoint: a home whose database is down is down
// through all of them. The jitter on top is up to half of the Retry-After, so that devices spread further the longer they
// wait together.
func (c *Client) wait(attempts int, err *Error) time.Duration {
	b := c.cfg.Backoff
	limit := b.Max
	if shift := attempts - 1; shift < 63 && b.Base <= b.Max>>shift { // the shift below cannot overflow then
		limit = b.Base << shift
	}
	after := min(err.RetryAfter, b.RetryAfterMax)
	if after > 0 {
		limit = max(limit, after/2, leastSpread)
	}
	return after + rand.N(limit+1)
}
