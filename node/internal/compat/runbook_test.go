package compat

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Operators keep the alert rules that they have once installed, and read the newest runbook.
func TestReleasedAlertsFindTheirSections(t *testing.T) {
	runbook, err := os.ReadFile("../../../RUNBOOK.md")
	if err != nil {
		t.Fatal(err)
	}
	headings := strings.ToLower(string(runbook))
	for _, release := range releases(t) {
		files, err := filepath.Glob(release + "/src/tracing/*/rules/alerts.yaml") // the folder had another name in 0.1
		if len(files) != 1 {
			t.Fatalf("%s has the alert rules %v, want one file (%v)", release, files, err)
		}
		rules, err := os.ReadFile(files[0])
		links := regexp.MustCompile(`RUNBOOK\.md#([a-z-]+)`).FindAllStringSubmatch(string(rules), -1)
		if len(links) == 0 {
			t.Fatalf("no alert of %s links to the runbook (%v)", release, err)
		}
		for _, link := range links {
			if !strings.Contains(headings, "# "+strings.ReplaceAll(link[1], "-", " ")+"\n") {
				t.Errorf("an alert of %s links to %s, which is gone", release, link[0])
			}
		}
	}
}
