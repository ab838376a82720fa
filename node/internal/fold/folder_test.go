package fold

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// present is when the bubble's clock stands: midnight of 2000-01-01 in UTC.
func dateNow() attendance.Date { return attendance.DateOf(time.Now().UTC()) }

func TestAPunchIsFoldedWithinSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		other := ownedBy("b") // no sweep of this node helps
		m := newModel(other)
		n := startNode(t, m, nil)
		defer n.close()
		for range 3 { // the second and the third merge into the fold of the first
			item, outcome := m.commit(other, "anna", punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(2 * time.Second)
		if d, found := m.day(other, "anna", dateNow()); !found || d.Status != attendance.Working || d.Inputs.Punches != 3 {
			t.Fatalf("the day is %+v, found %t; want working with three punches", d, found)
		}
		if m.folds.Load() != 1 {
			t.Errorf("%d transactions for three punches of one employee, want 1", m.folds.Load())
		}
	})
}

func TestACorrectionIsFoldedWithinSeconds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		other := ownedBy("b") // it looks for pending work, and this node does not
		m := newModel(other)
		n := startNode(t, m, nil)
		defer n.close()
		m.commit(other, "anna", punch.In, time.Now().Add(-time.Hour))
		e := correction.Entry{
			Employee: "anna", ID: attendance.ID(punch.NewID()), Op: attendance.OpAdd, Kind: punch.Out, At: time.Now(), WorkDate: dateNow(), Decision: attendance.Requested, MadeAt: time.Now(),
		}
		n.Corrected("eu-west", other, &e)
		time.Sleep(time.Minute)
		if m.folds.Load() != 0 {
			t.Fatalf("%d transactions for a request, want none", m.folds.Load())
		}
		e.Decision = attendance.Accepted
		m.mu.Lock()
		m.employee(other, "anna").corrections = []attendance.Correction{e.Correction}
		m.mu.Unlock()
		n.Corrected("eu-west", other, &e)
		time.Sleep(2 * time.Second)
		if d, _ := m.day(other, "anna", dateNow()); d.Totals.Worked != 3600 {
			t.Fatalf("the day is %+v 2 s after the correction, want an hour", d)
		}
	})
}

func TestARefusedPunchIsNotFolded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newModel("acme")
		n := startNode(t, m, nil)
		defer n.close()
		item, _ := m.commit("acme", "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{{Err: punch.Errorf(punch.Conflict, "differs")}})
		time.Sleep(time.Minute)
		if m.folds.Load() != 0 {
			t.Fatalf("%d transactions, want none", m.folds.Load())
		}
	})
}

func TestCompaniesOfOneBatchShareATransactionAndOneFaultStaysItsOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme", "bolt")
		m.fail = func(companies []string) error {
			if slices.Contains(companies, "bolt") {
				return errors.New("constraint")
			}
			return nil
		}
		n := startNode(t, m, nil)
		defer n.close()
		for _, c := range []string{"acme", "bolt"} {
			item, outcome := m.commit(c, "anna", punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(10 * time.Second)
		if _, found := m.day("acme", "anna", dateNow()); !found {
			t.Error("acme has no day: the other company's fault has reached it")
		}
		m.mu.Lock()
		m.fail = nil
		m.mu.Unlock()
		time.Sleep(time.Minute)
		if _, found := m.day("bolt", "anna", dateNow()); !found {
			t.Error("bolt has no day a minute after its fault has ended")
		}
	})
}

func TestPunchesComeFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		m.took = 100 * time.Millisecond
		n := startNode(t, m, func(c *Config) { c.Workers, c.MaxChunk, c.Linger = 1, 1, time.Millisecond })
		defer n.close()
		n.set(func() { n.busy = 1 })
		for i := range 100 {
			item, outcome := m.commit("acme", fmt.Sprint(i), punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		}
		time.Sleep(50 * time.Second)
		if m.folds.Load() < 25 || m.folds.Load() > 30 { // the sweep has a few of its own
			t.Errorf("%d transactions of 0.1 s in 50 s while the database is slow, want a twentieth of the time", m.folds.Load())
		}
		before := m.folds.Load()
		n.set(func() { n.level = region.PunchesOnly })
		time.Sleep(10 * time.Second)
		if m.folds.Load() > before+1 {
			t.Errorf("%d transactions at level 3, want none", m.folds.Load()-before)
		}
		n.set(func() { n.level, n.busy = 0, 0 })
		time.Sleep(10 * time.Second) // 75 transactions of 0.1 s
		if _, found := m.day("acme", "99", dateNow()); !found {
			t.Error("the last day is not folded after the rush")
		}
	})
}

func TestAPunchThatWasQueuedByAFastClockIsFoldedOnceTheClockIsRight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company := ownedBy("b") // this node's sweep would find the punch too
		m := newModel(company)
		n := startNode(t, m, nil)
		defer n.close()
		n.set(func() {
			n.level = region.PunchesOnly
			n.ahead = 10 * time.Minute
		})
		item, outcome := m.commit(company, "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		time.Sleep(10 * time.Second)

		n.set(func() {
			n.level = 0
			n.ahead = 0
		})
		time.Sleep(5 * time.Second)
		if _, found := m.day(company, "anna", dateNow()); !found {
			t.Error("the day is not folded 5 s after the clock was set right")
		}
	})
}

// TestAMomentOfRefusalsDelaysNoDays holds that a worker goes on soon after the load has ended that made it pause.
func TestAMomentOfRefusalsDelaysNoDays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		m.took = time.Second
		n := startNode(t, m, func(c *Config) { c.Linger = time.Millisecond })
		defer n.close()
		n.set(func() { n.busy = 1 })
		for _, employee := range []string{"anna", "bert"} {
			item, outcome := m.commit("acme", employee, punch.In, time.Now())
			n.Written([]punch.Item{item}, []punch.Outcome{outcome})
			time.Sleep(1500 * time.Millisecond) // the transaction has ended, and the worker pauses
			n.set(func() { n.busy = 0 })
		}
		time.Sleep(3500 * time.Millisecond)
		if _, found := m.day("acme", "bert", dateNow()); !found {
			t.Error("5 s after the punch, and after the last refusal, the day is not folded")
		}
	})
}

func TestCloseFoldsWhatWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme")
		n := startNode(t, m, func(c *Config) { c.Linger = time.Minute })
		n.Start()
		item, outcome := m.commit("acme", "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		began := time.Now()
		n.close()
		if _, found := m.day("acme", "anna", dateNow()); !found || time.Since(began) > time.Second {
			t.Fatalf("the day is stored: %t after %s, want it at once", found, time.Since(began))
		}
		n.close() // again
	})
}

func TestCloseEndsInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := newModel("acme")
		m.took = time.Hour
		n := startNode(t, m, nil)
		n.Start()
		item, outcome := m.commit("acme", "anna", punch.In, time.Now())
		n.Written([]punch.Item{item}, []punch.Outcome{outcome})
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Second)
		defer cancel()
		began := time.Now()
		if err := n.Close(ctx); err != nil || time.Since(began) > 4*time.Second {
			t.Fatalf("closed with %v after %s, want within 3 s", err, time.Since(began))
		}
	})
}
