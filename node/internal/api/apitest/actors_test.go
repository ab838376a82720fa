package apitest

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
)

func TestASignOffNamesItsSponsor(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "mia", "olga")
	s.wantFormVerdict(s.SessionOf(s.OwnerCode("olga")), weeklySignOff, "ok")
	borrowed := s.enrol(s.Token, "manager", "olga")
	s.wantFormVerdict(borrowed, s.signOffPage(borrowed, signOffs).signing(signOffs, "ana"), "ok")
	s.wantView(shown(signOffs, "employees.0.signed_by", "employees.0.sponsor", "employees.0.signed_by_name"), "olga mia OLGA (via MIA)")
}

func TestTheChecklistFindsWhoIsBehindACredentialThatEndedLongAgo(t *testing.T) {
	t.Parallel()
	for name, forgotten := range map[string]string{
		"retention has removed the audit entries": "audit",
		"release 0.5 has pruned the sessions":     "sessions",
	} {
		t.Run(name, func(t *testing.T) {
			s := newShop(t, "mia", "olga")
			s.given(`PUT /v1/employees/olga/badges/77 {"earlier":true}`)
			olga := s.SessionOf(s.OwnerCode("olga"))
			key := Call[struct{ Key string }](s, olga, "POST /v1/api-keys", object{"name": "Gate (via VPN)", "scopes": []string{apikey.RecordPunches}}, 201).Key
			s.Punch(key, "77", "in", s.At(8, 0).AddDate(0, 0, -3))
			s.Punch(s.enrol(olga, "kiosk", "door"), "77", "out", s.At(9, 0).AddDate(0, 0, -3))
			s.Punch(s.enrol(s.Token, "manager", "ghost"), "mia", "in", s.At(8, 0).AddDate(0, 0, -3))
			want := func(when string) {
				t.Helper()
				var got []string
				for _, item := range s.ownPayItems("<-3>") {
					got = append(got, fmt.Sprint(item.Employee, " ", item.What, " ", item.Punches))
				}
				if want := []string{"olga device_punches 2", "mia punches 1"}; !slices.Equal(got, want) {
					t.Errorf("%s the checklist has %q, want %q", when, got, want)
				}
			}
			want("at first")
			s.sql(`UPDATE sessions SET ends_at = now() - interval '40 days' WHERE company_id = $1`)
			s.enrol(s.Token, "kiosk", "gate") // a new code prunes old sessions
			s.sql(`DELETE FROM ` + forgotten + ` WHERE company_id = $1`)
			want("after 40 days")
		})
	}
}

func TestRetentionRemovesAnEndedKeyWithItsPunches(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	digest, _ := apikey.Digest(s.newKey(olga, apikey.RecordPunches))
	s.Run("retention", "set", s.Company, "24", "--database-url="+s.Env.DatabaseURL(home))
	for _, step := range []struct{ days, rows int }{{700, 1}, {900, 0}} {
		s.sql(fmt.Sprintf(`UPDATE sessions SET ends_at = now() - interval '%d days' WHERE company_id = $1`, step.days))
		s.Run("retention", "apply", s.Company, "--database-url="+s.Env.DatabaseURL(home))
		if rows, err := s.Env.Store.FindSessions(t.Context(), []string{digest}); err != nil || len(rows) != step.rows {
			t.Errorf("a key that ended %d days ago has %d rows (%v), want %d", step.days, len(rows), err, step.rows)
		}
	}
}

func TestAManagersUnusedCodesAreLimitedAndBlockNobody(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	for range credential.MaxSessions {
		s.Invitation(s.Token, "olga")
	}
	Call[object](s, olga, "POST /v1/me/device-codes", object{}, 201)
	Call[object](s, s.Token, "POST /v1/invitations", object{"employees": []string{"olga"}}, 409)
	Call[object](s, s.Token, "POST /v1/codes", object{"role": "manager", "subject": "olga"}, 409)
	s.Invitation(s.TokenOf("manager", "max"), "olga")
}

// A transaction is repeated if the reply to its commit is lost, and must not count its own code against the limit.
func TestTheLastCodeThatFitsCanBeStoredTwice(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	ends := time.Now().Add(time.Hour)
	session := enrol.Session{Company: s.Company, Role: "employee", Subject: "olga", Sponsor: "max", CodeEnds: ends, Ends: ends}
	var digest string
	for range credential.MaxSessions {
		digest, _ = enrol.CodeDigest(enrol.NewCode())
		s.must(s.Env.Store.AddCode(t.Context(), access.Operator("test"), digest, session))
	}
	if err := s.Env.Store.AddCode(t.Context(), access.Operator("test"), digest, session); err != nil {
		t.Errorf("repeating the last code gives %v, want it accepted", err)
	}
}

func TestAnOperatorListsAndEndsKeys(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	stolen := s.newKey(olga, apikey.ReadHours)
	id := s.onlyKey(olga).ID
	replacement := s.newKey(olga, apikey.ReadHours)
	enrol := func(status int, want string, args ...string) {
		t.Helper()
		s.wantCommand(status, slices.Concat([]string{"enrol", args[0], s.Company, s.database()}, args[1:]), want)
	}
	enrol(0, `key:`+id+` +HR system +read_hours +olga`, "keys")
	enrol(0, `1 API keys ended`, "revoke", "key:"+id)
	s.awaitStatus(map[string]string{"the stolen key": stolen}, "GET /v1/company", 401)
	Call[object](s, replacement, "GET /v1/company", nil, 200)
	enrol(0, `1 API keys ended`, "revoke", "key:HR system")
	s.awaitStatus(map[string]string{"the other key": replacement}, "GET /v1/company", 401)
	enrol(1, `has no API key`, "revoke", "key:HR system")
}

func TestAnExportTakesAsManyTeamsAsItsLimitSays(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	query := url.Values{"from": {s.DateIn(-1)}, "to": {s.DateIn(-1)}, "format": {"csv"}}
	var people []object
	for i := range 100 {
		team := strings.Repeat("部", 65) + string(rune('一'+i))
		people = append(people, object{"employee": fmt.Sprint("p", i), "name": "P", "team": team})
		query.Add("teams", team)
	}
	s.Post("/v1/roster/employees", people)
	if got := s.send(s.Token, "GET /v1/payroll/export?"+query.Encode(), nil, nil); got.status != 200 {
		t.Errorf("an export of 100 teams with long names got %d %.200s, want 200", got.status, got.body)
	}
}

func TestTheAuditLogNamesWhoMadeADeviceCode(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	s.sql(`DELETE FROM audit WHERE company_id = $1`)
	Call[object](s, olga, "POST /v1/me/device-codes", object{}, 201)

	conn, err := pgx.Connect(t.Context(), s.Env.DatabaseURL(home))
	s.must(err)
	defer conn.Close(t.Context()) //nolint:errcheck // only read
	var author string
	s.must(conn.QueryRow(t.Context(), `SELECT coalesce(author, '') FROM audit WHERE company_id = $1`, s.Company).Scan(&author))
	if author != "(self)" { // the stored form for an entry about its own author
		t.Errorf("the code's entry has the author %q, want (self)", author)
	}
}
