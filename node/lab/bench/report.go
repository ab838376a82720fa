package bench

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/google/renameio/v2"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

//go:embed further.md
var furtherIntroduction string

// engineNames are the columns of the report.
var engineNames = []struct{ id, name string }{{cluster.Postgres, "PostgreSQL"}, {cluster.Cockroach, "CockroachDB"}}

// writeReport writes the report, the further figures and the sizing from the results of all engines. It returns how many
// figures miss.
func (c *Command) writeReport() (missed int, err error) {
	var all []*results
	for _, e := range engineNames {
		r, err := readResults(c.Out, e.id)
		if err != nil {
			return 0, err
		}
		if len(r.Parts) > 0 {
			all = append(all, r)
		}
	}
	if len(all) == 0 {
		return 0, fmt.Errorf("--out: %s holds no results", c.Out)
	}
	main := &reportWriter{results: all}
	main.headline()
	more := &reportWriter{results: all}
	more.WriteString(furtherIntroduction)
	err = errors.Join(main.finish(c.Report, headlines), more.finish(filepath.Join(c.Out, "README.md"), further), c.writeSizing(all[0]))
	return main.missed + more.missed, err
}

// note marks text in the report that a person wrote. It stays when the report is written again.
var note = regexp.MustCompile(`(?s)<!-- note (\S+) -->(.*?)<!-- end of note -->`)

func readNotes(report string) map[string]string {
	notes := make(map[string]string)
	for _, m := range note.FindAllStringSubmatch(report, -1) {
		notes[m[1]] = strings.TrimSpace(m[2])
	}
	return notes
}

type reportWriter struct {
	strings.Builder
	results []*results
	notes   map[string]string
	missed  int
}

func (w *reportWriter) line(format string, args ...any) {
	_, _ = fmt.Fprintf(&w.Builder, format+"\n", args...) // a Builder never fails
}

// finish adds the results of these sections and replaces the file, whose notes it keeps.
func (w *reportWriter) finish(file string, sections []section) error {
	old, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	w.notes = readNotes(string(old))
	for _, s := range sections {
		w.line("\n## %s", s.heading)
		w.table(s.rows)
	}
	w.origins(rowsOf(sections))
	w.misses(rowsOf(sections))
	if method := w.notes["method"]; method != "" {
		w.line("\n<!-- note method -->\n%s\n<!-- end of note -->", method)
	}
	return renameio.WriteFile(file, []byte(w.String()), 0o644)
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

// table leaves out the column of targets if its first row has none, and the column of an engine without any of its parts.
func (w *reportWriter) table(rows []target) {
	w.line("")
	bounded := rows[0].direction != stated
	head := []string{"Measurement"}
	if bounded {
		head = append(head, "Target")
	}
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
		if bounded {
			cells = append(cells, t.want())
		}
		for _, r := range engines {
			cells = append(cells, t.cell(r))
		}
		w.line("| %s |", strings.Join(cells, " | "))
	}
}

const notMeasured = "not measured"

func (t *target) cell(r *results) string {
	value, measured := r.value(t.part, t.key)
	switch f := r.figure(t.part, t.key); {
	case measured && f.Void != "":
		return f.spread(t.format) + ", **void**"
	case !measured && r.Parts[t.part].Failure != "":
		return "the part failed"
	case !measured:
		return notMeasured
	case t.met(value):
		return f.spread(t.format)
	default:
		return f.spread(t.format) + ", **missed**"
	}
}

// origins says when, on what and at which commit the parts of a page were measured. A part can be measured again alone, so
// they may differ.
func (w *reportWriter) origins(rows []target) {
	var settings []string
	partsIn := make(map[string][]string)
	for _, r := range w.results {
		for i := range rows {
			name := rows[i].part
			run, measured := r.Parts[name]
			if !measured {
				continue
			}
			m := &run.Machine
			setting := fmt.Sprintf("Measured on %s with %s %s and %s, on %d cores of %s", run.When.Format(time.DateOnly),
				nameOf(r.Engine), r.Version, m.Go, m.Cores, m.Processor)
			if !slices.Contains(settings, setting) {
				settings = append(settings, setting)
			}
			origin := fmt.Sprintf("`%s` at %s", name, run.Commit)
			if !slices.Contains(partsIn[setting], origin) {
				partsIn[setting] = append(partsIn[setting], origin)
			}
		}
	}

	for _, setting := range settings {
		w.line("\n%s:\n%s.", setting, strings.Join(partsIn[setting], ", "))
	}
}

// misses gives each missed target a line, whose cause a person fills in.
func (w *reportWriter) misses(rows []target) {
	for _, r := range w.results {
		for i := range rows {
			t := &rows[i]
			if value, measured := r.value(t.part, t.key); !measured || t.met(value) {
				continue
			}
			if w.missed == 0 {
				w.line("\n## Missed targets\n")
			}
			w.missed++
			id := r.Engine + ":" + t.key
			title := strings.ToUpper(t.title[:1]) + t.title[1:]
			if len(w.results) > 1 {
				title += ", on " + nameOf(r.Engine)
			}
			w.line("- **%s.** <!-- note %s -->\n  %s <!-- end of note -->", title, id, cmp.Or(w.notes[id], noCause))
		}
	}
}

const noCause = "The cause is not recorded."
