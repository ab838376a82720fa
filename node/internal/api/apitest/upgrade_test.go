package apitest

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

func (s *Shop) until(what string, done func() bool) {
	s.T.Helper()
	for ctx := longtest.Context(s.T); !done(); time.Sleep(50 * time.Millisecond) {
		if ctx.Err() != nil {
			s.T.Fatalf("timeout while waiting until %s", what)
		}
	}
}

func (s *Shop) features() []upgrade.Feature {
	return Call[struct{ Features []upgrade.Feature }](s, s.Token, "GET /v1/company", nil, 200).Features
}

func (s *Shop) upgradeNotices(token string) []upgrade.Notice {
	return Call[struct{ Notices []upgrade.Notice }](s, token, "GET /v1/company/upgrades", nil, 200).Notices
}

func (s *Shop) upgradeCommand(args ...string) string {
	return s.Run(append(append([]string{"upgrade"}, args...), "--database-url="+s.Env.DatabaseURL(home))...)
}

// newShopBeforeTheRaise returns a shop in a deployment of its own, whose version an operator holds back.
func newShopBeforeTheRaise(t *testing.T, people ...string) *Shop {
	t.Helper()
	env := testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: []string{"--rollback-window=1s"}})
	first := NewShop(t, env, "anna")
	if notices := first.upgradeNotices(first.TokenOf("operator", "olga")); len(notices) > 0 || len(first.features()) != len(upgrade.Table) {
		t.Errorf("a company of a new deployment has the notices %v and the features %v, want none and all", notices, first.features())
	}
	editUpgrade(t, env, func(s *store.UpgradeState) {
		s.Version = upgrade.Previous
		s.Window.Held = true
	})
	first.awaitFeatures(false)
	return NewShop(t, env, people...)
}

func TestTheRaiseCorrectsACompanyWithoutTouchingItsClosedRunOrSettings(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "anna", "olga")
	owner := s.SessionOf(s.OwnerCode("olga"))
	s.WorkedHours("anna", 3, 8)
	Call[object](s, owner, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly", "anchor": s.DateIn(-4)}}, 200)
	Call[object](s, owner, "PUT /v1/periods/paid", object{"from": s.DateIn(-4), "to": s.DateIn(-2), "closed": true, "accept_incomplete": true}, 200)
	settings := Stored[object](s, "settings")

	s.upgradeCommand("hold")
	if said := s.upgradeCommand("finalize", "--changes=json"); !strings.Contains(said, "holds the version back") || !strings.Contains(said, "are JSON") {
		t.Errorf("finalize --changes=json said:\n%s", said)
	}
	s.upgradeCommand("check", "--to=0.7")
	if notices := s.upgradeNotices(owner); len(notices) > 0 {
		t.Errorf("before the raise the owner is told %v", notices)
	}

	s.upgradeCommand("resume")
	s.until("the owner is told", func() bool { return len(s.upgradeNotices(owner)) > 0 })
	if got := s.upgradeNotices(owner)[0]; got.Correction != upgrade.RulesVersion6 || got.From.String() != s.DateIn(-1) {
		t.Errorf("the notice is %+v, want the new rules from %s, the day after the closed run", got, s.DateIn(-1))
	}
	Call[object](s, s.TokenOf("employee", "anna"), "GET /v1/company/upgrades", nil, 403)
	rules, err := s.Env.Store.RuleSet(t.Context(), s.Company)
	s.must(err)
	if len(rules.Upgrades) != 1 || rules.Upgrades[0].From.String() != s.DateIn(-1) {
		t.Errorf("folds get the upgrades %v", rules.Upgrades)
	}
	if got := Stored[object](s, "settings"); !reflect.DeepEqual(got, settings) {
		t.Errorf("the settings are %v, and were %v", got, settings)
	}
	s.AwaitFollowers()
	if said := s.upgradeCommand("status"); !strings.Contains(said, upgrade.DescribeCorrections(0)) || !strings.Contains(said, "are JSON") {
		t.Errorf("status said:\n%s", said)
	}

	// A company from a deployment that has not raised its version arrives without a record.
	s.sql(`DELETE FROM settings WHERE company_id = $1 AND rules_version = 6`)
	s.AwaitFollowers()
	s.until("a company that arrives later is corrected", func() bool { return len(s.upgradeNotices(owner)) > 0 })
}

func TestAllTeamsOfASenderCountAfterTheRaise(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "anna", "ben", "cem", "olga", "tom")
	teams := []string{"Customer service", "Front of house", "Goods receiving", "Housekeeping", "Kitchen and bakery", "Warehouse"}
	s.Post("/v1/roster/employees", []object{{"employee": "anna", "team": "Warehouse"}, {"employee": "ben", "team": "Warehouse"}, {"employee": "cem", "team": "War"}})
	owner := s.SessionOf(s.OwnerCode("olga"))
	Call[object](s, owner, "PUT /v1/employees/tom/roles", object{"roles": []string{"manager"}, "teams": teams}, 200)
	tom := s.SessionOf(s.Invitation(owner, "tom"))
	importDay := func(employee string) {
		s.Punch(tom, employee, "in", s.At(9, 0).AddDate(0, 0, -4))
		s.Punch(tom, employee, "out", s.At(17, 0).AddDate(0, 0, -4))
	}

	importDay("anna")
	s.upgradeCommand("finalize")
	s.awaitFeatures(true)
	importDay("ben")
	importDay("cem")

	// Before the raise the column stays empty, because a move by the previous release would drop it.
	if got := s.column(`SELECT DISTINCT employee_id FROM punches WHERE company_id = $1 AND sender_teams IS NOT NULL ORDER BY 1`); !slices.Equal(got, []string{"ben", "cem"}) {
		t.Errorf("the punches of %v have the sender's teams, want those of ben and cem", got)
	}
	s.until("the days are folded", func() bool {
		return Call[struct{ Settled bool }](s, s.Token, s.expand("GET /v1/timesheets?fresh=1&from=<-4>&to=<-4>", ""), nil, 200).Settled
	})
	for employee, want := range map[string]bool{"ben": true, "cem": false} {
		line := s.expand("GET /v1/employees/"+employee+"/days/<-4>/explanation", "")
		if got := Call[struct{ Imported bool }](s, s.Token, line, nil, 200).Imported; got != want {
			t.Errorf("%s's day counts as imported: %t, want %t", employee, got, want)
		}
	}
}
