package store

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

func TestStoredFiguresCountOnlyForTheirRevision(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		w := newWeek(newTripsAPI(s), 1)
		w.holiday(w.monday + 4)
		w.hire("ben")
		w.punch("ben", punch.In, w.at(w.monday+1, 9).Add(20*time.Minute))
		w.punch("ben", punch.Out, w.at(w.monday+1, 15))
		w.punch("ben", punch.In, w.at(w.monday+2, 9))
		report := func() string { return w.compare(completeReads[2]) }
		wantWrong := func(want ...fold.DayKey) {
			t.Helper()
			if got, err := s.DB.WrongFigures(s.ctx, "us-east", w.id, w.monday, w.monday+6); err != nil || !slices.Equal(got, want) {
				t.Errorf("the check finds %v (%v), want %v", got, err, want)
			}
		}
		summed := report()
		wantWrong()

		s.exec(`UPDATE days SET late_seconds = 777 WHERE company_id = $1 AND employee_id = 'anna' AND work_date = $2`, w.id, (w.monday + 1).Time())
		if got := report(); !strings.Contains(got, `"late_seconds":777`) {
			t.Errorf("the report does not add up the columns: %s", got)
		}
		wantWrong(fold.DayKey{Employee: "anna", Date: w.monday + 1})

		s.exec(`UPDATE days SET revision = revision + 1 WHERE company_id = $1`, w.id) // as release 0.5 writes a day
		if decoded := report(); decoded != summed {
			t.Errorf("the documents give %s\nand the columns gave %s", decoded, summed)
		}
		wantWrong()
	})
}
