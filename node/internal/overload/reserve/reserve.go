// Package reserve makes the garbage collector run less often on a small heap, by a heap ballast. The collector starts when
// the heap has doubled, so it counts the ballast twice, although the ballast itself takes no memory.
package reserve

// New returns a ballast of the given size. The caller must keep it alive, and must not touch it.
func New(bytes int) []byte {
	ballast := make([]byte, bytes)
	// Go clears the whole allocation unless all of its pages are new to the process, which makes them resident.
	release(ballast)
	return ballast
}
