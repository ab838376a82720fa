package bench

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

const (
	// peakShare of all employees come in each second of the busiest minute: three times the mean of half an hour.
	peakShare = 0.0017
	// headroom is the capacity divided by the load at the peak, as `punchclock forecast` assumes it.
	headroom = 2
	// nodeCores is the size of the node that `punchclock forecast` assumes.
	nodeCores = 2
)

// sizing holds the CPU times of a visit with a month of history, in seconds, from which all advice on capacity follows.
type sizing struct {
	processor      string
	node, database float64 // with TLS at the node
	behindBalancer float64 // in the node
	rsa            float64 // what an RSA certificate adds
}

// sizingOf reports false unless all figures of a sizing are measured, and none is void.
func sizingOf(r *results) (sizing, bool) {
	complete := true
	value := func(part, key string) float64 {
		f := r.figure(part, key)
		if f == nil || f.Void != "" {
			complete = false
			return 0
		}
		return f.Value
	}
	s := sizing{
		processor: r.Parts["tls"].Machine.Processor, node: value("tls", "tls.node"), database: value("tls", "tls.database"),
		behindBalancer: value("history", "history.node"), rsa: value("tls", "tls.rsa"),
	}
	return s, complete
}

// employeesPerCore is how many employees one core carries through their peak, with its share of the database and the headroom.
// It keeps two digits, because the CPU time is not more exact.
func (s sizing) employeesPerCore() int {
	exact := 1 / ((s.node + s.database) * peakShare * headroom)
	unit := math.Pow(10, math.Floor(math.Log10(exact))-1)
	return int(math.Floor(exact/unit) * unit)
}

// nodeRate is the rate with which `punchclock forecast` gives each core employeesPerCore.
func (s sizing) nodeRate() int {
	return int(float64(nodeCores*s.employeesPerCore()) * peakShare * headroom)
}

func withCommas(n int) string { return message.NewPrinter(language.English).Sprint(n) }

// passage is text in another page that follows from the results. The page marks its place with
// <!-- generated: NAME --> and <!-- end of generated text -->.
type passage struct {
	file, name string // the file is relative to the report's folder
	text       func(sizing) string
}

const capacityPage = "docs/operations/capacity.md"

var passages = []passage{
	{"README.md", "benchmarks", sizing.summary},
	{capacityPage, "cores", sizing.cores},
	{capacityPage, "rsa", sizing.certificates},
	{capacityPage, "node rate", sizing.forecast},
}

const notSized = "The CPU time of a visit is not measured. `make bench` writes this text."

func (s sizing) summary() string {
	return fmt.Sprintf("- **Plan one core for %s employees,** if all of them clock in within half an hour. A node and PostgreSQL need %s\n"+
		"  of CPU time (%s) for one employee who opens the page and clocks in, with TLS and a month of history. In a minute\n"+
		"  with three times the average rate, half of the core stays free.",
		withCommas(s.employeesPerCore()), asShort(s.node+s.database), s.processor)
}

func (s sizing) cores() string {
	row := func(title string, cpu float64) string {
		million := 1e6 * peakShare * headroom * cpu
		return fmt.Sprintf("| %s | %s | %.1f | %s |", title, asShort(cpu), million, withCommas(int(math.Ceil(100*million))))
	}
	return strings.Join([]string{
		fmt.Sprintf("**One core carries %s employees,** if the nodes terminate TLS and the database's cores are counted too. The CPU times",
			withCommas(s.employeesPerCore())),
		fmt.Sprintf("are those of the processor %s.", s.processor),
		"",
		"| Cores | CPU time of a visit | 1 million employees | 100 million |",
		"|---|---:|---:|---:|",
		row("nodes that terminate TLS", s.node),
		row("nodes behind a load balancer that terminates TLS", s.behindBalancer),
		row("database, without replication", s.database),
	}, "\n")
}

func (s sizing) certificates() string {
	return fmt.Sprintf("An RSA-2048 key adds %s to each visit, so nodes that terminate TLS need %.0f%% more cores.", asShort(s.rsa), 100*s.rsa/s.node)
}

func (s sizing) forecast() string {
	return fmt.Sprintf("With `--node-rate=%d`, a node of %d cores carries %s employees, as in the [calculated sizes](#calculated-sizes).",
		s.nodeRate(), nodeCores, withCommas(nodeCores*s.employeesPerCore()))
}

// writeSizing brings the passages up to date. It leaves out the files that do not exist beside the report,
// so that a run with another --report changes nothing in the source.
func (c *Command) writeSizing(r *results) (err error) {
	s, measured := sizingOf(r)
	for _, p := range passages {
		text := notSized
		if measured {
			text = p.text(s)
		}
		err = errors.Join(err, c.rewrite(p.file, func(page string) (string, error) { return p.replace(page, text) }))
	}
	return err
}

func (p passage) replace(page, text string) (string, error) {
	const end = "<!-- end of generated text -->"
	begin := "<!-- generated: " + p.name + " -->"
	place := regexp.MustCompile("(?s)" + begin + ".*?" + end)
	if !place.MatchString(page) {
		return "", fmt.Errorf("%s has no place for its figures: add %s and %s", p.file, begin, end)
	}
	return place.ReplaceAllLiteralString(page, begin+"\n"+text+"\n"+end), nil
}

func (c *Command) rewrite(name string, edit func(string) (string, error)) error {
	file := filepath.Join(filepath.Dir(c.Report), name)
	old, err := os.ReadFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	text, err := edit(string(old))
	if err != nil {
		return err
	}
	return atomicfile.Write(file, []byte(text), 0o644)
}
