package console

import (
	"fmt"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
)

// ReadFigures extracts a node's figures from its existing metrics, so that the console adds no work to the path of a
// punch.
func ReadFigures(metrics prometheus.Gatherer) (*peerpb.FiguresResponse, error) {
	families, err := metrics.Gather()
	if len(families) == 0 {
		return nil, fmt.Errorf("read the metrics of this node: %w", err)
	}
	r := reading{figures: &peerpb.FiguresResponse{Punches: make(map[string]int64)}, homes: make(map[string]*peerpb.HomeFigures)}
	// An error from Gather is ignored if it returned any metrics, because one broken metric must not hide the others.
	for _, family := range families {
		read := readers[family.GetName()]
		if read == nil {
			continue
		}
		for _, m := range family.GetMetric() {
			labels := make(map[string]string, len(m.GetLabel()))
			for _, l := range m.GetLabel() {
				labels[l.GetName()] = l.GetValue()
			}
			read(&r, labels, m)
		}
	}
	return r.figures, nil
}

type reading struct {
	figures *peerpb.FiguresResponse
	homes   map[string]*peerpb.HomeFigures
}

func (r *reading) home(name string) *peerpb.HomeFigures {
	h := r.homes[name]
	if h == nil {
		h = &peerpb.HomeFigures{HomeRegion: name}
		r.homes[name] = h
		r.figures.Homes = append(r.figures.Homes, h)
	}
	return h
}

// readers maps the Prometheus name of a metric to a function that adds one of its series to the reading.
var readers = map[string]func(r *reading, labels map[string]string, m *dto.Metric){
	"punchclock_http_punches_total": func(r *reading, labels map[string]string, m *dto.Metric) {
		r.figures.Punches[labels["outcome"]] += count(m)
	},
	"http_server_request_duration_seconds": func(r *reading, labels map[string]string, m *dto.Metric) {
		if strings.HasSuffix(labels["http_route"], "/punches") && labels["http_request_method"] == "POST" {
			r.figures.Answers = add(r.figures.Answers, m)
		}
	},
	"punchclock_admission_limit_per_second": func(r *reading, _ map[string]string, m *dto.Metric) {
		r.figures.Limit = m.GetGauge().GetValue()
	},
	"punchclock_admission_wait_seconds": func(r *reading, _ map[string]string, m *dto.Metric) {
		r.figures.Wait = m.GetGauge().GetValue()
	},
	"punchclock_dispatch_routed_total": func(r *reading, labels map[string]string, m *dto.Metric) {
		if labels["local"] == "true" {
			r.home(labels["home_region"]).Own += count(m)
		}
	},
	"punchclock_peer_forwarded_total": func(r *reading, labels map[string]string, m *dto.Metric) {
		h := r.home(labels["target_region"])
		switch labels["result"] {
		case "done":
			h.Forwarded += count(m)
		case "local":
			h.Returned += count(m)
		default: // failed, full, retried
			h.Failed += count(m)
		}
	},
	"punchclock_queue_rejected_total": func(r *reading, labels map[string]string, m *dto.Metric) {
		r.home(labels["home_region"]).Rejected += count(m)
	},
	"punchclock_database_punches_total": func(r *reading, labels map[string]string, m *dto.Metric) {
		if result := labels["result"]; result == "recorded" || result == "replayed" {
			r.home(labels["home_region"]).Written += count(m)
		}
	},
	"punchclock_queue_length": func(r *reading, labels map[string]string, m *dto.Metric) {
		r.home(labels["home_region"]).Waiting += int64(m.GetGauge().GetValue())
	},
	"punchclock_batch_circuit_open": func(r *reading, labels map[string]string, m *dto.Metric) {
		if labels["kind"] == "database" && m.GetGauge().GetValue() > 0 {
			r.home(labels["home_region"]).Stuck = true
		}
	},
	"punchclock_batch_write_duration_seconds": func(r *reading, labels map[string]string, m *dto.Metric) {
		h := r.home(labels["home_region"])
		if labels["kind"] == "database" {
			h.Writes = add(h.Writes, m)
		} else {
			h.Calls = add(h.Calls, m)
		}
	},
}

func count(m *dto.Metric) int64 { return int64(m.GetCounter().GetValue()) }

// add adds the histogram m to sum, which may be nil. All histograms that measure seconds have the same bucket bounds.
func add(sum *peerpb.Durations, m *dto.Metric) *peerpb.Durations {
	buckets := m.GetHistogram().GetBucket()
	if sum == nil {
		sum = &peerpb.Durations{Counts: make([]uint64, len(buckets)+1)}
		for _, b := range buckets {
			sum.Bounds = append(sum.Bounds, b.GetUpperBound())
		}
	}
	if len(sum.GetBounds()) != len(buckets) {
		return sum
	}
	var below uint64
	for i, b := range buckets {
		sum.Counts[i] += b.GetCumulativeCount() - below
		below = b.GetCumulativeCount()
	}
	sum.Counts[len(buckets)] += m.GetHistogram().GetSampleCount() - below
	return sum
}
