package compat

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/otlptranslator"
)

const module = "github.com/punchclock/punchclock"

// packageOfFinding matches apidiff's "- ./node/client.Kept: removed" and "- package MODULE/node/move: removed".
var packageOfFinding = regexp.MustCompile(`^- (?:\./|package ` + regexp.QuoteMeta(module) + `/)([\w/-]+)`)

// raisesFoldVersion recognises the one constant that is documented to grow. apidiff reports any changed constant.
func raisesFoldVersion(finding string) bool {
	var from, to int
	_, err := fmt.Sscanf(finding, "- ./node/attendance.FoldVersion: value changed from %d to %d", &from, &to)
	return err == nil && to > from
}

func compareGo(t *testing.T, old, current tree) (findings []string) {
	for line := range strings.Lines(current.mustRun(t, "apidiff", "-m", "-incompatible", old.api, current.api)) {
		if raisesFoldVersion(line) || changesInternalType(line) {
			continue
		}
		// A line in which no package is recognised counts, so that a new format cannot hide a break.
		if m := packageOfFinding.FindStringSubmatch(line); m == nil || old.promises(m[1]) {
			findings = append(findings, strings.TrimSpace(line))
		}
	}
	return findings
}

func (tr tree) promises(pkg string) bool {
	if len(tr.packages) > 0 {
		return slices.Contains(tr.packages, pkg)
	}
	return !strings.HasPrefix(pkg, "node/lab/") && !strings.HasPrefix(pkg, "node/cmd/") // commands cannot be imported
}

func compareOpenAPI(t *testing.T, old, current tree) (findings []string) {
	const document = "/node/httpapi/openapi.yaml"
	var changes []struct{ Operation, Path, Text string }
	out := current.mustRun(t, "oasdiff", "breaking", "--format=json", old.src+document, current.src+document)
	if err := json.Unmarshal([]byte(out), &changes); err != nil {
		t.Fatalf("oasdiff: %v: %s", err, out)
	}
	for _, c := range changes {
		findings = append(findings, c.Operation+" "+c.Path+" "+c.Text)
	}
	return findings
}

func compareMigrations(t *testing.T, old, current tree) (findings []string) {
	files, _ := fs.Glob(os.DirFS(old.src), "node/crdb/schema/*/*.sql") // the pattern is valid
	if len(files) == 0 {
		t.Fatalf("%s has no migrations", old.name)
	}
	for _, file := range files {
		now, err := os.ReadFile(filepath.Join(current.src, file))
		if err != nil || string(now) != mustRead(t, filepath.Join(old.src, file)) {
			findings = append(findings, "released migration "+file+" was changed")
		}
	}
	return findings
}

// compareExports allows new columns only at the end, because programs read CSV by position.
func compareExports(t *testing.T, old, current tree) (findings []string) {
	now := current.exports
	for name, columns := range old.exports {
		if len(now[name]) < len(columns) || !slices.Equal(now[name][:len(columns)], columns) {
			findings = append(findings, fmt.Sprintf("export %s had the columns %v, and has %v", name, columns, now[name]))
		}
	}
	return findings
}

func (tr tree) readExports(t *testing.T) (columns map[string][]string) {
	if _, err := os.Stat(tr.src + "/node/feed"); os.IsNotExist(err) {
		return nil
	}
	out := tr.mustRun(t, "go", "run", absolute(t, "testdata/columns/main.go"))
	if err := json.Unmarshal([]byte(out), &columns); err != nil || len(columns) == 0 {
		t.Fatalf("%s: columns %q: %v", tr.name, out, err)
	}
	return columns
}

var (
	instrument   = regexp.MustCompile(`\.(?:Int|Float)64(?:Observable)?(\w+)\(\s*"([a-z_]+\.[a-z_.]+)",\s*(?:metric\.WithUnit\("([^"]*)"\))?`)
	recordedName = regexp.MustCompile(`record: ([\w:]+)\s+expr: (?:label_join\()?([\w:]*)`)
)

// compareMetrics accepts a name that a shipped rule records from one of today's metrics.
func compareMetrics(t *testing.T, old, current tree) (findings []string) {
	now := slices.Clone(current.metrics)
	files, _ := filepath.Glob(current.src + "/tracing/monitoring/rules/compat/*.yaml") // the pattern is valid
	for _, file := range files {
		for _, rule := range recordedName.FindAllStringSubmatch(mustRead(t, file), -1) {
			if slices.Contains(now, rule[2]) {
				now = append(now, rule[1])
			}
		}
	}
	for _, name := range old.metrics {
		if !slices.Contains(now, name) {
			findings = append(findings, "metric "+name+" is gone")
		}
	}
	return findings
}

// readMetrics returns the names in Prometheus. It reads the source, because a node shows many only after their first event.
func (tr tree) readMetrics(t *testing.T) (names []string) {
	namer := otlptranslator.NewMetricNamer("", otlptranslator.UnderscoreEscapingWithSuffixes)
	types := map[string]otlptranslator.MetricType{
		"Counter": otlptranslator.MetricTypeMonotonicCounter, "UpDownCounter": otlptranslator.MetricTypeNonMonotonicCounter,
		"Gauge": otlptranslator.MetricTypeGauge, "Histogram": otlptranslator.MetricTypeHistogram,
	}
	err := fs.WalkDir(os.DirFS(tr.src), ".", func(path string, entry fs.DirEntry, err error) error {
		if (path == ".cache" || path == ".git" || path == "node/lab") && entry.IsDir() { // in a worktree .git is a file
			return fs.SkipDir
		}
		if err == nil && strings.HasSuffix(path, "/recording.yaml") {
			for _, rule := range recordedName.FindAllStringSubmatch(mustRead(t, filepath.Join(tr.src, path)), -1) {
				names = append(names, rule[1])
			}
		}
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return err
		}
		for _, m := range instrument.FindAllStringSubmatch(mustRead(t, filepath.Join(tr.src, path)), -1) {
			name, err := namer.Build(otlptranslator.Metric{Name: m[2], Unit: m[3], Type: types[m[1]]})
			if err != nil {
				return err
			}
			if m[1] == "Histogram" {
				names = append(names, name+"_bucket", name+"_sum", name+"_count")
			} else {
				names = append(names, name)
			}
		}
		return nil
	})
	if err != nil || len(names) < 20 {
		t.Fatalf("%s has %d metrics: %v", tr.name, len(names), err)
	}
	return names
}
