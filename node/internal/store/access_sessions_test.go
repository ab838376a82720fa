package store

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// mustAddCode stores a code that is valid for a time, and returns its digest.
func (s *testStore) mustAddCode(company, role, subject string, valid time.Duration) string {
	s.tb.Helper()
	code, _ := enrol.CodeDigest(enrol.NewCode())
	now := punch.Microseconds(time.Now())
	err := s.AddCode(s.ctx, access.Named("boss", "manager"), code, enrol.Session{
		Company: company, Role: role, Subject: subject, CodeEnds: now.Add(valid), Ends: now.Add(24 * time.Hour),
	})
	if err != nil {
		s.tb.Fatal(err)
	}
	return code
}

// newToken returns the digest of a new token.
func newToken() string {
	digest, _ := enrol.TokenDigest(enrol.NewToken())
	return digest
}

// TestSessions runs in the role of a node, from the code to the end.
func TestSessions(t *testing.T) {
	longtest.Keep(t, "it is the main path of sessions")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.DB = s.mustOpenWith(testConfig(s.server.URLAs(NodeRole, s.server.Name, "us-east")), testDeps())
		code, token := s.mustAddCode(company, "employee", "anna", time.Hour), newToken()
		for range 2 { // the answer to the first one was lost
			got, err := s.BeginSession(s.ctx, code, token, "")
			if err != nil || got.Company != company || got.Role != "employee" || got.Subject != "anna" || got.Token != token {
				t.Fatalf("the code gave %+v, %v", got, err)
			}
		}
		old := s.mustAddCode(company, "kiosk", "gate-7", -time.Second)
		for name, use := range map[string][2]string{"used": {code, newToken()}, "too old": {old, newToken()}, "wrong": {newToken(), newToken()}} {
			if _, err := s.BeginSession(s.ctx, use[0], use[1], ""); punch.CodeOf(err) != punch.NotFound {
				t.Errorf("a code that is %s: %v, want not_found", name, err)
			}
		}
		if _, err := s.BeginSession(s.ctx, s.mustAddCode(company, "kiosk", "gate-8", time.Hour), token, ""); punch.CodeOf(err) != punch.Invalid {
			t.Errorf("a token for two codes: %v, want invalid", err)
		}

		live := func(list []enrol.Session, err error) bool {
			if err != nil {
				t.Fatal(err)
			}
			i := slices.IndexFunc(list, func(found enrol.Session) bool { return found.Token == token })
			if i < 0 {
				t.Fatalf("the session is missing in %+v", list)
			}
			return list[i].Ends.After(time.Now())
		}
		if !live(s.ChangedSessions(s.ctx, time.Hour, 1000)) || !live(s.FindSessions(s.ctx, []string{newToken(), token})) || !live(s.Sessions(s.ctx, company)) {
			t.Error("the session has ended before its time")
		}
		if n, err := s.EndSessions(s.ctx, anOperator, company, "employee", "anna"); n != 1 || err != nil {
			t.Errorf("%d sessions have ended, %v; want 1", n, err)
		}
		if err := s.EndSession(s.ctx, anOperator, token); err != nil { // once more
			t.Error(err)
		}
		if live(s.ChangedSessions(s.ctx, time.Hour, 1000)) || live(s.FindSessions(s.ctx, []string{token})) {
			t.Error("the session lives after its end")
		}
		var entries []string
		if err := s.AuditLog(s.ctx, "us-east", company, time.Now().Add(-time.Hour), time.Now().Add(time.Hour), func(e board.Audited) error {
			entries = append(entries, e.Actor.Name+": "+e.Action+" "+e.Subject)
			return nil
		}); err != nil {
			t.Fatal(err)
		}
		want := []string{
			"olga: company created", "boss: sign-in code anna", "anna: sign-in anna",
			"boss: sign-in code kiosk:gate-7", "boss: sign-in code kiosk:gate-8", "olga: sign-out anna", "olga: revocation anna",
		}
		if !slices.Equal(entries, want) {
			t.Errorf("the audit log has %q, want %q", entries, want)
		}
	})
}

func TestEndedSessionsAreForgotten(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		first := s.mustAddCode(company, "kiosk", "gate-1", time.Hour)
		s.exec(`UPDATE sessions SET code_ends_at = now() - interval '31 days' WHERE code = $1`, first)
		s.mustAddCode(company, "kiosk", "gate-2", time.Hour)
		if n := s.count(`SELECT count(*) FROM sessions WHERE company_id = $1`, company); n != 1 {
			t.Errorf("%d rows, want the new code alone", n)
		}
		if n, err := s.EndSessions(s.ctx, anOperator, company, "kiosk", ""); n != 1 || err != nil {
			t.Errorf("ending the sessions of all kiosks ended %d, %v; want that code", n, err)
		}
		if err := s.AddCode(s.ctx, anOperator, newToken(), enrol.Session{Company: "nowhere", Role: "kiosk", Subject: "x", Ends: time.Now()}); punch.CodeOf(err) != punch.UnknownCompany {
			t.Errorf("a code for an unknown company: %v", err)
		}
	})
}
