package terraform_test

import (
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// `make rehearsal` boots these scripts. These tests hold what needs neither root nor systemd.

func pythonAndUser(t *testing.T) (python, username string) {
	t.Helper()
	// By its own path: what starts a python3 on the PATH may change the PATH.
	path, err := exec.Command("python3", "-c", "import sys; print(sys.executable)").Output()
	if err != nil {
		t.Skipf("python3 does not run: %v", err)
	}
	me, err := user.Current()
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(string(path)), me.Username
}

// TestFoldersAreOpenUnderAStrictUmask runs the scripts as the node's unit does, which has UMask=0077.
func TestFoldersAreOpenUnderAStrictUmask(t *testing.T) {
	python, me := pythonAndUser(t)
	stored, env := store(t)
	mustWrite(t, stored, "secret", `{"node.key": "key"}`)
	mustWrite(t, stored, "empty", "")
	const emptySum = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"
	for name, script := range map[string]string{
		"secrets":  python + ` machine/fetch-secrets "$1/a/b" ` + me + " secret",
		"artifact": "machine/fetch-artifact empty " + emptySum + ` "$1/a/b/program"`,
	} {
		root := t.TempDir()
		cmd := exec.Command("sh", "-c", "umask 077; "+script, "sh", root)
		cmd.Env = env
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", name, err, out)
		}
		for _, folder := range []string{"a", "a/b"} {
			info, err := os.Stat(filepath.Join(root, folder))
			if err != nil {
				t.Fatal(err)
			}
			if info.Mode().Perm() != 0o755 {
				t.Errorf("%s: folder %s has the mode %v, which keeps the service's user out", name, folder, info.Mode())
			}
		}
	}
}

func TestTheApplyWaitsForHealthyNodes(t *testing.T) {
	const one, two = "i-1\thealthy\tNone\ni-2\tunhealthy\tHealth checks failed", "i-1\thealthy\tNone\ni-2\thealthy\tNone"
	for name, c := range map[string]struct {
		responses []string
		settings  string
		fails     []string
	}{
		"nodes that start":     {[]string{"refused", "", one, two}, "", nil},
		"a node stays sick":    {[]string{one}, "NODES_TIMEOUT=1 POLL=1", []string{"only 1 of 2", "Health checks failed", "aws logs tail --region r /logs"}},
		"no machine registers": {[]string{""}, "NODES_TIMEOUT=1 POLL=1", []string{"no node is registered", "describe-scaling-activities"}},
		"an evacuated region":  {[]string{one}, "NODES_TIMEOUT=0", nil},
		"a witness":            {[]string{""}, "LEAST=0", nil},
		"a limit with a unit":  {[]string{two}, "NODES_TIMEOUT=20m", []string{"must be a number of seconds"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := mustAnswer(t)
			w.answer(t, "describe-target-health", c.responses...)
			cmd := exec.Command("modules/nodes/files/await-nodes")
			cmd.Env = slices.Concat(w.env, strings.Fields("REGION=r GROUP=g TARGETS=t LEAST=2 LOGS=/logs POLL=0 "+c.settings))
			out, err := cmd.CombinedOutput()
			if (err != nil) != (c.fails != nil) {
				t.Errorf("%v, want a failure: %t\n%s", err, c.fails != nil, out)
			}
			for _, want := range c.fails {
				if !strings.Contains(string(out), want) {
					t.Errorf("want %q in\n%s", want, out)
				}
			}
			if len(c.responses) > 1 && strings.Count(w.calls(t), "\n") != len(c.responses) {
				t.Errorf("want %d calls, until both nodes are healthy, got\n%s", len(c.responses), w.calls(t))
			}
		})
	}
}
