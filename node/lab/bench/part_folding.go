package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/punchclock/punchclock/node/internal/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

const (
	queueName = "punchclock_fold_queue_length"
	// foldLimit bounds the wait for the days of the last punches. The target is 5 s.
	foldLimit = 3 * time.Minute
)

// measureFolding measures what folding costs the punches.
func measureFolding(ctx context.Context, s *session, run *partRun) error {
	with := &subject{name: "with folding"}
	without := &subject{name: "without folding"}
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
			side.job = s.closed(targets, s.env.Companies)
			side.pids = pids
			if err := s.round(ctx, side.subject); err != nil {
				return err
			}
		}
	}
	run.addRatio("folding.cost", with.rates, without.rates, fmt.Sprintf("%.0f punches/s of one node that folds them on the same core, %.0f of one that does not",
		median(with.rates), median(without.rates)))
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
