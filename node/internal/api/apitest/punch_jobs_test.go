package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// punchWith records a punch of ana at an hour of yesterday, and returns its id.
func (s *Shop) punchWith(token string, hour int, more object, want int) string {
	s.T.Helper()
	id := IDAt(s.At(hour, 0).AddDate(0, 0, -1))
	more["id"], more["employee"] = id, "ana"
	Call[any](s, token, "POST /v1/punches", more, want)
	return id
}

const anasDay = "/v1/employees/ana/days/<-1>/explanation"

func TestAPlaceFollowsItsPunchOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	s.OpenSites("ana/soho/serving,bar")
	ana, far := s.TokenOf("employee", "ana"), object{"verdict": "far", "distance_meters": 3000}
	in := s.punchWith(ana, 8, object{"kind": "in", "job": "bar"}, 201)
	out := s.punchWith(ana, 12, object{"kind": "out", "place": object{"verdict": "denied"}}, 201)
	managers := s.punchWith(s.Token, 14, object{"kind": "in"}, 201)
	s.wantView(shown(anasDay, "punches.0.place.verdict"), "missing")

	put := func(token, id string, place object, want int) any {
		t.Helper()
		return Call[object](s, token, "PUT /v1/me/punches/"+id+"/place", place, want)["verdict"]
	}
	put(s.TokenOf("employee", "ben"), in, far, 404)
	put(ana, managers, far, 403)
	put(ana, in, object{"verdict": "home"}, 400)
	put(ana, in, object{"verdict": "far", "distance_meters": -1}, 400)
	put(ana, in, far, 201)
	for id, first := range map[string]string{in: "far", out: "denied"} {
		if got := put(ana, id, object{"verdict": "near"}, 200); got != first {
			t.Errorf("a second place of %s left %v, want %s", id, got, first)
		}
	}
	s.wantView(shown(anasDay, "punches.0.place.verdict", "punches.0.place.distance_meters", "punches.1.place.verdict"), "far 3000 denied")
	file := string(s.send(s.Token, s.expand("GET /v1/export/punches?format=csv&from=<-2>&to=<0>", ""), nil, nil).body)
	for _, want := range []string{",job,place,distance_meters", ",ana,bar,far,3000", ",ana,,denied,"} {
		if !strings.Contains(file, want) {
			t.Errorf("want %q in the export:\n%s", want, file)
		}
	}
}

func TestJobsAreStoredSwitchedAndCorrected(t *testing.T) {
	longtest.Keep(t, "it is the main path of jobs")
	t.Parallel()
	s := newShop(t, "ana")
	s.OpenSites("ana/soho/serving,bar")
	door := s.TokenOf("kiosk", "door")
	for _, bad := range []object{{"job": "a b"}, {"place": object{}}, {"place": "far"}, {"place": object{"verdict": "far", "distance_meters": 1e8}}} {
		bad["kind"] = "in"
		s.punchWith(door, 8, bad, 400)
	}
	in := s.punchWith(door, 16, object{"kind": "in", "job": "juggling", "note": "PIN not checked: no answer"}, 201)
	Call[any](s, door, "POST /v1/punches", object{"id": in, "employee": "ana", "kind": "in", "job": "bar"}, 200)
	switched := s.punchWith(door, 18, object{"kind": "in", "job": "bar"}, 201)
	s.punchWith(door, 19, object{"kind": "out", "job": nil, "place": nil}, 201)
	s.wantView(shown(anasDay, "punches.0.job", "pin_not_checked", "workplace.jobs.0"), "juggling ["+in+"] map[job:serving name:Serving]")
	if marks := shown(anasDay, "day.marks")(s); !strings.Contains(marks, "unknown_job") {
		t.Errorf("the day has the marks %s, want unknown_job", marks)
	}
	if got := Call[object](s, door, "GET /v1/people/ana/punches/"+switched, nil, 200); got["switched"] != true {
		t.Errorf("the kiosk hears %v of a switch", got)
	}
	fix := object{"id": IDAt(s.Now), "employee": "ana", "op": "rekind", "target": in, "kind": "in", "work_date": s.DateIn(-1), "reason": "typo"}
	for _, step := range []struct {
		job  string
		want int
	}{{"a b", 400}, {"host", 201}, {"host", 200}, {"bar", 409}} {
		fix["job"] = step.job
		Call[any](s, s.Token, "POST /v1/corrections", fix, step.want)
	}
	s.wantView(shown(anasDay, "day.shares.0.job", "day.shares.0.seconds", "day.shares.1.job", "day.shares.1.seconds"), "bar 3600 host 7200")
}

func TestAVisitAndAKioskKnowSitesAndJobs(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	visit := func(have any) object {
		return Call[object](s, s.TokenOf("employee", "ana"), fmt.Sprint("GET /v1/me/visit?have=plan:", have), nil, 200)
	}
	if w := visit("none")["workplace"]; w != nil {
		t.Errorf("a company without sites has the workplace %v", w)
	}
	s.OpenSites("ana/soho/serving,bar", "ben/soho/bar")
	first := visit("none")
	if got := fmt.Sprint(first["workplace"]); !strings.Contains(got, "radius_meters:100") || strings.Contains(got, "venice") || strings.Contains(got, "S1") {
		t.Errorf("want the area of her site, and neither other sites nor pay codes: %s", got)
	}
	version := first["versions"].(object)["plan"]
	if again := visit(version); again["workplace"] != nil {
		t.Errorf("the workplace is sent again: %v", again)
	}
	s.Post("/v1/roster/employees?rebuild=1", object{"employee": "ana", "name": "Ana", "postings": s.DateIn(-30) + "/venice/serving,bar"})
	if moved := visit(version); moved["zone"] != "Pacific/Honolulu" || !strings.Contains(fmt.Sprint(moved["workplace"]), "clock_in:kiosk") {
		t.Errorf("after her move the visit is %v", moved)
	}
	s.Token = s.TokenOf("kiosk", "door")
	s.wantView(shown("/v1/people?fresh=1", "site_zone", "people.0.zone", "people.0.jobs", "jobs.bar"), "Pacific/Honolulu Pacific/Honolulu [serving bar] Bar")
}
