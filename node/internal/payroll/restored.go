package payroll

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// MayHaveLostClosing reports whether the run may have been closed, and so paid, between a backup and its restore. Closing
// such a run again takes in the hours that came after the lost closing, and no later run pays them as adjustments.
//
// A run can be closed from its first date on. One that is closed since before the restore was closed in the backup.
func (r Run) MayHaveLostClosing(restored time.Time, zone *time.Location) bool {
	if restored.IsZero() || r.From > attendance.DateOf(restored.In(zone)) {
		return false
	}
	return r.State != Closed || !r.ClosedAt.Before(restored)
}
