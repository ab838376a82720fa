package board

import (
	"reflect"
	"testing"
)

func TestAFilterNeverWidensALimit(t *testing.T) {
	limit := Selection{Teams: []string{"bar"}, Sites: []string{"soho"}}
	for name, c := range map[string]struct{ got, want Selection }{
		"no limit or filter": {Selection{}.Filtered("", ""), Selection{}},
		"no limit":           {Selection{}.Filtered("bar", "venice"), Selection{Teams: []string{"bar"}, Site: "venice"}},
		"no filter":          {limit.Filtered("", ""), limit},
		"a team within it":   {limit.Filtered("bar", ""), Selection{Teams: []string{"bar"}}},
		"another team":       {limit.Filtered("kitchen", ""), Selection{Teams: limit.Teams, Sites: limit.Sites, Team: "kitchen"}},
		"another site":       {limit.Filtered("", "venice"), Selection{Teams: limit.Teams, Sites: limit.Sites, Site: "venice"}},
	} {
		if !reflect.DeepEqual(c.got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, c.got, c.want)
		}
	}
}

func TestDifferentSelectionsShareNoCacheKey(t *testing.T) {
	seen := make(map[string]Selection)
	for _, s := range []Selection{
		{}, {Teams: []string{"a b"}}, {Teams: []string{"a", "b"}}, {Teams: []string{"a"}}, {Sites: []string{"a"}},
		{Team: "a"}, {Site: "a"}, {Site: "a", Today: 1},
	} {
		if other, taken := seen[s.CacheKey()]; taken {
			t.Errorf("%+v and %+v have the key %q", s, other, s.CacheKey())
		}
		seen[s.CacheKey()] = s
	}
}
