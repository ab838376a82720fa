package compat

import (
	"go/types"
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

// tree is a release, or today's work.
type tree struct {
	name, src, bin string
	goflags        string   // what its build has added to GOFLAGS
	api            string   // where apidiff's summary is kept during the test
	packages       []string // the promised ones; empty for all

	// These are read once, because today's tree is compared with every release.
	help    map[string]string   // by command
	exports map[string][]string // the columns of each
	metrics []string
	types   map[string]*types.Package // by the path within the module
}

// read collects what the tree offers. It runs hundreds of short processes, and takes most of the test's time.
func (tr *tree) read(t *testing.T) {
	tr.mustRun(t, "apidiff", "-m", "-w", tr.api, module)
	tr.help = tr.readHelp(t)
	tr.exports = tr.readExports(t)
	tr.metrics = tr.readMetrics(t)
	tr.types = tr.readTypes(t)
}

// comparisons each return what a program that was written for old would miss in current.
var comparisons = map[string]func(t *testing.T, old, current tree) []string{
	"Go API":         compareGo,
	"internal types": compareInternalTypes,
	"OpenAPI":        compareOpenAPI,
	"commands":       compareCommands,
	"flags":          compareFlags,
	"settings":       compareSettings,
	"variables":      compareVariables,
	"metrics":        compareMetrics,
	"exports":        compareExports,
	"schema":         compareMigrations,
}

func TestReleasesKeepWorking(t *testing.T) {
	t.Parallel()
	releases, today := mustTrees(t)
	t.Run("backwards", func(t *testing.T) {
		t.Parallel()
		comparisonsCanFail(t, today, releases[0])
	})
	exceptions := table(t, "exceptions")
	for _, release := range releases {
		t.Run(release.name, func(t *testing.T) {
			t.Parallel()
			var findings []string
			for _, compare := range comparisons {
				findings = append(findings, compare(t, release, today)...)
			}
			for _, e := range exceptions {
				if e[0] != release.name && e[0] != "*" {
					continue
				}
				before := len(findings)
				findings = slices.DeleteFunc(findings, regexp.MustCompile(e[1]).MatchString)
				if len(findings) == before && e[0] != "*" {
					t.Errorf("no finding matches the exception %q: remove it", e[1])
				}
			}
			for _, finding := range slices.Compact(slices.Sorted(slices.Values(findings))) {
				t.Error(finding)
			}
		})
	}
}

// comparisonsCanFail goes backwards: the oldest release lacks something of each kind that the tree has.
func comparisonsCanFail(t *testing.T, today, oldest tree) {
	// Each command and flag that seems to be gone costs a process, and there are hundreds. Two commands have all the
	// findings that are wanted here.
	today.help = maps.Clone(today.help)
	maps.DeleteFunc(today.help, func(command, _ string) bool {
		return command != "punchclock node" && command != "punchclock upgrade status"
	})
	for name, want := range map[string]string{
		"Go API":    "client.Config.FirstAttemptTimeout: removed",
		"OpenAPI":   "GET /v1/days API path removed",
		"commands":  "command `punchclock upgrade status` is gone",
		"flags":     "`punchclock node` lost --punch-timeout",
		"settings":  "key punch-timeout",
		"variables": "PUNCHCLOCK_PUNCH_TIMEOUT",
		"metrics":   "punchclock_queue_wait_duration_seconds_bucket",
		"exports":   "export days",
		"schema":    "postgres/00009_late_days.sql was changed",
	} {
		findings := comparisons[name](t, today, oldest)
		if !slices.ContainsFunc(findings, func(f string) bool { return strings.Contains(f, want) }) {
			t.Errorf("%s: want a finding with %q, got %.2000q", name, want, strings.Join(findings, "\n"))
		}
	}
}

func mustTrees(t *testing.T) (releases []tree, today tree) {
	t.Helper()
	folder := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if folder == "" {
		t.Skip("it needs the releases: run make compat")
	}
	for _, row := range table(t, "releases") {
		at := filepath.Join(folder, row[0])
		releases = append(releases, tree{
			name: row[0], src: at + "/src", bin: at + "/bin", goflags: strings.TrimSpace(mustRead(t, at+"/goflags")),
			api: t.TempDir() + "/api", packages: strings.Fields(row[1]),
		})
	}
	if len(releases) == 0 {
		t.Fatal("scripts/compat/releases lists no release")
	}
	today = tree{name: "today", src: absolute(t, "../../.."), bin: t.TempDir(), api: t.TempDir() + "/api"}
	if _, err := cluster.Build(t.Context(), today.bin); err != nil {
		t.Fatal(err)
	}
	if _, err := cluster.BuildLab(t.Context(), today.bin); err != nil {
		t.Fatal(err)
	}

	trees := []*tree{&today}
	for i := range releases {
		trees = append(trees, &releases[i])
	}
	t.Run("read", func(t *testing.T) {
		for _, tr := range trees {
			t.Run(tr.name, func(t *testing.T) {
				t.Parallel()
				tr.read(t)
			})
		}
	})
	if t.Failed() {
		t.FailNow()
	}
	return releases, today
}

// table returns the first word and the rest of each line of a file in scripts/compat.
func table(t *testing.T, name string) (rows [][2]string) {
	t.Helper()
	for line := range strings.Lines(mustRead(t, "../../../scripts/compat/"+name)) {
		if first, rest, _ := strings.Cut(strings.TrimSpace(line), " "); first != "" && first[0] != '#' {
			rows = append(rows, [2]string{first, rest})
		}
	}
	return rows
}

func mustRead(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func absolute(t *testing.T, path string) string {
	t.Helper()
	path, err := filepath.Abs(path)
	if err != nil {
		t.Fatal(err)
	}
	return path
}

// mustRun runs a tool in the tree's source folder, and returns its standard output.
func (tr tree) mustRun(t *testing.T, tool string, args ...string) string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), tool, args...)
	cmd.Dir = tr.src
	cmd.Env = append(os.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" "+tr.goflags)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v\n%s%s", cmd, err, out, &stderr)
	}
	return string(out)
}
