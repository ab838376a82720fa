package firstrun

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/gofrs/flock"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// The files of a trial, beside its settings.
const (
	trialLock  = "trial.lock"    // held by init; it also marks the folder as a trial's
	serverLock = "postgres.lock" // inherited by PostgreSQL, so it is held until the last of its processes has ended
	serverLog  = "postgres.log"
	dataFolder = "postgres"
	socketName = ".s.PGSQL.5432"
	// maxSocketPath is macOS's limit in bytes. Linux allows 107.
	maxSocketPath = 103
)

// TrialURLFile returns the file that holds the URL of a trial's database. The socket may be elsewhere in each run.
func TrialURLFile(dir string) string { return filepath.Join(dir, "database-url") }

// RunTrial runs a PostgreSQL server in the folder dir, an absolute path, for as long as use runs. The server has no TCP
// port, and its socket is in a folder that only this user can enter. If the server stops, the context of use ends.
func RunTrial(ctx context.Context, dir string, use func(context.Context) error) error {
	if os.Geteuid() == 0 {
		return errors.New("--trial: PostgreSQL refuses to run as root; run the same command as an ordinary user, without sudo, " +
			"or leave out --trial to install Punchclock on this machine")
	}
	bin, err := findPostgres(ctx, dir, postgresFolders)
	if err != nil {
		return err
	}
	claim, err := claimFolder(dir)
	if err != nil {
		return fmt.Errorf("--trial: %w", err)
	}
	defer claim.Close() //nolint:errcheck // never written

	s := server{bin: bin, dir: dir}
	if s.lock, err = os.OpenFile(filepath.Join(dir, serverLock), os.O_CREATE|os.O_RDWR, 0o600); err != nil {
		return err
	}
	defer s.lock.Close() //nolint:errcheck // never written
	if err := s.takeOver(ctx); err != nil {
		return err
	}
	if err := s.create(ctx); err != nil {
		return err
	}

	sockets := s.data()
	// Both PostgreSQL and its clients read a comma as a separator.
	if len(filepath.Join(sockets, socketName)) > maxSocketPath || strings.Contains(sockets, ",") {
		if sockets, err = os.MkdirTemp("/tmp", "punchclock-trial-"); err != nil { // TMPDIR may be long too
			return err
		}
		defer os.RemoveAll(sockets) //nolint:errcheck // it is empty
	}
	return s.serve(ctx, sockets, use)
}

// claimFolder makes the folder private and locks it. It refuses a folder with files that are not a trial's, because the
// trial might overwrite them.
func claimFolder(dir string) (*flock.Flock, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, trialLock)
	if _, err := os.Stat(path); err != nil && len(entries) > 0 {
		return nil, fmt.Errorf("%s has other files; name a new or empty folder", dir)
	}
	if err := os.Chmod(dir, 0o700); err != nil {
		return nil, err
	}
	claim := flock.New(path, flock.SetFlag(os.O_CREATE|os.O_RDWR))
	locked, err := claim.TryLock()
	if err != nil {
		return nil, err
	}
	if !locked {
		return nil, fmt.Errorf("a trial is already running in %s; stop it with Ctrl-C first", dir)
	}
	return claim, nil
}

// tryLock locks a file that the server will inherit. Package flock cannot do that, because it does not give out its descriptor.
func tryLock(f *os.File) error { return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) }

// takeOver stops a server that a killed run has left behind, and takes the lock. PostgreSQL's own lock files name a
// process id, which may belong to another program by now. So they are trusted only while serverLock, which the server
// inherits, shows that a server is alive, and they are removed afterwards.
func (s server) takeOver(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, startTimeout, fmt.Errorf("the PostgreSQL of an earlier run in %s does not stop", s.dir))
	defer cancel()
	err := tryLock(s.lock)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		// The error is ignored because the server may have stopped already.
		_ = execute(ctx, filepath.Join(s.bin, "pg_ctl"), "stop", "--mode=fast", "--no-wait", "--pgdata="+s.data())
	}
	for ; errors.Is(err, syscall.EWOULDBLOCK); err = tryLock(s.lock) {
		if err := pause(ctx); err != nil {
			return err
		}
	}
	if err != nil {
		return err
	}
	return errors.Join(os.RemoveAll(filepath.Join(s.data(), "postmaster.pid")), os.RemoveAll(filepath.Join(s.data(), socketName+".lock")))
}

// create makes the data folder under another name first, so that an interrupted initdb is never taken for a database.
func (s server) create(ctx context.Context) error {
	if _, err := os.Stat(s.data()); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	fresh := s.data() + ".new"
	if err := os.RemoveAll(fresh); err != nil {
		return err
	}
	err := s.run(ctx, "initdb", "--pgdata="+fresh, "--username=punchclock", "--encoding=UTF8", "--locale=C", "--auth-local=trust", "--auth-host=reject")
	if err != nil {
		return err
	}
	return os.Rename(fresh, s.data())
}

// serve starts the server, calls use once it answers, and stops it after use has returned.
func (s server) serve(ctx context.Context, sockets string, use func(context.Context) error) error {
	// The port and the user are explicit, because PGPORT and PGUSER would otherwise choose them.
	dsn := "postgres://punchclock@/punchclock?port=5432&host=" + strings.ReplaceAll(url.QueryEscape(sockets), "+", "%20")
	cfg, err := pgx.ParseConfig(dsn)
	if err == nil {
		err = atomicfile.Write(TrialURLFile(s.dir), []byte(dsn+"\n"), 0o600)
	}
	if err != nil {
		return err
	}
	cfg.Database = "postgres"

	running, stop := context.WithCancel(context.WithoutCancel(ctx)) // the node needs its database while it drains
	defer stop()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	ended := make(chan error, 1)
	go func() {
		defer cancel()
		err := s.run(running, "postgres", "-D", s.data(), "-p", "5432", "-k", sockets, "-c", "listen_addresses=", "-c", "unix_socket_permissions=0700")
		if running.Err() != nil {
			err = nil
		} else if err == nil {
			err = errors.New("the trial's PostgreSQL was stopped; the same command starts it again")
		}
		ended <- err
	}()
	if err = awaitServer(ctx, cfg); err == nil {
		err = use(ctx)
	}
	stop()
	if failure := <-ended; failure != nil {
		return failure // the server's failure is the cause of any error from use
	}
	return err
}

func awaitServer(ctx context.Context, cfg *pgx.ConnConfig) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for {
		err := statement(ctx, cfg, "SELECT 1")
		if err == nil {
			return nil
		}
		if pause(ctx) != nil {
			return fmt.Errorf("the trial's PostgreSQL has not started: %w", err)
		}
	}
}

func pause(ctx context.Context) error {
	if !routine.Sleep(ctx, 100*time.Millisecond) {
		return context.Cause(ctx)
	}
	return nil
}
