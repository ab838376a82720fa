package seal

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestAFindingAboutPayNamesNoKindOfAbsence(t *testing.T) {
	const date = attendance.Date(20_000)
	day := attendance.Day{Date: date, AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 3600}}}
	c := payComparison{
		comparison: comparison{LogEntry: &LogEntry{Statement: &Statement{}}, live: &Evidence{}},
		Paid:       Paid{Days: map[attendance.Date]PaidDay{date: {Day: day}}},
	}
	c.closedDay(date)
	if len(c.findings) != 1 || !strings.Contains(c.findings[0].What, "3600") || strings.Contains(c.findings[0].What, "sick") {
		t.Errorf("got %+v, want one finding with the hour and without its kind", c.findings)
	}
}
