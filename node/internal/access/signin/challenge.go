package signin

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"time"
)

// A signed challenge is the second at which it expires, a random number, and an HMAC of both. Any node can check it, so
// nothing is stored until a passkey has answered it. The signature keeps someone who briefly holds an authenticator from
// answering the challenges of the future. Knowing the key signs nobody in.
const (
	expiryBytes    = 8
	signedBytes    = expiryBytes + 16
	challengeBytes = signedBytes + sha256.Size
)

func newChallenge(key string, now time.Time) []byte {
	challenge := make([]byte, signedBytes)
	binary.BigEndian.PutUint64(challenge, uint64(now.Add(ChallengeValid).Unix()))
	_, _ = rand.Read(challenge[expiryBytes:]) // never fails
	return append(challenge, signature(key, challenge)...)
}

func signature(key string, signed []byte) []byte {
	mac := hmac.New(sha256.New, []byte(key))
	_, _ = mac.Write(signed) // never fails
	return mac.Sum(nil)
}

// isOpen reports whether newChallenge has made a challenge with this key, and the challenge has not expired.
func isOpen(challenge []byte, key string, now time.Time) bool {
	if len(challenge) != challengeBytes || !hmac.Equal(challenge[signedBytes:], signature(key, challenge[:signedBytes])) {
		return false
	}
	return now.Unix() < int64(binary.BigEndian.Uint64(challenge))
}
