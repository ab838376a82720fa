package testkit

import (
	"net/http"
	"os"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// A deployment whose second node cannot start must name that node, and leave nothing of the first one running.
func TestAFailedStartLeavesNothingRunning(t *testing.T) {
	longtest.SkipUnlessKept(t)
	defer goleak.VerifyNone(t)
	defer http.DefaultClient.CloseIdleConnections()
	folder, err := os.MkdirTemp("", "kept-") // unlike with t.TempDir, PostgreSQL's account can be let in
	if err == nil {
		err = os.Chmod(folder, 0o755) // the database enters this folder under another account
	}
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(folder) //nolint:errcheck // it only has the evidence of the failure that the test wants
	t.Setenv("TMPDIR", folder)

	addrs, err := cluster.FreeAddrs(1)
	if err != nil {
		t.Fatal(err)
	}
	_, err = launch(Config{Regions: []string{"eu-west", "us-east"}, Flags: []string{"--peer-addr=" + addrs[0]}})
	if err == nil || !strings.Contains(err.Error(), "us-east-n1") || !strings.Contains(err.Error(), "address already in use") {
		t.Errorf("two nodes on one address: got %v, want an error that names the second node and the cause", err)
	}
}
