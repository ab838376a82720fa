package monitoring_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/tracing/monitoring"
)

//go:generate go test -run TheRunbookSays . -write

var write = flag.Bool("write", false, "write the alerts' meanings into the runbook instead of comparing them")

// The pager and the runbook must not disagree, so the first paragraph of each alert's section is generated from its rules.
func TestTheRunbookSaysWhatTheRulesSay(t *testing.T) {
	const file = "../../RUNBOOK.md"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	byAlert := make(map[string][]monitoring.Rule)
	for _, r := range mustRules(t) {
		if r.Alert != "" {
			byAlert[r.Alert] = append(byAlert[r.Alert], r)
		}
	}
	for alert, rules := range byAlert {
		opening := regexp.MustCompile(`(?m)^### ` + alert + `\n\n(.+\n)+`)
		want := fmt.Sprintf("### %s\n\n**%s.** %s\n", alert, urgency(rules), meaning(t, rules))
		if *write {
			text = opening.ReplaceAllLiteral(text, []byte(want))
		}
		if got := string(opening.Find(text)); got != want {
			t.Errorf("RUNBOOK.md has\n%s\nbut alerts.yaml gives\n%s\nRun make generate.", got, want)
		}
	}
	if *write {
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func urgency(rules []monitoring.Rule) string {
	has := func(severity string) bool {
		return slices.ContainsFunc(rules, func(r monitoring.Rule) bool { return r.Labels["severity"] == severity })
	}
	switch {
	case has("ticket") && has("page"):
		return "Ticket, then page"
	case has("page"):
		return "Page"
	case has("ticket"):
		return "Ticket"
	}
	return "Heartbeat"
}

// meaning returns the description that all rules of an alert share.
func meaning(t *testing.T, rules []monitoring.Rule) string {
	t.Helper()
	first := rules[0].Annotations["description"]
	for _, r := range rules {
		if text := r.Annotations["description"]; text != first || strings.Contains(text, "{{") {
			t.Errorf("the rules of %s need one description without templates; put labels and values into the summary", r.Alert)
		}
	}
	return first
}

func TestTheFirstDayNamesEveryPage(t *testing.T) {
	text, err := os.ReadFile("../../docs/operations/first-day.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range mustRules(t) {
		if r.Labels["severity"] == "page" && !strings.Contains(string(text), "["+r.Alert+"]") {
			t.Errorf("%s can wake an operator, so docs/operations/first-day.md must link to its section", r.Alert)
		}
	}
}
