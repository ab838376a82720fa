package compat

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// Operators may still have the alert rules of the last release, and read the newest runbook.
func TestReleasedAlertsFindTheirSections(t *testing.T) {
	release := tree{src: filepath.Join(lastRelease(t), "src")}
	headings := strings.ToLower(mustRead(t, filepath.Join(moduleRoot(t), "RUNBOOK.md")))
	rules := mustRead(t, release.find(t, "./tracing/*/alerts.yaml")[0])
	links := regexp.MustCompile(`RUNBOOK\.md#([a-z-]+)`).FindAllStringSubmatch(rules, -1)
	if len(links) == 0 {
		t.Fatalf("no alert in %s links to the runbook", release.src)
	}
	for _, link := range links {
		if !strings.Contains(headings, "# "+strings.ReplaceAll(link[1], "-", " ")+"\n") {
			t.Errorf("an alert of the last release links to %s, which is gone", link[0])
		}
	}
}
