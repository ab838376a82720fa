package fold

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

func TestALatePunchIsFoldedAlthoughItsFoldWasLost(t *testing.T) {
	acme := ownedBy("a")
	setMoving := func(m *modelStore, moving bool) {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.companies[acme].moving = moving
	}
	for name, lose := range map[string]func(n *node, m *modelStore, item []punch.Item, receipt []punch.Outcome){
		"its node died": func(n *node, _ *modelStore, _ []punch.Item, _ []punch.Outcome) {
			n.set(func() { n.members = n.members[:1] })
		},
		"its company was moving": func(n *node, m *modelStore, item []punch.Item, receipt []punch.Outcome) {
			setMoving(m, true)
			n.Written(item, receipt)
			time.Sleep(15 * time.Second)
			setMoving(m, false)
		},
		"the database failed": func(n *node, m *modelStore, item []punch.Item, receipt []punch.Outcome) {
			m.failWith(errors.New("connection refused"))
			n.Written(item, receipt)
			time.Sleep(15 * time.Second)
			m.failWith(nil)
		},
		"the reply to its commit was lost": func(n *node, _ *modelStore, item []punch.Item, _ []punch.Outcome) {
			n.Written(item, []punch.Outcome{{Err: punch.Retryable(punch.Unavailable, time.Second, "try again", nil)}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				time.Sleep(100*24*time.Hour + 9*time.Hour)
				m := newModel(acme)
				n := startNode(t, m, nil)
				n.Start()
				defer n.close()
				time.Sleep(time.Minute)
				item, receipt := m.commit(acme, "anna", punch.In, time.Now().AddDate(0, 0, -30))
				lose(n, m, []punch.Item{item}, []punch.Outcome{receipt})
				time.Sleep(20 * time.Second)
				if d, _ := m.day(acme, "anna", dateNow()-30); d.Inputs.Punches != 1 {
					t.Errorf("the day has %d punches after 20 s, want 1", d.Inputs.Punches)
				}
			})
		})
	}
}
