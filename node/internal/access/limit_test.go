package access

import (
	"reflect"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

func FuzzAnAssignmentCoversExactlyItsPeople(f *testing.F) {
	f.Add("bar", "kitchen", "soho", "soho")
	f.Add("bar", "bar", "soho", "sbar")
	f.Add("tbar", "bar\x1fsvenice", "soho", "venice")
	f.Fuzz(func(t *testing.T, one, two, site, other string) {
		g, err := Assignment{Roles: []auth.Role{auth.Manager}, Team: one, Teams: []string{two}, Sites: []string{site}}.Grant()
		if err != nil {
			return
		}
		if ValidTeam(g.Team) {
			t.Errorf("%q could be the name of a team", g.Team)
		}
		by := Caller(auth.Identity{Role: auth.Manager, Team: g.Team})
		for m, want := range map[board.Member]bool{
			{}: false, {Team: two}: true, {Site: site}: true, {NextSite: site}: true, {Team: g.Team}: false,
			{Team: other}: other != "" && (other == one || other == two), {Site: other}: other == site,
		} {
			if got := by.Reaches(rights.ReadDays, "ann", m); got != want {
				t.Errorf("the manager of %q reaches %+v: %t, want %t", g.Team, m, got, want)
			}
		}
	})
}

func TestOnlyNarrowingEndsAManagersTokens(t *testing.T) {
	grant := func(s board.Selection) Grant { return Grant{[]auth.Role{auth.Manager}, formatLimit(s)} }
	widening := []Grant{
		grant(board.Selection{Teams: []string{"bar"}}), grant(board.Selection{Teams: []string{"bar", "kitchen"}}),
		grant(board.Selection{Teams: []string{"kitchen", "bar"}, Sites: []string{"soho"}}), grant(board.Selection{}),
	}
	for i, old := range widening {
		for j, next := range widening {
			if got := slices.Contains(old.Reduced(next), "manager"); got != (j < i) {
				t.Errorf("from %q to %q ends tokens: %t, want %t", old.Team, next.Team, got, j < i)
			}
		}
	}
}

func TestALimitOfALaterReleaseMatchesNobody(t *testing.T) {
	s := parseLimit(unit + "xbar")
	if s.Covers(board.Member{Team: "bar"}) || !parseLimit(formatLimit(s)).Limited() {
		t.Errorf("got %+v, want a limit without people", s)
	}
}

func TestTheStoredFormOfALimit(t *testing.T) {
	for text, limit := range map[string]board.Selection{
		"":                           {},
		"bar":                        {Teams: []string{"bar"}},
		"\x1fssoho":                  {Sites: []string{"soho"}},
		"\x1ftbar\x1ftshop\x1fssoho": {Teams: []string{"bar", "shop"}, Sites: []string{"soho"}},
	} {
		if got := formatLimit(limit); got != text {
			t.Errorf("%+v is stored as %q, want %q", limit, got, text)
		}
		if got := parseLimit(text); !reflect.DeepEqual(got, limit) {
			t.Errorf("%q is read as %+v, want %+v", text, got, limit)
		}
	}
}
