package firstrun

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestADumpOfANewerPostgreSQLIsNotCalledDamaged(t *testing.T) {
	if _, err := exec.LookPath("pg_restore"); err != nil {
		t.Skip("pg_restore is not installed")
	}
	// A dump begins with a signature, and then the major, minor and patch version of its format.
	path := filepath.Join(t.TempDir(), "punchclock-20261128T091500Z.dump")
	// The header ends with the database's name, the server's version and the version of pg_dump, each after its length.
	const header = "PGDMP\x01\x63\x00\x04\x08\x01" + "\x00\x0a\x00\x00\x00punchclock" +
		"\x00\x04\x00\x00\x0041.2" + "\x00\x0d\x00\x00\x0042.1 (Debian)"
	if err := os.WriteFile(path, []byte(header), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := FindDump(t.Context(), path, "", "")
	if err == nil || !strings.Contains(err.Error(), "install PostgreSQL 42 ") || strings.Contains(err.Error(), "damaged") {
		t.Errorf("a dump in format 1.99 is refused with %v, want the advice to install PostgreSQL 42", err)
	}
}

func TestADumpFromTheFutureIsNotTheNewest(t *testing.T) {
	folder := t.TempDir()
	store := func(ahead time.Duration) string {
		name := "clock-" + time.Now().Add(ahead).UTC().Format("20060102T150405Z") + ".dump.age"
		if err := os.WriteFile(filepath.Join(folder, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		return name
	}
	// Without an identity file, FindDump stops with the name of the dump that it has chosen.
	expect := func(name, want string) {
		t.Helper()
		if _, err := FindDump(t.Context(), folder, name, ""); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("FindDump with the name %q: %v, want %q", name, err, want)
		}
	}
	future := store(365 * 24 * time.Hour)
	expect("", "check this machine's clock")
	expect("", store(-time.Hour)+" is encrypted")
	expect(future, future+" is encrypted")
	expect("", store(time.Minute)+" is encrypted") // the clocks of two machines differ a little
}
