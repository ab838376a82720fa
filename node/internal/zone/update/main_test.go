package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAnOlderOrIncompleteTableIsRefused(t *testing.T) {
	for version, want := range map[string]string{"2025b": "is not newer", "2099a": "lacks"} {
		source := t.TempDir()
		tables := t.TempDir()
		if err := os.WriteFile(filepath.Join(source, "tzdata.zi"), []byte("# version "+version+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		err := update(io.Discard, source, tables)
		written, _ := os.ReadDir(tables)
		if err == nil || !strings.Contains(err.Error(), want) || len(written) > 0 {
			t.Errorf("%s: got %v and %d files, want %q and none", version, err, len(written), want)
		}
	}
}
