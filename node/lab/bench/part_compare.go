package bench

import (
	"context"
	"fmt"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// measureGroup compares a node with the same node that writes each punch with a statement of its own. Each of them has
// a home of its own in the same database, and the statement is the same.
func measureGroup(ctx context.Context, s *session, run *partRun) error {
	single := map[string]string{
		"batch-max-items":               "1",
		"database-connections-per-home": "64", // the best case of one INSERT per request, within the limit of PostgreSQL
	}
	err := s.groups(ctx, map[string]cluster.NodeGroup{"us-east": {Count: 1}, "eu-west": {Count: 1, Settings: single}})
	if err != nil {
		return err
	}
	east, eastPID := s.running("us-east")
	west, westPID := s.running("eu-west")
	grouped := &subject{name: "group commit", job: s.closed(east, s.companies("us-east")), pids: eastPID}
	each := &subject{name: "one INSERT per request", job: s.closed(west, s.companies("eu-west")), pids: westPID}
	if err := s.compare(ctx, s.cmd.Rounds, grouped, each); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections", s.cmd.Rounds, s.cmd.Round, patient)
	run.addRatio("group.insert", grouped.rates, each.rates, fmt.Sprintf("%.0f punches/s against %.0f with 64 connections to the database",
		median(grouped.rates), median(each.rates)))
	return nil
}

// measureWrong compares the punches of one home that enter at another region's node with those at the home's node.
func measureWrong(ctx context.Context, s *session, run *partRun) error {
	if err := s.pair(ctx); err != nil {
		return err
	}
	east, _ := s.running("us-east")
	west, _ := s.running("eu-west")
	_, both := s.running()
	right := &subject{name: "right region", job: s.closed(west, s.companies("eu-west")), pids: both}
	wrong := &subject{name: "wrong region", job: s.closed(east, s.companies("eu-west")), pids: both}
	if err := s.compare(ctx, s.cmd.Rounds, right, wrong); err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections; both nodes share one core", s.cmd.Rounds, s.cmd.Round, patient)
	run.addRatio("region.wrong", wrong.rates, right.rates, fmt.Sprintf("%.0f punches/s against %.0f; %.0f µs of CPU of both nodes per punch against %.0f",
		median(wrong.rates), median(right.rates), 1e6*median(wrong.cpu), 1e6*median(right.cpu)))
	return nil
}
