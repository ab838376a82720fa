package reserve

import (
	"bytes"
	"runtime"
	"runtime/debug"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

var garbage []byte

func TestABallastTakesNoMemoryEvenOnPagesThatWereUsed(t *testing.T) {
	const size = 16 << 20
	t.Setenv("GOGC", "100")
	garbage = bytes.Repeat([]byte{1}, 2*size)
	garbage = nil
	runtime.GC()

	ballast := New(size)
	resident := make([]byte, size/unix.Getpagesize())
	_, _, errno := unix.Syscall(unix.SYS_MINCORE, uintptr(unsafe.Pointer(&ballast[0])), size, uintptr(unsafe.Pointer(&resident[0])))
	if errno == unix.EINVAL {
		t.Skip("the kernel's pages are larger than those of Go's heap, so the ballast is not aligned")
	}
	if n := bytes.Count(resident, []byte{1}); errno != 0 || n > 0 {
		t.Errorf("%d of the ballast's %d pages are resident (%v), want none", n, len(resident), errno)
	}
}

func TestTheCollectorWaitsForTheReserveAndHalfOfTheHeap(t *testing.T) {
	const reserve, live = 16 << 20, 64 << 20
	t.Setenv("GOGC", "")
	t.Setenv("GOMEMLIMIT", "")
	defer debug.SetGCPercent(debug.SetGCPercent(100))
	ballast := New(reserve)
	garbage = make([]byte, live)
	runtime.GC()

	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	if room := stats.NextGC - stats.HeapAlloc; room < reserve+live/2-(1<<20) || room > reserve+live/2+(2<<20) {
		t.Errorf("the next collection comes after %d MiB, want %d", room>>20, (reserve+live/2)>>20)
	}
	garbage = nil
	runtime.KeepAlive(ballast)
}
