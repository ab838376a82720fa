package signin

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

var noon = time.Date(2027, 3, 10, 12, 0, 0, 0, time.UTC)

const allRoles = "employee manager payroll owner"

func codeOf(err error) punch.Code {
	if err == nil {
		return ""
	}
	return punch.CodeOf(err)
}

// caller holds the session with a token's digest, or a link if that is empty.
func caller(token string, roles ...auth.Role) Caller {
	id := auth.Identity{Subject: "olga", Employee: "olga", Role: auth.Employee}.WithRoles(roles...)
	return Caller{access.Caller(id), token}
}

func TestWhoSignsInWithAnAddress(t *testing.T) {
	person := func(id, roles string, confirmed bool) Employee {
		return Employee{ID: id, Email: "a@example.com", Confirmed: confirmed, Grant: access.Parse(roles, "")}
	}
	leaver := person("ben", "employee", true)
	leaver.Left = true
	readdressed := person("ben", "employee", true)
	readdressed.Email = "new@example.com"

	for _, c := range []struct {
		name           string
		people         []Employee
		policy         Policy
		subject, roles string
		refusal        punch.Code
	}{
		{name: "an owner's confirmed address", people: []Employee{person("olga", "owner", true)}, subject: "olga", roles: allRoles},
		{name: "an owner's unconfirmed address", people: []Employee{person("olga", "owner", false)}, subject: "olga"},
		{name: "nobody's", refusal: punch.NotFound},
		{name: "a leaver's", people: []Employee{leaver}, refusal: punch.Forbidden},
		{name: "a replaced one", people: []Employee{readdressed}, refusal: punch.NotFound},
		{name: "taken over from a leaver", people: []Employee{leaver, person("eve", "employee", true)}, subject: "eve", roles: "employee"},
		{name: "two employees'", people: []Employee{person("ben", "employee", true), person("eve", "employee", false)}, refusal: punch.NotFound},
		{name: "two managers'", people: []Employee{person("mia", "manager", true), person("pat", "payroll", true)}, refusal: punch.NotFound},
		{name: "copied from an owner", people: []Employee{person("eve", "employee", false), person("olga", "owner", true)}, subject: "olga", roles: allRoles},
		{name: "a mailbox that is really shared", people: []Employee{person("eve", "employee", true), person("olga", "owner", true)}, subject: "olga"},
		{name: "the provider is required", people: []Employee{person("olga", "owner", true)}, policy: Policy{true}, refusal: punch.Forbidden},
	} {
		facts, err := Facts{People: c.people, Policy: c.policy, Now: noon}.ForAddress(AddressDigest("a@example.com"))
		if codeOf(err) != c.refusal {
			t.Errorf("%s: got %v, want %q", c.name, err, c.refusal)
		}
		if s := facts.SessionByAddress(); err == nil && (s.Subject != c.subject || s.Roles != c.roles || s.ByAddress != (c.roles == "")) {
			t.Errorf("%s: got the session %+v, want %s with the roles %q", c.name, s, c.subject, c.roles)
		}
	}
}

func TestWhatACodeBegins(t *testing.T) {
	invitation := enrol.Session{Role: "employee", Subject: "olga", Roles: "employee manager", Team: "bar", Maker: "max"}
	for _, c := range []struct {
		name       string
		code       enrol.Session
		via        Delivery
		confirmed  bool
		policy     Policy
		keepsRoles bool
		refusal    punch.Code
	}{
		{name: "handed over", code: invitation, keepsRoles: true},
		{name: "mailed to a confirmed address", code: invitation, via: Mailed, confirmed: true, keepsRoles: true},
		{name: "mailed to an unconfirmed address", code: invitation, via: Mailed},
		{name: "mailed to a former address", code: invitation, via: MailedToFormerAddress, confirmed: true, refusal: punch.NotFound},
		{name: "the provider is required", code: invitation, policy: Policy{true}, refusal: punch.Forbidden},
		{name: "a kiosk despite the provider", code: enrol.Session{Role: "kiosk", Maker: "max"}, policy: Policy{true}},
		{name: "an operator's code despite the provider", code: enrol.Session{Role: "manager"}, policy: Policy{true}},
	} {
		facts := Facts{People: []Employee{{ID: "olga", Confirmed: c.confirmed}}, Policy: c.policy}
		s, err := facts.Redeem(c.code, c.via)
		if codeOf(err) != c.refusal || (err == nil && ((s.Roles != "") != c.keepsRoles || (s.Team != "") != c.keepsRoles)) {
			t.Errorf("%s: got %+v, %v; want the roles kept: %t, and the refusal %q", c.name, s, err, c.keepsRoles, c.refusal)
		}
	}
}

func TestNoTicketIsMadeToALeaverOrPastTheProvider(t *testing.T) {
	session := &Session{Subject: "ben"}
	for name, c := range map[string]struct {
		facts   Facts
		session *Session
		want    punch.Code
	}{
		"an employee":              {Facts{People: []Employee{{ID: "ben"}}}, session, ""},
		"a leaver":                 {Facts{People: []Employee{{ID: "ben", Left: true}}}, session, punch.Forbidden},
		"no session":               {Facts{}, new(Session), punch.NotFound},
		"the provider is required": {Facts{Policy: Policy{true}}, session, punch.Forbidden},
	} {
		if err := c.facts.CheckTicket(c.session); codeOf(err) != c.want {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}

func TestWhoMayRequireTheProvider(t *testing.T) {
	for name, c := range map[string]struct {
		by       Caller
		required bool
		want     punch.Code
	}{
		"an owner with a work account":        {caller("", auth.Owner), true, ""},
		"an owner who would lock herself out": {caller("phone", auth.Owner), true, punch.Conflict},
		"an owner turns it off":               {caller("phone", auth.Owner), false, ""},
		"a manager turns it off":              {caller("", auth.Manager), false, punch.Forbidden},
	} {
		if err := c.by.CheckPolicyChange(Policy{c.required}); codeOf(err) != c.want {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}

func TestAnAddressGetsFewCodes(t *testing.T) {
	for _, c := range []struct {
		today, recent int
		wait          time.Duration // zero if the mail may be sent
	}{{0, 0, 0}, {MailsPerDay - 1, MailsAtOnce - 1, 0}, {MailsAtOnce, MailsAtOnce, ChallengeValid}, {MailsPerDay, MailsAtOnce, time.Hour}} {
		var wait time.Duration
		if err := CheckMailLimits(c.today, c.recent, time.Hour); err != nil {
			wait = punch.AsError(err).RetryAfter
		}
		if wait != c.wait {
			t.Errorf("%d codes today and %d just now: wait %s, want %s", c.today, c.recent, wait, c.wait)
		}
	}
}
