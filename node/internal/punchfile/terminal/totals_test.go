package terminal

import (
	"fmt"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/table"
)

// doubtsAbout returns the lines that a program's import asks about or refuses.
func doubtsAbout(t *testing.T, text string) (lines []string) {
	r, err := Open(t.Context(), fileOf(text), Config{Company: "acme", Source: "old", Zone: time.UTC, Repeated: RepeatedRefuse}, table.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for range r.Report().Rows * 5 {
		if _, err := r.Next(); err != nil {
			if refusal, refused := err.(*Refusal); refused {
				lines = append(lines, fmt.Sprint("refused ", refusal.Line))
			}
		}
	}
	for _, s := range r.Report().Skipped {
		lines = append(lines, fmt.Sprint("skipped ", s.Line))
	}
	for _, doubt := range r.Report().Doubts() {
		for _, f := range doubt.Examples {
			lines = append(lines, fmt.Sprint(f.Line, " gives ", f.Value))
		}
	}
	return lines
}

func TestATimecardIsComparedWithWhatElseItSays(t *testing.T) {
	const card, day = "Employee ID,Date,In,Out,", "\na,2026-12-07,"
	for file, want := range map[string]string{
		card + "Total Hours" + day + "08:00,17:00,8.00":                                  "[2 gives 9:00]",
		card + "Hours" + day + "08:00,16:20,8.33" + "\nb,2026-12-07,08:00,16:20,8:20":    "[]",
		card + "Duration" + day + "08:00,16:20,500" + "\nb,2026-12-07,08:00,16:20,8.20":  "[]",
		card + "Total" + day + "08:00,12:00,8" + day + "13:00,17:00,":                    "[]",
		card + "Total" + day + "08:00,12:00,4" + day + "13:00,17:00,5":                   "[3 gives 4:00]",
		card + "Regular,OT" + day + "08:00,18:00,8,2" + "\nb,2026-12-07,08:00,18:00,8,0": "[3 gives 10:00]",
		card + "Break,Total Hours,Paid Hours" + day + "08:00,17:00,0,9,8":                "[2 gives 9:00]",
		card + "Overtime,Late" + day + "08:00,12:00,0,no" + day + "13:00,17:00,1,yes":    "[]",
		card + "Hours" + day + "08:00,,8":                                                "[2 gives 0:00]",
		card + "Deleted at" + day + "08:00,12:00," + day + "13:00,17:00,2026-12-08":      "[refused 3]",
		card + "Pay Code" + day + "08:00,12:00,REG" + day + "13:00,17:00,VAC":            "[3 gives VAC]",
		card + "Rest days,workDate" + day + "08:00,12:00,1,1796601600000":                "[2 gives 1]",
		card + "Hours" + day + ",,8:00" + "\nb,2026-12-07,,,0":                           "[refused 2 skipped 3 2 gives 0:00]",
		card + "jobcode_1" + day + "08:00,12:00,Acme" + day + "12:00,13:00,LUNCH":        "[3 gives LUNCH]",
		card + "Job" + day + "08:00,12:00,Lunch service" + day + "13:00,17:00,Vacation":  "[3 gives Vacation]",
		card + "Type" + day + "08:00,12:00,A" + day + "13:00,17:00,B":                    "[2 gives A 3 gives B]",
		card + "Break,Break type" + day + "08:00,12:00,10,Rest" + day + "13:00,17:00,0,": "[2 gives Rest]",
	} {
		if got := fmt.Sprint(doubtsAbout(t, file)); got != want {
			t.Errorf("%q: got %s, want %s", file, got, want)
		}
	}
}
