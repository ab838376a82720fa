package bench

import (
	"encoding/xml"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/load"
)

var update = flag.Bool("update", false, "write the golden files again")

// fixed are results of two engines: a met target, missed ones, a failed part, a skipped queue and one engine less.
func fixed() []*results {
	m := machine{
		Processor: "Test 1000", Cores: 2, MemoryGB: 16, Kernel: "6.1", Go: "go1.26", Load: "0.10 0.20 0.30", Others: []string{"cc1 40%"},
	}
	when := time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)
	overload := partRun{When: when, Took: 95 * time.Second, Commit: "abc1234", Machine: m, Ran: "10s for each overload"}
	for _, goodput := range []float64{0.9, 0.7, 0.95} {
		overload.sample("overload.phone.goodput.2", goodput)
		overload.sample("overload.balancer.goodput.3", goodput/2)
		overload.sample("overload.balancer.half", 0, &load.Result{Dropped: 1})
		overload.Points = append(overload.Points, point{Series: load.Phone, Offered: 2, Acknowledged: goodput, P99: 300 * time.Millisecond})
	}
	cpu := partRun{When: when, Took: time.Minute, Commit: "abc1234", Machine: m}
	cpu.add("cpu.phone", 2.5, "100 µs against 40 µs of the bare handler")
	group := partRun{When: when, Took: time.Minute, Commit: "abc1234", Machine: m}
	group.add("group.insert", 6, "9000 punches/s against 1500")
	queues := partRun{When: when, Took: time.Minute, Commit: "abc1234", Machine: m}
	queues.add("queue.rate.nats", 1.2, "9000 punches/s against 7500")
	queues.add("queue.committed.nats", 0.8, "2s against 2.5s")
	queues.Figures = append(queues.Figures, figure{Key: "skipped.redis", Text: "Skipped: Redis list, because redis-server is not installed"})
	memory := partRun{When: when, Commit: "abc1234", Machine: m, Failure: "full queues: the database\nis gone"}
	morning := partRun{When: when, Commit: "def5678 with changes", Machine: m}
	morning.add("morning.capacity", 1000, "")
	morning.add("morning.whole", 1, "")
	return []*results{
		{Engine: "postgres", Version: "15.18", Parts: map[string]partRun{
			"overload": overload, "cpu": cpu, "group": group, "queues": queues, "memory": memory,
			"morning": morning, "sustained": {When: when, Commit: "abc1234", Machine: m, Figures: []figure{{Key: "sustained.rate", Value: 700}}},
		}},
		{Engine: "cockroach", Version: "v26.1.0", Parts: map[string]partRun{"group": group}}, // 6 is less than 8
	}
}

func mustWriteReport(t *testing.T, all []*results) (c Command, missed int) {
	t.Helper()
	dir := t.TempDir()
	c = Command{Out: filepath.Join(dir, "docs", "benchmarks"), Report: filepath.Join(dir, "BENCHMARKS.md")}
	for _, r := range all {
		if err := r.write(c.Out); err != nil {
			t.Fatal(err)
		}
	}
	missed, err := c.writeReport()
	if err != nil {
		t.Fatal(err)
	}
	return c, missed
}

