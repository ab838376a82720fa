package compact

import (
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"unicode/utf8"
)

// golden returns pairs of a document and its row in days. Databases hold such rows, so the file is never regenerated.
func golden(tb testing.TB) (pairs [][2]string) {
	tb.Helper()
	text, err := os.ReadFile("testdata/format1.tsv")
	if err != nil {
		tb.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		document, stored, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		pairs = append(pairs, [2]string{document, stored})
	}
	return pairs
}

func TestTheFormatIsFrozen(t *testing.T) {
	for _, p := range golden(t) {
		if got, err := Unpack(p[1]); err != nil || string(got) != p[0] {
			t.Errorf("Unpack(%s) = %s, %v, want %s", p[1], got, err, p[0])
		}
		if got := Pack(p[0]); got != p[1] {
			t.Errorf("Pack(%s) = %s, want %s", p[0], got, p[1])
		}
	}
	const want = "1959bc0311d907318002d66dbccf5b27f8963f1f0140d42d95c3516c725bd434"
	if got := fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, templates, words))); got != want {
		t.Errorf("the templates and words have the digest %s, want %s: stored rows depend on every one", got, want)
	}
}

func roundTrip(t *testing.T, document string) {
	t.Helper()
	if IsPacked(document) { // no JSON begins like that
		_, _ = Unpack(document) // it must not panic
		return
	}
	for _, stored := range []string{Pack(document), WithoutHints(Pack(document)), pack(document, "")} {
		if got, err := Unpack(stored); err != nil || string(got) != document {
			t.Fatalf("%q is stored as %q and read as %q, %v", document, stored, got, err)
		}
		if len(stored) > len(document) || (utf8.ValidString(document) && !utf8.ValidString(stored)) {
			t.Fatalf("%q is stored as %q, which is longer or not text", document, stored)
		}
	}
	if stored := pack(document, ""); IsPacked(stored) && strings.Contains(stored, `"`) {
		t.Fatalf("%q is stored as %q, which could imitate a hint", document, stored)
	}
}

// TestAnyDocumentComesBack mutates real days, because the encoder's risks are values that nearly fit their holes. It
// mutates their stored forms too.
func TestAnyDocumentComesBack(t *testing.T) {
	pairs, random := golden(t), rand.New(rand.NewPCG(1, 2))
	pieces := append(strings.Split(`0019-+:.TZaFg"\,{}[]~% ü界`, ""), "", "99", ".000", "12345678901234567890", strings.Repeat("x", 70))
	for i := range 10_000 {
		s := pairs[random.IntN(len(pairs))][i%4/3]
		for range 1 + random.IntN(12) {
			at, piece := random.IntN(len(s)+1), pieces[random.IntN(len(pieces))]
			if random.IntN(20) == 0 {
				piece = pairs[random.IntN(len(pairs))][0]
			}
			s = s[:at] + piece + s[min(len(s), at+random.IntN(3)):]
		}
		roundTrip(t, s)
	}
	many := ""
	for i := range 200 { // more strings and times than are remembered, and finally more than maxSize
		many += fmt.Sprintf(`,"source":"s%d","sent_late_at":"2026-03-02T08:%02d:00+05:45"`, i%50, i%50)
		roundTrip(t, many)
	}
}

func TestATruncatedDocumentIsAnError(t *testing.T) {
	for _, p := range golden(t) {
		stored := WithoutHints(p[1])
		for n := 1; n < len(stored); n++ {
			if got, err := Unpack(stored[:n]); err == nil {
				t.Fatalf("Unpack(%s) = %s, want an error", stored[:n], got)
			}
		}
	}
}

func FuzzRoundTrip(f *testing.F) {
	for _, p := range golden(f) {
		f.Add(p[0])
		f.Add(p[1])
	}
	f.Fuzz(roundTrip)
}

func BenchmarkPack(b *testing.B) {
	document := golden(b)[0][0]
	for b.Loop() {
		Pack(document)
	}
}

func BenchmarkUnpack(b *testing.B) {
	stored := golden(b)[0][1]
	for b.Loop() {
		if _, err := Unpack(stored); err != nil {
			b.Fatal(err)
		}
	}
}
