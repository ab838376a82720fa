package timesheet_test

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

func TestErasedDayKeepsItsStoredTotals(t *testing.T) {
	key := fold.DayKey{Employee: "anna", Date: 20000}
	sheet := fold.Sheet{Days: map[fold.DayKey]fold.Stored{
		key: {Document: `{"totals":{"worked_seconds":3700},"rounding":{"minutes":15,"mode":"down"}}`},
	}}
	if r, err := timesheet.Explain(&sheet, key, time.Time{}); err != nil || !r.Erased || r.WorkedRounded != 3600 {
		t.Errorf("got %+v, %v; want an erased day of one hour", r, err)
	}
	key.Date++
	if _, err := timesheet.Explain(&sheet, key, time.Time{}); punch.CodeOf(err) != punch.NotFound {
		t.Errorf("without punches or a stored day: got %v, want not found", err)
	}
}
