package apitest

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// newRestaurant has every option of the rota on. Its people work at the bar in soho, except for the cook kim and for vic,
// whose site venice is three hours behind.
func newRestaurant(t *testing.T, people ...string) *Shop {
	s := newShop(t, append(people, "kim", "vic")...)
	_, offset := s.Now.Zone()
	west := fmt.Sprintf("Etc/GMT%+d", min(3-offset/3600, 12))
	if offset/3600 < -9 { // no zone is three hours behind, but the clocks of one show the same on the next date
		west = fmt.Sprintf("Etc/GMT%+d", 3-offset/3600-24)
	}
	Call[object](s, s.Token, "PUT /v1/company", object{"workplace": object{
		"sites": []object{{"site": "soho", "name": "Soho"}, {"site": "venice", "name": "Venice", "zone": west}},
		"jobs":  []object{{"job": "bar", "name": "Bar"}, {"job": "cook", "name": "Cook"}},
	}}, 200)
	post := func(id, site, job string) {
		Call[object](s, s.Token, "PUT /v1/employees/"+id, object{"team": site, "site": site, "jobs": []string{job}}, 204)
	}
	for _, id := range people {
		post(id, "soho", "bar")
	}
	post("kim", "soho", "cook")
	post("vic", "venice", "bar")
	Call[object](s, s.Token, "PUT /v1/shifts/options", object{"drafts": true, "sharing": true, "limits": true}, 204)
	return s
}

func (s *Shop) ownRota(employee string) rota.Own {
	s.T.Helper()
	return Call[rota.Own](s, s.TokenOf("employee", employee), "GET /v1/me/rota", nil, 200)
}

func (s *Shop) offers(token string) []rota.ShownOffer {
	s.T.Helper()
	return Call[struct{ Offers []rota.ShownOffer }](s, token, "GET /v1/shift-offers", nil, 200).Offers
}

// wantConflict expects a 409 that names a field.
func (s *Shop) wantConflict(token, line string, body any, field string) {
	s.T.Helper()
	if got := Call[object](s, token, line, body, 409); got["field"] != field {
		s.T.Errorf("%s: got %v, want a conflict of %s", line, got, field)
	}
}

func TestDraftsCountOncePublished(t *testing.T) {
	longtest.Keep(t, "it is the main path of drafts of shifts")
	t.Parallel()
	s := newRestaurant(t, "anna")
	draft := func(changes ...object) {
		t.Helper()
		Call[object](s, s.Token, "POST /v1/shifts?draft=1", object{"changes": changes}, 204)
	}
	planned := func(day int) rota.Day {
		t.Helper()
		line := "GET /v1/shifts?fresh=1&drafts=1&limits=1&employee=anna&from=" + s.DateIn(day) + "&to=" + s.DateIn(day)
		return Call[struct{ Employees []rota.Row }](s, s.Token, line, nil, 200).Employees[0].Days[0]
	}
	week, anna := object{"employees": []string{"anna"}, "week": s.DateIn(2)}, s.TokenOf("employee", "anna")
	Call[object](s, s.Token, "PUT /v1/employees/anna/work-limits", object{"day_minutes": 360}, 204)
	Call[object](s, s.Token, "PUT /v1/employees/anna/work-limits", object{"day_minutes": 1441}, 400)
	draft(s.shiftChange("anna", 2, "12:00", "20:00"), s.shiftChange("anna", 4, "03:00", "04:00"), s.shiftChange("anna", 9, "03:00", "04:00"))
	draft(s.shiftChange("anna", 4, "01:00", "02:00"))
	if d := planned(2); !d.Draft || d.Published.Start != 60 || fmt.Sprint(d.Warnings, d.Exceeds) != "[{short_rest 18000}] [{day_hours 7200}]" || planned(4).Draft {
		t.Errorf("got %+v, want a draft with its warnings, and none where the published shift was restored", d)
	}
	s.wantShift("anna", 2, "01:00")
	for _, token := range []string{anna, s.TokenOf("payroll", "pat")} {
		Call[object](s, token, "GET /v1/shifts?drafts=1", nil, 403)
	}
	Call[object](s, s.TeamManager("vic", "venice"), "POST /v1/shifts/publish", week, 403)
	for range 2 {
		Call[object](s, s.Token, "POST /v1/shifts/publish", week, 204)
	}
	s.wantShift("anna", 2, "12:00* short_rest")
	if got := s.ownRota("anna").Changes; len(got) != 1 || got[0].Old.Start != 60 || got[0].New.Start != 720 || planned(2).Draft || !planned(9).Draft {
		t.Errorf("anna is told of %+v, want only the published week's change", got)
	}
	Call[object](s, s.Token, "POST /v1/shifts/publish?discard=1", object{"employees": []string{"anna"}, "week": s.DateIn(9)}, 204)
	if d := planned(9); d.Draft || d.Changed {
		t.Errorf("after discarding: got %+v, want the pattern", d)
	}

	Call[object](s, s.Token, "POST /v1/shifts?draft=1&rebuild=1", object{"changes": []object{s.shiftChange("anna", -1, "03:00", "09:00")}}, 204)
	past := object{"employees": []string{"anna"}, "week": s.DateIn(-1)}
	s.wantConflict(s.Token, "POST /v1/shifts/publish", past, "rebuild")
	Call[object](s, s.TokenOf("manager", "anna"), "POST /v1/shifts/publish?rebuild=1", past, 403) // her own pay
	for _, post := range []object{{"site": "nowhere"}, {"job": "none"}, {"next": object{"start": "18:00", "end": "19:00", "site": "venice"}}} {
		post["start"], post["end"] = "10:00", "12:00"
		s.changeShifts(s.Token, 400, object{"employee": "anna", "date": s.DateIn(3), "shift": post})
	}
	Call[object](s, s.Token, "PUT /v1/shifts/options", object{}, 204)
	s.wantConflict(s.Token, "POST /v1/shifts/copy?draft=1", week, "draft")
	s.wantConflict(anna, "PUT /v1/shift-offers/"+s.DateIn(3)+"/a", object{"start": "01:00"}, "sharing")
	if own := s.ownRota("anna"); len(own.Shifts[0].With) > 0 {
		t.Errorf("without sharing anna sees %v", own.Shifts[0].With)
	}
}

