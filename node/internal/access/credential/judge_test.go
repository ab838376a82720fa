package credential

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/people/employment"
)

func march(day int) time.Time { return time.Date(2026, 3, day, 0, 0, 0, 0, time.UTC) }

// ottosWorld has the credentials that the owner Otto holds or has made, all from 5 March.
func ottosWorld() ([]Credential, *Facts) {
	byOtto := Origin{Maker: "otto", Sponsor: "otto"}
	all := []Credential{
		{Digest: "laptop", Kind: Device, Subject: "otto", Role: employee, Roles: "employee manager payroll owner", Token: "laptop"},
		{Digest: "mailed", Kind: Device, Subject: "otto", Role: employee, ByAddress: true},
		{Digest: "tablet", Kind: Device, Subject: "otto", Role: employee, Root: "mailed"},
		{Digest: "calendar", Kind: Calendar, Subject: "otto", Root: "mailed"},
		{Digest: "passkey", Kind: Passkey, Subject: "otto"},
		{Digest: "paper", Kind: Recovery, Subject: "otto"},
		{Digest: "namesake", Kind: Device, Subject: "otto", Role: kiosk},
		{Digest: "deputy", Kind: Device, Subject: "dan", Role: manager, Origin: byOtto},
		{Digest: "unused", Kind: Invitation, Subject: "ana", Role: employee, Origin: byOtto},
		{Digest: "enrolled", Kind: Device, Subject: "ana", Role: employee, Origin: byOtto},
		{Digest: "inspector", Kind: Inspection, Origin: byOtto},
		{Digest: "key", Kind: Key, Origin: byOtto},
	}
	f := &Facts{Now: march(20), Sessions: map[string]*Credential{}}
	for i := range all {
		all[i].MadeAt = march(5)
		f.Sessions[all[i].Digest] = &all[i]
	}
	return all, f
}

func TestWhatEndsWithWhat(t *testing.T) {
	owner := access.Parse("owner", "")
	employed := func(periods employment.Periods) Person { return Person{Grant: owner, Periods: periods} }
	for name, c := range map[string]struct {
		otto  Person
		event Event
		ended string
	}{
		"nothing":       {employed(nil), Event{}, ""},
		"a new address": {employed(nil), Event{AddressReplaced: true}, "mailed tablet calendar"},
		"a demotion":    {Person{}, Event{Reduced: []string{manager}}, "paper deputy unused inspector"},
		"a sign-out": {
			employed(nil), Event{SignedOut: []string{employee, manager}, Keep: "laptop"},
			"mailed tablet calendar passkey paper deputy unused inspector",
		},
		"a kiosk's sign-out": {employed(nil), Event{SignedOut: []string{kiosk}}, "namesake"},
		"leaving":            {employed(employment.Periods{{To: march(10)}}), Event{}, "calendar passkey paper"},
		"a return":           {employed(employment.Periods{{To: march(10)}, {From: march(15)}}), Event{}, "laptop mailed tablet calendar passkey paper deputy"},
		"a renewed contract": {employed(employment.Periods{{To: march(10)}, {From: march(10)}}), Event{}, ""},
		"an earlier absence": {employed(employment.Periods{{To: march(2)}, {From: march(8)}}), Event{}, ""},
	} {
		all, f := ottosWorld()
		f.People = map[string]Person{"otto": c.otto}
		f.Events = map[string]Event{"otto": c.event}
		f.Revoked = map[Revocation]time.Time{}
		for _, role := range slices.Concat(c.event.SignedOut, c.event.Reduced) {
			f.Revoked[Revocation{"otto", role}] = f.Now
		}
		var ended []string
		for i := range all {
			if Judge(&all[i], f).Ended {
				ended = append(ended, all[i].Digest)
			}
		}
		if got := strings.Join(ended, " "); got != c.ended {
			t.Errorf("%s ends %q, want %q", name, got, c.ended)
		}
	}
}

func TestWhatIsARehire(t *testing.T) {
	left := employment.Periods{{To: march(10)}}
	returning := employment.Periods{{To: march(10)}, {From: march(30)}}
	for name, c := range map[string]struct {
		old, next employment.Periods
		want      bool
	}{
		"no change":                  {left, left, false},
		"a corrected leaving date":   {left, employment.Periods{{To: march(12)}}, false},
		"an extension in good time":  {employment.Periods{{To: march(25)}}, employment.Periods{{}}, false},
		"an earlier return":          {returning, employment.Periods{{To: march(10)}, {From: march(20)}}, false},
		"a planned return":           {left, returning, true},
		"a return and an older date": {left, employment.Periods{{To: march(1)}, {From: march(30)}}, true},
		"a late extension":           {left, employment.Periods{{To: march(25)}}, true},
		"a removed absence":          {returning, employment.Periods{{}}, true},
	} {
		if got := Rehires(c.old, c.next, march(20)); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
