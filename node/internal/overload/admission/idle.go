package admission

import (
	"errors"
	"os"
	"syscall"
)

// Idle finds the moments in which a processor of this process has no work.
//
// Go's goroutines have no priorities. But a processor asks the network poller when no goroutine can run, and the poller
// reports files in the order in which they became ready. So a goroutine that waits for its own byte in a pipe comes after
// the work under way, and after the requests that have arrived. The runtime also asks the poller every 10 ms, so a long
// computation cannot stop that goroutine.
type Idle struct {
	read, write *os.File
	poller      syscall.RawConn
}

// Open opens the pipe. It must come before Wait, and Close must be called.
func (i *Idle) Open() (err error) {
	if i.read, i.write, err = os.Pipe(); err != nil {
		return err
	}
	if i.poller, err = i.read.SyscallConn(); err != nil {
		return errors.Join(err, i.Close())
	}
	return nil
}

// Wait returns the next time that a processor has no work, or at once after Close. It is not safe for concurrent use.
func (i *Idle) Wait() {
	var one [1]byte
	written := false
	// A plain Read would find the byte without the poller. This Read waits for the poller when the function returns false.
	_ = i.poller.Read(func(uintptr) bool { // it fails after Close
		if written {
			return true
		}
		_, err := i.write.Write(one[:])
		written = err == nil
		return !written
	})
	if written {
		_, _ = i.read.Read(one[:]) // it fails after Close
	}
}

// Close closes the pipe.
func (i *Idle) Close() error { return errors.Join(i.read.Close(), i.write.Close()) }
