package fold

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// Each of these faults is found in time by one search alone, which is the reason why that search exists. The other tests of
// the sweep do the same for due days, the table pending and midnight.
func TestEachSearchFindsAFaultOfItsOwn(t *testing.T) {
	acme := ownedBy("a")
	lose := func(m *modelStore, daysBack int) attendance.Date {
		at := time.Now().AddDate(0, 0, -daysBack)
		m.commit(acme, "anna", punch.In, at)
		return attendance.DateOf(at)
	}
	for _, fault := range []struct {
		search     string
		afterStart bool
		plant      func(*modelStore) attendance.Date
		within     time.Duration
	}{
		{"the routine search for missed punches", true, func(m *modelStore) attendance.Date { return lose(m, 0) }, time.Minute},
		{"the audit of the current dates", true, func(m *modelStore) attendance.Date {
			// The punch commits while another fold of the same person runs, so it looks as if that fold had seen it.
			date := lose(m, 0)
			m.mu.Lock()
			defer m.mu.Unlock()
			m.companies[acme].foldedAt[DayKey{"anna", date}] = time.Now()
			return date
		}, 6 * time.Minute},
		{"the audit of earlier dates", true, func(m *modelStore) attendance.Date { return lose(m, 60) }, 2 * time.Hour},
		{"the first pass of an owner", false, func(m *modelStore) attendance.Date {
			date := lose(m, 3)
			time.Sleep(48 * time.Hour) // no node runs, for longer than the search for missed punches goes back
			return date
		}, time.Minute},
	} {
		t.Run(fault.search, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				time.Sleep(100*24*time.Hour + 9*time.Hour)
				m := newModel(acme)
				var date attendance.Date
				if !fault.afterStart {
					date = fault.plant(m)
				}
				n := startNode(t, m, func(c *Config) { c.OldEvery = time.Hour })
				n.Start()
				defer n.close()
				if fault.afterStart {
					time.Sleep(time.Minute)
					date = fault.plant(m)
				}
				time.Sleep(fault.within)
				if day, _ := m.day(acme, "anna", date); day.Inputs.Punches != 1 {
					t.Errorf("the punch is not in its day after %s", fault.within)
				}
			})
		})
	}
}
