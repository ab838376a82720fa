package store

import (
	"encoding/json/v2"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/punch"
)

// shownOnPhone is what /v1/me/visit has in common with /v1/me.
type shownOnPhone struct {
	Name, Zone    string
	LatestPunches []attendance.Stamp
	Requests      []VisitRequest
	Outstanding   []any
	Days          []dayOnPhone
}

type dayOnPhone struct {
	Date, Zone               string
	Shifts, Sessions, Totals any
}

type visitResponse struct {
	shownOnPhone
	Company   struct{ Name, WeekStart string }
	Versions  map[string]string
	Plan      []dayOnPhone
	Flexitime VisitBalance
}

func annaReads[T any](a *tripsAPI, path string) (result T) {
	body, _ := a.serve(a.request("anna", "GET "+path, ""))
	a.check(json.Unmarshal([]byte(body), &result, json.MatchCaseInsensitiveNames(true)))
	return result
}

// again merges the next visit into what has been kept, as the page does, and returns the response.
func (kept *visitResponse) again(a *tripsAPI) visitResponse {
	var have []string
	for name, version := range kept.Versions {
		have = append(have, name+":"+version)
	}
	got, old := annaReads[visitResponse](a, "/v1/me/visit?have="+strings.Join(have, ",")), *kept
	if *kept = got; got.Plan == nil {
		kept.Plan = old.Plan
	}
	kept.Days = []dayOnPhone{}
	all := slices.Concat(got.Days, old.Days)
	for _, name := range slices.Sorted(maps.Keys(got.Versions)) {
		if i := slices.IndexFunc(all, func(d dayOnPhone) bool { return d.Date == name }); i >= 0 {
			kept.Days = append(kept.Days, all[i])
		}
	}
	return got
}

func (kept *visitResponse) compare(a *tripsAPI, after string) {
	same := func(what string, got, want any) {
		if !reflect.DeepEqual(got, want) {
			a.tb.Fatalf("after %s the phone has %s\n%+v, want\n%+v", after, what, got, want)
		}
	}
	kept.again(a)
	same("the days", kept.shownOnPhone, annaReads[shownOnPhone](a, "/v1/me?fresh=1"))
	same("the company", kept.Company, annaReads[struct{ Name, WeekStart string }](a, "/v1/company?fresh=1"))
	rota := annaReads[struct{ Employees []shownOnPhone }](a, "/v1/shifts?fresh=1&from="+kept.Plan[0].Date+"&to="+kept.Plan[len(kept.Plan)-1].Date)
	same("the plan", kept.Plan, rota.Employees[0].Days)
	for _, b := range annaReads[struct{ Employees []VisitBalance }](a, "/v1/flexitime?fresh=1").Employees {
		same("the balance", []any{*kept.Flexitime.Seconds, kept.Flexitime.Unsettled}, []any{*b.Seconds, false})
	}
}

func TestAVisitAgreesWithTheOtherReadsAfterEveryChange(t *testing.T) {
	longtest.Skip(t, "it folds and reads everything again after each route that writes")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		a, phone := newTripsAPI(s), new(visitResponse)
		change := func(caller, request, body string) {
			a.serve(a.request(caller, request, body))
			code := a.values["code"]
			a.settle()
			phone.compare(a, request)
			a.values["code"] = code
		}
		for _, r := range routes.Life {
			if !strings.HasPrefix(r.Request, "GET") || strings.Contains(r.Request, "/sign-offs") { // signing needs the version that was read
				change(r.Caller, r.Request, r.Body)
			}
		}
		company := a.values["company"]
		a.values["id"] = punch.NewID().String()
		a.check(s.Writer("us-east").Write(s.ctx, []punch.Item{s.item(company, "us-east", "777")})[0].Err)
		change("owner", "PUT /v1/employees/anna/badges/777", `{"earlier":true}`)
		change("anna", "POST /v1/corrections", `{"id":"{id}","employee":"anna","op":"add","kind":"in","at":"{-3}T12:00:00Z","reason":"forgot"}`)
		change("lead", "POST /v1/corrections/{id}/decision", `{"decision":"accepted"}`)
		change("owner", "POST /v1/roster/absences?rebuild=1", `[{"employee":"anna","date":"{-18}","kind":"sick"}]`)
		change("owner", "POST /v1/roster/schedules", `[{"schedule":"day","effective_from":"{5}","cycle_start":"{5}","cycle":[{"start":"07:00","end":"12:00"}]}]`)
		for _, table := range []string{"shifts", "calendars"} { // a writer that knows nothing of versions
			s.exec(`DELETE FROM `+table+` WHERE company_id = $1`, company)
			a.settle()
			phone.compare(a, "emptying "+table)
		}

		before := *phone
		s.exec(`UPDATE homes SET moving_from = 'eu-west' WHERE company_id = $1`, company)
		for _, table := range []string{"punches", "days", "assignments", "schedules"} {
			s.exec(`UPDATE `+table+` SET crdb_region = 'eu-west' WHERE company_id = $1`, company)
		}
		phone.again(a)
		if len(phone.Outstanding) != len(before.Outstanding)+1 {
			t.Errorf("the outstanding sources are %v, want the move among them", phone.Outstanding)
		}
		phone.Outstanding = before.Outstanding
		if !reflect.DeepEqual(*phone, before) {
			t.Errorf("during a move the phone has\n%+v, want\n%+v", *phone, before)
		}
	})
}

