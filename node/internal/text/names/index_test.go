package names

import (
	"errors"
	"strings"
	"testing"
)

func TestFind(t *testing.T) {
	var p Index
	for id, name := range map[string]string{
		"1042": "Anna-Lena Weiß", "7": "Søren O’Neill", "7.0": "Işık, Łukasz", "b1": "Ben Ott", "b2": "BEN OTT", "x": "b1", "a": "أحمد", "k": "किम", "n": "?",
	} {
		p.Add(id, name)
	}
	for text, want := range map[string]string{
		"1042.0": "1042", "1042,00": "1042", "7.0": "7.0", "WEISS, Anna Lena": "1042", "soren  o'neill": "7", "LUKASZ ISIK": "7.0", "b1": "b1",
		"احمد": "a", "कम": "", "7.000": "", "Anna": "", "": "",
	} {
		if got, err := p.Find(text); got != want || errors.Is(err, ErrUnknown) != (want == "") {
			t.Errorf("Find(%q) = %q, %v; want %q", text, got, err, want)
		}
	}
	if _, err := p.Find("Ott, Ben"); !errors.Is(err, ErrAmbiguous) || !strings.Contains(err.Error(), "b1, b2") {
		t.Errorf("a shared name gives %v; want both ids", err)
	}
}
