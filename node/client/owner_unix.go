//go:build unix

package client

import (
	"os"
	"syscall"
)

// createForOwner creates a missing file or folder in the name of the outbox's owner, if root is working in another user's
// outbox. Otherwise a command under sudo would leave files that the owner's gateway cannot read.
//
// It changes the owner through an open descriptor, and only of what it has just created inside the outbox, so that a link
// cannot make root give away another file. Failures are ignored, because the caller then creates the file itself, and a
// punch with the wrong owner is better than a lost one.
func (root folder) createForOwner(name string, mode os.FileMode) {
	if os.Geteuid() != 0 {
		return
	}
	dir, err := os.OpenRoot(string(root))
	if err != nil {
		return
	}
	defer dir.Close() //nolint:errcheck // it holds no data
	info, err := dir.Stat(".")
	if err != nil {
		return
	}
	owner, ok := info.Sys().(*syscall.Stat_t)
	if !ok || owner.Uid == 0 {
		return
	}

	flags := os.O_CREATE | os.O_EXCL
	if mode.IsDir() {
		if dir.Mkdir(name, mode.Perm()) != nil {
			return
		}
		flags = syscall.O_DIRECTORY
	}
	f, err := dir.OpenFile(name, flags, mode.Perm())
	if err != nil {
		return
	}
	_ = f.Chown(int(owner.Uid), int(owner.Gid))
	_ = f.Close()
	if mode.IsDir() {
		_ = root.sync(".") // makeFolder syncs only the folders that it creates
	}
}
