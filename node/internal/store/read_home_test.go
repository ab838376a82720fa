package store

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/region"
)

func TestChangedLimitsAreFoundAcrossAHome(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		db, l, empty := m.DB, m.leaver(), m.company(string(foldHome))
		changed := func(when, company string, want bool) {
			m.awaitPolls()
			list, err := db.ChangedLimits(m.ctx, foldHome, time.Hour)
			if got := slices.Contains(list, company); err != nil || got != want {
				t.Errorf("%s: changed is %t, %v; want %t", when, got, err, want)
			}
		}
		changed("after hiring", m.id, true)
		m.exec(`UPDATE employees SET changed_at = '2020-01-01' WHERE company_id IN ($1, $2)`, m.id, l.company)
		changed("years later", m.id, false)
		m.must(db.SetRoles(m.ctx, m.id, "mia", access.Parse("employee manager", "bar"), ""))
		changed("after new roles", m.id, true)
		_, err := m.EraseEmployee(m.ctx, anOperator, l.company, l.id, "request", true)
		m.must(err)
		changed("after an erasure", l.company, true)
		m.hire(l.id, "", "employee") // another company's employee does not lift the tombstone
		got, err := db.LimitsOf(m.ctx, foldHome, []string{m.id, l.company, empty, m.company("eu-west")})
		if err != nil || len(got) != 3 || got[m.id].Teams["mia"] != "bar" || got[l.company].Ends[l.id].Unix() != 0 {
			t.Errorf("got %v, %v; want three companies, Mia's team and the tombstone", got, err)
		}
	})
}

func TestChangedHomesLeaveOutUnchangedCompanies(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		same, other := s.company("us-east"), s.company("us-east")
		s.exec(`UPDATE companies SET version = 2 WHERE company_id = $1`, other)
		got := make(map[string]int64)
		_, err := s.DB.ChangedHomes(s.ctx, 0, func(id string, h region.Home) { got[id] = h.Version })
		if err != nil || got[same] != 0 || got[other] != 2 {
			t.Errorf("got the versions %d and %d, %v; want none and 2", got[same], got[other], err)
		}
	})
}

func TestMailIsSwitchedOnOnceAndOnlyWithAnAddress(t *testing.T) {
	inMailroom(t, func(t *testing.T, m *mailroom) {
		future := time.Date(2190, 1, 1, 0, 0, 0, 0, time.UTC) // leaves out the companies of other tests
		for i, want := range []time.Time{{}, future.Add(time.Hour), future.Add(time.Hour)} {
			m.exec(`UPDATE employees SET changed_at = '2191-01-01', email = CASE WHEN $2 THEN 'a@cafe.example' END WHERE company_id = $1`, m.id, i > 0)
			m.awaitPolls()
			m.must(m.DB.SwitchMailOn(m.ctx, string(foldHome), future, future.Add(time.Duration(i)*time.Hour)))
			var on mailSwitch
			if _, err := m.Document(m.ctx, string(foldHome), m.id, mailDocument, board.Look{Fresh: true}, &on); err != nil || !on.Since.Equal(want) {
				t.Errorf("round %d: mail is on since %s, %v; want %s", i, on.Since, err, want)
			}
		}
	})
}

func TestANodeCanPollAsSoonAsMigrateReturns(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		s = mustOwnDatabase(t, s)
		if _, err := s.mustOpenForBackground(NodeRole).Companies(s.ctx, foldHome, "", 1); err != nil {
			t.Error(err)
		}
	})
}
