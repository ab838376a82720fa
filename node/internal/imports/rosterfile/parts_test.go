package rosterfile_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestPartsOfDays(t *testing.T) {
	const (
		horilla = "Start Date Breakdown,End Date Breakdown,Requested Days"
		jorani  = "Morning/Afternoon,Morning/Afternoon,Duration"
		times   = "Start Time,End Time"
	)
	for _, c := range []struct {
		dates              int
		header, line, want string
	}{
		{1, horilla, "Second Half,Second Half,0.5", "second_half"},
		{1, horilla, "Full Day,First Half,0.5", "first_half"},
		{3, horilla, "First Half,Second Half,2.0", "first_half full second_half"},
		{1, horilla, "First Half,Second Half,0.5", "days:"},
		{1, jorani, "Morning,Afternoon,1.000", "full"},
		{2, jorani, "Morning,Afternoon,2", "full full"},
		{2, jorani, "Afternoon,Afternoon,1.5", "second_half full"},
		{2, jorani, "Afternoon,Afternoon,2", "days:"},
		{1, jorani, "Afternoon,Morning,", "to_part:"},
		{2, "AM/PM", "AM", "from_part:"},
		{2, "Half day start,Half day end", "0,1", "full first_half"},
		{1, "Half day start,Half day end", "1,0", "from_part:"},
		{1, "Half day", "PM", "second_half"},
		{2, "Half day", "PM", "half_day:"},
		{2, times, "9:00 AM,5:00 PM", "full full"},
		{1, times, "00:00,00:00", "full"},
		{1, times, "22:00,06:00", "full"},
		{1, times + ",Days", "09:00,13:00,1", "full"},
		{1, times + ",Days", "09:00,11:00,0.25", "minutes120"},
		{1, times + ",Duration", "09:00,14:00,4 hours", "minutes240"},
		{1, times + ",Duration", "09:00,16:00,5.5小时", "minutes330"},
		{1, times + ",Duration", "09:00,14:00,4.5", "minutes270"},
		{1, times + ",Duration", "09:00,10:00,1", "minutes60"},
		{1, times + ",Duration", "09:00,13:00,1", "full"},
		{1, times + ",Duration", "09:00,10:00,3 h", "days:"},
		{3, times + ",Duration", "09:00,18:00,24小时", "full full full"},
		{2, times + ",Duration", "09:00,18:00,12小时", "days:"},
		{2, times + ",Duration", "22:00,06:00,8 hours", "days:"},
		{2, times, "13:00,12:00", "start_time:"},
		{1, "Hours", "4.00 hours", "minutes240"},
	} {
		m, in := mustImport(t)
		r, err := in.File(t.Context(), roster.Absences, strings.NewReader(
			fmt.Sprintf("employee,kind,from,to,%s\na,leave,2026-07-01,2026-07-0%d,%s", c.header, c.dates, c.line)), rosterfile.FileOptions{})
		var parts []string
		for _, a := range m.absences {
			parts = append(parts, fmt.Sprintf("%s%.0d", a.Part, a.Minutes))
		}
		if strings.Join(parts, " ") != c.want && !strings.Contains(fmt.Sprint(r.Refused), "invalid: "+c.want) {
			t.Errorf("%+v: got %v, %v, %v", c, parts, r.Refused, err)
		}
	}
}

func TestAnUnusedColumnThatDecidesHoldsItsRowsBack(t *testing.T) {
	for _, c := range []struct {
		kind                       roster.Kind
		header, usual, last, asked string
	}{
		{roster.Employees, "Left on", "", "2026-05-31", "active_to"},
		{roster.Employees, "Employed since", "", "2026-05-31", "active_from"},
		{roster.Employees, "Birthday", "", "1990-05-31", ""},
		{roster.Employees, "Probation end", "", "2026-05-31", ""},
		{roster.Absences, "Slot", "Full day", "PM", "part"},
		{roster.Absences, "Slot", "Full day", "Full day", ""},
		{roster.Absences, "Is half", "No", "Yes", "half_day"},
		{roster.Absences, "Amount", "1", "0.5", "days"},
		{roster.Absences, "Amount", "8.00 hours", "4.00 hours", "hours"},
		{roster.Absences, "Total hours", "8", "7.5", "total_hours"},
		{roster.Absences, "Days remaining", "1", "0.5", ""},
		{roster.Absences, "Away at", "", "13:00", "start_time"},
		{roster.Absences, "Entered", "", "2026-05-31 13:00", ""},
	} {
		header, cells := "employee,name,", "E,"
		if c.kind == roster.Absences {
			header, cells = "employee,kind,date,", "leave,2026-07-01,"
		}
		var file strings.Builder
		fmt.Fprintln(&file, header+c.header)
		for i := range 300 {
			fmt.Fprintf(&file, "e%d,%s\n", i, cells+c.usual)
		}
		fmt.Fprintln(&file, "z,"+cells+c.last)
		_, in := mustImport(t)
		r, err := in.File(t.Context(), c.kind, strings.NewReader(file.String()), rosterfile.FileOptions{})
		offered := strings.Contains(strings.Join(r.Findings.Lines("line"), " "), "--map '"+c.asked+"="+c.header)
		if lastIsHeld := r.Held > 0 && r.Refused[r.Held-1].Number == 302; offered != (c.asked != "") || lastIsHeld != offered {
			t.Errorf("%+v: got %s, %v, %q", c, &r, err, r.Findings.Lines("line"))
		}
		opts := rosterfile.FileOptions{Ignore: []string{c.header}}
		if r, err := in.File(t.Context(), c.kind, strings.NewReader(file.String()), opts); r.Created != 301 {
			t.Errorf("%+v: ignoring the column gives %s, %v", c, &r, err)
		}
	}
}
