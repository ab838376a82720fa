package dispatch

import (
	"math/rand/v2"
	"time"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Rates limits how often punches arrive at this node. Its refusals are RateLimited.
type Rates interface {
	Company(company string, perSecond int, at time.Time) error
	// Employee says with a refusal whether the punch may be looked up.
	Employee(p *punch.Punch) (lookUp bool, err error)
}

const (
	// suspendedFor is the longest Retry-After of a suspended company. Its devices ask four times an hour, which costs
	// little, and they are back soon after it was resumed early.
	suspendedFor = 15 * time.Minute
	// suspendedSpread is added at random. The devices have stored all their punches, and must not return together.
	suspendedSpread = 5 * time.Minute
)

// admit applies suspensions, rate limits and the clock check before a punch is sent to its home. With a refusal, lookUp
// says that the caller should look the punch up, so that one that is already recorded still gets its receipt. It is false
// for a suspension and for the company's rate limit, because a lookup costs more than a write, and the company is already
// sending too much.
func (d *Dispatch) admit(home region.Home, p *punch.Punch, dispatch int) (lookUp bool, refusal error) {
	if err := state.OfHome(home, p.ReceivedAt).Check(state.Punch); err != nil {
		return false, keepPunch(punch.AsError(err).Message, home, p.ReceivedAt)
	}
	if dispatch == 1 && d.deps.Rates != nil { // a second dispatch of the same punch must not count twice
		if err := d.deps.Rates.Company(p.Company, home.RateLimit, p.ReceivedAt); err != nil {
			return false, err
		}
		if lookUp, err := d.deps.Rates.Employee(p); err != nil {
			return lookUp, err
		}
	}
	ahead := p.CheckClock(d.cfg.MaxFutureSkew)
	return ahead != nil, ahead
}

// keepPunch returns the refusal for a company that may take no punches. It is never final, whatever the reason.
func keepPunch(reason string, home region.Home, now time.Time) error {
	wait := suspendedFor
	until := ""
	if !home.SuspendedUntil.IsZero() {
		wait = min(wait, home.SuspendedUntil.Sub(now))
		until = " until " + home.SuspendedUntil.Format(time.RFC3339)
	}
	return punch.Retryable(punch.Suspended, wait+rand.N(suspendedSpread),
		reason+until+"; keep the punch and send it again with the same id", nil)
}
