package names

import "testing"

func TestText(t *testing.T) {
	for text, want := range map[string]string{
		`Zoë's "夜勤"`: `Zoë's "夜勤"`, "a\x1b[2K\r\nb": `a\x1b[2K\r\nb`, "\u009b\u202e\u2028": `\u009b\u202e\u2028`, "\x9b": "\ufffd",
	} {
		if got := Printable(text); got != want {
			t.Errorf("Text(%q) = %q, want %q", text, got, want)
		}
	}
}
