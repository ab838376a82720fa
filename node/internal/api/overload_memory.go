package api

import (
	"sync/atomic"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxHeld limits the memory of punches and batches that are admitted and not yet answered. While the database is
	// stalled they wait for the whole punch timeout, and without a limit 240 large batches take a node to 2.1 GiB.
	maxHeld = 512 << 20
	// maxHeldByBatches keeps half of the memory for single punches, because a person waits for those and nobody waits for
	// a batch.
	maxHeldByBatches = maxHeld / 2
	// heldByPunch estimates the memory of one waiting punch: its goroutine's stack, its place in the queue, and
	// uncollected garbage. 61,440 waiting punches were measured at 2 GiB. maxHeld therefore allows 16,384 single punches,
	// which is one full queue.
	heldByPunch = 32 << 10
	// heldByByte estimates the memory for each byte of a batch's body. The buffer may be twice as large as the body, and
	// the decoded punches and the response take as much again.
	heldByByte = 4
	// leastItem is the size in bytes of the shortest valid punch in a batch. batchMemory assumes that all punches are
	// this short, because many short punches take more memory than a few long ones, and their number is unknown until the
	// body is read.
	leastItem = 75
)

// memory is a budget for the memory of punches in progress. Each request reserves an estimate before its body is read and
// releases it when it is answered. A request that does not fit is refused with Overloaded, so that a stalled database
// cannot make the node run out of memory. It is safe for concurrent use.
type memory struct{ held atomic.Int64 }

// hold reserves n bytes, or returns Overloaded if the total would then exceed limit. After a successful hold the caller
// must call release.
func (m *memory) hold(n, limit int64) error {
	if m.held.Add(n) > limit {
		m.held.Add(-n)
		return punch.Retryable(punch.Overloaded, time.Second, "this node has no memory for more requests; retry after the time in Retry-After", nil)
	}
	return nil
}

func (m *memory) release(n int64) { m.held.Add(-n) }

// batchMemory returns the most memory that a batch with a body of this length can take. length is -1 if the caller did
// not announce it.
func batchMemory(length, maxBody int64) int64 {
	if length < 0 || length > maxBody {
		length = maxBody
	}
	return length*heldByByte + min(length/leastItem+1, batchWorkers)*heldByPunch
}
