package atomicfile_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

func TestAFileGetsTheGivenMode(t *testing.T) {
	path := filepath.Join(t.TempDir(), "key")
	for _, mode := range []fs.FileMode{0o666, 0o600} {
		if err := atomicfile.Write(path, []byte("secret"), mode); err != nil {
			t.Fatal(err)
		}
		if info, err := os.Stat(path); err != nil || info.Mode() != mode {
			t.Errorf("got %v, %v; want the mode %v", info, err, mode)
		}
	}
}

func TestAFailureLeavesOnlyTheOldFile(t *testing.T) {
	folder := t.TempDir()
	path := filepath.Join(folder, "key")
	if err := atomicfile.Write(path, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	failure := errors.New("the disk is full")
	err := atomicfile.Replace(path, func(file *os.File) error {
		if filepath.Dir(file.Name()) != folder {
			t.Errorf("the new file is %s, want it in %s", file.Name(), folder)
		}
		_, err := file.WriteString("half")
		return errors.Join(err, failure)
	})
	content, _ := os.ReadFile(path)
	entries, _ := os.ReadDir(folder)
	if !errors.Is(err, failure) || string(content) != "old" || len(entries) != 1 {
		t.Errorf("got %v, the content %q and the files %v; want the failure, and only the old file", err, content, entries)
	}
}
