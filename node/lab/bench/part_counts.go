package bench

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
)

// countsPath asks for a board with a single row, so nearly all of the work is its counts. With fresh=1 every release gets
// them from the database instead of the node's cache.
const countsPath = "/v1/days?limit=1&fresh=1"

// measureCounts times the counts of the million's largest company while its employees clock in. It takes the mean, because
// a median would hide that a release has to count again now and then.
func measureCounts(ctx context.Context, s *session, run *partRun) error {
	sites, err := s.millions(ctx, s.cmd.releases()...)
	if err != nil {
		return err
	}
	run.Ran = fmt.Sprintf("`GET %s` once a second in a company of %d with %.0f visits/s", countsPath, sites[0].largest, boardRate)
	var failure error
	for round := range s.cmd.Rounds {
		var means []float64
		for _, t := range sites {
			mean, err := t.timeCounts(ctx, round)
			if err != nil {
				// One refused read ends its round, but the other rounds still give the figure.
				s.say("counts of %s: %v", t.name(), err)
				failure = err
				break
			}
			s.say("counts of %s: %s", t.name(), brief(mean))
			means = append(means, mean.Seconds())
		}
		if len(means) > 0 {
			run.sample("counts.time", means[0])
		}
		if len(means) > 1 {
			run.sample("counts.previous", means[1])
			run.sample("counts.ratio", means[0]/means[1])
		}
	}
	if run.figure("counts.ratio") != nil {
		return nil
	}
	return failure
}

func (t *site) timeCounts(ctx context.Context, round int) (time.Duration, error) {
	read := readJob{URLs: []string{t.node().PublicURL + countsPath}, Token: sessionToken(0), Readers: 1}
	if _, err := t.generate(ctx, &job{Read: &read}); err != nil { // this read warms the database's buffers
		return 0, err
	}
	read.Every = boardEvery
	read.Duration = t.cmd.Hold / 10
	arrivals := t.arrivals(boardRate, read.Duration)
	arrivals.Employees = t.largest
	arrivals.First = round * arrivals.Count

	var visitors errgroup.Group
	visitors.Go(func() error {
		_, err := t.generate(ctx, &job{Visit: arrivals})
		return err
	})
	r, err := t.generate(ctx, &job{Read: &read})
	if err := errors.Join(err, visitors.Wait()); err != nil {
		return 0, err
	}
	return r.Read.Mean, t.awaitFolds(ctx, foldLimit)
}
