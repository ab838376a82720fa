package timesheet

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

func TestARestoreLeavesOnlyPeriodsThatWereClosedBeforeItsBackupComplete(t *testing.T) {
	backup := time.Date(2026, time.December, 3, 9, 15, 0, 0, time.UTC)
	now := backup.AddDate(0, 0, 3)
	for _, zone := range []string{"America/Los_Angeles", "Asia/Shanghai"} {
		company := &board.Company{
			Settings: []attendance.Settings{attendance.DefaultSettings(zone)},
			Sources:  []board.Source{{Name: board.RestoreSource, LastContact: backup, ReportedAt: now}},
		}
		before, after := attendance.DateOf(backup)-3, attendance.DateOf(backup)+1
		if c, _ := CompleteUntil(company, before, now); c.Complete || len(c.Outstanding) != 1 {
			t.Errorf("%s: an open period that ended before the backup is %+v, want it to wait for the restore", zone, c)
		}
		if c, _ := ClosedCompleteUntil(company, before, backup.Add(-time.Hour), now); !c.Complete || len(c.Outstanding) > 0 {
			t.Errorf("%s: a closed period that ended before the backup is %+v, want it complete", zone, c)
		}
		if c, _ := ClosedCompleteUntil(company, before, now, now); c.Complete {
			t.Errorf("%s: a period that was closed after the backup is %+v, want it incomplete", zone, c)
		}
		if c, _ := ClosedCompleteUntil(company, after, backup.Add(-time.Hour), now); c.Complete {
			t.Errorf("%s: a closed period that ended after the backup is %+v, want it incomplete", zone, c)
		}
	}
}
