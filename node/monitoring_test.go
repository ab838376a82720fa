package node_test

import (
	"context"
	"crypto/tls"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"

	"github.com/punchclock/punchclock/node/internal/device/gateway"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
	"github.com/punchclock/punchclock/tracing/monitoring/monitoringtest"
)

// seldom are label values that a quiet cluster does not show.
var seldom = map[string]string{
	// A histogram has no series before its first event.
	"outcome gone": "callers that left before they had their answer",
}

// unseen are the metrics that no process of this test has, with the reason.
var unseen = map[string]string{
	"punchclock_backup_verified":             "of a command that ends before anybody could scrape it",
	"punchclock_admission_limit_per_second":  "of a node that is full",
	"punchclock_backup_last_success_seconds": "of a PostgreSQL that has been backed up",
	"punchclock_database_disk_free_ratio":    "of a node beside Debian's PostgreSQL",
	"node_filesystem_avail_bytes":            "of node_exporter",
	"node_filesystem_size_bytes":             "of node_exporter",
	"punchclock_seals_failures_total":        "of a node with a seal key",
	"punchclock_mail_stuck_total":            "of a node with a mail server",
	"punchclock_mail_messages_total":         "of a node with a mail server",
}

// TestRulesAndPanelsNameExistingMetrics compares rules, panels and the queries of RUNBOOK with the metrics of nodes and
// database after some punches. Every metric and label value in them must exist.
func TestRulesAndPanelsNameExistingMetrics(t *testing.T) {
	t.Parallel()
	runbook, err := os.ReadFile("../RUNBOOK.md")
	if err != nil {
		t.Fatal(err)
	}
	queries := monitoringtest.Queries("RUNBOOK.md", string(runbook))
	named, err := monitoringtest.Metrics(queries...)
	if err != nil {
		t.Fatal(err)
	}
	values, err := monitoringtest.Values(queries...)
	if err != nil {
		t.Fatal(err)
	}
	onEveryEngine(t, func(t *testing.T, w *world) {
		w.punchInEveryWay(t)
		there := make(metrics)
		eventually(t, "a punch is folded", func() bool { // a histogram appears with its first value
			seen := make(metrics)
			seen.scrape(t, w.cluster.Nodes()[0].OpsURL+"/metrics")
			return seen["punchclock_fold_lag_duration_seconds_count"] != nil
		})
		byScraper := func(name, value string) *dto.LabelPair { return &dto.LabelPair{Name: &name, Value: &value} }
		there.add("up", []*dto.LabelPair{byScraper("job", "punchclock"), byScraper("job", "cockroachdb")})
		there.add("ALERTS", []*dto.LabelPair{byScraper("alertname", "Watchdog")}) // Prometheus' own
		for _, n := range w.cluster.Nodes() {
			there.scrape(t, n.OpsURL+"/metrics", byScraper("instance", n.Name))
		}
		canary, url := w.canary(t)
		canary.Check(longtest.Context(t))
		there.scrape(t, url, byScraper("instance", "canary"))
		there.scrape(t, timeClocks(t), byScraper("instance", "gateway"))
		if w.store.Engine == store.CockroachDB { // which does not tell its region
			there.scrape(t, w.console(t)+"/_status/vars", byScraper("instance", "db"), byScraper("cloud_region", "us-east"))
		}
		for _, name := range slices.Sorted(maps.Keys(named)) {
			here := w.store.Engine == store.CockroachDB || strings.HasPrefix(name, "punchclock_")
			if here && there[name] == nil && unseen[name] == "" {
				t.Errorf("%s: nothing shows a metric %s", named[name], name)
			}
		}
		for _, v := range values {
			if there[v.Metric] != nil && seldom[v.Label+" "+v.Text] == "" && !there.has(v) {
				t.Errorf("%s: no %s has a %s that is %s, but %v", v.Where, v.Metric, v.Label, v.Text, slices.Sorted(maps.Keys(there[v.Metric][v.Label])))
			}
		}
	})
}

