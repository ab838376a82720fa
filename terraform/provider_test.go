package terraform_test

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// mirrorVariable names a folder with the real provider hashicorp/aws, release 5 or 6, as `terraform providers mirror`
// or a machine's image has it.
const mirrorVariable = "PUNCHCLOCK_AWS_PROVIDER_MIRROR"

// olderProvider rewrites what release 5 does not know: a region for each resource, and a server's first network
// interface.
var olderProvider = []struct{ pattern, with string }{
	{`(?m)^  region +=.*\n`, ""},
	{`primary_network_interface \{`, "network_interface {\n    device_index = 0"},
	{`>= 6.10, < 7.0`, ">= 5.0"},
}

// installedProvider returns the first of Terraform's folders of plugins that has the real provider, or nothing.
func installedProvider() string {
	dirs := []string{
		"$TF_PLUGIN_CACHE_DIR", "$HOME/.terraform.d/plugins", "$HOME/.terraform.d/plugin-cache",
		"$HOME/.local/share/terraform/plugins", "/usr/local/share/terraform/plugins", "/usr/share/terraform/plugins",
	}
	settings, _ := os.ReadFile(cmp.Or(os.Getenv("TF_CLI_CONFIG_FILE"), os.ExpandEnv("$HOME/.terraformrc"))) // optional
	for _, m := range regexp.MustCompile(`(?:path|plugin_cache_dir)\s*=\s*"(.+?)"`).FindAllSubmatch(settings, -1) {
		dirs = append(dirs, string(m[1]))
	}
	for _, dir := range dirs {
		dir = os.ExpandEnv(dir)
		if _, err := os.Stat(filepath.Join(dir, "registry.terraform.io/hashicorp/aws")); err == nil {
			return dir
		}
	}
	return ""
}

// TestTheRealProviderTakesTheValues plans each module with a provider that checks values: enumerations, names,
// ranges, and arguments that exclude each other. The schema alone, which the other tests may have, knows none of
// them.
func TestTheRealProviderTakesTheValues(t *testing.T) {
	mirror := os.Getenv(mirrorVariable)
	if mirror == "" && !testing.Short() {
		mirror = installedProvider()
	}
	if mirror == "" {
		t.Skipf("%s names no folder with the real provider; long tests also search for one", mirrorVariable)
	}
	w := mustWorkspace(t)
	for _, module := range append(folders(t, "modules/*"), "modules/observability/logs") {
		files, err := filepath.Glob(filepath.Join(w.dir, module, "*.tf"))
		if err != nil {
			t.Fatal(err)
		}
		for _, file := range files {
			content, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			text := string(content)
			for _, r := range olderProvider {
				text = regexp.MustCompile(r.pattern).ReplaceAllString(text, r.with)
			}
			mustWrite(t, filepath.Dir(file), filepath.Base(file), text)
		}
	}
	for _, module := range folders(t, "modules/*") {
		t.Run(filepath.Base(module), func(t *testing.T) {
			test := filepath.Join(w.dir, module, "tests", filepath.Base(module)+".tftest.hcl")
			content, err := os.ReadFile(test)
			if err != nil {
				t.Fatal(err)
			}
			variables, _, _ := strings.Cut(string(content), "\nrun ")
			mustWrite(t, filepath.Dir(test), filepath.Base(test), variables+"\nrun \"plan\" {\n  command = plan\n}\n")
			w.run(t, module, "init", "-backend=false", "-no-color", "-plugin-dir="+mirror)
			w.run(t, module, "test", "-no-color")
		})
	}
}