func TestVisitsShareTheirStatementsAndGetOnlyTheirOwnRows(t *testing.T) {
	longtest.Keep(t, "it is the main path of a visit")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		a, phone := newTripsAPI(s), new(visitResponse)
		for _, r := range routes.Life[:5] {
			a.serve(a.request(r.Caller, r.Request, r.Body))
		}
		if !phone.again(a).Flexitime.Unsettled {
			t.Error("a balance without its days is not called unsettled")
		}
		a.settle()
		phone.again(a)
		if got := phone.again(a); got.Plan != nil || len(got.Days) > 0 {
			t.Errorf("nothing has changed, but the phone got %+v", got)
		}

		// The other company has the same ids, and rules that cannot be read.
		other := s.company("us-east")
		a.check(s.Writer("us-east").Write(s.ctx, []punch.Item{s.item(other, "us-east", "anna"), s.item(a.values["company"], "us-east", "100")})[0].Err)
		s.exec(`INSERT INTO schedules (crdb_region, company_id, schedule, effective_from, document, changed_at, changed_by)
			VALUES ('us-east', $1, 'bad', '2026-01-01', '{"unknown":1}', now(), '')`, other)
		var queries []VisitQuery
		for _, company := range []string{a.values["company"], other} {
			for _, employee := range []string{"anna", "mia", "anna", "100", "nobody"} {
				queries = append(queries, VisitQuery{Company: company, Employee: employee, Now: time.Now(), Look: board.Look{Fresh: true}})
			}
		}
		read := func(queries ...VisitQuery) (*visitRows, int64) {
			a.counted.rules = storedrules.NewCache()
			a.statements.Store(0)
			rows, err := a.counted.readVisits(s.ctx, []string{"us-east"}, board.Look{Fresh: true}, queries)
			a.check(err)
			return rows, a.statements.Load()
		}
		shared, statements := read(queries...)
		for _, q := range queries {
			own, alone := read(q)
			got, gotErr := a.counted.visitFrom(shared, q)
			want, wantErr := a.counted.visitFrom(own, q)
			if !reflect.DeepEqual(got, want) || (gotErr != nil) != (q.Company == other) || (wantErr != nil) != (q.Company == other) {
				t.Errorf("in a batch %s of %s gets %+v (%v), and alone %+v (%v)", q.Employee, q.Company, got, gotErr, want, wantErr)
			}
			if statements > alone {
				t.Errorf("%d visits took %d statements, and that of %s alone %d", len(queries), statements, q.Employee, alone)
			}
		}

		phone.again(a)
		sheet, err := s.WorkSheet(s.ctx, "us-east", fold.Work{Company: a.values["company"], Spans: []fold.Span{{Employee: "anna", From: a.today, To: a.today}}})
		if got := a.counted.rules.Get(a.values["company"]).Version; err != nil || got != sheet.RulesVersion {
			t.Errorf("a visit cached the rules as %q, but folds look for %q (%v)", got, sheet.RulesVersion, err)
		}
	})
}

