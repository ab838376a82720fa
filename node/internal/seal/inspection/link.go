// Package inspection holds the rules of an inspector's read-only link: what an owner may grant, and what the link shows.
// It does no I/O.
package inspection

import (
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Limits of links. All of a company's links fit into one document.
const (
	maxLinks = 20
	maxLabel = 100
	maxSites = 20
	maxDays  = 90
	maxDates = 10 * 366 // longer than the retention that the laws ask for
	// MaxUses bounds the log that an owner is shown. The audit log has all of it.
	MaxUses = 200
)

// Grant is what an owner allows an inspector to see.
type Grant struct {
	Label string          `json:"label"`
	From  attendance.Date `json:"from"`
	To    attendance.Date `json:"to"`
	Sites []string        `json:"sites,omitempty"` // empty for the whole company
	// SealedFiles offers the files of sealed periods. A statement can be verified only as a whole, so it also shows a person's
	// punches at other sites, and those around the period.
	SealedFiles bool `json:"sealed_files,omitzero"`
}

// Link is a Grant for whoever has its key.
type Link struct {
	ID string `json:"id"`
	Grant
	ExpiresAt time.Time `json:"expires_at"`
	Hash      string    `json:"hash,omitempty"`
	// Waits is derived whenever the link is read.
	Waits credential.Wait `json:"-"`
}

// Links is the stored document that holds all of a company's links.
type Links struct {
	Links []Link `json:"links"`
}

// Use is an entry in the log of a link.
type Use struct {
	ID     string          `json:"id"`
	Label  string          `json:"label"`
	What   string          `json:"what"` // made, ended, opened, days or file
	From   attendance.Date `json:"from,omitzero"`
	To     attendance.Date `json:"to,omitzero"`
	Period string          `json:"period,omitempty"`
	At     time.Time       `json:"at,omitzero"`
}

// Use returns an entry for the link's log.
func (l *Link) Use(what string) Use { return Use{ID: l.ID, Label: l.Label, What: what} }

// hashOf returns the stored form of a link's key. The key has 130 random bits, so a fast hash is enough.
func hashOf(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// NewLink returns a link that lasts some days, and its key, which is not stored.
func NewLink(g Grant, days int, w *attendance.Workplace, now time.Time) (_ Link, key string, err error) {
	g.Label = strings.TrimSpace(g.Label)
	g.Sites = slices.Compact(slices.Sorted(slices.Values(g.Sites)))
	unknown := slices.IndexFunc(g.Sites, func(id string) bool { return w.Site(id) == nil })
	switch {
	case usertext.CheckName("label", g.Label, maxLabel) != nil:
		err = punch.InvalidField("label", "must say whom the link is for, in one line of 1 to %d characters", maxLabel)
	case g.From <= attendance.MinDate:
		err = punch.InvalidField("from", "must be the first date that the link shows")
	case g.To < g.From || g.To-g.From >= maxDates:
		err = punch.InvalidField("to", "must be on or after from, and at most %d days later", maxDates-1)
	case days < 1 || days > maxDays:
		err = punch.InvalidField("days", "must be from 1 to %d, is %d", maxDays, days)
	case len(g.Sites) > maxSites:
		err = punch.InvalidField("sites", "must have at most %d sites, or none for the whole company", maxSites)
	case unknown >= 0:
		err = punch.InvalidField("sites", "the company has no site %.64q", g.Sites[unknown])
	}
	key = rand.Text()
	return Link{ID: strings.ToLower(rand.Text()[:10]), Grant: g, ExpiresAt: now.UTC().Truncate(time.Second).AddDate(0, 0, days), Hash: hashOf(key)}, key, err
}

// Active returns the links that have not expired.
func (all *Links) Active(now time.Time) []Link {
	return slices.DeleteFunc(slices.Clone(all.Links), func(l Link) bool { return !now.Before(l.ExpiresAt) })
}

// Add adds a link, and drops those that have expired.
func (all *Links) Add(l Link, now time.Time) (Use, error) {
	if all.Links = append(all.Active(now), l); len(all.Links) > maxLinks {
		return Use{}, punch.Errorf(punch.Conflict, "the company has %d links, which is the limit; end one first", maxLinks)
	}
	use := l.Use("made")
	use.From = l.From
	use.To = l.To
	return use, nil
}

// End removes a link.
func (all *Links) End(id string) (Use, error) {
	i := slices.IndexFunc(all.Links, func(l Link) bool { return l.ID == id })
	if i < 0 {
		return Use{}, punch.Errorf(punch.NotFound, "there is no such link; it may have ended already")
	}
	use := all.Links[i].Use("ended")
	all.Links = slices.Delete(all.Links, i, i+1)
	return use, nil
}

// ErrNoLink returns the error for every link that does not work, whatever the cause, so that the response does not reveal
// which companies exist.
func ErrNoLink() error {
	return punch.Errorf(punch.NotFound, "this link is wrong, has expired or was ended; ask the company for a new one")
}

// Find returns the active link with a key. Only the holder of that key learns that a link waits.
func (all *Links) Find(key string, now time.Time) (Link, error) {
	for _, l := range all.Active(now) {
		if subtle.ConstantTimeCompare([]byte(l.Hash), []byte(hashOf(key))) == 1 {
			return l, l.Waits.Refusal()
		}
	}
	return Link{}, ErrNoLink()
}

// Covers reports whether the link shows all of some dates.
func (g *Grant) Covers(from, to attendance.Date) bool { return g.From <= from && to <= g.To }

// CheckFiles refuses the sealed files to a link whose maker has not included them.
func (g *Grant) CheckFiles() error {
	if !g.SealedFiles {
		return &punch.Error{Code: punch.Forbidden, Field: "sealed_files", Message: "this link does not include sealed files; ask the company for one that does"}
	}
	return nil
}

func (g *Grant) shows(sites []string) bool {
	return len(g.Sites) == 0 || slices.ContainsFunc(sites, func(s string) bool { return slices.Contains(g.Sites, s) })
}
