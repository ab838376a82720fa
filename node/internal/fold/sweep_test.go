package fold

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestTheSweepFindsPunchesThatNobodyFolded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		m.commit(acme, "anna", punch.In, time.Now()) // by a node that died with its queue
		n := startNode(t, m, nil)
		n.Start()
		defer n.close()
		time.Sleep(20 * time.Second) // a node that starts sweeps at once
		if _, found := m.day(acme, "anna", dateNow()); !found {
			t.Fatal("no day after the first sweep")
		}
		m.commit(acme, "anna", punch.Out, time.Now())
		time.Sleep(50 * time.Second)
		if d, _ := m.day(acme, "anna", dateNow()); d.Inputs.Punches != 2 {
			t.Fatalf("the day has %d punches after the next sweep, want 2", d.Inputs.Punches)
		}
		folds := m.folds.Load()
		time.Sleep(2 * time.Minute)
		if m.folds.Load() != folds {
			t.Errorf("%d further transactions although nothing differs", m.folds.Load()-folds)
		}
	})
}

func TestTheDeathOfAPeerMovesItsCompanies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		other := ownedBy("b")
		m := newModel(other)
		n := startNode(t, m, nil)
		n.Start()
		defer n.close()
		m.commit(other, "anna", punch.In, time.Now())
		time.Sleep(2 * time.Minute)
		if _, found := m.day(other, "anna", dateNow()); found || m.looks.Load() > 0 {
			t.Fatalf("the company of the other node was swept, with %d reads", m.looks.Load())
		}
		n.set(func() { n.members = n.members[:1] })
		time.Sleep(20 * time.Second)
		if _, found := m.day(other, "anna", dateNow()); !found {
			t.Fatal("the company of the dead node was not swept within 20 s")
		}
	})
}

func TestAMovingCompanyIsSweptWhenItHasArrived(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		m.companies[acme].moving = true
		n := startNode(t, m, nil)
		n.Start()
		defer n.close()
		item, outcome := m.commit(acme, "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		time.Sleep(time.Minute)
		if _, found := m.day(acme, "anna", dateNow()); found {
			t.Fatal("a day was written while the company moved")
		}
		m.mu.Lock()
		m.companies[acme].moving = false
		m.mu.Unlock()
		time.Sleep(20 * time.Second)
		if _, found := m.day(acme, "anna", dateNow()); !found {
			t.Fatal("no day 20 s after the move has ended")
		}
	})
}

func TestAFullQueueLeavesItsCompaniesToTheSweep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		other := ownedBy("b") // this node sweeps it, because this node has lost it
		m := newModel(other)
		n := startNode(t, m, func(c *Config) { c.MaxEntries = 10 })
		n.Start()
		defer n.close()
		time.Sleep(15 * time.Second)
		for i := range 60 {
			item, outcome := m.commit(other, fmt.Sprint(i), punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(30 * time.Second)
		for i := range 60 {
			if _, found := m.day(other, fmt.Sprint(i), dateNow()); !found {
				t.Fatalf("employee %d has no day", i)
			}
		}
	})
}

func TestTheSweepHasItsShareAndPauses(t *testing.T) {
	longtest.Skip(t, "it sweeps many days")
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		m.took = 100 * time.Millisecond
		for i := range 2000 {
			m.commit(acme, fmt.Sprintf("%04d", i), punch.In, time.Now().AddDate(0, 0, -4)) // late punches, which only a comparison finds
		}
		n := startNode(t, m, nil)
		n.level = region.NoBackground
		n.Start()
		defer n.close()
		time.Sleep(time.Minute)
		if m.folds.Load() > 0 {
			t.Errorf("%d transactions at level 2, want none", m.folds.Load())
		}
		n.set(func() { n.level, n.busy = 0, 1 })
		time.Sleep(40 * time.Second)
		if m.folds.Load() < 20 || m.folds.Load() > 42 {
			t.Errorf("%d transactions of 0.1 s in 40 s, want a twentieth of the time for the sweep, and at most as much for the worker", m.folds.Load())
		}
	})
}

