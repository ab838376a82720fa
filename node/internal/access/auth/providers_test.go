package auth

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/go-jose/go-jose/v4"

	"github.com/punchclock/punchclock/node/internal/access/provider"
	"github.com/punchclock/punchclock/node/punch"
)

// loopbackIssuer publishes one key, by discovery. All of them use the same kid.
type loopbackIssuer struct {
	url  string
	key  key
	down atomic.Bool
}

func newLoopbackIssuer(t *testing.T, path string, alg jose.SignatureAlgorithm) *loopbackIssuer {
	i := &loopbackIssuer{key: mustKey(t, "k1", alg)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case i.down.Load():
			w.WriteHeader(http.StatusBadGateway)
		case r.URL.Path == "/keys":
			_, _ = w.Write(keySetOf(t, i.key))
		case r.URL.Path == strings.TrimSuffix(path, "/")+"/.well-known/openid-configuration":
			fmt.Fprintf(w, `{"issuer":"%[1]s%[2]s","jwks_uri":"%[1]s/keys","authorization_endpoint":"%[1]s/a","token_endpoint":"%[1]s/t"}`, "http://"+r.Host, path)
		}
	}))
	t.Cleanup(server.Close)
	i.url = server.URL + path
	return i
}

// site is the database and clock that the nodes of a test share.
type site struct {
	*testing.T
	clock  clock
	keys   sync.Map
	roster atomic.Pointer[map[string]Account] // nil while the database is down
	reads  atomic.Int64
}

func newSite(t *testing.T) *site {
	s := &site{T: t}
	s.roster.Store(&map[string]Account{"mia@acme.example": {Employee: "mia"}, "kim@acme.example": {Employee: "kim"}})
	return s
}

func (s *site) TokenKeys(_ context.Context, source string) ([]byte, error) {
	if keys, ok := s.keys.Load(source); ok {
		return keys.([]byte), nil
	}
	return nil, errors.New("no keys")
}

func (s *site) SetTokenKeys(_ context.Context, source string, keys []byte) error {
	s.keys.Store(source, keys)
	return nil
}

func (s *site) node(settings string) *Verifier {
	s.Helper()
	providers, err := provider.Open(settings, true)
	if err != nil {
		s.Fatal(err)
	}
	deps := testDeps(io.Discard)
	deps.Clock, deps.Keys, deps.Providers = s.clock.Now, s, providers
	deps.Accounts = func(context.Context, string) (map[string]Account, error) {
		s.reads.Add(1)
		if roster := s.roster.Load(); roster != nil {
			return *roster, nil
		}
		return nil, errors.New("down")
	}
	v, err := New(Config{}, deps)
	if err == nil {
		err = v.Start(s.Context())
	}
	if err != nil {
		s.Fatal(err)
	}
	s.Cleanup(v.Close)
	return v
}

// token signs claims, given as members of JSON objects. Later ones win, and null removes a claim.
func (s *site) token(i *loopbackIssuer, members ...string) string {
	claims := goodClaims(s.clock.Now(), map[string]any{"iss": i.url, "aud": "CLIENT_ID", "company": nil, "role": nil})
	for _, text := range members {
		if err := json.Unmarshal([]byte("{"+text+"}"), &claims); err != nil {
			s.Fatal(err)
		}
	}
	maps.DeleteFunc(claims, func(_ string, v any) bool { return v == nil })
	return i.key.sign(s, claims)
}

// want checks for "company/employee/role/team", or for a part of "code: message".
func (s *site) want(v *Verifier, token, want string) {
	s.Helper()
	id, err := v.Verify(s.Context(), token)
	got := fmt.Sprintf("%s/%s/%s/%s", id.Company, id.Employee, id.Role, id.Team)
	if err != nil {
		got = fmt.Sprintf("%s: %s", punch.CodeOf(err), punch.AsError(err).Message)
	}
	if got != want && (err == nil || !strings.Contains(got, want)) {
		s.Errorf("Verify = %q, want %q", got, want)
	}
}

