package main

import (
	"bytes"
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

func TestCommittedPagesAreBuiltFromTheSources(t *testing.T) {
	files, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
	err = filepath.WalkDir("../dist", func(path string, entry os.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		name, _ := filepath.Rel("../dist", path) // both are relative to this folder
		committed, err := os.ReadFile(path)
		if built := files[filepath.ToSlash(name)]; !bytes.Equal(built, committed) {
			t.Errorf("%s has %d bytes, and the sources give %d others: run make generate and commit node/web/dist", path, len(committed), len(built))
		}
		delete(files, filepath.ToSlash(name))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for name := range files {
		t.Errorf("%s is missing in node/web/dist: run make generate and commit it", name)
	}
}

func TestPagesAreSmall(t *testing.T) {
	files, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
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
		name := strings.TrimPrefix(string(match[1]), "/")
		switch filepath.Ext(name) {
		case ".js":
			script += len(files[name+".gz"])
			for _, other := range imported.FindAllSubmatch(files[name], -1) {
				if !bytes.Contains(files[page], other[1]) {
					t.Errorf("the page does not name %s, so it is not counted and costs a round trip", other[1])
				}
			}
		case ".css":
			first += len(files[name+".gz"])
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
