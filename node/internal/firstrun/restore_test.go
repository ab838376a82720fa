package firstrun

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestADumpOfANewerPostgreSQLIsNotCalledDamaged(t *testing.T) {
	if _, err := exec.LookPath("pg_restore"); err != nil {
		t.Skip("pg_restore is not installed")
	}
	// A dump begins with a signature, and then the major, minor and patch version of its format.
	path := filepath.Join(t.TempDir(), "punchclock-20261128T091500Z.dump")
	if err := os.WriteFile(path, []byte("PGDMP\x01\x63\x00\x04\x08\x01"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := FindDump(t.Context(), path, "", "")
	if err == nil || !strings.Contains(err.Error(), "newer PostgreSQL") || strings.Contains(err.Error(), "damaged") {
		t.Errorf("a dump in format 1.99 is refused with %v, want the advice to install a newer PostgreSQL", err)
	}
}
