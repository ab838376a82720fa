package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

// wantWaiting expects the retryable refusal of a grant that waits, with its cause.
func (s *Shop) wantWaiting(token, line, cause string) {
	s.T.Helper()
	got := Call[object](s, token, line, nil, 503)
	if got["code"] != "awaits_review" || got["final"] != false || got["retry_after"] == nil || !strings.Contains(fmt.Sprint(got["detail"]), cause) {
		s.T.Errorf("%s: got %v, want a retryable awaits_review that says %q", line, got, cause)
	}
}

func TestARemovedOwnersKeysAndWebhooksWait(t *testing.T) {
	t.Parallel()
	s := newHookShop(t, shared.For(t))
	ana := hookShop{s.Shop, s.SessionOf(s.OwnerCode("ana"))}
	key := s.newKey(ana.owner, apikey.ManageWages, apikey.RecordPunches, apikey.ReadHours)
	hers, toHers := s.receiver()
	olgas, toOlgas := s.receiver()
	ana.addHook("hers", hers, 201)
	s.addHook("olgas", olgas, 201)
	Call[object](s.Shop, ana.owner, "POST /v1/webhooks", object{"webhook": "chat", "url": hers, "kinds": []string{"notice.leave_pending"}}, 201)
	wantForNotices := func(hooks int) {
		t.Helper()
		audience, err := s.Env.Store.Audience(t.Context(), home, s.Company, s.Now, s.Now)
		if err != nil || len(audience.Hooks) != hooks {
			t.Errorf("notices go to %d webhooks (%v), want %d", len(audience.Hooks), err, hooks)
		}
	}
	wantForNotices(1)
	Call[object](s.Shop, key, "GET /v1/wages", nil, 200)

	s.Grant(s.owner, "ana", "employee", "", 200)
	wantForNotices(0)
	for _, line := range []string{"GET /v1/wages", "GET /v1/changes", "GET /v1/company", "GET /v1/import-answers"} {
		s.wantWaiting(key, line, "no longer an owner")
	}
	s.Punch(key, "olga", "in", s.At(1, 0))
	Call[object](s.Shop, key, "GET /v1/regions", nil, 200)
	Call[object](s.Shop, key, "POST /v1/sources/door/contact", object{"waiting": 0}, 204)
	Call[object](s.Shop, s.owner, "POST /v1/webhooks/hers/test", object{}, 409)
	for _, daysAgo := range []int{9, 8} { // the second delivery shows that a whole round has passed
		s.addPeriod(daysAgo)
		s.awaitDelivery(toOlgas, fmt.Sprintf(`"p%d"`, daysAgo))
	}
	if len(toHers) > 0 {
		t.Errorf("the waiting webhook has sent %s", <-toHers)
	}

	s.PostAs(s.owner, "/v1/roster/employees?rebuild=1", object{"employee": "ana", "name": "ANA", "active_to": s.DateIn(-2)})
	s.Run("employee", "erase", s.Company, "ana", "--reason=request", "--confirm-owed", s.admin())
	s.wantWaiting(key, "GET /v1/wages", "no longer an owner")
	if !s.hook("hers").Orphaned {
		t.Error("the erasure of its maker has ended the webhook's wait")
	}

	Call[object](s.Shop, s.owner, "PUT /v1/api-keys/"+s.onlyKey(s.owner).ID+"/keeper", object{}, 204)
	Call[object](s.Shop, key, "GET /v1/wages", nil, 200)
	Call[object](s.Shop, s.owner, "PUT /v1/webhooks/hers", object{"url": hers, "kinds": []string{"period"}}, 204)
	s.awaitDelivery(toHers, `"p9"`)
	s.awaitDelivery(toHers, `"p8"`)

	s.PostAs(s.owner, "/v1/roster/employees", object{"employee": "ben", "name": "BEN"})
	hookShop{s.Shop, s.TokenOf("operator", "ben")}.addHook("operators", olgas, 201)
	if got := s.hook("operators"); got.Orphaned {
		t.Errorf("the webhook of an operator who shares an employee's id waits: %+v", got)
	}
}

