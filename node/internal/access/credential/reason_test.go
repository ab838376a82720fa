package credential

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
)

var reasonNow = time.Date(2027, 6, 16, 10, 0, 0, 0, time.UTC)

func withRoles(roles, team string) Person { return Person{Grant: access.Parse(roles, team)} }

func leaverWith(roles string) Person {
	return Person{Grant: access.Parse(roles, ""), Periods: employment.Periods{{To: reasonNow.AddDate(0, 0, -1)}}}
}

func TestAGrantWaitsWithoutItsOwnerOrAReview(t *testing.T) {
	restore := reasonNow.Add(-time.Hour)
	grant := func(kind Kind, sponsor string, age time.Duration) *Credential {
		return &Credential{Kind: kind, Sponsor: sponsor, MadeAt: reasonNow.Add(-age)}
	}
	const old, fresh = 2 * time.Hour, time.Minute
	for name, c := range map[string]struct {
		grant           *Credential
		usual, restored Wait
	}{
		"an owner's key":               {grant(Key, "olga", old), "", Restored},
		"a key from after the restore": {grant(Key, "olga", fresh), "", ""},
		"an operator's key":            {grant(Key, "", old), "", Restored},
		"a demoted owner's key":        {grant(Key, "mia", old), OwnerRemoved, OwnerRemoved},
		"a dismissed owner's key":      {grant(Key, "otto", fresh), OwnerRemoved, OwnerRemoved},
		"an erased owner's key":        {grant(Key, erased, fresh), OwnerRemoved, OwnerRemoved},
		"a stranger's key":             {grant(Key, "nobody", fresh), OwnerRemoved, OwnerRemoved},
		"an owner's webhook":           {OfWebhook("olga"), "", ""},
		"an operator's webhook":        {OfWebhook("root"), "", ""},
		"a demoted owner's webhook":    {OfWebhook("mia"), OwnerRemoved, OwnerRemoved},
		"an erased owner's webhook":    {OfWebhook(""), OwnerRemoved, OwnerRemoved},
		"a link":                       {grant(Inspection, "", old), "", Restored},
		"a link from afterwards":       {grant(Inspection, "", fresh), "", ""},
		"a phone":                      {grant(Device, "mia", old), "", ""},
	} {
		f := Facts{Now: reasonNow, People: map[string]Person{"olga": withRoles("owner", ""), "mia": withRoles("manager", ""), "otto": leaverWith("owner")}}
		usual := f.Waits(c.grant)
		f.Unreviewed = restore
		if restored := f.Waits(c.grant); usual != c.usual || restored != c.restored {
			t.Errorf("%s waits for %q, and after a restore for %q; want %q and %q", name, usual, restored, c.usual, c.restored)
		}
	}
}

func TestSelfApprovalWaitsForWhoeverHasASecondPerson(t *testing.T) {
	const hours, roster, rate = rights.DecideRequest, rights.WriteRoster, rights.ManageWages
	for name, c := range map[string]struct {
		other Person
		who   string
		right auth.Action
		waits bool
	}{
		"a sole owner's hours":               {Person{}, "olga", hours, false},
		"a sole owner's rate":                {Person{}, "olga", rate, false},
		"her hours beside a clerk":           {withRoles("payroll", ""), "olga", hours, false},
		"her rate beside a clerk":            {withRoles("payroll", ""), "olga", rate, true},
		"her hours beside a manager":         {withRoles("manager", ""), "olga", hours, true},
		"her rate beside a manager":          {withRoles("manager", ""), "olga", rate, false},
		"her hours beside a former manager":  {leaverWith("manager"), "olga", hours, false},
		"her hours beside another team":      {withRoles("manager", "bar"), "olga", hours, false},
		"her hours in a manager's team":      {withRoles("manager", "office"), "olga", hours, true},
		"her record in a manager's team":     {withRoles("manager", "office"), "olga", roster, false},
		"a team manager's hours":             {withRoles("manager", "office"), "other", hours, true},
		"a clerk's rate":                     {withRoles("payroll", ""), "other", rate, true},
		"the hours of a manager with a link": {Person{}, "linked", hours, true},
	} {
		f := Facts{Now: reasonNow, People: map[string]Person{"olga": withRoles("owner", ""), "other": c.other}}
		grant := OfSelfApproval(c.who, board.Member{Team: "office"}, c.right)
		if got := f.Waits(grant); (got == SecondApprover) != c.waits {
			t.Errorf("%s: the wait is %q, want one: %t", name, got, c.waits)
		}
		f.Confirmed = true
		if got := f.Waits(grant); got != "" {
			t.Errorf("%s: waits for %q after the confirmation", name, got)
		}
	}
}
