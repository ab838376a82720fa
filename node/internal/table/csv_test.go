package table

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// TestFieldsAreThoseOfRFC4180 compares with what encoding/csv writes.
func TestFieldsAreThoseOfRFC4180(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		separator := rapid.SampledFrom([]byte(Separators)).Draw(t, "separator")
		field := rapid.StringOf(rapid.SampledFrom([]rune(`ab ",;|ä` + "'"))).Filter(func(s string) bool { return strings.TrimSpace(s) == s })
		want := rapid.SliceOfN(field, 1, 6).Draw(t, "fields")
		var b strings.Builder
		w := csv.NewWriter(&b)
		w.Comma = rune(separator)
		if err := w.Write(want); err != nil {
			t.Fatal(err)
		}
		w.Flush()
		got, err := split(strings.TrimSuffix(b.String(), "\n"), separator)
		if err != nil || !slices.Equal(got, want) {
			t.Fatalf("%q was split into %q, %v; want %q", b.String(), got, err, want)
		}
	})
}