func TestARemovedOwnersCodeForPayrollWaits(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "otto")
	olga, otto := s.SessionOf(s.OwnerCode("olga")), s.SessionOf(s.OwnerCode("otto"))
	office := s.SessionOf(Call[struct{ Code string }](s, otto, "POST /v1/codes", object{"role": "payroll", "subject": "office"}, 201).Code)
	laptop := s.SessionOf(deviceCode(s, office, 201))
	s.Grant(olga, "otto", "employee", "", 200)
	for _, token := range []string{office, laptop} {
		s.wantWaiting(token, "GET /v1/wages", "no longer an owner")
	}

	his := Call[credentialPage](s, olga, "GET /v1/credentials?sponsor=otto", nil, 200).Credentials
	if len(his) != 1 || !his[0].Orphaned {
		t.Fatalf("Otto has left %+v, want the office's first device", his)
	}
	Call[object](s, olga, "PUT /v1/api-keys/"+his[0].ID+"/keeper", object{}, 204)
	for _, token := range []string{office, laptop} {
		Call[object](s, token, "GET /v1/wages", nil, 200)
		s.wantFormVerdict(token, `POST /v1/wages {"changes":[{"employee":"otto","hourly":99}]}`, ownPay)
	}
}

func TestAnOwnersNewLinkEndsTheEarlierOne(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga")
	link := func() string { return strings.Fields(s.Run("enrol", "owner", s.Company, "olga", s.database()))[1] }
	lost, latest := link(), link()
	Call[object](s, "", "POST /v1/session", object{"code": lost, "token": enrol.NewToken()}, 404)
	s.SessionOf(latest)
}

func TestKeysAndLinksWaitAfterARestore(t *testing.T) {
	t.Parallel()
	env := testkit.Start(t, testkit.Config{Regions: []string{home}})
	type restored struct {
		*Shop
		by, key, link string
	}
	var shops [4]restored
	for i := range shops {
		s := NewShop(t, env, "olga", "otto")
		by := s.TokenOf("operator", "root")
		if i < 3 {
			by = s.SessionOf(s.OwnerCode("olga"))
			s.OwnerCode("otto")
		}
		shops[i] = restored{s, by, s.newKey(by, apikey.ReadHours, apikey.RecordPunches), s.inspectorsKey(by)}
	}
	byOwner, byOperator, byCommand, ownerless := shops[0], shops[1], shops[2], shops[3]
	waits := func(s restored) {
		t.Helper()
		s.wantWaiting(s.key, "GET /v1/totals", "restored")
		s.wantWaiting(s.link, "GET /v1/inspection?company="+s.Company, "restored")
	}
	works := func(s restored) {
		t.Helper()
		Call[object](s.Shop, s.key, "GET /v1/totals", nil, 200)
		s.inspect(s.link, 200)
	}

	byOwner.Run("company", "incomplete", byOwner.admin())
	waits(byOwner)
	waits(ownerless)
	byOwner.Punch(byOwner.key, "otto", "in", byOwner.At(1, 0))
	byOwner.inspect("wrong", 404)
	listed := Call[struct{ Credentials []object }](byOwner.Shop, byOwner.by, "GET /v1/credentials", nil, 200).Credentials
	if listed[0]["waits"] != "restored" || listed[1]["waits"] != "restored" {
		t.Errorf("the key and the link are listed as %v, want both to wait", listed[:2])
	}
	Call[object](byOwner.Shop, byOwner.newKey(byOwner.by, apikey.ReadHours), "GET /v1/totals", nil, 200)

	byOwner.Run("company", "complete", byOwner.admin())
	works(ownerless)
	for _, review := range []struct {
		restored
		do func()
	}{
		{byOwner, func() { byOwner.confirmReview(byOwner.by) }},
		{byOperator, func() { byOperator.confirmReview(byOperator.TokenOf("operator", "root")) }},
		{byCommand, func() { byCommand.Run("company", "release", byCommand.Company, byCommand.admin()) }},
	} {
		waits(review.restored)
		review.do()
		works(review.restored)
	}

	byOwner.Run("company", "incomplete", byOwner.admin())
	waits(byOwner)
}

func TestALinkOffersSealedFilesOnlyIfTheOwnerSaysSo(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	owner := s.SessionOf(s.OwnerCode("mia"))
	want := func(key string, periods, status int) {
		t.Helper()
		if got := Call[struct{ Periods []object }](s, key, "GET /v1/inspection?company="+s.Company, nil, 200).Periods; len(got) != periods {
			t.Errorf("the link offers %v, want %d periods", got, periods)
		}
		if got := s.send(key, "GET /v1/inspection/statements/week?company="+s.Company, nil, nil); got.status != status {
			t.Errorf("the sealed file gives %d %.200s, want %d", got.status, got.body, status)
		}
	}
	want(s.inspectorsKey(owner), 0, 403)
	want(s.inspectorsKey(owner, object{"sealed_files": true}), 1, 200)
}

