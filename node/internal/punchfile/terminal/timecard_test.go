package terminal

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

// readCard outlines a file's punches in UTC, and its faults as code(column).
func readCard(t *testing.T, text string) string {
	t.Helper()
	moved := attendance.DateOf(time.Date(2026, 12, 8, 0, 0, 0, 0, time.UTC))
	people := &table.TimecardPeople{
		Load: func() ([]table.RosterName, error) {
			return []table.RosterName{
				{ID: "a", Name: "Ana Peña"}, {ID: "m", Name: "Max", Zone: "Asia/Tokyo"}, {ID: "7", Name: "Kim"}, {ID: "k2", Name: "Kim"},
				{ID: "c", Name: "Cy Lee", Postings: []attendance.Posting{{Site: "loop"}, {From: moved, Site: "pier"}}},
			}, nil
		},
		LoadTaken: func([]string) (badges, erased []string, err error) { return []string{"07"}, []string{"M"}, nil },
		LoadCompany: func() (table.TimecardCompany, error) {
			workplace := &attendance.Workplace{
				Sites: []attendance.Site{{ID: "loop", Name: "The Loop", Zone: "America/Chicago"}, {ID: "pier", Name: "Old Pier", PayCode: "20"}},
				Jobs:  []attendance.Job{{ID: "cook", Name: "Line Cook", PayCode: "K1"}, {ID: "host", Name: "Host"}},
			}
			return table.TimecardCompany{
				Settings: []attendance.Settings{{Zone: "UTC", Workplace: workplace}, {EffectiveFrom: moved + 20, Zone: "Europe/Berlin", Workplace: workplace}},
				Answers:  []table.Answer{{Topic: table.TimecardType, Header: "Code", Value: "X9", Meaning: "skip"}},
			}, nil
		},
	}
	code := func(err error) string {
		if e, ok := errors.AsType[*table.Error](err); ok {
			return fmt.Sprintf("%s(%s)", e.Code, e.Column)
		}
		return err.Error()
	}
	r, err := Open(t.Context(), fileOf(text), Config{Company: "acme", Repeated: RepeatedRefuse}, table.Options{People: people})
	if err != nil {
		return code(err)
	}
	var parts []string
	for p, err := r.Next(); !errors.Is(err, io.EOF); p, err = r.Next() {
		if err != nil {
			parts = append(parts, code(err))
		} else {
			post := p.Job + strings.TrimPrefix(p.Source, table.TimecardSource)
			parts = append(parts, strings.TrimSpace(fmt.Sprint(p.Employee, " ", p.Kind, p.At.UTC().Format(" 2/15:04 "), post)))
		}
	}
	if doubts := r.Report().Doubts(); doubts != nil {
		parts = nil
		for _, doubt := range doubts {
			parts = append(parts, strings.TrimSpace(fmt.Sprint("asks ", doubt.Code, " ", doubt.Column)))
		}
	}
	return strings.Join(parts, ", ")
}

const (
	card     = "Employee ID,Date,In,Out"
	cardDay  = "\na,2026-12-07,"
	dayShift = "a in 7/08:00, a out 7/16:00"
)