// timeClocks returns the URL of the metrics of a gateway for time clocks.
func timeClocks(t *testing.T) (url string) {
	t.Helper()
	telemetry, err := tracing.Setup(longtest.Context(t), tracing.Config{Service: "gateway", Node: "gateway", Log: discard})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = telemetry.Shutdown(context.Background()) }) // it sends nothing
	_, err = gateway.New(gateway.Config{
		Company: "acme", Folder: t.TempDir(), Terminals: gateway.Terminals{"CJ9H194460043": {Zone: "UTC", Secret: "k4Hd82mPq1"}},
	}, gateway.Deps{Log: discard, Clock: time.Now, Meter: telemetry.MeterProvider})
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(telemetry.MetricsHandler)
	t.Cleanup(server.Close)
	return server.URL
}

// punchInEveryWay sends punches that are stored by the entry node or another region, that are repeated, and that are
// refused.
func (w *world) punchInEveryWay(t *testing.T) {
	t.Helper()
	for _, home := range regions {
		tok := token(t, w.company(t, home))
		for _, n := range w.cluster.Nodes() {
			in := body{"id": punch.NewID().String(), "employee": "anna", "kind": "in"}
			wantStatus(t, post(t, n, tok, in), http.StatusCreated, "")
			wantStatus(t, post(t, n, tok, in), http.StatusOK, "")
		}
	}
	n := w.cluster.Nodes()[0]
	wantStatus(t, post(t, n, token(t, w.company(t, "us-east")), body{"employee": "anna", "kind": "in"}), http.StatusBadRequest, "invalid")
}

// console returns the base URL of CockroachDB's metrics.
func (w *world) console(t *testing.T) (url string) {
	t.Helper()
	conn, err := w.db.Acquire(longtest.Context(t))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Release()
	if _, err := conn.Exec(longtest.Context(t), `SET allow_unsafe_internals = on`); err != nil {
		t.Fatal(err)
	}
	if err := conn.QueryRow(longtest.Context(t), `SELECT value FROM crdb_internal.node_runtime_info WHERE component = 'UI' AND field = 'URL'`).Scan(&url); err != nil {
		t.Fatal(err)
	}
	return strings.TrimSuffix(url, "/")
}

// metrics has the values of each label of each metric. A histogram has the three names of its series.
type metrics map[string]map[string]map[string]bool

func (m metrics) scrape(t *testing.T, url string, added ...*dto.LabelPair) {
	t.Helper()
	client := http.Client{Timeout: 30 * time.Second, Transport: &http.Transport{
		DisableKeepAlives: true,
		TLSClientConfig:   &tls.Config{InsecureSkipVerify: true}, // names of metrics on loopback are no secret
	}}
	res, err := client.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close() //nolint:errcheck // read to its end
	parser := expfmt.NewTextParser(model.UTF8Validation)
	families, err := parser.TextToMetricFamilies(res.Body)
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("%s answers %s, %v", url, res.Status, err)
	}
	for name, family := range families {
		for _, series := range family.GetMetric() {
			series.Label = append(series.Label, added...)
			if family.GetType() != dto.MetricType_HISTOGRAM {
				m.add(name, series.GetLabel())
				continue
			}
			m.add(name+"_sum", series.GetLabel())
			m.add(name+"_count", series.GetLabel())
			for _, b := range series.GetHistogram().GetBucket() {
				le, bound := "le", fmt.Sprint(b.GetUpperBound())
				m.add(name+"_bucket", append(slices.Clip(series.GetLabel()), &dto.LabelPair{Name: &le, Value: &bound}))
			}
		}
	}
}

func (m metrics) add(name string, labels []*dto.LabelPair) {
	if m[name] == nil {
		m[name] = make(map[string]map[string]bool)
	}
	for _, l := range labels {
		if m[name][l.GetName()] == nil {
			m[name][l.GetName()] = make(map[string]bool)
		}
		m[name][l.GetName()][l.GetValue()] = true
	}
}

func (m metrics) has(v monitoringtest.Value) bool {
	for value := range m[v.Metric][v.Label] {
		if v.Is(value) {
			return true
		}
	}
	return false
}
