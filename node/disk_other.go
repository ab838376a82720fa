//go:build !linux

package node

// diskSpace knows nothing here, because only Debian's layout leads to a data directory.
func diskSpace(string) (free, used float64, known bool) { return 0, 0, false }
