// Package pgbackup makes, lists and verifies the backups of PostgreSQL. A backup is the file NAME.dump with the database, and
// NAME.settings.tar with the machine's settings and keys. Package firstrun restores them.
package pgbackup

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strconv"
	"strings"

	"filippo.io/age"
)

const (
	// PackageFolder is where the package's timer keeps backups.
	PackageFolder = "/var/lib/punchclock-backup"
	// DefaultsFile has the BACKUP_ variables of the package's timer.
	DefaultsFile = "/etc/default/punchclock-backup"

	encryptedSuffix = ".age"
)

// Config says where backups go.
type Config struct {
	Folder   string
	KeepDays string // as it was given; check parses it
	// Copy is a folder on another disk, or empty.
	Copy string
	// Recipients are public keys of age. With any, no file is ever written to Folder or Copy in clear text.
	Recipients []string
}

// Configure reads the BACKUP_ variables. Those that the environment lacks come from the file defaults, if that exists, so
// that a backup by hand is encrypted and copied like the timer's. folder is the default for BACKUP_FOLDER.
func Configure(defaults, folder string) (Config, error) {
	text, err := os.ReadFile(defaults)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Config{}, err
	}
	saved := make(map[string]string)
	for line := range strings.Lines(string(text)) {
		name, value, _ := strings.Cut(line, "=")
		saved[strings.TrimSpace(name)] = strings.Trim(strings.TrimSpace(value), `"'`)
	}
	get := func(name string) string {
		if value, set := os.LookupEnv(name); set {
			return value
		}
		return saved[name]
	}
	ofService := get("STATE_DIRECTORY")
	return Config{
		Folder:     cmp.Or(get("BACKUP_FOLDER"), ofService, folder),
		KeepDays:   cmp.Or(get("BACKUP_KEEP_DAYS"), "30"),
		Copy:       get("BACKUP_COPY"),
		Recipients: strings.Fields(get("BACKUP_RECIPIENTS")),
	}, nil
}

// check validates the configuration, and returns the number of days for which backups are kept.
func (c *Config) check() (keepDays int, err error) {
	if keepDays, err = strconv.Atoi(c.KeepDays); err != nil || keepDays < 1 {
		return 0, fmt.Errorf("BACKUP_KEEP_DAYS must be a number of days, is %s", c.KeepDays)
	}
	if info, err := os.Stat(c.Folder); err != nil || !info.IsDir() {
		return 0, fmt.Errorf("the folder %s does not exist", c.Folder)
	}
	// The error of age could put the value into the log, and the value may be a secret key that was pasted by mistake.
	if err := c.encrypt(io.Discard, strings.NewReader("")); err != nil {
		return 0, errors.New("BACKUP_RECIPIENTS must be public keys that begin with age1, separated by spaces")
	}
	return keepDays, nil
}

// suffix ends the name of each file of a backup.
func (c *Config) suffix() string {
	if len(c.Recipients) == 0 {
		return ""
	}
	return encryptedSuffix
}

// encrypt copies a file, and encrypts it on the way if there are recipients.
func (c *Config) encrypt(to io.Writer, from io.Reader) error {
	if len(c.Recipients) == 0 {
		_, err := io.Copy(to, from)
		return err
	}
	//nolint:staticcheck // its successor refuses the X25519 keys that installations have, which would stop their backups
	recipients, err := age.ParseRecipients(strings.NewReader(strings.Join(c.Recipients, "\n")))
	if err != nil {
		return err
	}
	encrypted, err := age.Encrypt(to, recipients...)
	if err != nil {
		return err
	}
	if _, err := io.Copy(encrypted, from); err != nil {
		return err
	}
	return encrypted.Close()
}
