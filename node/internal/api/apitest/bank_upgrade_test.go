package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// banksOnRequest is the import of settings under which an approval decides whether overtime is banked.
func (s *Shop) banksOnRequest() string {
	return strings.Replace(s.payRules(-70, twiceAfterTwoHours+`,"overtime_bank":{"months":3,"working_days":{"ratio":1,"on_request":true}}`),
		`"pay":`, `"outside_shift":{"overtime_requests":true},"pay":`, 1)
}

// payAsTheOldRelease stands in for a node of the previous release, which lets an approval pay hours that have been used.
func (s *Shop) payAsTheOldRelease(day int) {
	insertRows(s, `UPDATE corrections SET source = 'requested-overtime' WHERE company_id = $1 AND op = 'note' AND work_date = $2::text::date`, s.DateIn(day))
	insertRows(s, `INSERT INTO pending (crdb_region, company_id, employee_id, from_date, to_date, mark, added_at)
		VALUES ($2::text::crdb_internal_region, $1, 'ben', $3::text::date, $3::text::date, gen_random_uuid(), now())
		ON CONFLICT (crdb_region, company_id, employee_id) DO UPDATE SET mark = excluded.mark,
			from_date = least(pending.from_date, excluded.from_date), to_date = greatest(pending.to_date, excluded.to_date)`, home, s.DateIn(day))
}

func (s *Shop) raiseAndAwaitCorrection() {
	s.RaiseVersion()
	for deadline := time.Now().Add(time.Minute); len(s.upgradeNotices(s.TokenOf("operator", "olga"))) == 0 && time.Now().Before(deadline); {
		time.Sleep(50 * time.Millisecond)
	}
}

// rushOrder is the approval of Ben's six hours on a day. Its source says whether they are paid or banked.
func (s *Shop) rushOrder(day int, source string) object {
	from := s.At(8, 0).AddDate(0, 0, day)
	return object{"id": IDAt(time.Now()), "employee": "ben", "op": "note", "source": source, "reason": "A rush order", "from": from, "until": from.Add(6 * time.Hour)}
}

func TestNoHourIsPaidTwiceDuringAnUpgrade(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia")
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	rules := fmt.Sprintf(`POST /v1/roster/settings?rebuild=1&answer=left_out=remove {"effective_from":"<-70>","zone":%q,"calendar":"local","outside_shift":{"overtime_requests":true},`+
		`"pay":{%s,%s},"workplace":{"sites":[{"site":"pays","name":"Pays","pay":{%[2]s}}]}}`,
		zone, twiceAfterTwoHours, strings.ReplaceAll(banksHourForHour, `"ratio":1`, `"ratio":1,"on_request":true`))
	s.given(rules)
	s.enterWork("ben", -60, 6)
	s.Post("/v1/corrections", s.rushOrder(-60, "requested-time-off"))
	s.closeDays("work", -65, -41, true)
	s.closeDays("expiry", -40, -21, true)

	line, notBanking := s.request(s.payRules(-70, twiceAfterTwoHours+","+banksNothing))
	Call[object](s, s.Token, line, notBanking, 503)
	Call[object](s, s.Token, "POST /v1/roster/employees?rebuild=1", object{"employee": "ben", "name": "BEN", "postings": s.DateIn(-70) + "/pays/"}, 503)
	Call[object](s, s.Token, "POST /v1/roster/holidays?rebuild=1", object{"calendar": "local", "date": s.DateIn(-60), "name": "Forgotten"}, 503)
	Call[object](s, s.Token, "POST /v1/corrections", s.rushOrder(-60, "requested-overtime"), 503)
	s.Post("/v1/roster/holidays?rebuild=1", object{"calendar": "local", "date": s.DateIn(-59), "name": "Harmless"})

	s.payAsTheOldRelease(-60)
	Call[object](s, s.Token, fmt.Sprintf("GET /v1/payroll/export?format=csv&from=%s&to=%s", s.DateIn(-20), s.DateIn(-11)), nil, 503)
	Call[object](s, s.Token, "PUT /v1/periods/twice", object{"from": s.DateIn(-20), "to": s.DateIn(-11), "closed": true, "accept_incomplete": true}, 503)
	s.wantOvertime("ben", -10, 0, "")

	s.raiseAndAwaitCorrection()
	s.closeDays("twice", -20, -11, true)
	s.wantOvertime("ben", -20, -11, "")
	s.wantOvertime("ben", -40, -21, "2=4.00")
	s.wantBank("after the upgrade", 0)
}

