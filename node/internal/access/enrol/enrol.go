// Package enrol has one-time codes, by which people and devices sign in without an identity provider. It also has the
// sessions that they get for a code. It neither stores them nor decides who may make a code. node/internal/access/auth/DESIGN.md has the
// reasons.
package enrol

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Roles are the roles for which there are codes. An operator has none: a code on paper must not lead to the nodes.
var Roles = []string{"employee", "kiosk", "manager", "payroll"}

const (
	// MaxValid is how long a code may be valid: a letter to a new employee takes some days.
	MaxValid = 7 * 24 * time.Hour
	// DefaultValid is long enough to walk to a kiosk with the code.
	DefaultValid = time.Hour
	// DefaultSession is how long a session lasts. It can be ended at any time, so people need no code each month.
	DefaultSession = 365 * 24 * time.Hour
	// MaxSession is the life of a kiosk that is never touched.
	MaxSession = 5 * DefaultSession
)

// Session says who a device is, and until when. A session begins when its code is used.
type Session struct {
	Company, Role string
	// Subject is an employee for the role employee, and a valid source of punches for a kiosk.
	Subject string
	Team    string // of a manager; empty for the whole company
	Ends    time.Time
	// Token is the digest of the token. It is empty until the code is used.
	Token string
	// CodeEnds is when the code can no longer be used.
	CodeEnds time.Time
	// Maker is the manager who made the code, and empty for an operator. Sponsor is the manager who is accountable for the
	// code: the maker, or the manager who enrolled the maker.
	Maker, Sponsor string
	// Roles are the person's roles in the roster, separated by spaces. It is empty for a session that has only Role.
	Roles string
}

// Revocation ends the links and other signed tokens that a subject got in a role up to a time.
type Revocation struct {
	Company, Role string
	Subject       string // see SubjectDigest
	At            time.Time
}

// SubjectDigest returns what a Revocation stores of a subject, so that it can outlive an erasure without listing the id.
func SubjectDigest(company, subject string) string { return digestOf(company + "/" + subject) }

// Validate returns an Invalid *punch.Error that names the wrong field.
func (s *Session) Validate(now time.Time) error {
	switch {
	case !punch.ValidCompany(s.Company):
		return punch.InvalidField("company", punch.NameRule)
	case !slices.Contains(Roles, s.Role):
		return punch.InvalidField("role", "must be one of %v: operators sign in by a link or an identity provider", Roles)
	case s.Role == "kiosk" && !punch.ValidSource(s.Subject):
		return punch.InvalidField("subject", "becomes the source of the kiosk's punches, so it "+punch.NameRule)
	case !punch.ValidEmployee(s.Subject):
		return punch.InvalidField("subject", punch.EmployeeRule)
	case s.Team != "" && (s.Role != "manager" || len(s.Team) > 200 || !usertext.IsLine(s.Team)):
		return punch.InvalidField("team", "applies only to the role manager, and must be 1 to 200 bytes of UTF-8 without control characters")
	case !s.CodeEnds.After(now) || s.CodeEnds.After(now.Add(MaxValid)):
		return punch.InvalidField("valid_minutes", "must be 1 to %d", int(MaxValid.Minutes()))
	case s.Ends.Before(s.CodeEnds) || s.Ends.After(now.Add(MaxSession)):
		return punch.InvalidField("session_days", "must be 1 to %d, and the code must end before the session", int(MaxSession.Hours()/24))
	default:
		return nil
	}
}

// letters is Crockford's base32 alphabet, in which no letter looks like another letter or like a digit.
var letters = base32.NewEncoding("0123456789ABCDEFGHJKMNPQRSTVWXYZ")

// codeLength is 12 characters, or 60 bits. With a million open codes, a thousand guesses a second find one in about 36
// years. Someone who can read the database would need about 2^59 tries to invert one digest, and the code expires within a
// week.
const codeLength = 12

// NewCode returns a code as a person reads it, such as K7QM-3XHP-RD4T.
func NewCode() string {
	var random [8]byte
	_, _ = rand.Read(random[:]) // never fails
	c := letters.EncodeToString(random[:])[:codeLength]
	return c[:4] + "-" + c[4:8] + "-" + c[8:]
}

// CodeDigest returns the digest under which a code is stored. It accepts what people type: lower case, spaces, and letters
// that look like digits. ok is false if s cannot be a code.
func CodeDigest(s string) (digest string, ok bool) {
	s = strings.Map(func(r rune) rune {
		switch r = unicode.ToUpper(r); r {
		case 'O':
			return '0'
		case 'I', 'L':
			return '1'
		case '-', ' ', '\u2011', '\u2013':
			return -1
		}
		return r
	}, s)
	if _, err := letters.DecodeString(s + "0000"); err != nil || len(s) != codeLength {
		return "", false
	}
	return digestOf(s), true
}

// tokenPrefix lets secret scanners recognise a leaked session token. A session token also differs from an issuer's JWT in
// having no dots.
const tokenPrefix = "pcs_"

// tokenBytes make a token that no one guesses.
const tokenBytes = 32

// NewToken makes a token as a device does.
func NewToken() string {
	var random [tokenBytes]byte
	_, _ = rand.Read(random[:]) // never fails
	return tokenPrefix + base64.RawURLEncoding.EncodeToString(random[:])
}

// TokenDigest returns the digest under which a session's token is stored. ok is false for any other kind of token.
func TokenDigest(token string) (digest string, ok bool) {
	text, found := strings.CutPrefix(token, tokenPrefix)
	if !found {
		return "", false
	}
	random, err := base64.RawURLEncoding.Strict().DecodeString(text)
	if err != nil || len(random) != tokenBytes {
		return "", false
	}
	return digestOf(token), true
}

func digestOf(s string) string {
	sum := sha256.Sum256([]byte(s))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}