var timecards = []struct{ name, file, want string }{
	{"ADP", "Position ID,Time,Time Out,Timecard Hours (as Time),Employee Name\nX1,2026-12-07 08:00,2026-12-07 16:00,8:00,\"PENA, Ana\"\n" +
		"k2,2026-12-07 09:00,,0:00,Kim\nX3,,,0:00,Nobody", dayShift + ", k2 in 7/09:00"},
	{"Toggl and Clockify", "User,Start date,Start time,End date,End time,Duration\nMax,2026-12-07,09:00:00,2026-12-08,09:00:00,24:00:00",
		"m in 7/00:00, m out 8/00:00"},
	{"Homebase", "Name,Clock in date,Clock in time,Clock out date,Clock out time,Break start,Break end,Break length,Break type\n" +
		"Ana Peña,December 7 2026,10:00pm,December 8 2026,6:00am,11:00pm,11:10pm,10 min,10 min - Paid\n,,,,,1:00am,1:30am,30 min,30 min - Unpaid\n" +
		"Totals for Ana Peña,,,,,,,,\n-,-,-,-,-,-,-,-,-\nKim,December 7 2026,10:00pm,,,,,,\n,,,,,2:00am,2:30am,,",
		"a in 7/22:00, a out 8/06:00, a break_start 8/01:00, a break_end 8/01:30, unknown_person(name), bad_shift(break_start)"},
	{"Deputy", "Employee Export Code,Employee Name,Date,Start,End,Mealbreak,Status\na,Anita,2026-12-07,08:00:00,16:00:00,00:30:00,Approved",
		"a in 7/08:00, a break_start 7/11:45, a break_end 7/12:15, a out 7/16:00"},
	{"German", "Name;Vorname;Datum;Kommen;Gehen;Pause\nPeña;Ana;17.12.2026;16:00;24:00;0,5\nPeña;Ana;18.12.2026;0:00;0:00;",
		"a in 17/16:00, a break_start 17/19:45, a break_end 17/20:15, a out 18/00:00"},
	{"repeated pairs", card + ",In,Out,Break" + cardDay + "20:00,23:45,0:15,4:00,30", "a in 7/20:00, a out 7/23:45, a in 8/00:15, a out 8/04:00"},
	{"numbered pairs", "Employee,Date,Time In 1,Time Out 1,Time In 2,Time Out 2" + cardDay + "8:00,,,16:00\nKim,2026-12-07,8:00,,,", dayShift + ", unknown_person(name)"},
	{"zones", card + ",Time zone" + cardDay + "9:00,17:00,Europe/Berlin\nm,,2026-12-07T08:00:00Z,,", dayShift + ", m in 7/08:00"},
	{"doubtful rows", card + ",Break" + cardDay + "9:00,5:00," + cardDay + "9:00,9:00," + cardDay + "9:00,late," + cardDay + "9:00,9:30,45",
		"bad_shift(out), bad_shift(out), bad_date(out), bad_shift(break_length)"},
	{"an afternoon without pm", card + ",In,Out" + cardDay + "7:30,11:30,12:30,3:00" + cardDay + "9:00,12:30,1:15,6:00", "bad_shift(out2), bad_shift(in2)"},
	{"a long day with am", card + cardDay + "11:00 AM,1:00 AM", "a in 7/11:00, a out 8/01:00"},
	{"a long day among 24-hour times", card + cardDay + "8:00,16:00\na,2026-12-09,11:00,1:00", dayShift + ", a in 9/11:00, a out 10/01:00"},
	{"the next day in Chinese", card + cardDay + "8:00,次日 09:00\na,2026-12-09,次日00:10,次日 08:00", "a in 7/08:00, a out 8/09:00, a in 10/00:10, a out 10/08:00"},
	{"full-width digits", card + "\na,２０２６/１２/７,８:００,１６:００", dayShift},
	{"another's name", card + ",First name,Last name" + cardDay + "8:00,16:00,Anita,Peña" + cardDay + "17:00,18:00,Cy,Lee", dayShift + ", contradiction(name)"},
	{"unknown out", "employee\ttime\tWeg\na\t2026-12-07 08:00\t16:00", "asks unused_column Weg"},
	{"unknown direction", "employee,time,Key\na,2026-12-07 08:00,Check Out", "asks unexplained Key"},
	{"unknown pair", card + ",PM in,PM out" + cardDay + "8:00,12:00,13:00,17:00", "asks unused_column PM in, asks unused_column PM out"},
	{"unknown break", card + ",Lunch taken" + cardDay + "8:00,16:00,45", "asks unused_column Lunch taken"},
	{"unknown break times", card + ",To lunch,From lunch" + cardDay + "8:00,16:00,12:00,12:30", "asks unused_column To lunch, asks unused_column From lunch"},
	{"unpaid hours", card + ",Unpaid,Total" + cardDay + "8:00,17:00,1,8", "asks unexplained Unpaid, asks other_total"},
	{"rows that are no work", card + ",Type" + cardDay + "8:00,16:00,Work" + cardDay + "12:00,13:00,Unpaid break" + cardDay + "17:00,19:00,Vacation",
		dayShift + ", bad_shift(entry_type), bad_shift(entry_type)"},
	{"unknown type", card + ",What" + cardDay + "8:00,16:00,Bar" + cardDay + "17:00,19:00,PTO", "asks unexplained What"},
	{"time off in other words", card + ",Earning" + cardDay + "8:00,16:00,Regular" + cardDay + "17:00,19:00,Sick Pay", dayShift + ", bad_shift(entry_type)"},
	{"a code that could be either", card + ",Pay Code" + cardDay + "8:00,16:00,Regular" + cardDay + "17:00,19:00,Holiday", "asks unexplained Pay Code"},
	{"a remembered code", card + ",Code" + cardDay + "8:00,16:00,Regular" + cardDay + "17:00,19:00,X9", dayShift},
	{"a deleted row", card + ",Deleted" + cardDay + "8:00,16:00,no" + cardDay + "17:00,19:00,yes", dayShift},
	{"a list with validity and jobs", "employee,time,kind,Valid,Role\na,2026-12-07 08:00,in,yes,Host\na,2026-12-07 09:00,out,no,Host", "a in 7/08:00 host"},
	{"jobs and sites", card + ",Job Title,Location" + cardDay + "8:00,9:00,line cook,20\nm,2026-12-07,8:00,9:00,K1,The Loop",
		"a in 7/08:00 cook.at.pier, a out 7/09:00, m in 7/14:00 cook.at.loop, m out 7/15:00"},
	{"an unknown site", card + ",Store" + cardDay + "8:00,9:00,pier" + cardDay + "10:00,11:00,Uptown", "asks unexplained Store"},
	{"zones by date", card + "\nc,2026-12-07,8:00,\nc,2026-12-08,8:00,\nc,2026-12-28,8:00,", "c in 7/14:00, c in 8/08:00, c in 28/07:00"},
	{"a break when clocks go back", card + ",Break\nc,2026-10-31,22:00,6:00,30", "c in 1/03:00, c break_start 1/07:15, c break_end 1/07:45, c out 1/12:00"},
	{"a break when clocks go forward", card + ",Break\nc,2026-03-07,23:00,7:00,30", "c in 8/05:00, c break_start 8/08:15, c break_end 8/08:45, c out 8/12:00"},
	{"no length", card + ",Break\na,,2026-12-07 08:00,2026-12-07 08:00," + cardDay + "8:00,16:00,n/a", dayShift},
	{"Toast", "Employee Id,Employee,Job Code,Job Title,In Date,Out Date,Auto Clock-out,Total Hours,Unpaid Break Time,Paid Break Time\n" +
		"9001,\"Peña, Ana\",17,Host,12/7/26 8:00 AM,12/7/26 4:00 PM,No,8.00,2.50,0.25", "a in 7/08:00 host, a break_start 7/10:45, a break_end 7/13:15, a out 7/16:00"},
	{"Square", "Employee number,First name,Last name,Clockin date,Clockin time,Clockout date,Clockout time\n" +
		",Cy,Lee,11/1/26,1:30:00 AM CDT,11/1/26,1:15:00 AM CST\n,Cy,Lee,11/2/26,8:00:00 AM EST,,\n,Cy,Lee,7/2/26,8:00:00 AM CST,,",
		"c in 1/06:30, c out 1/07:15, c in 2/13:00, bad_shift(zone)"},
	{"a night under one date", card + cardDay + "22:00,1:00" + cardDay + "1:30,6:00", "a in 7/22:00, a out 8/01:00, bad_shift(in)"},
	{"newest first", card + cardDay + "17:00,18:00" + cardDay + "8:00,16:00", "a in 7/17:00, a out 7/18:00, " + dayShift},
	{"time and pair", card + ",Time" + cardDay + "8:00,16:00,8:00", "ambiguous_column(time)"},
	{"half a pair", "Name,Date,Start time,Duration" + cardDay + "8:00,8:00", "missing_column(out)"},
	{"times without colons", card + cardDay + "800,1600", dayShift},
	{"minutes since midnight", card + cardDay + "540,1020", "bad_date(in)"},
	{"hours with am and pm", card + cardDay + "8 am,4.00PM", dayShift},
	{"dates under an unknown heading", "Employee ID,Päivä,In,Out" + cardDay + "8:00,16:00", "missing_column(date)"},
	{"a break in full-width digits", card + ",Break" + cardDay + "8:00,16:00,６０", "a in 7/08:00, a break_start 7/11:30, a break_end 7/12:30, a out 7/16:00"},
	{"offsets as zones", card + ",Zone" + cardDay + "3:00,11:00,-5.0\n7,2026-12-07,13:30,,UTC+05:30", dayShift + ", 7 in 7/08:00"},
	{"unknown offsets", card + ",tz" + cardDay + "3:00,11:00,-5.0", "asks unused_column tz"},
	{"areas under Zone", card + ",Zone" + cardDay + "8:00,16:00,3", "bad_value(zone)"},
	{"seven equal headings of no use", "Kuka,Date,In,Out" + strings.Repeat(",Custom", 7) + cardDay + "8:00,16:00,,,,,,,", "missing_column(employee)"},
	{"decimals", "Employee ID,Time\n7.0,2026-12-07 08:00", "7 auto 7/08:00"},
	{"ids that are nearly right", card + "\nA,2026-12-07,8:00,16:00\n007,2026-12-07,8:00,", dayShift + ", 7 in 7/08:00"},
	{"a badge that is nearly an id", card + "\n07,2026-12-07,8:00,", "07 in 7/08:00"},
	{"an erased id", card + "\nM,2026-12-07,8:00,", "unknown_person(employee)"},
	{"an unknown id", card + "\nzoe,2026-12-07,8:00,", "asks unknown_employee"},
	{"an id in two forms", card + "\n007,2026-12-07,8:00,\n7,2026-12-08,8:00,", "asks lookalike 007"},
	{"an id with an unknown name", card + ",Name\n007,2026-12-07,8:00,,Zoe Ruiz", "asks lookalike 007"},
	{"a break that is named paid", card + ",Break Name,Break Start,Break End" + cardDay + "8:00,16:00,Paid Break,10:00,10:15", dayShift},
	{"a break that is ticked as paid", card + ",Break,Break Paid" + cardDay + "8:00,16:00,30,Yes", dayShift},
	{"no unpaid break", card + ",Break Start,Break End,Unpaid break,Paid break" + cardDay + "8:00,16:00,10:00,10:15,0.00,0.25", dayShift},
	{"a paid total with the break", card + ",Break Start,Break End,Paid hours" + cardDay + "8:00,16:00,10:00,10:15,8", dayShift},
	{"any total with the break", card + ",Break Start,Break End,Hours" + cardDay + "8:00,16:00,10:00,10:15,8", "asks other_total"},
	{"a second meal", card + ",Break Start,Break End,Unpaid breaks" + cardDay + "8:00,16:00,9:00,9:30,1.00",
		"a in 7/08:00, a break_start 7/09:00, a break_end 7/09:30, a out 7/16:00, a break_start 7/12:30, a break_end 7/13:00"},
	{"a break row that is wrong", card + ",Break Start,Break End" + cardDay + "8:00,16:00,,\n,,,,17:00,17:30", "asks dependent"},
	{"a terminal, or an app", "User ID,Time\n7,2026-12-07 08:00", "ambiguous_column(employee)"},
	{"terminal", "User ID,Time\n8,2026-12-07 08:00", "needs_terminal()"},
	{"nothing lacks", "employee,time,kind,Start,End,Name,Name\na,2026-12-07 08:00,in,#N/A,16:00,,", "a in 7/08:00"},
	{"a list with doubtful dates", "employee,time\na,03/04/2026 08:00", "asks ambiguous_date_order"},
	{"no punch", "employee,time,Created at\na,2026-12-07 08:00,2026-12-07 08:01", "a auto 7/08:00"},
}

func TestTimecards(t *testing.T) {
	for _, c := range timecards {
		if got := readCard(t, c.file); got != c.want {
			t.Errorf("%s: %q gives\n%s, want\n%s", c.name, c.file, got, c.want)
		}
	}
}

func FuzzTimecards(f *testing.F) {
	for _, c := range timecards {
		f.Add(c.file)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := readCard(t, text); strings.ContainsRune(got, '\x1b') {
			t.Fatalf("%q: %q has an escape character", text, got)
		}
	})
}
