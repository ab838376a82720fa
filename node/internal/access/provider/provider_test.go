package provider

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/punch"
)

const minimal = `issuer: "https://id.example", client-id: c, company: acme`

func TestWrongSettings(t *testing.T) {
	for text, want := range map[string]string{
		`[a]`:                                                         "must map",
		"a: {" + minimal + "}\n---\nb: {}":                            "---",
		`A/b: {` + minimal + `}`:                                      "the id must",
		`a: {issuer: "http://id.example"}`:                            "https URL",
		`a: {issuer: "https://id.example"}`:                           "client-id is required",
		`a: {issuer: "https://id.example", client-id: c}`:             "either company",
		`a: {` + minimal + `, company-claim: org}`:                    "either company",
		`a: {` + minimal + `, client-secret: s}`:                      "client-secret not found",
		`a: {` + minimal + `, client-secret-file: missing}`:           "client-secret-file",
		`a: {` + minimal + `, scope: email}`:                          "include openid",
		`a: {` + minimal + `, parameters: {state: s}}`:                "must not set state",
		`a: {` + minimal + `, roles-claim: r, roles: {it: operator}}`: "can grant only",
		`{a: {` + minimal + `}, b: {` + minimal + `}}`:                "same issuer and audience",
	} {
		if _, err := Open(text, false); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Open(%s) = %v, want %q", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add(`a: {` + minimal + `}`)
	f.Fuzz(func(t *testing.T, text string) {
		list, _ := Parse(text, false)
		for _, s := range list {
			if !ValidID(s.ID) || s.Audience == "" || s.Company+s.CompanyClaim == "" {
				t.Errorf("Parse(%q) accepted %+v", text, s)
			}
		}
	})
}

func TestGoogleHasTwoSpellings(t *testing.T) {
	for issuer, want := range map[string]bool{"accounts.google.com": true, "id.example": false} {
		s := Settings{Issuer: "https://" + issuer, Audience: "c"}
		if got := s.Issued(issuer, []string{"c"}); got != want {
			t.Errorf("Issued(%s) = %t, want %t", issuer, got, want)
		}
	}
}

const rightSecret = "s3+cr/et~"

// serve is a provider that takes the client secret by one method only. The grant chooses its response.
func serve(t *testing.T, method string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		issuer, secret := "http://"+r.Host, r.PostFormValue("client_secret")
		if _, password, _ := r.BasicAuth(); method == "basic" {
			secret, _ = url.QueryUnescape(password)
		}
		w.Header().Set("Content-Type", "application/json")
		refuse := func(status int, code string) {
			w.WriteHeader(status)
			fmt.Fprintf(w, `{"error":%q,"error_description":"the secret was %s"}`, code, secret)
		}
		switch grant := r.PostFormValue("code") + r.PostFormValue("refresh_token"); {
		case r.Method == http.MethodGet:
			fmt.Fprintf(w, `{"issuer":%[1]q,"jwks_uri":%[1]q,"authorization_endpoint":"%[1]s?p=1","token_endpoint":%[1]q,
				"token_endpoint_auth_methods_supported":["client_secret_%s"]}`, issuer, method)
		case secret != rightSecret:
			refuse(http.StatusUnauthorized, "invalid_client")
		case grant == "used":
			refuse(http.StatusBadRequest, "invalid_grant")
		case grant == "moved" && r.URL.Path == "/":
			http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
		case grant == "opaque":
			fmt.Fprint(w, `{"access_token":"opaque"}`)
		default:
			claims := fmt.Appendf(nil, `{"iss":%q,"aud":"c","nonce":"n"}`, issuer)
			fmt.Fprintf(w, `{"access_token":"opaque","id_token":"h.%s.s","refresh_token":"next"}`, base64.RawURLEncoding.EncodeToString(claims))
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func mustOpen(t *testing.T, issuer, more string) *Provider {
	t.Helper()
	list, err := Open(fmt.Sprintf(`a: {issuer: %q, client-id: c, company: acme, %s}`, issuer, more), true)
	if err != nil {
		t.Fatal(err)
	}
	return list[0]
}

func TestExchange(t *testing.T) {
	file := t.TempDir() + "/secret"
	write := func(secret string) {
		if err := os.WriteFile(file, []byte(secret+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	code := func(code, nonce, id string) Grant {
		return Grant{Code: code, Nonce: nonce, Verifier: strings.Repeat("v", 43), Redirect: "https://clock.example/sign-in/" + id}
	}
	for _, method := range []string{"basic", "post"} {
		write("expired")
		p := mustOpen(t, serve(t, method), "client-secret-file: "+file)
		if _, err := p.Exchange(t.Context(), Grant{Refresh: "r"}); punch.CodeOf(err) != punch.Unavailable {
			t.Errorf("%s with a wrong secret: %v, want unavailable", method, err)
		} else if cause := fmt.Sprint(errors.Unwrap(err)); !strings.Contains(cause, "invalid_client") || strings.Contains(cause, "expired") {
			t.Errorf("%s with a wrong secret: the cause is %s, want the error's code without its description", method, cause)
		}
		write(rightSecret)
		for grant, want := range map[Grant]punch.Code{
			code("good", "n", "a"): "", {Refresh: "r"}: "",
			{}: punch.Invalid, {Code: "no PKCE"}: punch.Invalid, code("used", "n", "a"): punch.Invalid,
			code("good", "other", "a"): punch.Invalid, code("good", "n", "b"): punch.Invalid,
			{Refresh: "moved"}: punch.Unavailable, {Refresh: "opaque"}: punch.Unavailable,
		} {
			got, err := p.Exchange(t.Context(), grant)
			if punch.CodeOf(err) != want || (got.Refresh == "next") != (want == "") {
				t.Errorf("%s: Exchange(%+v) = %+v, %v, want code %q", method, grant, got, err, want)
			}
		}
	}
}

func TestDiscovery(t *testing.T) {
	issuer := serve(t, "post")
	p := mustOpen(t, issuer, "parameters: {access_type: offline}")
	want := issuer + "?access_type=offline&client_id=c&p=1&response_type=code&scope=openid+email"
	if got, err := p.AuthorizeURL(t.Context()); got != want {
		t.Errorf("AuthorizeURL = %s, %v, want %s", got, err, want)
	}
	if _, err := mustOpen(t, issuer+"/", "").Keys(t.Context()); err == nil || !strings.Contains(err.Error(), "match it exactly") {
		t.Errorf("Keys with another issuer's document: %v, want a mismatch", err)
	}
	p.plainHTTP = false
	if err := p.discover(t.Context()); err == nil || !strings.Contains(err.Error(), "not an https URL") {
		t.Errorf("discovery of http endpoints: %v, want a refusal", err)
	}
}

func TestResponsesAreBounded(t *testing.T) {
	for _, padded := range []string{"/none", "/.well-known/openid-configuration", "/keys"} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintf(w, `{"issuer":%[1]q,"jwks_uri":"%[1]s/keys","authorization_endpoint":%[1]q,"token_endpoint":%[1]q}`, "http://"+r.Host)
			if r.URL.Path == padded {
				fmt.Fprint(w, strings.Repeat(" ", maxResponse))
			}
		}))
		t.Cleanup(server.Close)
		if _, err := mustOpen(t, server.URL, "").Keys(t.Context()); (err == nil) != (padded == "/none") {
			t.Errorf("Keys with an oversized %s: %v", padded, err)
		}
	}
}
