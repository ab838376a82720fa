package store

import (
	"context"
	"encoding/json/v2"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/intake/dispatch"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/lab/routes"
	"github.com/punchclock/punchclock/node/lab/sqlrelay"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

func TestEveryRouteKeepsToItsRoundTrips(t *testing.T) {
	longtest.Keep(t, "it sends one request to every route")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		api := newTripsAPI(s)
		mux, missing := api.routes()
		written := true
		for _, r := range routes.Life {
			request := api.request(r.Caller, r.Request, r.Body)
			_, route := mux.Handler(request)
			delete(missing, route)
			if written && request.Method == http.MethodGet {
				s.awaitPolls()
			}
			written = request.Method != http.MethodGet
			// On CockroachDB the routes need only work, because transactions begin and end in round trips of their own.
			if _, trips := api.serve(request); trips > r.Trips && s.Engine == PostgreSQL {
				t.Errorf("%s took %d round trips, want at most %d", r.Request, trips, r.Trips)
			}
			budget := readBudget
			if request.Method != http.MethodGet {
				budget = writeBudget
				api.settle()
			}
			if (r.Trips > budget) != (overBudget[route] != "") {
				t.Errorf("%s may take %d round trips; it belongs in overBudget if and only if that is more than %d", route, r.Trips, budget)
			}
		}
		for route := range missing {
			if uncounted[route] == "" {
				t.Errorf("%s is not in routes.Life", route)
			}
		}
	})
}

// A checklist whose notes are outdated compares its days, which reads the people, their badges and their days, and stores
// new notes.
func TestAChecklistThatMustCompareItsDaysKeepsToItsRoundTrips(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		const withNotes, comparing = 5, 5
		api := newTripsAPI(s)
		checklist := func() int {
			_, trips := api.serve(api.request("owner", "GET /v1/pay-runs/checklist?date={-40}", ""))
			return trips
		}
		api.serve(api.request("owner", "POST /v1/roster/employees", `[{"employee":"anna","name":"Anna"}]`))
		api.settle()
		s.awaitPolls()
		checklist()
		s.exec(`DELETE FROM company_documents WHERE company_id = $1 AND name = $2`, api.values["company"], notesDocument)
		if trips := checklist(); trips > withNotes+comparing && s.Engine == PostgreSQL {
			t.Errorf("without notes the checklist took %d round trips, want at most %d", trips, withNotes+comparing)
		}
		if trips := checklist(); trips > withNotes && s.Engine == PostgreSQL {
			t.Errorf("with notes the checklist took %d round trips, want at most %d", trips, withNotes)
		}
	})
}

// tripsAPI is the public API on a real database, without a node's background work and its caches of callers.
type tripsAPI struct {
	*testStore
	handler http.Handler
	trips   *atomic.Int64
	today   attendance.Date
	values  map[string]string

	counted    *DB
	statements *atomic.Int64
}

var tripsCallers = map[string]auth.Identity{
	"owner":    auth.Identity{Subject: "mia", Role: auth.Manager}.WithRoles(auth.Owner, auth.Manager, auth.Payroll),
	"lead":     {Subject: "lea", Role: auth.Manager, Team: "Floor"}, // costs more than a manager of everyone
	"anna":     {Subject: "anna", Role: auth.Employee, Employee: "anna"},
	"operator": {Subject: "ops", Role: auth.Operator},
	"door":     {Subject: "door", Role: auth.Kiosk},
}

func (a *tripsAPI) Verify(_ context.Context, token string) (auth.Identity, error) {
	if token == a.values["token"] {
		token = "door"
	}
	if token == a.values["phone"] {
		token = "owner"
	}
	caller := tripsCallers[token]
	caller.Company = a.values["company"]
	return caller, nil
}

func (*tripsAPI) CompanyHint(string) string { return "" }

// countingURL leads to the database through a proxy that counts into a.trips and a.statements.
func (a *tripsAPI) countingURL() string {
	counter, err := sqlrelay.StartCounter(a.ctx, a.cfg.URL)
	a.check(err)
	a.tb.Cleanup(counter.Close)
	a.trips = &counter.Trips
	a.statements = &counter.Statements
	return counter.URL
}

func (a *tripsAPI) check(err error) {
	if a.tb.Helper(); err != nil {
		a.tb.Fatal(err)
	}
}

// NewAPI makes the public API. Package api imports this one, so only an external test file can import it: api_test.go sets the
// variable.
var NewAPI func(APIParts) (handler http.Handler, stop func(), err error)

// APIParts are the dependencies of the API that are real in these tests.
type APIParts struct {
	DB     *DB
	Reads  dispatch.Reads
	Feed   *feed.Feed
	SignIn *signin.Service
	Settle func(context.Context, fold.Settlement, time.Duration) fold.Settled
	Auth   *tripsAPI
}

