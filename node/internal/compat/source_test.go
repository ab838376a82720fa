package compat

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/otlptranslator"
)

// publicPackages are the only ones that programs may import.
var publicPackages = []string{"node/attendance", "node/client", "node/punch"}

func (tr tree) readAPI(t *testing.T) map[string]string {
	summaries := make(map[string]string)
	for _, name := range publicPackages {
		summaries[name] = filepath.Join(t.TempDir(), "api")
		tr.mustRun(t, "apidiff", "-w", summaries[name], "./"+name)
	}
	return summaries
}

// raisesFoldVersion recognises the one constant that is documented to grow. apidiff reports any changed constant.
func raisesFoldVersion(finding string) bool {
	var from, to int
	_, err := fmt.Sscanf(finding, "node/attendance: FoldVersion: value changed from %d to %d", &from, &to)
	return err == nil && to > from
}

func compareGo(t *testing.T, old, current tree) (findings []string) {
	for name, summary := range old.api {
		for line := range strings.Lines(current.mustRun(t, "apidiff", "-incompatible", summary, current.api[name])) {
			finding := name + ": " + strings.TrimSpace(strings.TrimPrefix(line, "- "))
			if !raisesFoldVersion(finding) {
				findings = append(findings, finding)
			}
		}
	}
	return findings
}

func compareOpenAPI(t *testing.T, old, current tree) (findings []string) {
	var changes []struct{ Operation, Path, Text string }
	out := current.mustRun(t, "oasdiff", "breaking", "--format=json", old.openAPI, current.openAPI)
	if err := json.Unmarshal([]byte(out), &changes); err != nil {
		t.Fatalf("oasdiff: %v: %s", err, out)
	}
	for _, c := range changes {
		findings = append(findings, c.Operation+" "+c.Path+" "+c.Text)
	}
	return findings
}

func (tr tree) readMigrations(t *testing.T) map[string]string {
	migrations := make(map[string]string)
	for _, file := range tr.find(t, "*/[0-9][0-9][0-9][0-9][0-9]_*.sql") {
		engine := filepath.Base(filepath.Dir(file))
		migrations[engine+"/"+filepath.Base(file)] = mustRead(t, file)
	}
	return migrations
}

func compareMigrations(old, current tree) (findings []string) {
	for name, sql := range old.migrations {
		if current.migrations[name] != sql {
			findings = append(findings, "released migration "+name+" was changed")
		}
	}
	return findings
}

var (
	listedMetric = regexp.MustCompile("(?m)^\\| `([a-z_.]+)` \\| (\\w+) \\| (\\S+) \\|")
	recordedName = regexp.MustCompile(`record: ([\w:]+)`)
)

func compareMetrics(old, current tree) (findings []string) {
	for _, name := range old.metrics {
		if !slices.Contains(current.metrics, name) {
			findings = append(findings, "metric "+name+" is gone")
		}
	}
	return findings
}

// readMetrics returns the names in Prometheus. It reads the list that `make generate` writes from the source, because a node
// shows many only after their first event.
func (tr tree) readMetrics(t *testing.T) (names []string) {
	namer := otlptranslator.NewMetricNamer("", otlptranslator.UnderscoreEscapingWithSuffixes)
	types := map[string]otlptranslator.MetricType{
		"counter": otlptranslator.MetricTypeMonotonicCounter, "gauge": otlptranslator.MetricTypeGauge, "histogram": otlptranslator.MetricTypeHistogram,
	}
	for _, m := range listedMetric.FindAllStringSubmatch(mustRead(t, filepath.Join(tr.src, "docs/reference/metrics.md")), -1) {
		name, err := namer.Build(otlptranslator.Metric{Name: m[1], Type: types[m[2]], Unit: m[3]})
		if err != nil {
			t.Fatal(err)
		}
		if m[2] == "histogram" {
			names = append(names, name+"_bucket", name+"_sum", name+"_count")
		} else {
			names = append(names, name)
		}
	}
	if len(names) < 20 {
		t.Fatalf("%s has only %d metrics", tr.name, len(names))
	}
	for _, rule := range recordedName.FindAllStringSubmatch(mustRead(t, filepath.Join(tr.src, "tracing/monitoring/rules/recording.yaml")), -1) {
		names = append(names, rule[1])
	}
	return names
}
