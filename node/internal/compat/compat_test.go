package compat

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// tree is what the last release, or today's work, offers to programs. Files are found by their names, because the folders of
// two trees may differ.
type tree struct {
	name, src, bin string

	api        map[string]string // the file with apidiff's summary, by public package
	openAPI    string            // the document's path
	help       map[string]string // by command
	metrics    []string
	migrations map[string]string // the SQL, by a name such as "postgres/00001_punches.sql"
}

// read collects what the tree offers. It runs hundreds of short processes, and takes most of the test's time.
func (tr *tree) read(t *testing.T) {
	tr.api = tr.readAPI(t)
	tr.openAPI = tr.find(t, "*/openapi.yaml")[0]
	tr.help = tr.readHelp(t)
	tr.metrics = tr.readMetrics(t)
	tr.migrations = tr.readMigrations(t)
}

// compare returns what a program that was written for old would miss in current.
func compare(t *testing.T, old, current tree) []string {
	findings := slices.Concat(
		compareGo(t, old, current),
		compareOpenAPI(t, old, current),
		compareCommands(old, current),
		compareMetrics(old, current),
		compareMigrations(old, current),
	)
	slices.Sort(findings)
	return slices.Compact(findings)
}

func TestReleasesKeepWorking(t *testing.T) {
	t.Parallel()
	release, today := mustTrees(t)
	t.Run("planted", func(t *testing.T) { plantedRemovalsAreFound(t, today) })

	findings := compare(t, release, today)
	for line := range strings.Lines(mustRead(t, filepath.Join(today.src, "scripts/compat/exceptions"))) {
		exception := strings.TrimSpace(line)
		if exception == "" || exception[0] == '#' {
			continue
		}
		before := len(findings)
		findings = slices.DeleteFunc(findings, regexp.MustCompile(exception).MatchString)
		if len(findings) == before {
			t.Errorf("no finding matches the exception %q: remove it", exception)
		}
	}
	for _, finding := range findings {
		t.Error(finding)
	}
}

// plantedRemovalsAreFound invents a release that has one more thing of each kind than the tree.
func plantedRemovalsAreFound(t *testing.T, today tree) {
	old := today
	old.api = map[string]string{"node/client": today.api["node/punch"]}
	old.openAPI = filepath.Join(t.TempDir(), "openapi.yaml")
	document := strings.Replace(mustRead(t, today.openAPI), "\n  /v1/days:\n", "\n  /v1/planted:\n", 1)
	if err := os.WriteFile(old.openAPI, []byte(document), 0o600); err != nil {
		t.Fatal(err)
	}
	old.help = maps.Clone(today.help)
	old.help["punchclock planted"] = today.help["punchclock version"]
	old.help["punchclock node"] += "\n      --planted=1    A flag ($PUNCHCLOCK_PLANTED).\n"
	old.metrics = []string{"punchclock_planted_total"}
	old.migrations = map[string]string{"postgres/00001_punches.sql": "SELECT 1"}

	findings := strings.Join(compare(t, old, today), "\n")
	for _, want := range []string{
		"node/client: NewID: removed",
		"GET /v1/planted API path removed",
		"command `punchclock planted` is gone",
		"`punchclock node` lost --planted",
		"`punchclock node` lost $PUNCHCLOCK_PLANTED",
		"metric punchclock_planted_total is gone",
		"postgres/00001_punches.sql was changed",
	} {
		if !strings.Contains(strings.ToLower(findings), strings.ToLower(want)) {
			t.Errorf("want a finding with %q, got:\n%s", want, findings)
		}
	}
}

func mustTrees(t *testing.T) (release, today tree) {
	t.Helper()
	folder := lastRelease(t)
	release = tree{name: filepath.Base(folder), src: folder + "/src", bin: folder + "/bin"}
	today = tree{name: "today", src: moduleRoot(t), bin: t.TempDir()}
	if _, err := cluster.Build(t.Context(), today.bin); err != nil {
		t.Fatal(err)
	}
	if _, err := cluster.BuildLab(t.Context(), today.bin); err != nil {
		t.Fatal(err)
	}
	release.read(t)
	today.read(t)
	return release, today
}

// lastRelease returns the folder in which scripts/compat/build has built the last release.
func lastRelease(t *testing.T) string {
	t.Helper()
	built := filepath.Dir(releases(t)[0])
	commit, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(built, commit)
}

func moduleRoot(t *testing.T) string {
	t.Helper()
	return filepath.Dir(strings.TrimSpace(tree{}.mustRun(t, "go", "env", "GOMOD")))
}

func mustRead(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// find returns the tree's files whose paths match a pattern, in which * also matches slashes. There is at least one.
func (tr tree) find(t *testing.T, pattern string) (paths []string) {
	t.Helper()
	out := tr.mustRun(t, "find", ".", "(", "-name", ".?*", "-o", "-name", "node_modules", ")", "-prune", "-o", "-path", pattern, "-print")
	for path := range strings.Lines(out) {
		paths = append(paths, filepath.Join(tr.src, strings.TrimSpace(path)))
	}
	if len(paths) == 0 {
		t.Fatalf("%s has no file %s", tr.src, pattern)
	}
	return paths
}

// mustRun runs a tool in the tree's source folder, and returns its standard output.
func (tr tree) mustRun(t *testing.T, tool string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), tool, args...)
	cmd.Dir = tr.src
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return string(out)
}
