package main

import (
	"bytes"
	"compress/gzip"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

const (
	// maxScript is the most bytes of compressed script: three seconds on a slow mobile network.
	maxScript = 60_000
	// maxApplication is the same for the manager's application.
	maxApplication = 150_000
	// maxFirst is the most compressed bytes before the first paint. A server may send so much without waiting for the
	// browser, so the page appears after one round trip.
	maxFirst = 14_000
)

// committed returns the files of the folder dist.
func committed(t *testing.T) map[string][]byte {
	t.Helper()
	dist := os.DirFS("../dist")
	files := make(map[string][]byte)
	err := fs.WalkDir(dist, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		files[name], err = fs.ReadFile(dist, name)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestCommittedPagesAreBuiltFromTheSources(t *testing.T) {
	want, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
	for name, got := range committed(t) {
		if wanted, ok := want[name]; !ok || !bytes.Equal(got, wanted) {
			t.Errorf("%s holds %d bytes, and the sources give %d others: run make generate and commit node/web/dist", name, len(got), len(wanted))
		}
		delete(want, name)
	}
	for name := range want {
		t.Errorf("%s is missing in node/web/dist: run make generate and commit it", name)
	}
}

// zippedSize returns the size of an asset for a browser that takes only gzip.
func zippedSize(t *testing.T, content []byte) int {
	t.Helper()
	var zipped bytes.Buffer
	w, err := gzip.NewWriterLevel(&zipped, gzip.BestCompression)
	if err == nil {
		_, err = w.Write(content)
	}
	if err != nil || len(content) == 0 || w.Close() != nil {
		t.Fatalf("an asset of %d bytes cannot be compressed: %v", len(content), err)
	}
	return zipped.Len()
}

func TestPagesAreSmall(t *testing.T) {
	files := committed(t)
	for page, limit := range map[string]int{"index.html": maxScript, "kiosk.html": maxScript, "inspect.html": maxScript, "board.html": maxApplication} {
		t.Run(page, func(t *testing.T) { checkSize(t, files, page, limit) })
	}
}

// imported finds the files that a script needs before it runs.
var imported = regexp.MustCompile(`(?:from|import)"\./([^"]+)"`)

func checkSize(t *testing.T, files map[string][]byte, page string, limit int) {
	t.Helper()
	script, first := 0, len(files[page])
	for _, match := range named.FindAllSubmatch(files[page], -1) {
		name := hashedName.ReplaceAllString(strings.TrimPrefix(string(match[1]), "/"), "$1$2")
		switch filepath.Ext(name) {
		case ".js":
			script += zippedSize(t, files[name])
			for _, other := range imported.FindAllSubmatch(files[name], -1) {
				if !bytes.Contains(files[page], other[1]) {
					t.Errorf("the page does not name %s, so it is not counted and costs a round trip", other[1])
				}
			}
		case ".css":
			first += zippedSize(t, files[name])
		}
	}
	t.Logf("%d bytes of compressed script; %d bytes before the first paint", script, first)
	if script == 0 || script > limit {
		t.Errorf("the page has %d bytes of compressed script, want 1 to %d", script, limit)
	}
	if first > maxFirst {
		t.Errorf("the first paint needs %d bytes, want %d at most", first, maxFirst)
	}
}
