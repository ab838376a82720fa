package access

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

func TestWhosePhoneASiteManagerReplaces(t *testing.T) {
	limit := board.Selection{Teams: []string{"bar"}, Sites: []string{"soho"}}
	lea := Caller(auth.Identity{Subject: "lea", Role: auth.Manager, Team: formatLimit(limit), Sponsor: "mia"})
	clerk := Caller(lea.WithRoles(auth.Payroll))
	if !lea.ManagesSome() || !clerk.ManagesSome() || manager.ManagesSome() || employee.ManagesSome() {
		t.Fatal("ManagesSome must hold exactly for managers with a limit")
	}
	soho := board.Member{Site: "soho"}
	for name, c := range map[string]struct {
		id      string
		person  Colleague
		allowed bool
	}{
		"at her site":          {"ana", Colleague{Member: soho}, true},
		"in her team":          {"ana", Colleague{Team: "bar", Site: "venice"}, true},
		"about to come":        {"ana", Colleague{NextSite: "soho"}, true},
		"elsewhere":            {"ana", Colleague{Team: "soho", Site: "bar"}, false},
		"not on the roster":    {"ana", Colleague{}, false},
		"with a further role":  {"ana", Colleague{Member: soho, Privileged: true}, false},
		"herself":              {"lea", Colleague{Member: soho}, false},
		"whoever enrolled her": {"mia", Colleague{Member: soho}, false},
	} {
		for _, by := range []Actor{lea, clerk} {
			if err := by.CheckColleague(c.id, c.person); (err == nil) != c.allowed {
				t.Errorf("%s, by %v: got %v, want allowed = %t", name, by.Roles(), err, c.allowed)
			}
		}
	}
}
