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

	"github.com/punchclock/punchclock/node/internal/firstrun"
)

var backupFile = regexp.MustCompile(`^(.+)-(\d{8}T\d{6}Z)\.(dump|settings\.tar)(\.age)?$`)

// linksName is the file with the public keys of sign-in links, which the timer puts beside the backups.
const linksName = "links.json"

// fileName is what the name of a dump or of an archive of settings says.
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
		list = append(list, Backup{Name: entry.Name(), Began: f.began, Bytes: info.Size(), Settings: hasSettings})
	}
	slices.SortStableFunc(list, func(a, b Backup) int { return a.Began.Compare(b.Began) })
	return list, nil
}

// create makes or empties a file that only its owner can read, because a backup has the data of all employees. Root gives the
// file to the owner of the folder, so that the timer's account can use it later, and follows no link of that account's.
func create(path string) (*os.File, error) {
	file, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_TRUNC|syscall.O_NOFOLLOW, 0o600)
	if err != nil || os.Geteuid() != 0 {
		return file, err
	}
	if folder, err := statOf(filepath.Dir(path)); err == nil {
		_ = file.Chown(int(folder.Uid), int(folder.Gid)) // some network file systems have no owners
	}
	return file, nil
}

func statOf(path string) (*syscall.Stat_t, error) {
	var stat syscall.Stat_t
	return &stat, syscall.Stat(path, &stat)
}

// write gives a file its name only when all of it is on the disk.
func write(path string, fill func(io.Writer) error) error {
	part := filepath.Join(filepath.Dir(path), "unfinished."+filepath.Base(path))
	file, err := create(part)
	if err != nil {
		return err
	}
	if err = errors.Join(fill(file), file.Sync(), file.Close()); err == nil {
		err = os.Rename(part, path)
	}
	if err != nil {
		_ = os.Remove(part) // the next backup removes it otherwise
	}
	return err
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

// lock keeps other backups out of a folder until the returned file is closed.
func lock(folder string) (*os.File, error) {
	file, err := create(filepath.Join(folder, "lock"))
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return nil, errors.Join(errBusy, file.Close())
	}
	return file, nil
}