func TestUsedHoursOfAnOpenRunAreNotPaidDuringAnUpgrade(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia")
	rules := s.banksOnRequest()
	s.given(rules)
	var clockOut string
	for _, day := range []int{-10, -20} {
		clockOut = s.enterWork("ben", day, 6)
		s.Post("/v1/corrections", s.rushOrder(day, "requested-time-off"))
	}
	s.given("absences employee,kind,from,to ben,banked_overtime,<-5>,<-4>") // an hour each

	dayOff := object{"changes": []object{{"employee": "ben", "date": s.DateIn(-20), "off": true}}}
	Call[object](s, s.Token, "POST /v1/shifts?rebuild=1", dayOff, 503)
	Call[object](s, s.Token, "POST /v1/corrections", s.rushOrder(-20, "requested-overtime"), 503)
	line, otherRatio := s.request(strings.Replace(rules, `"ratio":1`, `"ratio":2`, 1))
	Call[object](s, s.Token, line, otherRatio, 503)
	Call[object](s, s.Token, line+"&dry_run=1", otherRatio, 503)
	line, harmless := s.request(strings.Replace(rules, `"pay":`, `"week_start":"sunday","pay":`, 1))
	Call[object](s, s.Token, line+"&dry_run=1", harmless, 200)
	if versions := fmt.Sprint(Stored[object](s, "settings")); strings.Contains(versions, "week_start:sunday") {
		t.Errorf("a dry run has stored %s", versions)
	}
	s.wantBank("after the refusals", 6)

	// Hours that nobody has used may still be paid, and a correction may still remove work.
	s.Post("/v1/corrections", s.rushOrder(-10, "requested-overtime"))
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "ben", "op": "retime", "target": clockOut, "at": s.At(11, 0).AddDate(0, 0, -20), "reason": "Left early"})
	s.wantOvertime("ben", -25, 0, "2=4.00 regular_hours=4.00")
	s.wantBank("in the end", -1)
}

func TestTheRaiseKeepsTheRatioOfHoursThatWereUsed(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia", "olga")
	s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour))
	s.enterWork("ben", -10, 6)
	s.given("absences employee,kind,from,to ben,banked_overtime,<-5>,<-4>") // an hour each
	s.wantBank("at first", 2)

	// A node of the previous release doubles the ratio of all four hours.
	insertRows(s, `UPDATE settings SET document = replace(document, '"ratio":1', '"ratio":2'), changed_at = now() WHERE company_id = $1`)
	s.payAsTheOldRelease(-10)
	s.wantBank("before the raise", 6)
	s.raiseAndAwaitCorrection()
	s.wantBank("after the raise", 4)
}

