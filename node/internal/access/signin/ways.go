package signin

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

// Lineage is what a session passes on to the devices and passkeys that are added through it.
//
// A manager who creates an invitation could use it herself, which is why the session of such an invitation lacks the roles
// of the roster. So every device or passkey that is added through that session remembers the invitation in Root, gets no
// more than that session's role, and ends when it ends. The price is that the person's own devices are limited too, until
// an owner invites her.
type Lineage struct {
	Root           string // the digest of the invitation's code; empty after a session with the roles of the roster
	Maker, Sponsor string // as in enrol.Session
}

// Session is a live session, or a code that has not been used yet and so has no Token.
type Session struct {
	enrol.Session
	Code     string // the digest of the code with which it begins
	Root     string // as in Lineage
	Platform string
	Began    time.Time
	// ByAddress says that the session ends when the person's e-mail address is replaced.
	ByAddress bool
	// Proof is how the person has shown who she is.
	Proof credential.Proof
}

func (s *Session) lineage() Lineage {
	l := Lineage{s.Root, s.Maker, s.Sponsor}
	if s.Roles == "" {
		l.Root = cmp.Or(s.Root, s.Code)
	}
	return l
}

// id names a device in the API without revealing the digest of its token.
func (s *Session) id() string { return Digest("device", s.Token) }

// StoredCredential is a passkey or a recovery code.
type StoredCredential struct {
	Digest, Kind, Platform, Document string
	MadeAt                           time.Time
	Lineage
}

// WaysIn are all the ways in which one person can get in.
type WaysIn struct {
	Facts
	Sessions    []Session
	Credentials []StoredCredential
	Subject     string
	Revoked     map[credential.Revocation]time.Time // as in credential.Facts
}

// sessionFrom returns the session that a device or credential of a lineage may begin now. Its subject is empty if there is
// none, because the root has ended or the person is not on the roster.
func (w *WaysIn) sessionFrom(l Lineage) (s Session) {
	if l.Root == "" {
		s = w.fullSession()
	} else if at := slices.IndexFunc(w.Sessions, func(s Session) bool { return s.Code == l.Root }); at >= 0 {
		s = w.Sessions[at]
	}
	s.Root = l.Root
	s.Maker = l.Maker
	s.Sponsor = l.Sponsor
	return s
}

// works reports whether a stored credential still signs the person in.
func (w *WaysIn) works(c StoredCredential) bool {
	facts := credential.Facts{Now: w.Now, Revoked: w.Revoked}
	if len(w.People) > 0 {
		facts.People = map[string]credential.Person{w.Subject: w.Person().Holder()}
	}
	for _, s := range w.Sessions {
		if s.Code == c.Root {
			facts.Sessions = map[string]*credential.Credential{s.Code: {Kind: credential.Device, Ends: s.Ends}}
		}
	}
	stored := credential.Credential{Kind: credential.Kind(c.Kind), Subject: w.Subject, MadeAt: c.MadeAt, Root: c.Root}
	return !credential.Judge(&stored, &facts).Ended
}

// SessionByCredential returns the session of someone who has proved that she holds a passkey or a recovery code.
func (w *WaysIn) SessionByCredential(digest string) (Session, error) {
	for _, c := range w.Credentials {
		if c.Digest == digest && w.Person().Left {
			return Session{}, ErrLeft
		}
		if c.Digest == digest && w.works(c) {
			s := w.sessionFrom(c.Lineage)
			s.Proof = credential.Proof(c.Kind) // these proofs are named after their kinds
			return s, nil
		}
	}
	return Session{}, Refused()
}

// OwnWays is the part of a person's WaysIn that a caller who acts as that person may see and end.
type OwnWays struct {
	WaysIn
	// Lineage is that of the caller's session, which whatever she adds inherits.
	Lineage
	by       Caller
	allRoles bool // the caller has every role that the roster gives the person
}

// CheckPerson refuses the callers that are no people, and so have no ways in to load.
func (by Caller) CheckPerson() error {
	if by.Role == auth.Kiosk || by.Role == auth.Operator {
		return punch.Errorf(punch.Forbidden, "only employees, managers and payroll have devices of their own")
	}
	return nil
}

// OwnedBy returns what a caller may see and end. A caller who lacks some of the person's roles gets only what has the same
// root as her session. A manager could otherwise sign out an owner, through a code that she has made in the owner's name.
func (w WaysIn) OwnedBy(by Caller) (*OwnWays, error) {
	own := &OwnWays{WaysIn: w, by: by}
	if by.Token != "" {
		at := slices.IndexFunc(w.Sessions, func(s Session) bool { return s.Token == by.Token })
		if at < 0 { // nodes accept an ended session until their next poll
			return nil, punch.Errorf(punch.Unauthenticated, "the session has ended; sign in again")
		}
		own.Lineage = w.Sessions[at].lineage()
	}
	own.allRoles = !slices.ContainsFunc(w.Person().Grant.Roles, func(r auth.Role) bool { return !by.Has(r) })

	hidden := func(s Session) bool {
		sameRoot := by.Token != "" && s.lineage().Root == own.Root
		return !sameRoot && (!own.allRoles || !by.Has(auth.Role(s.Role)))
	}
	own.Sessions = slices.DeleteFunc(slices.Clone(w.Sessions), hidden)
	own.Credentials = slices.DeleteFunc(slices.Clone(w.Credentials), func(c StoredCredential) bool {
		return !w.works(c) || hidden(w.sessionFrom(c.Lineage))
	})
	return own, nil
}

