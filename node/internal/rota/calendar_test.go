package rota

import (
	"strings"
	"testing"
	"time"

	ics "github.com/arran4/golang-ical"

	"github.com/punchclock/punchclock/node/attendance"
)

func TestCalendarParses(t *testing.T) {
	settings, site := attendance.DefaultSettings("Europe/Berlin"), strings.Repeat("مطعم, ", 8)+"Soho"
	settings.Workplace = &attendance.Workplace{Sites: []attendance.Site{{ID: "soho", Name: site}}, Jobs: []attendance.Job{{ID: "bar", Name: "Bar"}}}
	begin := time.Date(2026, 3, 28, 21, 0, 0, 0, time.UTC) // the clocks go forward in this night
	date, night := attendance.DateOf(begin), &attendance.Shift{Start: 22 * 60, End: 6 * 60, Site: "soho", Job: "bar"}
	m := Member{
		Employee: "anna", From: date, To: date + 6,
		Shifts:   []attendance.DatedShift{{Date: date, Shift: night}, {Date: date + 1, Shift: night}},
		Absences: []attendance.Absence{{Date: date + 1, Kind: "sick", Part: attendance.Full}},
	}
	events := func(want int) []*ics.VEvent {
		t.Helper()
		text, err := Page{Rules: attendance.RuleSet{Settings: []attendance.Settings{settings}}, Members: []Member{m}}.Calendar("ar", begin)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(text) {
			if len(line) > 75+2 || !strings.HasSuffix(line, "\r\n") || strings.Contains(line, "sick") || strings.Contains(line, "anna") {
				t.Errorf("line %q is too long, lacks CRLF or is private", line)
			}
		}
		parsed, err := ics.ParseCalendar(strings.NewReader(text))
		if err != nil || len(parsed.Components) == 0 || len(parsed.Events()) != want {
			t.Fatalf("want %d events, got error %v for\n%s", want, err, text)
		}
		return parsed.Events()
	}
	event := events(1)[0]
	start, _ := event.GetStartAt()
	if end, _ := event.GetEndAt(); !start.Equal(begin) || end.Sub(start) != 7*time.Hour {
		t.Errorf("got %s to %s, want seven hours from %s", start, end, begin)
	}
	if title, place := event.GetProperty(ics.ComponentPropertySummary), event.GetProperty(ics.ComponentPropertyLocation); title.Value != "وردية: Bar" || place.Value != site {
		t.Errorf("got %q at %q, want the job Bar at %q", title.Value, place.Value, site)
	}
	night.Start -= 60
	if id := events(1)[0].Id(); id != event.Id() {
		t.Errorf("moving the shift changed its UID from %s to %s", event.Id(), id)
	}
	m.Shifts = nil
	events(0)
}
