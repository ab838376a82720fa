package pgbackup

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"time"

	"github.com/gofrs/flock"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

var backupFile = regexp.MustCompile(`^(.+)-(\d{8}T\d{6}Z)\.(dump|settings\.tar|superseded)(\.age)?$`)

// linksName is the file with the public keys of sign-in links, which the timer puts beside the backups.
const linksName = "links.json"

// fileName is what the name of a backup's file says.
type fileName struct {
	database string
	began    time.Time
	isDump   bool
}

// parseName returns the zero value for any other file.
func parseName(name string) fileName {
	parts := backupFile.FindStringSubmatch(name)
	if parts == nil {
		return fileName{}
	}
	began, err := time.Parse(firstrun.StampLayout, parts[2])
	if err != nil {
		return fileName{}
	}
	return fileName{database: parts[1], began: began, isDump: parts[3] == "dump"}
}

// Backup describes a dump in a folder.
type Backup struct {
	Name     string // of the dump's file
	Began    time.Time
	Bytes    int64
	Settings bool // whether the settings lie beside it
	// Superseded means that a backup with an earlier date was made after this one.
	Superseded bool
}

// List returns the backups in a folder, the oldest first.
func List(folder string) ([]Backup, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var list []Backup
	for _, entry := range entries {
		f := parseName(entry.Name())
		if !f.isDump {
			continue
		}
		info, err := entry.Info()
		if err != nil {
			return nil, err
		}
		settings := f.database + "-" + f.began.Format(firstrun.StampLayout) + ".settings.tar"
		hasSettings := slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == settings || e.Name() == settings+encryptedSuffix })
		superseded := exists(filepath.Join(folder, firstrun.SupersededFile(entry.Name())))
		list = append(list, Backup{Name: entry.Name(), Began: f.began, Bytes: info.Size(), Settings: hasSettings, Superseded: superseded})
	}
	slices.SortStableFunc(list, func(a, b Backup) int { return a.Began.Compare(b.Began) })
	return list, nil
}

// giveToFolderOwner lets root give a file to the owner of its folder, so that the timer's account can use it later. It follows no
// link of that account's.
func giveToFolderOwner(path string) {
	if folder, err := statOf(filepath.Dir(path)); err == nil && os.Geteuid() == 0 {
		_ = os.Lchown(path, int(folder.Uid), int(folder.Gid)) // some network file systems have no owners
	}
}

func statOf(path string) (*syscall.Stat_t, error) {
	var stat syscall.Stat_t
	return &stat, syscall.Stat(path, &stat)
}

// write gives a file its name only when all of it is on the disk. Only its owner can read it, because a backup has the data of
// all employees.
func write(path string, fill func(io.Writer) error) error {
	return atomicfile.Replace(path, func(file *os.File) error {
		giveToFolderOwner(file.Name())
		return fill(file)
	})
}

func copyFile(to, from string) error {
	file, err := os.OpenFile(from, os.O_RDONLY|syscall.O_NOFOLLOW, 0)
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // only read
	return write(to, func(w io.Writer) error {
		_, err := io.Copy(w, file)
		return err
	})
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

var errBusy = errors.New("another backup is running")

// lock keeps other backups out of a folder until the returned lock is closed.
func lock(folder string) (*flock.Flock, error) {
	held := flock.New(filepath.Join(folder, "lock"), flock.SetFlag(os.O_RDWR|os.O_CREATE|syscall.O_NOFOLLOW))
	locked, err := held.TryLock()
	if err != nil {
		return nil, err
	}
	if !locked {
		return nil, errBusy
	}
	giveToFolderOwner(held.Path())
	return held, nil
}
