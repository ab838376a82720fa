package bench

import (
	"context"
	"errors"
	"fmt"
)

var errNothingToCompare = errors.New("--against: name at least one other punchclock executable")

// measureVersions decides whether a change is worth its code. --binary and the executables of --against take turns at
// --factor times the capacity of --binary, and each is compared with the one before it in the list.
func measureVersions(ctx context.Context, s *session, run *partRun) error {
	if len(s.cmd.Against) == 0 {
		return errNothingToCompare
	}
	err := s.eachClient(ctx, run, func(ctx context.Context, client string) error {
		rigs, err := s.openRigs(ctx, client, append([]string{s.cmd.Binary}, s.cmd.Against...)...)
		if err != nil {
			return err
		}
		for _, r := range rigs[1:] {
			r.slowDatabase = s.cmd.SlowDatabase
			if _, err := r.warm(ctx); err != nil {
				return err
			}
		}
		rigs[0].slowDatabase = s.cmd.SlowDatabase
		capacity, err := rigs[0].capacity(ctx)
		for round := 0; round < s.cmd.Rounds && err == nil; round++ {
			err = compareVersions(ctx, run, rigs, s.cmd.Factor*capacity, round)
		}
		return err
	})
	callers := "callers ignore Retry-After"
	if s.cmd.Flood {
		callers = "one company floods, and goodput is that of the others"
	}
	run.Ran = fmt.Sprintf("%d rounds of %s at %g times capacity; %s", s.cmd.Rounds, s.cmd.Overload, s.cmd.Factor, callers)
	return err
}

func compareVersions(ctx context.Context, run *partRun, rigs []*rig, rate float64, round int) error {
	key := func(i int) string { return fmt.Sprintf("versions.%s.%d.%s", rigs[i].client, i, rigs[i].name()) }
	goodputs := make([]float64, len(rigs))
	for i := range rigs {
		if round%2 == 1 { // so that a drift of the machine favours no side
			i = len(rigs) - 1 - i
		}
		r := rigs[i]
		result, err := r.press(ctx, "versions", r.versionsJob(rate))
		if err != nil {
			return err
		}
		receipts := result.Presses.Acknowledged
		if r.cmd.Flood {
			receipts = result.Others.Acknowledged
		}
		goodputs[i] = float64(receipts) / r.cmd.Overload.Seconds()
		run.sample(key(i)+".goodput", goodputs[i], &result)
	}
	for i := 1; i < len(rigs); i++ {
		run.sample(key(i)+".ratio", goodputs[i]/max(1, goodputs[i-1]))
	}
	return nil
}

func (r *rig) versionsJob(rate float64) *openJob {
	if r.cmd.Flood {
		return r.flood(rate, floodShare, r.cmd.Overload)
	}
	j := r.job(rate, r.cmd.Overload)
	j.Stress.Stampede = true
	j.Stress.Presses = mostPresses
	return j
}
