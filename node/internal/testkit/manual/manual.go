// Package manual keeps the lists in the documentation equal to the code. The package that owns a list builds it in a test,
// so that it need not export anything for that. This package does not render pages.
package manual

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/table"
)

var write = flag.Bool("write", false, "write the generated lists of the documentation instead of comparing them")

// Section compares the generated part of a page with the given text, or replaces that part under `make generate`. The part
// lies between two comments, of which the first gives its name.
func Section(t *testing.T, page, name, text string) {
	t.Helper()
	content, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	start := "<!-- generated: " + name + " -->\n"
	const end = "<!-- end of generated text -->\n"
	before, rest, _ := strings.Cut(string(content), start)
	old, after, found := strings.Cut(rest, end)
	switch {
	case !found:
		t.Errorf("%s needs the line %q, and after it the line %q", page, start, end)
	case old == text:
	case !*write:
		t.Errorf("the list %q in %s differs from what the code gives. Run make generate.", name, page)
	default:
		if err := os.WriteFile(page, []byte(before+start+text+end+after), 0o600); err != nil { //nolint:gosec // a test names the page
			t.Fatal(err)
		}
	}
}

// Headers returns a table of the headers by which an import recognises its columns.
func Headers(columns []table.Column) string {
	list := func(headers []string) string {
		return strings.Join(strings.Fields(strings.ToLower(strings.Join(headers, ", "))), " ")
	}
	var text strings.Builder
	text.WriteString("| Column | Other headers | Vague headers |\n|---|---|---|\n")
	for _, c := range columns {
		fmt.Fprintf(&text, "| `%s` | %s | %s |\n", c.Name, list(c.Words), list(c.Fallback))
	}
	return text.String()
}
