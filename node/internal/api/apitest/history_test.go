package apitest

import (
	"slices"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestWhoReadsTheHistory(t *testing.T) {
	longtest.Keep(t, "it is the main path of the history")
	t.Parallel()
	s := newShop(t, "anna", "ben", "mia", "olga")
	s.Post("/v1/roster/employees", object{"employee": "anna", "name": "Anna", "team": "red"})
	Call[object](s, s.Token, "GET /v1/history", nil, 200) // there is no owner yet
	owner := s.SessionOf(s.OwnerCode("olga"))
	anna := s.SessionOf(s.Invitation(owner, "anna"))
	s.AwaitFollowers()
	queries := []string{"", "kind=absences", "employee=anna&kind=sign-in", "employee=ben", "employee=anna"}
	for token, refused := range map[string]int{
		owner: 0, s.TokenOf("operator", "ops"): 0, s.Token: 3, s.TokenOf("payroll", "pat"): 3, s.TeamManager("tina", "red"): 4,
		anna: 5, s.TokenOf("kiosk", "door"): 5,
	} {
		for _, query := range queries[:refused] {
			Call[object](s, token, "GET /v1/history?"+query, nil, 403)
		}
		for _, query := range queries[refused:] {
			page := Call[history.Page](s, token, "GET /v1/history?fresh=1&"+query, nil, 200)
			signIn := slices.ContainsFunc(page.Entries, func(e history.AuditEntry) bool { return e.Kind == "sign-in" })
			if query == "employee=anna" && signIn != (refused == 0) {
				t.Errorf("a caller who is refused %d queries sees anna's sign-in: %t", refused, signIn)
			}
		}
	}
	for _, query := range []string{"kind=x", "cursor=x", "details=AAAA", "employee=a%20b", "limit=101", "to=2026-01-01&from=2026-01-02"} {
		field, _, _ := strings.Cut(query, "=")
		if got := Call[object](s, owner, "GET /v1/history?"+query, nil, 400); got["field"] != field {
			t.Errorf("%s: %v", query, got)
		}
	}
}

func TestHistoryUsesTheCompanysDates(t *testing.T) {
	t.Parallel()
	for _, ahead := range []int{-12, 14} { // at any time, one of them has another date than UTC
		s := newShopAhead(t, shared.For(t), ahead, []string{"anna"})
		find := func(query string) []history.AuditEntry {
			return Call[history.Page](s, s.Token, "GET /v1/history?fresh=1&kind=company&"+query, nil, 200).Entries
		}
		s.Now = find("")[0].At.In(s.Now.Location())
		for query, want := range map[string]int{"from=" + s.DateIn(0) + "&to=" + s.DateIn(0): 1, "from=" + s.DateIn(1): 0, "to=" + s.DateIn(-1): 0} {
			if got := find(query); len(got) != want {
				t.Errorf("%s at UTC%+d: %+v, want %d entries", query, ahead, got, want)
			}
		}
	}
}
