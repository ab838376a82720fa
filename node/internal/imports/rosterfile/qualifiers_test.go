package rosterfile_test

import (
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestColumnsThatChangeALinesMeaning(t *testing.T) {
	for _, c := range []struct {
		kind                      roster.Kind
		header, good, bad, reason string
	}{
		{roster.Absences, "employee,kind,date,Days", "a,leave,2026-07-06,1.00", "b,leave,2026-07-06,3", "days"},
		{roster.Absences, "employee;kind;date;Tage;part", "a;leave;2026-07-06;0,5;am", "b;leave;2026-07-06;0,5;", "days"},
		{roster.Absences, "employee,kind,from,to,Duration", "a,leave,2026-07-06,2026-07-17,10 days", "b,leave,2026-07-06,2026-07-06,Half day", "days"},
		{roster.Absences, "employee,kind,date,Amount,Unit", "a,leave,2026-07-06,1,days", "b,leave,2026-07-06,3,days", "days"},
		{roster.Absences, "employee,kind,date,Half day", "a,leave,2026-07-06,No", "b,leave,2026-07-06,Yes", "half_day"},
		{roster.Absences, "employee,kind,date,from,to", "a,leave,2026-07-06,,", "b,leave,2026-01-05,,2026-07-06", "from"},
		{roster.Holidays, "calendar,name,date,End date", "c,A,2026-07-06,2026-07-06", "c,B,2026-12-24,2026-12-26", "to"},
		{roster.Holidays, "calendar,name,date,Half day", "c,A,2026-07-06,0", "c,B,2026-12-24,1", "half_day"},
		{roster.Assignments, "employee,schedule,from,Valid to", "a,s,2026-07-06,9999-12-31", "b,s,2026-07-06,2026-07-31", "to"},
	} {
		t.Run(c.header, func(t *testing.T) {
			_, in := mustImport(t)
			r, err := in.File(t.Context(), c.kind, strings.NewReader(c.header+"\n"+c.good+"\n"+c.bad), rosterfile.FileOptions{})
			wantRefused(t, r, err, "line 3: invalid: "+c.reason)
		})
	}
}

func TestUnapprovedAbsencesAreSkipped(t *testing.T) {
	m, in := mustImport(t)
	r, err := in.File(t.Context(), roster.Absences, strings.NewReader("employee,date,kind,Status,remove\n"+
		"a,2026-07-06,leave,Rejected,\na,2026-07-06,sick,Approved,\nb,2026-07-06,leave,Pendiente,\nc,2026-07-06,leave,Canceled,yes\n"), rosterfile.FileOptions{})
	if err != nil || len(r.Skipped) != 2 || len(m.absences) != 2 || m.absences[0].Kind != "sick" || !m.absences[1].Remove {
		t.Errorf("%s, %v, %+v; want the sickness and the removal", &r, err, m.absences)
	}
}

func TestHolidaysOfSeveralRegionsAreNotMixed(t *testing.T) {
	const file = "Datum;Feiertag;Bundesland\n2027-01-06;Drei Könige;BY\n2027-03-08;Frauentag;BE\n"
	m, in := mustImport(t)
	opts := rosterfile.FileOptions{
		Calendar: "berlin",
	}
	if r, err := in.File(t.Context(), roster.Holidays, strings.NewReader(file), opts); r.Held != 2 || len(m.holidays) > 0 {
		t.Fatalf("%v, %+v; want both held back", err, m.holidays)
	}
	opts.Map = map[string]string{"calendar": "Bundesland"}
	if _, err := in.File(t.Context(), roster.Holidays, strings.NewReader(file), opts); err != nil || m.holidays[1].Calendar != "BE" {
		t.Errorf("%v, %+v; want a calendar for each region", err, m.holidays)
	}
}

func TestDryRunShowsDatesInTheEmployeesZone(t *testing.T) {
	_, in := mustImport(t)
	in.Change.DryRun = true
	r, err := in.File(t.Context(), roster.Employees, strings.NewReader("employee,name,zone,active_from\na,A,Asia/Tokyo,2026-07-06\n"), rosterfile.FileOptions{})
	if err != nil || !strings.HasSuffix(r.Planned[0], "from 2026-07-06") {
		t.Errorf("%q, %v; want the date in the file", r.Planned, err)
	}
}
