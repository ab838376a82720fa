package bench

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"os"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/load"
)

const (
	lagName   = "punchclock_fold_lag_duration_seconds"
	queueName = "punchclock_fold_queue_length"
	// foldLimit bounds the wait for the days of the last punches. The target is 5 s.
	foldLimit = 3 * time.Minute
	// lagLimit ends the measurement of a lag that has missed its target by far.
	lagLimit = 30 * time.Second
)

// measureFolding measures what folding costs the punches.
func measureFolding(ctx context.Context, s *session, run *partRun) error {
	with, without := &subject{name: "with folding"}, &subject{name: "without folding"}
	for range s.cmd.Rounds {
		for _, side := range []struct {
			fold bool
			*subject
		}{{false, without}, {true, with}} {
			if err := s.clear(ctx); err != nil {
				return err
			}
			group := cluster.NodeGroup{Count: 1, Settings: map[string]string{"fold": strconv.FormatBool(side.fold)}}
			if err := s.groups(ctx, map[string]cluster.NodeGroup{"us-east": group}); err != nil {
				return err
			}
			targets, pids := s.running()
			side.job, side.pids = s.closed(targets, s.env.Companies), pids
			if err := s.round(ctx, side.subject); err != nil {
				return err
			}
		}
	}
	run.addRatio("folding.cost", with.rates, without.rates, fmt.Sprintf("%.0f punches/s of one node that folds them on the same core, %.0f of one that does not",
		median(with.rates), median(without.rates)))
	run.again = s.profileRound(with)
	run.Ran = fmt.Sprintf("%d rounds of %s with %d connections", s.cmd.Rounds, s.cmd.Round, patient)
	return nil
}

// clear removes all punches and days without a node. Otherwise a node that folds would also fold what the node before it
// has left.
func (s *session) clear(ctx context.Context) error {
	if err := s.setNodes(ctx, nil); err != nil {
		return err
	}
	return s.exec(ctx, "TRUNCATE punches, days, changes")
}

func (s *session) exec(ctx context.Context, sql string) error {
	conn, err := pgx.Connect(ctx, s.env.DatabaseURL("us-east"))
	if err != nil {
		return err
	}
	defer conn.Close(ctx) //nolint:errcheck // the statements have their own errors
	if _, err := conn.Exec(ctx, sql); err != nil {
		return fmt.Errorf("%s: %w", sql, err)
	}
	return nil
}

// lagOf sends a load and measures how long its punches wait for their days.
func (s *session) lagOf(ctx context.Context, run *partRun, key string, j *openJob) (r load.Result, err error) {
	before, err := s.lags(ctx)
	if err != nil {
		return r, err
	}
	if r, err = s.send(ctx, j); err != nil {
		return r, err
	}
	limited, cancel := context.WithTimeout(ctx, lagLimit)
	defer cancel()
	if err := s.folded(limited); err != nil && limited.Err() != nil {
		run.add(key, lagLimit.Seconds(), "at least: so long after the last punch, days were still missing")
		return r, ctx.Err()
	} else if err != nil {
		return r, err
	}
	after, err := s.lags(ctx)
	if err != nil {
		return r, err
	}
	lag, folds := after.quantileSince(before, 0.99)
	run.add(key, lag, "at the 99th percentile of %d folds, at most", folds)
	run.void(key, &r)
	return r, nil
}

// folded waits until no punch waits for its fold.
func (s *session) folded(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, foldLimit)
	defer cancel()
	for {
		waiting := 0.0
		if err := s.scrape(ctx, queueName, func(m *dto.Metric) { waiting += m.GetGauge().GetValue() }); err != nil {
			return err
		}
		if waiting == 0 {
			return nil
		}
		if !cluster.Pause(ctx, 200*time.Millisecond) {
			return fmt.Errorf("after %s %.0f employees still wait for their days", foldLimit, waiting)
		}
	}
}

// histogram has the cumulative count of each upper bound in seconds. The last bound is infinite.
type histogram map[float64]uint64

// lags adds up the lags of all nodes that run.
func (s *session) lags(ctx context.Context) (histogram, error) {
	h := make(histogram)
	return h, s.scrape(ctx, lagName, func(m *dto.Metric) {
		for _, b := range m.GetHistogram().GetBucket() {
			h[b.GetUpperBound()] += b.GetCumulativeCount()
		}
	})
}

// quantileSince returns the upper bound of the bucket that holds the quantile of the values after before, and how many
// values there are.
func (h histogram) quantileSince(before histogram, q float64) (bound float64, values uint64) {
	values = h[math.Inf(1)] - before[math.Inf(1)]
	bound = math.Inf(1)
	for upper, n := range h {
		if float64(n-before[upper]) >= q*float64(values) {
			bound = min(bound, upper)
		}
	}
	return bound, values
}

// scrape calls do for each series of a metric of each node that runs.
func (s *session) scrape(ctx context.Context, name string, do func(*dto.Metric)) error {
	file := s.env.Path("metrics.txt")
	for _, n := range s.env.Nodes() {
		if !n.Running() {
			continue
		}
		if err := s.fetch(ctx, n.OpsURL+"/metrics", file); err != nil {
			return err
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		parser := expfmt.NewTextParser(model.UTF8Validation)
		families, err := parser.TextToMetricFamilies(bytes.NewReader(text))
		if err != nil {
			return fmt.Errorf("metrics of %s: %w", n.Name, err)
		}
		for _, m := range families[name].GetMetric() {
			do(m)
		}
	}
	return nil
}
