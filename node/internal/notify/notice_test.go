package notify

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

func TestAReminderWaitsForADeviceThatMayHoldTheOutOfALongShift(t *testing.T) {
	at := func(hour int) time.Time { return time.Date(2026, 3, 2, hour, 0, 0, 0, time.UTC) }
	n := Notice{Kind: MissingOut, Day: &attendance.Day{
		Shifts:   []attendance.Planned{{Start: at(0), End: at(24)}},
		Sessions: []attendance.Session{{State: attendance.SessionMissingOut, Start: at(0)}},
	}}
	var c Company
	c.Settings = []attendance.Settings{{LongestSessionMinutes: 16 * 60, SilentAfterMinutes: 15}}
	for held, want := range map[int]bool{24: false, 28: true} {
		c.Sources = []board.Source{{Name: "door", LastContact: at(29), ReportedAt: at(29), Waiting: 1, Oldest: at(held)}}
		if got := c.certain(&n, at(29)); got != want {
			t.Errorf("with a punch of hour %d on a device, certain is %t, want %t", held, got, want)
		}
	}
}

func TestANoShowWaitsOnlyForTheDevicesOfItsSites(t *testing.T) {
	at := func(hour int) time.Time { return time.Date(2026, 3, 2, hour, 0, 0, 0, time.UTC) }
	var c Company
	c.Settings = []attendance.Settings{{SilentAfterMinutes: 15, Workplace: &attendance.Workplace{Sites: []attendance.Site{
		{ID: "soho", Kiosks: []string{"front"}}, {ID: "venice", Kiosks: []string{"beach"}},
	}}}}
	for _, tc := range []struct {
		asleep, first, second string
		want                  bool
	}{
		{"beach", "soho", "soho", true}, {"front", "soho", "soho", false}, {"van", "soho", "soho", false},
		{"beach", "soho", "venice", false}, {"beach", "", "", false},
	} {
		c.Sources = []board.Source{{Name: tc.asleep, LastContact: at(7)}}
		n := Notice{Kind: NoShow, Day: &attendance.Day{Site: tc.first, Shifts: []attendance.Planned{
			{Start: at(8), End: at(11), Site: tc.first}, {Start: at(14), End: at(17), Site: tc.second},
		}}}
		if got := c.certain(&n, at(9)); got != tc.want {
			t.Errorf("%+v: certain is %t", tc, got)
		}
	}
}
