package certify

import (
	"context"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/store/statements"
)

// report is the result of a certification. It has no password, and its only data is what the certification has made up,
// so that an operator can paste it into a bug report.
type report struct {
	progress io.Writer

	release, server string
	regions         []string
	leftOut         []string // the regions that were too far away
	steps           []stepResult
	interrupted     bool
	notes           []string
	// statements counts the recorded statements that nodes send to this engine, and unexecuted lists those that no node sent.
	statements int
	unexecuted []string
}

type stepResult struct {
	name     string
	took     time.Duration
	err      error
	refusals []refusal
}

func (s stepResult) failed() bool { return s.err != nil || len(s.refusals) > 0 }

func (r *report) failed() bool {
	return r.interrupted || slices.ContainsFunc(r.steps, stepResult.failed)
}

func (r *report) say(format string, args ...any) {
	fmt.Fprintf(r.progress, "certify: "+format+"\n", args...)
}

// releaseOf returns the first line of `punchclock version`.
func releaseOf(ctx context.Context, binary string) string {
	output, err := exec.CommandContext(ctx, binary, "version").Output()
	if err != nil {
		return "unknown: " + err.Error()
	}
	line, _, _ := strings.Cut(string(output), "\n")
	return strings.Join(strings.Fields(line), " ")
}

func (r *report) countExecuted(cockroach bool, sent map[string]bool) {
	executed := make(map[string]bool)
	for sql, byNode := range sent {
		if byNode {
			executed[statements.Listed(sql)] = true
		}
	}
	for _, s := range statements.For(cockroach) {
		if !s.Node {
			continue
		}
		r.statements++
		if !executed[s.SQL] {
			r.unexecuted = append(r.unexecuted, s.SQL)
		}
	}
}

// executedPercent rounds down.
func (r *report) executedPercent() int {
	return 100 * (r.statements - len(r.unexecuted)) / r.statements
}

func (r *report) write(out io.Writer, withUnexecuted bool) {
	verdict := "PASSED"
	switch {
	case r.interrupted:
		verdict = "INTERRUPTED"
	case r.failed():
		verdict = "FAILED"
	case len(r.leftOut) > 0:
		verdict += ", but WITHOUT " + strings.Join(r.leftOut, " and ")
	}
	fmt.Fprintf(out, "Certification %s\n\nRelease:   %s\n", verdict, r.release)
	if r.server != "" {
		fmt.Fprintf(out, "Database:  %s\nRegions:   %s\n", r.server, strings.Join(r.regions, ", "))
	}
	fmt.Fprintln(out)
	for _, s := range r.steps {
		s.write(out)
	}
	fmt.Fprintln(out)
	if r.statements > 0 {
		fmt.Fprintf(out, "The nodes executed %d of the %d recorded statements that nodes send to this engine (%d%%).\n",
			r.statements-len(r.unexecuted), r.statements, r.executedPercent())
	}
	for _, note := range r.notes {
		fmt.Fprintln(out, note)
	}
	if withUnexecuted {
		fmt.Fprintf(out, "\nNot executed:\n%s\n", indent(strings.Join(r.unexecuted, "\n")))
	}
}

// mostLines bounds the description of a failure, because one broken statement can fail hundreds of requests.
const mostLines = 25

func (s stepResult) write(out io.Writer) {
	verdict := "ok"
	if s.failed() {
		verdict = "FAILED"
	}
	fmt.Fprintf(out, "%-6s %5.0f s  %s\n", verdict, s.took.Seconds(), s.name)
	for _, r := range s.refusals {
		reply := slices.DeleteFunc([]string{r.err.Error(), r.err.Detail, r.err.Hint}, func(part string) bool { return part == "" })
		text := "The server refused this statement:\n" + indent(statements.OneLine(r.sql)) + "\nIts error:\n" + indent(strings.Join(reply, "\n"))
		fmt.Fprintln(out, indent(text))
	}
	if s.err == nil {
		return
	}
	lines := strings.Split(s.err.Error(), "\n")
	if len(lines) > mostLines {
		lines = append(lines[:mostLines], fmt.Sprintf("(and %d more lines)", len(lines)-mostLines))
	}
	fmt.Fprintln(out, indent(strings.Join(lines, "\n")))
}

func indent(text string) string { return "    " + strings.ReplaceAll(text, "\n", "\n    ") }
