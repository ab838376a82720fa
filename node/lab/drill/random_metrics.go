package drill

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/tracing/monitoring"
)

// The shipped rules wait for minutes, and a fault lasts for seconds. Instead of editing the rules, the drill stretches time:
// it gives Prometheus' own evaluator each scrape as one minute, which shortens all waits and ranges alike.
const scrapeEvery = 2 * time.Second

// stretchedAges multiplies the gauges that rules compare with a duration. Each factor puts the threshold at 6 to 10 s, which is
// well above what a healthy node reports.
var stretchedAges = map[string]float64{
	"punchclock_fold_queue_age_seconds":            10,
	"punchclock_feed_lag_seconds":                  100,
	"punchclock_database_last_success_age_seconds": 6,
}

// recording holds the metrics that the rules use, as Prometheus would have scraped them during a run.
type recording struct {
	promtool string
	wanted   map[string]bool // the words of all rules, among which are the names of their metrics
	rounds   int

	mu     sync.Mutex          // guards series
	series map[string][]string // the value in each round, by name and labels
}

func newRecording() (*recording, error) {
	promtool, err := findProgram("promtool")
	if err != nil {
		return nil, &skipped{"it evaluates the alert rules with promtool: run `make promtool`, or put promtool on the PATH"}
	}
	rules, err := monitoring.Rules()
	if err != nil {
		return nil, err
	}
	m := &recording{promtool: promtool, wanted: make(map[string]bool), series: make(map[string][]string)}
	for _, rule := range rules {
		for _, word := range metricName.FindAllString(rule.Expr, -1) {
			m.wanted[word] = true
		}
	}
	return m, nil
}

func findProgram(name string) (string, error) {
	if path, err := exec.LookPath(name); err == nil {
		return path, nil
	}
	return findInRepository(filepath.Join(".cache", "bin", name))
}

// scrape records the nodes' metrics until ctx ends.
func (m *recording) scrape(ctx context.Context, client *http.Client, nodes []cluster.NodeState) {
	var scrapes sync.WaitGroup
	defer scrapes.Wait()
	ticker := time.NewTicker(scrapeEvery)
	defer ticker.Stop()
	for ; ; m.rounds++ {
		round := m.rounds
		for _, n := range nodes {
			scrapes.Go(func() {
				target := fmt.Sprintf(`job="punchclock",instance=%q`, n.Name)
				up := 0.0
				if m.scrapeNode(ctx, client, n.OpsURL, target, round) == nil {
					up = 1
				}
				m.add("up{"+target+"}", round, up)
			})
		}
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
	}
}

var metricName = regexp.MustCompile(`\w+`)

func (m *recording) scrapeNode(ctx context.Context, client *http.Client, node, target string, round int) error {
	ctx, cancel := context.WithTimeout(ctx, scrapeEvery)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, node+"/metrics", http.NoBody)
	if err != nil {
		return err
	}
	request.Header.Set("Accept-Encoding", "identity") // compression would cost more than the scrape
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close() //nolint:errcheck // only read
	if response.StatusCode != http.StatusOK {
		return errors.New(response.Status)
	}
	lines := bufio.NewScanner(response.Body)
	for lines.Scan() {
		line := lines.Text()
		end := max(0, strings.LastIndexByte(line, ' '))
		name, labels, _ := strings.Cut(strings.TrimSuffix(line[:end], "}"), "{")
		// The rules look at one route, and the others would be most of the series.
		if !m.wanted[name] || (strings.Contains(labels, "http_route=") && !strings.Contains(labels, `"/v1/punches"`)) {
			continue
		}
		value, err := strconv.ParseFloat(line[end+1:], 64)
		if err != nil {
			return err
		}
		m.add(name+"{"+target+","+labels+"}", round, value*max(1, stretchedAges[name]))
	}
	return lines.Err()
}

func (m *recording) add(series string, round int, value float64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for len(m.series[series]) <= round {
		m.series[series] = append(m.series[series], "_") // promtool's mark of a missing sample
	}
	m.series[series][round] = strconv.FormatFloat(value, 'f', -1, 64)
}

var firedInOutput = regexp.MustCompile(`\{alertname="(\w+)"\} ([0-9.E+]+)`)

// evaluate returns the alerts that have fired, the earliest first. It keeps its files in a new folder.
//
// promtool evaluates rules only in unit tests. So the drill writes a test that expects no alert, and reads from its failure
// which alerts it got instead.
func (m *recording) evaluate(ctx context.Context, dir string) (fired []firing, _ error) {
	if err := os.CopyFS(dir, monitoring.Files); err != nil {
		return nil, err
	}
	type object = map[string]any
	var input []object
	for series, values := range m.series {
		input = append(input, object{"series": series, "values": strings.Join(values, " ")})
	}
	const firstMinutes = `min by (alertname) (min_over_time(timestamp(ALERTS{alertstate="firing"})[%dm:1m])) / 60`
	test, err := json.Marshal(object{
		"rule_files": []string{"rules/recording.yaml", "rules/alerts.yaml"}, "evaluation_interval": "1m",
		"tests": []object{{
			"interval": "1m", "input_series": input,
			"promql_expr_test": []object{{"expr": fmt.Sprintf(firstMinutes, m.rounds+1), "eval_time": fmt.Sprint(m.rounds, "m")}},
		}},
	})
	file := filepath.Join(dir, "run.json")
	if err := errors.Join(err, os.WriteFile(file, test, 0o600)); err != nil {
		return nil, err
	}

	output, err := exec.CommandContext(ctx, m.promtool, "test", "rules", file).CombinedOutput()
	if !strings.Contains(string(output), `{alertname="`+watchdog+`"}`) {
		return nil, errors.Join(fmt.Errorf("promtool did not evaluate the rules: %s", output), err)
	}
	for _, found := range firedInOutput.FindAllStringSubmatch(string(output), -1) {
		round, err := strconv.ParseFloat(found[2], 64)
		if err != nil {
			return nil, fmt.Errorf("the output of promtool: %w", err)
		}
		if found[1] != watchdog {
			fired = append(fired, firing{found[1], time.Duration(round) * scrapeEvery})
		}
	}
	slices.SortStableFunc(fired, func(a, b firing) int { return int(a.After - b.After) })
	return fired, nil
}
