package drill

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
	"github.com/punchclock/punchclock/node/lab/workload"
)

// randomResult is what a run of the random drill has done and found.
type randomResult struct {
	Seed       uint64               `json:"seed"`
	Engine     string               `json:"engine"`
	Began      time.Time            `json:"began"`
	Nodes      map[string]string    `json:"nodes"` // their names, by URL
	Schedule   []string             `json:"schedule"`
	Violations []workload.Violation `json:"violations"`
	Error      string               `json:"error,omitempty"` // why the drill did not come to its end
	// Counted is for how long liveness was judged. Blocked is the longest stall of a company that a silent node had locked,
	// and Stalled that of any other company.
	Counted  time.Duration    `json:"counted_ns"`
	Blocked  time.Duration    `json:"blocked_ns"`
	Stalled  time.Duration    `json:"stalled_ns"`
	Alerts   []firing         `json:"alerts"`
	Timeline []event          `json:"timeline"`
	Writes   []workload.Write `json:"writes"`
}

func (r *randomRun) result(seed uint64, violations []workload.Violation, err error) *randomResult {
	result := &randomResult{
		Seed: seed, Engine: r.state.Database.Engine, Began: r.began, Nodes: make(map[string]string), Violations: violations,
		Counted: r.counted, Blocked: r.liveness.longest[locksAreFreed], Stalled: r.liveness.longest[othersGoOn],
		Alerts: r.fired, Timeline: r.timeline, Writes: r.users.Writes(),
	}
	for _, n := range r.state.Nodes {
		result.Nodes[n.PublicURL] = n.Name
	}
	for _, f := range r.schedule {
		result.Schedule = append(result.Schedule, fmt.Sprintf("%5.1f s to %4.1f s  %s", f.from.Seconds(), f.until.Seconds(), f))
	}
	if err != nil {
		result.Error = err.Error()
	}
	return result
}

func (r *randomResult) publish(dir string, out io.Writer) error {
	fmt.Fprintf(out, "%s\n%s\n", r, dir)
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, "result.json"), append(text, '\n'), 0o644)
}

func (r *randomResult) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "\nSchedule of seed %d on %s\n%s\n", r.Seed, r.Engine, strings.Join(r.Schedule, "\n"))
	r.printWrites(&text)
	fmt.Fprintf(&text, "\nLiveness was judged for %.0f s. The longest stall was %.1f s behind a dead node's lock, and %.1f s otherwise.\n",
		r.Counted.Seconds(), r.Blocked.Seconds(), r.Stalled.Seconds())
	for _, f := range r.Alerts {
		fmt.Fprintf(&text, "The alert %s fired after %.0f s.\n", f.Alert, f.After.Seconds())
	}
	if r.Error == "" && len(r.Violations) == 0 {
		fmt.Fprintf(&text, "\nPASSED  seed %d", r.Seed)
		return text.String()
	}

	r.printFailure(&text)
	fmt.Fprintf(&text, "\nFAILED  To repeat the schedule: punchclock-lab drill random --seed %d --engine %s --faults %d", r.Seed, r.Engine, len(r.Schedule))
	var names []string
	for url, name := range r.Nodes {
		names = append(names, url, name)
	}
	return strings.NewReplacer(names...).Replace(text.String())
}

func (r *randomResult) printWrites(out io.Writer) {
	counts := make(map[workload.Kind]map[workload.Outcome]int)
	for _, w := range r.Writes {
		if counts[w.Kind] == nil {
			counts[w.Kind] = make(map[workload.Outcome]int)
		}
		counts[w.Kind][w.Outcome]++
	}
	const row = "%-52v %12v %8v %8v\n"
	fmt.Fprintf(out, "\n"+row, "Writes", workload.Acknowledged, workload.Refused, workload.Unknown)
	for _, kind := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(out, row, kind, counts[kind][workload.Acknowledged], counts[kind][workload.Refused], counts[kind][workload.Unknown])
	}
}

// examplesPerRule keeps a report readable, because one fault often breaks a rule for hundreds of writes.
const examplesPerRule = 3

// printFailure prints the broken rules, and a timeline that includes the attempts of the writes that it names.
func (r *randomResult) printFailure(out io.Writer) {
	if r.Error != "" {
		fmt.Fprintf(out, "\nUNFINISHED  %s\n", r.Error)
	}
	byRule := make(map[workload.Rule][]workload.Violation)
	for _, v := range r.Violations {
		byRule[v.Rule] = append(byRule[v.Rule], v)
	}
	timeline := slices.Clone(r.Timeline)
	number := 0
	for _, rule := range slices.Sorted(maps.Keys(byRule)) {
		all := byRule[rule]
		fmt.Fprintf(out, "\nBROKEN  %s (violations: %d)\n", rule, len(all))
		for _, v := range all[:min(len(all), examplesPerRule)] {
			number++
			fmt.Fprintf(out, "  [%d] %s: %s\n", number, v.Company, v.Detail)
			for _, a := range v.Attempts {
				timeline = append(timeline, event{a.Sent, fmt.Sprintf("[%d] sent to %s; after %s: %s", number, a.Node, load.Brief(a.Ended.Sub(a.Sent)), a.Response)})
			}
		}
	}

	slices.SortStableFunc(timeline, func(a, b event) int { return a.At.Compare(b.At) })
	fmt.Fprintf(out, "\nTimeline from %s\n", r.Began.UTC().Format("15:04:05.000 MST"))
	for _, e := range timeline {
		fmt.Fprintf(out, "%5.1f s  %s\n", e.At.Sub(r.Began).Seconds(), e.What)
	}
}
