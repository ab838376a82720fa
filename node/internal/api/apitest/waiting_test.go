package apitest

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/timesheet/inbox"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

type waitingPage struct {
	Days []inbox.Day
	Next string
}

type decidedTime struct {
	Decided int
	LeftOut []struct{ Employee, Reason string } `json:"left_out"`
}

// requireApproval makes the shop withhold time outside the shifts, and deduct a lunch from work without a shift.
func (s *Shop) requireApproval() {
	s.T.Helper()
	versions := Stored[object](s, "settings")
	for _, version := range versions {
		version["outside_shift"] = object{"flag_from_minutes": 15}
		version["deduct_lunch"] = true
		version["usual_lunch"] = object{"start": "12:00", "end": "13:00"}
	}
	s.PostAs(s.TokenOf("operator", "root"), "/v1/roster/settings?rebuild=1", versions)
}

// hireSaturdayCrew adds people without a pattern who have worked from 09:00 to 18:00 three days ago.
func (s *Shop) hireSaturdayCrew(size int) {
	s.T.Helper()
	var people, punches []object
	for i := range size {
		id := fmt.Sprint("worker", i)
		people = append(people, object{"employee": id, "name": id})
		for kind, hour := range map[string]int{"in": 9, "out": 18} {
			punches = append(punches, object{"id": IDAt(s.At(hour, 0).AddDate(0, 0, -3)), "employee": id, "kind": kind})
		}
	}
	s.Post("/v1/roster/employees", people)
	for batch := range slices.Chunk(punches, 500) {
		s.PostAs(s.TokenOf("operator", "root"), "/v1/punches/batch", object{"punches": batch})
	}
}

// waitingSeconds brings the last days up to date, and returns how much of them waits by the pay run's totals.
func (s *Shop) waitingSeconds() int64 {
	s.T.Helper()
	for {
		got := Call[struct {
			Settled bool
			Waiting int64 `json:"waiting_seconds"`
		}](s, s.TokenOf("payroll", "pat"), s.expand("GET /v1/payroll/totals?fresh=1&from=<-4>&to=<-1>", ""), nil, 200)
		if got.Settled {
			return got.Waiting
		}
	}
}

func (s *Shop) inbox(token, query string) waitingPage {
	s.T.Helper()
	return Call[waitingPage](s, token, "GET /v1/waiting-time?"+query, nil, 200)
}

func deciding(decision string, days []inbox.Day) object {
	var seen []object
	for _, day := range days {
		seen = append(seen, object{"employee": day.Employee, "date": day.Date, "version": day.Version})
	}
	return object{"id": IDAt(time.Now()), "decision": decision, "reason": "as agreed", "days": seen}
}

func (s *Shop) decideTime(token string, body object) decidedTime {
	s.T.Helper()
	return Call[decidedTime](s, token, "POST /v1/waiting-time/decisions", body, 200)
}

func (s *Shop) countCorrections() int {
	s.T.Helper()
	return len(Call[struct{ Corrections []object }](s, s.Token, "GET /v1/corrections", nil, 200).Corrections)
}

func TestOfTwoManagersWhoDecideAtOnceOnlyOneDecidesEachDay(t *testing.T) {
	longtest.Keep(t, "two decisions on one day pay the wrong one")
	t.Parallel()
	s := newShop(t)
	s.requireApproval()
	s.hireSaturdayCrew(20)
	s.waitingSeconds()
	days := s.inbox(s.Token, "").Days
	var results [2]decidedTime
	var both sync.WaitGroup
	for i, decision := range []string{"approved", "declined"} {
		token := s.TokenOf("manager", decision)
		both.Go(func() { results[i] = s.decideTime(token, deciding(decision, days)) })
	}
	both.Wait()
	leftOut := slices.Concat(results[0].LeftOut, results[1].LeftOut)
	if results[0].Decided+results[1].Decided != 20 || len(leftOut) != 20 || leftOut[0].Reason != "changed" || s.countCorrections() != 20 {
		t.Errorf("the managers got %+v and stored %d corrections, want one decision and one refusal for each day", results, s.countCorrections())
	}
}

