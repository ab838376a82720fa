package repository_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// This file is the linter for the rule that one statement does one thing. It reads syntax only, so it takes a second and
// runs with the tests. The size of a function is limited by funlen and gocognit in .golangci.yml.

// maxFileStatements counts statements and declarations instead of lines, so that joining lines gains nothing and a
// comment costs nothing. Most files have fewer than 150.
const maxFileStatements = 350

// finding is a place that breaks a rule, with the advice for its author.
type finding struct {
	at     token.Pos
	advice string
}

func TestOneStatementDoesOneThing(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		if f.generated {
			continue
		}
		for _, found := range squeezedStatements(f.fset, f.ast) {
			if !f.test || found.advice == mixedOperators {
				t.Errorf("%s: %s", f.at(found.at), found.advice)
			}
		}
	}
}

func TestFilesFitAReader(t *testing.T) {
	enterRoot(t)
	for _, f := range sources(t) {
		if n := countStatements(f.ast); n > maxFileStatements && !f.generated {
			t.Errorf("%s has %d statements and declarations, more than %d. Split it by purpose.", f.path, n, maxFileStatements)
		}
	}
}

func countStatements(file *ast.File) (count int) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n.(type) {
		case *ast.BlockStmt:
		case ast.Stmt, *ast.FuncDecl, *ast.TypeSpec, *ast.ValueSpec:
			count++
		}
		return true
	})
	return count
}

func squeezedStatements(fset *token.FileSet, file *ast.File) (found []finding) {
	report := func(n ast.Node, advice string) { found = append(found, finding{n.Pos(), advice}) }
	checkList := func(list []ast.Stmt) {
		for i, s := range list {
			if i > 0 && fset.Position(list[i-1].End()).Line == fset.Position(s.Pos()).Line {
				report(s, "two statements share a line. Give each its own.")
			}
			if assignsSeveralValues(s) {
				report(s, "this statement makes several assignments. Write one for each value; only a swap needs them together.")
			}
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			checkList(n.List)
		case *ast.CaseClause:
			checkList(n.Body)
		case *ast.CommClause:
			checkList(n.Body)
		case *ast.IfStmt:
			if hides(n.Init, n.Cond) {
				report(n, "this if begins with a statement whose result it does not test. Put that statement on a line before it.")
			}
		case *ast.SwitchStmt:
			if hides(n.Init, testsOf(n)...) {
				report(n, "this switch begins with a statement whose result it does not test. Put that statement on a line before it.")
			}
		case *ast.BinaryExpr:
			if n.Op == token.LOR && (isConjunction(n.X) || isConjunction(n.Y)) {
				report(n, mixedOperators)
			}
		case *ast.CallExpr:
			if types.ExprString(n.Fun) == "cmp.Or" && slices.ContainsFunc(n.Args[1:], callsFunction) {
				report(n, "cmp.Or looks like an early return, but evaluates every argument. Test each result with an if, "+
					"or call the function on a line before.")
			}
		}
		return true
	})
	return found
}

// mixedOperators is the one finding that applies to tests too.
const mixedOperators = "this condition mixes && and ||. Put parentheses around each && part, or give that part a name."

func isConjunction(e ast.Expr) bool {
	binary, ok := e.(*ast.BinaryExpr)
	return ok && binary.Op == token.LAND
}

// assignsSeveralValues accepts the results of one call, and a swap.
func assignsSeveralValues(s ast.Stmt) bool {
	assignment, ok := s.(*ast.AssignStmt)
	if !ok || len(assignment.Rhs) == 1 {
		return false
	}
	return !slices.Equal(sortedTexts(assignment.Lhs), sortedTexts(assignment.Rhs))
}

func sortedTexts(list []ast.Expr) (texts []string) {
	for _, e := range list {
		texts = append(texts, types.ExprString(e))
	}
	slices.Sort(texts)
	return texts
}

func testsOf(s *ast.SwitchStmt) (tests []ast.Expr) {
	if s.Tag != nil {
		tests = append(tests, s.Tag)
	}
	for _, clause := range s.Body.List {
		tests = append(tests, clause.(*ast.CaseClause).List...)
	}
	return tests
}

// hides reports whether the first statement of an if or a switch does anything but assign a value that the tests use.
func hides(first ast.Stmt, tests ...ast.Expr) bool {
	if first == nil {
		return false
	}
	assignment, ok := first.(*ast.AssignStmt)
	if !ok || len(assignment.Rhs) > 1 {
		return true
	}
	targets := sortedTexts(assignment.Lhs)
	tested := false
	for _, test := range tests {
		for n := range ast.Preorder(test) {
			if e, ok := n.(ast.Expr); ok && slices.Contains(targets, types.ExprString(e)) {
				tested = true
			}
		}
	}
	return !tested
}

// withoutEffect lists the built-in functions and conversions that may stand in a later argument of cmp.Or.
var withoutEffect = []string{"len", "min", "max", "new", "string", "int", "int64", "float64"}

// callsFunction accepts comparisons, because ordering by several keys is what cmp.Or was made for.
func callsFunction(argument ast.Expr) bool {
	if call, ok := argument.(*ast.CallExpr); ok && strings.Contains(strings.ToLower(types.ExprString(call.Fun)), "compare") {
		return false
	}
	for n := range ast.Preorder(argument) {
		if call, ok := n.(*ast.CallExpr); ok && !slices.Contains(withoutEffect, types.ExprString(call.Fun)) {
			return true
		}
	}
	return false
}

func TestTheLinterFindsSqueezedStatements(t *testing.T) {
	enterRoot(t)
	for code, want := range map[string]string{
		"a, b := 1, 2":                         "several assignments",
		"switch { case ok: a.x, a.y = 1, 2 }":  "several assignments",
		"a, b = b, a+b":                        "several assignments",
		"return a || b && c":                   "mixes && and ||",
		"a(); b()":                             "share a line",
		"if a = f(); b {}":                     "does not test",
		"if x.a = f(); x.b {}":                 "does not test",
		"if f(); ok {}":                        "does not test",
		"if a, b := f(), g(); a {}":            "does not test",
		"if ok {} else if n++; n > 1 {}":       "does not test",
		"switch a = f(); { case b: }":          "does not test",
		"return cmp.Or(write(), commit())":     "evaluates every argument",
		"return cmp.Or(err, string(commit()))": "evaluates every argument",

		"return (a && b) || c || d":                      "",
		"a, err := f()":                                  "",
		"a[i], a[j] = a[j], a[i]":                        "",
		"for i, n := 0, len(a); i < n; i++ {}":           "",
		"if x.a, err = f(); err != nil {}":               "",
		"if x.a = f(); x.a.ok {}":                        "",
		"switch n := f(); { case n > 1: }":               "",
		"return cmp.Or(f(), name)":                       "",
		"return cmp.Or(a.Compare(b), cmp.Compare(c, d))": "",
	} {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, "", "package p; func f() {"+code+"}", 0)
		if err != nil {
			t.Fatalf("%s: %v", code, err)
		}
		found := squeezedStatements(fset, file)
		if (want == "" && len(found) > 0) || (want != "" && (len(found) != 1 || !strings.Contains(found[0].advice, want))) {
			t.Errorf("%s: got %v, want %q", code, found, want)
		}
	}
}
