package auth

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-jose/go-jose/v4"
)

func employeeOf(subject string) Claims {
	return Claims{Company: "shop", Subject: subject, Role: Employee, Issuer: testIssuer, Audience: testAudience, TTL: 24 * time.Hour}
}

func mustCreate(t *testing.T, f LinkFile, list ...Claims) []string {
	t.Helper()
	tokens, err := f.Create(list, time.Now())
	if err != nil || len(tokens) != len(list) {
		t.Fatalf("Create(%v) = %d tokens, %v", list, len(tokens), err)
	}
	return tokens
}

// TestALinkEndsWhenItIsRevoked revokes one link of two, and then the last one.
func TestALinkEndsWhenItIsRevoked(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := LinkFile(filepath.Join(t.TempDir(), "links.json"))
		tokens := mustCreate(t, f, employeeOf("anna"), employeeOf("ben@shop.example"))
		b := &fixture{}
		b.start(t, Config{JWKS: string(f)})
		if got, want := b.mustAccept(t, tokens[1]), (Identity{Company: "shop", Subject: "ben@shop.example", Employee: "ben@shop.example", Role: Employee}); got != want {
			t.Errorf("Verify = %+v, want %+v", got, want)
		}
		for i, subject := range []string{"anna", "ben@shop.example"} {
			b.mustAccept(t, tokens[i])
			gone, err := f.Revoke(time.Now(), func(l Link) bool { return l.Subject == subject })
			if err != nil || len(gone) != 1 || gone[0].Subject != subject {
				t.Fatalf("Revoke(%s) = %v, %v", subject, gone, err)
			}
			synctest.Sleep(b.keys.source.period + time.Second) // the bubble's clock
			b.mustRefuse(t, tokens[i], unknownKey)
		}
		b.Close()
	})
}

// TestNoFileCanSignTokens looks for the private half of a key.
func TestNoFileCanSignTokens(t *testing.T) {
	dir := t.TempDir()
	mustCreate(t, LinkFile(filepath.Join(dir, "links.json")), employeeOf("anna"))
	files, err := os.ReadDir(dir)
	if err != nil || len(files) != 2 { // and its lock
		t.Fatalf("%v, %v", files, err)
	}
	for _, file := range files {
		if text := mustRead(t, filepath.Join(dir, file.Name())); strings.Contains(text, `"d"`) {
			t.Errorf("%s has a private key: %s", file.Name(), text)
		}
	}
	if info, err := files[0].Info(); err != nil || info.Mode().Perm() != 0o644 {
		t.Errorf("%s: %v, %v; nodes run as another user and must read it", files[0].Name(), info.Mode(), err)
	}
}

func TestLinksThatEndedLeaveTheFile(t *testing.T) {
	f := LinkFile(filepath.Join(t.TempDir(), "links.json"))
	now := time.Now()
	if _, err := f.Create([]Claims{employeeOf("anna")}, now.AddDate(0, 0, -3)); err != nil {
		t.Fatal(err)
	}
	mustCreate(t, f, employeeOf("ben"))
	if list, err := f.List(); err != nil || len(list) != 1 || list[0].Subject != "ben" || list[0].Ends.Before(now) {
		t.Errorf("List = %+v, %v; want ben alone", list, err)
	}
}

func TestChangesOfLinksDoNotLoseEachOther(t *testing.T) {
	f := LinkFile(filepath.Join(t.TempDir(), "links.json"))
	var all sync.WaitGroup
	for _, who := range []string{"a", "b", "c", "d", "e", "f", "g", "h"} {
		all.Go(func() {
			if _, err := f.Create([]Claims{employeeOf(who)}, time.Now()); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
	if list, err := f.List(); err != nil || len(list) != 8 {
		t.Errorf("List = %+v, %v; want 8 links", list, err)
	}
}

func TestLinksLeaveTheKeysOfOthersAlone(t *testing.T) {
	path := filepath.Join(t.TempDir(), "jwks.json")
	before := keySetOf(t, mustKey(t, "2026-01", jose.EdDSA))
	mustWrite(t, path, before)
	if _, err := LinkFile(path).Create([]Claims{employeeOf("anna")}, time.Now()); !errors.Is(err, ErrNotLinks) {
		t.Errorf("Create in the key set of another issuer = %v, want ErrNotLinks", err)
	}
	if after := mustRead(t, path); after != string(before) {
		t.Errorf("the key set has changed to %s", after)
	}
	if _, err := LinkFile(filepath.Join(t.TempDir(), "links.json")).Create([]Claims{employeeOf("a b")}, time.Now()); err == nil {
		t.Error("Create accepted the employee \"a b\"")
	}
}
