package main

import (
	"bufio"
	"context"
	"fmt"
	"net/netip"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// visitor runs the real program without privileges: as nobody, if the test runs as root.
type visitor struct {
	*testing.T
	home    string
	account *syscall.Credential
	addrs   []string
}

func mustVisitor(t *testing.T) *visitor {
	t.Helper()
	longtest.SkipUnlessKept(t)
	if _, err := cluster.FindEngine(cluster.Postgres); err != nil {
		t.Skip(err)
	}
	v := &visitor{T: t}
	var err error
	v.home, err = os.MkdirTemp("/tmp", "trial") // short, and outside the test's private folder
	v.must(err)
	t.Cleanup(func() { _ = os.RemoveAll(v.home) })
	_, err = cluster.Build(t.Context(), v.home)
	v.must(err)
	if os.Geteuid() == 0 {
		v.account = &syscall.Credential{Uid: 65534, Gid: 65534}
		v.must(os.Chown(v.home, 65534, 65534))
	}
	v.addrs, err = cluster.FreeAddrs(2)
	v.must(err)
	return v
}

func (v *visitor) must(err error) {
	v.Helper()
	if err != nil {
		v.Fatal(err)
	}
}

func (v *visitor) command(args ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(v.Context(), 3*time.Minute)
	v.Cleanup(cancel)
	cmd := exec.CommandContext(ctx, filepath.Join(v.home, "punchclock"), args...)
	cmd.Dir, cmd.Env = v.home, []string{"PATH=" + os.Getenv("PATH"), "HOME=" + v.home, "PGPORT=1", "PGUSER=other", "LANG=xx_XX"}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: v.account, Setpgid: true}
	return cmd
}

func (v *visitor) expect(want string, args ...string) {
	v.Helper()
	if out, err := v.command(args...).CombinedOutput(); !strings.Contains(string(out), want) {
		v.Fatalf("punchclock %q: %v, %s; want %q", args, err, out, want)
	}
}

// start returns once the trial has printed its link, with the process id of its PostgreSQL.
func (v *visitor) start(dir string) (*exec.Cmd, int) {
	v.Helper()
	cmd := v.command("init", "--trial", dir, "--public-addr", v.addrs[0], "--ops-addr", v.addrs[1])
	cmd.Stderr = v.Output()
	out, err := cmd.StdoutPipe()
	v.must(err)
	v.must(cmd.Start())
	v.Cleanup(func() { _ = cmd.Wait() }) // if the test failed before it waited
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if strings.Contains(lines.Text(), "/board#code=") {
			text, err := os.ReadFile(filepath.Join(v.home, dir, "postgres", "postmaster.pid"))
			v.must(err)
			pid, err := strconv.Atoi(strings.Fields(string(text))[0])
			v.must(err)
			return cmd, pid
		}
	}
	v.Fatalf("the trial printed no link: %v", cmd.Wait())
	return nil, 0
}

// interrupt does what Ctrl-C does in a terminal.
func (v *visitor) interrupt(cmd *exec.Cmd, postgres int) {
	v.Helper()
	v.must(syscall.Kill(-cmd.Process.Pid, syscall.SIGINT))
	v.must(cmd.Wait())
	if syscall.Kill(postgres, 0) == nil {
		v.Fatal("PostgreSQL outlived Ctrl-C")
	}
}

// ports returns the TCP ports on which a process listens, and all of its UDP ports.
func (v *visitor) ports(pid int) (ports []uint16) {
	v.Helper()
	files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", pid))
	// A container's root may not read the links of another account's process.
	list := exec.Command("readlink", files...)
	list.SysProcAttr = &syscall.SysProcAttr{Credential: v.account}
	links, _ := list.Output() // a file may have been closed meanwhile
	if !strings.Contains(string(links), "socket:") {
		v.Fatalf("process %d shows no sockets: %s", pid, links)
	}
	for _, table := range []string{"tcp", "tcp6", "udp", "udp6"} {
		text, _ := os.ReadFile("/proc/net/" + table) // IPv6 may be off
		for line := range strings.Lines(string(text)) {
			if f := strings.Fields(line); strings.Contains(string(links), "socket:["+f[9]+"]") && (f[3] == "0A" || table[0] == 'u') {
				_, hex, _ := strings.Cut(f[1], ":")
				port, _ := strconv.ParseUint(hex, 16, 16)
				ports = append(ports, uint16(port))
			}
		}
	}
	return slices.Sorted(slices.Values(ports))
}