// checkAdding holds the conditions of adding any way in. A link or a provider's token has no lineage to pass on.
func (w *OwnWays) checkAdding() error {
	if w.by.Token == "" || w.Person().Left {
		return punch.Errorf(punch.Forbidden, "only a current employee who signed in on this device with a code can add another way to sign in; ask for an invitation")
	}
	return w.Policy.check()
}

// Account lists the caller's ways in.
func (w *OwnWays) Account() Account {
	p := w.Person()
	id := w.by.Person()
	a := Account{
		Name: cmp.Or(p.Name, id), CompanyName: w.CompanyName, Email: p.Email, EmailConfirmed: p.Confirmed,
		CanAdd: w.checkAdding() == nil, Limited: w.Root != "", FewerRoles: !w.allRoles, RequireProvider: w.Policy.RequireProvider,
	}
	for _, s := range w.Sessions {
		if s.Token != "" {
			a.Devices = append(a.Devices, Device{ID: s.id(), Platform: s.Platform, Current: s.Token == w.by.Token, SignedIn: s.Began.UTC(), Ends: s.Ends.UTC()})
		}
	}
	for _, c := range w.Credentials {
		if c.Kind == Recovery {
			a.RecoveryCodes++
		} else {
			a.Passkeys = append(a.Passkeys, Key{ID: c.Digest, Platform: c.Platform, MadeAt: c.MadeAt.UTC(), Document: c.Document})
		}
	}
	return a
}

// NewDevice returns the session that the caller may give to another device of hers.
func (w *OwnWays) NewDevice() (Session, error) {
	if err := w.checkAdding(); err != nil {
		return Session{}, err
	}
	// What others have made in her name does not count, or a manager could use up an owner's limit.
	own := slices.DeleteFunc(slices.Clone(w.Sessions), func(s Session) bool {
		return s.lineage().Root != w.Root || (s.Token == "" && s.Proof != credential.ByOwnDevice)
	})
	if len(own) >= credential.MaxSessions {
		return Session{}, punch.Errorf(punch.Conflict, "you have %d devices and unused codes, which is the limit; sign one out first", len(own))
	}
	s := w.sessionFrom(w.Lineage)
	s.Proof = credential.ByOwnDevice
	return s, nil
}

// CheckNewCredentials returns an error unless the caller may add a passkey, or replace her recovery codes.
func (w *OwnWays) CheckNewCredentials(kind string) error {
	if err := w.checkAdding(); err != nil {
		return err
	}
	if kind == Passkey {
		return w.Account().CheckNewPasskey()
	}
	if w.Root != "" || !w.Person().Grant.Has(auth.Owner) {
		return punch.Errorf(punch.Forbidden, "only owners have recovery codes")
	}
	return nil
}

// CheckConfirmation returns an error unless the caller may confirm that an address is the person's own.
func (w *OwnWays) CheckConfirmation(email string) error {
	if err := w.checkAdding(); err != nil {
		return err
	}
	if w.Root != "" {
		return punch.Errorf(punch.Forbidden, "this device cannot confirm an address; ask an owner for an invitation")
	}
	if email == "" || !strings.EqualFold(email, w.Person().Email) {
		return &punch.Error{Code: punch.Conflict, Field: "email", Message: "this is not your address on the roster"}
	}
	return nil
}

// DeviceToken returns the digest of the token of the caller's device with an id, or "" if she has no such device.
func (w *OwnWays) DeviceToken(id string) string {
	for _, s := range w.Sessions {
		if s.Token != "" && s.id() == id {
			return s.Token
		}
	}
	return ""
}

// HasCredential reports whether a passkey or a recovery code is the caller's to remove.
func (w *OwnWays) HasCredential(digest string) bool {
	return slices.ContainsFunc(w.Credentials, func(c StoredCredential) bool { return c.Digest == digest })
}

// UnusedTickets returns the digests of the codes that must end whenever a device or a credential is removed, because what
// is removed could come back through a code that it has ready. Invitations stay, and are told apart by their longer life.
func (w *OwnWays) UnusedTickets() (codes []string) {
	for _, s := range w.Sessions {
		if s.Token == "" && s.CodeEnds.Sub(w.Now) < 2*TicketValid {
			codes = append(codes, s.Code)
		}
	}
	return codes
}
