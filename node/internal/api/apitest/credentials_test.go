package apitest

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// providerKey signs the tokens of an identity provider on loopback.
var providerKey = jose.JSONWebKey{KeyID: "k", Key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))}

var issuer = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
	url := "http://" + r.Host
	_ = json.NewEncoder(w).Encode(object{ // both the discovery document and the key set
		"issuer": url, "jwks_uri": url, "authorization_endpoint": url, "token_endpoint": url, "keys": []any{providerKey.Public()},
	})
}))

func providersFlag() string {
	return fmt.Sprintf(`--identity-providers=
address: {issuer: %[1]q, audience: address, company: eu-west-co01, roles-claim: role}
claim: {issuer: %[1]q, audience: claim, company-claim: company, employee-claim: id, roles-claim: role}`, issuer.URL)
}

// signIns returns a token of each kind that carries its own role.
func (s *Shop) signIns(role, id string) map[string]string {
	code := Call[struct{ Code string }](s, s.TokenOf("operator", "root"), "POST /v1/codes", object{"role": role, "subject": id}, 201).Code
	tokens := map[string]string{"link": s.TokenOf(role, id), "code": s.SessionOf(code)}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: providerKey}, nil)
	s.must(err)
	for _, kind := range []string{"address", "claim"} {
		tokens[kind], err = jwt.Signed(signer).Claims(object{
			"iss": issuer.URL, "aud": kind, "sub": "idp|" + id, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(),
			"company": s.Company, "role": role, "id": id, "email": id + "@shop.example", "email_verified": true,
		}).Serialize()
		s.must(err)
	}
	return tokens
}

// awaitStatus waits until each token gets a status. Nodes cache the roster for 15 seconds.
func (s *Shop) awaitStatus(tokens map[string]string, line string, want int) {
	s.T.Helper()
	deadline := time.Now().Add(25 * time.Second)
	for kind, token := range tokens {
		for got := s.send(token, line, nil, nil); got.status != want; got = s.send(token, line, nil, nil) {
			if time.Now().After(deadline) {
				s.T.Errorf("%s by %s: got %d %.100s, want %d", line, kind, got.status, got.body, want)
				break
			}
			time.Sleep(200 * time.Millisecond)
		}
	}
}

func TestAccessFollowsTheRosterByEverySignIn(t *testing.T) {
	t.Parallel()
	s := &Shop{T: t, Env: shared.For(t), Company: "eu-west-co01", Now: time.Now()}
	s.Create("Shop", "Europe/Berlin")
	s.Token = s.TokenOf("operator", "root")
	for _, id := range []string{"lea", "tina", "ben"} {
		s.Post("/v1/roster/employees", object{"employee": id, "name": id, "team": id + "s", "email": id + "@shop.example"})
	}
	lea := map[string]string{"invitation": s.SessionOf(s.Invitation(s.Token, "lea"))}
	for _, role := range []string{"employee", "manager", "payroll"} {
		for kind, token := range s.signIns(role, "lea") {
			lea[role+"'s "+kind] = token
		}
	}
	deputy := Call[struct{ Code string }](s, lea["manager's link"], "POST /v1/codes", object{"role": "manager", "subject": "deputy"}, 201)
	lea["deputy"] = s.SessionOf(deputy.Code)
	calendar := Call[struct{ Path string }](s, lea["invitation"], "PUT /v1/me/calendar", object{"key": strings.Repeat("a", 64)}, 200).Path
	s.Calendar(calendar, 200)
	s.Grant(s.Token, "tina", "manager", "leas", 200)
	days := func(id string) string {
		return "GET /v1/employees/" + id + "/days?from=" + s.DateIn(-1) + "&to=" + s.DateIn(0)
	}
	s.awaitStatus(lea, days("lea"), 200)

	tina := s.signIns("manager", "tina")
	s.awaitStatus(tina, days("lea"), 200)
	s.awaitStatus(tina, days("ben"), 403)
	s.awaitStatus(tina, "GET /v1/payroll/layouts", 403)
	if got := Call[object](s, tina["claim"], "GET /v1/session", nil, 200); got["team"] != "leas" {
		t.Errorf("her session is %v, want the team under People", got)
	}

	s.Post("/v1/roster/employees?rebuild=1", object{"employee": "lea", "name": "lea", "active_to": s.DateIn(-3)})
	s.Grant(s.Token, "ben", "employee", "", 200) // makes the node read the roster now
	s.awaitStatus(lea, days("lea"), 403)
	s.awaitStatus(lea, "GET /v1/me/visit", 403)
	s.Calendar(calendar, 404)
	s.awaitStatus(s.signIns("payroll", "accountant"), days("lea"), 200)
	s.awaitStatus(map[string]string{"kiosk": s.TokenOf("kiosk", "lea"), "operator": s.TokenOf("operator", "lea")}, "GET /v1/people", 200)
}

func TestRolesAndLayoutsRefuseAStaleSave(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	root, roles := s.TokenOf("operator", "root"), "/v1/employees/ana/roles"
	layout := func(name string) object {
		return object{"name": name, "separator": ";", "decimal_mark": ",", "columns": []object{{"field": "employee", "label": "Id"}}}
	}
	for _, c := range []struct {
		read, write   string
		first, second object
	}{
		{roles, roles, object{"roles": []string{"manager"}}, object{"roles": []string{"payroll"}}},
		{"/v1/payroll/layouts", "/v1/payroll/layouts/a", layout("One"), layout("Two")},
	} {
		put := func(body object, tag string, want int) string {
			t.Helper()
			got := s.send(root, "PUT "+c.write, body, http.Header{"If-Match": {tag}})
			if decode[object](s, "PUT "+c.write, got); got.status != want {
				t.Fatalf("PUT %s %v with If-Match %s: got %d %s, want %d", c.write, body, tag, got.status, got.body, want)
			}
			return got.header.Get("ETag")
		}
		opened := s.send(root, "GET "+c.read, nil, nil).header.Get("ETag")
		saved := put(c.first, opened, 200)
		put(c.first, opened, 200) // a retry
		put(c.second, opened, 412)
		put(c.second, saved, 200)
		put(c.first, saved, 412)
	}
}

func TestAManagerCannotPutTheAccountantOnTheRoster(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	s.signIns("payroll", "accountant")
	const add = "PUT /v1/employees/accountant?create=1"
	Call[object](s, s.Token, add, object{"name": "Accountant"}, 403)
	Call[object](s, s.TokenOf("operator", "root"), add, object{"name": "Accountant"}, 204)
}
