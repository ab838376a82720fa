package signin

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/punch"
)

// olgasWays belong to an owner. She has a laptop with all her roles. The manager Mia has made an invitation in her name,
// and whoever used that on a phone has added a tablet and a passkey.
func olgasWays() WaysIn {
	session := func(name, roles, root string) Session {
		return Session{Role: "employee", Subject: "olga", Roles: roles, Token: name, Code: name + " code", Root: root, Platform: name}
	}
	return WaysIn{
		Now: noon, People: []Employee{{ID: "olga", Email: "olga@example.com", Grant: access.Parse("owner", "")}},
		Sessions: []Session{session("laptop", allRoles, ""), session("phone", "", ""), session("tablet", "", "phone code")},
		Credentials: []StoredCredential{
			{Digest: "own key", Kind: Passkey},
			{Digest: "phone's key", Kind: Passkey, Lineage: Lineage{"phone code", "mia", "mia"}},
			{Digest: "orphan", Kind: Passkey, Root: "ended code"},
			{Digest: "paper", Kind: Recovery},
		},
	}
}

func TestWhatACredentialBegins(t *testing.T) {
	demoted := olgasWays()
	demoted.People[0].Grant = access.Parse("manager", "")
	for _, c := range []struct {
		ways                   WaysIn
		digest, roles, lineage string
		refusal                punch.Code
	}{
		{ways: olgasWays(), digest: "own key", roles: allRoles},
		{ways: olgasWays(), digest: "paper", roles: allRoles},
		{ways: olgasWays(), digest: "phone's key", lineage: "phone code mia"},
		{ways: olgasWays(), digest: "orphan", refusal: punch.NotFound},
		{ways: olgasWays(), digest: "unknown", refusal: punch.NotFound},
		{ways: demoted, digest: "own key", roles: "employee manager"},
		{ways: demoted, digest: "paper", refusal: punch.NotFound},
	} {
		s, err := c.ways.SessionByCredential(c.digest)
		if codeOf(err) != c.refusal || s.Roles != c.roles || strings.TrimSpace(s.Root+" "+s.Maker) != c.lineage {
			t.Errorf("%s: got %+v, %v; want the roles %q, the lineage %q and the refusal %q", c.digest, s, err, c.roles, c.lineage, c.refusal)
		}
	}
}

func TestACallerSeesAndEndsOnlyWhatIsHers(t *testing.T) {
	for name, c := range map[string]struct {
		by   Caller
		want string
	}{
		"the owner's laptop":       {caller("laptop", auth.Owner), "laptop, phone, tablet, own key, phone's key"},
		"the owner's work account": {caller("", auth.Owner), "laptop, phone, tablet, own key, phone's key"},
		"the manager's invitation": {caller("phone"), "phone, tablet, phone's key"},
		"a device added from it":   {caller("tablet"), "phone, tablet, phone's key"},
		"a link with one role":     {caller(""), ""},
	} {
		ways := olgasWays()
		own, err := ways.OwnedBy(c.by)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var seen []string
		for _, device := range own.Account().Devices {
			seen = append(seen, device.Platform)
		}
		for _, key := range own.Account().Passkeys {
			seen = append(seen, key.ID)
		}
		if got := strings.Join(seen, ", "); got != c.want {
			t.Errorf("%s sees %q, want %q", name, got, c.want)
		}
		endsLaptop := own.DeviceToken(ways.Sessions[0].id()) != ""
		if want := slices.Contains(seen, "laptop"); endsLaptop != want || own.HasCredential("own key") != want {
			t.Errorf("%s may end the laptop: %t, and the owner's passkey: %t; want %t", name, endsLaptop, own.HasCredential("own key"), want)
		}
	}
	if _, err := olgasWays().OwnedBy(caller("ended")); codeOf(err) != punch.Unauthenticated {
		t.Errorf("an ended session: got %v, want Unauthenticated", err)
	}
	for _, role := range []auth.Role{auth.Kiosk, auth.Operator} {
		if err := (Caller{Actor: access.Caller(auth.Identity{Role: role})}).CheckPerson(); codeOf(err) != punch.Forbidden {
			t.Errorf("%s: got %v, want Forbidden", role, err)
		}
	}
}

func TestWhoMayAddAWayIn(t *testing.T) {
	const no, full = punch.Forbidden, punch.Conflict
	laptop := caller("laptop", auth.Owner)
	for name, c := range map[string]struct {
		by   Caller
		edit func(*WaysIn)
		want [4]punch.Code // for a device, a passkey, recovery codes, and confirming the address
	}{
		"the owner":                {by: laptop},
		"the manager's invitation": {by: caller("phone"), want: [4]punch.Code{"", "", no, no}},
		"a work account":           {by: caller("", auth.Owner), want: [4]punch.Code{no, no, no, no}},
		"a leaver":                 {laptop, func(w *WaysIn) { w.People[0].Left = true }, [4]punch.Code{no, no, no, no}},
		"the provider is required": {laptop, func(w *WaysIn) { w.Policy.RequireProvider = true }, [4]punch.Code{no, no, no, no}},
		"no longer an owner":       {laptop, func(w *WaysIn) { w.People[0].Grant = access.Grant{} }, [4]punch.Code{"", "", no, ""}},
		"another address":          {laptop, func(w *WaysIn) { w.People[0].Email = "new@example.com" }, [4]punch.Code{"", "", "", punch.Conflict}},
		"too many devices":         {laptop, func(w *WaysIn) { w.Sessions = slices.Repeat(w.Sessions[:1], credential.MaxSessions) }, [4]punch.Code{full}},
		"too many passkeys":        {laptop, func(w *WaysIn) { w.Credentials = slices.Repeat(w.Credentials[:1], maxPasskeys) }, [4]punch.Code{"", full}},
	} {
		ways := olgasWays()
		if c.edit != nil {
			c.edit(&ways)
		}
		own, err := ways.OwnedBy(c.by)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		_, err = own.NewDevice()
		got := [4]punch.Code{
			codeOf(err), codeOf(own.CheckNewCredentials(Passkey)), codeOf(own.CheckNewCredentials(Recovery)), codeOf(own.CheckConfirmation("Olga@example.com")),
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestADeviceInheritsTheLimitOfTheOneThatAddsIt(t *testing.T) {
	for token, want := range map[string][2]string{"laptop": {allRoles, ""}, "phone": {"", "phone code"}, "tablet": {"", "phone code"}} {
		own, err := olgasWays().OwnedBy(caller(token))
		if err != nil {
			t.Fatal(err)
		}
		if s, err := own.NewDevice(); err != nil || [2]string{s.Roles, s.Root} != want {
			t.Errorf("from the %s: got the roles %q and the root %q (%v), want %q", token, s.Roles, s.Root, err, want)
		}
	}
}

func TestARemovalEndsTicketsButNotInvitations(t *testing.T) {
	own := OwnWays{WaysIn: olgasWays()}
	for code, valid := range map[string]time.Duration{"ticket": TicketValid, "invitation": 24 * time.Hour} {
		own.Sessions = append(own.Sessions, Session{CodeEnds: noon.Add(valid), Code: code})
	}
	if got := own.UnusedTickets(); !slices.Equal(got, []string{"ticket"}) {
		t.Errorf("%q end, want only the ticket", got)
	}
}
