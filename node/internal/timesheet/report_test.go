package timesheet

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

var (
	nineInShanghai = time.Date(2026, 10, 12, 9, 0, 0, 0, time.FixedZone("", 8*3600))
	officeShift    = []attendance.Planned{{Start: nineInShanghai, End: nineInShanghai.Add(9 * time.Hour)}}
	nightShift     = []attendance.Planned{{Start: nineInShanghai.Add(13 * time.Hour), End: nineInShanghai.Add(21 * time.Hour)}}
)

// stay returns a session whose ends are counted from nine o'clock.
func stay(in, out time.Duration) []attendance.Session {
	return []attendance.Session{{
		In: &attendance.Stamp{At: nineInShanghai.Add(in)}, Out: &attendance.Stamp{At: nineInShanghai.Add(out)},
		Start: nineInShanghai.Add(in), End: nineInShanghai.Add(out),
	}}
}

func TestReportFiguresOfADay(t *testing.T) {
	type day = attendance.Day
	for name, c := range map[string]struct {
		day  day
		want Figures
	}{
		"no-show":               {day{Shifts: officeShift, Status: attendance.Absent}, Figures{Due: 1, NoShow: 1}},
		"silent device":         {day{Shifts: officeShift, Status: attendance.NotKnownYet}, Figures{Due: 1}},
		"before the shift":      {day{Shifts: officeShift, Status: attendance.Expected}, Figures{}},
		"excused":               {day{Shifts: officeShift, Status: attendance.OnLeave}, Figures{}},
		"weekly target":         {day{Shifts: officeShift, Status: attendance.Off}, Figures{}},
		"early on a day off":    {day{Sessions: stay(-3*time.Hour, 0)}, Figures{Attended: 1}},
		"rest of a night shift": {day{Sessions: stay(-11*time.Hour, -3*time.Hour)}, Figures{}},
		"only a clock-out":      {day{Marks: []attendance.Mark{attendance.MarkMissingIn}}, Figures{Attended: 1, MissingPunch: 1}},
		"half a split shift": {
			day{Shifts: officeShift, Sessions: stay(0, time.Hour), Marks: []attendance.Mark{attendance.MarkMissedShift}}, Figures{Due: 1, Attended: 1, NoShow: 1},
		},
		"a lone tap after the shift": {
			day{Shifts: officeShift, Sessions: stay(9*time.Hour, 9*time.Hour), Marks: []attendance.Mark{attendance.MarkMissingOut, attendance.MarkMissedShift}},
			Figures{Due: 1, Attended: 1, MissingPunch: 1},
		},
		"a skipped night after the rest of another": {
			day{Shifts: nightShift, Sessions: stay(-11*time.Hour, -3*time.Hour), Marks: []attendance.Mark{attendance.MarkMissedShift}}, Figures{Due: 1, NoShow: 1},
		},
		"rounded overtime": {day{Totals: attendance.Totals{OvertimeDaily: 70, OvertimeDailyRounded: 60, OvertimeWeeklyRounded: 120}}, Figures{Overtime: 180}},
	} {
		c.day.Date = attendance.DateOf(nineInShanghai)
		if got := FiguresOf(&c.day); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestReportArrivals(t *testing.T) {
	const none = -1
	for _, c := range []struct {
		offset time.Duration
		late   int64
		bin    int
	}{
		{-time.Hour, 0, 0}, {-30 * time.Minute, 0, 0}, {-29 * time.Minute, 0, 1}, {0, 0, 6}, {time.Millisecond, 0, 6}, {time.Second, 1, 7},
		{30 * time.Minute, 1800, 12}, {time.Hour, 3600, 13}, {time.Hour, 0, none}, {10 * time.Hour, 60, none},
	} {
		sessions := append(stay(-5*time.Hour, -4*time.Hour), stay(c.offset, 11*time.Hour)...)
		var got Arrivals
		got.add(&attendance.Day{Shifts: officeShift, Sessions: sessions, Totals: attendance.Totals{Late: c.late}})
		if slices.Index(got[:], 1) != c.bin {
			t.Errorf("an arrival at %s, late by %d s, gives %v, want the bin %d", c.offset, c.late, got, c.bin)
		}
	}
}
