package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// A keeper is a process between the lab and a program whose children detach themselves, as Patroni's postmaster does.
// The keeper is a subreaper: the kernel makes it the parent of every orphan below it. So the lab finds all processes of
// the program among the keeper's descendants, and the keeper ends them all when the program or the lab is gone. A PID
// namespace would do the same, but needs root.
//
// The keeper is this executable again, which may be any test, so it takes over before main.
func init() { //nolint:gochecknoinits // see above
	if len(os.Args) > 3 && os.Args[1] == keeperArgument {
		fmt.Fprintln(os.Stderr, "keeper:", keep(os.Args[2], os.Args[3:]))
		os.Exit(1)
	}
}

const keeperArgument = "--punchclock-lab-keeper"

// quitWait is how long PostgreSQL has for an immediate shutdown, which frees its shared memory. It takes milliseconds.
const quitWait = 2 * time.Second

// checkKeeper is nil where a keeper can run.
func checkKeeper() error { return nil }

// kept returns a command that runs c below a keeper. SIGTERM ends the keeper with all its descendants, and SIGHUP
// does so without any shutdown.
func kept(c command) command {
	account := "-"
	if c.credential != nil {
		account = fmt.Sprintf("%d:%d", c.credential.Uid, c.credential.Gid)
	}
	c.args = append([]string{keeperArgument, account, c.path}, c.args...)
	c.path = "/proc/self/exe"
	c.credential = nil
	c.lastSignal = syscall.SIGTERM
	c.crashSignal = syscall.SIGHUP
	return c
}

// keep runs a program until it ends or a signal comes. It returns the reason when no descendant is left.
func keep(account string, program []string) error {
	if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return err
	}
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGHUP)
	c := command{lastSignal: syscall.SIGTERM}
	var as syscall.Credential
	if _, err := fmt.Sscanf(account, "%d:%d", &as.Uid, &as.Gid); err == nil {
		c.credential = &as
	}
	cmd := exec.CommandContext(context.Background(), program[0], program[1:]...)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = attributes(c)
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan syscall.WaitStatus, 1)
	empty := make(chan struct{})
	go reap(cmd.Process.Pid, ended, empty)
	reason := errors.New("told to end")
	ending := []syscall.Signal{syscall.SIGQUIT, syscall.SIGCONT}
	select {
	case sig := <-signals:
		if sig == syscall.SIGHUP {
			ending = []syscall.Signal{syscall.SIGSTOP, syscall.SIGKILL} // so that none reacts to the death of another
		}
		_ = cmd.Process.Kill() // first, or it would start its children again
	case status := <-ended:
		reason = fmt.Errorf("%s ended with wait status %#x", program[0], status)
	}
	for _, sig := range ending {
		signalDescendants(os.Getpid(), sig)
	}
	for {
		select {
		case <-empty:
			return reason
		case <-time.After(quitWait):
			signalDescendants(os.Getpid(), syscall.SIGKILL)
		}
	}
}

// reap waits for all children. It reports the end of one of them, and closes empty when none is left.
func reap(pid int, ended chan<- syscall.WaitStatus, empty chan<- struct{}) {
	defer close(empty)
	for {
		var status syscall.WaitStatus
		switch child, err := syscall.Wait4(-1, &status, 0, nil); {
		case errors.Is(err, syscall.ECHILD):
			return
		case child == pid:
			ended <- status
			pid = 0 // another process may get the number
		}
	}
}

// signalDescendants signals every process below root. It looks again until it finds no new one, because a process may
// fork before the signal reaches it.
func signalDescendants(root int, sig syscall.Signal) {
	signalled := make(map[int]bool)
	for found := true; found; {
		found = false
		for _, pid := range descendants(root) {
			if !signalled[pid] {
				signalled[pid] = true
				found = true
				_ = syscall.Kill(pid, sig) // fails when it has just ended
			}
		}
	}
}

// descendants returns the processes below root, parents first.
func descendants(root int) []int {
	children := make(map[int][]int)
	for _, p := range processTable() {
		children[p.parent] = append(children[p.parent], p.pid)
	}
	below := slices.Clone(children[root])
	for i := 0; i < len(below); i++ {
		below = append(below, children[below[i]]...)
	}
	return below
}

// groupRuns reports whether a process of the group still runs. A zombie does not, and in a container nothing may reap it.
func groupRuns(group int) bool {
	return slices.ContainsFunc(processTable(), func(p processEntry) bool { return p.group == group && p.state != 'Z' })
}

type processEntry struct {
	pid, parent, group int
	state              rune
}

func processTable() (table []processEntry) {
	files, _ := filepath.Glob("/proc/[0-9]*/stat") // fails on a bad pattern only
	for _, file := range files {
		stat, _ := os.ReadFile(file) // empty when the process has just ended
		var p processEntry
		p.pid, _ = strconv.Atoi(filepath.Base(filepath.Dir(file)))
		// These fields follow the name, which is in parentheses and may contain anything.
		if _, err := fmt.Sscanf(string(stat[bytes.LastIndexByte(stat, ')')+1:]), " %c %d %d", &p.state, &p.parent, &p.group); err == nil {
			table = append(table, p)
		}
	}
	return table
}
