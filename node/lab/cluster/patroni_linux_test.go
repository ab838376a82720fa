package cluster

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// leaves returns the values of a YAML document by their paths.
func leaves(t *testing.T, document string) map[string]string {
	t.Helper()
	var root any
	if err := yaml.Unmarshal([]byte(document), &root); err != nil {
		t.Fatalf("%v\n%s", err, document)
	}
	found := make(map[string]string)
	var walk func(path string, value any)
	walk = func(path string, value any) {
		children, ok := value.(map[string]any)
		if !ok {
			found[path] = fmt.Sprint(value)
		}
		for key, child := range children {
			walk(path+"."+key, child)
		}
	}
	walk("", root)
	return found
}

func TestTheLabRunsTheConfigurationOfTheHowTo(t *testing.T) {
	page, err := os.ReadFile("../../../docs/operations/replicated-postgresql.md")
	if err != nil {
		t.Fatal(err)
	}
	h := &host{region: "us-east", addr: "h:1", member: &member{dir: "/m", api: "h:2", peer: "h:3", etcd: &host{addr: "h:4"}}}
	fill := (&Database{engine: Engine{Path: "/m/bin"}}).placeholders(h, []*host{h})
	etcdAsYAML := regexp.MustCompile(`(?m)^(\w+)=`).ReplaceAllString(etcdConfig, "$1: ")
	for name, shipped := range map[string]string{"patroni.yml": patroniConfig, "etcd.env": etcdAsYAML} {
		if !strings.Contains(string(page), name) {
			t.Errorf("the how-to does not use %s", name)
		}
		want, got := leaves(t, shipped), leaves(t, fill.Replace(shipped))
		if !slices.Equal(slices.Sorted(maps.Keys(want)), slices.Sorted(maps.Keys(got))) {
			t.Errorf("%s: the lab has the settings %v, want those of %v", name, got, want)
		}
		for key, value := range want {
			local := strings.HasPrefix(value, "/") || strings.Contains(value, "$")
			if changed := got[key] != value; changed != local || strings.Contains(got[key], "$") {
				t.Errorf("%s: %s is %q in the lab and %q in the file; want all addresses and paths replaced, and nothing else", name, key, got[key], value)
			}
		}
		for _, variable := range regexp.MustCompile(`\$(\w+)`).FindAllStringSubmatch(shipped, -1) {
			if !strings.Contains(string(page), " "+variable[1]+"=") {
				t.Errorf("%s: the how-to does not set %s", name, variable[0])
			}
		}
	}
}

// mustStartPatroni returns a context that outlasts a failover and a rewind on a busy machine.
func mustStartPatroni(t *testing.T, distance bool) (*Database, context.Context) {
	t.Helper()
	longtest.Skip(t, "it starts three members of Patroni")
	if _, err := FindEngine(Patroni); err != nil {
		t.Skip(err)
	}
	d := mustStartDatabase(t, Config{Engine: Patroni, Dir: testDir(t), Distance: distance})
	ctx, cancel := context.WithTimeout(t.Context(), 2*testDeadline)
	t.Cleanup(cancel)
	return d, ctx
}

// statesIn returns the states, such as T for stopped, of the processes that work in a folder or below it. It finds them
// otherwise than the lab does.
func statesIn(dir string) (states []string) {
	links, _ := filepath.Glob("/proc/[0-9]*/cwd")
	for _, link := range links {
		if cwd, _ := os.Readlink(link); strings.HasPrefix(cwd, dir) {
			if stat, err := os.ReadFile(filepath.Join(filepath.Dir(link), "stat")); err == nil {
				states = append(states, strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))[0])
			}
		}
	}
	return states
}

func TestPatroniLosesAndRegainsARegion(t *testing.T) {
	d, ctx := mustStartPatroni(t, true)
	before, err := d.Roles(ctx)
	if err != nil || before != (Roles{Primary: "us-east", Standby: "eu-west"}) {
		t.Fatalf("roles %+v, %v; want the first region as the primary, and its nearest as the standby", before, err)
	}
	const write = `SELECT pg_logical_emit_message(true, 'test', '')`
	mustTakeAtLeast(t, d.AdminURL(), write, roundTrips[0][1])
	if url := d.URLAs(nodeUser, DatabaseName, "eu-west"); strings.Contains(url, "target_session_attrs") ||
		!strings.Contains(url, "@"+d.hosts[1].addr+","+d.hosts[0].addr+","+d.hosts[2].addr+"/") {
		t.Errorf("the nodes of eu-west get %s, want all hosts, their own first, and no help to find the primary", url)
	}
	if err := execute(ctx, d.URL(before.Standby), "CREATE TABLE kept AS SELECT 1 AS one"); err != nil {
		t.Fatalf("the lab's own URL from a standby's region: %v", err)
	}
	if err := d.Switchover(ctx); err != nil {
		t.Fatal(err)
	}
	mustTakeAtLeast(t, d.AdminURL(), write, roundTrips[1][0])
	if commit, err := d.AwaitCommit(ctx, before.Primary); err != nil || commit.Region != before.Standby {
		t.Errorf("after the switchover: %+v, %v; want a commit in %s", commit, err, before.Standby)
	}

	dir := d.hosts[0].member.dir
	if err := d.Freeze(before.Primary); err != nil {
		t.Fatal(err)
	}
	for { // the keeper alone stays awake
		states := statesIn(dir)
		if len(states) > 5 && len(slices.DeleteFunc(slices.Clone(states), func(s string) bool { return s == "T" })) == 1 {
			break
		}
		if !routine.Sleep(ctx, pollEvery) {
			t.Fatalf("the processes of a frozen region have the states %v", states)
		}
	}
	if err := errors.Join(d.Thaw(before.Primary), d.Kill(before.Primary)); err != nil {
		t.Fatal(err)
	}
	if left := statesIn(dir); len(left) > 0 || d.Running(before.Primary) {
		t.Errorf("a killed region has processes in the states %v", left)
	}
	if err := errors.Join(d.Restart(ctx, before.Primary), d.WaitReplicated(ctx)); err != nil {
		t.Fatal(err)
	}
	if got := mustQuery[int](t, d.URL(before.Primary), "SELECT one FROM kept"); got != 1 {
		t.Errorf("got %d, want 1", got)
	}
}

