package bench

import (
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
	"github.com/punchclock/punchclock/node/lab/cluster"
)

//go:embed further.md
var furtherIntroduction string

// engineNames are the columns of the report.
var engineNames = []struct{ id, name string }{{cluster.Postgres, "PostgreSQL"}, {cluster.Cockroach, "CockroachDB"}}

// writeReport writes the report, the further figures and the sizing from the results of all engines. The pages have only
// figures. The targets go to out and into the results, and writeReport returns how many figures miss theirs.
func (c *Command) writeReport(out io.Writer) (missed int, err error) {
	var all []*results
	for _, e := range engineNames {
		r, err := readResults(c.Out, e.id)
		if err != nil {
			return 0, err
		}
		if len(r.Parts) == 0 {
			continue
		}
		r.judge()
		if err := r.write(c.Out); err != nil {
			return 0, err
		}
		missed += r.printTargets(out)
		all = append(all, r)
	}
	if len(all) == 0 {
		return 0, fmt.Errorf("--out: %s holds no results", c.Out)
	}
	main := &reportWriter{results: all}
	main.headline()
	more := &reportWriter{results: all}
	more.WriteString(furtherIntroduction)
	err = errors.Join(main.finish(c.Report, headlines), more.finish(filepath.Join(c.Out, "README.md"), further), c.writeSizing(all[0]))
	return missed, err
}

// methodNote marks the text of the report that a person wrote. It stays when the report is written again.
var methodNote = regexp.MustCompile(`(?s)<!-- note method -->.*?<!-- end of note -->`)

type reportWriter struct {
	strings.Builder
	results []*results
}

func (w *reportWriter) line(format string, args ...any) {
	_, _ = fmt.Fprintf(&w.Builder, format+"\n", args...) // a Builder never fails
}

// finish adds the results of these sections and replaces the file, whose method it keeps.
func (w *reportWriter) finish(file string, sections []section) error {
	old, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	for _, s := range sections {
		w.line("\n## %s", s.heading)
		w.table(s.rows)
	}
	w.origins(rowsOf(sections))
	if method := methodNote.Find(old); method != nil {
		w.line("\n%s", method)
	}
	return atomicfile.Write(file, []byte(w.String()), 0o644)
}

func nameOf(engine string) string {
	for _, e := range engineNames {
		if e.id == engine {
			return e.name
		}
	}
	return engine
}

func (w *reportWriter) headline() {
	w.line("# Benchmarks")
	s, measured := sizingOf(w.results[0])
	if !measured {
		return
	}
	w.line("\n**One core carries the morning of %s employees.** A visit takes %s of CPU time in the node and PostgreSQL together,\n"+
		"with TLS and a month of history. [The sizing](%s#calculated-sizes) derives the employees from that time.",
		withCommas(s.employeesPerCore()), asShort(s.node+s.database), capacityPage)
}

// table leaves out the column of an engine without any of its parts.
func (w *reportWriter) table(rows []target) {
	w.line("")
	head := []string{"Measurement"}
	engines := slices.DeleteFunc(slices.Clone(w.results), func(r *results) bool {
		measured := slices.ContainsFunc(rows, func(t target) bool { return t.cell(r) != notMeasured })
		return r != w.results[0] && !measured
	})
	for _, r := range engines {
		head = append(head, nameOf(r.Engine))
	}
	w.line("| %s |", strings.Join(head, " | "))
	w.line("|%s", strings.Repeat("---|", len(head)))
	for i := range rows {
		t := &rows[i]
		cells := []string{t.title}
		for _, r := range engines {
			cells = append(cells, t.cell(r))
		}
		w.line("| %s |", strings.Join(cells, " | "))
	}
}

const notMeasured = "not measured"

func (t *target) cell(r *results) string {
	switch f := r.figure(t.part, t.key); {
	case f == nil && r.Parts[t.part].Failure != "":
		return "the part failed"
	case f == nil:
		return notMeasured
	case f.Void != "":
		return f.spread(t.format) + ", **void**"
	default:
		return f.spread(t.format)
	}
}

// origins says when and on what the parts of a page were measured. A part can be measured again alone, so they may differ.
func (w *reportWriter) origins(rows []target) {
	var settings []string
	partsIn := make(map[string][]string)
	for _, r := range w.results {
		for i := range rows {
			run, measured := r.Parts[rows[i].part]
			if !measured {
				continue
			}
			m := &run.Machine
			setting := fmt.Sprintf("on %s with %s %s and %s, on %d cores of %s", run.When.Format(time.DateOnly),
				nameOf(r.Engine), r.Version, m.Go, m.Cores, m.Processor)
			if !slices.Contains(settings, setting) {
				settings = append(settings, setting)
			}
			if name := "`" + rows[i].part + "`"; !slices.Contains(partsIn[setting], name) {
				partsIn[setting] = append(partsIn[setting], name)
			}
		}
	}

	for _, setting := range settings {
		if len(settings) == 1 {
			w.line("\nMeasured %s.", setting)
		} else {
			w.line("\nMeasured %s: %s.", setting, strings.Join(partsIn[setting], ", "))
		}
	}
}
