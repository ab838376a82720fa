package api

import (
	"context"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/legacy"

	"golang.org/x/time/rate"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/lab/longtest"
	"github.com/punchclock/punchclock/node/punch"
)

// apiDocument is openapi.yaml, read once for all tests.
var apiDocument = sync.OnceValues(func() (*openapi3.T, error) { return openapi3.NewLoader().LoadFromData(openapi) })

var contract = sync.OnceValues(func() (routers.Router, error) {
	doc, err := apiDocument()
	if err != nil {
		return nil, err
	}
	return legacy.NewRouter(doc, openapi3.EnableExamplesValidation())
})

func mustDocument(tb testing.TB) *openapi3.T {
	tb.Helper()
	doc, err := apiDocument()
	if err != nil {
		tb.Fatal(err)
	}
	return doc
}

// holdToDocument fails the test when an answer differs from openapi.yaml, or when a request succeeds that openapi.yaml
// forbids.
func holdToDocument(tb testing.TB, r request, got response) {
	tb.Helper()
	router, err := contract()
	if err != nil {
		tb.Fatal(err)
	}
	req, err := http.NewRequestWithContext(tb.Context(), r.method, r.path, strings.NewReader(r.body))
	if err != nil {
		tb.Fatal(err)
	}
	req.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {r.authorization}}
	maps.Copy(req.Header, r.header)
	route, params, err := router.FindRoute(req)
	if err != nil {
		holdToProblem(tb, got)
		return
	}
	for name, value := range params { // this router leaves the escapes in
		if params[name], err = url.PathUnescape(value); err != nil {
			tb.Fatal(err)
		}
	}
	decodeTexts()
	input := &openapi3filter.RequestValidationInput{
		Request: req, PathParams: params, Route: route,
		Options: &openapi3filter.Options{AuthenticationFunc: openapi3filter.NoopAuthenticationFunc},
	}
	// A batch is answered 200 even when every item is invalid.
	if got.status < 300 && r.reader == nil && route.Operation.OperationID != "recordBatch" {
		if err := openapi3filter.ValidateRequest(tb.Context(), input); err != nil {
			tb.Errorf("%s %s was answered %d, but openapi.yaml forbids the request %.500s: %v", r.method, r.path, got.status, r.body, err)
		}
	}
	err = openapi3filter.ValidateResponse(tb.Context(), (&openapi3filter.ResponseValidationInput{
		RequestValidationInput: input, Status: got.status, Header: got.header,
		Options: &openapi3filter.Options{IncludeResponseStatus: true},
	}).SetBodyBytes(got.body))
	if err != nil {
		tb.Errorf("%s %s: the answer %d %.500s is not as openapi.yaml says: %v", r.method, r.path, got.status, got.body, err)
	}
}

// holdToProblem checks the answer to a path or method that is no operation of openapi.yaml.
func holdToProblem(tb testing.TB, got response) {
	tb.Helper()
	schema := mustDocument(tb).Components.Schemas["Problem"].Value
	if err := schema.VisitJSON(mustDecode[any](tb, got.body)); err != nil || got.header.Get("Content-Type") != "application/problem+json" {
		tb.Errorf("the answer %d %s %s is no problem as openapi.yaml says: %v", got.status, got.header, got.body, err)
	}
}

func TestDocumentIsValid(t *testing.T) {
	if err := mustDocument(t).Validate(t.Context(), openapi3.EnableExamplesValidation()); err != nil {
		t.Error(err)
	}
}

func TestDocumentHasEveryRouteAndNoOther(t *testing.T) {
	served := map[string]bool{}
	for _, rt := range newHarness(t).routes() {
		served[rt.method+" "+rt.path] = rt.anonymous
	}
	documented := map[string]bool{}
	doc := mustDocument(t)
	for path, item := range doc.Paths.Map() {
		for method, op := range item.Operations() {
			documented[method+" "+path] = op.Security != nil && len(*op.Security) == 0
		}
	}
	if !maps.Equal(served, documented) {
		t.Errorf("routes (and whether they are open) are %v, openapi.yaml has %v", served, documented)
	}
}

