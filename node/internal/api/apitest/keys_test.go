package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

type credentialPage struct {
	Credentials []credential.Listed
	Next        string
}

func (s *Shop) newKey(by string, scopes ...string) string {
	s.T.Helper()
	return Call[struct{ Key string }](s, by, "POST /v1/api-keys", object{"name": "HR system", "scopes": scopes}, 201).Key
}

func (s *Shop) onlyKey(by string) credential.Listed {
	s.T.Helper()
	return Call[credentialPage](s, by, "GET /v1/api-keys", nil, 200).Credentials[0]
}

func TestAKeyDoesOnlyWhatItsScopesAllow(t *testing.T) {
	longtest.Keep(t, "it is the main path of API keys")
	t.Parallel()
	s := newShop(t, "olga", "ana", "pat")
	olga := s.SessionOf(s.OwnerCode("olga"))
	s.Grant(olga, "pat", "payroll", "", 200)
	shift := object{"changes": []object{{"employee": "ana", "date": s.DateIn(2), "shift": splitShift(1)}}}
	requests := []struct {
		scope, line string
		body        any
		status      int
	}{
		{apikey.ReadHours, "GET /v1/totals", nil, 200},
		{apikey.ReadHours, "GET /v1/changes", nil, 200},
		{apikey.ManagePeople, "PUT /v1/employees/ben?create=1", object{"name": "Ben"}, 204},
		{apikey.ManagePeople, "PUT /v1/employees/pat", object{"employment": []object{{"last_day": s.DateIn(5)}}}, 204},
		{apikey.ManageShifts, "POST /v1/shifts", shift, 204},
		{apikey.RecordPunches, "POST /v1/punches", object{"id": IDAt(s.Now), "employee": "ana", "kind": "in"}, 201},
		{apikey.ClosePayRuns, "PUT /v1/periods/p", object{"from": s.DateIn(-9), "to": s.DateIn(-8), "closed": true, "accept_incomplete": true}, 200},
		{"", "PUT /v1/employees/olga", object{"email": "thief@example.com"}, 0},
		{"", "PUT /v1/employees/ana/roles", object{"roles": []string{"owner"}}, 0},
		{"", "POST /v1/invitations", object{"employees": []string{"ana"}}, 0},
		{"", "POST /v1/api-keys", object{"name": "More", "scopes": apikey.Scopes}, 0},
		{"", "POST /v1/roster/settings", object{"effective_from": s.DateIn(1), "zone": "UTC"}, 0},
		{"", "POST /v1/corrections", object{"id": IDAt(s.Now), "employee": "ana", "op": "add", "kind": "in", "at": s.At(1, 0), "reason": "x"}, 0},
	}
	for _, scope := range apikey.Scopes {
		key := s.newKey(olga, scope)
		for _, r := range requests {
			want := 403
			if r.scope == scope {
				want = r.status
			}
			Call[object](s, key, r.line, r.body, want)
		}
	}

	entry := Call[struct{ Entries []object }](s, olga, "GET /v1/history?employee=ben&fresh=1", nil, 200).Entries[0]
	if entry["actor"] != "key:HR system" || entry["role"] != "key" || entry["author"] != nil {
		t.Errorf("the history has %v, want the key as the only author", entry)
	}
}

func TestAKeyBelongsToTheCompany(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "otto")
	root := s.TokenOf("operator", "root")
	olga, otto := s.SessionOf(s.OwnerCode("olga")), s.SessionOf(s.OwnerCode("otto"))
	Call[object](s, s.Token, "POST /v1/api-keys", object{"name": "Mine", "scopes": apikey.Scopes}, 403)
	key := s.newKey(otto, apikey.ManagePeople)
	if got := s.onlyKey(olga); got.Orphaned || !got.UsedAt.IsZero() || !got.EndsAt.IsZero() || got.MadeBy.Name != "OTTO" {
		t.Errorf("the new key is listed as %+v", got)
	}

	s.Grant(olga, "otto", "employee", "", 200)
	if got := s.send(otto, "POST /v1/api-keys", object{"name": "Last", "scopes": apikey.Scopes}, nil); got.status < 400 {
		t.Errorf("an owner who has just been demoted made a key: %s", got.body)
	}
	orphan := s.onlyKey(olga)
	Call[object](s, olga, "PUT /v1/api-keys/"+orphan.ID+"/keeper", object{}, 204)
	Call[object](s, key, "PUT /v1/employees/otto", object{"employment": []object{{"last_day": s.DateIn(-2)}}}, 204)
	Call[object](s, olga, "DELETE /v1/sessions/all/otto", nil, 200)
	if kept := s.onlyKey(olga); !orphan.Orphaned || kept.Orphaned || kept.KeptBy.Subject != "olga" {
		t.Errorf("the key is %+v after its maker has left, and %+v once it is kept", orphan, kept)
	}
	Call[object](s, root, "PUT /v1/company/sign-in", object{"require_provider": true}, 204)
	Call[object](s, key, "PUT /v1/employees/ben?create=1", object{"name": "Ben"}, 204)

	for deadline := time.Now().Add(time.Minute); s.onlyKey(root).UsedAt.IsZero(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the use of the key was not recorded")
		}
	}
	Call[object](s, root, "DELETE /v1/credentials/"+orphan.ID, nil, 204)
	s.awaitStatus(map[string]string{"the ended key": key}, "GET /v1/company", 401)
}

