package reserve

import "golang.org/x/sys/unix"

// release returns the pages of a ballast to the kernel. They read as zeros afterwards, as they did before.
func release(ballast []byte) {
	// The kernel rounds the length up to whole pages, which could clear an object that follows the ballast.
	whole := len(ballast) - len(ballast)%unix.Getpagesize()
	_ = unix.Madvise(ballast[:whole], unix.MADV_DONTNEED) // a ballast that stays resident only costs memory
}