func TestTheInboxSaysWhatAnApprovalPaysAndADecisionCanBeRepeated(t *testing.T) {
	t.Parallel()
	s := newShop(t, "mia")
	s.requireApproval()
	s.hireSaturdayCrew(3)
	s.WorkedHours("mia", 3, 2)
	s.Punch(s.Token, "worker2", "in", s.At(19, 0).AddDate(0, 0, -3))
	s.Punch(s.Token, "mia", "in", s.At(0, 55).AddDate(0, 0, -2))
	s.Punch(s.Token, "mia", "out", s.At(2, 0).AddDate(0, 0, -2))
	if got := s.waitingSeconds(); got != (3*9+2)*3600 {
		t.Errorf("%d seconds wait, want 29 hours without Mia's five minutes", got)
	}
	first := s.inbox(s.Token, "limit=3")
	days := slices.Concat(first.Days, s.inbox(s.Token, "cursor="+first.Next).Days)
	describe := func(d inbox.Day) string {
		return fmt.Sprint(d.Employee, " ", d.Waiting/3600, d.Pays/3600, " ", d.Spans[0].From.Format("15:04"), " ", d.Doubts)
	}
	if len(days) != 4 || describe(days[1]) != "worker0 9 8 09:00 []" || !slices.Contains(days[3].Doubts, "missing_out") {
		t.Fatalf("the inbox has %+v", days)
	}
	if all := s.inbox(s.Token, "minutes=1").Days; len(all) != 5 || all[4].Unapproved != 300 || all[4].Waiting != 0 {
		t.Errorf("with the minutes the inbox has %+v", all)
	}

	s.Punch(s.Token, "worker2", "out", s.At(20, 0).AddDate(0, 0, -3))
	body := deciding("approved", days)
	for range 2 {
		if got := fmt.Sprint(s.decideTime(s.Token, body)); got != "{2 [{mia own} {worker2 changed}]}" || s.countCorrections() != 2 {
			t.Errorf("the decision gives %s and %d corrections", got, s.countCorrections())
		}
	}
	if got := s.workedOn("worker0", s.DateIn(-3)); got != 8 {
		t.Errorf("the approval has paid %v hours, want the 8 that the inbox promised", got)
	}
	for field, edit := range map[string]object{
		"decision": {"decision": "accepted"}, "reason": {"reason": " "}, "id": {"id": "1"},
		"days": {"days": slices.Repeat(body["days"].([]object)[:1], inbox.MaxDays+1)}, "days[1]": {"days": slices.Repeat(body["days"].([]object)[:1], 2)},
	} {
		bad := deciding("declined", days)
		maps.Copy(bad, edit)
		if got := Call[object](s, s.Token, "POST /v1/waiting-time/decisions", bad, 400); got["field"] != field {
			t.Errorf("a wrong %s gives %v", field, got)
		}
	}
}

func TestACorrectionCanNameTheDayThatItSaw(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.requireApproval()
	s.hireSaturdayCrew(1)
	version := Call[struct{ Version string }](s, s.Token, s.expand("GET /v1/employees/worker0/days/<-3>/explanation", ""), nil, 200).Version
	note := func(source, version string) object {
		body := object{
			"id": IDAt(s.Now), "employee": "worker0", "op": "note", "source": source, "reason": "x",
			"from": s.At(9, 0).AddDate(0, 0, -3), "until": s.At(18, 0).AddDate(0, 0, -3),
		}
		if version != "" {
			body["version"] = version
		}
		return body
	}
	approval := note("approved-time", version)
	Call[object](s, s.Token, "POST /v1/corrections", approval, 201)
	Call[object](s, s.Token, "POST /v1/corrections", approval, 200)
	if got := Call[object](s, s.Token, "POST /v1/corrections", note("declined-time", version), 409); got["field"] != "version" {
		t.Errorf("the later decision gets %v", got)
	}
	Call[object](s, s.Token, "POST /v1/corrections", note("declined-time", ""), 201)
}

func TestOneRequestApprovesTheSaturdayOfAThousandPeople(t *testing.T) {
	longtest.SkipLanding(t, "it fills a limit")
	t.Parallel()
	s := newShop(t)
	s.requireApproval()
	s.hireSaturdayCrew(inbox.MaxDays)
	s.waitingSeconds()
	began := time.Now()
	page := s.inbox(s.Token, "limit=1000")
	listed := time.Now()
	got := s.decideTime(s.Token, deciding("approved", page.Days))
	t.Logf("listing took %v, and deciding %v", listed.Sub(began), time.Since(listed))
	if page.Next != "" || got.Decided != inbox.MaxDays || s.waitingSeconds() != 0 {
		t.Errorf("%d of %d listed days were decided, and %d seconds still wait", got.Decided, len(page.Days), s.waitingSeconds())
	}
}
