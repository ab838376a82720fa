package fold

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func TestAPunchUnderABadgeFoldsItsHolder(t *testing.T) {
	for _, swept := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(9 * time.Hour)
			acme := ownedBy("a")
			m := newModel(acme)
			badge := Badge{acme, "@@T1@7"}
			m.companies[acme].holdings = []Holding{
				{Badge: badge, Employee: "anna", From: attendance.MinDate.Time()},
				{Badge: badge, Employee: "ben", From: time.Now().Add(time.Hour)},
			}
			n := startNode(t, m, nil)
			defer n.close()
			item, outcome := m.commit(acme, badge.ID, punch.In, time.Now())
			if swept {
				n.Start()
			} else {
				n.Written([]punch.Item{item}, []punch.Outcome{outcome})
			}
			time.Sleep(20 * time.Second)
			if d, found := m.day(acme, "anna", dateNow()); !found || d.Inputs.Punches != 1 {
				t.Errorf("swept %t: the holder has %d punches, want 1", swept, d.Inputs.Punches)
			}
			for _, other := range []string{badge.ID, "ben"} {
				if d, _ := m.day(acme, other, dateNow()); d.Inputs.Punches != 0 {
					t.Errorf("swept %t: %s has the punch as well", swept, other)
				}
			}
		})
	}
}

func TestTheLaterHolderCounts(t *testing.T) {
	noon := time.Date(2026, 6, 1, 12, 0, 0, 0, time.UTC)
	list := []Holding{{Employee: "ben", From: noon, To: noon.Add(time.Hour)}, {Employee: "anna", From: noon.Add(-time.Hour)}}
	for after, want := range map[time.Duration]string{
		-2 * time.Hour: "", -time.Hour: "anna", -1: "anna", 0: "ben", time.Hour - 1: "ben", time.Hour: "anna",
	} {
		if h, found := HolderAt(list, noon.Add(after)); h.Employee != want || found != (want != "") {
			t.Errorf("%s after noon: %q, want %q", after, h.Employee, want)
		}
	}
}
