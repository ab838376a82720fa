package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// collidingCompany has Ben with an address, the badge 106 and the former badge 105. Zelda was erased.
func collidingCompany(t *testing.T) *company {
	t.Helper()
	c := newCompany(t, places[0])
	c.given(Badges{{Badge: "106", Employee: "ben"}, {Badge: "105", Employee: "ben", To: c.at(c.today-9, 0)}})
	c.given(Employees{withAddress("ben", "ben@example.com")})
	return c
}

func withAddress(id, email string) roster.Employee {
	return roster.Employee{ID: id, Name: id, Email: cell(email)}
}

func hire(id string, email *string) Change {
	return Employee{ID: id, Create: true, Edit: &people.Edit{Name: new("Carla"), Email: email}}
}

func TestAnIdABadgeOrAnAddressStandsForOnePerson(t *testing.T) {
	for name, change := range map[string]Change{
		"an id that is a badge, by form":  hire("106", nil),
		"an id that is a badge, by file":  Employees{{ID: "106", Name: "Carla"}},
		"an id that was a badge, by form": hire("105", nil),
		"an id that was a badge, by file": Employees{{ID: "105", Name: "Carla"}},
		"an erased id, by form":           hire("zelda", nil),
		"an erased id, by file":           Employees{{ID: "zelda", Name: "Carla"}},
		"a colleague's id, by form":       hire("ben", nil),
		"a badge that is an id, by form":  Handover{Badge: "mia", Employee: "ben", Earlier: true},
		"a badge that is an id, by file":  Badges{{Badge: "mia", Employee: "ben"}},
		"a colleague's address, by form":  miasForm(people.Edit{Email: new(" BEN@example.com")}),
		"a colleague's address, by file":  Employees{withAddress("mia", "BEN@example.com")},
		"a newcomer's address, by form":   hire("eve", new("ben@example.com")),
		"a newcomer's address, by file":   Employees{withAddress("eve", "ben@example.com")},
		"an address twice in one file":    Employees{withAddress("sam", "new@example.com"), withAddress("eve", "new@EXAMPLE.com")},
	} {
		if _, err := collidingCompany(t).decide(operator.By, change); punch.CodeOf(err) != punch.Conflict {
			t.Errorf("%s: got %v, want Conflict", name, err)
		}
	}
}

func TestWhatOnlyLooksLikeACollisionIsAccepted(t *testing.T) {
	for name, change := range map[string]Change{
		"a person's own id as a badge":        Badges{{Badge: "ben", Employee: "ben"}},
		"a person's own address again":        Employees{withAddress("ben", "BEN@example.com")},
		"an address that the same file frees": Employees{withAddress("ben", "other@example.com"), withAddress("mia", "ben@example.com")},
		"two people without an address":       Employees{withAddress("sam", ""), withAddress("eve", "")},
		"a badge that was returned":           Handover{Badge: "105", Employee: "mia"},
	} {
		if _, err := collidingCompany(t).decide(operator.By, change); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestACollisionRefusesOnlyItsOwnLine(t *testing.T) {
	plan, _ := collidingCompany(t).decide(operator.By, Employees{{ID: "sam", Name: "Sam"}, {ID: "106", Name: "Carla"}, {ID: "eve", Name: "Eve"}})
	if len(plan.People) != 2 || plan.Outcomes[0].Err != nil || plan.Outcomes[1].Err == nil || plan.Outcomes[2].Err != nil {
		t.Errorf("got the outcomes %+v and %d new people, want only the second line refused", plan.Outcomes, len(plan.People))
	}
}
