package pgbackup

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/install/backup"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// The schedule is that of punchclock-backup.timer, in the machine's time zone.
var hours = []int{3, 9, 13, 18}

const minute = 15

const (
	// lookEvery is short, and the clock is read each time, so that a machine that has slept catches up.
	lookEvery = time.Minute
	// retryAfter is the pause after a failure. After a reboot, the database may be the last to start.
	retryAfter = 10 * time.Minute
)

// latestDue returns the latest time of the schedule that is not after now.
func latestDue(now time.Time) (due time.Time) {
	for _, daysAgo := range []int{1, 0} {
		for _, hour := range hours {
			if at := time.Date(now.Year(), now.Month(), now.Day()-daysAgo, hour, minute, 0, 0, now.Location()); !at.After(now) {
				due = at
			}
		}
	}
	return due
}

// Serve calls backUp at each time of the schedule until ctx ends. It makes up for a time that has passed since the newest backup
// in the folder. If backUp fails before it has stored a backup, Serve tries again.
func Serve(ctx context.Context, folder string, zone *time.Location, backUp func()) {
	last := time.Now() // a new installation waits for its first time
	if list, _ := List(folder); len(list) > 0 {
		last = newestIn(folder)
	}
	for pause := lookEvery; routine.Sleep(ctx, pause); {
		pause = lookEvery
		if backup.FromFuture(last, time.Now()) { // the clock has been set back
			last = newestIn(folder)
		}
		due := latestDue(time.Now().In(zone))
		if !last.Before(due) {
			continue
		}
		backUp()
		last = newestIn(folder)
		if last.Before(due) {
			pause = retryAfter
		}
	}
}

// newestIn returns when the newest backup in a folder began, or the zero time. Misdated backups do not count.
func newestIn(folder string) (began time.Time) {
	list, _ := List(folder) // the next backup reports a folder that cannot be read
	for _, b := range list {
		if !b.Superseded && !backup.FromFuture(b.Began, time.Now()) {
			began = b.Began
		}
	}
	return began
}
