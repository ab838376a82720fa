package bench

import (
	"context"
	"time"

	"golang.org/x/sys/unix"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

const (
	// burst is the CPU time that limited processes may save up. A real core runs a garbage collection, a large fold or a
	// cluster of arrivals at full speed, and the limit must not stretch them to several times their length. Over a minute,
	// a full bucket adds less than 1% to a fifth of a core.
	burst = 100 * time.Millisecond
	// slice is the CPU time that they get in one go while the bucket is empty. It keeps their pauses short.
	slice = 2500 * time.Microsecond
)

// limitCPU holds processes to a share of a core until ctx ends. It works like a container's CPU quota with a burst, but
// needs no privilege: a token bucket of CPU time, with SIGSTOP while the bucket is empty. Credit that accrues while this
// function wakes late stays in the bucket, so a busy machine does not lower the share.
func limitCPU(ctx context.Context, share float64, pids []int) {
	signal := func(sig unix.Signal) {
		for _, pid := range pids {
			_ = unix.Kill(pid, sig) // the load notices a process that has ended
		}
	}
	clocks := make([]int64, len(pids))
	spent := func() (sum time.Duration) {
		for i, pid := range pids {
			var now unix.Timespec
			if unix.ClockGettime(int32(^pid<<3|2), &now) == nil { // the id that clock_getcpuclockid(3) returns
				sum += time.Duration(now.Nano() - clocks[i])
				clocks[i] = now.Nano()
			}
		}
		return sum
	}
	spent()
	credit := burst
	last := time.Now()
	// The processes have one core, so they cannot spend their credit in less time than it is worth.
	for routine.Sleep(ctx, max(slice, credit/2)) {
		now := time.Now()
		credit = min(burst, credit+time.Duration(share*float64(now.Sub(last)))-spent())
		last = now
		if credit < 0 {
			signal(unix.SIGSTOP)
			routine.Sleep(ctx, time.Duration(float64(slice-credit)/share))
			signal(unix.SIGCONT)
		}
	}
}
