package replay

import (
	"crypto/ed25519"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// startProvider starts an identity provider on loopback, and returns the nodes' setting for it. Its authorization code is
// the e-mail address of the person who signs in, and the nonce is always "nonce".
func startProvider(t *testing.T) string {
	t.Helper()
	public, private, _ := ed25519.GenerateKey(nil) // never fails
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: jose.JSONWebKey{Key: private, KeyID: "key"}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	routes := http.NewServeMux()
	server := httptest.NewServer(routes)
	t.Cleanup(server.Close)

	serve := func(pattern string, answer func(*http.Request) any) {
		routes.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_ = json.NewEncoder(w).Encode(answer(r)) // a node that is stopping may have left
		})
	}
	serve("GET /.well-known/openid-configuration", func(*http.Request) any {
		return map[string]string{
			"issuer": server.URL, "jwks_uri": server.URL + "/keys",
			"authorization_endpoint": server.URL + "/authorize", "token_endpoint": server.URL + "/token",
		}
	})
	serve("GET /keys", func(*http.Request) any {
		return jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: public, KeyID: "key", Algorithm: "EdDSA", Use: "sig"}}}
	})
	serve("POST /token", func(r *http.Request) any {
		address := r.FormValue("code")
		token, err := jwt.Signed(signer).Claims(map[string]any{
			"iss": server.URL, "aud": "clock", "sub": address, "email": address, "email_verified": true, "nonce": "nonce",
			"iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(),
		}).Serialize()
		if err != nil {
			t.Errorf("sign the provider's token: %v", err)
		}
		return map[string]string{"access_token": "opaque", "id_token": token, "refresh_token": "refresh"}
	})
	return "--identity-providers={work: {label: Work, issuer: '" + server.URL + "', client-id: clock, company: cafe}}"
}
