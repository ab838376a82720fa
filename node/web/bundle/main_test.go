package main

import (
	"bytes"
	"compress/gzip"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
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

// decompressed returns the content of a file in the encoding that its name gives.
func decompressed(name string, content []byte) ([]byte, error) {
	switch filepath.Ext(name) {
	case ".br":
		return io.ReadAll(brotli.NewReader(bytes.NewReader(content)))
	case ".gz":
		reader, err := gzip.NewReader(bytes.NewReader(content))
		if err != nil {
			return nil, err
		}
		return io.ReadAll(reader)
	default:
		return content, nil
	}
}

func TestCommittedPagesAreBuiltFromTheSources(t *testing.T) {
	built, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
	want := maps.Clone(built)
	for name, content := range built {
		if isAsset(name) {
			want[name+".br"] = content
			want[name+".gz"] = content
		}
	}
	for name, content := range committed(t) {
		got, err := decompressed(name, content)
		if wanted, ok := want[name]; err != nil || !ok || !bytes.Equal(got, wanted) {
			t.Errorf("%s holds %d bytes (%v), and the sources give %d others: run make generate and commit node/web/dist", name, len(got), err, len(wanted))
		}
		delete(want, name)
	}
	for name := range want {
		t.Errorf("%s is missing in node/web/dist: run make generate and commit it", name)
	}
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