// TestRecipes runs the manual's settings against a loopback issuer, with claims shaped as each provider documents them.
// It contacts none of the real services.
func TestRecipes(t *testing.T) {
	manual := mustRead(t, "../../../../docs/integrating/identity-providers.md")
	for name, tt := range map[string]struct{ manager, employee, outsider, refusal string }{
		"entra": {
			`"ver":"2.0","tid":"TENANT_ID","sub":"Zk3_pairwise-Qx","rh":"0.A","xms_edov":true,"roles":["manager","Reports.Read"]`,
			`"roles":null`, `"xms_edov":null`, "(xms_edov)",
		},
		"google": {`"azp":"CLIENT_ID","sub":"104729000000000000017","hd":"acme.example","email_verified":true`, ``, `"hd":null`, "(hd)"},
		"okta": {
			`"ver":1,"sub":"00u1abcd","amr":["pwd"],"idp":"00o1abcd","groups":["Everyone","Shift leads"]`,
			`"groups":["Everyone","manager"]`, `"email_verified":false`, "not verified",
		},
		"auth0": {
			`"sub":"auth0|5f7c","email_verified":true,"https://clock.example.com/roles":["manager"]`,
			`"https://clock.example.com/roles":[]`, `"email_verified":false`, "not verified",
		},
		"keycloak": {
			`"typ":"ID","azp":"CLIENT_ID","email_verified":true,"resource_access":{"CLIENT_ID":{"roles":["manager"]},"account":{"roles":["manage-account"]}}`,
			`"resource_access":{"other":{"roles":["manager"]}}`, `"aud":"account"`, "(iss, aud)",
		},
	} {
		t.Run(name, func(t *testing.T) {
			recipe := regexp.MustCompile(`  ` + name + `:\n(    .*\n)+`).FindString(manual)
			line := regexp.MustCompile(`issuer: https://[^/\n]+(.*)`).FindStringSubmatch(recipe)
			s, i, secret := newSite(t), newLoopbackIssuer(t, line[1], jose.RS256), t.TempDir()+"/secret"
			if name == "google" { // its tokens have no roles
				(*s.roster.Load())["mia@acme.example"] = Account{Employee: "mia", Roles: []Role{Manager}}
			}
			mustWrite(t, secret, []byte("s"))
			v := s.node(strings.NewReplacer(line[0], "issuer: "+i.url, "/etc/punchclock/client-secret", secret).Replace(recipe))
			s.want(v, s.token(i, tt.manager, `"email":"mia@acme.example"`), "acme/mia/manager/")
			s.want(v, s.token(i, tt.manager, tt.employee, `"email":"Kim@Acme.example"`), "acme/kim/employee/")
			s.want(v, s.token(i, tt.manager, tt.outsider, `"email":"mia@acme.example"`), tt.refusal)
			if name == "entra" {
				for proof, want := range map[string]string{`"1"`: "acme/mia/manager/", `1`: "acme/mia/manager/", `"0"`: tt.refusal, `[true]`: tt.refusal} {
					s.want(v, s.token(i, tt.manager, `"email":"mia@acme.example"`, `"xms_edov":`+proof), want)
				}
			}
			s.want(v, s.token(i, tt.manager, `"email":"stranger@acme.example"`), "in the roster")
		})
	}
}

