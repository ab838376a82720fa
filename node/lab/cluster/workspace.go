package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/punchclock/punchclock/node/internal/plumbing/certs"
)

// workspace belongs to all processes of one cluster: a folder for data and logs, the thread that starts the processes,
// and their part of the loopback network.
type workspace struct {
	dir      string
	folder   *Folder     // dir
	wanted   bool        // the user asked for the folder, so it stays for good
	keep     atomic.Bool // the folder stays
	released atomic.Bool // the links and networks are closed
	mounted  string      // the file system of UseSmallDisk, if there is one
	certs    certs.Dir
	spawner  *spawner
	loopback loopback
	network  *network // nil unless each region has its own
	log      *slog.Logger
	// pick is freeAddrs. Tests replace it.
	pick func(host string, n int) ([]string, error)

	mu    sync.Mutex // guards links
	links []*Proxy   // those of Config.Distance
}

func newWorkspace(cfg Config) (*workspace, error) {
	folder, err := NewFolder(cfg.Dir, "")
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	dir := folder.Path
	// The database may run under another account. It must reach its folder inside, and need not list this one.
	if err := errors.Join(os.Chmod(dir, 0o711), os.Mkdir(filepath.Join(dir, "logs"), 0o755), os.Mkdir(filepath.Join(dir, "data"), 0o711)); err != nil { // all are folders
		return nil, fmt.Errorf("cluster: %w", errors.Join(err, folder.Remove()))
	}
	w := &workspace{dir: dir, folder: folder, wanted: cfg.KeepDir, certs: certs.Dir(filepath.Join(dir, "certs")), loopback: newLoopback(), log: cfg.Log, pick: freeAddrs}
	if cfg.Networks {
		if w.network, err = newNetwork(len(cfg.Regions), cfg.between); err != nil {
			return nil, errors.Join(fmt.Errorf("cluster: %w", err), folder.Remove())
		}
		w.pick = freshAddrs
	}
	w.spawner = newSpawner(cfg.Log, w.network)
	if err := w.makeCertificates(cfg, certificateLife); err != nil {
		return nil, errors.Join(err, w.release(), folder.Remove())
	}
	w.keep.Store(cfg.KeepDir)
	return w, nil
}

func (w *workspace) logFile(name string) string { return filepath.Join(w.dir, "logs", name+".log") }

// release ends the thread, the links and the networks.
func (w *workspace) release() error {
	w.spawner.close()
	if w.released.Swap(true) {
		return nil
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	errs := []error{w.unmount()}
	for _, p := range w.links {
		errs = append(errs, p.close())
	}
	if w.network != nil {
		errs = append(errs, w.network.close())
	}
	return errors.Join(errs...)
}

// close ends the thread and the networks and removes the folder. After a failure, or when keep is set, the folder stays
// as evidence.
func (w *workspace) close(failure error) error {
	failure = errors.Join(failure, w.release())
	if failure != nil {
		return fmt.Errorf("%w\ndata and logs are kept in %s", errors.Join(failure, w.leave()), w.dir)
	}
	if w.keep.Load() {
		return w.leave()
	}
	if err := w.folder.Remove(); err != nil {
		return fmt.Errorf("cluster: %w", err)
	}
	return nil
}

// leave leaves the folder behind.
func (w *workspace) leave() error {
	if w.wanted {
		return w.folder.Keep()
	}
	w.folder.Leave()
	return nil
}

// abandon closes after a start that failed. Only the logs stay, because the data was never in use. Nothing stays when
// the caller gave up.
func (w *workspace) abandon(ctx context.Context, failure error) error {
	failure = errors.Join(failure, w.release())
	if w.keep.Load() {
		return fmt.Errorf("%w\ndata and logs are kept in %s", errors.Join(failure, w.leave()), w.dir)
	}
	if errors.Is(ctx.Err(), context.Canceled) {
		return errors.Join(failure, w.folder.Remove())
	}
	w.folder.Leave()
	err := os.RemoveAll(filepath.Join(w.dir, "data"))
	return errors.Join(fmt.Errorf("%w\nlogs are kept in %s", failure, filepath.Join(w.dir, "logs")), err)
}
