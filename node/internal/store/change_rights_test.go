package store

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/punch"
)

func TestRightsComeFromTheActorAlone(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		db, company := s.DB, s.company("us-east")
		s.rosterOf(company).imports("employees", "employee;name\npia;Pia\nana;Ana\n", 2, 0, 0, 0)
		if err := s.SetRoles(s.ctx, company, "pia", access.Parse("payroll", ""), ""); err != nil {
			t.Fatal(err)
		}
		ctx := s.ctx
		nobody, manager := access.Actor{}, access.Caller(auth.Identity{Subject: "mia", Role: auth.Manager})
		failure := func(_ any, err error) error { return err }
		signOut := func(by access.Actor, subject, role string) error {
			return failure(db.Revoke(ctx, by, company, access.SignOut{Subject: subject, Roles: []string{role}}))
		}
		ends := time.Now().Add(time.Hour) // a retry would prune a code that ended long ago, and make it again
		invite := access.Invite{Company: company, Employees: []string{"pia"}, CodeEnds: ends, Ends: ends}
		apply := func(by access.Actor, c change.Change) error {
			return failure(db.Apply(ctx, &change.Request{Company: company, By: by}, c))
		}
		promote := change.Roles{Employee: "ana", Grant: access.Parse("owner", "")}
		for what, err := range map[string]error{
			"nobody promotes":                   apply(nobody, promote),
			"nobody invites":                    failure(db.Invite(ctx, nobody, invite)),
			"nobody mails":                      failure(db.InviteByMail(ctx, nobody, "us-east", invite, time.Now())),
			"nobody removes a layout":           apply(nobody, change.Layout{ID: "a"}),
			"nobody signs out a kiosk":          signOut(nobody, "door", "kiosk"),
			"a manager promotes":                apply(manager, promote),
			"a manager signs out the clerk":     signOut(manager, "pia", "employee"),
			"a manager signs out an accountant": signOut(manager, "accountant", "payroll"),
		} {
			if punch.CodeOf(err) != punch.Forbidden {
				t.Errorf("%s: got %v, want Forbidden", what, err)
			}
		}
		if list, err := db.Invite(ctx, manager, invite); err != nil || len(list[0].Roles) != 1 {
			t.Errorf("a manager's invitation: %v (%v), want an employee's only", list, err)
		}
		if n := s.count(`SELECT count(*) FROM audit WHERE company_id = $1 AND author = 'mia'`, company); n != 1 {
			t.Errorf("mia is the author of %d entries, want the invitation", n)
		}
	})
}
