package store

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/signin"
)

func TestOnlyOldChallengesArePruned(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		node := s.mustOpenForBackground(NodeRole)
		old, fresh := newToken(), newToken()
		for _, digest := range []string{old, fresh} {
			if _, err := node.AddChallenge(s.ctx, signin.Challenge{Digest: digest}); err != nil {
				t.Fatal(err)
			}
		}
		s.exec(`UPDATE challenges SET kept_until = now() - interval '1 minute' WHERE digest = $1`, old)
		if err := node.PruneChallenges(s.ctx); err != nil {
			t.Fatal(err)
		}
		for digest, want := range map[string]int{old: 0, fresh: 1} {
			if n := s.count(`SELECT count(*) FROM challenges WHERE digest = $1`, digest); n != want {
				t.Errorf("%d rows of a challenge, want %d", n, want)
			}
		}
	})
}

func TestAFormerEmployerGivesWayInTheIndexOfAddresses(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		node := s.mustOpenForBackground(NodeRole)
		company := s.company("us-east")
		address := signin.AddressDigest("anna@" + company + ".example")
		s.exec(`INSERT INTO credentials (digest, company_id, subject, kind, made_at) VALUES ($1, $2, 'anna', 'address', $3)`,
			address, company, time.Now().AddDate(-1, 0, 0))
		if node.CheckAddress(s.ctx, signin.Holders{Company: company, Employees: []string{"anna"}}, address) == nil {
			t.Error("an address that nobody has was accepted")
		}
		if s.count(`SELECT count(*) FROM credentials WHERE digest = $1 AND made_at > now() - interval '1 day'`, address) != 1 {
			t.Error("the entry has kept its age")
		}
	})
}

func TestSessionsAreListedInTheOrderOfTheirTokens(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		node := s.mustOpenForBackground(NodeRole)
		company := s.company("us-east")
		// These digests differ only at their end, so that no other test's session lies between them.
		prefix := newToken()
		for _, last := range []string{"c", "a", "b"} {
			s.exec(`UPDATE sessions SET token = $2 WHERE code = $1`, s.mustAddCode(company, "kiosk", last, time.Hour), prefix+last)
		}
		page, err := node.SessionsAfter(s.ctx, prefix+"a", 2)
		var subjects []string
		for _, session := range page {
			subjects = append(subjects, session.Subject)
		}
		if !slices.Equal(subjects, []string{"b", "c"}) {
			t.Errorf("the page after a has %v, %v; want b and c", subjects, err)
		}
	})
}
