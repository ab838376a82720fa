package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// refoldLoad is the share of a core that the visits of the part "refold" need, according to their CPU time.
	refoldLoad = 0.7
	// refoldBeginsWithin is how long a new node may take to report its refold, which waits for the sweep of the latest dates.
	refoldBeginsWithin = 3 * time.Minute
)

// measureRefold checks what the CPU time of a visit predicts. The node starts on the days of the last release, as after an
// upgrade, and has to hold its load while it folds them again on the same core.
func measureRefold(ctx context.Context, s *session, run *partRun) (err error) {
	cost, measured := s.results.value("history", "history.cpu")
	if !measured {
		return errors.New("the load follows from the CPU time of a visit: run the part history first")
	}
	if s.cmd.Previous == "" {
		return errors.New("--previous: name the executable of the last release, whose days are folded again")
	}
	t := s.newSite(aMonth)
	t.refolding = true
	if t.cached, err = s.ensureCached(ctx, s.cmd.Previous, t.population); err != nil {
		return err
	}
	if err := inOrder(ctx, t.startDatabase, t.restore, t.startNode, t.oneCore, t.awaitRefold, t.warm); err != nil {
		return err
	}

	rate := refoldLoad / cost
	t.calmAt = time.Time{} // a rest after the warm-up would give the refold time to end
	before, beforeErr := t.datesToRefold(ctx)
	v, err := t.visit(ctx, "refold", t.arrivals(rate, s.cmd.Hold))
	if err := errors.Join(beforeErr, err); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%.0f visits/s for %s; %s", rate, s.cmd.Hold, t)
	run.addRefold(&v, before)
	return nil
}

// awaitRefold waits until the node reports dates to fold again. If it never does, the load still runs, and its figures are void.
func (t *site) awaitRefold(ctx context.Context) error {
	for deadline := time.Now().Add(refoldBeginsWithin); time.Now().Before(deadline); {
		dates, err := t.datesToRefold(ctx)
		if err != nil || dates > 0 {
			return err
		}
		routine.Sleep(ctx, time.Second)
	}
	return nil
}

// addRefold adds the figures of a load that began with so many dates to fold again. They are void unless the refold has lasted
// as long as the load.
func (r *partRun) addRefold(v *trial, datesBefore float64) {
	r.add("refold.presses", float64(v.receipts)/float64(v.sent), "%d of %d; %s", v.receipts, v.sent, v)
	r.add("refold.reads", float64(v.reads)/float64(v.sent), "%d of %d", v.reads, v.sent)
	r.add("refold.day", v.lag, "")
	r.add("refold.rate", v.rate, "")
	r.add("refold.receipt", v.p99.Seconds(), "")
	r.add("refold.memory", v.memory, "")
	r.add("refold.dates", datesBefore-v.datesToRefold, "%.0f dates were left before the load, and %.0f after it", datesBefore, v.datesToRefold)
	switch {
	case datesBefore == 0:
		r.voidFrom(0, "no refold was running when the load began")
	case v.datesToRefold == 0:
		r.voidFrom(0, "the refold ended before the load did")
	case v.void != "":
		r.voidFrom(0, v.void)
	}
}
