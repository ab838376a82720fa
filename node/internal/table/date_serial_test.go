package table

import (
	"strings"
	"testing"
)

func TestSerialNumbersAreDatesUnlessInDoubt(t *testing.T) {
	for rows, want := range map[string]string{
		"a,46023,": "2026-01-01", "a,2958465,": "", "a,,46023.33333": "2026-01-01 08:00:00", "a,,46023.5": "2026-01-01 12:00:00",
		"a,,46023.33": "46023.33", "a,,43000": "43000", "a,12345,": "12345", "a,50126,\nb,150126,": "50126",
	} {
		r, err := Open(t.Context(), strings.NewReader("id,to,at\n"+rows), staff, Options{})
		if err != nil {
			t.Fatal(err)
		}
		row, _ := r.Next()
		if got := row.Field("to") + row.Field("at"); got != want || row.Err != nil {
			t.Errorf("%q gives %q (%v), want %q", rows, got, row.Err, want)
		}
	}
}

func TestTimesOfStrictWorkbooksAreRounded(t *testing.T) {
	for value, want := range map[string]string{
		"10:59:59.9999999999984025": "11:00:00", "T08:30:00Z": "08:30:00", "PT0H11M0.000S": "00:11:00", "P1DT1H29M59.9999S": "25:30:00",
	} {
		if got, err := new(workbook).cellText(value, "d", 0); got != dateMark+want {
			t.Errorf("%s gives %q (%v), want %s", value, got, err, want)
		}
	}
}
