package bench

import (
	"context"
	"encoding/json"
	"errors"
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
	run.again = s.profileRound(grouped)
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
	run.again = s.profileRound(wrong)
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections; both nodes share one core", s.cmd.Rounds, s.cmd.Round, patient)
	run.addRatio("region.wrong", wrong.rates, right.rates, fmt.Sprintf("%.0f punches/s against %.0f; %.0f µs of CPU of both nodes per punch against %.0f",
		median(wrong.rates), median(right.rates), 1e6*median(wrong.cpu), 1e6*median(right.cpu)))
	return nil
}

// batchCallers keep the queue of a home full: a batch has at most 256 punches in it, and 4 writers take 512 each. Fewer
// callers would measure small statements. The memory of more batches would be refused.
const batchCallers = 24

// measureRows compares batches of punches through HTTP with a loop that inserts batches of the same size.
func measureRows(ctx context.Context, s *session, run *partRun) error {
	if err := s.nodes(ctx, map[string]int{"us-east": 1}); err != nil {
		return err
	}
	east, pids := s.running("us-east")
	batches := &subject{name: "batches through HTTP", job: s.closed(east, s.companies("us-east")), pids: pids}
	batches.job.Batch, batches.job.Connections = nodeBatch, batchCallers
	singles := &subject{name: "single punches", job: s.closed(east, s.companies("us-east")), pids: pids}
	var loop []float64
	for range s.cmd.Rounds {
		rate, err := s.insertRows(ctx)
		if err != nil {
			return err
		}
		loop = append(loop, rate)
		s.say("%-24s %8.0f rows/s", "loop of pgx", rate)
		if err := s.compare(ctx, 1, batches, singles); err != nil {
			return err
		}
	}
	run.again = s.profileRound(batches)
	run.Ran = fmt.Sprintf("%d rounds of %s; batches of %d, %d connections to the database on both sides", s.cmd.Rounds, s.cmd.Round, nodeBatch, nodeConnections)
	run.addRatio("rows.http", batches.rates, loop, fmt.Sprintf("%.0f rows/s in batches through HTTP against %.0f of the loop", median(batches.rates), median(loop)))
	run.addRatio("rows.single", singles.rates, loop, fmt.Sprintf("%.0f rows/s as single punches on %d connections against %.0f of the loop",
		median(singles.rates), patient, median(loop)))
	return nil
}

func (s *session) insertRows(ctx context.Context) (float64, error) {
	p, err := s.startPeer(ctx, &peerConfig{Design: "rows", Company: s.companies("us-east")[0].ID, Run: s.cmd.Round})
	if err != nil {
		return 0, err
	}
	line, err := p.line()
	if err != nil {
		return 0, err
	}
	var result struct{ Rows, Seconds float64 }
	if err := errors.Join(json.Unmarshal([]byte(line), &result), p.stop()); err != nil {
		return 0, err
	}
	return result.Rows / result.Seconds, nil
}

// measureNodes compares six nodes with one node on the same core, with punches of all homes. The callers of six nodes
// use any node, so two thirds of the punches are forwarded. One node writes all of them itself.
func measureNodes(ctx context.Context, s *session, run *partRun) error {
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections to six nodes and %d to one; the nodes are exchanged between the rounds",
		s.cmd.Rounds, s.cmd.Round, crowd, patient)
	six, one := &subject{name: "six nodes"}, &subject{name: "one node"}
	run.again = func(ctx context.Context) error {
		targets, _ := s.running()
		again := &subject{job: s.closed(targets, s.env.Companies)}
		again.job.Connections = crowd
		return s.profileRound(again)(ctx)
	}
	for range s.cmd.Rounds {
		for _, side := range []struct {
			start   func(context.Context) error
			callers int // one node would refuse most of a crowd, and lose its processor to callers that come again at once
			*subject
		}{{s.six, crowd, six}, {s.one, patient, one}} {
			if err := side.start(ctx); err != nil {
				return err
			}
			targets, pids := s.running()
			side.job, side.pids = s.closed(targets, s.env.Companies), pids
			side.job.Connections = side.callers
			if err := s.round(ctx, side.subject); err != nil {
				return err
			}
		}
	}
	if median(six.rates) < median(one.rates) { // the profile must be of a node among six
		if err := s.six(ctx); err != nil {
			return err
		}
	}
	run.addRatio("nodes.six", six.rates, one.rates, fmt.Sprintf("%.0f punches/s against %.0f; %.0f µs of CPU of the nodes per punch against %.0f",
		median(six.rates), median(one.rates), 1e6*median(six.cpu), 1e6*median(one.cpu)))
	return nil
}
