package apitest

import (
	"crypto/ed25519"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/passkey"
)

const passkeyOrigin = "https://eu-west.clock.example"

type authenticator struct{ passkey.Passkey }

func addPasskey(s *Shop, token string) authenticator {
	s.T.Helper()
	key, credential := passkey.New("clock.example", passkeyOrigin, Call[passkey.Options](s, token, "POST /v1/me/passkeys/options", object{}, 200))
	Call[object](s, token, "POST /v1/me/passkeys", object{"credential": credential}, 204)
	return authenticator{key}
}

func (p authenticator) assertion(s *Shop) object {
	s.T.Helper()
	return object{"credential": p.Assert(Call[passkey.Options](s, "", "POST /v1/sign-in/passkey/options", object{}, 200))}
}

func (p authenticator) try(s *Shop, want int) string {
	s.T.Helper()
	return offered(s, "passkey", p.assertion(s), want)
}

func TestAPasskeyNeedsItsKeyOriginAndAFreshChallenge(t *testing.T) {
	longtest.Keep(t, "it is the main path of passkeys")
	t.Parallel()
	s := newShop(t, "olga")
	olga := s.SessionOf(s.OwnerCode("olga"))
	key := addPasskey(s, olga)
	signed := key.assertion(s)
	s.Holds(s.SessionOf(offered(s, "passkey", signed, 200)), ownerRoles...)
	offered(s, "passkey", signed, 404)

	phished, unverified, forged := key, key, key
	phished.Origin, unverified.Flags, forged.Key = "https://blog.clock.example", passkey.UserPresent, ed25519.NewKeyFromSeed(make([]byte, 32))
	for _, wrong := range []authenticator{phished, unverified, forged} {
		wrong.try(s, 404)
	}
	Call[object](s, olga, "DELETE /v1/me/passkeys/"+ownAccount(s, olga).Passkeys[0].ID, nil, 204)
	key.try(s, 404)
}
