package pgbackup

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

var today = time.Date(2027, 6, 16, 3, 15, 0, 0, time.UTC)

// series returns count times that lie the given number of days apart and end at last, the oldest first.
func series(last time.Time, count, daysApart int) (times []time.Time) {
	for i := count - 1; i >= 0; i-- {
		times = append(times, last.AddDate(0, 0, -i*daysApart))
	}
	return times
}

func mustStore(t *testing.T, folder, ending string, at time.Time) string {
	t.Helper()
	name := "clock-" + at.UTC().Format(firstrun.StampLayout) + ending
	path := filepath.Join(folder, name)
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chtimes(path, at, at); err != nil {
		t.Fatal(err)
	}
	return name
}

func TestPruningUnderAnyClock(t *testing.T) {
	yesterday := today.AddDate(0, 0, -1)
	nextYear := today.AddDate(1, 0, 0)
	month := series(yesterday, 31, 1)
	for name, c := range map[string]struct {
		stored []time.Time
		now    time.Time
		want   []time.Time // besides the backup that is made now
	}{
		"the clock is right":    {series(yesterday, 40, 1), today, month},
		"the clock jumps ahead": {month, nextYear, series(yesterday, 24, 1)},
		"the clock has been fast for days": {
			slices.Concat(month, series(nextYear, 6, 1)), nextYear.AddDate(0, 0, 1),
			slices.Concat(series(yesterday, 18, 1), series(nextYear, 6, 1)),
		},
		"the clock is right again": {
			slices.Concat(series(yesterday, 40, 1), series(nextYear, 6, 1)), today, slices.Concat(month, series(nextYear, 6, 1)),
		},
		"backups from the future are not among the newest five": {
			slices.Concat(series(today.AddDate(0, 0, -60), 6, 60), series(nextYear, 6, 1)), today,
			slices.Concat(series(today.AddDate(0, 0, -60), 4, 60), series(nextYear, 6, 1)),
		},
		"the clock is far behind": {month, today.AddDate(-5, 0, 0), month},
	} {
		t.Run(name, func(t *testing.T) {
			folder := t.TempDir()
			for _, at := range c.stored {
				mustStore(t, folder, ".dump.age", at)
				mustStore(t, folder, ".settings.tar.age", at)
			}
			if err := prune(folder, "clock", mustStore(t, folder, ".dump", c.now), 30, time.Time{}); err != nil {
				t.Fatal(err)
			}
			for _, at := range c.stored {
				files, _ := filepath.Glob(filepath.Join(folder, "clock-"+at.Format(firstrun.StampLayout)+".*.age"))
				want := 0
				if slices.Contains(c.want, at) {
					want = 2
				}
				if len(files) != want {
					t.Errorf("%d files are left of the backup of %s, want %d", len(files), at.Format(time.DateOnly), want)
				}
			}
		})
	}
}

func TestSettingsWithoutADumpAreNotAmongTheNewestBackups(t *testing.T) {
	folder := t.TempDir()
	old := mustStore(t, folder, ".dump", today.AddDate(-2, 0, 0))
	for _, at := range series(today, 10, 60) {
		mustStore(t, folder, ".settings.tar", at)
	}
	if err := prune(folder, "clock", mustStore(t, folder, ".dump", today), 30, time.Time{}); err != nil {
		t.Fatal(err)
	}
	if !exists(filepath.Join(folder, old)) {
		t.Errorf("%s is gone, although it was one of two dumps", old)
	}
}

func TestPruningRemovesWhatAKilledBackupHasLeft(t *testing.T) {
	folder := t.TempDir()
	stays := map[string]bool{
		".clock-20270101T000000Z.dump.age123": false, ".clock-20270101T000000Z.settings.tar4": false, ".links.json5": false,
		".settings.tar.age6": false, "unfinished.clock-20270101T000000Z.dump": false,
		".other-20270101T000000Z.dump123": true, ".nfs0001": true, "links.json": true, "settings.tar": true,
	}
	for name := range stays {
		if err := os.WriteFile(filepath.Join(folder, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if err := prune(folder, "clock", mustStore(t, folder, ".dump", today), 30, time.Time{}); err != nil {
		t.Fatal(err)
	}
	for name, want := range stays {
		if got := exists(filepath.Join(folder, name)); got != want {
			t.Errorf("%s exists: %t, want %t", name, got, want)
		}
	}
}

func TestAMisdatedBackupIsNotRestoredUnaskedWhenItsDateComes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		folder := t.TempDir()
		backUp := func() string {
			name := mustStore(t, folder, ".dump.age", time.Now())
			if err := prune(folder, "clock", name, 30, time.Time{}); err != nil {
				t.Fatal(err)
			}
			return name
		}
		// Without an identity file, FindDump stops with the name of the dump that it has chosen.
		expect := func(name, want string) {
			t.Helper()
			if _, err := firstrun.FindDump(t.Context(), folder, name, ""); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("FindDump with the name %q: %v, want %q", name, err, want)
			}
		}
		misdated := mustStore(t, folder, ".dump.age", time.Now().Add(50*time.Hour))
		backUp()
		time.Sleep(48 * time.Hour)
		began := time.Now()
		last := backUp()
		time.Sleep(3 * time.Hour)

		expect("", "choose with --name, most likely "+last)
		expect(misdated, misdated+" is encrypted")
		if got := newestIn(folder); !got.Equal(began) {
			t.Errorf("the schedule counts from %s, want %s", got, began)
		}
		expect("", backUp()+" is encrypted")

		for range 40 {
			time.Sleep(24 * time.Hour)
			backUp()
		}
		if left, _ := filepath.Glob(filepath.Join(folder, strings.TrimSuffix(misdated, "dump.age")+"*")); len(left) > 0 {
			t.Errorf("%v are left after 40 days", left)
		}
	})
}