// ownCorrection returns the state in which a correction of one's own day is stored.
func (s *Shop) ownCorrection(token, employee string) string {
	s.T.Helper()
	body := object{"id": IDAt(time.Now()), "employee": employee, "op": "add", "kind": "in", "at": s.At(-20, 0), "reason": "forgot"}
	return fmt.Sprint(Call[object](s, token, "POST /v1/corrections", body, 201)["decision"])
}

func TestSelfApprovalWaitsOnceSomeoneElseCouldApprove(t *testing.T) {
	t.Parallel()
	const route = " /v1/company/self-approval"
	s := newShop(t, "olga", "tom", "pat", "mia")
	olga := s.SessionOf(s.OwnerCode("olga"))
	s.Token = olga
	s.given(`PUT /v1/company {"self_approval":true}`, `PUT /v1/employees/tom {"team":"bar"}`)
	want := func(token, employee, state string) {
		t.Helper()
		if got := s.ownCorrection(token, employee); got != state {
			t.Errorf("the own correction of %s is %s, want %s", employee, got, state)
		}
	}
	wantStatus := func(status string) {
		t.Helper()
		got := Call[object](s, olga, "GET"+route, nil, 200)
		if text := fmt.Sprint(got["state"], " ", len(got["people"].([]any))); text != status {
			t.Errorf("self-approval is %v, want %s", got, status)
		}
	}
	rate := func(employee string) string {
		return `POST /v1/wages {"changes":[{"employee":"` + employee + `","hourly":99}]}`
	}
	want(olga, "olga", "accepted")
	s.wantFormVerdict(olga, rate("olga"), "ok")

	s.Grant(olga, "tom", "manager", "bar", 200)
	s.Grant(olga, "pat", "payroll", "", 200)
	tom, pat := s.SessionOf(s.Invitation(olga, "tom")), s.SessionOf(s.Invitation(olga, "pat"))
	want(tom, "tom", "requested")
	s.wantFormVerdict(pat, rate("pat"), ownPay)
	want(s.TokenOf("manager", "mia"), "mia", "requested")
	want(olga, "olga", "accepted") // neither of the two could approve her hours
	if got := fmt.Sprint(Call[object](s, tom, "GET /v1/corrections", nil, 200)); !strings.Contains(got, "may:[decline]") {
		t.Errorf("Tom's list is %s, want it not to offer the approval of his request", got)
	}
	wantStatus("asks 3")

	everyone := []string{"olga", "pat", "tom"}
	Call[object](s, tom, "PUT"+route, object{"people": everyone, "confirmed": true}, 403)
	Call[object](s, olga, "PUT"+route, object{"people": everyone}, 400)
	Call[object](s, olga, "PUT"+route, object{"people": everyone[:2], "confirmed": true}, 409)
	Call[object](s, olga, "PUT"+route, object{"people": everyone, "confirmed": false}, 204)
	wantStatus("declined 3")
	want(tom, "tom", "requested")
	Call[object](s, olga, "PUT"+route, object{"people": everyone, "confirmed": true}, 204)
	wantStatus("confirmed 3")
	want(tom, "tom", "accepted")
	s.wantFormVerdict(pat, rate("pat"), "ok")

	mia := s.promote("mia")
	wantStatus("asks 4")
	want(mia, "mia", "requested")
	want(olga, "olga", "requested")
	s.given(`PUT /v1/company {"self_approval":true}`) // a program that repeats the stored value decides nothing
	want(mia, "mia", "requested")
	s.given(`PUT /v1/company {"self_approval":false}`)
	wantStatus("off 4")
	s.given(`PUT /v1/company {"self_approval":true}`)
	want(mia, "mia", "accepted")
}

