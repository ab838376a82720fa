//go:build !linux

package firstrun

import "syscall"

// endWithParent does nothing, because only Linux can signal a child when its parent dies. The next run stops a server
// that was left behind.
func endWithParent(*syscall.SysProcAttr) {}
