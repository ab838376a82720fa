package fold

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func TestTheNextOwnerChecksOnlyWhatHasChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("quiet", "crashed", "upgraded")
		m.keepsHandovers = true
		for name, c := range m.companies {
			c.rules.Settings[0] = attendance.DefaultSettings("Asia/Tokyo")
			m.employee(name, "anna").known = true
		}
		start := func() *node {
			n := startNode(t, m, func(c *Config) { c.RecentEvery = 48 * time.Hour }) // as among a million employees
			n.members = n.members[:1]
			n.Start()
			time.Sleep(time.Minute)
			return n
		}
		start().close()
		passOfAll := m.looks.Load()

		// The only node dies with a punch in its queue, and stays down for longer than the search for missed punches reaches.
		m.commit("crashed", "anna", punch.In, time.Now())
		time.Sleep(3 * missedBack)
		m.companies["upgraded"].swept.Code = "an earlier fold"
		m.looks.Store(0)
		defer start().close()
		if looks := m.looks.Load(); looks != passOfAll/3 {
			t.Errorf("the second start has looked at %d companies, want only at the upgraded one", looks)
		}
		if d, _ := m.day("crashed", "anna", dateNow()); d.Inputs.Punches != 1 {
			t.Errorf("the punch that nobody had folded is not in its day: %+v", d)
		}

		time.Sleep(time.Until(dateNow().Time().Add(15*time.Hour + time.Minute)))
		if _, found := m.day("quiet", "anna", dateNow()+1); !found {
			t.Error("a company that was taken over by its note has no row after its midnight")
		}
	})
}
