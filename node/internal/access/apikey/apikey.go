// Package apikey defines the keys that a company gives to its programs: their form and their scopes. It neither stores nor
// verifies keys, and package rights says what each scope allows.
//
// A key is stored as a session with the role "key", and with its scopes as further roles. So it is cached, moved and ended
// like any session, and checking it reads no database.
package apikey

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strings"
)

// Role is the role of every key.
const Role = "key"

// SubjectPrefix and the name of a key make the subject under which the key acts. No employee id has a colon, so a key cannot
// pass for a person.
const SubjectPrefix = "key:"

const (
	// prefix lets secret scanners recognise a leaked key.
	prefix      = "pck_"
	randomBytes = 32
)

// New returns a new key.
func New() string {
	var random [randomBytes]byte
	_, _ = rand.Read(random[:]) // never fails
	return prefix + base64.RawURLEncoding.EncodeToString(random[:])
}

// Digest returns what is stored of a key. ok is false for any other kind of token.
func Digest(token string) (digest string, ok bool) {
	if !strings.HasPrefix(token, prefix) {
		return "", false
	}
	sum := sha256.Sum256([]byte(token))
	return base64.RawURLEncoding.EncodeToString(sum[:]), true
}
