package store

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
)

func theConsoleFindsDrillsAndCanaries(t *testing.T, s *testStore) {
	for _, result := range []string{"failed", "passed"} {
		if err := s.StoreDrill(s.ctx, "kill", result); err != nil {
			t.Fatal(err)
		}
	}
	if results, err := s.Drills(s.ctx, 5); err != nil || !slices.Equal(results, []string{"passed"}) {
		t.Errorf("the drills are %q, %v; want the last result", results, err)
	}
	heard := board.Contact{Company: s.companyWithID("canary-ap-south", "ap-south"), Source: "canary", LastContact: time.Now().Truncate(time.Second)}
	if _, err := s.SaveContacts(s.ctx, "ap-south", []board.Contact{heard}); err != nil {
		t.Fatal(err)
	}
	if at, err := s.LatestCanary(s.ctx, "ap-south"); err != nil || !at.Equal(heard.LastContact) {
		t.Errorf("the canary was heard at %s, %v; want %s", at, err, heard.LastContact)
	}
}

func tokenKeysAreReplaced(t *testing.T, s *testStore) {
	for _, want := range []string{"old", "new"} {
		if err := s.SetTokenKeys(s.ctx, "issuer", []byte(want)); err != nil {
			t.Fatal(err)
		}
		if keys, err := s.TokenKeys(s.ctx, "issuer"); string(keys) != want {
			t.Errorf("the keys are %q, %v; want %q", keys, err, want)
		}
	}
}
