package bench

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/routine"
)

// measureIdleness counts the statements of the million and of a hundredth of it while nobody comes.
func measureIdleness(ctx context.Context, s *session, run *partRun) error {
	few := s.newSite(million.scaled(0.01)) // first, so that the statements of its start do not flatter the ratio
	if err := s.openSites(ctx, few); err != nil {
		return err
	}
	all, err := s.theMillion(ctx)
	if err != nil {
		return err
	}
	routine.Sleep(ctx, 5*time.Second) // a node reconnects after its database has been copied
	var used [2]usage
	var both errgroup.Group
	for i, t := range []*site{all, few} {
		both.Go(func() (err error) {
			used[i], err = t.observe(ctx, fmt.Sprint("idle-", t.population.companies), s.cmd.Idle, func() error {
				routine.Sleep(ctx, s.cmd.Idle)
				return ctx.Err()
			})
			return err
		})
	}
	if err := both.Wait(); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%s; %s against %s", s.cmd.Idle, all, few)
	run.add("idle.statements", used[0].statements/max(1, used[1].statements), "%.0f a minute against %.0f",
		used[0].statements/s.cmd.Idle.Minutes(), used[1].statements/s.cmd.Idle.Minutes())
	run.add("idle.cpu", used[0].cpu()/s.cmd.Idle.Seconds(), "%.2f s of the node and %.2f s of the database", used[0].node, used[0].database)
	return nil
}
