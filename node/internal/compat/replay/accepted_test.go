package replay

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// The accepted differences are read from the page that tells users about them, so that the two cannot disagree.
const compatibilityPage = "../../../../docs/reference/compatibility.md"

// difference is one finding of the comparison, or a pair of patterns for the findings that a row of the table accepts.
type difference struct {
	step, text string
	place      string // of the step in the script
}

func (p program) parseAccepted(page string) (rows []difference, err error) {
	_, table, found := strings.Cut(page, p.table+"\n|---|---|---|\n")
	if !found {
		return nil, fmt.Errorf("found no table with the header %q", p.table)
	}
	for line := range strings.Lines(table) {
		line = strings.TrimSpace(line)
		if line == "" {
			break
		}
		cells := strings.Split(strings.TrimSuffix(strings.TrimPrefix(line, "|"), "|"), "|")
		for i := range cells {
			cells[i] = strings.Trim(cells[i], " `")
		}
		if len(cells) != 3 || slices.Contains(cells, "") {
			return nil, fmt.Errorf("the row %q must have a step, a difference and a reason", line)
		}
		rows = append(rows, difference{step: cells[0], text: cells[1]})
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
			complaints = append(complaints, fmt.Sprintf("compatibility.md accepts `%s` in `%s`, which does not occur: remove the row", row.text, row.step))
		}
	}
	return complaints
}

func (p program) mustAccepted(t *testing.T) []difference {
	t.Helper()
	rows, err := p.parseAccepted(mustRead(t, compatibilityPage))
	if err != nil {
		t.Fatalf("%s: %v", compatibilityPage, err)
	}
	return rows
}

// This check needs no release, so a broken table or a renamed step shows before `make compat` runs.
func TestAcceptedDifferencesNameSteps(t *testing.T) {
	for _, p := range []program{everyRoute, importsOf04} {
		steps := readScript(t, p.script)
		for _, row := range p.mustAccepted(t) {
			if !slices.ContainsFunc(steps, func(s *step) bool { return matches(row.step, s.name()) }) {
				t.Errorf("compatibility.md accepts a difference in `%s`, but %s has no such step", row.step, p.script)
			}
		}
	}
}

func TestOnlyListedDifferencesAreAccepted(t *testing.T) {
	found := []difference{{step: "Staff: mia POST /v1/roster/employees < staff.csv", text: "status was 400 and is 200"}}
	const row = "| `Staff: *` | `status was 400 and is 200` | The file is accepted again. |\n"
	for rows, want := range map[string]string{
		row:                         "",
		row + "\n| another table |": "",
		"":                          "differs from the release",
		"| `Leave: *` | `status was 400 and is 200` | Another step. |\n":    "differs from the release",
		"| `Staff: *` | `status was 400 and is 20` | Only a part. |\n":      "differs from the release",
		row + "| `Staff: *` | `body.read was *` | It is counted again. |\n": "does not occur",
		"| `Staff: *` | `status was 400 and is 200` | |\n":                  "must have a step, a difference and a reason",
		"| `Staff: *` | `status was 400 and is 200` |\n":                    "must have a step, a difference and a reason",
	} {
		accepted, err := everyRoute.parseAccepted(everyRoute.table + "\n|---|---|---|\n" + rows)
		got := strings.Join(slices.Concat(unlisted(found, accepted), unused(found, accepted)), "; ")
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("with the rows %q: got %q, want %q", rows, got, want)
		}
	}
	if _, err := everyRoute.parseAccepted("# Compatibility\n"); err == nil {
		t.Error("a page without the table was accepted, want an error")
	}
}
