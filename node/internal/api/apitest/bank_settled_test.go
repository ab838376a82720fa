package apitest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// payRules is the import of settings that apply from a day on, with the tiers and the bank of pay.
func (s *Shop) payRules(day int, pay string) string {
	zone := Call[struct{ Zone string }](s, s.Token, "GET /v1/company", nil, 200).Zone
	return fmt.Sprintf(`POST /v1/roster/settings?rebuild=1&answer=left_out=remove {"effective_from":"<%d>","zone":%q,"pay":{%s}}`, day, zone, pay)
}

const (
	twiceAfterTwoHours = `"overtime_tiers":[{"basis":"day","after_minutes":120,"multiplier":2}]`
	banksHourForHour   = `"overtime_bank":{"months":1,"working_days":{"ratio":1},"rest_days":{"ratio":1}}`
	banksNothing       = `"overtime_bank":{"months":1}`
)

// newSettlingShop has Ben's six hours of work on day -60, four of which are banked until about day -30.
func newSettlingShop(t *testing.T) (s *Shop, clockOut string) {
	t.Helper()
	s = newFarShop(t)
	s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour))
	return s, s.enterWork("ben", -60, 6)
}

// wantOvertime compares the hours of overtime, by multiplier, that the export of some days pays to an id that begins with employee.
func (s *Shop) wantOvertime(employee string, from, to int, want string) {
	s.T.Helper()
	got := s.send(s.Token, fmt.Sprintf("GET /v1/payroll/export?format=csv&fresh=1&from=%s&to=%s", s.DateIn(from), s.DateIn(to)), nil, nil)
	var paid []string
	for _, row := range s.records(got.body) {
		for _, amount := range []string{"overtime_hours:1.5", "overtime_hours:2", "overtime_hours:3", "regular_hours"} {
			if strings.HasPrefix(row["employee"], employee) && row[amount] != "" && row[amount] != "0.00" {
				paid = append(paid, strings.TrimPrefix(amount, "overtime_hours:")+"="+row[amount])
			}
		}
	}
	if got := strings.Join(paid, " "); got != want {
		s.T.Errorf("the export from %d to %d pays %q, want %q", from, to, got, want)
	}
}

func TestHoursThatWerePaidOutStaySettled(t *testing.T) {
	longtest.Keep(t, "it is the main path of settled hours")
	t.Parallel()
	s, _ := newSettlingShop(t)
	s.closeDays("work", -65, -41, true)
	s.closeDays("expiry", -40, -21, true)
	s.wantOvertime("ben", -40, -21, "2=4.00")
	for _, step := range []struct{ pay, want string }{
		{twiceAfterTwoHours + "," + banksNothing, ""},
		{strings.Replace(twiceAfterTwoHours, ":2}", ":3}", 1) + "," + banksNothing, "2=-4.00 3=4.00"},
		{strings.Replace(twiceAfterTwoHours, ":2}", ":3}", 1) + "," + banksHourForHour, "2=-4.00 3=4.00"},
		{strings.Replace(twiceAfterTwoHours, ":2}", ":1.5}", 1) + "," + banksNothing, ""},
		{strings.Replace(twiceAfterTwoHours, ":120", ":600", 1) + "," + banksNothing, ""},
	} {
		s.given(s.payRules(-70, step.pay))
		s.wantOvertime("ben", -20, 0, step.want)
		s.wantOvertime("ben", -40, -21, "2=4.00")
		s.wantBank("with "+step.pay, 0)
	}
}

func TestARunThatHasOffsetHoursDoesNotOffsetThemAgain(t *testing.T) {
	t.Parallel()
	s, out := newSettlingShop(t)
	s.closeDays("work", -65, -41, true)
	s.closeDays("expiry", -40, -21, true)
	s.given(s.payRules(-70, twiceAfterTwoHours+","+banksNothing))
	s.closeDays("offset", -20, -11, true)
	s.wantOvertime("ben", -20, -11, "")
	s.wantOvertime("ben", -10, 0, "")

	s.Post("/v1/corrections", object{"id": IDAt(s.Now), "employee": "ben", "op": "retime", "target": out, "at": s.At(11, 0).AddDate(0, 0, -60), "reason": "Left early"})
	s.wantOvertime("ben", -10, 0, "") // a debt is never deducted
	s.wantBank("after three of the hours were removed", -3)
}

