package compat

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// Passkeys need a domain, and the node has only an address. The name is only signed and compared, and never contacted.
const (
	passkeyDomain = "clock.example"
	passkeyOrigin = "https://" + passkeyDomain
)

// These are the flags of WebAuthn's authenticator data.
const (
	presentAndVerified = 0x05
	withKey            = 0x40
)

var toBase64 = base64.RawURLEncoding.EncodeToString

// passkey is an authenticator with one Ed25519 key.
type passkey struct {
	key    ed25519.PrivateKey
	id     string
	handle string // the user's id, which the release has chosen
}

// ceremony is what the node asks of an authenticator.
type ceremony struct {
	PublicKey struct {
		Challenge string
		User      struct{ ID string }
	}
}

func (c ceremony) clientData(kind string) []byte {
	return fmt.Appendf(nil, `{"type":"webauthn.%s","challenge":%q,"origin":%q}`, kind, c.PublicKey.Challenge, passkeyOrigin)
}

// authenticatorData has a signature counter of zero, as passkeys have that are shared between devices.
func authenticatorData(flags byte) []byte {
	domain := sha256.Sum256([]byte(passkeyDomain))
	return append(domain[:], flags, 0, 0, 0, 0)
}

func (p passkey) credential(response string) string {
	return fmt.Sprintf(`{"credential":{"id":%q,"rawId":%[1]q,"type":"public-key","response":%s}}`, toBase64([]byte(p.id)), response)
}

func (s *site) decode(text string, value any) {
	s.Helper()
	if err := json.Unmarshal([]byte(text), value); err != nil {
		s.Fatalf("cannot read %s as %T: %v", text, value, err)
	}
}

func (s *site) newKey() ed25519.PrivateKey {
	s.Helper()
	_, key, err := ed25519.GenerateKey(nil)
	if err != nil {
		s.Fatal(err)
	}
	return key
}

func (s *site) addPasskey(token string) passkey {
	s.Helper()
	var c ceremony
	s.decode(s.call(token, "POST", "/v1/me/passkeys/options", "{}"), &c)
	p := passkey{key: s.newKey(), id: rand.Text(), handle: c.PublicKey.User.ID}

	// Both are the CBOR of a map up to its last value: a COSE key for Ed25519, and an attestation of the format "none".
	const (
		keyStart         = "\xa4\x01\x01\x03\x27\x20\x06\x21\x58\x20"
		attestationStart = "\xa3\x63fmt\x64none\x67attStmt\xa0\x68authData\x58"
	)
	model := make([]byte, 16)
	idLength := []byte{0, byte(len(p.id))}
	public := p.key.Public().(ed25519.PublicKey)
	data := slices.Concat(authenticatorData(presentAndVerified|withKey), model, idLength, []byte(p.id), []byte(keyStart), public)
	attestation := slices.Concat([]byte(attestationStart), []byte{byte(len(data))}, data)

	response := fmt.Sprintf(`{"clientDataJSON":%q,"attestationObject":%q}`, toBase64(c.clientData("create")), toBase64(attestation))
	s.call(token, "POST", "/v1/me/passkeys", p.credential(response))
	return p
}

// assertion returns the body of a sign-in, which answers a fresh challenge.
func (s *site) assertion(p passkey) string {
	s.Helper()
	var c ceremony
	s.decode(s.call("", "POST", "/v1/sign-in/passkey/options", "{}"), &c)
	client := c.clientData("get")
	clientHash := sha256.Sum256(client)
	data := authenticatorData(presentAndVerified)
	signature := ed25519.Sign(p.key, slices.Concat(data, clientHash[:]))
	return p.credential(fmt.Sprintf(`{"clientDataJSON":%q,"authenticatorData":%q,"signature":%q,"userHandle":%q}`,
		toBase64(client), toBase64(data), toBase64(signature), p.handle))
}

// redeem turns a one-time code into a new session, and returns its token.
func (s *site) redeem(code string) string {
	s.Helper()
	secret := sha256.Sum256([]byte(code)) // Any 32 bytes will do that no other session has.
	token := "pcs_" + toBase64(secret[:])
	s.call("", "POST", "/v1/session", fmt.Sprintf(`{"code":%q,"token":%q}`, code, token))
	return token
}

// signInBy takes one of the ways back in, and returns the new session's token.
func (s *site) signInBy(way, body string) string {
	s.Helper()
	var result struct{ Offers []struct{ Code string } }
	s.decode(s.call("", "POST", "/v1/sign-in/"+way, body), &result)
	if len(result.Offers) != 1 {
		s.Fatalf("the sign-in by %s offers %v, want one company", way, result.Offers)
	}
	return s.redeem(result.Offers[0].Code)
}

// storePasskeys stores an owner's passkey, and her recovery codes, of which one is used up.
func storePasskeys(s *site) func() {
	s.importRoster("employees", `{"employee":"frida","name":"Frida Holm"}`)
	owner := s.redeem(strings.Fields(s.run("enrol", "owner", company, "frida", s.database()))[1])
	s.owner = owner
	key := s.addPasskey(owner)

	var recovery struct{ Codes []string }
	s.decode(s.call(owner, "POST", "/v1/me/recovery-codes", "{}"), &recovery)
	used := fmt.Sprintf(`{"code":%q}`, recovery.Codes[0])
	unused := fmt.Sprintf(`{"code":%q}`, recovery.Codes[1])
	s.signInBy("recovery", used)

	// Each sign-in changes a time of use, and has a session of its own, so these readings keep only the members that stay.
	type account struct {
		RecoveryCodes int `json:"recovery_codes"`
		Passkeys      []struct{ ID string }
	}
	s.watch("the passkeys of an account", "ID:", func() string {
		var got account
		s.decode(s.call(owner, "GET", "/v1/me/sign-in", ""), &got)
		return fmt.Sprintf("%+v", got)
	})
	s.watch("a sign-in by passkey", "owner", func() string {
		var got struct {
			Company, Subject string
			Roles            []string
		}
		token := s.signInBy("passkey", s.assertion(key))
		s.decode(s.call(token, "GET", "/v1/session", ""), &got)
		s.call(token, "DELETE", "/v1/session", "") // Another reading lists the sessions.
		return fmt.Sprintf("%+v", got)
	})
	return func() {
		other := key
		other.key = s.newKey()
		s.refuses(http.StatusNotFound, "", "POST", "/v1/sign-in/passkey", s.assertion(other))

		s.refuses(http.StatusNotFound, "", "POST", "/v1/sign-in/recovery", used)
		s.shows(s.signInBy("recovery", unused), "/v1/session", "frida")
	}
}