func TestMadeUpSourcesCrowdNoCompanyOutOfABatch(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		faulty, quiet := s.company("us-east"), s.company("us-east")
		for company, sources := range map[string]int{faulty: mostVisitRows + 5, quiet: 1} {
			s.exec(`INSERT INTO sources (crdb_region, company_id, source, last_contact, complete_until, waiting)
				SELECT 'us-east', $1::text, 's' || i::text, now(), now(), 0 FROM generate_series(1, $2::int) AS i`, company, sources)
		}
		defer s.exec(`DELETE FROM sources WHERE company_id = $1`, faulty)
		var visits sync.WaitGroup
		for i := range 40 { // enough that some of them share a batch
			company, want := []string{faulty, quiet}[i%2], []int{mostVisitRows, 1}[i%2]
			visits.Go(func() {
				q := VisitQuery{Company: company, Employee: "anna", Now: time.Now(), Look: board.Look{Fresh: true}}
				if v, err := s.DB.Visit(s.ctx, "us-east", q); err != nil {
					t.Error(err)
				} else if len(v.Sources) != want {
					t.Errorf("a visit got %d sources, want %d", len(v.Sources), want)
				}
			})
		}
		visits.Wait()
	})
}

func TestAPhonesPlanNeverRunsOut(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		for _, zone := range []string{"Pacific/Kiritimati", "Pacific/Pago_Pago"} {
			q := VisitQuery{Company: s.company("us-east"), Employee: "anna", Now: time.Now(), Look: board.Look{Fresh: true}}
			s.exec(`INSERT INTO employees (crdb_region, company_id, employee_id, name, zone, changed_at)
				VALUES ('us-east', $1, 'anna', 'Anna', $2, now())`, q.Company, zone)
			var plan []PlannedDay
			sent := 0
			for range 28*3 + 1 {
				v, err := s.DB.Visit(s.ctx, "us-east", q)
				if err != nil {
					t.Fatal(err)
				}
				if v.Plan != nil {
					plan, sent = v.Plan, sent+1
				}
				if first, last := plan[0], plan[len(plan)-1]; first.Date >= v.Today || last.Date < v.Today+28 || last.Zone != zone {
					t.Fatalf("on %s in %s the plan is from %+v to %+v", v.Today, zone, first, last)
				}
				q.Have, q.Now = v.Versions, q.Now.Add(8*time.Hour)
			}
			if _, err := s.DB.Visit(s.ctx, "eu-west", q); sent != 3 || punch.CodeOf(err) != punch.NotHome {
				t.Errorf("got %d plans in four weeks and %v from another region, want 3 and NotHome", sent, err)
			}
		}
	})
}

// Two phones of one person share a batch, and only one of them has the older punches.
func TestAVisitReadsOlderPunchesOnlyForACallerWhoLacksThem(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		a := newTripsAPI(s)
		company := s.company("us-east")
		now := time.Now()
		for _, employee := range []string{"anna", "ben"} {
			for _, ago := range []time.Duration{5 * 24 * time.Hour, 23 * time.Hour, time.Minute} {
				item := s.item(company, "us-east", employee)
				item.ID, item.ReceivedAt = punch.IDAt(now.Add(-ago)), now.Add(-ago)
				a.check(s.Writer("us-east").Write(s.ctx, []punch.Item{item})[0].Err)
			}
		}
		visit := func(employee string, have Versions) VisitQuery {
			return VisitQuery{Company: company, Employee: employee, Now: now, Look: board.Look{Fresh: true}, Have: have}
		}
		older := Versions{"older_punches": ""}
		queries := []VisitQuery{visit("anna", older), visit("anna", nil), visit("ben", older)}
		rows, err := a.counted.readVisits(s.ctx, []string{"us-east"}, board.Look{Fresh: true}, queries)
		a.check(err)
		for i, want := range []int{2, 3, 2} {
			v, err := a.counted.visitFrom(rows, queries[i])
			if a.check(err); len(v.Latest) != want {
				t.Errorf("%s with %v has the punches %+v, want %d", queries[i].Employee, queries[i].Have, v.Latest, want)
			}
		}
		if read := rows.punches[employeeKey{company, "ben"}]; len(read) != 2 {
			t.Errorf("the batch has read %+v of ben, want only the two newest", read)
		}
	})
}
