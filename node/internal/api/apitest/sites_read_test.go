package apitest

import (
	"fmt"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// spread gives a shop with ana, ben, cyd, dan and lea two sites. dan is about to move, and lea has neither team nor site.
func (s *Shop) spread(zoneOfVenice string) {
	s.T.Helper()
	s.given(`PUT /v1/company {"workplace":{"sites":[{"site":"soho","name":"Soho","kiosks":["front"]},
		{"site":"venice","name":"Venice","zone":"`+zoneOfVenice+`","kiosks":["beach"]}]}}`,
		`PUT /v1/employees/ana {"team":"bar","site":"soho"}`, `PUT /v1/employees/ben {"team":"kitchen","site":"venice"}`,
		`PUT /v1/employees/cyd {"team":"bar","site":"venice"}`, `PUT /v1/employees/dan {"team":"office","site":"venice"}`,
		`PUT /v1/employees/dan {"site":"soho","from":"<5>"}`)
}

var (
	spreadPeople = []string{"ana", "ben", "cyd", "dan", "lea"}
	namedPerson  = regexp.MustCompile(`"employee":"(\w+)"`)
)

// wantListed compares the people whom a response names.
func (s *Shop) wantListed(token, address, want string) {
	s.T.Helper()
	got := s.send(token, "GET "+s.expand(address, ""), nil, nil)
	var ids []string
	for _, found := range namedPerson.FindAllStringSubmatch(string(got.body), -1) {
		ids = append(ids, found[1])
	}
	if listed := strings.Join(slices.Compact(slices.Sorted(slices.Values(ids))), " "); got.status != 200 || listed != want {
		s.T.Errorf("%s lists %q, want %q: %d %.200s", address, listed, want, got.status, got.body)
	}
}

func (s *Shop) visit(employee string, day int, site string) {
	s.T.Helper()
	s.given(fmt.Sprintf(`POST /v1/shifts?rebuild=1 {"changes":[{"employee":%q,"date":"<%d>","shift":{"start":"09:00","end":"12:00","site":%q}}]}`,
		employee, day, site))
}

func TestAManagerOfSeveralTeamsAndSites(t *testing.T) {
	t.Parallel()
	s := newShop(t, spreadPeople...)
	s.spread("")
	requests := make(map[string]string)
	for _, id := range spreadPeople[:4] {
		s.given("employees employee,name,flexitime_from,flexitime_balance " + id + ",N,<-1>,0:00")
		requests[id] = IDAt(time.Now())
		s.PostAs(s.TokenOf("employee", id), "/v1/corrections", object{
			"id": requests[id], "employee": id, "op": "add", "kind": "in", "at": s.At(8, 0).AddDate(0, 0, -3), "reason": "forgot",
		})
		s.PostAs(s.TokenOf("employee", id), "/v1/leave-requests", object{
			"id": requests[id], "employee": id, "kind": "leave", "from": s.NextMarch(2), "to": s.NextMarch(2),
		})
	}
	root := s.TokenOf("operator", "root")
	lea := s.SessionOf(s.Invitation(root, "lea"))
	Call[object](s, root, "PUT /v1/employees/lea/roles", object{"roles": []string{"manager"}, "teams": []string{"kitchen"}, "sites": []string{"soho"}}, 200)
	s.Holds(lea, "manager", "employee")
	s.wantView(shown("/v1/employees/lea/roles", "team", "teams", "sites"), "none [kitchen] [soho]")
	s.wantView(shown("/v1/history?employee=lea&kind=roles&fresh=1", "entries.0.changes.0.new.sites"), "[soho]")
	own := url.QueryEscape(Call[struct{ Team string }](s, lea, "GET /v1/session", nil, 200).Team)
	s.AwaitFollowers()

	for _, list := range []string{
		"days?fresh=1", "employees?fresh=1", "timesheets?from=<0>", "shifts?fresh=1", "totals?from=<0>", "flexitime?fresh=1",
		"roster/assignments?fresh=1", "corrections?waiting=1", "leave-requests?state=pending", "attendance-report?from=<0>&to=<0>",
	} {
		for filter, want := range map[string]string{"": "ana ben dan", "&team=" + own: "ana ben dan", "&team=bar": "ana", "&site=venice": "ben dan"} {
			s.wantListed(lea, "/v1/"+list+filter, want)
		}
		s.wantListed(root, "/v1/"+list+"&site=soho", "ana dan")
		s.wantListed(root, "/v1/"+list+"&site=venice&team=bar", "cyd")
	}
	s.wantListed(lea, "/v1/missing-clock-outs?site=soho", "")
	s.wantListed(lea, "/v1/payouts?from=<0>&to=<0>&site=soho", "")
	s.wantView(shown("/v1/timesheets?from=<0>&employee=dan", "employees.0.site"), "venice")
	if got := Call[struct{ Teams []string }](s, lea, "GET /v1/teams?fresh=1", nil, 200).Teams; fmt.Sprint(got) != "[bar kitchen office]" {
		t.Errorf("her teams are %v", got)
	}
	for id, mine := range map[string]bool{"ana": true, "ben": true, "dan": true, "cyd": false} {
		or403 := func(status int) int { return map[bool]int{true: status, false: 403}[mine] }
		Call[object](s, lea, "GET /v1/employees/"+id+"/days", nil, or403(200))
		Call[object](s, lea, "POST /v1/corrections/"+requests[id]+"/decision", object{"decision": "accepted"}, or403(201))
		Call[object](s, lea, "POST /v1/employees/"+id+"/leave-requests/"+requests[id]+"/decision", object{"state": "approved"}, or403(200))
		s.changeShifts(lea, or403(204), s.shiftChange(id, 2, "09:00", "12:00"))
	}

	s.visit("cyd", 1, "soho")
	s.wantListed(root, "/v1/days?fresh=1&date=<1>&site=soho", "ana cyd dan")
	s.wantListed(lea, "/v1/days?fresh=1&date=<1>&site=soho", "ana dan")
	s.given(`PUT /v1/employees/ana {"site":"venice","from":"<0>"}`)
	s.wantListed(lea, "/v1/employees?fresh=1", "ben dan")
	Call[object](s, lea, "GET /v1/employees/ana/days", nil, 403)
	s.changeShifts(lea, 403, s.shiftChange("ana", 3, "09:00", "12:00"))
}

func TestAnOlderClientCannotWidenAManagerUnawares(t *testing.T) {
	t.Parallel()
	s := newShop(t, "lea")
	const put = "PUT /v1/employees/lea/roles"
	root, unlimited := s.TokenOf("operator", "root"), object{"roles": []string{"manager", "payroll"}}
	Call[object](s, root, put, object{"roles": []string{"manager"}, "teams": []string{"bar", "kitchen"}}, 200)
	Call[object](s, root, put, unlimited, 409)
	if got := s.send(root, put, unlimited, http.Header{"If-Match": {"*"}}); got.status != 200 {
		t.Errorf("with If-Match the answer is %d %s", got.status, got.body)
	}
	s.Grant(root, "lea", "manager", "bar", 200)
	Call[object](s, root, put, unlimited, 200)
}

func TestASelectionCannotBeImitated(t *testing.T) {
	t.Parallel()
	s := newShop(t, spreadPeople...)
	s.spread("")
	const both = "\x1ftbar\x1fsvenice"
	root, barkeeper := s.TokenOf("operator", "root"), s.TeamManager("tina", "bar")
	Call[object](s, barkeeper, "GET /v1/employees?team="+url.QueryEscape(both), nil, 400)
	Call[object](s, barkeeper, "GET /v1/employees?site="+url.QueryEscape("soho"+both), nil, 400)
	s.wantListed(barkeeper, "/v1/employees?fresh=1&site=venice", "cyd")
	s.wantListed(s.TeamManager("tina", "soho"), "/v1/employees?fresh=1", "")
	Call[object](s, root, "PUT /v1/employees/ana", object{"team": both}, 400)
	Call[object](s, root, "POST /v1/codes", object{"role": "manager", "subject": "tina", "team": both}, 400)
	for _, limit := range []object{
		{"team": both}, {"teams": []string{both}}, {"teams": []string{""}}, {"teams": []string{}}, {"sites": []string{"sohoo"}},
		{"teams": strings.Split("abcdefghijklmnopqrstu", "")},
	} {
		limit["roles"] = []string{"manager"}
		Call[object](s, root, "PUT /v1/employees/lea/roles", limit, 400)
	}
}

func TestASleepingKioskHoldsBackOnlyItsSite(t *testing.T) {
	t.Parallel()
	s := newShop(t, spreadPeople...)
	s.spread("")
	held := http.Header{"Punchclock-Waiting": {"3; oldest=" + s.At(0, 0).AddDate(0, 0, -1).UTC().Format(time.RFC3339)}}
	s.send(s.TokenOf("kiosk", "beach"), "POST /v1/sources/beach/contact", nil, held)
	s.AwaitHeldPunches("beach", 3)
	s.given(`PUT /v1/employees/dan {"site":"venice","from":"<5>"}`)
	s.visit("ana", -1, "soho") // new shifts have their days derived again
	s.visit("ben", -1, "venice")
	s.wantView(shown("/v1/totals?fresh=1&from=<-1>&to=<-1>", "complete", "outstanding.0.source"), "false beach")
	for site, want := range map[string]string{"soho": "soho absent none true none", "venice": "venice not_known_yet [beach] false beach"} {
		s.wantView(shown("/v1/days?fresh=1&date=<-1>&site="+site,
			"employees.0.site", "employees.0.status", "employees.0.silent", "complete", "outstanding.0.source"), want)
	}
	for id, want := range map[string]string{"ana": "true", "ben": "false", "lea": "false"} {
		silent := shown("/v1/employees/"+id+"/days?fresh=1&from=<-1>&to=<-1>", "days.0.complete.silent.0")(s)
		if fmt.Sprint(silent == "none") != want {
			t.Errorf("%s's day waits for %s", id, silent)
		}
	}
}

func TestReadsAreInTheZoneOfTheSite(t *testing.T) {
	t.Parallel()
	const far = "Pacific/Honolulu"
	s, there := newShopAhead(t, shared.For(t), 1, spreadPeople), time.FixedZone("", farZones[far]*3600)
	end := func() time.Time {
		at, err := time.Parse(time.RFC3339, shown("/v1/pay-runs/checklist?date=<0>", "ends_at")(s))
		s.must(err)
		return at
	}
	alone := end()
	s.spread(far)
	if got := end().Sub(alone); got != 11*time.Hour {
		t.Errorf("with a site 11 hours to the west, the run ends %s later", got)
	}
	s.wantView(shown("/v1/employees/ben/days?fresh=1", "zone"), far)
	s.wantView(shown("/v1/employees/dan/days?fresh=1&from=<6>&to=<6>", "zone"), "Etc/GMT-1")
	s.wantView(shown("/v1/days?fresh=1&site=venice", "zone"), far)
	s.wantView(shown("/v1/history?employee=ben&fresh=1", "entries.0.zone"), far)
	if got := Call[struct{ People []struct{ Zone string } }](s, s.TokenOf("kiosk", "front"), "GET /v1/people?fresh=1", nil, 200); got.People[1].Zone != far {
		t.Errorf("a kiosk has the zones %v", got.People)
	}

	s.visit("ana", -3, "venice")
	for _, c := range []struct {
		employee string
		day      int
		utc      string
	}{{"ben", -3, "19:00"}, {"ana", -3, "19:00"}, {"ana", -4, "08:00"}} {
		got := Call[struct{ At time.Time }](s, s.Token, "POST /v1/corrections", object{
			"id": IDAt(time.Now()), "employee": c.employee, "op": "add", "kind": "in", "at": s.DateIn(c.day) + "T09:00", "reason": "forgot",
		}, 201).At
		if got.UTC().Format("15:04") != c.utc {
			t.Errorf("%+v: 09:00 is stored as %s", c, got)
		}
	}

	late := time.Date(s.Now.Year(), s.Now.Month(), s.Now.Day()-3, 23, 0, 0, 0, there)
	bens, anas := s.Punch(s.Token, "ben", "out", late), s.Punch(s.Token, "ana", "out", late)
	file := string(s.send(s.Token, s.expand("GET /v1/export/punches?dates=local&from=<-3>&to=<-3>", ""), nil, nil).body)
	if !strings.Contains(file, bens) || strings.Contains(file, anas) {
		t.Errorf("of two punches at %s the export must have only ben's:\n%s", late, file)
	}
}