func newTripsAPI(s *testStore) *tripsAPI {
	company, now := s.company("us-east"), time.Now()
	recent, old := s.item(company, "us-east", "anna"), s.item(company, "us-east", "anna")
	recent.Sender.Subject = "anna"
	a := &tripsAPI{testStore: s, today: dateOf(now), values: map[string]string{
		"company": company, "punch": recent.ID.String(), "id": punch.NewID().String(), "other": punch.NewID().String(),
		"token": enrol.NewToken(), "phone": enrol.NewToken(), "calendar": strings.Repeat("c", 64),
	}}
	old.ID = punch.IDAt((a.today - 15).Time().Add(8 * time.Hour))
	old.At = old.ID.Time()
	for _, o := range s.Writer("us-east").Write(s.ctx, []punch.Item{recent, old}) {
		a.check(o.Err)
	}
	_, err := s.SaveContacts(s.ctx, "us-east", []board.Contact{{Company: company, Source: "door", LastContact: now}})
	a.check(err)

	deps := testDeps()
	db := s.mustOpenWith(testConfig(a.countingURL()), deps)
	db.upgrade.Store(s.upgrade.Load()) // so that the newest routes are open
	directory, err := region.NewDirectory(region.DefaultDirectoryConfig(), region.DirectoryDeps{Source: s.DB})
	a.check(err)
	s.tb.Cleanup(directory.Close)
	reads := dispatch.Reads{Directory: directory, Store: db}
	changes, err := feed.New(feed.DefaultConfig(), feed.Deps{Store: db, AtHome: reads.AtHome, Log: deps.Log, Meter: deps.Meter})
	a.check(err)
	s.tb.Cleanup(changes.Close)
	ways, err := signin.New(signin.Party{Domain: "clock.example", Origins: []string{"https://clock.example"}},
		signin.Deps{Store: db, Mail: new(signin.Mail), Log: deps.Log})
	a.check(err)
	api, stop, err := NewAPI(APIParts{
		DB: db, Reads: reads, Feed: changes, SignIn: ways, Auth: a,
		Settle: func(_ context.Context, days fold.Settlement, _ time.Duration) fold.Settled {
			err := days.Run(s.ctx, Present{db}) // as in a node, without the request's memo
			if punch.CodeOf(err) == punch.Unavailable {
				return fold.Settled{} // the company is moving
			}
			a.check(err)
			return fold.Settled{Done: true}
		},
	})
	a.check(err)
	s.tb.Cleanup(stop)
	a.handler, a.counted = api, db
	return a
}

// routes returns the operations of the contract, which a test of package api holds equal to the routes.
func (a *tripsAPI) routes() (*http.ServeMux, map[string]bool) {
	contract, _ := a.serve(a.request("", "GET /openapi.yaml", ""))
	mux, all, path := http.NewServeMux(), make(map[string]bool), ""
	for _, m := range regexp.MustCompile(`(?m)^  (/\S+):$|^    (get|put|post|patch|delete):$`).FindAllStringSubmatch(contract, -1) {
		if m[1] != "" {
			path = m[1]
			continue
		}
		route := strings.ToUpper(m[2]) + " " + path
		mux.Handle(route, a.handler)
		all[route] = true
	}
	return mux, all
}

func (a *tripsAPI) request(caller, line, body string) *http.Request {
	fill := func(text string) string { return routes.Fill(text, a.today.Time(), a.value) }
	method, target, _ := strings.Cut(fill(line), " ")
	r := httptest.NewRequestWithContext(a.ctx, method, target, strings.NewReader(fill(body)))
	r.Header.Set("Authorization", "Bearer "+fill(caller))
	r.Header.Set("Content-Type", "application/json")
	return r
}

func (a *tripsAPI) value(name string) string {
	if name != "mail" {
		return a.values[name]
	}
	_, err := a.MailSecret(a.ctx, a.values["company"], "anna")
	a.check(err)
	people, err := a.Addressees(a.ctx, "us-east", a.values["company"], []string{"anna"})
	a.check(err)
	return people["anna"].LinkKey()
}

// serve answers a request, which must succeed.
func (a *tripsAPI) serve(r *http.Request) (body string, trips int) {
	w := httptest.NewRecorder()
	a.trips.Store(0)
	a.handler.ServeHTTP(w, r)
	var answer struct {
		Refused []any `json:"refused"`
	}
	_ = json.Unmarshal(w.Body.Bytes(), &answer) // not every body is JSON
	routes.Remember(w.Body.String(), a.values)
	if w.Code >= 300 || len(answer.Refused) > 0 {
		a.tb.Errorf("%s %s: %d %s", r.Method, r.URL, w.Code, w.Body)
	}
	return w.Body.String(), int(a.trips.Load())
}

// settle does the work of a node's queue and sweep, on connections that are not counted.
func (a *tripsAPI) settle() {
	days := fold.Settlement{Home: "us-east", Company: a.values["company"], From: a.today - 30, To: a.today}
	a.check(days.Run(a.ctx, Present{a.DB}))
	a.exec(`DELETE FROM pending WHERE company_id = $1`, days.Company)
	a.sealAll("us-east", days.Company)
}
