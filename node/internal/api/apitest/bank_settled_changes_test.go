package apitest

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestABankThatBeginsLaterPaysNoHoursThatWereTaken(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	banking := s.bankRule(`{"months":1,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}`)
	s.enterWork("ben", -20, 4)
	s.given("absences employee,kind,from,to ben,banked_overtime,<-19>,<-17>") // an hour each
	s.wantExport("at first", -25, 0, "overtime= banked=2.00 out=0.00")

	s.given(strings.Replace(banking, `{"zone"`, `{"effective_from":"<-5>","zone"`, 1))
	s.given(strings.Replace(s.bankRule("null"), `{"zone"`, `{"effective_from":"1970-01-01","zone"`, 1))
	s.wantExport("after the bank's first date has moved", -25, 0, "overtime= banked=2.00 out=0.00")
	s.wantBank("after the bank's first date has moved", 0)
}

func TestHoursThatAreNoLongerSettledTakeBackTheirDifference(t *testing.T) {
	t.Parallel()
	s := newBankShop(t)
	twice := s.bankRule(`{"months":1,"working_days":{"ratio":1.5},"rest_days":{"ratio":1.5}}`)
	s.enterWork("ben", -20, 4)
	s.given("absences employee,kind,from,to ben,banked_overtime,<-19>,<-17>") // an hour each
	s.closeDays("first", -25, -15, true)

	s.given(strings.Replace(twice, `"multiplier":2`, `"multiplier":3`, 1))
	s.closeDays("second", -14, -10, true)
	s.wantExport("after the multiplier has risen", -14, -10, "overtime=-2.00 banked= out=")

	s.given("absences employee,kind,from,to,remove ben,banked_overtime,<-19>,<-17>,yes")
	s.wantExport("after the time off was cancelled", -9, 0, "overtime= banked= out=")
	s.given(twice)
	s.wantExport("after the multiplier has fallen again", -9, 0, "overtime=2.00 banked= out=")
	s.wantBank("in the end", 3)
}

func TestSettledHoursFollowWorkToAnotherDate(t *testing.T) {
	t.Parallel()
	for _, dating := range []string{`"work_date":"end"`, `"work_date":"split"`, `"day_boundary":"11:30"`} {
		t.Run(dating, func(t *testing.T) {
			t.Parallel()
			s := newFarShop(t)
			s.given(s.payRules(-70, twiceAfterTwoHours+","+banksHourForHour))
			begins := s.At(21, 0)
			if strings.Contains(dating, "boundary") {
				begins = s.At(5, 0)
			}
			for i, kind := range []string{"in", "out"} {
				at := begins.AddDate(0, 0, -60).Add(time.Duration(6*i) * time.Hour)
				s.Post("/v1/corrections", object{"id": IDAt(at), "employee": "ben", "op": "add", "kind": kind, "at": at, "reason": "From the list"})
			}
			s.closeDays("work", -65, -41, true)
			s.closeDays("expiry", -40, -21, true)
			s.wantOvertime("ben", -40, -21, "2=4.00")

			steps := []string{s.payRules(-70, twiceAfterTwoHours+","+banksNothing)}
			steps = append(steps, strings.Replace(steps[0], `"pay":`, dating+`,"pay":`, 1))
			if strings.Contains(dating, "split") {
				slices.Reverse(steps) // the work moves in the change that settles its hours, and then moves back
			}
			for _, step := range steps {
				s.given(step)
				s.wantOvertime("ben", -20, 0, "")
				s.wantBank("after "+step, 0)
			}
		})
	}
}

// No request here waits for a fold, as in a script that imports one file after the other.
func TestHoursAreUsedInTheOrderOfTheRequests(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	s.given(s.payRules(-70, twiceAfterTwoHours+","+strings.Replace(banksHourForHour, ":1,", ":6,", 1)))
	stopBanking := s.payRules(-70, twiceAfterTwoHours+","+banksNothing)
	s.enterWork("ben", -60, 6)
	s.given(balanceEntry("ben", `"kind":"banked_overtime","type":"payout","date":"<-55>","hours":1`))
	s.closeDays("payout", -65, -51, true)

	s.enterWork("ben", -48, 6)
	s.given("absences employee,kind,from,to ben,banked_overtime,<-47>,<-41>", stopBanking) // an hour each
	s.wantOvertime("ben", -50, 0, "regular_hours=2.00")
	s.wantBank("in the end", 0)
}
