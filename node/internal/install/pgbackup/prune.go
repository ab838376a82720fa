package pgbackup

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

// alwaysKept is how many of the newest backups stay, however old they look.
const alwaysKept = 5

// prune deletes a database's expired backups after the dump latest has been verified, and what a killed backup has left. It keeps
// the backups from before founded, because they are of an earlier installation, and may be all that is left of it.
func prune(folder, database, latest string, keepDays int, founded time.Time) error {
	entries, err := os.ReadDir(folder) // sorted by name, and so by time
	if err != nil {
		return err
	}
	now := parseName(latest).began
	var dumps []time.Time
	var datedLater []string
	for _, entry := range entries {
		switch f := parseName(entry.Name()); {
		case f.database != database || !f.isDump:
		case f.began.After(now): // its age is unknown, so it neither counts nor expires
			datedLater = append(datedLater, entry.Name())
		default:
			dumps = append(dumps, f.began)
		}
	}
	expired := newestExpired(slices.CompactFunc(dumps, time.Time.Equal), keepDays)

	for _, entry := range entries {
		f := parseName(entry.Name())
		ours := f.database == database && !f.began.Before(founded.Truncate(time.Second))
		if (ours && !f.began.After(expired)) || isUnfinished(entry.Name(), database) {
			if err := os.Remove(filepath.Join(folder, entry.Name())); err != nil {
				return fmt.Errorf("delete old backups: %w", err)
			}
		}
	}
	return markSuperseded(folder, datedLater, latest) // last, because it needs room on the disk
}

// markSuperseded records that latest was made after some dumps with later dates. When such a date comes, nothing else shows
// that the dump is old.
func markSuperseded(folder string, dumps []string, latest string) error {
	for _, dump := range dumps {
		err := write(filepath.Join(folder, firstrun.SupersededFile(dump)), func(w io.Writer) error {
			_, err := io.WriteString(w, latest)
			return err
		})
		if err != nil {
			return fmt.Errorf("mark a misdated backup: %w", err)
		}
	}
	return nil
}

// newestExpired returns the time of the newest dump that has expired, or the zero time. dumps has the oldest first.
//
// The age of a dump is the sum of the pauses between the dumps since then. A long pause may be a jump of the clock, after which
// every good backup would look expired, so one pause counts for at most a fixed share of the retention period. A jump therefore
// costs only that share of the backups, and the newest alwaysKept never expire.
func newestExpired(dumps []time.Time, keepDays int) time.Time {
	period := float64(keepDays+1) * 24 // in hours, because a Duration cannot hold every setting
	var age float64
	for i := len(dumps) - 2; i >= 0; i-- {
		age += min(dumps[i+1].Sub(dumps[i]).Hours(), period/(alwaysKept-1))
		if age > period {
			return dumps[i]
		}
	}
	return time.Time{}
}

// unfinishedFile matches the name under which write fills a file, or under which release 0.7 and earlier ones did.
var unfinishedFile = regexp.MustCompile(`^(?:\.(.+\D)\d+|unfinished\.(.+))$`)

// isUnfinished reports whether a killed backup of the database has left the file.
func isUnfinished(name, database string) bool {
	parts := unfinishedFile.FindStringSubmatch(name)
	if parts == nil {
		return false
	}
	final := parts[1] + parts[2]
	return parseName(final).database == database || slices.Contains([]string{linksName, collectedName, collectedName + encryptedSuffix}, final)
}
