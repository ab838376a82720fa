// Package replicas gives a test a PostgreSQL primary with streaming standbys on loopback. Nothing fails over by itself:
// the test decides each step, so it can produce states that a failover manager passes through in a moment. The drills
// use Patroni instead.
package replicas

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// patience limits each wait on a busy machine.
const patience = time.Minute

// Server is one PostgreSQL server. It trusts every user, and its superuser and database are both called postgres.
type Server struct {
	Addr string

	tb        testing.TB
	bin, data string
	process   *exec.Cmd
	leash     io.Closer // the server ends when this closes
}

// Start returns a primary, followed by its standbys. With standbys, each commit waits for one of them.
func Start(tb testing.TB, standbys int) []*Server {
	tb.Helper()
	longtest.SkipUnlessKept(tb)
	engine, err := cluster.FindEngine(cluster.Postgres)
	if err != nil {
		tb.Skip(err)
	}
	primary := newServer(tb, engine.Path)
	primary.run("initdb", "--pgdata="+primary.data, "--username=postgres", "--auth=trust", "--locale=C", "--encoding=UTF8",
		"--no-sync", "--wal-segsize=2")
	primary.Start()
	all := []*Server{primary}
	for range standbys {
		s := newServer(tb, engine.Path)
		s.Follow(primary)
		all = append(all, s)
	}
	if standbys > 0 {
		primary.Set("synchronous_standby_names", "*")
		primary.Await(`SELECT count(*) = 1 FROM pg_stat_replication WHERE sync_state = 'sync'`)
	}
	return all
}

// URL returns a connection URL with the servers in this order.
func URL(servers ...*Server) string {
	addrs := make([]string, len(servers))
	for i, s := range servers {
		addrs[i] = s.Addr
	}
	return "postgres://postgres@" + strings.Join(addrs, ",") + "/postgres?sslmode=disable"
}

func newServer(tb testing.TB, bin string) *Server {
	tb.Helper()
	s := &Server{Addr: freeAddr(tb), tb: tb, bin: bin, data: filepath.Join(folder(tb), "data")}
	tb.Cleanup(s.Crash)
	return s
}

// Start starts a server that has crashed, as the primary or standby that it was.
func (s *Server) Start() {
	s.tb.Helper()
	host, port, _ := net.SplitHostPort(s.Addr)
	s.process, s.leash = leashed(s.tb, filepath.Dir(s.data), "QUIT", filepath.Join(s.bin, "postgres"), "-D", s.data,
		"-h", host, "-p", port, "-k", "", "-c", "shared_buffers=16MB", "-c", "wal_keep_size=256MB", "-c", "wal_retrieve_retry_interval=100ms")
	s.Await(`SELECT true`)
}

// Crash ends the server at once, without a checkpoint and without sending its standbys what they lack.
func (s *Server) Crash() {
	if s.process != nil {
		_ = s.leash.Close()
		_ = s.process.Wait() // the server was told to fail
		s.process = nil
	}
}

// Follow replaces the server's data by a copy of the primary's, and starts it as a standby.
func (s *Server) Follow(primary *Server) {
	s.tb.Helper()
	s.Crash()
	must(s.tb, os.RemoveAll(s.data))
	s.run("pg_basebackup", "--dbname="+URL(primary), "--pgdata="+s.data, "--write-recovery-conf", "--checkpoint=fast", "--no-sync")
	s.Start()
	s.Await(`SELECT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')`)
}

// Promote makes a standby a primary. Its commits wait for a standby only if the test sets synchronous_standby_names.
func (s *Server) Promote() {
	s.tb.Helper()
	s.Set("synchronous_standby_names", "")
	s.Exec(`SELECT pg_promote()`)
}

// Set changes a setting, and returns when new sessions have it.
func (s *Server) Set(name, value string) {
	s.tb.Helper()
	s.Exec(fmt.Sprintf(`ALTER SYSTEM SET %s = '%s'`, name, value))
	s.Exec(`SELECT pg_reload_conf()`)
	s.Await(fmt.Sprintf(`SELECT current_setting('%s') = '%s'`, name, value))
}

