package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"
)

// A search finds the highest rate that a node holds for a whole trial, which is a minute by default. Whole trials are
// expensive, so short probes first bracket the rate. A probe can miss a stall or a slowly growing backlog, so the probes
// only choose where the whole trials begin, and those then make a bracket of their own.
const (
	// probesPerTrial is how many probes take as long as one whole trial.
	probesPerTrial  = 6
	probeStep       = 1.25
	longestStep     = 2
	probeResolution = 1.13
	mostProbes      = 6
	// A probe also fails if it needs more than this multiple of the CPU time that it had, because queues hide such a lack for
	// its length. The margin is for the idle seconds after the load, whose CPU time counts too.
	probeBusy = 1.1

	// A whole trial that fails at its end lowers the rate by nearStep, and one that fails at once by farStep.
	nearStep   = 0.06
	farStep    = 0.2
	resolution = 1.07
	mostTrials = 8

	// overtime is the number of whole trials that a node which has held nothing may begin after the deadline.
	overtime = 2
	// mostErrors ends the search of a node that cannot be measured. After an earlier error, the same rate is tried again.
	mostErrors = 2
)

// search chooses the rates to try. Its zero value, with a first rate in next, begins with probes.
type search struct {
	next       float64 // the rate to try
	confirming bool    // the probes are over
	retreats   int     // whole trials after the deadline

	// These describe the probes, and from then on the whole trials.
	held, failed float64 // the highest rate that was held and the lowest that was not, or 0
	tried        int
}

// record takes the result of the rate next, which was to run for length, and chooses another.
func (s *search) record(t *trial, length time.Duration) {
	held := t.held() && (s.confirming || t.busy <= probeBusy)
	s.tried++
	if held {
		s.held = s.next
	} else {
		s.failed = s.next
	}
	switch {
	case s.held > 0 && s.failed > 0:
		s.next = math.Sqrt(s.held * s.failed)
	case held:
		s.next *= s.stepUp(t.busy)
	default:
		s.next /= s.stepDown(t.lasted.Seconds() / length.Seconds())
	}
	if !s.confirming && (s.within(probeResolution) || s.tried == mostProbes) {
		s.endProbes()
	}
}

func (s *search) endProbes() { *s = search{next: cmp.Or(s.held, s.next), confirming: true} }

// stepUp lets a probe that left much of the CPU idle go further, because batches make each request cheaper at a higher rate.
// It grows with each whole trial that is held, because a stall during a probe may have set the start far too low.
func (s *search) stepUp(busy float64) float64 {
	if !s.confirming {
		return max(probeStep, min(longestStep, 0.9/busy))
	}
	return math.Pow(1+nearStep, float64(s.tried))
}

// stepDown grows from the third failure on, so that the search soon reaches a rate that is held. lasted is the fraction of
// its length that the load ran.
func (s *search) stepDown(lasted float64) float64 {
	if !s.confirming {
		return probeStep
	}
	step := farStep - (farStep-nearStep)*min(1, lasted)
	return 1 + step*float64(max(1, s.tried-1))
}

// retreat gives up resolution for a rate that is likely to be held, when the time is over and none has been. It ends the
// probes, and each retreat goes further than the one before.
func (s *search) retreat() {
	if !s.confirming {
		s.endProbes()
	}
	s.retreats++
	s.next = min(s.next, cmp.Or(s.failed, s.next)/math.Pow(probeStep, float64(s.retreats)))
}

func (s *search) within(ratio float64) bool {
	return s.held > 0 && s.failed > 0 && s.failed/s.held <= ratio
}

func (s *search) done() bool { return s.confirming && (s.within(resolution) || s.tried == mostTrials) }

// contender is the executable whose highest rate a search looks for.
type contender struct {
	search
	name string
	try  func(ctx context.Context, rate float64, length time.Duration) (trial, error)

	best    trial // the highest whole trial that was held; its rate is 0 without one
	ceiling trial // the lowest whole trial that was not
	errors  int
	err     error // the latest of them
}

// begin sets the first rate. If the warm-up that estimates it has failed, the contender takes no turn.
func (c *contender) begin(rate float64, err error) {
	c.next = rate
	if err != nil {
		c.errors = mostErrors
		c.err = err
	}
}

// run tries rates until the search reaches its resolution or the allowed time is over.
func (c *contender) run(ctx context.Context, hold, allowed time.Duration) {
	deadline := time.Now().Add(allowed)
	for ctx.Err() == nil && !c.done() && c.errors < mostErrors {
		left := time.Until(deadline)
		if left < hold/2 && (c.best.rate > 0 || c.retreats == overtime) {
			return
		}
		if left < 0 {
			c.retreat()
		}
		c.takeTurn(ctx, hold)
	}
}

func (c *contender) takeTurn(ctx context.Context, hold time.Duration) {
	length := hold
	if !c.confirming {
		length /= probesPerTrial
	}
	t, err := c.try(ctx, c.next, length)
	if err != nil {
		c.errors++
		c.err = err
		return
	}
	if c.confirming && t.held() {
		c.best = t
	}
	if c.confirming && !t.held() {
		c.ceiling = t
	}
	c.record(&t, length)
}

// outcome returns an error if the contender has held no whole trial.
func (c *contender) outcome() error {
	switch {
	case c.best.rate > 0:
		return nil
	case c.err != nil:
		return fmt.Errorf("%s has held no load: %w", c.name, c.err)
	case c.ceiling.rate > 0:
		return fmt.Errorf("%s has held no load, not even %.0f/s: %s", c.name, c.ceiling.rate, c.ceiling.failure)
	default:
		return fmt.Errorf("%s has held no load, because the time ended during its probes", c.name)
	}
}

// atHeldRate runs a measurement that depends on the held rate. If none was held, it uses the rate that the search would have
// tried next and marks the new figures as void, because doubtful figures still say more than none.
func (r *partRun) atHeldRate(c *contender, measure func(rate float64) error) error {
	if c.best.rate > 0 {
		return measure(c.best.rate)
	}
	if c.errors == mostErrors {
		return c.outcome()
	}
	first := len(r.Figures)
	err := measure(c.next)
	r.voidFrom(first, fmt.Sprintf("no load was held, so %.0f/s stands for it", c.next))
	return errors.Join(c.outcome(), err)
}

// addHeld adds the rate that a contender has held. Its text gives the other end of the bracket, which shows the resolution.
func (r *partRun) addHeld(key string, c *contender) {
	if c.best.rate == 0 {
		return
	}
	above := "no higher rate has failed a whole trial"
	if c.ceiling.rate > 0 {
		above = c.ceiling.String()
	}
	if c.errors == mostErrors {
		above += "; an error ended the search: " + c.err.Error()
	}
	r.add(key, c.best.rate, "%s; %s", &c.best, above)
	r.figure(key).Void = c.best.void
}
