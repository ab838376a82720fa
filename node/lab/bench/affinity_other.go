//go:build !linux

package bench

import (
	"context"
	"errors"
	"os/exec"
)

var errLinux = errors.New("only Linux can keep a process on one core and tell the CPU of processes")

func limitCPU(context.Context, float64, []int) {} // pinSelf has failed before

func pinSelf(int) error { return errLinux }

func startOn(_ int, cmd *exec.Cmd) error { return cmd.Start() }

func raiseFileLimit(uint64) (uint64, error) { return 0, errLinux }

func ownCPU(int) (float64, error) { return 0, errLinux }