// TestDocumentKnowsEveryCode compares the codes in openapi.yaml with the codes that have a status.
func TestDocumentKnowsEveryCode(t *testing.T) {
	var documented, told []string
	for _, code := range mustDocument(t).Components.Schemas["Problem"].Value.Properties["code"].Value.Enum {
		documented = append(documented, code.(string))
	}
	for code := range refusals {
		told = append(told, string(code))
	}
	slices.Sort(documented)
	slices.Sort(told)
	if !slices.Equal(documented, told) {
		t.Errorf("the codes told are %v, openapi.yaml has %v", told, documented)
	}
}

// situation is a request, and a state of the service, that together lead to a status.
type situation struct {
	change func(*request) // applied when the situation is played: large bodies and tokens take time
	request
	// arrange brings the API or the company into the state.
	arrange func()
	fail    error // what the recorder, the reader, the feed and the company's home answer
	away    bool  // the node is not ready
	// twice sends the request once before.
	twice bool
}

// situations has, for each operation, one situation per documented status. It stores only what the given operation needs.
func situations(tb testing.TB, s *shop, h *harness, operation string) map[string]map[int]situation {
	tb.Helper()
	ready, writable := request{method: "GET", path: "/readyz"}, request{method: "GET", path: "/writez"}
	kiosk, manager := h.as(tb, auth.Kiosk, "gate"), h.as(tb, auth.Manager, "boss")
	plain := request{method: "POST", path: "/v1/punches", authorization: kiosk, body: `{"id":"` + idAt(0) + `","employee":"e-1","kind":"in"}`}
	replay := request{method: "POST", path: "/v1/punches", authorization: kiosk, body: `{"id":"` + idAt(0) + `","employee":"known","kind":"in"}`}
	if got := h.send(tb, replay).status; got != http.StatusCreated {
		tb.Fatalf("the punch that others refer to was answered %d", got)
	}
	batch := request{method: "POST", path: "/v1/punches/batch", authorization: kiosk, body: `{"punches":[` + plain.body + `]}`}
	list := request{method: "GET", path: "/v1/employees/known/punches", authorization: manager}
	find := request{method: "GET", path: locationIn(h), authorization: manager}
	regions := request{method: "GET", path: "/v1/regions", authorization: kiosk}

	with := func(r request, change func(*request)) situation { return situation{request: r, change: change} }
	anonymous := func(r *request) { r.authorization = "" }
	stranger := func(r *request) { r.authorization = h.as(tb, auth.Employee, "stranger") }
	payroll := func(r *request) { r.authorization = h.as(tb, auth.Payroll, "pay") }
	broken := func(r *request) { r.body = `{` }
	large := func(r *request) { r.body = strings.Repeat(" ", 1<<20) + r.body }
	xml := func(r *request) { r.header = http.Header{"Content-Type": {"application/xml"}} }
	refused := func(code punch.Code) error { return punch.Errorf(code, "said by a test") }
	torn := func(r *request) {
		r.reader = io.MultiReader(strings.NewReader("{"), iotest.ErrReader(errors.New("fell into the sea")))
	}

	// derived are the situations of a read of attendance. other is a role that may not read.
	derived := func(path string, role, other auth.Role) map[int]situation {
		separator := "?"
		if strings.Contains(path, "?") {
			separator = "&"
		}
		read := request{method: "GET", path: path, authorization: h.as(tb, role, "known")}
		return map[int]situation{
			200: {request: read}, 400: with(read, func(r *request) { r.path += separator + "fresh=2" }), 401: with(read, anonymous),
			403: with(read, func(r *request) { r.authorization = h.as(tb, other, "other") }),
			304: with(read, func(r *request) { r.header = http.Header{"If-None-Match": {"*"}} }),
			404: {request: read, fail: refused(punch.UnknownCompany)}, 503: {request: read, fail: errors.New("connection refused by 10.0.0.7")},
		}
	}
	// changes are the situations of a change of attendance.
	changes := func(r request, created int, other auth.Role) map[int]situation {
		byStatus := map[int]situation{
			created: {request: r}, 400: with(r, broken), 401: with(r, anonymous),
			403: with(r, func(r *request) { r.authorization = h.as(tb, other, "other") }),
			404: {request: r, fail: refused(punch.NotFound)}, 409: {request: r, fail: refused(punch.Conflict)}, 413: with(r, large), 415: with(r, xml),
			503: {request: r, fail: errors.New("connection refused by 10.0.0.7")},
		}
		return byStatus
	}
	again := func(byStatus map[int]situation) map[int]situation {
		byStatus[200] = situation{request: byStatus[201].request, twice: true}
		return byStatus
	}
	asked := idAt(time.Minute)
	correction := request{method: "POST", path: "/v1/corrections", authorization: manager, body: correctionBody(idAt(0), `"employee":"known","op":"note","work_date":"2026-02-28"`)}
	decision := request{method: "POST", path: "/v1/corrections/" + asked + "/decision", authorization: manager, body: `{"decision":"accepted"}`}
	if operation == "decide" {
		h.send(tb, request{method: "POST", path: "/v1/corrections", authorization: h.as(tb, auth.Employee, "known"), body: correctionBody(asked, `"employee":"known","op":"note","work_date":"2026-02-28"`)})
	}
	period := request{method: "PUT", path: "/v1/periods/2026-03", authorization: manager, body: `{"from":"2026-03-01","to":"2026-03-31"}`}
	nothing := func(byStatus map[int]situation, bad string) map[int]situation {
		byStatus[400] = with(byStatus[200].request, func(r *request) { r.path = bad })
		return byStatus
	}
	contact := request{method: "POST", path: "/v1/sources/gate-3/contact", authorization: kiosk, header: http.Header{punch.WaitingHeader: {"0"}}}

	feedChanges := derived("/v1/changes", auth.Payroll, auth.Manager)
	delete(feedChanges, 304)
	feedChanges[409] = situation{request: feedChanges[200].request, fail: refused(punch.Conflict)}

	h.eventsFor = 10 * time.Millisecond // a stream has no other end
	events := derived("/v1/days/events", auth.Manager, auth.Employee)
	delete(events, 304)
	delete(events, 404) // a company that is unknown has no changes

	// The remaining routes do not ask for the company's home, so their failures have other causes.
	unknownCompany := func(r request, role auth.Role) situation {
		return with(r, func(r *request) {
			h.company = "unknown"
			r.authorization = h.as(tb, role, "nobody")
		})
	}
	down := func(r request) situation {
		r.patience = 100 * time.Millisecond // the store would try again until the route's deadline
		return situation{request: r, arrange: func() {
			closed, err := openStore(tb.Context(), database.url)
			s.must(err)
			closed.Close()
			h.API.store = closed
		}}
	}
	conflict := func(r request) situation {
		return situation{request: r, arrange: func() { h.deps.Leavers = refusing{err: refused(punch.Conflict)} }}
	}

	hire := request{method: "POST", path: "/v1/roster/employees", authorization: manager, body: `{"employee":"dora","name":"Dora"}`}
	people := changes(hire, 200, auth.Payroll)
	people[404] = unknownCompany(hire, auth.Manager)
	people[409] = conflict(hire)
	people[412] = situation{
		method: "POST", path: "/v1/roster/settings?rebuild=1", authorization: manager, body: `{"zone":"UTC"}`, header: http.Header{"If-Match": {`"outdated"`}},
	}
	people[503] = down(hire)

	guess := request{method: "POST", path: "/v1/people/known/pin", authorization: kiosk, body: `{"pin":"4711"}`}
	pin := changes(guess, 200, auth.Payroll)
	delete(pin, 409)
	pin[404] = unknownCompany(guess, auth.Kiosk)
	pin[429] = situation{request: guess, arrange: func() {
		for range maxWrongPINs {
			h.wrongPINs.reserve([2]string{s.id, "known"}, h.deps.Clock)
		}
	}}
	pin[503] = down(guess)

	codeKeys := derived("/v1/me/code-keys", auth.Employee, auth.Manager)
	delete(codeKeys, 304)

	invite := request{method: "POST", path: "/v1/codes", authorization: manager, body: `{"role":"kiosk","subject":"gate-7"}`}
	codes := changes(invite, 201, auth.Payroll)
	codes[404] = unknownCompany(invite, auth.Manager)
	codes[409] = conflict(invite)
	codes[503] = down(invite)

	token := enrol.NewToken()
	redeem := func(code string) request {
		return request{method: "POST", path: "/v1/session", body: `{"code":"` + strings.ToLower(strings.ReplaceAll(code, "-", " ")) + `","token":"` + token + `"}`}
	}
	code := enrol.NewCode()
	if operation == "signIn" || operation == "signOut" {
		code = s.addCode("known")
	}
	signIn := changes(redeem(code), 200, auth.Payroll)
	for _, status := range []int{401, 409} {
		delete(signIn, status)
	}
	signIn[403] = with(redeem(code), func(r *request) {
		other := newShop(tb)
		other.hire("anna", "Anna", "")
		*r = redeem(other.addCode("anna"))
		other.exec(`UPDATE sessions SET maker = 'boss' WHERE company_id = $1`) // an operator's code would be accepted
		other.exec(`INSERT INTO company_documents (crdb_region, company_id, name, document) VALUES ('eu-west', $1, 'sign-in', '{"require_provider":true}')`)
	})
	signIn[404] = situation{request: redeem(enrol.NewCode())}
	signIn[429] = situation{request: redeem(code), arrange: func() { h.codes = rate.NewLimiter(0, 0) }}
	signIn[503] = down(redeem(code))
	if operation == "signOut" {
		h.send(tb, redeem(code))
	}
	signOut := request{method: "DELETE", path: "/v1/session", authorization: "Bearer " + token}
	revoke := request{method: "DELETE", path: "/v1/sessions/kiosk/gate-7", authorization: manager}

	return map[string]map[int]situation{
		"readCodeKeys":    codeKeys,
		"listPeople":      derived("/v1/people", auth.Kiosk, auth.Manager),
		"checkPIN":        pin,
		"readChanges":     feedChanges,
		"readRoster":      derived("/v1/roster/employees", auth.Payroll, auth.Kiosk),
		"changeRoster":    people,
		"export":          derived("/v1/export/days?from=2026-03-01&to=2026-03-01", auth.Payroll, auth.Employee),
		"watchBoard":      events,
		"readBoard":       derived("/v1/days", auth.Manager, auth.Employee),
		"readDays":        derived("/v1/employees/known/days", auth.Employee, auth.Employee),
		"readTotals":      derived("/v1/totals", auth.Payroll, auth.Kiosk),
		"readFlexitime":   derived("/v1/flexitime", auth.Employee, auth.Kiosk),
		"readMe":          derived("/v1/me", auth.Employee, auth.Manager),
		"readSources":     derived("/v1/sources", auth.Manager, auth.Employee),
		"correct":         again(changes(correction, 201, auth.Payroll)),
		"decide":          again(changes(decision, 201, auth.Employee)),
		"setPeriod":       changes(period, 200, auth.Employee),
		"listCorrections": nothing(derived("/v1/corrections", auth.Employee, auth.Kiosk), "/v1/corrections?waiting=2"),
		"readHistory":     nothing(derived("/v1/employees/known/days/2026-02-28/history", auth.Employee, auth.Employee), "/v1/employees/known/days/today/history"),
		"listPeriods":     derived("/v1/periods", auth.Payroll, auth.Employee),
		"reportContact": {
			204: {request: contact}, 401: with(contact, anonymous), 403: with(contact, payroll),
			400: with(contact, func(r *request) { r.header = http.Header{punch.WaitingHeader: {"0; source=other"}} }),
			503: {request: contact, arrange: func() { h.deps.Gate = &fullGate{wait: time.Second} }},
		},
		"recordPunch": {
			200: {request: replay}, 201: {request: plain},
			400: with(plain, broken), 401: with(plain, anonymous), 403: with(plain, stranger),
			404: {request: plain, fail: refused(punch.UnknownCompany)}, 409: {request: plain, fail: refused(punch.Conflict)},
			413: with(plain, large), 415: with(plain, xml),
			422: {request: plain, fail: refused(punch.ClockAhead)}, 429: {request: plain, fail: refused(punch.RateLimited)},
			503: {request: plain, fail: errors.New("connection refused by 10.0.0.7")},
		},
		"recordBatch": {
			200: {request: batch}, 400: with(batch, broken), 401: with(batch, anonymous), 403: with(batch, payroll),
			413: with(batch, large), 415: with(batch, xml), 503: with(batch, torn),
		},
		"listPunches": {
			200: {request: list}, 400: with(list, func(r *request) { r.path += "?from=yesterday" }),
			401: with(list, anonymous), 403: with(list, stranger),
			404: {request: list, fail: refused(punch.UnknownCompany)}, 503: {request: list, fail: refused(punch.Unavailable)},
		},
		"findPunch": {
			200: {request: find}, 400: with(find, func(r *request) { r.path += "x" }),
			401: with(find, anonymous), 403: with(find, stranger),
			404: with(find, func(r *request) { r.path = "/v1/employees/e-9/punches/" + idAt(0) }), 503: {request: find, fail: context.DeadlineExceeded},
		},
		"signIn":   signIn,
		"signOut":  {204: {request: signOut}, 401: with(signOut, anonymous), 503: down(signOut)},
		"makeCode": codes,
		"endSessions": {
			200: {request: revoke}, 401: with(revoke, anonymous), 403: with(revoke, payroll),
			400: with(revoke, func(r *request) { r.path = "/v1/sessions/chef/anna" }),
			503: down(revoke),
		},
		"listRegions":    {200: {request: regions}, 401: with(regions, anonymous)},
		"getReadiness":   {200: {request: ready}, 503: {request: ready, away: true}},
		"getWritability": {200: {request: writable}, 503: {request: writable, fail: errors.New("connection refused by 10.0.0.7")}},
		"getDocument":    {200: {request: request{method: "GET", path: "/openapi.yaml"}}},
	}
}

