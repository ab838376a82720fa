package bench

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/visit"
)

const (
	// watchers is how many managers have Today open.
	watchers = 100
	// costRate is a load of visits that forms the batches of a rush, and that one core carries with every release.
	costRate = 300
)

// url returns the base URL of the node, and the file of its CA if it terminates TLS.
func (t *site) url() (url, authority string) {
	if !t.phones {
		return t.node().PublicURL, ""
	}
	return strings.Replace(t.node().PublicURL, "http:", "https:", 1), t.certificates().CAFile()
}

// arrivals returns the next visits of the population, on an average morning.
func (t *site) arrivals(rate float64, length time.Duration) *visitJob {
	j := &visitJob{
		Employees: t.employees, First: t.visits, Count: max(1, int(rate*length.Seconds())), Length: length,
		WorkerChecks: visit.WorkerCheckShare,
	}
	j.URL, j.Authority = t.url()
	_, j.Today = morningOf(t.built)
	t.visits += j.Count
	return j
}

// visit sends visits, which are held if every one of them is answered.
func (t *site) visit(ctx context.Context, kind string, j *visitJob) (trial, error) {
	send := func(ctx context.Context) (answers, error) {
		r, err := t.generate(ctx, &job{Visit: j})
		v := &r.Visit
		return answers{sent: v.Visits, receipts: v.Receipts, reads: v.Reads, p99: v.P99, failure: v.Failure, void: v.Void}, err
	}
	return t.try(ctx, &offer{kind: kind, rate: float64(j.Count) / j.Length.Seconds(), length: j.Length, send: send})
}

// costRate is lower with TLS, which doubles the cost of a visit, and in a small trial of the benchmark. In a small
// population, everybody comes once in a turn, because each further punch of a day makes its fold more expensive.
func (t *site) costRate() float64 {
	rate := min(costRate*max(0.1, t.cmd.Scale), float64(t.employees)/t.cmd.Round.Seconds())
	if t.phones {
		return rate / 2
	}
	return rate
}

// warm opens the node's connections, grows its heap, and gives the planner statistics of today's punches.
func (t *site) warm(ctx context.Context) error {
	// These visits may fail, because the database has just restarted.
	if _, err := t.generate(ctx, &job{Visit: t.arrivals(20, 2*time.Second)}); err != nil {
		return err
	}
	v, err := t.visit(ctx, "warm", t.arrivals(t.costRate(), t.cmd.probe()))
	if err != nil {
		return err
	}
	if v.receipts == 0 {
		return fmt.Errorf("%s: no press got a receipt: %s", t.name(), v.failure)
	}
	return t.exec(ctx, "ANALYZE punches")
}

// openBoards returns once managers have Today open. They leave when the returned function is called.
func (t *site) openBoards(ctx context.Context) (leave func() error) {
	bounds := t.bounds()
	j := &watchJob{Managers: bounds[:min(watchers, len(bounds)-1)]}
	j.URL, j.Authority = t.url()
	watching, cancel := context.WithCancel(ctx)
	var managers errgroup.Group
	managers.Go(func() error {
		_, err := t.generate(watching, &job{Watch: j})
		if watching.Err() == nil {
			return errors.Join(errors.New("the managers left early"), err)
		}
		return nil
	})
	routine.Sleep(ctx, todayPause)
	return func() error {
		cancel()
		return managers.Wait()
	}
}
