package firstrun

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

const oldestPostgres = 15

// postgresFolders are where Debian, Red Hat and Homebrew keep servers that are not on the PATH.
var postgresFolders = []string{"/usr/lib/postgresql/*/bin", "/usr/pgsql-*/bin", "/opt/homebrew/opt/postgresql@*/bin", "/usr/local/opt/postgresql@*/bin"}

var majorVersion = regexp.MustCompile(`[0-9]+`)

// findPostgres returns the folder of the newest installed server, or of the major version that made the trial's data.
func findPostgres(ctx context.Context, dir string, patterns []string) (string, error) {
	var folders []string
	if path, err := exec.LookPath("postgres"); err == nil {
		if path, err = filepath.EvalSymlinks(path); err == nil { // initdb is beside the link's target
			folders = append(folders, filepath.Dir(path))
		}
	}
	for _, pattern := range patterns {
		matches, _ := filepath.Glob(pattern) // the patterns are valid
		folders = append(folders, matches...)
	}
	text, _ := os.ReadFile(filepath.Join(dir, dataFolder, "PG_VERSION")) // a new trial has none
	needed := strings.TrimSpace(string(text))
	best := ""
	newest := oldestPostgres - 1
	for _, folder := range folders {
		said, _ := output(ctx, filepath.Join(folder, "initdb"), "--version") // a package of client programs has no initdb
		major := majorVersion.FindString(said)
		if n, _ := strconv.Atoi(major); n > newest && (needed == "" || needed == major) {
			best = folder
			newest = n
		}
	}
	switch {
	case best != "":
		return best, nil
	case needed != "":
		return "", fmt.Errorf("the trial in %s needs PostgreSQL %.8q, which made its data; install that version, or name a new folder", dir, needed)
	}
	return "", fmt.Errorf("a trial needs the programs of PostgreSQL %d or newer; install the package postgresql (Debian, Ubuntu), "+
		"postgresql-server (Fedora, Red Hat) or postgresql@17 (Homebrew), or put the folder of postgres and initdb on the PATH", oldestPostgres)
}

// server is the PostgreSQL of a trial.
type server struct {
	bin, dir string
	lock     *os.File
}

func (s server) data() string { return filepath.Join(s.dir, dataFolder) }

// run runs one of PostgreSQL's programs until it exits, and asks it to stop when ctx ends. The program gets a process
// group of its own, so that Ctrl-C reaches only init, which stops the node before the database.
func (s server) run(ctx context.Context, program string, args ...string) error {
	log, err := os.OpenFile(filepath.Join(s.dir, serverLog), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close() //nolint:errcheck // only the child writes

	cmd := exec.CommandContext(ctx, filepath.Join(s.bin, program), args...)
	cmd.Dir = s.dir
	cmd.Stdout = log
	cmd.Stderr = log
	cmd.ExtraFiles = []*os.File{s.lock}
	cmd.Env = append(os.Environ(), "LC_ALL=C") // the user's locale may not be installed

	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	endWithParent(cmd.SysProcAttr)
	// SIGINT asks PostgreSQL for a fast shutdown.
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGINT) }
	cmd.WaitDelay = startTimeout
	// For endWithParent, the kernel treats the thread that started the child as its parent, so that thread must stay
	// alive.
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w; see %s", program, err, log.Name())
	}
	return nil
}
