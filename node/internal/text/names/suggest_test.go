package names

import "testing"

func TestSuggest(t *testing.T) {
	known := []string{"04711", "815", "merlin", "berlin", "hanna", "anna", "mia", "a1"}
	for name, want := range map[string]string{
		"4711": "04711", "0815": "815", "Berlin": "berlin", "MERLIN.": "merlin", "annna": "anna", "mie": "mia",
		"brelin": "berlin", "erlin": "berlin", "hanna": "hanna", "4712": "", "a2": "", "hamburg": "", "": "",
	} {
		if got := Suggest(name, known); got != want {
			t.Errorf("Find(%q) = %q, want %q", name, got, want)
		}
	}
}
