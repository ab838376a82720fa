package payroll

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestWhichRunsARestoreMayHaveReopened(t *testing.T) {
	restored := time.Date(2026, 11, 30, 20, 0, 0, 0, time.UTC)
	december := attendance.DateOf(restored) + 1
	shanghai := time.FixedZone("", 8*3600)
	for name, c := range map[string]struct {
		run  Run
		zone *time.Location
		want bool
	}{
		"open in the backup":      {Run{From: december - 61}, time.UTC, true},
		"closed in the backup":    {Run{From: december - 61, State: Closed, ClosedAt: restored.Add(-time.Hour)}, time.UTC, false},
		"closed again":            {Run{From: december - 61, State: Closed, ClosedAt: restored.Add(time.Hour)}, time.UTC, true},
		"begun after the restore": {Run{From: december}, time.UTC, false},
		"begun in its own zone":   {Run{From: december}, shanghai, true},
	} {
		if got := c.run.MayHaveLostClosing(restored, c.zone); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
		if c.run.MayHaveLostClosing(time.Time{}, c.zone) {
			t.Errorf("%s: the run is doubted without a restore", name)
		}
	}
}
