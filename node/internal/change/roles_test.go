package change

import (
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/punch"
)

func TestWhoGivesWhichRoles(t *testing.T) {
	twoTeams := access.Parse("manager", "\x1ftbar\x1ftkitchen")
	atSite := func(site string) access.Grant {
		return access.Parse("manager", "\x1fs"+site)
	}
	employee, manager, owner := access.Parse("", ""), access.Parse("manager", ""), access.Parse("owner", "")
	leaves := func(f *Facts) {
		ben := f.People["ben"]
		ben.Periods = employment.Periods{{To: now.AddDate(1, 0, 0)}}
		f.People["ben"] = ben
	}
	for _, c := range []struct {
		name      string
		by        access.Actor
		old, next access.Grant
		ifMatch   string
		edit      func(*Facts)
		want      punch.Code
	}{
		{name: "an owner promotes", by: asOwner, old: employee, next: manager},
		{name: "an operator promotes", by: operator.By, old: employee, next: owner},
		{name: "a manager promotes", by: asMia, old: employee, next: manager, want: punch.Forbidden},
		{name: "no role at all", by: asOwner, old: employee, want: punch.Invalid},
		{name: "someone outside the roster", by: asOwner, next: manager, edit: func(f *Facts) { clear(f.Grants) }, want: punch.NotFound},
		{name: "the last owner steps down", by: asOwner, old: owner, next: manager, want: punch.Conflict},
		{name: "one of two owners", by: asOwner, old: owner, next: manager, edit: func(f *Facts) { f.OtherOwner = true }},
		{name: "the last owner stays", by: asOwner, old: owner, next: owner},
		{name: "a leaver becomes an owner", by: asOwner, old: employee, next: owner, edit: leaves, want: punch.Conflict},
		{name: "a leaver becomes a manager", by: asOwner, old: employee, next: manager, edit: leaves},
		{name: "by an owner who was just revoked", by: asOwner, old: employee, next: manager, edit: func(f *Facts) { f.MakerRevoked = true }, want: punch.Unavailable},
		{name: "a site of the company", by: asOwner, old: employee, next: atSite("soho")},
		{name: "a mistyped site", by: asOwner, old: employee, next: atSite("sohu"), want: punch.Invalid},
		{name: "a limit is lifted blindly", by: asOwner, old: twoTeams, next: manager, want: punch.Conflict},
		{name: "a limit is lifted knowingly", by: asOwner, old: twoTeams, next: manager, ifMatch: etag.Of(twoTeams.Version(), nil)},
		{name: "a stale form", by: asOwner, old: employee, next: manager, ifMatch: etag.Of(owner.Version(), nil), want: punch.Conflict},
		{name: "a repeated stale form", by: asOwner, old: manager, next: manager, ifMatch: etag.Of(employee.Version(), nil)},
	} {
		f := shop()
		f.Defaults.Workplace = &attendance.Workplace{Sites: []attendance.Site{{ID: "soho"}}}
		f.Grants["ben"] = c.old
		if c.edit != nil {
			c.edit(f)
		}
		plan, code := tryRequest(&Request{By: c.by, IfMatch: etag.Condition(c.ifMatch)}, f, Roles{Employee: "ben", Grant: c.next})
		if code != c.want {
			t.Errorf("%s: got %q, want %q", c.name, code, c.want)
		}
		if changes := c.old.Version() != c.next.Version(); code == "" && (len(plan.Grants) == 1 && len(plan.Audit) == 1) != changes {
			t.Errorf("%s: the plan writes %+v with the audit entries %+v", c.name, plan.Grants, plan.Audit)
		}
	}
}
