package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/gofrs/flock"
)

// keptFolders is how many folders stay of processes that are gone. Failed tests leave data and logs as evidence, some
// hundred megabytes each. Without a bound they have filled a disk.
const keptFolders = 5

// ownerFile is in each Folder. The folder's process locks it, and the kernel unlocks it when that process ends.
const ownerFile = "owner"

// Folder is a temporary folder of this process.
type Folder struct {
	Path  string
	owner *flock.Flock
}

// NewFolder makes a folder in parent, or in the system's temporary folder. Its name begins with punchclock- and kind. It
// removes the older folders of processes that are gone, except the newest keptFolders. The caller must end the folder
// with Remove, Leave or Keep.
func NewFolder(parent, kind string) (*Folder, error) {
	if parent == "" {
		parent = os.TempDir()
	}
	prune(parent)
	path, err := os.MkdirTemp(parent, "punchclock-"+kind)
	if err != nil {
		return nil, err
	}
	if path, err = filepath.Abs(path); err != nil {
		return nil, err
	}
	f := &Folder{Path: path, owner: flock.New(filepath.Join(path, ownerFile))}
	if err := f.owner.Lock(); err != nil {
		return nil, errors.Join(err, f.Remove())
	}
	return f, nil
}

// Remove removes the folder.
func (f *Folder) Remove() error {
	defer f.Leave()
	return os.RemoveAll(f.Path)
}

// Leave leaves the folder behind until keptFolders newer ones are left behind.
func (f *Folder) Leave() { _ = f.owner.Close() } // the end of the process unlocks it too

// Keep leaves the folder behind for good.
func (f *Folder) Keep() error {
	defer f.Leave()
	return os.Remove(filepath.Join(f.Path, ownerFile))
}

// prune removes the folders of processes that are gone, except the newest. An error means that another process removes
// the same folder, or that it belongs to another account. Then the folder is not this process's concern.
func prune(parent string) {
	type left struct {
		path  string
		since time.Time
	}
	var gone []left
	files, _ := filepath.Glob(filepath.Join(parent, "punchclock-*", ownerFile)) // fails on a bad pattern only
	for _, file := range files {
		if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && abandoned(file) {
			gone = append(gone, left{filepath.Dir(file), info.ModTime()})
		}
	}
	slices.SortFunc(gone, func(a, b left) int { return b.since.Compare(a.since) })
	for _, f := range gone[min(keptFolders, len(gone)):] {
		_ = os.RemoveAll(f.path)
	}
}

// abandoned reports whether no process has the file locked.
func abandoned(file string) bool {
	owner := flock.New(file, flock.SetFlag(os.O_RDWR)) // without O_CREATE, because Keep may just have removed the file
	defer func() { _ = owner.Close() }()
	locked, _ := owner.TryLock() // a file that cannot be opened is not abandoned
	return locked
}