// Exec runs a statement as the superuser.
func (s *Server) Exec(sql string) {
	s.tb.Helper()
	must(s.tb, s.session(func(ctx context.Context, conn *pgx.Conn) error {
		_, err := conn.Exec(ctx, sql)
		return err
	}))
}

// Await repeats a query until it returns true.
func (s *Server) Await(sql string) {
	s.tb.Helper()
	pause := 10 * time.Millisecond // grows, because the server starts a process for each query
	for deadline := time.Now().Add(patience); ; time.Sleep(pause) {
		pause = min(2*pause, 200*time.Millisecond)
		holds, err := s.ask(sql)
		if holds {
			return
		}
		if time.Now().After(deadline) {
			log, _ := os.ReadFile(filepath.Join(filepath.Dir(s.data), "log")) // only to explain the failure
			s.tb.Fatalf("%s never returned true for %s (last error: %v). Its log:\n%s", s.Addr, sql, err, log)
		}
	}
}

// Holds reports whether a query returns true.
func (s *Server) Holds(sql string) bool {
	s.tb.Helper()
	holds, err := s.ask(sql)
	must(s.tb, err)
	return holds
}

func (s *Server) ask(sql string) (holds bool, err error) {
	err = s.session(func(ctx context.Context, conn *pgx.Conn) error {
		return conn.QueryRow(ctx, sql, pgx.QueryExecModeSimpleProtocol).Scan(&holds)
	})
	return holds, err
}

func (s *Server) session(do func(context.Context, *pgx.Conn) error) error {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	conn, err := pgx.Connect(ctx, URL(s))
	if err != nil {
		return err
	}
	defer conn.Close(ctx) //nolint:errcheck // the statement has ended
	return do(ctx, conn)
}

func (s *Server) run(program string, args ...string) {
	s.tb.Helper()
	if out, err := command(s.tb, filepath.Dir(s.data), filepath.Join(s.bin, program), args...).CombinedOutput(); err != nil {
		s.tb.Fatalf("%s: %v\n%s", program, err, out)
	}
}

// leashed starts a program that gets a signal when the returned pipe closes, which it also does if the test is killed.
func leashed(tb testing.TB, dir, signal string, args ...string) (*exec.Cmd, io.Closer) {
	tb.Helper()
	cmd := command(tb, dir, "sh", append([]string{"-c", `"$@" >>log 2>&1 & read -r _; kill -$0 $!; wait`, signal}, args...)...)
	leash, err := cmd.StdinPipe()
	must(tb, err)
	must(tb, cmd.Start())
	return cmd, leash
}

func command(tb testing.TB, dir, program string, args ...string) *exec.Cmd {
	tb.Helper()
	cmd := exec.CommandContext(context.Background(), program, args...)
	cmd.Dir = dir
	cmd.Env = append(cluster.DateEnvironment(), "PATH="+os.Getenv("PATH"), "LC_ALL=C", "TZ=UTC")
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: account(tb)}
	return cmd
}

// account returns who runs the servers, which refuse to run as root. It is nil for every other user.
func account(tb testing.TB) *syscall.Credential {
	tb.Helper()
	if os.Geteuid() != 0 {
		return nil
	}
	nobody, err := user.Lookup("nobody")
	must(tb, err)
	id, err := strconv.ParseUint(nobody.Uid, 10, 32)
	must(tb, err)
	return &syscall.Credential{Uid: uint32(id), Gid: uint32(id)}
}

// folder returns a temporary folder of the account. It could not enter one from TempDir.
func folder(tb testing.TB) string {
	tb.Helper()
	dir, err := os.MkdirTemp("", "punchclock-replica-")
	must(tb, err)
	tb.Cleanup(func() { _ = os.RemoveAll(dir) })
	if a := account(tb); a != nil {
		must(tb, os.Chown(dir, int(a.Uid), int(a.Gid)))
	}
	return dir
}

func freeAddr(tb testing.TB) string {
	tb.Helper()
	addrs, err := cluster.FreeAddrs(1)
	must(tb, err)
	return addrs[0]
}

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