func TestReportIsGolden(t *testing.T) {
	c, missed := mustWriteReport(t, fixed())
	if missed != 4 { // goodput at 3 times, CPU, committed punches, group commit on CockroachDB
		t.Errorf("%d figures miss their target, want 4", missed)
	}
	for golden, written := range map[string]string{
		"report.md": c.Report, "further.md": filepath.Join(c.Out, "README.md"),
		"overload.svg": filepath.Join(c.Out, "overload-postgres.svg"), "queues.svg": filepath.Join(c.Out, "queues-postgres.svg"),
	} {
		got, err := os.ReadFile(written)
		if err != nil {
			t.Fatal(err)
		}
		golden = filepath.Join("testdata", golden)
		if *update {
			if err := os.WriteFile(golden, got, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(golden)
		if err != nil {
			t.Fatal(err)
		}
		if string(got) != string(want) {
			t.Errorf("%s is not %s. If the change is meant, run the test with -update. Got:\n%s", written, golden, got)
		}
	}
}

func TestTheHeadlineClaimsOnlyTheLoadThatWasHeld(t *testing.T) {
	for part, want := range map[string]string{"sustained": "170,000", "morning": ""} {
		figures := []figure{{Key: "morning.capacity", Value: 415}, {Key: part + ".rate", Value: 290}}
		report := &reportWriter{results: []*results{{Engine: "postgres", Parts: map[string]partRun{part: {Figures: figures}}}}}
		report.headline()
		_, claim, _ := strings.Cut(report.String(), "the morning of ")
		if got, _, _ := strings.Cut(claim, " employees"); got != want {
			t.Errorf("after the part %s the headline claims %q employees, want %q", part, got, want)
		}
	}
}

func TestTheSearchFindsTheHighestLoadFromEitherSide(t *testing.T) {
	for _, start := range []float64{500, 990, 1010, 2000} {
		s := search{next: start}
		for i := 0; i < mostTrials && !s.done; i++ {
			s.record(s.next <= 1000)
		}
		if !s.done || s.held > 1000 || s.held < 900 {
			t.Errorf("from %g the search ends at %+v; want it done, with 900 to 1000 held", start, s)
		}
	}
}

func TestTheReportNamesTheCommitOfEachPart(t *testing.T) {
	report := &reportWriter{results: fixed()}
	report.origins(targets)
	for _, want := range []string{"`morning` at def5678 with changes", "`overload` at abc1234"} {
		if !strings.Contains(report.String(), want) {
			t.Errorf("the report does not say %q:%s", want, report.String())
		}
	}
}

func TestPlotsAreWellFormed(t *testing.T) {
	for _, r := range fixed() {
		for name, plot := range map[string]string{"overload": plotOverload(r), "queues": plotQueues(r)} {
			d := xml.NewDecoder(strings.NewReader(plot))
			for {
				_, err := d.Token()
				if errors.Is(err, io.EOF) {
					break
				}
				if err != nil {
					t.Fatalf("%s of %s: %v", name, r.Engine, err)
				}
			}
			if want := r.Engine == "postgres"; (plot != "") != want {
				t.Errorf("%s of %s has %d bytes, want a plot: %t", name, r.Engine, len(plot), want)
			}
		}
	}
}

func TestNotesStayInANewReport(t *testing.T) {
	c, _ := mustWriteReport(t, fixed())
	text, err := os.ReadFile(c.Report)
	if err != nil {
		t.Fatal(err)
	}
	const empty = noCause
	const mine = "The profile shows TLS.\n  It takes half of the time."
	if !strings.Contains(string(text), empty) {
		t.Fatalf("the report has no place for a note:\n%s", text)
	}
	with := strings.Replace(string(text), empty, mine, 1)
	with = strings.Replace(with, "\n## ", "<!-- note method -->\nOne core.\n<!-- end of note -->\n\n## ", 1)
	if err := os.WriteFile(c.Report, []byte(with), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := c.writeReport(); err != nil {
		t.Fatal(err)
	}
	again, err := os.ReadFile(c.Report)
	if err != nil {
		t.Fatal(err)
	}
	if string(again) != with {
		t.Errorf("the new report lost the note or changed:\n%s", again)
	}
}

func TestEveryTargetBelongsToAPart(t *testing.T) {
	known := make(map[string]bool)
	for _, p := range parts {
		known[p.name] = true
	}
	keys := make(map[string]bool)
	for _, target := range targets {
		if !known[target.part] {
			t.Errorf("target %s: there is no part %q", target.key, target.part)
		}
		if keys[target.key] {
			t.Errorf("target %s stands twice in the table", target.key)
		}
		keys[target.key] = true
	}
}

func TestMet(t *testing.T) {
	least := target{direction: atLeast, bound: 4, cockroach: 8, format: asRatio}
	most := target{direction: atMost, bound: 1, format: asRatio}
	for _, c := range []struct {
		target target
		engine string
		value  float64
		want   bool
	}{
		{least, "postgres", 4, true}, {least, "postgres", 3.99, false}, {least, "cockroach", 7.9, false}, {least, "cockroach", 8, true},
		{most, "postgres", 1, true}, {most, "postgres", 1.01, false}, {target{}, "postgres", 1e9, true},
	} {
		if got := c.target.met(c.engine, c.value); got != c.want {
			t.Errorf("target %+v on %s with %g: met %t, want %t", c.target, c.engine, c.value, got, c.want)
		}
	}
}

func TestUnknownPartIsAnError(t *testing.T) {
	c := Command{Parts: []string{"overflow"}}
	if _, err := c.chosen(); err == nil || !strings.Contains(err.Error(), "overflow") {
		t.Errorf("error %v, want one that names the part", err)
	}
}
