package repository_test

import (
	"go/ast"
	"path"
	"slices"
	"strings"
	"testing"
)

// badNames say nothing about a package's purpose, or hide a well-known package.
var badNames = []string{
	"util", "utils", "common", "helper", "helpers", "misc", "shared", "base", "lib", "types", "model", "models", "pkg", "internal",
	"bytes", "context", "crypto", "embed", "errors", "expvar", "flag", "fmt", "hash", "html", "http", "io", "iter", "json", "log",
	"maps", "math", "metrics", "mime", "net", "os", "path", "plugin", "rand", "reflect", "regexp", "rpc", "runtime", "signal",
	"slices", "slog", "sort", "sql", "strings", "sync", "template", "testing", "text", "time", "trace", "unicode", "unique", "url",
}

func TestEveryPackageHasOneComment(t *testing.T) {
	enterRoot(t)
	comments := make(map[string][]string)
	for _, f := range sources(t) {
		if f.test {
			continue
		}
		found := comments[f.pkg]
		if f.ast.Doc != nil {
			found = append(found, f.at(f.ast.Doc.Pos()))
			want := "Package " + f.ast.Name.Name + " "
			if f.ast.Name.Name == "main" {
				want = "Command " + path.Base(f.pkg) + " "
			}
			if !strings.HasPrefix(f.ast.Doc.Text(), want) {
				t.Errorf("%s: the package comment must begin with %q.", f.at(f.ast.Doc.Pos()), want)
			}
		}
		comments[f.pkg] = found
	}
	for pkg, found := range comments {
		switch len(found) {
		case 0:
			t.Errorf("package %s has no package comment. Say in its main file or in a doc.go what it is for and what it is not.", pkg)
		case 1:
		default:
			t.Errorf("package %s has %d package comments, at %s. Keep one; put an empty line between the others and their package clause.", pkg, len(found), strings.Join(found, ", "))
		}
	}
}

func TestNamesSayWhatAPackageIsFor(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		name := strings.TrimSuffix(f.ast.Name.Name, "_test")
		if slices.Contains(badNames, name) {
			t.Errorf("%s: the name %s does not say what the package is for, or hides a well-known package. Name it for its role or its technology.", f.path, name)
		}
		if base := path.Base(f.pkg); name != "main" && name != base {
			t.Errorf("%s: the package is named %s and lies in %s. Give both one name.", f.path, name, base)
		}
	}
}

// startsGoroutines reports whether the file has a go statement or calls a method Go, such as a WaitGroup's.
func startsGoroutines(f sourceFile) (found bool) {
	ast.Inspect(f.ast, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			found = true
		case *ast.CallExpr:
			if method, ok := n.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Go" {
				found = true
			}
		}
		return !found
	})
	return found
}

func TestPackagesWithGoroutinesLookForLeaks(t *testing.T) {
	enterRoot(t)
	starts := make(map[string]string) // the first file of each package that starts a goroutine
	checked := make(map[string]bool)
	for _, f := range sources(t) {
		if f.test {
			for _, spec := range f.ast.Imports {
				checked[f.pkg] = checked[f.pkg] || spec.Path.Value == `"go.uber.org/goleak"`
			}
			continue
		}
		if _, known := starts[f.pkg]; !known && f.ast.Name.Name != "main" && startsGoroutines(f) {
			starts[f.pkg] = f.path
		}
	}
	for pkg, file := range starts {
		if !checked[pkg] {
			t.Errorf("%s starts goroutines, and no test of %s checks that they end. Add a TestMain that calls goleak.VerifyTestMain.", file, pkg)
		}
	}
}

// TestTimeZonesHaveOneSource keeps the host's table of time zones out: two nodes could store two offsets for one
// company.
func TestTimeZonesHaveOneSource(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		if f.pkg == "node/internal/zone" {
			continue
		}
		for _, spec := range f.ast.Imports {
			if spec.Path.Value == `"time/tzdata"` {
				t.Errorf("%s: time/tzdata is used only where the host has no table. Use node/internal/zone.", f.at(spec.Pos()))
			}
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok && strings.HasPrefix(s.Sel.Name, "LoadLocation") {
				if x, ok := s.X.(*ast.Ident); ok && x.Name == "time" {
					t.Errorf("%s: time.%s prefers the host's table of time zones. Use node/internal/zone.", f.at(n.Pos()), s.Sel.Name)
				}
			}
			return true
		})
	}
}
