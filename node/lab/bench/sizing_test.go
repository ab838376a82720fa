package bench

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/cluster/forecast"
)

func mustWriteSizing(t *testing.T, r *results) (dir string) {
	t.Helper()
	dir = t.TempDir()
	mustCopy(t, filepath.Join("..", "..", ".."), dir, "README.md", capacityPage)
	c := Command{Report: filepath.Join(dir, "BENCHMARKS.md")}
	if err := c.writeSizing(r); err != nil {
		t.Fatal(err)
	}
	return dir
}

// A visit of 2.8 ms lets a core serve 357 a second. Half of that is the peak of 105,042 employees.
func TestEveryPageGivesTheSameEmployeesForACore(t *testing.T) {
	dir := mustWriteSizing(t, fixed()[0])
	for file, wanted := range map[string][]string{
		"README.md": {"one core for 100,000 employees", "2.8 ms"},
		capacityPage: {
			"One core carries 100,000 employees", "| nodes that terminate TLS | 2.1 ms | 7.1 | 714 |", "adds 1.05 ms", "50% more cores",
			"`--node-rate=680`, a node of 2 cores carries 200,000 employees",
		},
	} {
		text := mustRead(t, dir, file)
		for _, want := range wanted {
			if !strings.Contains(text, want) {
				t.Errorf("%s does not say %q", file, want)
			}
		}
	}
}

func TestAVoidFigureSizesNothing(t *testing.T) {
	r := fixed()[0]
	r.figure("tls", "tls.node").Void = "only 3 rounds count"
	dir := mustWriteSizing(t, r)
	if !strings.Contains(mustRead(t, dir, "README.md"), notSized) {
		t.Errorf("README.md does not say %q", notSized)
	}
}

func TestTheForecastHasTheHeadroomOfTheSizing(t *testing.T) {
	if got := forecast.DefaultConfig().Headroom; got != headroom {
		t.Errorf("the forecast has a headroom of %g, and the sizing of %d", got, headroom)
	}
}
