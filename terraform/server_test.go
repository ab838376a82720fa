package terraform_test

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestTheApplyWaitsForTheSetup(t *testing.T) {
	for name, c := range map[string]struct {
		statuses       []string
		timeout, fails string
	}{
		"a machine that starts":  {[]string{"refused", "", "Pending", "Success"}, "60", ""},
		"a setup that fails":     {[]string{"Pending", "Failed"}, "60", "has the status Failed"},
		"a machine that is away": {[]string{""}, "0", "has the status unknown"},
	} {
		w := mustAnswer(t)
		w.answer(t, "describe-instance-associations-status", c.statuses...)
		cmd := exec.Command("modules/cockroachdb/files/await-setup")
		cmd.Env = slices.Concat(w.env, strings.Fields("REGION=r INSTANCE=i ASSOCIATION=a POLL=0 TIMEOUT="+c.timeout))
		out, err := cmd.CombinedOutput()
		calls := strings.Count(w.calls(t), "\n")
		if (err != nil) != (c.fails != "") || !strings.Contains(string(out), c.fails) || calls != len(c.statuses) {
			t.Errorf("%s: %v after %d calls, want %q after %d\n%s", name, err, calls, c.fails, len(c.statuses), out)
		}
	}
}

func TestTheShellConnectsAsTheOperator(t *testing.T) {
	values := map[string]string{"address": "db1", "operations": "ops", "deployment": "punchclock"}
	profile := "id() { echo 0; }\n" + fill(t, "modules/cockroachdb/files/console.sh", values)
	for variable, user := range map[string]string{
		"PUNCHCLOCK_DATABASE_URL": "punchclock_operator", "MIGRATOR": "punchclock_migrator", "ADMIN": "root",
	} {
		out, err := exec.Command("sh", "-c", profile+"printenv "+variable).CombinedOutput()
		if url := string(out); !strings.HasPrefix(url, "postgres://"+user+"@db1:") || strings.Count(url, "."+user) != 2 {
			t.Errorf("%s is %q, %v; want name, certificate and key of %s", variable, url, err, user)
		}
	}
}

func TestTheSetupGoesOnWithoutWriteBuffering(t *testing.T) {
	setup, err := os.ReadFile("modules/cockroachdb/files/setup")
	if err != nil {
		t.Fatal(err)
	}
	step := regexp.MustCompile(`if .*write_buffering(?s:.*?)\nfi\n`).FindString(string(setup))
	for answer, goesOn := range map[string]bool{"unknown cluster setting": true, "connection refused": false} {
		err := exec.Command("bash", "-ec", "sql() { echo ERROR: "+answer+" >&2; return 1; }\n"+step).Run()
		if (err == nil) != goesOn {
			t.Errorf("after %q: %v, want that it goes on: %t", answer, err, goesOn)
		}
	}
}
