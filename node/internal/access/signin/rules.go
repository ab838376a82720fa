package signin

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
)

// This file and ways.go hold the rules of signing in. They are pure functions of facts that node/internal/store loads, under the
// company's lock wherever the result is written.

// Policy is a company's choice of how its people sign in. It is stored as JSON.
type Policy struct {
	RequireProvider bool `json:"require_provider"`
}

// check refuses any way in but the company's identity provider, if the company requires that one.
func (p Policy) check() error {
	if p.RequireProvider {
		return punch.Errorf(punch.Forbidden, "this company requires signing in with a work account")
	}
	return nil
}

// CheckPolicyChange returns an error unless the caller may require the identity provider, or stop requiring it.
func (by Caller) CheckPolicyChange(next Policy) error {
	if err := by.Need(rights.AssignRoles); err != nil {
		return err
	}
	if next.RequireProvider && by.Token != "" {
		return punch.Errorf(punch.Conflict, "sign in with your work account first, to be sure that this does not lock you out")
	}
	return nil
}

// ErrLeft tells someone who has proved who she is why she gets no session. The sessions that she has stay, so that her devices
// can deliver their punches.
var ErrLeft error = &punch.Error{
	Code: punch.Forbidden, Field: "active_to",
	Message: "your employment has ended, so you cannot sign in; if that is wrong, ask a manager to correct the roster",
}

// Employee is what the roster says about someone who signs in.
type Employee struct {
	ID, Name, Email string
	// Confirmed says that the address was entered by an owner or an operator, or confirmed by the employee.
	Confirmed bool
	Left      bool
	Grant     access.Grant
	Periods   employment.Periods
}

// leftForGood is false for someone whose return is planned, because she may use her invitation early, as a new employee may.
func (e Employee) leftForGood(now time.Time) bool {
	return e.Left && !slices.ContainsFunc(e.Periods, func(p attendance.Employment) bool { return p.From.After(now) })
}

// Holder returns the employee as the holder or the maker of a credential.
func (e Employee) Holder() credential.Person {
	return credential.Person{Name: e.Name, Grant: e.Grant, Periods: e.Periods}
}

// Facts is what a company's home knows about a sign-in.
type Facts struct {
	Company, CompanyName string
	Policy               Policy
	// People has the person who signs in, and is empty for a subject who is not on the roster. Before ForAddress has
	// chosen among them, it has everyone who may have an address.
	People []Employee
	Now    time.Time
}

// Person returns the one who signs in, or the zero value for a subject who is not on the roster.
func (f *Facts) Person() Employee {
	if len(f.People) == 0 {
		return Employee{}
	}
	return f.People[0]
}

// fullSession returns a new session with all the roles that the roster gives the person.
func (f *Facts) fullSession() Session {
	p := f.Person()
	return Session{
		Company: f.Company, Role: "employee", Subject: p.ID, Roles: p.Grant.Stored(), Team: p.Grant.Team, Ends: f.Now.Add(enrol.DefaultSession),
	}
}

// CheckTicket returns an error unless a code for the session may be made now.
func (f *Facts) CheckTicket(s *Session) error {
	switch {
	case s.Subject == "":
		return Refused()
	case f.Person().Left:
		return ErrLeft
	}
	return f.Policy.check()
}

// Describe tells the holder of a code whom it signs in.
func (f *Facts) Describe(s *enrol.Session, code string) Ticket {
	id := auth.Identity{Role: auth.Role(s.Role)}
	if s.Roles != "" {
		id = id.WithRoles(access.Parse(s.Roles, s.Team).Roles...)
	}
	name := s.Subject
	if s.Role != "kiosk" {
		name = cmp.Or(f.Person().Name, name)
	}
	return Ticket{Code: code, Company: s.Company, CompanyName: f.CompanyName, Subject: s.Subject, Name: name, Role: id.Role, Roles: id.Roles()}
}

// ForAddress narrows the facts to the person who signs in with an address, which is given as its digest. If nobody may, it
// also returns an error, and People has all who have the address and have not left.
//
// A shared address belongs to its only privileged holder, so that a manager cannot lock out an owner by copying it to
// another record. If it is confirmed for one of the others too, several people really read the mailbox. It then counts as
// unconfirmed, and so carries no roles.
func (f Facts) ForAddress(address string) (Facts, error) {
	all := slices.DeleteFunc(slices.Clone(f.People), func(p Employee) bool { return AddressDigest(p.Email) != address })
	f.People = slices.DeleteFunc(slices.Clone(all), func(p Employee) bool { return p.Left })
	if len(f.People) == 0 && len(all) > 0 {
		return f, ErrLeft
	}
	holders := slices.Clone(f.People)
	if len(holders) > 1 {
		holders = slices.DeleteFunc(holders, func(p Employee) bool { return !p.Grant.Privileged() })
	}
	if len(holders) != 1 {
		return f, Refused()
	}
	holder := holders[0]
	if slices.ContainsFunc(f.People, func(p Employee) bool { return p.Confirmed && p.ID != holder.ID }) {
		holder.Confirmed = false
	}
	f.People = []Employee{holder}
	return f, f.Policy.check()
}

// SessionByAddress returns the session of someone who has proved that she reads the person's mail. A manager may have
// entered her own address before the person was promoted. So only a confirmed address carries roles, and a session from any
// other ends when the address is replaced.
func (f *Facts) SessionByAddress() Session {
	s := f.fullSession()
	s.Proof = credential.ByMail
	if !f.Person().Confirmed {
		s.Roles = ""
		s.Team = ""
		s.ByAddress = true
	}
	return s
}

// Delivery says how a code has reached the one who presents it.
type Delivery int

// The deliveries.
const (
	HandedOver            Delivery = iota // in any other way than as an invitation by e-mail
	Mailed                                // as an invitation to the address that the person still has
	MailedToFormerAddress                 // as an invitation to an address that has been replaced since
)

// Redeem returns the session that a stored code begins. A mailed invitation is refused once its address has been replaced,
// and gives no roles while that address is unconfirmed.
//
// A company that requires its identity provider still lets kiosks in. It also accepts an operator's codes, which have no
// maker, because they are the way back in when the provider is lost.
func (f *Facts) Redeem(s enrol.Session, via Delivery) (enrol.Session, error) {
	if via == MailedToFormerAddress {
		return s, Refused()
	}
	if s.Role != "kiosk" && f.Person().leftForGood(f.Now) { // a kiosk may have the same name as a person
		return s, ErrLeft
	}
	if via == Mailed && !f.Person().Confirmed {
		s.Roles = ""
		s.Team = ""
	}
	if s.Maker == "" || s.Role == "kiosk" {
		return s, nil
	}
	return s, f.Policy.check()
}

// CheckMailLimits refuses another code for an address that has had some today, and some within ChallengeValid.
func CheckMailLimits(today, recent int, untilTomorrow time.Duration) error {
	switch {
	case today >= MailsPerDay:
		return punch.Retryable(punch.RateLimited, untilTomorrow, "this address has reached its daily limit of codes; sign in another way", nil)
	case recent >= MailsAtOnce:
		return ErrJustMailed
	}
	return nil
}

// ErrJustMailed refuses another code for an address until its latest ones have expired.
var ErrJustMailed error = punch.Retryable(punch.RateLimited, ChallengeValid, "several codes were just sent to this address; try again in 15 minutes", nil)