func TestProvidersStayApart(t *testing.T) {
	s, theirs, ours := newSite(t), newLoopbackIssuer(t, "", jose.EdDSA), newLoopbackIssuer(t, "", jose.EdDSA)
	v := s.node(fmt.Sprintf(`
acme: {issuer: %[1]q, audience: CLIENT_ID, company: acme, employee-claim: sub, roles-claim: role, team-claim: unit}
cafe: {issuer: %[1]q, audience: cafe, company: cafe, employee-claim: sub}
ours: {issuer: %[2]q, audience: CLIENT_ID, company-claim: org.id, employee-claim: sub, roles-claim: role}`, theirs.url, ours.url))
	const operator = `"company":"bank","org":{"id":"bank"},"role":"operator"`
	s.want(v, s.token(ours, operator), "bank//operator/")
	s.want(v, s.token(ours, operator, `"org":7`), "(org.id)")
	s.want(v, s.token(ours, operator, `"exp":1`), "expired")
	s.want(v, s.token(theirs, operator), "no role")
	s.want(v, s.token(theirs, operator, `"iss":"`+ours.url+`"`), "signature is not valid")
	s.want(v, s.token(theirs, operator, `"role":["operator","employee"]`), "acme/e-7/employee/")
	s.want(v, s.token(theirs, operator, `"aud":"cafe"`), "cafe/e-7/employee/")
	s.want(v, s.token(theirs, `"role":["employee","manager"],"unit":"bar"`), "acme/e-7/manager/bar")
	s.want(v, s.token(theirs, `"role":"manager","unit":["bar"]`), "team must be")
	if got := v.CompanyHint(s.token(theirs, operator)); got != Unverified+"acme" {
		t.Errorf("CompanyHint = %q, want the provider's company", got)
	}
}

func TestNodesStartWhileAProviderIsDown(t *testing.T) {
	s, i := newSite(t), newLoopbackIssuer(t, "", jose.EdDSA)
	settings := fmt.Sprintf(`a: {issuer: %q, client-id: CLIENT_ID, company: acme, employee-claim: sub}`, i.url)
	i.down.Store(true)
	v := s.node(settings)
	s.want(v, s.token(i), "unavailable: ")
	i.down.Store(false)
	s.clock.Advance(v.providers.list[0].keys.source.onDemand)
	s.want(v, s.token(i), "acme/e-7/employee/")

	s.want(s.node(settings), s.token(i), "acme/e-7/employee/")
	eventually(t, "the keys are stored", func() bool { _, ok := s.keys.Load(i.url); return ok })
	i.down.Store(true)
	s.want(s.node(settings), s.token(i), "acme/e-7/employee/")
}

func TestAddressesAreMatchedFromMemory(t *testing.T) {
	s, i := newSite(t), newLoopbackIssuer(t, "", jose.EdDSA)
	v := s.node(fmt.Sprintf(`a: {issuer: %q, client-id: CLIENT_ID, company: acme, roles-claim: roles}`, i.url))
	of := func(name string, more ...string) string {
		return s.token(i, append(more, `"email_verified":true,"email":"`+name+`@acme.example"`)...)
	}
	eventually(t, "the roster is read", func() bool { return len(*v.providers.books["acme"].known.Load()) > 0 })
	for range 10 {
		s.clock.Advance(addressPeriod)
		s.want(v, of("mia"), "acme/mia/employee/")
		s.want(v, of("kim"), "acme/kim/employee/")
	}
	if reads := s.reads.Load(); reads != 1 {
		t.Errorf("20 tokens caused %d reads of the roster, want 1", reads)
	}
	s.want(v, of(`\u212aim`), "in the roster")
	s.want(v, of("accountant", `"roles":["payroll"]`), "acme//payroll/")

	s.roster.Store(nil)
	s.clock.Advance(addressPause)
	kim := of("kim")
	s.want(v, of("new"), "unavailable: ")
	s.want(v, kim, "acme/kim/employee/")

	s.roster.Store(&map[string]Account{"new@acme.example": {Employee: "new", Roles: []Role{Manager}, Team: "bar"}})
	s.clock.Advance(addressPeriod)
	s.want(v, of("new", `"team":"kitchen"`), "acme/new/manager/bar")
	s.want(v, kim, "in the roster")

	const several = "\x1ftbar\x1fssoho"
	s.roster.Store(&map[string]Account{"two@acme.example": {Employee: "two", Roles: []Role{Manager}, Team: several}})
	s.clock.Advance(addressPeriod)
	s.want(v, of("two"), "acme/two/manager/"+several)
}

func TestRoleClaimMayBeAList(t *testing.T) {
	k := mustKey(t, "k", jose.EdDSA)
	b := mustVerifier(t, k)
	token := k.sign(t, goodClaims(b.clock.Now(), map[string]any{"role": []string{"offline_access", "employee", "manager"}}))
	newSite(t).want(b.Verifier, token, "acme/e-7/manager/")
}