func TestGrantsAreLimitedBeforeTheVersionRises(t *testing.T) {
	t.Parallel()
	s := NewShop(t, StartUpgrading(t), "olga", "mia")
	s.Token = s.SessionOf(s.OwnerCode("olga"))
	mia := s.promote("mia")
	s.given(`PUT /v1/company {"self_approval":true}`)
	if got := s.ownCorrection(mia, "mia"); got != "requested" {
		t.Errorf("Mia's own correction is %s, want it to wait", got)
	}
	Call[object](s, s.inspectorsKey(s.Token), "GET /v1/inspection/statements/week?company="+s.Company, nil, 403)

	answer := object{"people": []string{"mia", "olga"}, "confirmed": true}
	link := object{"label": "Case 12", "from": s.DateIn(-9), "to": s.DateIn(-1), "days": 7, "sealed_files": true}
	Call[object](s, s.Token, "PUT /v1/company/self-approval", answer, 503)
	Call[object](s, s.Token, "POST /v1/inspections", link, 503)
	s.RaiseVersion()
	Call[object](s, s.Token, "PUT /v1/company/self-approval", answer, 204)
	Call[object](s, s.Token, "POST /v1/inspections", link, 201)
}

func TestALeaverGetsNoNewSession(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "ana")
	olga := s.SessionOf(s.OwnerCode("olga"))
	phone := s.SessionOf(s.Invitation(olga, "ana"))
	passkey := addPasskey(s, phone)
	unused := s.Invitation(olga, "ana")
	Call[object](s, olga, "PUT /v1/employees/ana?rebuild=1", object{"employment": []object{{"last_day": s.DateIn(-2)}}}, 204)

	for line, body := range map[string]object{
		"POST /v1/sign-in/preview": {"code": unused},
		"POST /v1/session":         {"code": unused, "token": enrol.NewToken()},
		"POST /v1/sign-in/passkey": passkey.assertion(s),
	} {
		if got := s.send("", line, body, nil); got.status != 403 || !strings.Contains(string(got.body), `"field":"active_to"`) {
			t.Errorf("%s: got %d %s, want 403 for active_to", line, got.status, got.body)
		}
	}
	s.Punch(phone, "ana", "out", s.At(2, 0).AddDate(0, 0, -2))

	for _, c := range Call[struct{ Credentials []object }](s, olga, "GET /v1/credentials?subject=ana", nil, 200).Credentials {
		if c["left"] != true {
			t.Errorf("the leaver's credential %v has no mark", c)
		}
	}
}

func TestTheBoardNeitherListsNorCountsALeaver(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cyd")
	s.Punch(s.TokenOf("kiosk", "door"), "ben", "in", s.At(1, 0))
	want := func(query, text string) {
		t.Helper()
		s.until("the board"+query+" shows "+text, func() bool {
			got := Call[struct {
				Total     int
				Employees []struct{ Name, Status string }
			}](s, s.Token, "GET /v1/days?fresh=1"+query, nil, 200)
			return strings.HasPrefix(fmt.Sprint(got), text)
		})
	}
	want("", "{3 [{ANA absent} {BEN ")
	for _, id := range []string{"ana", "ben"} {
		Call[object](s, s.Token, "PUT /v1/employees/"+id+"?rebuild=1", object{"employment": []object{{"last_day": s.DateIn(-5)}}}, 204)
	}
	want("&status=not_employed", "{3 [{ANA not_employed}]}")
	want("", "{2 [{BEN ") // he has punched, which a manager must see
}

func TestAnErasedIDStaysRefusedInAnotherDeployment(t *testing.T) {
	t.Parallel()
	old, next := testkit.Start(t, testkit.Config{Regions: []string{home}}), testkit.Start(t, testkit.Config{Regions: []string{home}})
	erased, other := NewShop(t, old), NewShop(t, old)
	erased.Run("company", "close", erased.Company, "--without-request", erased.admin())
	erased.sql(`UPDATE companies SET switched_at = switched_at - interval '31 days' WHERE company_id = $1`)
	erased.Run("company", "erase", erased.Company, erased.admin())

	target := "--database-url=" + next.DatabaseURL(home)
	migrate := []string{"migrate-from", "--home-region=" + home, "--from-url=" + old.DatabaseURL(home), target}
	other.Run(append(migrate, other.Company)...)
	other.wantCommand(1, []string{"company", "create", erased.Company, "--name=New", "--home-region=" + home, "--time-zone=UTC", target}, "was erased")
	other.wantCommand(0, migrate, "its id stays refused", "in the new deployment already")
}
