package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	queueName  = "punchclock_fold_queue_length"
	refoldName = "punchclock_refold_dates"
	// foldLimit bounds the wait for the days of the last punches. The target is 5 s.
	foldLimit = 3 * time.Minute
)

// clear removes all punches and days without a node. Otherwise a node that folds would also fold what the node before it
// has left.
func (s *session) clear(ctx context.Context) error {
	if err := s.setNodes(ctx, nil); err != nil {
		return err
	}
	return s.exec(ctx, "TRUNCATE punches, days, changes")
}

func (s *session) exec(ctx context.Context, sql string, args ...any) error {
	conn, err := pgx.Connect(ctx, s.env.DatabaseURL("us-east"))
	if err != nil {
		return err
	}
	defer conn.Close(ctx) //nolint:errcheck // the statements have their own errors
	if _, err := conn.Exec(ctx, sql, args...); err != nil {
		return fmt.Errorf("%s: %w", short(sql), err)
	}
	return nil
}

func short(text string) string { return text[:min(len(text), 120)] }

// query reads one row.
func (s *session) query(ctx context.Context, sql string, into ...any) error {
	conn, err := pgx.Connect(ctx, s.env.DatabaseURL("us-east"))
	if err == nil {
		err = errors.Join(conn.QueryRow(ctx, sql).Scan(into...), conn.Close(ctx))
	}
	if err != nil {
		return fmt.Errorf("%s: %w", short(sql), err)
	}
	return nil
}

// folded waits until no punch waits for its fold.
func (s *session) folded(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, foldLimit)
	defer cancel()
	for {
		waiting, err := s.foldsWaiting(ctx)
		if err != nil || waiting == 0 {
			return err
		}
		if !routine.Sleep(ctx, 500*time.Millisecond) {
			return fmt.Errorf("after %s %.0f employees still wait for their days", foldLimit, waiting)
		}
	}
}

// foldsWaiting returns the number of employees whose punches wait for a fold.
func (s *session) foldsWaiting(ctx context.Context) (waiting float64, err error) {
	err = s.scrape(ctx, queueName, func(m *dto.Metric) { waiting += m.GetGauge().GetValue() })
	return waiting, err
}

// datesToRefold returns the number of dates in open periods that the node has yet to fold with its own fold version. It is 0
// for a release that has no such metric.
func (s *session) datesToRefold(ctx context.Context) (dates float64, err error) {
	err = s.scrape(ctx, refoldName, func(m *dto.Metric) {
		for _, label := range m.GetLabel() {
			if label.GetName() == "state" && label.GetValue() == "open" {
				dates += m.GetGauge().GetValue()
			}
		}
	})
	return dates, err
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
