package bench

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

const (
	// cpuRounds is the number of rounds of a comparison of CPU times, for each of --rounds.
	cpuRounds = 4
	// leastRounds must count, or their median is void. Two equal executables have differed by 17% in a single round.
	leastRounds = 10
)

// side takes one turn in a comparison, at a rate of visits, and returns what each visit has cost.
type side func(ctx context.Context, rate float64) (usage, error)

// errNotHeld ends a turn in which a side has refused requests or left days unfolded, and so has done less work than the others.
var errNotHeld = errors.New("the load was not held")

// inTurns calls sample with the costs of each round, in the order of the sides. All sides get the rate that suits the given
// site. Turns are short and every other round runs backwards, so that a drift of the machine's speed favours no side. A round
// in which a side has not held its load is left out.
func (s *session) inTurns(ctx context.Context, run *partRun, like *site, sides []side, sample func(costs []usage)) error {
	rate := like.costRate()
	planned := cpuRounds * s.cmd.Rounds
	first := len(run.Figures)
	counted := 0
	var notHeld error
	for round := range planned {
		costs, err := playRound(ctx, sides, rate, round%2 == 1)
		switch {
		case errors.Is(err, errNotHeld):
			notHeld = err
		case err != nil:
			return err
		default:
			sample(costs)
			counted++
		}
	}

	run.Ran = fmt.Sprintf("%d of %d rounds of %s at %.0f/s; %s", counted, planned, s.cmd.Round, rate, like)
	if counted == 0 {
		return fmt.Errorf("no round counts: %w", notHeld)
	}
	if counted < leastRounds {
		run.voidFrom(first, fmt.Sprintf("only %d rounds count, and a median needs %d", counted, leastRounds))
	}
	return nil
}

// playRound gives every side its turn even after one has not held its load, so that all populations keep equal numbers of punches.
func playRound(ctx context.Context, sides []side, rate float64, backwards bool) (costs []usage, notHeld error) {
	costs = make([]usage, len(sides))
	for i := range sides {
		if backwards {
			i = len(sides) - 1 - i
		}
		cost, err := sides[i](ctx, rate)
		if errors.Is(err, errNotHeld) {
			notHeld = err
		} else if err != nil {
			return nil, err
		}
		costs[i] = cost
	}
	return costs, notHeld
}

// visitTurn is the side of a node with whole visits.
func (t *site) visitTurn(ctx context.Context, rate float64) (usage, error) {
	return t.takeTurn(ctx, t.arrivals(rate, t.cmd.Round))
}

// pressTurn is the side of a node with presses alone.
func (t *site) pressTurn(ctx context.Context, rate float64) (usage, error) {
	j := t.arrivals(rate, t.cmd.Round)
	j.PressOnly = true
	return t.takeTurn(ctx, j)
}

// takeTurn first waits for the node's background work, such as a refold, which would count as the cost of the visits. Days
// that are stored late do not spoil a turn, because a stall of the machine delays them without changing their cost.
func (t *site) takeTurn(ctx context.Context, j *visitJob) (usage, error) {
	if err := t.settle(ctx); err != nil {
		return usage{}, err
	}
	t.calmAt = time.Time{} // a settled node needs no rest
	v, err := t.visit(ctx, fmt.Sprint("cost-", t.history), j)
	if err != nil {
		return usage{}, err
	}
	if !v.held() && v.failure != daysFellBehind {
		return usage{}, fmt.Errorf("%s: %w: %s", t.name(), errNotHeld, v.failure)
	}
	unfolded, err := t.foldsWaiting(ctx)
	if err == nil && unfolded > 0 {
		err = fmt.Errorf("%s: %w: %.0f employees still wait for their days", t.name(), errNotHeld, unfolded)
	}
	return v.usage, err
}

// addRepeat adds by how much the ratios of CPU times differ from those of the part's run before, if that run had the same
// commit and processor. The figure is the largest difference, as a share of the lower value.
func (r *partRun) addRepeat(part string, before *partRun) {
	if !slices.Contains(repeatedParts, part) || before.Commit != r.Commit || before.Machine.Processor != r.Machine.Processor {
		return
	}
	largest := 0.0
	var compared []string
	for i := range r.Figures {
		now := &r.Figures[i]
		then := before.figure(now.Key)
		if !strings.HasSuffix(now.Key, "ratio") || then == nil || now.Void != "" || then.Void != "" {
			continue
		}
		largest = max(largest, math.Abs(now.Value-then.Value)/min(now.Value, then.Value))
		compared = append(compared, fmt.Sprintf("%s was %.3f and is %.3f", now.Key, then.Value, now.Value))
	}
	if len(compared) > 0 {
		r.add(part+".repeat", largest, "%s", strings.Join(compared, "; "))
	}
}

// repeatedParts are those whose ratios of CPU times must repeat.
var repeatedParts = []string{"history", "tls", "years"}