func TestTimeAloneChangesADay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		n := startNode(t, m, nil)
		n.Start()
		defer n.close()
		date := dateNow()
		item, outcome := m.commit(acme, "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		time.Sleep(15 * time.Hour)
		if d, _ := m.day(acme, "anna", date); d.Status != attendance.Working {
			t.Fatalf("%s after 15 h, want working", d.Status)
		}
		time.Sleep(time.Hour + 30*time.Second) // the longest session ends after 16 h
		if d, _ := m.day(acme, "anna", date); d.Status != attendance.MissingOuts {
			t.Fatalf("%s after 16 h, want missing_out", d.Status)
		}
	})
}

func TestALargeRosterIsFoldedInPagesAndHidesNoOtherCompany(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("large", "small")
		for company, employees := range map[string]int{"large": maxPending + sweepPage, "small": 1} {
			for i := range employees {
				c := m.companies[company]
				c.pending = append(c.pending, Pending{Company: company, Employee: fmt.Sprint(i), From: dateNow(), To: dateNow()})
			}
		}
		n := startNode(t, m, nil)
		defer n.close()
		s := newSweeper(&worker{f: n.Folder})
		s.companies, s.pending.polled = map[string]*sweep{"large": {owned: true}, "small": {owned: true}}, true
		var err error
		for range 3 {
			_, failure := s.pendingStep(t.Context(), time.Now())
			err = errors.Join(err, failure)
		}
		large, small := len(m.companies["large"].pending), len(m.companies["small"].pending)
		if err != nil || large != maxPending-2*sweepPage || small != 0 || m.folds.Load() != 3 {
			t.Errorf("%d transactions leave %d and %d rows, want 3, %d and 0: %v", m.folds.Load(), large, small, maxPending-2*sweepPage, err)
		}
	})
}

func TestAFullPageHidesNoCompanyWhateverTheCollation(t *testing.T) {
	// A database that ignores hyphens sorts ab first, and Go sorts it last.
	scan := pendingScan{companies: []string{"a-z", "ab"}, unread: []string{"a-z", "ab"}}
	scan.advance(scan.unread, slices.Repeat([]Pending{{Company: "ab"}}, maxPending))
	if !scan.more || !slices.Equal(scan.unread, []string{"a-z"}) || len(scan.companies) != 2 {
		t.Errorf("after a full page of ab the scan is %+v, want it to read a-z next", scan)
	}
}

func TestDueDaysAreFoldedAsSoonAsTheirCompanyRecovers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		n := startNode(t, m, nil)
		defer n.close()
		date := dateNow()
		m.commit("acme", "anna", punch.In, time.Now())
		s := newSweeper(&worker{f: n.Folder})
		s.companies = map[string]*sweep{"acme": {owned: true}}
		s.foldDue(t.Context(), []touch{{company: "acme", employee: "anna", from: date, to: date}}, time.Now())

		time.Sleep(16 * time.Hour) // the longest session ends now
		s.companies["acme"].retry = time.Now().Add(3 * time.Minute)
		for range 19 {
			time.Sleep(10 * time.Second)
			s.pollDue(time.Now())
			if _, err := s.dueStep(t.Context(), time.Now()); err != nil {
				t.Fatal(err)
			}
		}
		if d, _ := m.day("acme", "anna", date); d.Status != attendance.MissingOuts {
			t.Errorf("the day is %s after its company has recovered, want missing_out", d.Status)
		}
	})
}

func TestPendingWorkIsFoldedAndRemoved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		n := startNode(t, m, nil)
		n.Start()
		defer n.close()
		time.Sleep(15 * time.Second) // the first sweep is over
		m.mu.Lock()
		for i := range 120 {
			m.employee(acme, fmt.Sprintf("%03d", i)).known = true
		}
		m.companies[acme].pending = []Pending{{Company: acme, From: attendance.MinDate, To: attendance.MaxDate, Mark: [16]byte{1}}}
		m.mu.Unlock()
		time.Sleep(20 * time.Second)
		m.mu.Lock()
		defer m.mu.Unlock()
		if c := m.companies[acme]; len(c.pending) != 0 || len(c.days) != 120*(fillBack+1) {
			t.Fatalf("%d rows pending, %d days; want none, and a month of days of 120 employees", len(c.pending), len(c.days))
		}
	})
}

