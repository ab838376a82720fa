package auth

import (
	"crypto/rand"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/gofrs/flock"

	"github.com/punchclock/punchclock/node/internal/plumbing/atomicfile"
	"github.com/punchclock/punchclock/node/punch"
)

// LinkFile is the path of a key set that replaces an identity provider. Each token has a key of its own. The private half
// signs this one token and is forgotten at once. The public half stays in the file until the link is revoked. So no
// file holds a key by which someone could sign tokens, and one person's link can be revoked alone.
type LinkFile string

// LinkIssuer is the issuer and the audience of links. They are the defaults of a node.
const LinkIssuer = "punchclock"

// Links returns the configuration of a Verifier that accepts the links of a file alone.
func Links(file string) Config { return Config{JWKS: file, Issuer: LinkIssuer, Audience: LinkIssuer} }

// Link is a token that a LinkFile accepts.
type Link struct {
	Company, Subject string
	Role             Role
	Ends             time.Time // the day in UTC on which the token expires
}

const (
	// keeper is the id of a placeholder key whose private half is discarded. It stays when the last link is revoked,
	// because a node treats an empty key set as broken and keeps using the old keys.
	keeper = "links"
	// linkPrefix begins the ids of the other keys, as link/COMPANY/ROLE/SUBJECT/END/RANDOM.
	linkPrefix = "link/"
)

// ErrNotLinks is returned for a key set that another program made. LinkFile does not change such a file, so that none of
// its keys is lost.
var ErrNotLinks = errors.New("has keys that are no links, so another program owns it; name another file")

// Create returns a token for each of the claims. The nodes accept them when they read the file again, within 5 s. Each
// subject must be a valid employee id, whatever its role.
func (f LinkFile) Create(list []Claims, now time.Time) (tokens []string, err error) {
	err = f.change(now, func(keys []jose.JSONWebKey) ([]jose.JSONWebKey, error) {
		for _, c := range list {
			if !punch.ValidEmployee(c.Subject) {
				return nil, fmt.Errorf("subject %q: %s", c.Subject, punch.EmployeeRule)
			}
			ends := now.Add(c.TTL).UTC().Format(time.DateOnly)
			key, err := newKey(linkPrefix + strings.Join([]string{c.Company, string(c.Role), c.Subject, ends, strings.ToLower(rand.Text()[:10])}, "/"))
			if err != nil {
				return nil, err
			}
			token, err := sign(key, c, now)
			if err != nil {
				return nil, fmt.Errorf("%q: %w", c.Subject, err)
			}
			tokens = append(tokens, token)
			keys = append(keys, key.Public())
		}
		return keys, nil
	})
	if err != nil {
		return nil, err
	}
	return tokens, nil
}

// List returns the links in the order in which they were created.
func (f LinkFile) List() ([]Link, error) {
	keys, err := f.read()
	if err != nil {
		return nil, err
	}
	return linksOf(keys)
}

// Revoke removes the chosen links and returns them. The nodes refuse their tokens within 5 s.
func (f LinkFile) Revoke(now time.Time, chosen func(Link) bool) (revoked []Link, err error) {
	err = f.change(now, func(keys []jose.JSONWebKey) ([]jose.JSONWebKey, error) {
		return without(keys, func(l Link) bool {
			if chosen(l) {
				revoked = append(revoked, l)
				return true
			}
			return false
		}), nil
	})
	return revoked, err
}

// change rewrites the file with the keys that do returns, and drops expired links. It holds a file lock, because two
// concurrent changes could otherwise bring a revoked link back.
func (f LinkFile) change(now time.Time, do func([]jose.JSONWebKey) ([]jose.JSONWebKey, error)) (err error) {
	// The lock file is never removed, because two processes could then lock different files of the same name.
	lock := flock.New(string(f) + ".lock")
	if err := lock.Lock(); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Unlock()) }()
	keys, err := f.read()
	if errors.Is(err, fs.ErrNotExist) {
		var first jose.JSONWebKey
		first, err = newKey(keeper)
		keys = []jose.JSONWebKey{first.Public()}
	}
	if err != nil {
		return err
	}
	if keys, err = do(keys); err != nil {
		return err
	}
	today := now.UTC().Truncate(24 * time.Hour)
	keys = without(keys, func(l Link) bool { return l.Ends.Before(today) })
	b, err := json.Marshal(jose.JSONWebKeySet{Keys: keys}, jsontext.EscapeForHTML(true))
	if err == nil && len(b) > maxKeySet {
		err = fmt.Errorf("%s: would have more than %d bytes, and nodes read no larger key set; use an identity provider", f, maxKeySet)
	}
	if err != nil {
		return err
	}
	return atomicfile.Write(string(f), append(b, '\n'), 0o644) // the nodes run as another user, and the keys are public
}

func (f LinkFile) read() ([]jose.JSONWebKey, error) {
	b, err := os.ReadFile(string(f))
	if err != nil {
		return nil, err
	}
	var set jose.JSONWebKeySet
	if err := json.Unmarshal(b, &set); err != nil {
		return nil, fmt.Errorf("%s: is not a JSON Web Key Set: %w", f, err)
	}
	if _, err := linksOf(set.Keys); err != nil || len(set.Keys) == 0 {
		return nil, fmt.Errorf("%s: %w", f, ErrNotLinks)
	}
	return set.Keys, nil
}

func linksOf(keys []jose.JSONWebKey) (list []Link, err error) {
	for _, k := range keys {
		if k.KeyID == keeper {
			continue
		}
		l, ok := linkOf(k.KeyID)
		if !ok {
			return nil, ErrNotLinks
		}
		list = append(list, l)
	}
	return list, nil
}

func linkOf(id string) (Link, bool) {
	parts := strings.Split(strings.TrimPrefix(id, linkPrefix), "/")
	if !strings.HasPrefix(id, linkPrefix) || len(parts) != 5 {
		return Link{}, false
	}
	ends, err := time.Parse(time.DateOnly, parts[3])
	return Link{Company: parts[0], Role: Role(parts[1]), Subject: parts[2], Ends: ends}, err == nil
}

func without(keys []jose.JSONWebKey, drop func(Link) bool) (kept []jose.JSONWebKey) {
	for _, k := range keys {
		if l, ok := linkOf(k.KeyID); !ok || !drop(l) {
			kept = append(kept, k)
		}
	}
	return kept
}