func TestTheRaiseSettlesTheUsedHoursThatOpenDaysHaveLost(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia", "olga")
	owner := s.SessionOf(s.OwnerCode("olga"))
	Call[object](s, owner, "PUT /v1/company", object{"pay_period": object{"rhythm": "weekly", "anchor": s.DateIn(-5)}}, 200)
	s.given(s.banksOnRequest(), "employees employee,name,team mia,MIA,others")
	export := func(day int) string {
		return fmt.Sprintf("GET /v1/payroll/export?format=csv&from=%s&to=%[1]s", s.DateIn(day))
	}
	const longAgo, running, removed, rerated = -60, -10, -40, -50
	clockOuts := make(map[int]string)
	for _, day := range []int{longAgo, running, removed, rerated} {
		clockOuts[day] = s.enterWork("ben", day, 6)
		s.Post("/v1/corrections", s.rushOrder(day, "requested-time-off"))
	}
	s.given("absences employee,kind,from,to ben,banked_overtime,<-4>,<11>") // an hour each
	s.wantBank("at first", 11)

	// Before the upgrade, two days came to pay their hours. One of them may have been paid since, although its run was never closed.
	s.payAsTheOldRelease(longAgo)
	s.wantBank("after the first approval", 7)
	s.payAsTheOldRelease(running)
	s.wantBank("after the second approval", 3)
	insertRows(s, `UPDATE absences SET changed_at = changed_at - interval '10 days' WHERE company_id = $1`)
	insertRows(s, `UPDATE changes SET changed_at = changed_at - interval '9 days' WHERE company_id = $1`)
	// The upgrade began in the previous pay period.
	insertRows(s, `UPDATE goose_db_version SET tstamp = now() - interval '8 days' WHERE $1::text <> ''`)
	s.wantOvertime("ben", longAgo, longAgo, "2=4.00 regular_hours=2.00")
	Call[object](s, s.Token, export(running), nil, 503)

	s.payAsTheOldRelease(rerated)
	Call[object](s, s.Token, export(rerated), nil, 503)
	dates := fmt.Sprintf("?from=%s&to=%[1]s", s.DateIn(rerated))
	Call[object](s, s.Token, "GET /v1/payroll/totals"+dates, nil, 503)
	Call[object](s, owner, "GET /v1/costs"+dates, nil, 503)
	Call[object](s, owner, "GET /v1/costs"+dates+"&team=others", nil, 200)
	Call[object](s, s.Token, "PUT /v1/periods/twice", object{"from": s.DateIn(rerated), "to": s.DateIn(rerated), "closed": true, "accept_incomplete": true}, 503)

	leave := func(hour int) {
		at := s.At(hour, 0).AddDate(0, 0, removed)
		s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "ben", "op": "retime", "target": clockOuts[removed], "at": at, "reason": "Left then"})
	}
	leave(10)
	s.wantOvertime("ben", removed, removed, "regular_hours=2.00")
	s.closeDays("shortened", removed, removed, true)

	s.raiseAndAwaitCorrection()
	s.wantOvertime("ben", longAgo, longAgo, "2=4.00 regular_hours=2.00")
	s.wantOvertime("ben", running, running, "regular_hours=2.00")
	s.wantOvertime("ben", rerated, rerated, "regular_hours=2.00")
	s.wantBank("after the upgrade", 3)

	s.Post("/v1/corrections", s.rushOrder(removed, "requested-overtime"))
	leave(14)
	s.wantOvertime("ben", removed+1, removed+5, "")
	s.wantBank("after the removed hours were entered again", 7)
}

func TestTheRaiseDoesNotTakeLaterTimeOffFromPay(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia")
	s.given(s.banksOnRequest())
	s.enterWork("ben", -10, 6)
	s.Post("/v1/corrections", s.rushOrder(-10, "requested-time-off"))
	s.given("absences employee,kind,date ben,banked_overtime,<-5>")
	s.wantBank("at first", 3)
	s.payAsTheOldRelease(-10)
	s.wantBank("after the approval", -1)
	s.given("absences employee,kind,from,to ben,banked_overtime,<-4>,<-3>")
	s.given("absences employee,kind,date,remove ben,banked_overtime,<-5>,yes ben,banked_overtime,<-6>,") // the first hour is only moved

	s.raiseAndAwaitCorrection()
	s.wantOvertime("ben", -10, -10, "2=3.00 regular_hours=2.00")
	s.wantBank("with two hours taken in advance", -2)
}

func TestTheRaiseSettlesHoursFromBeforeTheBanksNewFirstDate(t *testing.T) {
	t.Parallel()
	s := newShopBeforeTheRaise(t, "ben", "mia")
	s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour), s.payRules(-2, twiceAfterTwoHours+","+banksHourForHour))
	s.enterWork("ben", -10, 6)
	s.given("absences employee,kind,date ben,banked_overtime,<-5>")
	s.wantBank("at first", 3)
	insertRows(s, `UPDATE settings SET document = (document::jsonb #- '{pay,overtime_bank}')::text, changed_at = now()
		WHERE company_id = $1 AND effective_from = $2::text::date`, s.DateIn(-70))
	s.payAsTheOldRelease(-10)
	s.wantBank("without the earlier bank", -1)

	s.raiseAndAwaitCorrection()
	s.wantOvertime("ben", -10, -10, "2=3.00 regular_hours=2.00")
	s.wantBank("after the upgrade", 0)
}
