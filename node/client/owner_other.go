//go:build !unix

package client

import "os"

// createForOwner does nothing, because on Windows a new file inherits the permissions of its folder.
func (folder) createForOwner(string, os.FileMode) {}
