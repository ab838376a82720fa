package repository_test

import (
	"go/ast"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// A test that writes a program while parallel tests fork fails now and then with "text file busy". Package executable says why.
func TestExecutablesAreWrittenByOneFunction(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		supportsTests := strings.Contains(f.path, "/lab/") || strings.Contains(f.path, "/testkit/")
		if (!f.test && !supportsTests) || path.Base(f.pkg) == "executable" {
			continue
		}
		for n := range ast.Preorder(f.ast) {
			if call, ok := n.(*ast.CallExpr); ok && setsExecutableMode(call) && !f.callsItAFolder(call) {
				t.Errorf("%s: write a program with executable.Write. If this is a folder, say so in a comment on the line.", f.at(n.Pos()))
			}
		}
	}
}

func setsExecutableMode(call *ast.CallExpr) bool {
	function, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || len(call.Args) == 0 || !slices.Contains([]string{"WriteFile", "OpenFile", "Chmod"}, function.Sel.Name) {
		return false
	}
	mode := types.ExprString(call.Args[len(call.Args)-1])
	if bits, err := strconv.ParseUint(mode, 0, 32); err == nil {
		return bits&0o111 != 0
	}
	// A mode that is taken from another file may be a program's.
	return strings.Contains(mode, ".Mode")
}

func (f *sourceFile) callsItAFolder(call *ast.CallExpr) bool {
	return slices.ContainsFunc(f.ast.Comments, func(comment *ast.CommentGroup) bool {
		return f.at(comment.Pos()) == f.at(call.Pos()) && strings.Contains(comment.Text(), "folder")
	})
}

// The test's own process unpacks the files of a test script, so they must not become programs.
func TestTestScriptsMakeNoFileExecutable(t *testing.T) {
	enterRoot(t)
	chmod := regexp.MustCompile(`(?m)^(\[.*\] )*(exec )?chmod (0?[1357][0-7]{2}|\S*\+x) .*`)
	err := filepath.WalkDir("node", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || !strings.Contains(filepath.ToSlash(name), "/testdata/script/") {
			return err
		}
		text, err := os.ReadFile(name)
		if line := chmod.Find(text); line != nil {
			t.Errorf("%s: instead of `%s`, let another process write the program: `exec install FILE PROGRAM`.", name, line)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
