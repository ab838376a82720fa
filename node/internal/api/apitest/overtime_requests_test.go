package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// newRequestShop gives Anna a shift from 08:00 to 16:00 on each weekday of an earlier week, whose Saturday is off. It returns how
// many days ago its Monday was. Overtime begins after 40 hours, and the request chooses time off on working days.
func newRequestShop(t *testing.T) (s *Shop, monday int) {
	t.Helper()
	s = newShop(t, "anna")
	monday = 14 + (int(s.Now.Weekday())+6)%7
	s.given(s.requestRules(`"working_days":{"ratio":1.5,"on_request":true}`))
	shifts := []object{{"employee": "anna", "date": s.DateIn(5 - monday), "off": true}}
	for day := range 5 {
		shifts = append(shifts, object{"employee": "anna", "date": s.DateIn(day - monday), "shift": object{"start": "08:00", "end": "16:00"}})
	}
	s.Post("/v1/shifts?rebuild=1", object{"changes": shifts})
	return s, monday
}

func (s *Shop) requestRules(bank string) string {
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	return fmt.Sprintf(`POST /v1/roster/settings?rebuild=1&answer=left_out=remove {"zone":%q,"rates_by_calendar":true,"outside_shift":{"overtime_requests":true},`+
		`"pay":{"overtime_tiers":[{"basis":"week","after_minutes":2400,"multiplier":1.5}],"overtime_bank":{"months":6,%s}}}`, zone, bank)
}

// overtimeRequest is Anna's request for some hours from 16:00 on.
func (s *Shop) overtimeRequest(source string, daysAgo, hours int) object {
	from := s.At(16, 0).AddDate(0, 0, -daysAgo)
	return object{
		"id": IDAt(time.Now()), "employee": "anna", "op": "note", "source": source, "reason": "A rush order",
		"from": from, "until": from.Add(time.Duration(hours) * time.Hour),
	}
}

// wantAmounts compares some of Anna's amounts, such as "worked_hours=8.00", in the export of some days.
func (s *Shop) wantAmounts(fromDaysAgo, toDaysAgo int, want string) {
	s.T.Helper()
	path := fmt.Sprintf("GET /v1/payroll/export?format=csv&fresh=1&from=%s&to=%s", s.DateIn(-fromDaysAgo), s.DateIn(-toDaysAgo))
	row := s.records(s.send(s.Token, path, nil, nil).body)[0]
	for amount := range strings.FieldsSeq(want) {
		if name, hours, _ := strings.Cut(amount, "="); row[name] != hours {
			s.T.Errorf("%s: %s is %q, want %q", path, name, row[name], hours)
		}
	}
}

func TestTimeOffChosenOnMondayBanksFridaysOvertime(t *testing.T) {
	t.Parallel()
	s, monday := newRequestShop(t)
	s.WorkedHours("anna", monday, 10)
	for day := 1; day < 5; day++ {
		s.WorkedHours("anna", monday-day, 8)
	}
	friday := monday - 4
	s.Post("/v1/corrections", s.overtimeRequest("requested-overtime", monday, 2))
	s.wantAmounts(friday, friday, "overtime_hours=2.00 banked_hours=")
	s.Post("/v1/corrections", s.overtimeRequest("requested-time-off", monday, 2))
	s.wantAmounts(friday, friday, "overtime_hours=0.00 banked_hours=2.00 time_off_earned_hours=3.00")
}

func TestTimeOffIsRefusedOnADayThatIsAlwaysPaid(t *testing.T) {
	t.Parallel()
	s, monday := newRequestShop(t)
	anna := s.TokenOf("employee", "anna")
	wantRefusal := func(token, line string, body object, cause string) {
		t.Helper()
		if got := Call[object](s, token, line, body, 409); got["field"] != "overtime_bank" || !strings.Contains(fmt.Sprint(got["detail"]), cause) {
			t.Errorf("%s %v: got %v, want a conflict because %s", line, body, got, cause)
		}
	}
	saturday := monday - 5
	for _, token := range []string{anna, s.Token} {
		wantRefusal(token, "POST /v1/corrections", s.overtimeRequest("requested-time-off", saturday, 2), "is a rest day")
	}
	for daysAgo, want := range map[int]bool{monday: true, saturday: false} {
		path := fmt.Sprintf("GET /v1/me?overtime_from=%[1]sT16:00:00&overtime_until=%[1]sT18:00:00", s.DateIn(-daysAgo))
		if got := Call[object](s, anna, path, nil, 200)["time_off_allowed"]; got != want {
			t.Errorf("%s: time_off_allowed is %v, want %t", path, got, want)
		}
	}
	Call[object](s, anna, "GET /v1/me?overtime_from=soon", nil, 400)

	request := s.overtimeRequest("requested-time-off", monday, 2)
	s.PostAs(anna, "/v1/corrections", request)
	s.given(s.requestRules(`"rest_days":{"ratio":1}`))
	decision := fmt.Sprintf("POST /v1/corrections/%s/decision", request["id"])
	for _, token := range []string{s.Token, s.TokenOf("operator", "sre")} {
		wantRefusal(token, decision, object{"decision": "accepted"}, "is a working day")
	}
	Call[object](s, s.Token, decision, object{"decision": "refused", "reason": "Ask for pay"}, 201)
}

