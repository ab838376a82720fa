package fold

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

func (m *modelStore) failWith(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.fail = func([]string) error { return err }
}

func (n *node) clockIn(m *modelStore, company string) {
	item, outcome := m.commit(company, "anna", punch.In, time.Now())
	n.Written([]punch.Item{item}, []punch.Outcome{outcome})
}

// The node is not the company's owner and gets one punch only, so neither its queue nor its sweep tries again for long.
func TestFailingFoldsAreReportedUntilTheyWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company := ownedBy("b")
		m := newModel(company)
		m.failWith(errors.New("read-only transaction"))
		n := startNode(t, m, nil)
		defer n.close()
		n.clockIn(m, company)
		time.Sleep(5 * time.Second)
		if got := n.Failures(); len(got) > 0 {
			t.Errorf("after 5 s the failures are %v, want none yet", got)
		}
		m.mu.Lock()
		m.companies[company].moving = true // hides it from the sweep
		m.mu.Unlock()
		time.Sleep(time.Hour)
		got := n.Failures()
		if len(got) != 1 || got[0].Home != "eu-west" || got[0].Cause != "company "+company+": read-only transaction" || time.Since(got[0].Since) < time.Hour {
			t.Errorf("after an hour the failures are %v, want that of eu-west with its cause and its start", got)
		}
		m.failWith(nil)
		time.Sleep(10 * time.Second)
		if got := n.Failures(); len(got) > 0 {
			t.Errorf("10 s after the fault the failures are %v, want none", got)
		}
	})
}

func TestWrongRulesAreAFailureEvenWhileOthersAreFolded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		m := newModel("acme", "bolt")
		m.companies["bolt"].rules.Settings[0].Zone = "Mars/Olympus"
		n := startNode(t, m, nil)
		defer n.close()
		n.clockIn(m, "bolt")
		time.Sleep(time.Minute)
		if got := n.Failures(); len(got) != 1 || !strings.Contains(got[0].Cause, "company bolt") {
			t.Errorf("the failures are %v, want one that names the company", got)
		}
		time.Sleep(stuckAfter) // the first attempt came a second after the punch, so a minute of them has not passed yet
		n.clockIn(m, "acme")
		time.Sleep(5 * time.Second)
		if got := n.Failures(); len(got) != 1 || !strings.Contains(got[0].Cause, "company bolt") {
			t.Errorf("another company was folded, and the failures are %v", got)
		}
	})
}

func TestPendingWorkStaysUntilItsFoldHasAResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(9 * time.Hour)
		company := ownedBy("a")
		m := newModel(company)
		m.employee(company, "anna").known = true
		c := m.companies[company]
		c.rules.Settings[0].Zone = "Mars/Olympus"
		c.pending = []Pending{{Company: company, Employee: "anna", From: dateNow(), To: dateNow()}}
		n := startNode(t, m, nil)
		n.Start()
		time.Sleep(3 * time.Minute)
		n.close()
		if len(c.pending) != 1 {
			t.Error("the refold was removed, although no day was folded")
		}
	})
}
