package signin

import (
	"bytes"
	"testing"
	"time"
)

func TestASignedChallengeCannotBeAlteredOrOutlived(t *testing.T) {
	made := time.Date(2026, time.March, 2, 9, 0, 0, 0, time.UTC)
	challenge := newChallenge("key", made)
	if !isOpen(challenge, "key", made.Add(ChallengeValid-time.Second)) {
		t.Error("a challenge is refused in its last second")
	}
	if isOpen(challenge, "key", made.Add(ChallengeValid)) || isOpen(challenge, "other key", made) {
		t.Error("a challenge is accepted after it has expired, or by another deployment")
	}
	if bytes.Equal(challenge, newChallenge("key", made)) {
		t.Error("two challenges are the same")
	}
	for i := range challenge {
		altered := bytes.Clone(challenge)
		altered[i] ^= 1
		if isOpen(altered, "key", made) || isOpen(challenge[:i], "key", made) {
			t.Errorf("a challenge is accepted although it was altered or cut at byte %d", i)
		}
	}
}
