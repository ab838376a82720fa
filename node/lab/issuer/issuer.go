// Package issuer is an OpenID Connect provider on loopback, for programs that run nodes. It has no pages and checks no
// credentials: an authorization code becomes both the subject and the e-mail address of the person who signs in.
package issuer

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// Nonce is the nonce of every ID token.
const Nonce = "nonce"

const keyID = "key"

// Issuer serves any client id until Close.
type Issuer struct {
	server *httptest.Server
	public ed25519.PublicKey
	signer jose.Signer
}

// Start starts an Issuer with a new key.
func Start() (*Issuer, error) {
	public, private, _ := ed25519.GenerateKey(nil) // never fails
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.EdDSA, Key: jose.JSONWebKey{Key: private, KeyID: keyID}}, nil)
	if err != nil {
		return nil, fmt.Errorf("issuer: %w", err)
	}
	i := &Issuer{public: public, signer: signer}
	routes := http.NewServeMux()
	routes.HandleFunc("GET /.well-known/openid-configuration", i.describe)
	routes.HandleFunc("GET /keys", i.listKeys)
	routes.HandleFunc("POST /token", i.grant)
	i.server = httptest.NewServer(routes)
	return i, nil
}

// URL returns the value of issuer in the setting --identity-providers.
func (i *Issuer) URL() string { return i.server.URL }

// Close waits for the requests in progress.
func (i *Issuer) Close() { i.server.Close() }

func (i *Issuer) describe(w http.ResponseWriter, _ *http.Request) {
	respond(w, map[string]string{
		"issuer": i.URL(), "jwks_uri": i.URL() + "/keys",
		"authorization_endpoint": i.URL() + "/authorize", "token_endpoint": i.URL() + "/token",
	})
}

func (i *Issuer) listKeys(w http.ResponseWriter, _ *http.Request) {
	respond(w, jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: i.public, KeyID: keyID, Algorithm: "EdDSA", Use: "sig"}}})
}

func (i *Issuer) grant(w http.ResponseWriter, r *http.Request) {
	address := r.FormValue("code")
	token, err := jwt.Signed(i.signer).Claims(map[string]any{
		"iss": i.URL(), "aud": r.FormValue("client_id"), "sub": address, "email": address, "email_verified": true, "nonce": Nonce,
		"iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix(),
	}).Serialize()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	respond(w, map[string]string{"access_token": "opaque", "id_token": token, "refresh_token": "refresh"})
}

func respond(w http.ResponseWriter, body any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(body) // a node that is stopping may have left
}
