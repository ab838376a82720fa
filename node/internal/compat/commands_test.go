package compat

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	listedCommand  = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*(?: [a-z][a-z-]*)*)`)
	listedFlag     = regexp.MustCompile(`(?m)^  (?:-\w, |    )?(--(?:\[no-\])?[a-z0-9-]+)`)
	listedVariable = regexp.MustCompile(`(\$PUNCHCLOCK_\w+)`)
)

// call runs a command line such as "punchclock node --help".
func (tr tree) call(t *testing.T, line string) (output string, ok bool) {
	words := strings.Fields(line)
	cmd := exec.CommandContext(t.Context(), filepath.Join(tr.bin, words[0]), words[1:]...)
	// The process ends at once, so collecting its garbage on several threads would only cost a third more time.
	cmd.Env = []string{"HOME=" + t.TempDir(), "GOGC=off", "GOMAXPROCS=1"}
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

// readHelp returns the help of each command, by a name such as "punchclock region add".
func (tr tree) readHelp(t *testing.T) map[string]string {
	pages := make(map[string]string)
	var visit func(program, command string)
	visit = func(program, command string) {
		if pages[command] != "" {
			return
		}
		page, ok := tr.call(t, command+" --help")
		if !ok {
			t.Fatalf("%s: %s --help: %s", tr.name, command, page)
		}
		pages[command] = page
		for _, m := range listedCommand.FindAllStringSubmatch(page, -1) {
			visit(program, program+" "+m[1])
		}
	}
	programs, _ := os.ReadDir(tr.bin) // a failure shows below
	for _, p := range programs {
		visit(p.Name(), p.Name())
	}
	for _, hidden := range []string{"punchclock manual", "punchclock completion"} { // the packages' files call them
		if page, ok := tr.call(t, hidden+" --help"); ok {
			pages[hidden] = page
		}
	}
	if len(pages) < 20 {
		t.Fatalf("%s has %d commands", tr.name, len(pages))
	}
	return pages
}

// dropped returns what a pattern finds in one help page and not in the other.
func dropped(pattern *regexp.Regexp, old, current string) (names []string) {
	now := pattern.FindAllStringSubmatch(current, -1)
	for _, m := range pattern.FindAllStringSubmatch(old, -1) {
		if !slices.ContainsFunc(now, func(n []string) bool { return n[1] == m[1] }) {
			names = append(names, m[1])
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(names)))
}

// compareCommands also covers settings files, whose keys are the names of the flags.
func compareCommands(old, current tree) (findings []string) {
	for command, page := range old.help {
		now, ok := current.help[command]
		if !ok {
			findings = append(findings, fmt.Sprintf("command `%s` is gone", command))
			continue
		}
		for _, name := range slices.Concat(dropped(listedFlag, page, now), dropped(listedVariable, page, now)) {
			findings = append(findings, fmt.Sprintf("`%s` lost %s", command, name))
		}
	}
	return findings
}
