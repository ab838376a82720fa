package apitest

import (
	"strings"
	"testing"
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
