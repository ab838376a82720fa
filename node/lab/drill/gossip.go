package drill

import (
	"context"
	"fmt"
	"sync"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

// gossipScenarios put a misconfigured firewall between a region and the others, as memberlist's users have met it. Every
// node stays alive, so no node may drop out of another's view. The break lasts for two push/pulls, and several times as
// long as members need to declare each other dead.
func gossipScenarios() []Scenario {
	udp := &firewall{filter: cluster.BlockUDP}
	inbound := &firewall{filter: cluster.BlockInbound}
	return []Scenario{
		{
			Name: "block-udp", About: "UDP between a region and the others is dropped, while TCP stays open",
			Before: before, During: 30 * second, After: after,
			// memberlist repeats a failed probe over TCP, and punches never use UDP.
			Bounds: Bounds{NoneFailed: true, P99: second, Gap: second},
			needs:  needs{networks: true, filters: true},
			inject: udp.raise, heal: udp.lower,
		},
		{
			Name: "one-way-region", About: "a region can call the others, but they cannot call it",
			Before: before, During: 30 * second, After: after,
			// The region's own gossip keeps the firewall open for UDP, so only the failing calls show the fault. Until their
			// breakers open, a device may spend its two seconds at each of two nodes that call the region.
			Bounds: Bounds{NoneFailed: true, P99: 5 * second, OthersP99: second, Gap: 5 * second},
			needs:  needs{networks: true, filters: true},
			inject: inbound.raise, heal: inbound.lower,
		},
	}
}

// firewall keeps a filter in front of the victim, and meanwhile watches every node's view of the members.
type firewall struct {
	filter   cluster.Filter
	stop     context.CancelFunc // nil while the filter is not in force
	watching sync.WaitGroup
	// The views that nodes reported, and those of them that missed a node. Only watch writes them.
	views, partial int
}

func (f *firewall) raise(ctx context.Context, s *target) error {
	if err := s.environment.AddFilter(ctx, s.victim, f.filter); err != nil {
		return err
	}
	ctx, f.stop = context.WithCancel(context.WithoutCancel(ctx)) // a drill always heals, and lower ends the watch
	f.watching.Go(func() { f.watch(ctx, s) })
	return nil
}

func (f *firewall) watch(ctx context.Context, s *target) {
	w := newWatcher(&s.state)
	defer w.close()
	for routine.Sleep(ctx, watchEvery) {
		for _, v := range w.look(ctx, allRegions) {
			if v.answered {
				f.views++
			}
			if v.answered && !v.whole {
				f.partial++
			}
		}
	}
}

// lower removes the filter, and checks that it was in force and that it cost no member.
func (f *firewall) lower(ctx context.Context, s *target) error {
	if f.stop == nil {
		return nil
	}
	f.stop()
	f.watching.Wait()
	dropped, err := s.environment.RemoveFilter(ctx, s.victim)
	if err != nil {
		return err
	}
	s.checks = append(s.checks,
		Check{What: "packets that the firewall dropped", Limit: "at least 1", Measured: fmt.Sprint(dropped), OK: dropped > 0},
		Check{
			What: "views of the members that missed a node, during the break", Limit: "0",
			Measured: fmt.Sprintf("%d of %d", f.partial, f.views), OK: f.views > 0 && f.partial == 0,
		})
	return nil
}
