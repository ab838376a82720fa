// Package passkey is a WebAuthn authenticator in software, for programs that sign in without a browser. It sends nothing,
// and protects no key.
package passkey

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"slices"
)

// These are flags of the authenticator's data.
const (
	UserPresent  = 1
	userVerified = 4
	hasKey       = 64
)

// Passkey is one Ed25519 credential. A test may change its fields to make it misbehave.
type Passkey struct {
	Key            ed25519.PrivateKey
	Domain, Origin string
	Flags          byte
	id, userHandle string
}

// Options is what an authenticator needs of a node's options for creating or using a passkey.
type Options struct {
	PublicKey struct {
		Challenge string
		User      struct{ ID string }
	}
}

var encode = base64.RawURLEncoding.EncodeToString

// New creates a passkey, and returns it with the credential that registers it.
func New(domain, origin string, o Options) (Passkey, map[string]any) {
	public, key, _ := ed25519.GenerateKey(nil) // never fails
	p := Passkey{Key: key, Domain: domain, Origin: origin, Flags: UserPresent | userVerified, id: rand.Text(), userHandle: o.PublicKey.User.ID}
	client, data := p.data("create", o, hasKey)

	// These are CBOR: the start of an Ed25519 key in COSE's form, and of an attestation in the format "none".
	const keyHead, attestationHead = "\xa4\x01\x01\x03\x27\x20\x06\x21\x58\x20", "\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58"
	model := make([]byte, 16) // the AAGUID
	data = slices.Concat(data, model, []byte{0, byte(len(p.id))}, []byte(p.id), []byte(keyHead), public)
	attestation := slices.Concat([]byte(attestationHead), []byte{byte(len(data))}, data)
	return p, p.credential(map[string]any{"clientDataJSON": encode(client), "attestationObject": encode(attestation)})
}

// Assert returns the credential that answers a challenge for signing in.
func (p Passkey) Assert(o Options) map[string]any {
	client, data := p.data("get", o, 0)
	sum := sha256.Sum256(client)
	signature := ed25519.Sign(p.Key, slices.Concat(data, sum[:]))
	return p.credential(map[string]any{
		"clientDataJSON": encode(client), "authenticatorData": encode(data), "signature": encode(signature), "userHandle": p.userHandle,
	})
}

// data returns the client's and the authenticator's data. The signature counter is always 0.
func (p Passkey) data(ceremony string, o Options, flags byte) (client, authenticator []byte) {
	party := sha256.Sum256([]byte(p.Domain))
	client = fmt.Appendf(nil, `{"type":"webauthn.%s","challenge":%q,"origin":%q}`, ceremony, o.PublicKey.Challenge, p.Origin)
	return client, append(party[:], p.Flags|flags, 0, 0, 0, 0)
}

func (p Passkey) credential(response map[string]any) map[string]any {
	return map[string]any{"id": encode([]byte(p.id)), "rawId": encode([]byte(p.id)), "type": "public-key", "response": response}
}
