//go:build linux

package cluster

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

// ownNetworkVariable tells a test's process that it already has a network namespace of its own.
const ownNetworkVariable = "PUNCHCLOCK_LAB_TEST_OWN_NETWORK"

// inOwnNetwork runs a test's body in a new process with a network namespace of its own. newNetwork adds an address to
// the namespace of its caller, and Chromium aborts its pending connections with ERR_NETWORK_CHANGED whenever an address
// comes or goes. In the machine's namespace, the body would therefore break the browser tests that run beside it.
func inOwnNetwork(t *testing.T, body func(*testing.T)) {
	t.Helper()
	if os.Getenv(ownNetworkVariable) != "" {
		body(t)
		return
	}
	cmd := exec.CommandContext(testContext(t), "/proc/self/exe", "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), ownNetworkVariable+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	output, err := cmd.CombinedOutput()
	switch {
	case errors.Is(err, os.ErrPermission):
		t.Skip("this account may not make a network namespace:", err)
	case err != nil:
		t.Fatalf("%v:\n%s", err, output)
	case bytes.Contains(output, []byte("--- SKIP")):
		t.Skipf("%s", output)
	}
}
