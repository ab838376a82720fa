package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/lab/visit"
)

// measureHistory compares the CPU time of a visit with a month of history with that of --previous, and with that of a visit
// without history.
func measureHistory(ctx context.Context, s *session, run *partRun) error {
	sides := []*site{s.newSite(withHistory), s.newSite(withoutHistory)}
	if s.cmd.Previous != "" {
		sides = append(sides, s.siteWith(s.cmd.Previous, withHistory))
	}
	if err := s.openWarm(ctx, sides); err != nil {
		return err
	}
	rounds, err := s.costsInTurns(ctx, run, sides, false)
	for _, round := range rounds {
		run.sample("history.cpu", round[0])
		run.sample("history.cost", round[0]/round[1])
		if s.cmd.Previous != "" {
			run.sample("history.previous", round[2])
			run.sample("history.ratio", round[0]/round[2])
		}
	}
	return err
}

// measureCompanies compares the presses of as many employees in many companies and in few.
func measureCompanies(ctx context.Context, s *session, run *partRun) error {
	sides := []*site{s.newSite(manyCompanies), s.newSite(fewCompanies)}
	if err := s.openWarm(ctx, sides); err != nil {
		return err
	}
	rounds, err := s.costsInTurns(ctx, run, sides, true)
	for _, round := range rounds {
		run.sample("companies.cpu", round[0]/round[1])
	}
	return err
}

// measureCosts compares the CPU time of a press and of a whole visit with each executable of --against with that of --binary.
func measureCosts(ctx context.Context, s *session, run *partRun) error {
	if len(s.cmd.Against) == 0 {
		return errNothingToCompare
	}
	sides := []*site{s.newSite(manyCompanies)}
	for _, binary := range s.cmd.Against {
		sides = append(sides, s.siteWith(binary, manyCompanies))
	}
	if err := s.openWarm(ctx, sides); err != nil {
		return err
	}
	for _, extent := range []string{"press", "visit"} {
		rounds, err := s.costsInTurns(ctx, run, sides, extent == "press")
		if err != nil {
			return err
		}
		for _, round := range rounds {
			for i := 1; i < len(sides); i++ {
				run.sample(fmt.Sprintf("costs.%s.%s", extent, sides[i].name()), round[i]/round[0])
			}
		}
	}
	return nil
}

func (s *session) openWarm(ctx context.Context, sites []*site) error {
	if err := s.openSites(ctx, sites...); err != nil {
		return err
	}
	for _, t := range sites {
		if _, err := t.warm(ctx); err != nil {
			return err
		}
	}
	return nil
}

// costsInTurns returns, round by round, the seconds of CPU that a visit has cost each side. Turns are short and every other
// round runs backwards, so that a drift of the machine's speed favours no side. A round in which a side refused requests is
// left out, because a refusal is cheap.
func (s *session) costsInTurns(ctx context.Context, run *partRun, sides []*site, pressOnly bool) (rounds [][]float64, err error) {
	rate := sides[0].costRate()
	var failure string
	for round := range 2 * s.cmd.Rounds {
		costs := make([]float64, len(sides))
		for i := range sides {
			if round%2 == 1 {
				i = len(sides) - 1 - i
			}
			j := sides[i].arrivals(rate, s.cmd.Round)
			j.PressOnly = pressOnly
			// A held load has a check in every visit, as on a Monday. The cost of a visit is that of an average morning.
			j.WorkerChecks = visit.WorkerCheckShare
			v, err := sides[i].visit(ctx, fmt.Sprint("cost-", i), j)
			if err != nil {
				return rounds, err
			}
			if v.held() {
				costs[i] = v.cpu()
			} else {
				failure = v.failure
			}
		}
		if !slices.Contains(costs, 0) {
			rounds = append(rounds, costs)
		}
	}
	run.Ran = fmt.Sprintf("%d of %d rounds of %s at %.0f/s; %s", len(rounds), 2*s.cmd.Rounds, s.cmd.Round, rate, sides[0])
	if len(rounds) == 0 {
		return nil, errors.New("no round was held by all sides: " + failure)
	}
	return rounds, nil
}