func TestAKeyCountsAsItsMakerForHerOwnPay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "ana")
	olga := s.SessionOf(s.OwnerCode("olga"))
	key := s.newKey(olga, apikey.ManagePeople, apikey.RecordPunches)
	more := object{"allowances": []object{{"kind": "leave", "days": 60}}}
	Call[object](s, key, "PUT /v1/employees/ana/leave-allowances", more, 204)
	Call[object](s, key, "PUT /v1/employees/olga/leave-allowances", more, 403)
	for employee, want := range map[string]string{"ana": "kiosk", "olga": "employee"} {
		sent := object{"id": IDAt(s.At(1, 0)), "employee": employee, "kind": "in"}
		if got := Call[struct{ Sender object }](s, key, "POST /v1/punches", sent, 201).Sender; got["role"] != want {
			t.Errorf("the key's punch for %s has the sender %v, want the role %s", employee, got, want)
		}
	}
	Call[object](s, olga, "PUT /v1/company", object{"self_approval": true}, 200)
	Call[object](s, key, "PUT /v1/employees/olga/leave-allowances", more, 204)
}

func TestAMisspeltFieldIsFinalOnlyForAKey(t *testing.T) {
	t.Parallel()
	// The test changes the version of the schema, so it needs a database of its own. Its requests enter far from the home.
	own := testkit.Start(t, testkit.Config{Regions: []string{home, "us-east"}})
	s := NewShop(t, own, "ana")
	s.Entry = "us-east"
	key := s.newKey(s.TokenOf("operator", "root"), apikey.Scopes...)
	misspell := func(token, line string, want int) {
		t.Helper()
		got := Call[object](s, token, line, object{"full_name": "Ana"}, want)
		if final := want == 400; got["code"] != "unknown_field" || got["field"] != "full_name" || got["final"] != final || (got["retry_after"] == nil) != final {
			t.Errorf("%s: got %v with the status %d", line, got, want)
		}
	}
	misspell(key, "PUT /v1/employees/ana", 400)
	misspell(key, "POST /v1/shifts", 400)
	misspell(key, "POST /v1/punches", 503)
	misspell(s.Token, "PUT /v1/employees/ana", 503)

	conn, err := pgx.Connect(t.Context(), own.DatabaseURL(home))
	s.must(err)
	_, err = conn.Exec(t.Context(), `INSERT INTO goose_db_version (version_id, is_applied) VALUES (9999, true)`)
	s.must(err)
	s.must(conn.Close(t.Context()))
	misspell(key, "PUT /v1/employees/ana", 503)
}

func TestAnOwnerSeesEveryCredentialAndEndsAny(t *testing.T) {
	longtest.Keep(t, "it is the main path of credentials")
	t.Parallel()
	s := newShop(t, "olga", "ana")
	olga := s.SessionOf(s.OwnerCode("olga"))
	s.newKey(olga, apikey.ReadHours)
	inspector := s.inspectorsKey(olga)
	Call[object](s, olga, "POST /v1/me/recovery-codes", object{}, 201)
	phone := s.SessionOf(s.Invitation(s.Token, "ana"))
	passkey := addPasskey(s, phone)
	s.SessionOf(passkey.try(s, 200))
	calendar := s.calendarLink(phone)
	code := Call[struct{ Code string }](s, olga, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code

	list := Call[credentialPage](s, olga, "GET /v1/credentials", nil, 200).Credentials
	var got []string
	for _, c := range list {
		got = append(got, fmt.Sprint(c.Kind, " for ", c.For.Subject, c.Roles, " by ", c.MadeBy.Subject, "/", c.InvitedBy.Subject, " ", c.Proof))
	}
	want := []string{
		"key for [] by olga/ session",
		"inspection for [] by olga/ session",
		"device for ana[employee] by ana/mia passkey",
		"device for ana[employee] by mia/ token",
		"passkey for ana[employee] by ana/mia own_device",
		"calendar for ana[] by ana/mia session",
		"invitation for door[kiosk] by olga/ session",
		"device for olga[employee manager payroll owner] by / command",
		"recovery for olga[employee manager payroll owner] by olga/ own_device",
	}
	if !slices.Equal(got, want) {
		t.Fatalf("the list is\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}

	Call[object](s, s.Token, "GET /v1/credentials", nil, 403)
	stranger := newShop(t, "ana").TokenOf("operator", "root")
	for ended, i := range []int{0, 1, 2, 4, 5, 3, 6, 8} {
		end := "DELETE /v1/credentials/" + list[i].ID
		Call[object](s, s.Token, end, nil, 403)
		Call[object](s, stranger, "DELETE /v1/credentials/"+list[7].ID, nil, 204)
		Call[object](s, olga, end, nil, 204)
		if left := Call[credentialPage](s, olga, "GET /v1/credentials", nil, 200).Credentials; len(left) != len(list)-ended-1 {
			t.Fatalf("after ending %q there are %+v", want[i], left)
		}
	}
	s.inspect(inspector, 404)
	passkey.try(s, 404)
	s.Calendar(calendar, 404)
	s.wantSignedIn("the phone", phone, false)
	Call[object](s, "", "POST /v1/session", object{"code": code, "token": enrol.NewToken()}, 404)
}

func TestCredentialsComeInPages(t *testing.T) {
	t.Parallel()
	people := listOf(credential.SubjectsPerPage+3, numbered("p"))
	s := newShop(t, people...)
	root := s.TokenOf("operator", "root")
	Call[object](s, root, "POST /v1/invitations", object{"employees": people}, 201)
	first := Call[credentialPage](s, root, "GET /v1/credentials", nil, 200)
	second := Call[credentialPage](s, root, "GET /v1/credentials?cursor="+first.Next, nil, 200)
	one := Call[credentialPage](s, root, "GET /v1/credentials?subject=p-007", nil, 200)
	var got []string
	for _, c := range slices.Concat(first.Credentials, second.Credentials, one.Credentials) {
		got = append(got, c.For.Subject)
	}
	if !slices.Equal(got, append(people, "p-007")) || second.Next != "" {
		t.Errorf("two pages and a search list %v, with the cursor %q", got, second.Next)
	}
}
