// Package atomicfile replaces a file as a whole, so that a reader or a crash finds either the old content or the new.
//
// It exists because renameio.WriteFile has two defaults that do not suit keys and settings. It prefers the mode of the old file
// to the given one, and it prepares the new file in TMPDIR, where the file gets that folder's group and security label.
package atomicfile

import (
	"io/fs"
	"os"
	"path/filepath"

	"github.com/google/renameio/v2"
)

// Write replaces a file by one with this content and exactly this mode, whatever the umask is.
func Write(path string, content []byte, mode fs.FileMode) error {
	return Replace(path, func(file *os.File) error {
		if _, err := file.Write(content); err != nil {
			return err
		}
		return file.Chmod(mode)
	})
}

// Replace calls fill with an empty file that only its owner can read. If fill succeeds, Replace syncs that file and gives it the
// name path. Until then, its name is a dot, the name in path and a random number.
func Replace(path string, fill func(*os.File) error) error {
	pending, err := renameio.NewPendingFile(path, renameio.WithTempDir(filepath.Dir(path)), renameio.WithPermissions(0o600))
	if err != nil {
		return err
	}
	defer pending.Cleanup() //nolint:errcheck // it has work only after another error
	if err := fill(pending.File); err != nil {
		return err
	}
	return pending.CloseAtomicallyReplace()
}
