package main

import (
	"encoding/json/v2"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/evanw/esbuild/pkg/api"
)

// importsOfModules returns the files that each module of the pages imports, at once or on demand. Imports of types do not count.
func importsOfModules(t *testing.T) map[string][]string {
	t.Helper()
	built := api.Build(api.BuildOptions{
		EntryPoints: []string{"../app/**/*.ts", "../app/**/*.tsx", "../src/*.ts", "../src/*.js"}, Outdir: "unwritten",
		Bundle: true, Splitting: true, Format: api.FormatESModule, Packages: api.PackagesExternal, Metafile: true,
		EntryNames: "[dir]/[name]-[hash]", Loader: map[string]api.Loader{".css": api.LoaderEmpty, ".d.ts": api.LoaderEmpty},
	})
	if err := failure(built.Errors); err != nil {
		t.Fatal(err)
	}
	var metafile struct {
		Inputs map[string]struct {
			Imports []struct {
				Path string `json:"path"`
			} `json:"imports"`
		} `json:"inputs"`
	}
	if err := json.Unmarshal([]byte(built.Metafile), &metafile); err != nil {
		t.Fatal(err)
	}
	imports := make(map[string][]string)
	for module, input := range metafile.Inputs {
		for _, imported := range input.Imports {
			imports[module] = append(imports[module], imported.Path)
		}
	}
	return imports
}

func TestNoModulesImportEachOtherInACircle(t *testing.T) {
	imports := importsOfModules(t)
	if !slices.Contains(imports["../app/shell/demand.tsx"], "../app/shell/rare.ts") {
		t.Fatal("esbuild does not report that demand.tsx loads rare.ts, so this test would miss circles")
	}
	checked := make(map[string]bool)
	var visit func(path []string, module string)
	visit = func(path []string, module string) {
		if start := slices.Index(path, module); start >= 0 {
			t.Fatalf("these imports form a circle: %s -> %s", strings.Join(path[start:], " -> "), module)
		}
		if checked[module] {
			return
		}
		checked[module] = true
		for _, imported := range imports[module] {
			visit(append(path, module), imported)
		}
	}
	for _, module := range slices.Sorted(maps.Keys(imports)) {
		visit(nil, module)
	}
}
