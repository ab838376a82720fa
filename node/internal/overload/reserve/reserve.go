// Package reserve sets how much garbage a node may pile up before the collector runs. That is a fixed reserve, plus half of
// the live heap. Go's default allows as much as the live heap. That makes a small node collect far too often, and doubles the
// memory of a node that holds the sessions and rules of a million employees.
package reserve

import (
	"os"
	"runtime/debug"
)

// growthPercent replaces Go's default for GOGC.
const growthPercent = 50

// New returns the heap ballast that provides the reserve. The collector counts a ballast as live, although it takes no
// memory. The caller must keep it alive, and must not touch it. If an operator has set GOGC or GOMEMLIMIT, the collector
// is left as it is, and the ballast has the given size.
func New(bytes int) []byte {
	if os.Getenv("GOGC") == "" && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetGCPercent(growthPercent)
		bytes *= 100 / growthPercent
	}
	ballast := make([]byte, bytes)
	// Go clears the whole allocation unless all of its pages are new to the process, which makes them resident.
	release(ballast)
	return ballast
}