func TestHoursThatWereTakenOrBookedStaySettled(t *testing.T) {
	t.Parallel()
	for name, closes := range map[string]bool{"in a closed run": true, "in an open run": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newFarShop(t)
			s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour))
			s.enterWork("ben", -10, 6)
			s.wantBank("at first", 4)
			paysFrom := -12
			if closes {
				s.closeDays("work", -12, -9, true)
				paysFrom = -8
			}
			// No fold has seen the time off, and one hour of it lies ahead.
			s.given("absences employee,kind,date ben,banked_overtime,<-5> ben,banked_overtime,<-4> ben,banked_overtime,<3>",
				s.payRules(-70, twiceAfterTwoHours+","+banksNothing))
			want := map[bool]string{true: "2=1.00", false: "2=1.00 regular_hours=2.00"}[closes]
			s.wantOvertime("ben", paysFrom, 0, want)
			s.wantBank("with an hour booked", 1)

			s.given("absences employee,kind,date ben,banked_overtime,<-2> ben,banked_overtime,<-1>")
			s.wantOvertime("ben", paysFrom, 0, want) // time off in advance is a debt
		})
	}
}

func TestAnExportSettlesTheDaysThatItsPayoutsDependOn(t *testing.T) {
	t.Parallel()
	s, out := newSettlingShop(t)
	s.wantOvertime("ben", -40, -21, "2=4.00")
	s.Post("/v1/corrections", object{"id": IDAt(s.Now), "employee": "ben", "op": "retime", "target": out, "at": s.At(10, 0).AddDate(0, 0, -60), "reason": "Left early"})
	s.wantOvertime("ben", -40, -21, "")
}

func TestRenewingAContractPaysNothingOut(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour), "employees employee,name,active_from,active_to li,LI,<-60>,<-8> li,LI,<-7>,")
	s.enterWork("li", -10, 6)
	s.wantOvertime("li", -12, 0, "regular_hours=2.00")
	s.given("employees employee,name,active_from,active_to li,LI,<-60>,<-9> li,LI,<-7>,")
	s.wantOvertime("li", -12, 0, "2=4.00 regular_hours=2.00")
}

func TestTimeOffFromBeforeTheBankIsNotCharged(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	s.given(s.payRules(-70, twiceAfterTwoHours), s.payRules(-15, twiceAfterTwoHours+","+banksHourForHour),
		"absences employee,kind,date ben,banked_overtime,<-20> ben,banked_overtime,<-15>")
	s.enterWork("ben", -10, 6)
	s.wantBank("with an hour off before the bank and one on its first date", 3)
}

func TestAPreviewShowsWhatTheBankWouldPay(t *testing.T) {
	t.Parallel()
	s, _ := newSettlingShop(t)
	s.closeDays("work", -65, -41, true)
	if got := s.preview("roster/absences?impact=1", s.expand("employee,kind,date\nben,banked_overtime,<-35>", "")); !strings.Contains(got, "overtime x2 1:00 to 0:00") {
		t.Errorf("an hour off before the expiry shows\n%s\nwant an hour less of the payout", got)
	}
	s.closeDays("expiry", -40, -21, true)
	for multiplier, want := range map[string]string{":2}": "map[]", ":3}": "map[overtime_hours:2:{0 -4} overtime_hours:3:{0 4}]"} {
		line, body := s.request(strings.Replace(s.payRules(-70, twiceAfterTwoHours+","+banksNothing), ":2}", multiplier, 1))
		impact := Call[struct{ Impact effect.Impact }](s, s.Token, line+"&impact=1", body, 200).Impact
		if len(impact.ClosedChanges) != 1 || len(impact.Changes) != 0 || fmt.Sprint(impact.ClosedChanges[0].Pay.Columns) != want {
			t.Errorf("paying the hours at %s shows\n%s\nwant only the columns %s", multiplier, &impact, want)
		}
	}
}

func TestSettledHoursFollowAWeeklyRuleThatBecomesADailyOne(t *testing.T) {
	t.Parallel()
	const daily = `"overtime_tiers":[{"basis":"day","after_minutes":240,"multiplier":2}],`
	s := newFarShop(t)
	s.given(s.payRules(-70, `"overtime_tiers":[{"basis":"week","after_minutes":480,"multiplier":2}],`+banksHourForHour))
	tuesday := -56 - int(s.Now.Weekday()-time.Tuesday)
	s.enterWork("ben", tuesday, 6)
	s.enterWork("ben", tuesday+2, 6)
	s.closeDays("work", -65, -41, true)
	s.closeDays("expiry", -40, -11, true)
	s.wantOvertime("ben", -40, -11, "2=4.00")
	for _, bank := range []string{banksHourForHour, banksNothing} {
		s.given(s.payRules(-70, daily+bank))
		s.wantOvertime("ben", -10, 0, "")
		s.wantBank("under a daily rule with "+bank, 0)
	}
}
