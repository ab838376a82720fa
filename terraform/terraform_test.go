// Package terraform_test checks the Terraform code as far as that goes without
// an account: format, validity, the resources that the modules would make, their
// order, and the files that machines are started with. Terraform's own tests in
// each module's tests folder use mocked providers. It makes nothing in AWS.
package terraform_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// workspace is a copy of everything that is needed, in which terraform may leave
// what it likes.
type workspace struct {
	dir     string // of the copy of terraform/
	env     []string
	answers string // of aws and punchclock; see commands
}

func mustWorkspace(t *testing.T) workspace {
	t.Helper()
	longtest.Skip(t, "it runs Terraform with the AWS provider")
	env, err := provider()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == unavailable {
		t.Skipf("NOT CHECKED, no provider hashicorp/aws can be had here: %v", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	root := t.TempDir()
	mustCopy(t, ".", filepath.Join(root, "terraform"))
	mustCopy(t, "../tracing/monitoring", filepath.Join(root, "tracing", "monitoring"))
	w := workspace{dir: filepath.Join(root, "terraform"), answers: t.TempDir()}
	w.env = slices.Concat(os.Environ(), env, commands(t, w.answers), []string{"TF_IN_AUTOMATION=1", "CHECKPOINT_DISABLE=1"})
	w.answer(t, "describe-auto-scaling-groups", `{"AutoScalingGroups": [{"MinSize": 3, "LaunchTemplate": {"Version": "1"}}]}`)
	w.answer(t, "describe-instance-associations-status", "Success")
	w.answer(t, "describe-target-health", strings.Repeat("i-1\thealthy\tNone\n", 12))
	return w
}

// commands returns the environment in which aws and punchclock answer from a folder. Each takes its next answer from
// the files SUBCOMMAND.N and repeats the last one. An answer that begins with "refused" is an error.
func commands(t *testing.T, answers string) []string {
	t.Helper()
	bin := t.TempDir()
	for _, name := range []string{"aws", "punchclock"} {
		script := `#!/bin/sh
echo "` + name + ` $*" >>"` + answers + `/calls"
set -- "` + answers + `/$2".*
[ -e "$1" ] || exit 0
answer=$(cat "$1")
[ $# = 1 ] || rm "$1"
case $answer in refused*) echo "$answer" >&2; exit 1 ;; esac
printf '%s\n' "$answer"
`
		if err := executable.Write(filepath.Join(bin, name), []byte(script)); err != nil {
			t.Fatal(err)
		}
	}
	return []string{"PATH=" + bin + ":" + os.Getenv("PATH")}
}

// answer sets what a subcommand of aws or punchclock answers, call after call.
func (w workspace) answer(t *testing.T, subcommand string, answers ...string) {
	t.Helper()
	for i, a := range answers {
		mustWrite(t, w.answers, fmt.Sprintf("%s.%d", subcommand, i), a)
	}
}

// mustCopy copies what terraform reads, and nothing that it left in a folder.
func mustCopy(t *testing.T, from, to string) {
	t.Helper()
	err := filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name, err := filepath.Rel(from, path)
		if err != nil {
			return err
		}
		switch {
		case entry.Name() == ".terraform":
			return fs.SkipDir
		case entry.IsDir():
			return os.MkdirAll(filepath.Join(to, name), 0o755)
		case strings.HasPrefix(entry.Name(), ".terraform.lock"), strings.Contains(entry.Name(), ".tfstate"), strings.HasSuffix(name, ".go"):
			return nil
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return executable.Write(filepath.Join(to, name), content)
	})
	if err != nil {
		t.Fatal(err)
	}
}

// run returns what terraform prints, and fails the test when it fails.
func (w workspace) run(t *testing.T, folder string, args ...string) string {
	t.Helper()
	out, err := w.try(folder, args...)
	if err != nil {
		t.Fatalf("terraform %s in %s: %v\n%s", strings.Join(args, " "), folder, err, out)
	}
	return out
}

func (w workspace) try(folder string, args ...string) (string, error) {
	cmd := exec.Command("terraform", args...)
	cmd.Dir = filepath.Join(w.dir, folder)
	cmd.Env = w.env
	// init must not attach, because it would then skip the check of the provider's version.
	if args[0] == "test" || args[0] == "validate" {
		attach, err := runningProvider()
		if err != nil {
			return "", err
		}
		cmd.Env = append(slices.Clip(w.env), attach)
	}
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// allowDestroy lets Terraform clean up after its tests, which prevent_destroy would refuse. mistakes_test.go tests
// that.
func (w workspace) allowDestroy(t *testing.T, module string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(w.dir, module, "*.tf"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		mustWrite(t, filepath.Dir(file), filepath.Base(file), regexp.MustCompile(`(?m)^\s*prevent_destroy .*$`).ReplaceAllString(string(content), ""))
	}
}

func folders(t *testing.T, pattern string) []string {
	t.Helper()
	found, err := filepath.Glob(pattern + "/*.tf")
	for i, file := range found {
		found[i] = filepath.Dir(file)
	}
	if found = slices.Compact(found); err != nil || len(found) == 0 {
		t.Fatalf("%s: found %v, %v", pattern, found, err)
	}
	return found
}

// watchSources keeps Go from reusing a result after a change of the modules or scripts, which only child processes read.
func watchSources(t *testing.T) {
	t.Helper()
	if err := errors.Join(cluster.WatchSources("."), cluster.WatchSources("../scripts")); err != nil {
		t.Fatal(err)
	}
}

func TestEverythingIsFormatted(t *testing.T) {
	watchSources(t)
	if _, err := exec.LookPath("terraform"); err != nil {
		t.Skip("NOT CHECKED, terraform is not on the PATH")
	}
	out, err := exec.Command("terraform", "fmt", "-check", "-recursive", "-diff").CombinedOutput()
	if err != nil {
		t.Errorf("run terraform fmt -recursive terraform: %v\n%s", err, out)
	}
}

func TestEveryFolderIsValid(t *testing.T) {
	t.Parallel()
	w := mustWorkspace(t)
	for _, folder := range append(folders(t, "live/*"), "live/staging/_global", "live/staging/eu-west-1") {
		t.Run(folder, func(t *testing.T) {
			t.Parallel()
			w.run(t, folder, "init", "-backend=false", "-no-color")
			w.run(t, folder, "validate", "-no-color")
		})
	}
}

// event is a line of terraform test -json.
type event struct {
	Type string `json:"type"`
	Run  string `json:"@testrun"`

	TestRun struct {
		Status string `json:"status"`
	} `json:"test_run"`
	Diagnostic struct {
		Summary string `json:"summary"`
		Detail  string `json:"detail"`
	} `json:"diagnostic"`
	Plan struct {
		Changes []struct {
			Address string `json:"address"`
			Change  struct {
				Actions []string                `json:"actions"`
				Before  struct{ Region string } `json:"before"`
			} `json:"change"`
		} `json:"resource_changes"`
	} `json:"test_plan"`
	State *struct {
		Outputs map[string]struct {
			Value json.RawMessage `json:"value"`
		} `json:"outputs"`
	} `json:"test_state"`
}

// made is what a module's outputs were after one run of its tests.
type made map[string]json.RawMessage

func (m made) mustDecode(t *testing.T, output string, into any) {
	t.Helper()
	if err := json.Unmarshal(m[output], into); err != nil {
		t.Fatalf("output %s: %v: %.200s", output, err, m[output])
	}
}

// result is what terraform test said of one run.
type result struct {
	name, status string
	diagnostics  []string
	planned      []string          // every change in the plan, such as "create aws_vpc.main"
	regions      map[string]string // of each resource that existed
	seen         bool              // whether a plan was told
	outputs      made
}

// test runs the tests of a module. The result without a name has the diagnostics of no run.
func (w workspace) test(t *testing.T, module string) (results []*result, err error) {
	t.Helper()
	w.run(t, module, "init", "-backend=false", "-no-color")
	out, err := w.try(module, "test", "-json", "-verbose")
	runs := make(map[string]*result)
	for line := range strings.Lines(out) {
		var e event
		if json.Unmarshal([]byte(line), &e) != nil {
			t.Errorf("terraform said %s", line)
			continue
		}
		r := runs[e.Run]
		if r == nil {
			r = &result{name: e.Run, outputs: make(made), regions: make(map[string]string)}
			runs[e.Run], results = r, append(results, r)
		}
		if e.Type == "diagnostic" {
			r.diagnostics = append(r.diagnostics, e.Diagnostic.Summary+": "+e.Diagnostic.Detail)
		}
		if e.Type == "test_run" && e.TestRun.Status != "" {
			r.status = e.TestRun.Status
		}
		for _, c := range e.Plan.Changes {
			r.seen = true
			r.regions[c.Address] = c.Change.Before.Region
			if actions := strings.Join(c.Change.Actions, " "); actions != "no-op" && actions != "read" {
				r.planned = append(r.planned, actions+" "+c.Address)
			}
		}
		if e.State != nil {
			for name, output := range e.State.Outputs {
				r.outputs[name] = output.Value
			}
		}
	}
	return results, err
}

// testModule runs the module's tests, each as a subtest, and returns the outputs
// after each run that applied.
func testModule(t *testing.T, w workspace, module string) map[string]made {
	t.Helper()
	w.allowDestroy(t, module)
	results, err := w.test(t, module)
	outputs := make(map[string]made)
	var others []string
	for _, r := range results {
		if r.status == "" {
			others = append(others, r.diagnostics...)
			continue
		}
		outputs[r.name] = r.outputs
		t.Run(r.name, func(t *testing.T) {
			if r.status != "pass" {
				t.Errorf("%s: %s", r.status, strings.Join(r.diagnostics, "\n"))
			}
			if strings.HasSuffix(r.name, "_changes_nothing") && (!r.seen || len(r.planned) > 0) {
				t.Errorf("the plan is to %s", strings.Join(r.planned, ", "))
			}
			if r.name == "what_terraform_must_forget" {
				checkForgotten(t, r)
			}
		})
	}
	if err != nil || len(outputs) == 0 {
		t.Errorf("terraform test in %s: %v, %d runs\n%s", module, err, len(outputs), strings.Join(others, "\n"))
	}
	return outputs
}

// checkForgotten compares the plan after the loss of us-east-1 with what the operator takes out of the state before. A
// resource that is left there cannot be reached. A resource of another region must stay.
func checkForgotten(t *testing.T, r *result) {
	t.Helper()
	const page = "../docs/operations/regions.md"
	content, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	m := regexp.MustCompile(`terraform state list \| grep -E '([^']+)' \|\n`).FindSubmatch(content)
	if m == nil {
		t.Fatalf("%s has no list of what to take out of the state", page)
	}
	forgotten := regexp.MustCompile(string(m[1]))
	found := 0
	for address, region := range r.regions {
		changes := slices.ContainsFunc(r.planned, func(p string) bool { return strings.HasSuffix(p, " "+address) })
		switch matches := forgotten.MatchString(address); {
		case matches && region != "us-east-1" && !strings.Contains(address, "us-east-1"):
			t.Errorf("%s has %s taken out of the state, which exists: its region is %q", page, address, region)
		case !matches && region == "us-east-1" && changes:
			t.Errorf("%s leaves %s in the state, which Terraform could not reach", page, address)
		case matches:
			found++
		}
	}
	if found < 20 {
		t.Errorf("only %d resources of the lost region were found", found)
	}
}

func TestModules(t *testing.T) {
	t.Parallel()
	w := mustWorkspace(t)
	for _, module := range folders(t, "modules/*") {
		t.Run(filepath.Base(module), func(t *testing.T) {
			t.Parallel()
			outputs := testModule(t, w, module)
			if check := machines[filepath.Base(module)]; check != nil && !t.Failed() {
				check(t, outputs)
			}
		})
	}
}

// TestAlarmsPointAtWhatIsWritten looks up every section that the modules send an
// operator to.
func TestAlarmsPointAtWhatIsWritten(t *testing.T) {
	files, err := filepath.Glob("modules/*/*.tf")
	if err != nil {
		t.Fatal(err)
	}
	found := 0
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range regexp.MustCompile(`([A-Za-z0-9/]+\.md), \\"([^"\\]+)\\"`).FindAllStringSubmatch(string(content), -1) {
			found++
			document, err := os.ReadFile(filepath.Join("..", m[1]))
			if err != nil {
				t.Errorf("%s: %v", file, err)
			} else if !regexp.MustCompile(`(?m)^#+ ` + regexp.QuoteMeta(m[2]) + `$`).Match(document) {
				t.Errorf("%s points at %q in %s, which has no such heading", file, m[2], m[1])
			}
		}
	}
	if found < 3 {
		t.Errorf("found only %d alarms that say where to read on", found)
	}
}
