package load

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"runtime"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// Processors are the processors that this process may use.
type Processors struct{ all []int }

// OwnProcessors returns the processors of the calling thread, which are those of the process unless Split was called.
func OwnProcessors() (p Processors, err error) {
	var set unix.CPUSet
	if err := unix.SchedGetaffinity(0, &set); err != nil {
		return p, fmt.Errorf("the processors of this process: %w", err)
	}
	for i := 0; len(p.all) < set.Count(); i++ {
		if set.IsSet(i) {
			p.all = append(p.all, i)
		}
	}
	return p, nil
}

// Split keeps this process on one half of the processors, and nodes and database on the other half. Otherwise a generator
// of more punches than nodes can carry takes the processors from these nodes. A second call includes processes that have
// started since. One processor cannot be split, and Split then reports false.
func (p Processors) Split(others Processes) (bool, error) {
	if len(p.all) < 2 {
		return false, nil
	}
	rest := len(p.all) - len(p.all)/2
	return true, errors.Join(pin(os.Getpid(), p.all[rest:]), others.Pin(p.all[:rest]...))
}

// Supply measures the first processor of nodes and database in each second, and sends the values when ctx ends. A virtual
// machine can lose half of its speed to its neighbours, and its host can take the processor away.
// The speed comes from the processor time of a fixed work, so other processes of this machine do not count.
func (p Processors) Supply(ctx context.Context) <-chan []Supply {
	supply := make(chan []Supply, 1)
	go func() {
		var bySecond []Supply
		var samples []float64
		defer func() { supply <- bySecond }()
		runtime.LockOSThread() // never unlocked: the thread ends with the goroutine, and its pin with it
		var set unix.CPUSet
		set.Set(p.all[0])
		if unix.SchedSetaffinity(0, &set) != nil {
			return
		}
		stolen := Stolen(p.all[0])
		for began := time.Now(); routine.Sleep(ctx, sampleEvery); {
			samples = append(samples, sampleSpeed())
			for time.Since(began) >= time.Duration(len(bySecond)+1)*time.Second {
				taken := min(time.Second, Stolen(p.all[0])-stolen)
				stolen += taken
				speed := slices.Sorted(slices.Values(samples))[len(samples)/2]
				bySecond = append(bySecond, Supply{Speed: speed * (1 - taken.Seconds()), Stolen: taken.Seconds()})
				samples = samples[len(samples)-1:]
			}
		}
	}()
	return supply
}

// sampleEvery gives a second enough samples for a median. A sample takes about 0.1 ms, a five-hundredth of this time.
const sampleEvery = 50 * time.Millisecond

func sampleSpeed() float64 {
	var before, after unix.Timespec
	var block [sha256.Size]byte
	_ = unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &before) // every Linux has this clock
	for range 300 {
		block = sha256.Sum256(block[:])
	}
	_ = unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &after)
	return 1 / float64(max(1, after.Nano()-before.Nano()))
}

// Join ends what Split began.
func (p Processors) Join(others Processes) error {
	return errors.Join(pin(os.Getpid(), p.all), others.Pin(p.all...))
}

// Pin keeps the processes and their children on the processors with these numbers.
func (p Processes) Pin(to ...int) (err error) {
	stats := readStats(true)
	for _, roots := range [][]int{p.Nodes, p.Database} {
		for pid := range stats.descend(roots) {
			err = errors.Join(err, pin(pid, to))
		}
	}
	return err
}

// pin keeps all threads of a process on some processors. A thread that starts later inherits them.
func pin(pid int, to []int) error {
	var set unix.CPUSet
	for _, i := range to {
		set.Set(i)
	}
	tasks, err := os.ReadDir(fmt.Sprintf("/proc/%d/task", pid))
	if errors.Is(err, os.ErrNotExist) {
		return nil // it has ended since
	}
	if err != nil {
		return err
	}
	for _, task := range tasks {
		thread, err := strconv.Atoi(task.Name())
		if err != nil {
			return err
		}
		if err := unix.SchedSetaffinity(thread, &set); err != nil && !errors.Is(err, unix.ESRCH) {
			return fmt.Errorf("the processors of process %d: %w", pid, err)
		}
	}
	return nil
}