// refusing refuses every caller with an error.
type refusing struct {
	idle
	err error
}

func (r refusing) Check(context.Context, auth.Identity, time.Time) error { return r.err }

func locationIn(h *harness) string {
	for _, r := range h.store.receipts {
		return locationOf(&r)
	}
	return ""
}

// node/internal/api/apitest holds the responses of the operations without situations to the document.
func TestEveryDocumentedStatusIsAnsweredAsDocumented(t *testing.T) {
	longtest.Keep(t, "it holds every status of the main routes to the document")
	company := newStaffedShop(t)
	company.hireWithPIN("known")
	all := situations(t, company, company.serve(t), "")

	var documented, exercised []string
	for _, item := range mustDocument(t).Paths.Map() {
		for _, op := range item.Operations() {
			if all[op.OperationID] == nil {
				continue
			}
			for status := range op.Responses.Map() {
				documented = append(documented, op.OperationID+" "+status)
			}
		}
	}
	for operation, byStatus := range all {
		for status := range byStatus {
			exercised = append(exercised, operation+" "+strconv.Itoa(status))
			t.Run(operation+" "+strconv.Itoa(status), func(t *testing.T) {
				company.tb = t
				company.fail = nil
				h := company.serve(t)
				s := situations(t, company, h, operation)[operation][status]
				if s.change != nil {
					s.change(&s.request)
				}
				if s.arrange != nil {
					s.arrange()
				}
				h.store.fail = func(context.Context, string) error { return s.fail }
				company.fail = func() error { return s.fail }
				h.probe.write = func(context.Context) error { return s.fail }
				h.away.Store(s.away)
				if s.twice {
					h.send(t, s.request)
				}
				got := h.send(t, s.request)
				if got.status != status {
					t.Errorf("%s %s was answered %d %s, want %d", s.method, s.path, got.status, got.body, status)
				}
				if strings.Contains(string(got.body), "10.0.0.7") || strings.Contains(string(got.body), "pool") {
					t.Errorf("the answer tells internals: %s", got.body)
				}
			})
		}
	}
	slices.Sort(documented)
	slices.Sort(exercised)
	if !slices.Equal(documented, exercised) {
		t.Errorf("exercised are %v, openapi.yaml has %v", exercised, documented)
	}
}
