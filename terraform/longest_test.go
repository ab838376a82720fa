package terraform_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"
)

// resource is one instance in Terraform's state.
type resource struct {
	Address, Mode, Type string
	Values              map[string]any
}

// all returns the values at a path such as "rule.id", through every list on the way. The step * takes every value of
// a map. Unset values are left out.
func (r resource) all(path string) []string { return descend(r.Values, strings.Split(path, ".")) }

func (r resource) get(path string) string { return strings.Join(r.all(path), ",") }

func descend(value any, path []string) (found []string) {
	switch v := value.(type) {
	case nil:
	case []any:
		for _, item := range v {
			found = append(found, descend(item, path)...)
		}
	case map[string]any:
		for key, item := range v {
			if len(path) > 0 && (path[0] == key || path[0] == "*") {
				found = append(found, descend(item, path[1:])...)
			}
		}
	default:
		if len(path) == 0 {
			found = append(found, fmt.Sprint(v))
		}
	}
	return found
}

// state holds the managed resources after an apply.
type state []resource

func (s state) ofType(kind string) (found state) {
	for _, r := range s {
		if r.Type == kind {
			found = append(found, r)
		}
	}
	return found
}

// must returns the resource whose address ends with suffix.
func (s state) must(t *testing.T, suffix string) resource {
	t.Helper()
	for _, r := range s {
		if strings.HasSuffix(r.Address, suffix) {
			return r
		}
	}
	t.Fatalf("the state has no resource %s", suffix)
	return resource{}
}

type stateModule struct {
	Resources []resource
	Children  []stateModule `json:"child_modules"`
}

func (m stateModule) flatten() (s state) {
	for _, r := range m.Resources {
		if r.Mode == "managed" {
			s = append(s, r)
		}
	}
	for _, child := range m.Children {
		s = append(s, child.flatten()...)
	}
	return s
}

// TestAWSWouldTakeTheLongestDeployment checks rules that only AWS enforces: neither mocks nor an emulator know them.
// The apply starts from an empty state, so it also fails when a count or for_each needs a value that AWS assigns.
func TestAWSWouldTakeTheLongestDeployment(t *testing.T) {
	t.Parallel()
	const folder = "modules/region/tests/longest"
	w := mustWorkspace(t)
	w.allowDestroy(t, "modules/global")
	w.run(t, folder, "init", "-backend=false", "-no-color")
	out, err := w.try(folder, "test", "-json", "-verbose")
	var s state
	for line := range strings.Lines(out) {
		var e struct {
			Diagnostic struct{ Severity, Address, Summary, Detail string }
			State      struct {
				Root stateModule `json:"root_module"`
			} `json:"test_state"`
		}
		if json.Unmarshal([]byte(line), &e) != nil {
			t.Errorf("terraform said %.2000s", line)
		}
		if e.Diagnostic.Severity == "error" {
			t.Errorf("%s: %s: %s", e.Diagnostic.Address, e.Diagnostic.Summary, e.Diagnostic.Detail)
		}
		s = append(s, e.State.Root.flatten()...)
	}
	if err != nil || len(s) == 0 {
		t.Fatalf("terraform test in %s: %v, with %d resources", folder, err, len(s))
	}
	t.Run("limits", func(t *testing.T) { checkLimits(t, s) })
	t.Run("roles", func(t *testing.T) { checkRoles(t, s) })
	t.Run("resource policies", func(t *testing.T) { checkResourcePolicies(t, s) })
}

// mustUnpack returns the files and commands in user data, as one text.
func mustUnpack(t *testing.T, userData string) string {
	t.Helper()
	packed, err := base64.StdEncoding.DecodeString(userData)
	if err != nil {
		t.Fatal(err)
	}
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	content, err := io.ReadAll(reader)
	if err != nil {
		t.Fatal(err)
	}
	config := mustParse(t, strings.TrimPrefix(string(content), "#cloud-config"))
	return strings.Join(append(config.all("write_files.content"), config.all("*")...), "\n")
}

// mustParse makes a JSON object readable by paths.
func mustParse(t *testing.T, document string) (r resource) {
	t.Helper()
	if err := json.Unmarshal([]byte(document), &r.Values); err != nil {
		t.Fatalf("%v: %.200s", err, document)
	}
	return r
}
