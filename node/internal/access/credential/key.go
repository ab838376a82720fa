package credential

import (
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxKeys keeps the list of a company's keys short enough for its owners to review.
	maxKeys = 50
	// maxKeyName keeps a key's subject within the 255 bytes of any subject.
	maxKeyName = 60
	maxKeyDays = 3650
)

// KeyRequest is an owner's request for an API key.
type KeyRequest struct {
	Name   string   `json:"name"`
	Scopes []string `json:"scopes"`
	Days   *int     `json:"days"` // nil for a key that does not expire
}

// NewKey returns the credential of a new API key, and the key itself, which is not stored. The store adds the Origin.
func NewKey(r KeyRequest, now time.Time) (_ *Credential, secret string, err error) {
	if err := usertext.CheckName("name", r.Name, maxKeyName); err != nil {
		return nil, "", err
	}
	unknown := func(scope string) bool { return !slices.Contains(apikey.Scopes, scope) }
	if len(r.Scopes) == 0 || slices.ContainsFunc(r.Scopes, unknown) {
		return nil, "", punch.InvalidField("scopes", "must be one or more of %s", strings.Join(apikey.Scopes, ", "))
	}
	scopes := slices.DeleteFunc(slices.Clone(apikey.Scopes), func(scope string) bool { return !slices.Contains(r.Scopes, scope) })

	secret = apikey.New()
	digest, _ := apikey.Digest(secret)
	key := &Credential{Kind: Key, Digest: digest, Token: digest, Label: strings.TrimSpace(r.Name), Role: apikey.Role, Roles: strings.Join(scopes, " ")}
	if r.Days != nil {
		if *r.Days < 1 || *r.Days > maxKeyDays {
			return nil, "", punch.InvalidField("days", "must be 1 to %d, or absent for a key that does not expire", maxKeyDays)
		}
		key.Ends = now.UTC().Truncate(time.Second).AddDate(0, 0, *r.Days)
	}
	return key, secret, nil
}

// CheckRoomForKey refuses another key for a company that has some.
func CheckRoomForKey(stored int) error {
	if stored >= maxKeys {
		return punch.Errorf(punch.Conflict, "the company has %d API keys, which is the limit; end one first", maxKeys)
	}
	return nil
}
