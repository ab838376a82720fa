package firstrun

import "syscall"

// endWithParent has the kernel stop the child if init is killed or its terminal is closed.
func endWithParent(a *syscall.SysProcAttr) { a.Pdeathsig = syscall.SIGINT }
