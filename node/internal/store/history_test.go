package store

import (
	"cmp"
	"context"
	"encoding/json/jsontext"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/history"
)

type members = map[string]any

func (s *testStore) mustRecord(company string, by access.Actor, changes ...history.Event) {
	s.tb.Helper()
	if err := s.withCompanyLock(s.ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error { return v.record(ctx, by, changes) }); err != nil {
		s.tb.Fatal(err)
	}
}

func TestTheAuditLogHasOldAndNewValues(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, day, sick := s.company("us-east"), mustDate(t, "2026-03-02"), members{"kind": "sick"}
		s.mustRecord(company, anOperator,
			history.Event{Employee: "anna", Kind: "employees", Old: members{"name": "Anna", "team": "red"}, New: members{"name": "Anna", "team": ""}},
			history.Event{Employee: "anna", Kind: "absences", From: day + 1, To: day + 1, New: sick},
			history.Event{Employee: "anna", Kind: "absences", From: day, To: day, New: sick},
			history.Event{Employee: "anna", Kind: "absences", From: day + 2, To: day + 2, Old: sick})
		var got []string
		err := s.AuditLog(s.ctx, "us-east", company, time.Now().Add(-time.Hour), time.Now().Add(time.Hour), func(e board.Audited) error {
			got = append(got, e.Action+" "+e.Subject+" "+e.Document)
			return nil
		})
		want := []string{
			"company created {}",
			`change anna absences 2026-03-02 2026-03-04 {"employee":"anna","kind":"absences","changes":[` +
				`{"from":"2026-03-02","to":"2026-03-03","new":{"kind":"sick"}},{"from":"2026-03-04","to":"2026-03-04","old":{"kind":"sick"}}]}`,
			`change anna employees {"employee":"anna","kind":"employees","changes":[{"old":{"team":"red"},"new":{}}]}`,
		}
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("the audit log is %q, %v, want %q", got, err, want)
		}
	})
}

func managerAs(account, employee string) access.Actor {
	return access.Caller(auth.Identity{Subject: account, OwnID: employee, Role: auth.Manager})
}

// history reads all pages of a query.
func (s *testStore) history(home string, q history.Query) (all []history.AuditEntry) {
	s.tb.Helper()
	q.Before.At, q.Limit = time.Now().Add(time.Hour), cmp.Or(q.Limit, 100)
	for {
		page, _, err := s.DB.History(s.ctx, home, &q, board.Look{Fresh: true})
		if err != nil {
			s.tb.Fatal(err)
		}
		if all = append(all, page.Entries...); page.Next == nil {
			return all
		}
		q.Before = *page.Next
	}
}

func (s *testStore) wantHistory(home string, q history.Query, want ...string) []history.AuditEntry {
	s.tb.Helper()
	entries := s.history(home, q)
	var got []string
	for _, e := range entries {
		line := e.Author + " " + e.Kind + " " + e.Employee
		if e.Counts != nil {
			line += fmt.Sprint(*e.Counts)
		}
		for _, d := range e.Changes {
			line += d.Text()
		}
		got = append(got, strings.TrimSpace(line))
	}
	if !slices.Equal(got, want) {
		s.tb.Fatalf("the history of %+v is\n%s\nwant\n%s", q, strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	return entries
}

// auditAsBefore writes entries as release 0.3 does: actor, role, action, subject and document.
func (s *testStore) auditAsBefore(company string, entries ...[5]string) {
	for _, e := range entries {
		s.exec(`INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, action, subject, document)
			VALUES ('us-east', $1, now(), gen_random_uuid(), $2, $3, $4, $5, $6)`, company, e[0], e[1], e[2], e[3], cmp.Or(e[4], "{}"))
	}
}

func TestAnImportBuriesAndHidesNothing(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, mia := s.company("us-east"), managerAs("idp|1", "mia")
		var changes []history.Event
		for i := range 150 {
			changes = append(changes, history.Event{Employee: fmt.Sprint("e", i), Kind: "employees", New: members{"name": "N"}})
		}
		changes[7].Old, changes[7].New, changes[8].Employee = members{}, members{"flexitime_seconds": 9}, "mia"
		for batch := range slices.Chunk(changes, 50) {
			s.mustRecord(company, mia, batch...)
		}
		check := func(home string) {
			const bulk, own = "mia employees {148 1 0 map[flexitime_seconds:1 name:148]}", `mia employees mia: none -> {"name":"N"}`
			const raised = `mia employees e7: {} -> {"flexitime_seconds":9}`
			details := s.wantHistory(home, history.Query{Company: company, Limit: 1}, bulk, own, "company")[0].Details
			s.wantHistory(home, history.Query{Company: company, Author: "mia"}, bulk, own)
			s.wantHistory(home, history.Query{Company: company, Employee: "e7"}, raised)
			s.wantHistory(home, history.Query{Company: company, Details: details, Field: "flexitime_seconds"}, raised)
			if n := len(s.history(home, history.Query{Company: company, Details: details, Limit: 40})); n != 149 {
				t.Errorf("the import has %d details, want 149", n)
			}
		}
		check("us-east")
		move, err := s.Flip(s.ctx, anOperator, company, "eu-west")
		if err == nil {
			_, err = s.CarryAttendance(s.ctx, move, 70)
		}
		if err != nil {
			t.Fatal(err)
		}
		s.exec(`DELETE FROM audit WHERE company_id = $1 AND action = 'move'`, company)
		check("eu-west")
		s.mustFinish(move)
	})
}

