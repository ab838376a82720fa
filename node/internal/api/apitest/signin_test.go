package apitest

import (
	"cmp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

var ownerRoles = []string{"manager", "payroll", "employee", "owner"}

// offered returns the code of the first offer.
func offered(s *Shop, way string, body object, want int) string {
	s.T.Helper()
	return append(Call[struct{ Offers []signin.Ticket }](s, "", "POST /v1/sign-in/"+way, body, want).Offers, signin.Ticket{})[0].Code
}

func ownAccount(s *Shop, token string) signin.Account {
	s.T.Helper()
	return Call[signin.Account](s, token, "GET /v1/me/sign-in", nil, 200)
}

func deviceCode(s *Shop, token string, want int) string {
	s.T.Helper()
	return Call[struct{ Code string }](s, token, "POST /v1/me/device-codes", object{}, want).Code
}

func recoveryCodes(s *Shop, token string, want int) []string {
	s.T.Helper()
	return Call[struct{ Codes []string }](s, token, "POST /v1/me/recovery-codes", object{}, want).Codes
}

func refusesCode(s *Shop, code string, want int) {
	s.T.Helper()
	Call[object](s, "", "POST /v1/sign-in/preview", object{"code": code}, want)
	Call[object](s, "", "POST /v1/session", object{"code": code, "token": enrol.NewToken()}, want)
}

func TestARecoveryCodeBeginsOneSession(t *testing.T) {
	longtest.Keep(t, "it is the main path of recovery codes")
	t.Parallel()
	s := newShop(t, "olga", "otto")
	olga := s.SessionOf(s.OwnerCode("olga"))
	replaced, codes := recoveryCodes(s, olga, 201), recoveryCodes(s, olga, 201)
	offered(s, "recovery", object{"code": replaced[0]}, 404)
	offered(s, "recovery", object{"code": codes[0]}, 200) // its response is lost
	code := offered(s, "recovery", object{"code": strings.ToLower(strings.ReplaceAll(codes[0], "-", " "))}, 200)
	if o := Call[signin.Ticket](s, "", "POST /v1/sign-in/preview", object{"code": code}, 200); o.Name != "OLGA" || o.CompanyName != "Shop" {
		t.Errorf("the preview is %+v, want OLGA of Shop", o)
	}
	s.Holds(s.SessionOf(code), ownerRoles...)
	offered(s, "recovery", object{"code": codes[0]}, 404)
	if a := ownAccount(s, olga); a.RecoveryCodes != 7 || len(a.Devices) != 2 {
		t.Errorf("got %+v, want 7 codes and 2 devices", a)
	}
	stolen := s.SessionOf(deviceCode(s, olga, 201))
	ready := deviceCode(s, stolen, 201)
	Call[object](s, olga, "DELETE /v1/me/devices/"+ownAccount(s, olga).Devices[0].ID, nil, 204) // the newest
	deviceCode(s, stolen, 401)
	refusesCode(s, ready, 404)
	s.Grant(s.SessionOf(s.OwnerCode("otto")), "olga", "manager", "", 200)
	offered(s, "recovery", object{"code": codes[1]}, 404)
}

func TestABorrowedSessionMakesNothingThatOutlivesIt(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	olga, borrowed := s.SessionOf(s.OwnerCode("olga")), s.SessionOf(s.Invitation(s.Token, "olga"))
	first := ownAccount(s, borrowed).Devices
	second := s.SessionOf(deviceCode(s, borrowed, 201))
	key, unused := addPasskey(s, second), deviceCode(s, second, 201)
	third := s.SessionOf(key.try(s, 200))
	s.Holds(third, "employee")
	recoveryCodes(s, third, 403)
	for _, d := range ownAccount(s, olga).Devices {
		if d.Current {
			Call[object](s, borrowed, "DELETE /v1/me/devices/"+d.ID, nil, 204) // without effect
		} else if len(first) != 1 || !d.Ends.Equal(first[0].Ends) {
			t.Errorf("a borrowed session sees %+v, and has made %+v", first, d)
		}
	}
	Call[object](s, olga, "DELETE /v1/me/devices/"+first[0].ID, nil, 204)
	key.try(s, 404)
	refusesCode(s, unused, 404)
	deviceCode(s, second, 401)
	s.Holds(third)

	link := s.TokenOf("employee", "olga")
	deviceCode(s, link, 403)
	Call[object](s, link, "POST /v1/me/passkeys/options", object{}, 403)
	deviceCode(s, s.TokenOf("kiosk", "olga"), 403)
}

func TestEndingAccessEndsPasskeys(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "out", "left", "erased", "enrolled")
	olga := s.SessionOf(s.OwnerCode("olga"))
	leave := func(id string) {
		s.PostAs(olga, "/v1/roster/employees?rebuild=1", []object{{"employee": id, "name": id, "active_to": s.DateIn(-3)}})
	}
	for _, c := range []struct {
		id  string
		end func(string)
	}{
		{"out", func(id string) { Call[object](s, olga, "DELETE /v1/employees/"+id+"/devices", nil, 200) }},
		{"left", leave},
		{"erased", func(id string) {
			leave(id)
			s.Run("employee", "erase", s.Company, id, "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
			if rows := s.Run("employee", "export", s.Company, id, s.database()); strings.Contains(rows, "credentials") {
				t.Errorf("the erasure has left %s", rows)
			}
		}},
		{"enrolled", func(string) { s.Run("enrol", "revoke", s.Company, "olga", "--enrolled", s.database()) }},
	} {
		key := addPasskey(s, s.SessionOf(s.Invitation(olga, c.id)))
		key.try(s, 200)
		c.end(c.id)
		t.Log(c.id)
		key.try(s, cmp.Or(map[string]int{"left": 403}[c.id], 404)) // a leaver is told why
	}
}

func TestACompanyRequiresItsProvider(t *testing.T) {
	longtest.Keep(t, "it is the main path of identity providers")
	t.Parallel()
	s := newShop(t, "olga", "anna")
	olga := s.SessionOf(s.OwnerCode("olga"))
	key, codes := addPasskey(s, olga), recoveryCodes(s, olga, 201)
	require := func(token string, on bool, want int) {
		t.Helper()
		Call[object](s, token, "PUT /v1/company/sign-in", object{"require_provider": on}, want)
	}
	require(olga, true, 409)
	require(s.Token, true, 403)
	require(s.TokenOf("operator", "ops"), true, 204)
	deviceCode(s, olga, 401)
	key.try(s, 404)
	offered(s, "recovery", object{"code": codes[0]}, 404)
	invitation := s.Invitation(s.Token, "anna")
	refusesCode(s, invitation, 403)
	s.SessionOf(Call[struct{ Code string }](s, s.Token, "POST /v1/codes", object{"role": "kiosk", "subject": "door"}, 201).Code)

	olga = s.SessionOf(s.OwnerCode("olga"))
	deviceCode(s, olga, 403)
	require(olga, false, 204)
	s.Holds(s.SessionOf(invitation), "employee")
}
