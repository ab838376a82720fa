package etag

import (
	"errors"
	"testing"
)

func TestOnlyTheVersionIsCompared(t *testing.T) {
	current := Version("Anna", 20)
	tag, old := Of(current, []byte("yesterday's body")), Of(Version("Anna", 28), nil)
	for header, holds := range map[string]bool{
		"": true, "*": true, tag: true, "W/" + tag: true, old + ", " + tag: true,
		old: false, Of("", nil): false, current: false, ",": false,
	} {
		if err := Condition(header).Check(current); errors.Is(err, ErrStale) == holds {
			t.Errorf("If-Match: %s gives %v, want it to hold: %v", header, err, holds)
		}
	}
	if Condition("*").Check("") == nil {
		t.Error("* holds for a resource that does not exist")
	}
}
