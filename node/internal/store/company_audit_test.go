package store

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// auditLog returns what the audit log of a company has, without the times.
func (s *testStore) auditLog(home, company string) (list []string) {
	s.tb.Helper()
	if err := s.AuditLog(s.ctx, home, company, time.Now().Add(-time.Hour), time.Now().Add(time.Hour), func(e board.Audited) error {
		list = append(list, fmt.Sprintf("%s (%s) %s %s", e.Actor.Name, e.Actor.Role, e.Action, e.Subject))
		return nil
	}); err != nil {
		s.tb.Fatal(err)
	}
	return list
}

// TestWhatOperatorsChangeIsAudited holds that each change of a company has one entry, also while the company moves. A
// command that changes nothing has none.
func TestWhatOperatorsChangeIsAudited(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.companyWithID(company, "us-east")
		ctx := s.ctx
		hook := feed.Webhook{Company: company, Name: "pay", URL: "https://pay.example/secret", Secret: webhookSecret}
		people := []roster.Employee{{ID: "anna", Name: "Anna"}, {ID: "ben", Name: "Ben"}}
		save := func() error {
			_, err := s.SaveEmployees(ctx, roster.Change{Company: company}, people)
			return err
		}
		var move region.Move
		export := feed.ExportQuery{Company: company, What: "days", From: mustDate(t, "2026-03-01"), To: mustDate(t, "2026-03-31")}
		for i, step := range []func() error{
			save, save,
			func() error { people = people[:1]; people[0].Name = "Anne"; return save() },
			func() error { _, err := s.AddWebhook(ctx, anOperator, hook); return err },
			func() error { _, err := s.ReplayWebhook(ctx, anOperator, company, "pay", 0); return err },
			func() error { return s.RemoveWebhook(ctx, anOperator, company, "pay") },
			func() error { _, err := s.SetZone(ctx, anOperator, company, "Asia/Tokyo", true); return err },
			func() error { _, err := s.SetZone(ctx, anOperator, company, "Asia/Tokyo", true); return err },
			func() (err error) { move, err = s.Flip(ctx, anOperator, company, "eu-west"); return err },
			func() error { _, err := s.LimitRate(ctx, anOperator, company, 5); return err },
			func() error { return s.AuditExport(ctx, anOperator, "eu-west", export) },
			func() error { s.mustFinish(move); return nil },
			func() error { _, err := s.Suspend(ctx, anOperator, company, Suspension{Reason: "loop"}); return err },
			func() error { _, err := s.Resume(ctx, anOperator, company); return err },
			func() error {
				return s.rosterOf(company).db.AuditRebuild(ctx, anOperator, company, export.From, export.To)
			},
		} {
			if err := step(); err != nil {
				t.Fatalf("step %d: %v", i, err)
			}
		}
		if err := s.AuditExport(ctx, anOperator, "us-east", export); punch.CodeOf(err) != punch.NotHome {
			t.Errorf("an export at the old home: %v, want NotHome", err)
		}
		want := []string{"olga (operator) company created"}
		for _, entry := range []string{
			"roster employees: 2 created, 0 changed", "change anna employees", "change ben employees",
			"roster employees: 0 created, 1 changed", "change anna employees", "webhook pay added", "webhook pay replayed",
			"webhook pay removed", "zone Asia/Tokyo", "move from us-east to eu-west", "limit 5 punches a second for each node",
			"export days from 2026-03-01 to 2026-03-31", "suspension suspended", "suspension resumed",
			"rebuild from 2026-03-01 to 2026-03-31",
		} {
			want = append(want, "olga (operator) "+entry)
		}
		if got := s.auditLog("eu-west", company); !slices.Equal(got, want) {
			t.Errorf("the audit log is %q, want %q", got, want)
		}
	})
}

// TestChangesAreAudited holds that a correction, a decision and a closing are in the audit log once, with the actor. A
// replay and a refused change are not.
func TestChangesAreAudited(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("eu-west")
		at := time.Now().UTC().Add(-time.Hour).Truncate(time.Second)
		date := attendance.DateOf(at)
		// by returns a function that applies a change, and reports whether it was a replay.
		by := func(name, role string) func(change.Change) (bool, error) {
			actor := anOperator
			actor.Logged = board.Actor{Name: name, Role: role}
			return func(c change.Change) (bool, error) {
				plan, err := s.Apply(s.ctx, &change.Request{Company: company, By: actor, Home: "eu-west"}, c)
				return err == nil && len(plan.Corrections) == 0, err
			}
		}
		anna, boss := by("anna", "employee"), by("boss", "manager")
		c := attendance.Correction{
			ID: attendance.ID(punch.NewID()), Op: attendance.OpAdd, WorkDate: date, Kind: punch.Out, At: at, Decision: attendance.Requested,
			Reason: "forgot", Author: "anna", MadeAt: at,
		}
		for _, replay := range []bool{false, true} {
			if replayed, err := anna(change.Correction{Employee: "anna", Correction: c}); err != nil || replayed != replay {
				t.Fatalf("add: replayed %t, %v", replayed, err)
			}
		}
		d := correction.Decision{Correction: c.ID, Decision: attendance.Accepted, Author: "boss"}
		for _, replay := range []bool{false, true} {
			if replayed, err := boss(change.CorrectionDecision(d)); err != nil || replayed != replay {
				t.Fatalf("decide: replayed %t, %v", replayed, err)
			}
		}
		d.Decision = attendance.Refused
		if _, err := boss(change.CorrectionDecision(d)); punch.CodeOf(err) != punch.Conflict {
			t.Fatalf("another decision: %v", err)
		}
		p := payperiod.Period{Name: "p1", From: date - 5, To: date, Closed: true, ChangedBy: "boss"}
		for range 2 {
			if _, err := boss(change.Period{Period: p, At: time.Now(), AcceptIncomplete: true}); err != nil {
				t.Fatal(err)
			}
		}
		subject := "anna " + date.String() + " " + c.ID.String()
		want := []string{
			"olga (operator) company created",
			"anna (employee) correction " + subject, "boss (manager) decision " + subject,
			"boss (manager) override incomplete_period accept_incomplete", "boss (manager) period p1 closed",
		}
		if got := s.auditLog("eu-west", company); !slices.Equal(got, want) {
			t.Errorf("the audit log is %q, want %q", got, want)
		}
		list, err := s.Corrections(s.ctx, "eu-west", company, correction.Query{From: c.WorkDate, To: c.WorkDate, Limit: 10})
		if err != nil || len(list) != 1 || list[0].ID != c.ID || list[0].Employee != "anna" || list[0].Decision != attendance.Accepted {
			t.Errorf("the corrections are %+v, %v", list, err)
		}
	})
}

// TestAuditLogInPages reads more entries than a statement returns, many of them of one instant.
func TestAuditLogInPages(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("eu-west")
		const n = 2*auditPage + 5
		s.exec(`INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject)
			SELECT 'eu-west', $1, '2026-11-27T09:00:00Z'::timestamptz + (i / 7) * '1 second'::interval, gen_random_uuid(), 'a', 'r', 'x', i::text
			FROM generate_series(1, $2::int) AS g (i)`, company, n)
		seen := map[string]bool{}
		err := s.AuditLog(s.ctx, "eu-west", company, time.Date(2026, 11, 27, 9, 0, 0, 0, time.UTC), time.Date(2026, 11, 28, 0, 0, 0, 0, time.UTC),
			func(e board.Audited) error {
				seen[e.Subject] = true
				return nil
			})
		if err != nil || len(seen) != n {
			t.Errorf("%d entries were read, %v, want %d", len(seen), err, n)
		}
	})
}
