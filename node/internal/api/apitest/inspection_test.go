package apitest

import (
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestAnInspectorSeesTheChosenDatesAndSitesOnly(t *testing.T) {
	longtest.Keep(t, "it is the main path of inspectors' links")
	t.Parallel()
	s := workedWeek(t)
	s.OpenSites("ana/soho/bar", "ben/venice/bar")
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "ana", "op": "note", "work_date": s.DateIn(-5), "reason": "oncologist again"})
	s.sealWeek()
	owner := s.SessionOf(s.OwnerCode("mia"))
	grant := func(from int, sites ...string) object {
		return object{"label": "Case 12", "from": s.DateIn(from), "to": s.DateIn(-1), "sites": sites, "days": 7, "sealed_files": true}
	}
	Call[object](s, s.TokenOf("manager", "max"), "POST /v1/inspections", grant(-9), 403)
	Call[object](s, owner, "POST /v1/inspections", grant(-9, "paris"), 400)
	link := func(body object) (id, key string) {
		made := Call[struct{ ID, Path string }](s, owner, "POST /v1/inspections", body, 201)
		values, err := url.ParseQuery(strings.TrimPrefix(made.Path, "/inspect#"))
		s.must(err)
		return made.ID, values.Get("key")
	}
	id, key := link(grant(-9, "soho"))
	of, secret := "?company="+s.Company, regexp.MustCompile(`oncologist|sick|latitude|Venice|\bBEN\b|"ben`) // a hash may contain BEN
	if got := Call[struct{ Periods []object }](s, key, "GET /v1/inspection"+of, nil, 200); len(got.Periods) != 1 {
		t.Errorf("the link offers %v, want the week", got.Periods)
	}
	days := s.expand("GET /v1/inspection/days"+of+"&from=<-9>&to=<-1>", "")
	page := fmt.Sprint(Call[object](s, key, days, nil, 200))
	for _, want := range []string{"name:ANA", "from:<-5>T08:30:00", "was:map[at:<-5>T09:00:00", "author:MIA", "absence_seconds:3600"} {
		if !strings.Contains(page, s.expand(want, "")) || secret.MatchString(page) {
			t.Errorf("the page should have %q and no secret: %s", want, page)
		}
	}
	file, text := s.download(key, "/v1/inspection/statements/week"+of)
	if s.wantCommand(0, s.verify(file), `ANA \(ana\): worked 11:30, absence 1:00`, "2 records, marked as withheld", "Verified, apart from"); secret.Match(text) {
		t.Errorf("the file has %s", secret.Find(text))
	}

	s.wantCommand(0, s.check())

	Call[object](s, key, s.expand("GET /v1/inspection/days"+of+"&from=<-10>&to=<-1>", ""), nil, 400)
	Call[object](s, key, "GET /v1/days", nil, 401)
	Call[object](s, key, "GET /v1/inspection?company="+newShop(t, "zoe").Company, nil, 404)
	Call[object](s, key, "GET /v1/inspection?company=nobody", nil, 404)
	Call[object](s, owner, "GET /v1/inspection"+of, nil, 404)
	_, narrow := link(grant(-8))
	Call[object](s, narrow, "GET /v1/inspection/statements/week"+of, nil, 404)
	Call[object](s, owner, "DELETE /v1/inspections/"+id, nil, 204)
	Call[object](s, key, days, nil, 404)
	Call[object](s, narrow, "GET /v1/inspection"+of, nil, 200)
	s.sql(`UPDATE company_documents SET document = regexp_replace(document, '"expires_at":"\d+', '"expires_at":"2020') WHERE company_id = $1 AND name = 'inspections'`)
	Call[object](s, narrow, "GET /v1/inspection"+of, nil, 404)

	var log []string
	listed := Call[struct{ Links, Log []object }](s, owner, "GET /v1/inspections", nil, 200)
	for _, use := range listed.Log {
		log = append(log, fmt.Sprint(use["what"]))
	}
	if got, want := strings.Join(log, " "), "opened ended made file days opened made"; got != want || len(listed.Links) != 0 {
		t.Errorf("the log is %q, want %q; the links are %v", got, want, listed.Links)
	}
}

func TestAnInspectorIsNotShownARewrittenAuthor(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	grant := object{"label": "Case 12", "from": s.DateIn(-9), "to": s.DateIn(-1), "days": 7}
	made := Call[struct{ Path string }](s, s.SessionOf(s.OwnerCode("mia")), "POST /v1/inspections", grant, 201)
	values, err := url.ParseQuery(strings.TrimPrefix(made.Path, "/inspect#"))
	s.must(err)
	want := func(author string, differs bool) {
		t.Helper()
		page := fmt.Sprint(Call[object](s, values.Get("key"), s.expand("GET /v1/inspection/days?company="+s.Company+"&from=<-9>&to=<-1>", ""), nil, 200))
		if !strings.Contains(page, "author:"+author+" ") || strings.Contains(page, "differs_from_seal:true") != differs {
			t.Errorf("want the author %q, and differs_from_seal %t: %s", author, differs, page)
		}
	}
	want("MIA", false)
	s.sql(`UPDATE corrections SET author = 'ana' WHERE company_id = $1`)
	want("MIA", true)
	s.sql(`INSERT INTO corrections SELECT (jsonb_populate_record(c, jsonb_build_object('correction_id', gen_random_uuid(),
		'made_at', c.made_at - interval '1 hour'))).* FROM corrections AS c WHERE company_id = $1`)
	want("", true)
	s.sql(`DELETE FROM corrections WHERE company_id = $1 AND made_at < now() - interval '1 hour'`)
	s.sql(`UPDATE seals SET disclosures = '[]' WHERE company_id = $1`)
	want("", true)
	s.sql(`UPDATE seals SET body = NULL WHERE company_id = $1`)
	want("", true)
}
