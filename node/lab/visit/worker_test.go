package visit_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/visit"
)

// TestTheShareOfChecksFollowsFromTheRule plays working weeks under the rule that the browser tests in node/web/e2e hold.
func TestTheShareOfChecksFollowsFromTheRule(t *testing.T) {
	const weeks, workdays = 100_000, 5
	random := rand.New(rand.NewPCG(1, 1))
	mornings := 0
	for range weeks {
		checked := -2 * visit.WorkerFreshFor // The weekend lies between.
		for day := range workdays {
			for _, hour := range []int{8, 17} {
				at := time.Duration(24*day+hour)*time.Hour + time.Duration(random.Int64N(int64(time.Hour)))
				if at-checked <= visit.WorkerFreshFor {
					continue
				}
				checked = at
				if hour == 8 {
					mornings++
				}
			}
		}
	}
	if got := float64(mornings) / (weeks * workdays); math.Abs(got-visit.WorkerCheckShare) > 0.002 {
		t.Errorf("%.4f of the morning visits check the worker, want %v", got, visit.WorkerCheckShare)
	}
}
