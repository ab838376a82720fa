package bench

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	impatience  = 2 * time.Second // how long a caller at a gate looks at the screen
	mostPresses = 4               // of a caller who gets no receipt
	// maxInFlight holds the callers of five times the capacity of a fast machine, for as long as they wait. A process may
	// have fewer files, and then fewer callers.
	maxInFlight = 60_000
)

func (s *session) send(ctx context.Context, j *openJob) (load.Result, error) {
	result, err := s.generate(ctx, &job{Open: j})
	return result.Open, err
}

func sum(counts map[int]int) (n int) {
	for _, c := range counts {
		n += c
	}
	return n
}
