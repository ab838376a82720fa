package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/lab/drill"
	"github.com/punchclock/punchclock/node/lab/load"
)

// eachClient measures with every client of --clients, on a new node for each round. A round gets the latest capacity.
func (s *session) eachClient(ctx context.Context, run *partRun, rounds int, round func(r *rig, capacity float64) error) error {
	for _, client := range s.cmd.Clients {
		r := &rig{session: s, client: client}
		for range rounds {
			capacity, err := r.capacity(ctx)
			if err == nil {
				err = r.restart(ctx)
			}
			if err == nil {
				run.again = r.profile(r.job(3*capacity, 0, load.Stress{}))
				err = round(r, capacity)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", client, err)
			}
		}
	}
	run.Ran = fmt.Sprintf("%d rounds on one node with %g of a core; %s", rounds, s.cmd.Share, run.Ran)
	return nil
}

// measureOverload offers a new node half of its capacity, and then up to three times as much. The speed of a machine
// drifts, so every round finds its own capacity: its best goodput.
func measureOverload(ctx context.Context, s *session, run *partRun) error {
	run.Ran = fmt.Sprintf("%s for each step", s.cmd.Overload)
	return s.eachClient(ctx, run, s.cmd.Rounds, func(r *rig, capacity float64) (err error) {
		factors := []float64{0.5, 1, 1.3, 2, 3}
		trials := make([]trial, len(factors))
		rates := make([]float64, len(factors))
		best := 0.0
		for i := 0; i < len(factors); i++ {
			factor := factors[i]
			if factor >= 2 {
				capacity = best
			}
			rates[i] = factor * capacity
			if trials[i], err = r.offer(ctx, r.job(rates[i], s.cmd.Overload, load.Stress{})); err != nil {
				return err
			}
			best = max(best, trials[i].goodput)
			if factor >= 2 && best > 1.1*capacity { // the load was less than its name says
				i--
			}
		}
		key := "overload." + r.client
		half := &trials[0].Presses
		run.sample(key+".capacity", best)
		run.sample(key+".half", 1-float64(half.Acknowledged)/float64(half.Sent), &trials[0].Result)
		run.figure(key + ".half").useMean()
		for i, factor := range factors {
			t := &trials[i]
			run.Points = append(run.Points, point{Series: r.client, Offered: rates[i] / best, Acknowledged: t.goodput / best, P99: t.Presses.AcknowledgedIn.P99})
			if factor >= 2 {
				run.sample(fmt.Sprintf("%s.goodput.%g", key, factor), t.goodput/best, &t.Result)
				run.sample(fmt.Sprintf("%s.generator.%g", key, factor), t.CPU.Shares.Generator)
				run.sample(fmt.Sprintf("%s.database.%g", key, factor), t.CPU.Shares.Database)
			}
		}
		s.capacities[r.key()] = median(run.figure(key + ".capacity").Samples)
		return nil
	})
}

// lead is the time at half of capacity before and after an overload. It is twice the bound of the recovery.
const lead = 10 * time.Second

// measureRecovery measures how long latency stays high after three times the capacity. It ignores --rounds, because one
// round takes more than a minute.
func measureRecovery(ctx context.Context, s *session, run *partRun) error {
	run.Ran = fmt.Sprintf("%s at 3 times capacity between %s at half; a node that does not recover counts as %[2]s", s.cmd.Recovery, lead)
	return s.eachClient(ctx, run, 1, func(r *rig, capacity float64) error {
		result, err := r.limited(ctx, r.job(capacity/2, lead, load.Stress{Overload: 6, For: s.cmd.Recovery}))
		if err != nil {
			return err
		}
		s.sayStep(&result, 3)
		second := func(d time.Duration) int { return min(int(d/time.Second), len(result.Series)) }
		usual, after := drill.BackToUsual(result.Series[:second(lead)], result.Series[second(lead+s.cmd.Recovery):])
		run.sample("recovery."+r.client, cmp.Or(after, new(lead)).Seconds(), &result)
		run.sample("recovery."+r.client+".usual", usual.Seconds())
		run.sample("recovery."+r.client+".goodput", result.Phases[1].Acknowledged/capacity, &result)
		return nil
	})
}

const floodShare = 0.8

// flood returns a load of which one company sends the given share.
func (r *rig) flood(rate, share float64) *openJob {
	j := r.job(rate, r.cmd.Overload, load.Stress{Flood: r.companies(regions[0])[0].ID, FloodShare: share})
	// A second press takes the place of a new caller. The flood's would leave the others fewer presses than they have alone.
	j.Stress.Presses = 1
	return j
}

// measureFlood compares the other companies beside a flood with the same companies alone. The total is twice the
// capacity, and one company sends 80 % of it, so the others send 40 % of the capacity.
func measureFlood(ctx context.Context, s *session, run *partRun) error {
	const total = 2.0
	run.Ran = fmt.Sprintf("%s for each side, at %g times capacity", s.cmd.Overload, total)
	return s.eachClient(ctx, run, s.cmd.Rounds, func(r *rig, capacity float64) error {
		run.again = r.profile(r.flood(total*capacity, floodShare))
		without, err := r.offer(ctx, r.flood((1-floodShare)*total*capacity, 0))
		if err != nil {
			return err
		}
		if without.Others.Acknowledged == 0 {
			return errors.New("no punch of the other companies was acknowledged")
		}
		compare := func(key string, addresses int) error {
			beside := r.flood(total*capacity, floodShare)
			beside.Stress.FloodFrom = addresses
			with, err := r.offer(ctx, beside)
			if err == nil {
				run.sample(key, servedShare(with.Others)/servedShare(without.Others), &with.Result)
			}
			return err
		}
		if r.client != load.Balancer { // which hides the addresses
			err = compare("flood."+r.client+".few", fewAddresses)
		}
		return errors.Join(err, compare("flood."+r.client, 0))
	})
}

// fewAddresses stands for some faulty kiosks or scripts.
const fewAddresses = 3

func servedShare(g *load.GroupResult) float64 {
	return float64(g.Acknowledged) / float64(max(1, g.Sent))
}
