package api

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/punch"
)

func TestEmployeesCannotReportForSources(t *testing.T) {
	h := newHarness(t)
	anna := h.as(t, auth.Employee, "anna")
	one := func() string { return `{"id":"` + idAt(0) + `","employee":"anna","kind":"in","source":"canary"}` }
	for _, header := range []http.Header{nil, {punch.WaitingHeader: {"0; source=gate"}}} {
		for want, r := range map[int]request{
			403: {path: "/v1/sources/gate/contact"},
			201: {path: "/v1/punches", body: one()},
			200: {path: "/v1/punches/batch", body: `{"punches":[` + one() + `]}`},
		} {
			r.method, r.authorization, r.header = "POST", anna, header
			if got, told := h.send(t, r), h.contacts.take(); got.status != want || told != nil {
				t.Errorf("%s with %v: %d, told %q; want %d and no contact", r.path, header, got.status, told, want)
			}
		}
	}
	canary, err := h.key.Sign(auth.Claims{
		Company: "canary-eu-west", Subject: "anna", Role: auth.Employee, Issuer: testIssuer, Audience: testAudience, TTL: time.Hour,
	}, now)
	if err != nil {
		t.Fatal(err)
	}
	h.send(t, request{method: "POST", path: "/v1/punches", body: one(), authorization: "Bearer " + canary})
	if told := h.contacts.take(); len(told) != 1 {
		t.Errorf("the canary's punch told %q, want its contact", told)
	}
}

func TestBadBytesInAnyURLAreInvalid(t *testing.T) {
	h := newHarness(t)
	wildcard := regexp.MustCompile(`\{\w+\}`)
	for _, rt := range h.routes() {
		for _, bad := range []string{"%ff", "%00"} {
			urls := []string{wildcard.ReplaceAllString(rt.path, "x") + "?team=" + bad}
			if wildcard.MatchString(rt.path) {
				urls = append(urls, wildcard.ReplaceAllString(rt.path, bad))
			}
			for _, url := range urls {
				r := httptest.NewRequest(rt.method, url, nil)
				r.Header.Set("Authorization", h.as(t, auth.Operator, "root"))
				if got := h.do(t, r, true); got.status != 400 {
					t.Errorf("%s %s was answered %d, want 400", rt.method, url, got.status)
				}
			}
		}
	}
}

func TestCorrectionTimesOutOfRangeAreInvalid(t *testing.T) {
	h := newStaffedShop(t).serve(t)
	const shift = `"op":"shift","source":"gate","by_seconds":60,`
	for fields, want := range map[string]string{
		`"op":"add","kind":"in","at":"9999-12-31T23:59:59-23:00"`:      "at",
		`"op":"add","kind":"in","at":"0001-01-02T00:00"`:               "at",
		shift + `"from":"1900-01-01T00:00","until":"2026-01-01T00:00"`: "from",
		shift + `"from":"2026-01-01T00:00","until":"9999-01-01T00:00"`: "until",
		shift + `"from":"1970-01-01T00:00","until":"1970-01-02T00:00"`: "", // a terminal that lost its clock
	} {
		body := correctionBody(idAt(0), `"employee":"anna","work_date":"2026-02-28",`+fields)
		got := h.send(t, request{method: "POST", path: "/v1/corrections", body: body, authorization: h.as(t, auth.Manager, "boss")})
		if (got.status == 201) != (want == "") || (want != "" && got.problem(t).Field != want) {
			t.Errorf("%s was answered %d %s, want the wrong field %q", fields, got.status, got.body, want)
		}
	}
}

func TestConcurrentWrongPINsAreLimited(t *testing.T) {
	s := newShop(t)
	s.hireWithPIN("anna")
	h := s.serve(t)
	guess := request{method: "POST", path: "/v1/people/anna/pin", authorization: h.as(t, auth.Kiosk, "gate"), body: `{"pin":"4711"}`}
	for range maxWrongPINs + 1 {
		if got := h.send(t, guess); got.status != 200 {
			t.Fatalf("the right PIN was answered %d %s", got.status, got.body)
		}
	}
	guess.body = strings.Replace(guess.body, "4711", "1234", 1)
	for range maxWrongPINs - 1 {
		h.send(t, guess)
	}
	var checked atomic.Int64
	var all sync.WaitGroup
	for range 30 {
		all.Go(func() {
			if h.send(t, guess).status == 200 {
				checked.Add(1)
			}
		})
	}
	all.Wait()
	if n := checked.Load(); n != 1 {
		t.Errorf("%d of 30 simultaneous wrong PINs were checked, want the one guess that was left", n)
	}
}