func TestHistoryShowsEntriesOfEarlierReleases(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company("us-east")
		s.auditAsBefore(company, [][5]string{
			{"mia", "manager", "shift", "anna shifts", `{"changes":[{"date":"2026-03-02","shift":{"start":"09:00"}},{"date":"2026-03-03","off":true}]}`},
			{"mia", "manager", "roster", "shifts: 2 created, 0 changed"},
			{"mia", "manager", "roster", "absences: 2 created, 1 changed"},
			{"idp|7", "employee", "leave", "anna 01 pending"},
			{"boss (via mia)", "manager", "sign-in code", "manager:anna", `{"role":"employee","roles":"owner","secret":"x"}`},
		}...)
		want := []string{
			`boss sign-in code anna: none -> {"role":["owner"]}`, `anna leave_requests anna 01: none -> {"state":"pending"}`,
			`mia shifts anna from 2026-03-02 to 2026-03-02: none -> {"start":"09:00"} from 2026-03-03 to 2026-03-03: none -> {"off":true}`,
		}
		s.wantHistory("us-east", history.Query{Company: company, Employee: "anna"}, want...)
		s.wantHistory("us-east", history.Query{Company: company, Kinds: []string{"shifts", "absences"}}, "mia absences {2 1 0 map[]}", want[2])
	})
}

func TestErasureCoversHistoryAndAccounts(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company, zelda := s.company("us-east"), managerAs("zelda-at-idp", "zelda")
		s.rosterOf(company).imports("employees", "employee;name;email;active_to\nzelda;Zelda;zelda@example.com;2026-01-01\n", 1, 0, 0, 0)
		badge := func(employee string) history.Event {
			return history.Event{Employee: employee, Kind: "badges", Key: employee + "-card", New: members{}}
		}
		s.mustRecord(company, zelda, badge("zelda"), badge("ben"))
		s.mustRecord(company, zelda, badge("carl"))
		s.auditAsBefore(company, [][5]string{
			{"idp|zelda", "manager", "leave", "zelda 01 pending"},
			{"idp|zelda", "manager", "roster", "absences: 1 created, 0 changed"},
			{"Zelda@example.com", "manager", "shift", "zelda shifts"},
			{"zelda (via mia)", "manager", "sign-out", "manager:zelda"},
			{"boss (via zelda)", "manager", "sign-in code", "payroll:zelda"},
			{"olga", "operator", "source assigned", "7", `{"role":"manager","subject":"idp|zelda"}`},
			// What release 0.3 has left of an erased colleague.
			{"yuri@example.com", "employee", "leave", "erased-1 02 pending"},
			{"yuri", "manager", "sign-in", "manager:yuri"},
		}...)
		s.mustRecord(company, managerAs("idp|yuri", "yuri"), badge("yuri"), badge("ben"))
		s.exec(`UPDATE audit SET subject = 'erased-1' || substr(subject, 5), document = '{}'
			WHERE company_id = $1 AND action = 'employee_document' AND split_part(subject, ' ', 1) = 'yuri'`, company)
		now := time.Now().Add(time.Minute)
		s.exec(entombSQL, "us-east", company, "erased-1", now, now, now, 0, "")
		s.exec(entombSQL, "us-east", company, "yuri", time.Time{}, now, now, 0, "")
		var export string
		if err := s.ExportEmployee(s.ctx, anOperator, company, "zelda", func(_ string, row jsontext.Value) error { export += string(row); return nil }); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(export, "zelda-card") || !strings.Contains(export, "payroll:zelda") || strings.Contains(export, "carl") {
			t.Errorf("the export lacks her history, or has a colleague's: %s", export)
		}
		if _, err := s.EraseEmployee(s.ctx, anOperator, company, "zelda", "asked", true); err != nil {
			t.Fatal(err)
		}
		log := s.auditLog("us-east", company)
		n := s.count(`SELECT count(*) FROM audit AS t WHERE company_id = $1 AND to_jsonb(t)::text ~* 'zelda|yuri'`, company)
		if n != 1 || !slices.Contains(log, "zelda (manager) change carl badges") {
			t.Errorf("%d entries name an erased person, want only her id on carl's badge:\n%s", n, strings.Join(log, "\n"))
		}
	})
}
