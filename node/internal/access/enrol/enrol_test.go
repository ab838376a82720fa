package enrol

import (
	"strings"
	"testing"
)

func TestCodesAsPeopleTypeThem(t *testing.T) {
	want, ok := CodeDigest("K7Q1-0HP1-RD4T")
	if !ok {
		t.Fatal("a good code is refused")
	}
	for _, typed := range []string{"K7Q10HP1RD4T", "k7ql ohpi rd4t", " K7QI–OHPL–RD4T ", "k-7-q-1-0-h-p-1-r-d-4-t"} {
		if got, ok := CodeDigest(typed); !ok || got != want {
			t.Errorf("%q is another code", typed)
		}
	}
	for _, typed := range []string{"", "K7Q1-0HP1-RD4", "K7Q1-0HP1-RD4TX", "K7Q1-0HP1-RD4U", "K7Q1-0HP1-RD4é", "K7Q1-0HP1-RD4="} {
		if _, ok := CodeDigest(typed); ok {
			t.Errorf("%q is a code", typed)
		}
	}
}

func TestNewCodesAndTokens(t *testing.T) {
	seen := make(map[string]bool)
	for range 1000 {
		code, token := NewCode(), NewToken()
		one, good := CodeDigest(code)
		two, fine := TokenDigest(token)
		if !good || !fine || seen[one] || seen[two] {
			t.Fatalf("%s, %s: good %t and %t, seen %t and %t", code, token, good, fine, seen[one], seen[two])
		}
		seen[one], seen[two] = true, true
		for _, other := range []string{token[1:], token[:len(token)-1], token + "A", strings.TrimPrefix(token, "pcs_")} {
			if _, ok := TokenDigest(other); ok {
				t.Errorf("%q is a token", other)
			}
		}
	}
}