// TestAnotherReleaseFoldsOldDaysAgain changes stored days as if another release had folded them: one with a punch, one of
// an absence, and one that was closed and paid.
func TestAnotherReleaseFoldsOldDaysAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		old, paid := dateNow()-20, dateNow()-21
		for _, d := range []attendance.Date{old, paid} {
			m.commit(acme, "anna", punch.In, d.Time().Add(8*time.Hour))
			m.commit(acme, "anna", punch.Out, d.Time().Add(16*time.Hour))
		}
		m.employee(acme, "ben").known = true
		rebuild := Rebuild{Home: "eu-west", Company: acme, From: dateNow() - fillBack, To: dateNow(), Chunk: 10, Clock: time.Now}
		if _, err := rebuild.Run(t.Context(), m); err != nil {
			t.Fatal(err)
		}
		c := m.companies[acme]
		c.periods = []payperiod.Period{{Name: "p", From: paid, To: paid, Closed: true}}
		foldedBy := func(version int) {
			for key, stored := range c.days {
				day, _ := decodeDay(stored.Document)
				day.Totals.Worked, day.Inputs.FoldVersion = 3600, version
				stored.Document, stored.Inputs = encode(&day), day.Inputs
				c.days[key] = stored
			}
		}
		worked := func(employee string, date attendance.Date) int64 {
			d, _ := m.day(acme, employee, date)
			return d.Totals.Worked
		}

		foldedBy(attendance.FoldVersion + 1)
		if p, err := rebuild.Run(t.Context(), m); err != nil || p.Days+p.Adjustments != 0 {
			t.Errorf("this release has undone %d days of a newer one: %v", p.Days+p.Adjustments, err)
		}
		foldedBy(attendance.FoldVersion - 1)
		n := startNode(t, m, func(c *Config) { c.OldEvery = time.Hour })
		n.raiseIn(time.Hour)
		n.Start()
		defer n.close()
		time.Sleep(2 * time.Hour)
		if a, b, p := worked("anna", old), worked("ben", old), worked("anna", paid); a != 8*3600 || b != 0 || p != 3600 {
			t.Errorf("worked %d s, %d s on a day off, and %d s on the closed day; want 8 hours, none, and the hour that was paid", a, b, p)
		}
		m.mu.Lock()
		adjustments := c.adjusted[DayKey{"anna", paid}]
		m.mu.Unlock()
		if len(adjustments) != 1 {
			t.Errorf("%d adjustments of the closed day, want one: 7 hours", len(adjustments))
		}
		folds := m.folds.Load()
		time.Sleep(3 * time.Hour)
		if again := m.folds.Load() - folds; again != 0 {
			t.Errorf("%d further transactions, want none: all days are of this release", again)
		}
	})
}

func TestOldDatesAreSweptSlowly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		old := time.Now().AddDate(0, 0, -20)
		m.commit(acme, "anna", punch.In, old)
		time.Sleep(25 * time.Hour) // so that the search for missed punches does not find it
		n := startNode(t, m, func(c *Config) { c.OldEvery = time.Hour })
		n.Start()
		defer n.close()
		time.Sleep(30 * time.Minute)
		if _, found := m.day(acme, "anna", attendance.DateOf(old)); found {
			t.Fatal("an old date was swept before its time")
		}
		time.Sleep(time.Hour)
		if _, found := m.day(acme, "anna", attendance.DateOf(old)); !found {
			t.Fatal("an old date was not swept")
		}
	})
}

// No node of this test runs for as long as a round takes, or for as long as the time between two rounds.
func TestTheAuditOfOldDatesSurvivesRestarts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(2*365*24*time.Hour + 9*time.Hour)
		acme := ownedBy("a")
		m := newModel(acme)
		m.employee(acme, "anna").known = true
		old := time.Now().AddDate(0, 0, -600)
		m.commit(acme, "anna", punch.In, old) // its node has died, and no search for missed punches goes back so far
		for range 12 {
			n := startNode(t, m, func(c *Config) { c.RecentEvery, c.OldEvery = time.Minute, 10*time.Minute })
			n.Start()
			time.Sleep(3 * time.Minute)
			n.close()
		}
		if _, found := m.day(acme, "anna", attendance.DateOf(old)); !found {
			t.Errorf("the old punch has no day, and the audit stands at %+v", m.companies[acme].swept.Audit)
		}
	})
}
