package firstrun

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/user"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
)

const (
	backupDefaults = "etc/default/punchclock-backup"
	// maxSettings bounds the memory for an archive of settings, which has some kilobytes.
	maxSettings = 64 << 20
)

// SavedFile is a file or folder of settings in a backup.
type SavedFile struct {
	header  *tar.Header
	name    string // within the folder of settings
	content []byte
}

// Settings reads the settings that were backed up with the dump. Backups of release 0.3 have only links.json.
func (d Dump) Settings() ([]SavedFile, error) {
	name := strings.TrimSuffix(d.Path, encryptedSuffix)
	path := strings.TrimSuffix(name, ".dump") + ".settings.tar"
	// The settings may be encrypted although the dump is not, because an operator may have decrypted the dump by hand.
	_, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		path += encryptedSuffix
		_, err = os.Stat(path)
	}
	if errors.Is(err, fs.ErrNotExist) {
		links, err := os.ReadFile(filepath.Join(filepath.Dir(d.Path), "links.json"))
		if errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		}
		return []SavedFile{{&tar.Header{Typeflag: tar.TypeReg, Mode: 0o644}, "links.json", links}}, err
	}
	file, err := openClear(path, d.identityFile)
	if err != nil {
		return nil, err
	}
	defer file.Close() //nolint:errcheck // only read
	files, err := readSaved(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w; copy it again, or move it away to restore without settings", path, err)
	}
	return files, nil
}

func readSaved(from io.Reader) (files []SavedFile, err error) {
	archive := tar.NewReader(io.LimitReader(from, maxSettings))
	for {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) && len(files) > 0 {
			return files, nil
		}
		if err != nil {
			return nil, fmt.Errorf("is no complete archive: %w", err)
		}
		name, inside := strings.CutPrefix(h.Name, "etc/punchclock/")
		if h.Name == backupDefaults {
			name = filepath.Base(h.Name)
			inside = true
		}
		if !inside || !filepath.IsLocal("./"+name) {
			return nil, fmt.Errorf("has %q, which is not among Punchclock's settings", h.Name)
		}
		content, err := io.ReadAll(archive)
		if err != nil {
			return nil, fmt.Errorf("is no complete archive: %w", err)
		}
		if h.Typeflag == tar.TypeReg || h.Typeflag == tar.TypeDir { // the backup follows links, and pipes hold nothing
			files = append(files, SavedFile{h, filepath.Clean(name), content})
		}
	}
}

// HasNodeSettings reports whether node.yaml is among the files.
func HasNodeSettings(files []SavedFile) bool {
	return slices.ContainsFunc(files, func(f SavedFile) bool { return f.name == "node.yaml" })
}

// setting matches a line that is neither blank nor a comment.
var setting = regexp.MustCompile(`(?m)^\s*[^#\s]`)

// RestoreSettings writes the files of a backup without losing any file that is already there. If the machine has node
// settings of its own, a file that differs stays, and the backup's version is saved as NAME.from-backup. On a new machine
// the backup's version takes the file's place, and the existing file becomes NAME.before-restore. Seal keys are merged.
// The returned notes name each of these files.
func (m Machine) RestoreSettings(files []SavedFile) (notes []string, err error) {
	own, err := m.read()
	if err != nil || len(files) == 0 {
		return nil, err
	}
	configured := setting.Match(own) &&
		!slices.ContainsFunc(files, func(f SavedFile) bool { return f.name == "node.yaml" && bytes.Equal(f.content, own) })

	if err := os.MkdirAll(filepath.Dir(m.Folder), 0o755); err != nil {
		return nil, err
	}
	// The folder gets the mode and group that the package gives it.
	folder := SavedFile{header: &tar.Header{Typeflag: tar.TypeDir, Mode: 0o750, Gname: "punchclock"}}
	for _, f := range append([]SavedFile{folder}, files...) {
		path := filepath.Join(m.Folder, f.name)
		if f.header.Name == backupDefaults && m.Folder == packageFolder {
			path = "/" + backupDefaults
		}
		have, err := os.ReadFile(path)
		merged := false
		if err == nil && f.name == sealKeyName && !bytes.Equal(have, f.content) {
			merged, err = mergeSealKeys(path, have, f.content)
		}
		switch {
		case merged:
			notes = append(notes, fmt.Sprintf("%q has this machine's keys and the backup's; give all nodes this file", path))
		case errors.Is(err, fs.ErrNotExist):
			err = m.place(path, f)
		case f.header.Typeflag == tar.TypeDir:
			err = nil
		case err != nil, bytes.Equal(have, f.content):
		case configured:
			notes = append(notes, fmt.Sprintf("kept this machine's %q; the backup's is beside it, ending in .from-backup", path))
			err = m.place(path+".from-backup", f)
		case !setting.Match(have):
			err = m.place(path, f)
		default:
			notes = append(notes, fmt.Sprintf("replaced %q; the earlier one is beside it, ending in .before-restore", path))
			if err = os.Rename(path, path+".before-restore"); err == nil {
				err = m.place(path, f)
			}
		}
		if err != nil {
			return notes, fmt.Errorf("restore the settings: %w", err)
		}
	}
	return notes, nil
}

// place gives a file or folder its name only once it has its content, owner and mode, because a repeated restore would accept
// what an interruption has left under that name.
func (m Machine) place(path string, f SavedFile) error {
	if f.header.Typeflag == tar.TypeDir {
		return m.placeFolder(path, f)
	}
	return atomicfile.Replace(path, func(file *os.File) error {
		if _, err := file.Write(f.content); err != nil {
			return err
		}
		return m.setRights(file.Name(), f)
	})
}

func (m Machine) placeFolder(path string, f SavedFile) error {
	part := path + ".part"
	if err := os.Remove(part); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Mkdir(part, 0o700); err != nil {
		return err
	}
	if err := m.setRights(part, f); err != nil {
		return err
	}
	return os.Rename(part, path)
}

func (m Machine) setRights(path string, f SavedFile) error {
	mode := f.header.FileInfo().Mode().Perm()
	if m.Folder != packageFolder {
		mode &= 0o700 // only the package's folder is known to keep others out
	} else if err := os.Chown(path, accountOf(f.header.Uname), groupOf(f.header.Gname)); err != nil {
		return err
	}
	return os.Chmod(path, mode)
}

// accountOf and groupOf look up ids by name, because the numbers differ between machines. An unknown name means root.
func accountOf(name string) (id int) {
	if u, err := user.Lookup(name); err == nil {
		id, _ = strconv.Atoi(u.Uid)
	}
	return id
}

func groupOf(name string) (id int) {
	if g, err := user.LookupGroup(name); err == nil {
		id, _ = strconv.Atoi(g.Gid)
	}
	return id
}
