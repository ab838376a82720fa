//go:build !linux

package reserve

// release does nothing, because nodes run on other systems only for development.
func release([]byte) {}
