//go:build !linux

package status

// diskSpace always reports that the space is unknown, because the data directory can only be found in Debian's layout.
func diskSpace(string) (free, used float64, known bool) { return 0, 0, false }
