package repository_test

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// folderRow matches a row of the table of folders in ARCHITECTURE.md, whose first cell links to the folder.
var folderRow = regexp.MustCompile("(?m)^\\| \\[`[^`]+`\\]\\(([\\w/]+)\\) \\|")

// orderedFolders returns the folders in the order of that table, which is the only list of them.
func orderedFolders(t *testing.T) (folders []string) {
	t.Helper()
	page, err := os.ReadFile("ARCHITECTURE.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range folderRow.FindAllSubmatch(page, -1) {
		folders = append(folders, string(row[1]))
	}
	return folders
}

// placeOf returns the index of a package's folder, or -1. The folder node stands only for its own package. A package that
// supports tests, such as apitest, lies beside its subject but belongs to the test kit.
func placeOf(folders []string, pkg string) int {
	if strings.HasSuffix(pkg, "test") && !strings.HasPrefix(pkg, "node/lab/") {
		pkg = "node/internal/testkit"
	}
	return slices.IndexFunc(folders, func(folder string) bool {
		return pkg == folder || (folder != "node" && strings.HasPrefix(pkg, folder+"/"))
	})
}

// eachImport visits the imports of this module's packages, apart from those in tests. A test may import anything, because a
// real part proves more than a fake.
func eachImport(t *testing.T, visit func(at, pkg, imported string)) {
	t.Helper()
	for _, f := range sources(t) {
		for _, spec := range f.ast.Imports {
			path, _ := strconv.Unquote(spec.Path.Value) // the parser has accepted it
			if imported, ours := strings.CutPrefix(path, module+"/"); ours && !f.test {
				visit(f.at(spec.Pos()), f.pkg, imported)
			}
		}
	}
}

func TestEachFolderImportsOnlyFromThoseBeforeIt(t *testing.T) {
	enterRoot(t)
	folders := orderedFolders(t)
	for _, f := range sources(t) {
		if !f.test && placeOf(folders, f.pkg) < 0 {
			t.Errorf("%s lies in no folder of the table in ARCHITECTURE.md. Add a row, or move the package.", f.path)
		}
	}
	eachImport(t, func(at, pkg, imported string) {
		if placeOf(folders, imported) > placeOf(folders, pkg) {
			t.Errorf("%s: %s imports %s, which comes later in the table in ARCHITECTURE.md.", at, pkg, imported)
		}
	})
}

// limits are the packages that may import less than the order would allow. In both lists, "x/..." is x and all below it.
var limits = []struct {
	packages, mayImport []string
	reason              string
}{
	{
		packages: []string{
			"node/internal/intake/listener", "node/internal/intake/dispatch", "node/internal/intake/batcher", "node/internal/intake/peer/...",
			"node/internal/overload/...", "node/internal/access/auth",
		},
		mayImport: []string{
			"tracing", "region", "node/punch", "node/internal/plumbing/...", "node/internal/zone/...", "node/internal/text/usertext",
			"node/internal/overload/...", "node/internal/company/state", "node/internal/intake/peer/peerpb", "node/internal/access/apikey",
			"node/internal/access/bearer", "node/internal/access/enrol", "node/internal/access/provider", "node/internal/access/rights",
		},
		reason: "No rule of attendance may delay a punch, and only package node joins the steps of its path.",
	},
	{
		packages: []string{"node/client", "node/internal/device/..."},
		mayImport: []string{
			"tracing", "region", "node/punch", "node/client", "node/internal/plumbing/...", "node/internal/zone/...",
			"node/internal/text/usertext", "node/internal/access/bearer", "node/internal/punchfile/terminal",
		},
		reason: "A device reaches a node only through its API.",
	},
	{
		packages: []string{"node/lab/drill/audit"}, mayImport: []string{"node/lab/cluster", "node/internal/plumbing/...", "tracing"},
		reason: "The audit shares no logic with the product whose work it checks.",
	},
	{
		packages: []string{"node/lab/payroll", "docs/..."}, mayImport: []string{"node/internal/plumbing/routine"},
		reason: "Integrators copy these programs, so they use nothing of the product's logic.",
	},
}

func TestSomePackagesImportEvenLess(t *testing.T) {
	enterRoot(t)
	eachImport(t, func(at, pkg, imported string) {
		for _, l := range limits {
			if matches(l.packages, pkg) && !matches(l.mayImport, imported) {
				t.Errorf("%s: %s must not import %s. %s", at, pkg, imported, l.reason)
			}
		}
		if pkg == "node/cmd/punchclock" && matches([]string{"node/lab/..."}, imported) {
			t.Errorf("%s: the product must not import the lab.", at)
		}
		if matches([]string{"node/lab/..."}, pkg) && matches([]string{"node", "node/attendance", "node/internal/store", "node/internal/api"}, imported) {
			t.Errorf("%s: %s must not import %s. The lab sees a node from the outside, as a device or an operator does.", at, pkg, imported)
		}
	})
}
