package pgbackup

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/internal/install/firstrun"
)

func TestTheScheduleIsThatOfTheTimer(t *testing.T) {
	timer, err := os.ReadFile("../../../../scripts/release/files/punchclock-backup.timer")
	want := fmt.Sprintf("OnCalendar=*-*-* %02d,%02d,%02d,%02d:%02d\n", hours[0], hours[1], hours[2], hours[3], minute)
	if err != nil || len(hours) != 4 || !strings.Contains(string(timer), want) {
		t.Errorf("the timer lacks %q (%v)", want, err)
	}
}

func TestServeMakesUpForAMissedTimeAndRetriesAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		folder := t.TempDir()
		store := func(at time.Time) {
			if err := os.WriteFile(filepath.Join(folder, "clock-"+at.UTC().Format(firstrun.StampLayout)+".dump"), nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		zone := time.FixedZone("", 8*3600) // the test begins at 08:00 there
		store(time.Now().Add(-24 * time.Hour))
		ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
		defer cancel()
		var tried []string
		Serve(ctx, folder, zone, func() {
			tried = append(tried, time.Now().In(zone).Format("15:04"))
			if len(tried) > 1 {
				store(time.Now())
			}
		})
		if got, want := strings.Join(tried, " "), "08:01 08:11 09:15 13:15 18:15 03:15"; got != want {
			t.Errorf("backups were tried at %s, want %s", got, want)
		}
	})
}

func TestABackupFromTheFutureStopsNoSchedule(t *testing.T) {
	for name, daysAhead := range map[string][]int{"beside an older one": {-1, 365}, "alone": {365}} {
		synctest.Test(t, func(t *testing.T) {
			folder := t.TempDir()
			for _, days := range daysAhead {
				mustStore(t, folder, ".dump", time.Now().AddDate(0, 0, days))
			}
			ctx, cancel := context.WithTimeout(t.Context(), 24*time.Hour)
			defer cancel()
			var made []string
			Serve(ctx, folder, time.UTC, func() {
				made = append(made, time.Now().UTC().Format("15:04"))
				mustStore(t, folder, ".dump", time.Now())
			})
			if got, want := strings.Join(made, " "), "00:01 03:15 09:15 13:15 18:15"; got != want {
				t.Errorf("%s: backups were made at %q, want %s", name, got, want)
			}
		})
	}
}

func TestABackupByHandHasTheTimersSettings(t *testing.T) {
	defaults := filepath.Join(t.TempDir(), "defaults")
	if err := os.WriteFile(defaults, []byte("# BACKUP_FOLDER=/old\nBACKUP_RECIPIENTS=\"age1a age1b\"\nBACKUP_COPY=/mnt/nas\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("BACKUP_COPY", "")
	got, err := Configure(defaults, "/usual")
	if want := "{/usual 30  [age1a age1b]}"; err != nil || fmt.Sprint(got) != want {
		t.Errorf("got %v (%v), want %s", got, err, want)
	}
}
