package payroll

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

func dayToSign() *attendance.Day {
	in := time.Date(2026, time.March, 2, 6, 0, 0, 0, time.UTC)
	out := in.Add(8 * time.Hour)
	return &attendance.Day{
		Date: attendance.DateOf(in), Totals: attendance.Totals{Worked: 28800, Target: 28800}, Shifts: []attendance.Planned{{Start: in, End: out}},
		Sessions:      []attendance.Session{{In: &attendance.Stamp{At: in}, Out: &attendance.Stamp{At: out}}},
		Premiums:      []attendance.Amount{{Premium: "Night", Seconds: 60}},
		OvertimeRates: []attendance.OvertimeRate{{Multiplier: 1.5, Seconds: 60}},
		AbsenceTotals: []attendance.AbsenceTotal{{Kind: "sick", Seconds: 60}},
		Shares:        []attendance.Share{{Job: "bar", Seconds: 28800, RoundedSeconds: 28800}},
	}
}

// signedVersion is what databases hold for dayToSign. If the code gives another version, an upgrade undoes all sign-offs.
const signedVersion = "orS20nR_tLTPgqsH"

func TestWhatUndoesASignOff(t *testing.T) {
	type day = attendance.Day
	for want, edits := range map[SignOffState]map[string]func(*day){
		Signed: {
			"nothing":           func(*day) {},
			"another fold":      func(d *day) { d.Inputs = attendance.Inputs{FoldVersion: 9, Rules: "other"} },
			"a device's report": func(d *day) { d.Complete.Until = d.Shifts[0].End },
			"the status":        func(d *day) { d.Status = attendance.Present },
			"a time's notation": func(d *day) { d.Sessions[0].In.At = d.Sessions[0].In.At.In(time.FixedZone("", 8*3600)) },
		},
		ChangedSince: {
			"the date":             func(d *day) { d.Date++ },
			"declined time":        func(d *day) { d.Totals.Declined = 60 },
			"the rounding":         func(d *day) { d.Rounding = &attendance.Rounding{Minutes: 7} },
			"a premium":            func(d *day) { d.Premiums = nil },
			"a rate":               func(d *day) { d.OvertimeRates[0].Multiplier = 2 },
			"the kind of leave":    func(d *day) { d.AbsenceTotals[0].Kind = "vacation" },
			"the job":              func(d *day) { d.Shares[0].Job = "host" },
			"the shift":            func(d *day) { d.Shifts[0].End = d.Shifts[0].Start },
			"the times of standby": func(d *day) { d.Standby = d.Shifts },
			"a removed clock-out":  func(d *day) { d.Sessions[0].Out = nil },
			"a break":              func(d *day) { d.Breaks = []attendance.Pause{{From: d.Sessions[0].In}} },
			"an unpaired punch":    func(d *day) { d.Unpaired = []attendance.Stamp{*d.Sessions[0].Out} },
			"everything":           func(d *day) { *d = day{Date: d.Date} },
		},
	} {
		for name, edit := range edits {
			d := dayToSign()
			edit(d)
			sheet := RunSheet{SignOff: &SignOff{Version: signedVersion}}
			sheet.AddDay(d)
			if got := sheet.State(); got != want || !sheet.Listed() {
				t.Errorf("%s: the sheet is %s with version %q, want it listed as %s", name, got, sheet.Version, want)
			}
		}
	}
}

func TestASignOffCoversOnlyWhatItsRunPays(t *testing.T) {
	run := Run{From: 100, To: 106}
	for bookedOn, want := range map[attendance.Date]bool{100: true, 107: false} {
		var sheet RunSheet
		sheet.AddDay(&attendance.Day{Date: 100, Status: attendance.Off})
		document := fmt.Appendf(nil, `{"booked_on":"%s","worked_rounded_seconds":60}`, bookedOn)
		err := sheet.Finish(run, []board.Adjustment{{WorkDate: bookedOn - 1, Document: document}})
		if err != nil || sheet.Listed() != want {
			t.Errorf("a day off and the adjustment %s give %+v, %v; want listed = %t", document, sheet, err, want)
		}
	}
}
