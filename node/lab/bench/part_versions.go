package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/punchclock/punchclock/node/lab/load"
)

var errNothingToCompare = errors.New("--against: name at least one other punchclock executable")

// measureVersions decides whether a change is worth its code. --binary and the executables of --against take turns at
// --factor times the capacity of --binary, and each is compared with the one before it in the list.
func measureVersions(ctx context.Context, s *session, run *partRun) error {
	if len(s.cmd.Against) == 0 {
		return errNothingToCompare
	}
	callers := "callers ignore Retry-After"
	if s.cmd.Flood {
		callers = "one company floods, and goodput is that of the others over the whole time"
	}
	run.Ran = fmt.Sprintf("%d rounds of %s at %g times capacity; %s", s.cmd.Rounds, s.cmd.Overload, s.cmd.Factor, callers)
	binaries := append([]string{s.env.Binary}, s.cmd.Against...)
	for _, client := range s.cmd.Clients {
		r := &rig{session: s, client: client, slowDatabase: s.cmd.SlowDatabase}
		capacity, err := r.capacity(ctx)
		if err != nil {
			return err
		}
		for round := range s.cmd.Rounds {
			trials := make([]trial, len(binaries))
			for i := range binaries {
				if round%2 == 1 { // so that a drift of the machine favours no side
					i = len(binaries) - 1 - i
				}
				r.binary = binaries[i]
				if trials[i], err = r.tryVersion(ctx, capacity); err != nil {
					return err
				}
			}
			for i := range trials {
				key := fmt.Sprintf("versions.%s.%d.%s", client, i, filepath.Base(binaries[i]))
				run.sample(key+".goodput", trials[i].goodput, &trials[i].Result)
				if i > 0 {
					run.sample(key+".ratio", trials[i].goodput/max(1, trials[i-1].goodput), &trials[i].Result, &trials[i-1].Result)
				}
			}
		}
	}
	return nil
}

// tryVersion loads a new node with callers who ignore Retry-After. With --flood, it counts the others beside a flood.
func (r *rig) tryVersion(ctx context.Context, capacity float64) (trial, error) {
	if err := r.restart(ctx); err != nil {
		return trial{}, err
	}
	if err := r.warm(ctx, capacity); err != nil {
		return trial{}, err
	}
	rate := r.cmd.Factor * capacity
	if !r.cmd.Flood {
		return r.offer(ctx, r.job(rate, r.cmd.Overload, load.Stress{Stampede: true}))
	}
	t, err := r.offer(ctx, r.flood(rate, floodShare))
	if err == nil {
		t.goodput = float64(t.Others.Acknowledged) / r.cmd.Overload.Seconds()
		r.say("the other companies: %d of %d presses", t.Others.Acknowledged, t.Others.Sent)
	}
	return t, err
}

// measureCosts compares the CPU time that a press and a whole visit cost the node and its database. Each executable of
// --against gets a site of its own with the same population, and is compared with --binary in alternating rounds.
func measureCosts(ctx context.Context, s *session, run *partRun) error {
	if len(s.cmd.Against) == 0 {
		return errNothingToCompare
	}
	baseline := s.newSite(manyCompanies)
	if err := openSites(ctx, baseline); err != nil {
		return err
	}
	for _, binary := range s.cmd.Against {
		other := s.siteWith(binary, manyCompanies)
		if err := openSites(ctx, other); err != nil {
			return err
		}
		sides := [2]*site{other, baseline}
		if err := compareSites(ctx, run, "costs.press."+filepath.Base(binary), pressOnly, sides); err != nil {
			return err
		}
		if err := compareSites(ctx, run, "costs.visit."+filepath.Base(binary), pageOnly, sides); err != nil {
			return err
		}
	}
	return nil
}