func TestOfThoseWhoClaimAtOnceOneGetsTheShift(t *testing.T) {
	t.Parallel()
	people := []string{"anna", "ben"}
	s := newRestaurant(t, people...)
	for round := range 5 {
		offer := fmt.Sprintf("/v1/shift-offers/%s/open-%d", s.DateIn(2+round), round)
		for range 2 {
			Call[object](s, s.Token, "PUT "+offer, object{"shift": object{"start": "10:00", "end": "14:00", "site": "soho", "job": "bar"}}, 204)
		}
		got, start := make([]response, len(people)), make(chan struct{})
		var claimants sync.WaitGroup
		for i, id := range people {
			token := s.TokenOf("employee", id)
			claimants.Go(func() { <-start; got[i] = s.send(token, "PUT "+offer+"/claim", nil, nil) })
		}
		close(start)
		claimants.Wait()
		won := 0
		if got[0].status != 204 {
			won = 1
		}
		if lost := got[1-won]; got[won].status != 204 || lost.status != 409 || !strings.Contains(string(lost.body), "claimed this shift first") {
			t.Fatalf("got %d and %d %s, want one claim and one refusal", got[won].status, lost.status, lost.body)
		}
		for range 2 {
			Call[object](s, s.TokenOf("employee", people[won]), "PUT "+offer+"/claim", nil, 204)
			Call[object](s, s.Token, "POST "+offer+"/decision", object{"employee": people[won], "state": "approved"}, 204)
		}
		if winner, loser := s.rotaDay(people[won], 2+round), s.rotaDay(people[1-won], 2+round); len(winner.Shifts) != 2 || len(loser.Shifts) != 1 {
			t.Errorf("the winner has %v and the other %v, want the open shift once", winner.Shifts, loser.Shifts)
		}
	}
}

