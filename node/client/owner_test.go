//go:build unix

package client

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

func TestRootLeavesAnOutboxToItsOwner(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root can write into another user's outbox")
	}
	const owner = 4321
	dir := t.TempDir()
	if err := os.Chown(dir, owner, owner); err != nil {
		t.Skip("this system has no other users:", err)
	}
	box := mustOutbox(t, OutboxConfig{Dir: dir, Receipts: true})
	mustPut(t, box, request())
	if _, err := box.Flush(t.Context(), mustNew(t, mustRestorable(t).command.Endpoint)); err != nil {
		t.Fatal(err)
	}
	if n, _, err := box.Resend(t.Context(), recordedAt); n != 1 || err != nil {
		t.Fatalf("%d punches were put back, %v; want 1", n, err)
	}
	err := filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err != nil {
			return err
		}
		if stat, ok := info.Sys().(*syscall.Stat_t); ok && (stat.Uid != owner || stat.Gid != owner) {
			t.Errorf("%s belongs to %d:%d, want %d", path, stat.Uid, stat.Gid, owner)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
