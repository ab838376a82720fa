package apitest

import "testing"

func TestAPasskeyMayBecomeEligibleForBackup(t *testing.T) {
	t.Parallel()
	const eligible, backedUp = 8, 16
	s := newShop(t, "olga")
	key := addPasskey(s, s.SessionOf(s.OwnerCode("olga")))
	key.Flags |= backedUp
	key.try(s, 404) // WebAuthn forbids this flag without the other.
	key.Flags |= eligible
	key.try(s, 200)
}