func TestAnOfferedShiftMovesOrLapses(t *testing.T) {
	longtest.Keep(t, "it is the main path of open shifts")
	t.Parallel()
	s := newRestaurant(t, "anna", "ben", "carl", "dora")
	as := func(id string) string { return s.TokenOf("employee", id) }
	offer := "/v1/shift-offers/" + s.DateIn(3) + "/a"
	decision := func(id, state string) object { return object{"employee": id, "state": state} }
	s.changeShifts(s.Token, 204, s.shiftChange("anna", 3, "10:00", "18:00"), s.shiftChange("kim", 3, "12:00", "13:00"),
		s.shiftChange("vic", 3, "10:00", "18:00"), s.shiftChange("dora", 3, "17:00", "19:00"))
	s.Post("/v1/roster/absences", object{"employee": "dora", "date": s.DateIn(3), "kind": "sick", "part": "full"})
	for _, shift := range s.ownRota("anna").Shifts {
		if shift.Date.String() == s.DateIn(3) && (len(shift.With) != 1 || shift.With[0].Name != "KIM") {
			t.Errorf("anna works with %v, want only kim", shift.With)
		}
	}
	s.wantConflict(as("anna"), "PUT "+offer, object{"start": "11:00"}, "start")
	Call[object](s, as("anna"), "PUT "+offer, object{"shift": object{"start": "10:00", "end": "11:00"}}, 403)
	Call[object](s, as("anna"), "PUT "+offer+"_", object{"start": "10:00"}, 400)
	Call[object](s, as("anna"), "PUT /v1/shift-offers/"+s.DateIn(-1)+"/a", object{"start": "01:00"}, 400)
	Call[object](s, as("anna"), "PUT "+offer, object{"start": "10:00"}, 204)
	Call[object](s, as("ben"), "DELETE "+offer, nil, 403)
	for _, id := range []string{"anna", "kim", "vic", "dora"} {
		if s.wantConflict(as(id), "PUT "+offer+"/claim", nil, "employee"); len(s.ownRota(id).Offers) > 0 {
			t.Errorf("%s is shown a shift that does not fit", id)
		}
	}
	Call[object](s, as("carl"), "PUT "+offer+"/claim", nil, 204)
	Call[object](s, s.Token, "POST "+offer+"/decision", decision("carl", "declined"), 204)
	s.wantConflict(as("carl"), "PUT "+offer+"/claim", nil, "state")

	Call[object](s, s.Token, "PUT /v1/employees/ben/work-limits", object{"latest_end": "17:00"}, 204)
	Call[object](s, as("ben"), "PUT "+offer+"/claim", nil, 204)
	venice := s.TeamManager("vic", "venice")
	if got := s.offers(s.Token); len(got) != 1 || fmt.Sprint(got[0].Claim.Warnings) != "[{short_rest 25200} {late_end 3600}]" || len(s.offers(venice)) > 0 {
		t.Fatalf("got %+v, want ben's claim with its warnings, and only for his manager", got)
	}
	Call[object](s, venice, "POST "+offer+"/decision", decision("ben", "approved"), 403)
	s.changeShifts(s.Token, 204, s.shiftChange("anna", 3, "10:00", "19:00"))
	s.wantConflict(s.Token, "POST "+offer+"/decision", decision("ben", "approved"), "offer")
	if got := s.ownRota("ben").Offers; len(got) != 1 || got[0].Claim.State != rota.Lapsed || len(s.offers(s.Token)) > 0 {
		t.Errorf("ben sees %+v, want a lapsed claim that waits for nobody", got)
	}

	Call[object](s, as("anna"), "PUT "+offer+"2", object{"start": "10:00"}, 204)
	Call[object](s, as("ben"), "PUT "+offer+"2/claim", nil, 204)
	Call[object](s, s.Token, "POST /v1/shifts?draft=1", object{"changes": []object{s.shiftChange("anna", 3, "09:00", "19:00")}}, 204)
	s.wantConflict(s.Token, "POST "+offer+"2/decision", decision("ben", "approved"), "draft")
	Call[object](s, s.Token, "POST /v1/shifts/publish?discard=1", object{"employees": []string{"anna"}, "week": s.DateIn(3)}, 204)
	Call[object](s, s.Token, "POST "+offer+"2/decision", decision("ben", "approved"), 204)
	s.wantShift("anna", 3, "off*")
	if got := s.rotaDay("ben", 3).Planned.Next; got == nil || got.Start != 600 || got.Site != "soho" || len(s.ownRota("anna").Changes) != 1 {
		t.Errorf("ben's second shift is %+v, want anna's, who is told", got)
	}
	s.wantConflict(as("anna"), "DELETE "+offer+"2", nil, "offer")
	history := Call[object](s, s.Token, "GET /v1/history?fresh=1&employee=ben&kind=shift_claims", nil, 200)
	if !strings.Contains(fmt.Sprint(history), "approved") {
		t.Errorf("the history lacks the approval: %v", history)
	}
}

func TestAnOfferOnTheLastDateIsListedBeforeTheDayBoundary(t *testing.T) {
	t.Parallel()
	s := newRestaurant(t, "anna")
	operator := s.TokenOf("operator", "root")
	zone := Call[struct{ Zone string }](s, operator, "GET /v1/company", nil, 200).Zone
	s.PostAs(operator, "/v1/roster/settings?rebuild=1", object{"zone": zone, "day_boundary": "12:00"})
	Call[object](s, s.Token, "PUT /v1/shift-offers/"+s.DateIn(rota.OfferAhead)+"/far", object{"shift": object{"start": "14:00", "end": "18:00"}}, 204)
	if listed := s.offers(s.Token); len(listed) != 1 {
		t.Errorf("%d offers are listed, want the one that was accepted", len(listed))
	}
}
