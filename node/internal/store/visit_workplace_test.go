package store

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestAPhoneGetsJobsAndAreasOnlyOnceFinalized(t *testing.T) {
	settings := attendance.DefaultSettings("UTC")
	settings.Workplace = &attendance.Workplace{Sites: []attendance.Site{{ID: "soho", ClockIn: attendance.NearSite, Area: &attendance.Area{}}}}
	today := settings.EffectiveFrom + 1
	v := &Visit{Today: today, Plan: []PlannedDay{{Date: today}}}
	v.Settings = []attendance.Settings{settings}
	r := &ownVisit{postings: []attendance.Posting{{From: today, Site: "soho", Jobs: []string{"bar", "host"}}}}
	for _, finalized := range []bool{false, true} {
		if w := r.workplace(v, finalized); (w.Sites[0].Area != nil) != finalized || (w.Postings[0].Jobs != nil) != finalized {
			t.Errorf("finalized %v: the phone gets %+v", finalized, w)
		}
	}
}
