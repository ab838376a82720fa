package adminapi

import (
	"fmt"
	"time"
)

// Upkeep is what a node knows of the backups and the disk of PostgreSQL. It is up to a minute old.
type Upkeep struct {
	Backup     *Backup `json:"backup,omitempty"`      // nil if the packaged backup has never succeeded
	BackupCopy *Backup `json:"backup_copy,omitempty"` // nil without a second disk
	Disk       *Disk   `json:"disk,omitempty"`        // nil if the node cannot see it
}

// Backup is the last good backup in one place.
type Backup struct {
	At      time.Time `json:"at,omitzero"` // zero if there is none
	Warning string    `json:"warning,omitempty"`
}

func (b *Backup) String() string {
	if b.At.IsZero() {
		return "never"
	}
	return b.At.UTC().Format(time.RFC3339)
}

// Disk is the file system of the database's data directory.
type Disk struct {
	Free      float64 `json:"free"` // 0 to 1
	FreeBytes int64   `json:"free_bytes"`
	Warning   string  `json:"warning,omitempty"`
}

func (d *Disk) String() string {
	return fmt.Sprintf("%.0f%% free (%.1f GB)", 100*d.Free, float64(d.FreeBytes)/1e9)
}

// Each calls show for the backup, its copy and the disk, skipping those that are unknown. warning is empty if all is
// well. Each does nothing if u is nil.
func (u *Upkeep) Each(show func(subject, text, warning string)) {
	if u == nil {
		return
	}
	if b := u.Backup; b != nil {
		show("last backup", b.String(), b.Warning)
	}
	if b := u.BackupCopy; b != nil {
		show("last backup copy", b.String(), b.Warning)
	}
	if d := u.Disk; d != nil {
		show("database disk", d.String(), d.Warning)
	}
}
