package attendance_test

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestADateIsWrittenAsPackageTimeWritesIt(t *testing.T) {
	for d := attendance.Date(-1_000_000); d < 4_000_000; d += 997 { // from before the year 0 until after 9999
		want := d.Time().Format(time.DateOnly)
		text, err := d.MarshalText()
		if d.String() != want || string(text) != want || err != nil {
			t.Fatalf("date %d is %q as a string and %q as text (%v), want %q", d, d.String(), text, err, want)
		}
	}
}
