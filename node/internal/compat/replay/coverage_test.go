package replay

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// checkCoverage fails the test unless the steps that succeeded call all of a release's changing routes and importing commands.
// The lists come from the release's own source, so the script cannot fall behind when a release is added.
func checkCoverage(t *testing.T, folder string, succeeded []*step) {
	t.Helper()
	document, err := exec.CommandContext(t.Context(), "find", folder, "-name", "openapi.yaml").Output()
	if err != nil {
		t.Fatal(err)
	}
	routes, err := changingRoutes(mustRead(t, strings.TrimSpace(string(document))))
	if err != nil {
		t.Fatal(err)
	}
	imports := importingCommands(mustRead(t, filepath.Join(folder, "src/docs/reference/commands.md")))
	if len(routes) == 0 || len(imports) == 0 {
		t.Fatalf("found %d routes and %d importing commands in %s, want some of each", len(routes), len(imports), folder)
	}
	t.Logf("the release has %d changing routes and %d importing commands", len(routes), len(imports))
	for _, name := range uncovered(slices.Concat(routes, imports), succeeded) {
		t.Errorf("the release has %s, but no step calls it with success: add one to %s", name, scriptFiles)
	}
}

// changingRoutes returns the routes of an OpenAPI document that can change something, such as "PUT /v1/periods/{period}".
// If a parameter of the path has a list of values, as the kind of a roster's file has, each value counts as a route.
func changingRoutes(document string) (routes []string, err error) {
	api, err := openapi3.NewLoader().LoadFromData([]byte(document))
	if err != nil {
		return nil, err
	}
	for path, item := range api.Paths.Map() {
		for method, operation := range item.Operations() {
			if !slices.Contains([]string{"POST", "PUT", "PATCH", "DELETE"}, method) {
				continue
			}
			variants := []string{method + " " + path}
			for _, parameter := range slices.Concat(item.Parameters, operation.Parameters) {
				variants = withEachValue(variants, parameter.Value)
			}
			routes = append(routes, variants...)
		}
	}
	slices.Sort(routes)
	return routes, nil
}

func withEachValue(routes []string, parameter *openapi3.Parameter) (variants []string) {
	if parameter.In != openapi3.ParameterInPath || len(parameter.Schema.Value.Enum) == 0 {
		return routes
	}
	for _, route := range routes {
		for _, value := range parameter.Schema.Value.Enum {
			variants = append(variants, strings.ReplaceAll(route, "{"+parameter.Name+"}", value.(string)))
		}
	}
	return variants
}

// commandWithFile matches a row of docs/reference/commands.md whose command takes a file.
var commandWithFile = regexp.MustCompile("(?m)^\\| `([a-z -]+) [^`]*<file>[^`]*` .*")

// readsNoRecords matches the commands whose file holds keys or a seal. Any other command that takes a file counts as an
// import, so that a new one is noticed whatever its name is.
var readsNoRecords = regexp.MustCompile(`^(gossip keys|seal-key|verify)\b`)

// importingCommands returns the commands that import a file, such as "punchclock badge import", from a release's page of
// commands.
func importingCommands(page string) (commands []string) {
	for _, row := range commandWithFile.FindAllStringSubmatch(page, -1) {
		if !readsNoRecords.MatchString(row[1]) {
			commands = append(commands, "punchclock "+row[1])
		}
	}
	slices.Sort(commands)
	return commands
}

var pathParameter = regexp.MustCompile(`\\\{\w+\\\}`)

// uncovered returns the routes and commands that none of the steps calls. A dry run does not count, because it changes nothing.
func uncovered(wanted []string, steps []*step) []string {
	return slices.DeleteFunc(slices.Clone(wanted), func(name string) bool {
		calls := regexp.MustCompile(`^(\S+ )?` + pathParameter.ReplaceAllString(regexp.QuoteMeta(name), `[^/? ]+`) + `([? ]|$)`)
		return slices.ContainsFunc(steps, func(s *step) bool {
			return calls.MatchString(s.line) && !strings.Contains(s.line, "dry_run") && !strings.Contains(s.line, "--dry-run")
		})
	})
}

func TestWhatTheScriptLacksIsFound(t *testing.T) {
	routes, err := changingRoutes(`
openapi: 3.0.3
paths:
  /people/{id}: {get: {}, put: {}, delete: {}}
  /people/{id}/roles: {put: {}}
  /files/{kind}:
    parameters: [{name: kind, in: path, schema: {enum: [staff, badges]}}]
    post: {}
`)
	if err != nil {
		t.Fatal(err)
	}
	commands := importingCommands("| `badge import <file>` | Import cards. |\n| `rota import <file>` | Import shifts. |\n" +
		"| `company settings <company> [<file>]` | Print the rules, or import them. |\n| `seal-key show <file>` | Print the keys. |\n")
	steps, err := parseScript("script", `
mia PUT /people/anna/roles => 200
mia DELETE /people/{who}?now=1 => 204
mia POST /files/staff < staff.csv => 200
mia POST /files/badges?dry_run=1 < badges.csv => 200
punchclock badge import badges.csv => 0
`)
	if err != nil {
		t.Fatal(err)
	}
	got := uncovered(slices.Concat(routes, commands), steps)
	want := []string{"POST /files/badges", "PUT /people/{id}", "punchclock company settings", "punchclock rota import"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q as uncovered, want %q", got, want)
	}
}
