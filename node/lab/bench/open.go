package bench

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	impatience  = 2 * time.Second // how long a caller at a gate looks at the screen
	mostPresses = 4               // of a caller who gets no receipt
	// maxInFlight holds the callers of five times the capacity of a fast machine, for as long as they wait. A process may
	// have fewer files, and then fewer callers.
	maxInFlight = 60_000
)

// open returns a load of impatient callers behind a balancer. A quarter of the punches enters in another region than the home.
func (s *session) open(rate float64, duration time.Duration, stress load.Stress) *openJob {
	stress.Client = load.Balancer
	stress.Impatience = impatience
	stress.Presses = mostPresses
	return &openJob{
		Load: load.Load{
			Rate: rate, Duration: duration, Steady: true, CrossRegion: 0.25, Seed: 1, MaxInFlight: s.cmd.inFlight, TotalTimeout: 45 * time.Second,
		},
		Stress: stress, Entries: s.entries(), Companies: large(s.env.Companies),
	}
}

// large gives the companies so many employees that none punches twice in a run.
func large(companies []cluster.Company) []cluster.Company {
	companies = slices.Clone(companies)
	for i := range companies {
		companies[i].Employees = employees
	}
	return companies
}

func (s *session) send(ctx context.Context, j *openJob) (load.Result, error) {
	result, err := s.generate(ctx, &job{Open: j})
	return result.Open, err
}

func brief(d time.Duration) string {
	if d < 10*time.Millisecond {
		return d.Round(100 * time.Microsecond).String()
	}
	if d < time.Second {
		return d.Round(time.Millisecond).String()
	}
	return d.Round(10 * time.Millisecond).String()
}

func sum(counts map[int]int) (n int) {
	for _, c := range counts {
		n += c
	}
	return n
}