func TestPatroniCommitsAgainWhenASecondRegionReturns(t *testing.T) {
	d, ctx := mustStartPatroni(t, false)
	roles, err := d.Roles(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if err := execute(ctx, d.URL(roles.Primary), "CREATE TABLE kept AS SELECT 1 AS one"); err != nil {
		t.Fatal(err)
	}
	// The primary dies first. If it lived to see its standby go, it would strike that standby from etcd some seconds before
	// it names another, and after a death in between Patroni promotes nobody.
	if err := errors.Join(d.Kill(roles.Primary), d.Kill(roles.Standby), d.Restart(ctx, roles.Standby)); err != nil {
		t.Fatal(err)
	}
	if _, err := d.AwaitCommit(ctx, roles.Primary); err != nil {
		t.Fatal(err)
	}
	if got := mustQuery[int](t, d.URL(roles.Primary), "SELECT one FROM kept"); got != 1 {
		t.Errorf("got %d, want 1", got)
	}
}

// With etcd3 in patroni.yml, Patroni 3.0.2 gives the lock back to the old primary and rewinds the new one.
func TestPatroniKeepsTheNewPrimaryWhenTheOldOneWakes(t *testing.T) {
	d, ctx := mustStartPatroni(t, false)
	old := d.hosts[0].region
	if err := d.Freeze(old); err != nil {
		t.Fatal(err)
	}
	commit, err := d.AwaitCommit(ctx, old)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(execute(ctx, d.URL(commit.Region), "CREATE TABLE kept AS SELECT 1 AS one"), d.Thaw(old)); err != nil {
		t.Fatal(err)
	}
	if roles, err := d.Roles(ctx); err != nil || roles.Primary != commit.Region {
		t.Fatalf("roles %+v, %v; want %s to stay the primary", roles, err, commit.Region)
	}
	if got := mustQuery[int](t, d.URL(old), "SELECT one FROM kept"); got != 1 {
		t.Errorf("got %d, want 1", got)
	}
}

// The drills measure from the commit that AwaitCommit sees, so it must wait for a standby as a punch does.
func TestAwaitCommitWaitsForAStandby(t *testing.T) {
	d, ctx := mustStartPatroni(t, false)
	for _, h := range d.hosts[1:] { // without their etcd members, so that the primary keeps its lock
		signalDescendants(h.process.pid(), syscall.SIGSTOP)
	}
	done := make(chan error, 1)
	go func() {
		_, err := d.AwaitCommit(ctx, AllRegions)
		done <- err
	}()
	const waiting = `SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE '%emit_message%'`
	for mustQuery[int](t, d.urlOfHost(d.hosts[0]), waiting) == 0 {
		if len(done) > 0 || !routine.Sleep(ctx, pollEvery) {
			t.Fatalf("AwaitCommit did not wait for the frozen standbys: %v", <-done)
		}
	}
	if err := errors.Join(d.Thaw(AllRegions), <-done); err != nil {
		t.Error(err)
	}
}

// The kernel sends lastSignal when the lab dies. The program's child has a session of its own, has lost its parent and is
// frozen, like the postmaster of a frozen region.
func TestAKeeperEndsDetachedProcesses(t *testing.T) {
	dir := t.TempDir()
	c := kept(command{path: "/bin/sh", args: []string{"-c", `(setsid sh -c 'echo detached; exec sleep 600' &); exec sleep 600`}})
	cmd := exec.CommandContext(context.Background(), c.path, c.args...)
	cmd.Dir, cmd.SysProcAttr = dir, attributes(c)
	out, err := cmd.StdoutPipe()
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	if line, err := bufio.NewReader(out).ReadString('\n'); err != nil {
		t.Errorf("got %q, %v; want the word of the child", line, err)
	}
	signalDescendants(cmd.Process.Pid, syscall.SIGSTOP)
	if err := cmd.Process.Signal(c.lastSignal); err != nil {
		t.Error(err)
	}
	_ = cmd.Wait() // a keeper's status is always 1
	if left := statesIn(dir); len(left) > 0 {
		t.Errorf("the keeper has left processes in the states %v", left)
	}
}

// On an overloaded machine a keeper may not finish in time, and is killed. Its descendants must not stay behind.
func TestAKeeperThatIsKilledLeavesNoProcess(t *testing.T) {
	dir, ctx := t.TempDir(), testContext(t)
	script := `(setsid sleep 600 &); exec sleep 600`
	p, err := newTestSpawner(t).start(kept(command{path: "/bin/sh", args: []string{"-c", script}, dir: dir, log: filepath.Join(dir, "log")}))
	if err != nil {
		t.Fatal(err)
	}
	for len(statesIn(dir)) < 3 && routine.Sleep(ctx, pollEvery) {
	}
	pids := processesIn(t, dir)
	late, cancel := context.WithCancel(ctx)
	cancel()
	if err := p.end(late, syscall.Signal(0)); err == nil { // a signal without effect
		t.Error("got no error, want that the keeper was killed")
	}
	mustVanish(t, pids...)
}