func TestATrialWithoutRoot(t *testing.T) {
	longtest.SkipLanding(t, "it sets up a machine, with a database of its own")
	v := mustVisitor(t)
	const dir = "my trial"
	if v.account != nil {
		if err := (&initCommand{Trial: filepath.Join(v.home, dir)}).Run(t.Context(), t.Output()); !strings.Contains(fmt.Sprint(err), "as an ordinary user") {
			t.Errorf("as root: %v, want advice", err)
		}
	}
	v.expect("has other files", "init", "--trial", ".")
	v.expect("leave out --folder", "init", "--trial", dir, "--no-start")

	cmd, postgres := v.start(dir)
	want := []uint16{netip.MustParseAddrPort(v.addrs[0]).Port(), netip.MustParseAddrPort(v.addrs[1]).Port()}
	slices.Sort(want)
	if got := v.ports(cmd.Process.Pid); !slices.Equal(got, want) {
		t.Errorf("the node has the ports %v, want only the public and the operations port, %v", got, want)
	}
	if got := v.ports(postgres); len(got) > 0 {
		t.Errorf("PostgreSQL has the ports %v, want none", got)
	}
	v.expect("already running", "init", "--trial", dir)
	v.expect("kept", "--settings", dir+"/node.yaml", "company", "create", "kept", "--name=Kept", "--home-region=shop", "--time-zone=UTC")
	v.interrupt(cmd, postgres)

	// Without the new setting, as in an earlier installation, the node gossips on loopback.
	file := filepath.Join(v.home, dir, "node.yaml")
	text, err := os.ReadFile(file)
	v.must(err)
	v.must(os.WriteFile(file, []byte(strings.Replace(string(text), `gossip-off: "true"`, "gossip-addr: 127.0.0.1:0", 1)), 0o600))
	cmd, postgres = v.start(dir)
	if got := v.ports(cmd.Process.Pid); len(got) != 4 {
		t.Errorf("with only alone: true the node has the ports %v, want gossip's TCP and UDP too", got)
	}
	v.expect("Kept", "--settings", dir+"/node.yaml", "company", "show", "kept")
	v.interrupt(cmd, postgres)
}

func TestATrialSurvivesBeingKilled(t *testing.T) {
	longtest.SkipLanding(t, "it starts PostgreSQL and a node four times")
	longtest.Skip(t, "it starts PostgreSQL and a node four times")
	v := mustVisitor(t)
	dir := `it's "a", $long ` + strings.Repeat("ü", 60)
	start := func() (*exec.Cmd, int) {
		cmd, postgres := v.start(dir)
		text, err := os.ReadFile(filepath.Join(v.home, dir, "database-url"))
		v.must(err)
		u, err := url.Parse(strings.TrimSpace(string(text)))
		v.must(err)
		sockets := u.Query().Get("host")
		t.Cleanup(func() { _ = os.Remove(sockets) })
		if info, err := os.Stat(sockets); err != nil || info.Mode().Perm() != 0o700 {
			t.Fatalf("the socket's folder %s: %v, %v; want it private", sockets, info, err)
		}
		return cmd, postgres
	}
	cmd, _ := start()
	v.expect("kept", "--settings", dir+"/node.yaml", "company", "create", "kept", "--name=Kept", "--home-region=shop", "--time-zone=UTC")
	v.must(cmd.Process.Kill())
	_ = cmd.Wait()

	cmd, postgres := start()
	v.must(syscall.Kill(postgres, syscall.SIGKILL))
	if err := cmd.Wait(); cmd.ProcessState.ExitCode() != 1 {
		t.Fatalf("after PostgreSQL died: %v, want init to fail", err)
	}

	// After a power cut, the process id in PostgreSQL's lock file may belong to another program of the user.
	other := exec.CommandContext(t.Context(), "sleep", "600")
	other.SysProcAttr = &syscall.SysProcAttr{Credential: v.account}
	cmd, postgres = start()
	v.interrupt(cmd, postgres)
	v.must(other.Start())
	v.must(os.WriteFile(filepath.Join(v.home, dir, "postgres", "postmaster.pid"), fmt.Appendln(nil, other.Process.Pid), 0o644))
	cmd, postgres = start()
	v.expect("Kept", "--settings", dir+"/node.yaml", "company", "show", "kept")
	v.interrupt(cmd, postgres)
	v.must(other.Process.Kill())
	if err := other.Wait(); !strings.Contains(fmt.Sprint(err), "killed") {
		t.Errorf("the other program ended with %v, want it left alone", err)
	}
}
