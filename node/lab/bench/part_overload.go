package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
)

// eachClient measures with every client of --clients, on new nodes. A client that fails or hangs does not stop the next one.
func (s *session) eachClient(ctx context.Context, run *partRun, measure func(ctx context.Context, client string) error) error {
	run.Ran = fmt.Sprintf("one node with %g of a core; %s; each load for %s", s.cmd.Share, tenCompanies.scaled(s.cmd.Scale), s.cmd.Hold)
	var errs []error
	for _, client := range s.cmd.Clients {
		limited, cancel := context.WithTimeout(ctx, s.cmd.partLimit()/time.Duration(len(s.cmd.Clients)))
		if err := errors.Join(measure(limited, client), s.closeSites(ctx)); err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", client, err))
		}
		cancel()
	}
	return errors.Join(errs...)
}

// measureOverload searches for the capacity in presses, and then loads the node below and above it.
func measureOverload(ctx context.Context, s *session, run *partRun) error {
	return s.eachClient(ctx, run, func(ctx context.Context, client string) error {
		rigs, err := s.openRigs(ctx, client, s.cmd.Binary)
		if err != nil {
			return err
		}
		searched := rigs[0].searchCapacity(ctx)
		run.addHeld("overload."+client+".capacity", searched)
		return run.atHeldRate(searched, func(rate float64) error { return rigs[0].measureAround(ctx, run, rate) })
	})
}

// measurePresses is the part "overload" without a change to the report. With --capacity it needs no search.
func measurePresses(ctx context.Context, s *session, run *partRun) error {
	return s.eachClient(ctx, run, func(ctx context.Context, client string) error {
		rigs, err := s.openRigs(ctx, client, s.cmd.Binary)
		if err != nil {
			return err
		}
		capacity, err := rigs[0].capacity(ctx)
		if err != nil {
			return err
		}
		run.add("overload."+client+".capacity", capacity, "")
		return rigs[0].measureAround(ctx, run, capacity)
	})
}

// measureAround measures below and above the capacity. The overload comes last, because it leaves the longest backlog.
func (r *rig) measureAround(ctx context.Context, run *partRun, capacity float64) error {
	return errors.Join(r.measureRefusals(ctx, run, capacity), r.measureFlood(ctx, run, capacity), r.measureGoodput(ctx, run, capacity))
}

// steadyShare of the capacity is the load at which refusals are measured.
const steadyShare = 0.8

func (r *rig) measureRefusals(ctx context.Context, run *partRun, capacity float64) error {
	result, err := r.press(ctx, "steady", r.job(steadyShare*capacity, r.cmd.Hold))
	if err != nil {
		return err
	}
	key := "overload." + r.client + ".refused"
	p := &result.Presses
	lost := p.Sent - p.Acknowledged
	run.add(key, float64(lost)/float64(max(1, p.Sent)), "%d of %d presses got no receipt; p99 %s", lost, p.Sent, load.Brief(p.AcknowledgedIn.P99))
	run.void(key, &result)
	return nil
}

// measureGoodput also reports the node's CPU time. A node at three times its capacity uses all that it gets, so that time
// shows what the limit has really delivered.
func (r *rig) measureGoodput(ctx context.Context, run *partRun, capacity float64) error {
	j := r.job(3*capacity, r.cmd.Hold)
	j.Stress.Presses = mostPresses
	result, err := r.overload(ctx, j)
	if err != nil {
		return err
	}
	key := "overload." + r.client
	p := &result.Presses
	goodput := float64(p.Acknowledged) / r.cmd.Hold.Seconds()
	run.add(key+".goodput", goodput/capacity, "%.0f receipts/s, p99 %s; of %d presses, %d were refused, %d reset and %d given up",
		goodput, load.Brief(p.AcknowledgedIn.P99), p.Sent, sum(p.Refused), p.NoAnswer, p.GaveUp)
	run.void(key+".goodput", &result)
	cpu := &result.CPU.Shares
	run.add(key+".share", cpu.Nodes, "of %g; the database used %.2f of a core, and the generator %.2f", r.cmd.Share, cpu.Database, cpu.Generator)
	return nil
}

const (
	// In a flood, the load is floodFactor times the capacity, and one company sends floodShare of it.
	floodFactor = 2
	floodShare  = 0.8
	// fewAddresses stands for some faulty kiosks or scripts.
	fewAddresses = 3
)

// flood returns a load of which one company sends the given share. Nobody presses again, because a second press takes the
// place of a new caller, and those of the flood would leave the others fewer presses than they have alone.
func (r *rig) flood(rate, share float64, length time.Duration) *openJob {
	j := r.job(rate, length)
	j.Stress.Flood = r.staff[0].ID
	j.Stress.FloodShare = share
	if r.client != load.Balancer { // which hides the addresses
		j.Stress.FloodFrom = fewAddresses
	}
	return j
}

// measureFlood compares the other companies beside a flood with the same companies alone.
func (r *rig) measureFlood(ctx context.Context, run *partRun, capacity float64) error {
	alone, err := r.press(ctx, "others", r.flood((1-floodShare)*floodFactor*capacity, 0, r.cmd.probe()))
	if err != nil {
		return err
	}
	if alone.Others.Acknowledged == 0 {
		return errors.New("no punch of the other companies was acknowledged")
	}
	beside, err := r.press(ctx, "flood", r.flood(floodFactor*capacity, floodShare, 2*r.cmd.probe()))
	if err != nil {
		return err
	}
	key := "overload." + r.client + ".flood"
	run.add(key, servedShare(beside.Others)/servedShare(alone.Others), "%d of their %d presses got a receipt, and %d of the flood's %d",
		beside.Others.Acknowledged, beside.Others.Sent, beside.Flood.Acknowledged, beside.Flood.Sent)
	run.void(key, &beside)
	return nil
}

func servedShare(g *load.GroupResult) float64 {
	return float64(g.Acknowledged) / float64(max(1, g.Sent))
}
