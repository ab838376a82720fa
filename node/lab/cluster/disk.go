package cluster

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
)

// smallDisk is about twice what a new database needs for the random drill, including its log.
const smallDisk = "size=512m,mode=0711"

// UseSmallDisk restarts a single PostgreSQL server on a file system in memory, which FillDisk can fill without harm to the
// machine. It needs root on Linux. The data ends with the cluster, even if its folder is kept.
func (d *Database) UseSmallDisk(ctx context.Context) error {
	if err := d.Kill(AllRegions); err != nil {
		return err
	}
	data := filepath.Join(d.ws.dir, "data")
	aside := data + ".old"
	if err := errors.Join(os.Rename(data, aside), os.Mkdir(data, 0o711)); err != nil {
		return err
	}
	if err := runDiskCommand(ctx, "mount", "-t", "tmpfs", "-o", smallDisk, "tmpfs", data); err != nil {
		return err
	}
	d.ws.mounted = data
	if err := runDiskCommand(ctx, "mv", filepath.Join(aside, "postgres"), data); err != nil {
		return err
	}
	return d.Restart(ctx, AllRegions)
}

// FillDisk takes all space that is left on the file system of UseSmallDisk, until free is called.
func (d *Database) FillDisk() (free func() error, err error) {
	if d.ws.mounted == "" {
		return nil, errors.New("cluster: FillDisk needs UseSmallDisk")
	}
	ballast, err := os.Create(filepath.Join(d.ws.mounted, "ballast"))
	if err != nil {
		return nil, err
	}
	free = func() error { return errors.Join(ballast.Close(), os.Remove(ballast.Name())) }
	for block := make([]byte, 1<<20); err == nil; {
		_, err = ballast.Write(block)
	}
	if !errors.Is(err, syscall.ENOSPC) {
		return nil, errors.Join(err, free())
	}
	return free, nil
}

func (w *workspace) unmount() error {
	if w.mounted == "" {
		return nil
	}
	//nolint:noctx // it must run after a cancellation too, and a lazy unmount does not wait
	if text, err := exec.Command("umount", "--lazy", w.mounted).CombinedOutput(); err != nil {
		return fmt.Errorf("cluster: umount: %w: %s", err, text)
	}
	return nil
}

func runDiskCommand(ctx context.Context, name string, args ...string) error {
	if text, err := exec.CommandContext(ctx, name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("cluster: %s: %w: %s", name, err, text)
	}
	return nil
}
