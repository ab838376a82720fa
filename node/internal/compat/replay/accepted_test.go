package replay

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// difference is one finding of the comparison, or a pair of patterns for the findings that a line of accepted.txt accepts.
type difference struct {
	step, text string
	place      string // of the step in the script
}

func parseAccepted(file string) (rows []difference, err error) {
	hasReason := false
	for line := range strings.Lines(file) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			hasReason = line != ""
			continue
		}
		step, text, _ := strings.Cut(line, " => ")
		if text == "" || !hasReason {
			return nil, fmt.Errorf("the line %q must have a step, a difference and a reason", line)
		}
		rows = append(rows, difference{step: step, text: text})
	}
	return rows, nil
}

func accepts(row, d difference) bool {
	return matches(row.step, d.step) && matches(row.text, d.text)
}

// unlisted returns a complaint for each difference that no row accepts.
func unlisted(found, accepted []difference) (complaints []string) {
	for _, d := range found {
		if !slices.ContainsFunc(accepted, func(row difference) bool { return accepts(row, d) }) {
			complaints = append(complaints, fmt.Sprintf("%s: `%s` differs from the release: `%s`", d.place, d.step, d.text))
		}
	}
	return complaints
}

// unused returns a complaint for each row that accepts no difference.
func unused(found, accepted []difference) (complaints []string) {
	for _, row := range accepted {
		if !slices.ContainsFunc(found, func(d difference) bool { return accepts(row, d) }) {
			complaints = append(complaints, fmt.Sprintf("accepted.txt has `%s` in `%s`, which does not occur: remove the line", row.text, row.step))
		}
	}
	return complaints
}

func mustAccepted(t *testing.T) []difference {
	t.Helper()
	rows, err := parseAccepted(mustRead(t, acceptedFile))
	if err != nil {
		t.Fatalf("%s: %v", acceptedFile, err)
	}
	return rows
}

// This check needs no release, so a broken line or a renamed step shows before `make compat` runs.
func TestAcceptedDifferencesNameSteps(t *testing.T) {
	steps := readScript(t, scriptFiles)
	for _, row := range mustAccepted(t) {
		if !slices.ContainsFunc(steps, func(s *step) bool { return matches(row.step, s.name()) }) {
			t.Errorf("%s accepts a difference in `%s`, but %s has no such step", acceptedFile, row.step, scriptFiles)
		}
	}
}

func TestOnlyListedDifferencesAreAccepted(t *testing.T) {
	found := []difference{{step: "Staff: mia POST /v1/roster/employees < staff.csv", text: "status was 400 and is 200"}}
	const row = "# The file is accepted again.\nStaff: * => status was 400 and is 200\n"
	for rows, want := range map[string]string{
		row: "",
		"":  "differs from the release",
		"# Another step.\nLeave: * => status was 400 and is 200\n":    "differs from the release",
		"# Only a part.\nStaff: * => status was 400 and is 20\n":      "differs from the release",
		row + "# It is counted again.\nStaff: * => body.read was *\n": "does not occur",
		"Staff: * => status was 400 and is 200\n":                     "must have a step, a difference and a reason",
		"# No difference.\nStaff: *\n":                                "must have a step, a difference and a reason",
	} {
		accepted, err := parseAccepted(rows)
		got := strings.Join(slices.Concat(unlisted(found, accepted), unused(found, accepted)), "; ")
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("with the rows %q: got %q, want %q", rows, got, want)
		}
	}
}
