package access

import (
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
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
			if got := by.Reaches(auth.ReadDays, "ann", m); got != want {
				t.Errorf("the manager of %q reaches %+v: %t, want %t", g.Team, m, got, want)
			}
		}
	})
}

func TestOnlyNarrowingEndsAManagersTokens(t *testing.T) {
	grant := func(s Selection) Grant { return Grant{[]auth.Role{auth.Manager}, s.String()} }
	widening := []Grant{
		grant(Selection{Teams: []string{"bar"}}), grant(Selection{Teams: []string{"bar", "kitchen"}}),
		grant(Selection{Teams: []string{"kitchen", "bar"}, Sites: []string{"soho"}}), grant(Selection{}),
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
	s := Select(unit + "xbar")
	if s.Covers(board.Member{Team: "bar"}) || !Select(s.String()).limited() {
		t.Errorf("got %+v, want a limit without people", s)
	}
}
