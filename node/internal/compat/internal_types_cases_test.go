package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"
)

func TestInternalTypesAreComparedByTheirContents(t *testing.T) {
	const (
		released = `type Edit struct{ Name string; Part }; type Part struct{ Hours Hours }; type Hours int; func (Edit) Check() error { return nil }
			type Store interface{ Get() }`
		releasedAPI = `type DB struct{ Store in.Store }; func (*DB) Load() []*in.Edit { return nil }; func Save(in.Edit, int) {}`
	)
	for _, c := range []struct {
		name    string
		replace []string // pairs of old and new text, applied to both packages
		want    string   // part of a finding; empty if programs keep working
	}{
		{"only moved", nil, ""},
		{"renamed", []string{"Edit", "Update"}, ""},
		{"a new field", []string{"Name string", "Name, Team string"}, ""},
		{"a removed field", []string{"Name string;", ""}, "staff.Edit.Name: removed"},
		{"a field of another type", []string{"Name string", "Name int"}, "staff.Edit.Name: changed"},
		{"a renamed embedded type", []string{"Part", "Share"}, "staff.Edit.Part: removed"},
		{"a change two types deep", []string{"Hours int", "Hours string"}, "staff.Hours: changed"},
		{"a removed method", []string{"Check()", "check()"}, "staff.Edit.Check: removed"},
		{"a method that now needs a pointer", []string{"func (Edit)", "func (*Edit)"}, "staff.Edit.Check: removed"},
		{"no longer comparable", []string{"Name string", "Name string; list []int"}, "staff.Edit: changed"},
		{"an interface with another method", []string{"Get()", "Get(); Put()"}, "staff.Store: changed"},
		{"another parameter beside it", []string{"in.Edit, int", "in.Edit, bool"}, "crdb.Save: changed"},
		{"split in two", []string{"Save(in.Edit", "Save(in.Other", "type Hours", "type Other Edit; type Hours"}, "crdb.Save: changed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			edit := strings.NewReplacer(c.replace...).Replace
			comparison := newTypeComparison()
			comparison.comparePackages(compileAPI(t, "staff", released, releasedAPI), compileAPI(t, "people", edit(released), edit(releasedAPI)))
			got := strings.Join(comparison.findings, "\n")
			if !strings.Contains(got, c.want) || (c.want == "" && got != "") {
				t.Errorf("the findings are %q, want %q", got, c.want)
			}
		})
	}
}

// compileAPI returns a released package that imports one internal package under the name "in".
func compileAPI(t *testing.T, internalName, internal, api string) *types.Package {
	t.Helper()
	compile := func(path, source string, imported *types.Package) *types.Package {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		config := types.Config{Importer: onlyImport{imported}}
		pkg, err := config.Check(module+path, files, []*ast.File{file}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return pkg
	}
	imported := compile("/node/internal/"+internalName, "package "+internalName+"; "+internal, nil)
	return compile("/node/crdb", `package crdb; import in "in"; `+api, imported)
}

type onlyImport struct{ pkg *types.Package }

func (i onlyImport) Import(string) (*types.Package, error) { return i.pkg, nil }