func TestBankedHoursOffThatWereWorkedStayInTheBank(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	s.enterWork("ben", -10, 6)
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{{"employee": "ben", "date": s.DateIn(-5), "shift": object{"start": "08:00", "end": "10:00"}}}})
	s.given(`POST /v1/leave-requests {"id":"<id>","employee":"ben","kind":"banked_overtime","from":"<-5>","to":"<-5>"}`)
	s.wantBank("with two hours off", 4)
	s.enterWork("ben", -5, 1)
	s.wantBank("after he has worked one of them", 5)
}

func TestAnApprovedLongDayKeepsItsClockOut(t *testing.T) {
	t.Parallel()
	s, monday := newRequestShop(t)
	s.WorkedHours("anna", monday, 18)
	s.wantAmounts(monday, monday, "worked_hours=8.00")
	s.Post("/v1/corrections", s.overtimeRequest("requested-overtime", monday, 10))
	s.wantAmounts(monday, monday, "worked_hours=18.00 planned_hours=8.00")
	path := fmt.Sprintf("GET /v1/me?fresh=1&from=%[1]s&to=%[1]s", s.DateIn(-monday))
	day := Call[struct{ Days []object }](s, s.TokenOf("employee", "anna"), path, nil, 200).Days[0]
	if strings.Contains(fmt.Sprint(day["marks"]), "_out") || day["approved_overtime"] == nil {
		t.Errorf("the day has the marks %v and the approved overtime %v", day["marks"], day["approved_overtime"])
	}
}

func TestHoursOverFortyFollowAChangeOfTheWeek(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	monday := 21 + (int(s.Now.Weekday())+6)%7 // days ago
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	s.Post("/v1/roster/settings?rebuild=1", []object{
		{"effective_from": s.DateIn(-monday - 30), "zone": zone}, {"effective_from": s.DateIn(3 - monday), "zone": zone, "week_start": "thursday"},
	})
	for day := range 5 {
		s.WorkedHours("anna", monday-day, 10)
	}
	s.given(`PUT /v1/payroll/layouts/w2 {"name":"W-2","separator":",","decimal_mark":".",` +
		`"columns":[{"field":"employee","label":"E"},{"field":"worked_hours","label":"W"},{"field":"hours_over_40","label":"H"}]}`)
	path := fmt.Sprintf("GET /v1/payroll/export?fresh=1&layout=w2&accept_incomplete=1&from=%s&to=%s", s.DateIn(4-monday), s.DateIn(10-monday))
	if got := string(s.send(s.Token, path, nil, nil).body); !strings.Contains(got, "anna,10.00,10.00\r\n") {
		t.Errorf("%s: got %q, want Friday's 10 hours to be over 40", path, got)
	}
}

func TestApprovedOvertimeOnADayOffHasAReminder(t *testing.T) {
	t.Parallel()
	s, _ := newRequestShop(t)
	s.Post("/v1/shifts?rebuild=1", object{"changes": []object{{"employee": "anna", "date": s.DateIn(0), "off": true}}})
	request := s.overtimeRequest("requested-overtime", 0, 1)
	request["from"] = time.Now().Add(-20 * time.Minute)
	request["until"] = time.Now().Add(time.Hour)
	s.Post("/v1/corrections", request)
	if got := s.subscribe(s.TokenOf("employee", "anna")).next(); got.header.Get("TTL") != "600" {
		t.Errorf("got a message with the headers %v, want a reminder, which is kept for 10 minutes", got.header)
	}
}
