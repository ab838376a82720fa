package bench

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
	"github.com/punchclock/punchclock/node/lab/load"
)

// results are the figures of one engine. They are kept in a JSON file, so a part can be measured again alone, and the
// report can be written again without measuring.
type results struct {
	Engine  string             `json:"engine"`
	Version string             `json:"version"`
	Parts   map[string]partRun `json:"parts"`
}

// partRun is the latest run of a part.
type partRun struct {
	When    time.Time     `json:"when"`
	Took    time.Duration `json:"took"`
	Commit  string        `json:"commit"`
	Machine machine       `json:"machine"`
	Ran     string        `json:"ran"` // what was run, such as the duration of each step
	Figures []figure      `json:"figures"`
	Failure string        `json:"failure,omitempty"`
}

// figure is one measured value.
type figure struct {
	Key   string  `json:"key"` // as in the table of targets
	Value float64 `json:"value"`
	// Samples are the values of the rounds, of which Value is the median.
	Samples []float64 `json:"samples,omitempty"`
	// Text has the absolute figures behind a ratio, and what else a reader must know.
	Text string `json:"text,omitempty"`
	// Void says why the figure is not that of the planned measurement, for example because the generator could not keep up.
	Void string `json:"void,omitempty"`
	// Target is the bound that the figure should keep, if it has one.
	Target string `json:"target,omitempty"`
	Missed bool   `json:"missed,omitempty"`
}

func (f *figure) finite() bool {
	return !slices.ContainsFunc(append([]float64{f.Value}, f.Samples...), func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) })
}

func (r *partRun) add(key string, value float64, format string, args ...any) {
	r.Figures = append(r.Figures, figure{Key: key, Value: value, Text: fmt.Sprintf(format, args...)})
}

// sample adds the value of one round to a figure. from are the loads behind it.
func (r *partRun) sample(key string, value float64, from ...*load.Result) {
	if r.figure(key) == nil {
		r.Figures = append(r.Figures, figure{Key: key})
	}
	f := r.figure(key)
	f.Samples = append(f.Samples, value)
	f.Value = median(f.Samples)
	for _, result := range from {
		r.void(key, result)
	}
}

func (r *partRun) figure(key string) *figure {
	if i := slices.IndexFunc(r.Figures, func(f figure) bool { return f.Key == key }); i >= 0 {
		return &r.Figures[i]
	}
	return nil
}

// spread formats the value, with the range of the rounds.
func (f *figure) spread(format func(float64) string) string {
	if len(f.Samples) < 2 {
		return format(f.Value)
	}
	return fmt.Sprintf("%s (%s to %s)", format(f.Value), format(slices.Min(f.Samples)), format(slices.Max(f.Samples)))
}

// void marks the figures from a load whose generator could not keep up.
func (r *partRun) void(key string, result *load.Result) {
	if err := result.Void(); err != nil {
		for i := range r.Figures {
			if r.Figures[i].Key == key {
				r.Figures[i].Void = err.Error()
			}
		}
	}
}

// voidFrom marks the figures from an index on. A figure that is void already keeps its reason.
func (r *partRun) voidFrom(first int, reason string) {
	for i := first; i < len(r.Figures); i++ {
		r.Figures[i].Void = cmp.Or(r.Figures[i].Void, reason)
	}
}

// value returns a figure of a part.
func (r *results) value(part, key string) (float64, bool) {
	f := r.figure(part, key)
	if f == nil {
		return 0, false
	}
	return f.Value, true
}

func (r *results) figure(part, key string) *figure {
	run := r.Parts[part]
	return run.figure(key)
}

func resultsFile(dir, engine string) string { return filepath.Join(dir, engine+".json") }

// readResults returns the results of an engine, empty ones without a file.
func readResults(dir, engine string) (*results, error) {
	r := &results{Engine: engine, Parts: make(map[string]partRun)}
	text, err := os.ReadFile(resultsFile(dir, engine))
	if errors.Is(err, os.ErrNotExist) {
		return r, nil
	}
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, r); err != nil {
		return nil, fmt.Errorf("%s: %w", resultsFile(dir, engine), err)
	}
	return r, nil
}

// write replaces the file. An interrupted run keeps the parts that it has finished.
func (r *results) write(dir string) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return atomicfile.Write(resultsFile(dir, r.Engine), append(text, '\n'), 0o644)
}
