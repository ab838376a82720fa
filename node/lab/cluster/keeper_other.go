//go:build unix && !linux

package cluster

import (
	"errors"
	"syscall"
)

// checkKeeper keeps the engine Patroni from starting, so kept and signalDescendants are never called.
func checkKeeper() error {
	return errors.New("the engine patroni needs Linux, which lets the lab find the processes that Patroni detaches")
}

func kept(c command) command { return c }

func signalDescendants(int, syscall.Signal) {}

func groupRuns(group int) bool { return syscall.Kill(-group, 0) == nil }
