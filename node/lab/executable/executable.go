// Package executable writes the programs and scripts that tests start.
//
// Linux refuses to start a file that any process has open for writing, with "text file busy" (ETXTBSY). If one test forks while
// another writes a script, the child inherits the open file and keeps it until its own exec, which may be after the writer has
// closed the script and tried to start it. So no fork may happen while the file is open.
package executable

import (
	"os"
	"syscall"
)

// Write writes a file that everybody may execute, and that can be started as soon as Write returns.
func Write(path string, content []byte) error {
	// Go's one probe for pidfds forks without ForkLock. Finding a process runs that probe now, or waits for its end.
	if self, err := os.FindProcess(os.Getpid()); err == nil {
		_ = self.Release() // it only closes a descriptor
	}
	// Go holds ForkLock for writing while it starts a process.
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	return os.WriteFile(path, content, 0o755)
}
