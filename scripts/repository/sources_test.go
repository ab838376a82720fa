// Package repository_test holds the rules of the project: which package may import which, what each package must have,
// how statements are written, and that the documentation hangs together. It tests no behaviour.
package repository_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
)

const module = "github.com/punchclock/punchclock"

// enterRoot moves a test to the module's root, from which it names its files. A TestMain cannot do that, because Go would not
// notice the move, would watch the wrong files, and would keep a cached result after the real ones have changed.
func enterRoot(t *testing.T) {
	t.Helper()
	t.Chdir("../..")
}

// sourceFile is one parsed Go file of the module.
type sourceFile struct {
	path      string // from the module's root, with slashes
	pkg       string // the folder
	test      bool
	generated bool
	fset      *token.FileSet
	ast       *ast.File
}

func sources(t *testing.T) []sourceFile {
	t.Helper()
	files, err := parseOnce()
	if err != nil {
		t.Fatal(err)
	}
	if len(files) < 10 {
		t.Fatalf("found only %d Go files; is the test run in the module's root?", len(files))
	}
	return files
}

var parseOnce = sync.OnceValues(parseSources)

func parseSources() (files []sourceFile, err error) {
	err = filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && isForeign(name) {
			return fs.SkipDir
		}
		if !strings.HasSuffix(name, ".go") {
			return nil
		}
		fset := token.NewFileSet()
		parsed, err := parser.ParseFile(fset, name, nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return fmt.Errorf("parsing: %w", err)
		}
		name = filepath.ToSlash(name)
		files = append(files, sourceFile{
			path: name, pkg: path.Dir(name), test: strings.HasSuffix(name, "_test.go"),
			generated: ast.IsGenerated(parsed), fset: fset, ast: parsed,
		})
		return nil
	})
	return files, err
}

// isForeign reports whether a folder holds something other than the project's own source, such as a cache or test data.
func isForeign(folder string) bool {
	base := filepath.Base(folder)
	return folder != "." && (strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") || base == "testdata" || base == "node_modules")
}

// at returns the place of a node in the file.
func (f *sourceFile) at(pos token.Pos) string {
	return fmt.Sprintf("%s:%d", f.path, f.fset.Position(pos).Line)
}

func matches(patterns []string, pkg string) bool {
	return slices.ContainsFunc(patterns, func(p string) bool {
		below, tree := strings.CutSuffix(p, "/...")
		return pkg == below || (tree && strings.HasPrefix(pkg, below+"/"))
	})
}
