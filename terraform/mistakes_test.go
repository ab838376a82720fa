package terraform_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// mistake is a change that Terraform must refuse. The module is applied as in its own tests, and then with the change.
// Mistakes that a validation or a condition refuses are runs of the module's tests.
type mistake struct {
	before, change string // variables
	want           string // in the refusal
}

var mistakes = map[string]map[string]mistake{
	"global": {
		"the_first_key_moves": {change: `primary = "eu-west-1"`, want: "has lifecycle.prevent_destroy set"},
		"a_region_goes_with_its_backups": {
			change: `regions = ["us-east-1", "eu-west-1"]`,
			want:   `aws_kms_replica_key.other["ap-south-1"] has lifecycle.prevent_destroy set`,
		},
		"a_region_with_machines_is_retired": {
			change: "regions = [\"us-east-1\", \"eu-west-1\"]\nretired = [\"ap-south-1\"]",
			want:   "ap-south-1 still has machines: i-0123456789abcdef0",
		},
	},
	"cockroachdb": {
		"fewer_servers_than_there_are": {before: "servers = 6", change: "servers = 3", want: "refused: it is a member of the database"},
	},
}

// kept are the resources that no `terraform destroy` of a module may take away. Terraform destroys everything
// after a test.
var kept = map[string][]string{
	"global": {`aws_kms_replica_key.other["eu-west-1"]`, "aws_route53_zone.public", "aws_route53_zone.internal"},
}

func TestMistakesAreRefused(t *testing.T) {
	t.Parallel()
	for module, list := range mistakes {
		t.Run(module, func(t *testing.T) {
			t.Parallel()
			w := mustWorkspace(t)
			folder := filepath.Join("modules", module)
			tests := filepath.Join(w.dir, folder, "tests")
			usual := filepath.Join(tests, module+".tftest.hcl")
			content, err := os.ReadFile(usual)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.Remove(usual); err != nil {
				t.Fatal(err)
			}
			variables, _, _ := strings.Cut(string(content), "\nrun ")
			for name, m := range list {
				mustWrite(t, tests, name+".tftest.hcl", variables+"\nrun \"before\" {\nvariables {\n"+m.before+"\n}\n}\nrun \""+name+"\" {\nvariables {\n"+m.change+"\n}\n}\n")
			}
			w.answer(t, "describe-instances", "i-0123456789abcdef0")
			w.answer(t, "check-server", "refused: it is a member of the database")
			results, _ := w.test(t, folder) // it fails: Terraform cannot even clean up
			destroy := ""
			for _, r := range results {
				destroy += strings.Join(strings.Fields(strings.Join(r.diagnostics, " ")), " ")
				m, ok := list[r.name]
				if r.name == "before" && r.status != "pass" {
					t.Errorf("the module was not applied: %s", r.diagnostics)
				}
				if !ok {
					continue
				}
				delete(list, r.name)
				if said := strings.Join(strings.Fields(strings.Join(r.diagnostics, " ")), " "); (r.status != "error" && r.status != "fail") || !strings.Contains(said, m.want) {
					t.Errorf("%s: %s, want %q, terraform said %s", r.name, r.status, m.want, said)
				}
			}
			for name := range list {
				t.Errorf("%s was not tried", name)
			}
			for _, kept := range kept[module] {
				if !strings.Contains(destroy, "Resource "+kept+" has lifecycle.prevent_destroy set") {
					t.Errorf("terraform destroy would take %s away", kept)
				}
			}
		})
	}
}
