package usertext

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/punch"
)

func TestEachCheckAcceptsItsKindOfText(t *testing.T) {
	checks := map[string]func(string, string, int) error{"line": CheckLine, "label": CheckLabel, "name": CheckName, "paragraph": CheckParagraph}
	for value, accepting := range map[string][]string{
		"abcde":    {"line", "label", "name", "paragraph"},
		"a\u200cb": {"line", "label", "name", "paragraph"},
		"":         {"line", "label", "paragraph"},
		" ":        {"line", "label", "paragraph"},
		"äöüäö":    {"label", "name"},
		"a\r\n\tb": {"paragraph"},
		"abcdef":   nil,
		"a\x00b":   nil,
		"a\u009bb": nil,
		"a\x9bb":   nil,
	} {
		for name, check := range checks {
			err := check("team", value, 5)
			want := slices.Contains(accepting, name)
			if want != (err == nil) || (err != nil && (punch.CodeOf(err) != punch.Invalid || punch.AsError(err).Field != "team")) {
				t.Errorf("%q as a %s: got %v, want accepted = %t", value, name, err, want)
			}
		}
	}
}

func FuzzEscapedTextIsALine(f *testing.F) {
	f.Add("a\x00\n\x7f\\\u009b\xff é")
	f.Fuzz(func(t *testing.T, s string) {
		if got := Line(s); !IsLine(got) || (IsLine(s) && got != s) {
			t.Errorf("Line(%q) = %q, want only its control characters replaced", s, got)
		}
		document, _ := json.Marshal(s)
		escaped := EscapeJSON(document)
		var got string
		if err := json.Unmarshal(escaped, &got); err != nil || got != string([]rune(s)) || !IsLine(string(escaped)) {
			t.Errorf("EscapeJSON(%q) = %q, %v; want the same value without control characters", document, escaped, err)
		}
	})
}
