package rosterfile_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

func TestAColumnThatSortsRowsIsReadOrAskedAbout(t *testing.T) {
	const people, absences, holidays = roster.Employees, roster.Absences, roster.Holidays
	base := map[roster.Kind][2]string{
		people: {"employee,name", "e%d,Ann"}, absences: {"employee,date", "e%d,2026-07-06"}, holidays: {"name,date", "Day,2027-01-%02d"},
		roster.Badges: {"employee,badge", "ann,b%d"}, roster.Assignments: {"employee,schedule,from", "e%d,day,2027-01-04"},
	}
	for _, c := range []struct {
		kind                roster.Kind
		header, rows, means string
		want                string // the rows that are created, skipped and refused, and those that each column in doubt holds back
	}{
		{people, "Status", "Active|Terminated", "", "1 0 1"},
		{people, "Status", "Terminated", "", "0 0 1"},
		{people, "Status", "Active|Terminated", "Status:terminated=skip", "1 1 0"},
		{people, "Status,Last day", "A,|T,2026-01-31", "", "2 0 0"},
		{people, "Status,Last day", "A,|T,2026-01-31|T,", "", "1 0 0, Status 2"},
		{people, "Status", "3|0", "", "0 0 0, Status 2"},
		{people, "Status", "Q|Q", "", "0 0 0, Status 2"},
		{people, "Is active", "TRUE|FALSE", "", "1 0 1"},
		{people, "Active", "x|", "", "1 0 0, Active 1"},
		{people, "Terminated?", "|Y", "", "1 0 1"},
		{people, "Lifecycle", "Active|Alumni|Active", "", "2 0 0, Lifecycle 1"},
		{people, "Tila,Last day", strings.Repeat("Töissä,|", 30) + strings.Repeat("Lähtenyt,2026-01-31|", 5) + "Lähtenyt,", "", "5 0 0, Tila 31"},
		{people, "Status", "Full-time|Part-time|On leave", "", "3 0 0"},
		{people, "Gender,Marital status,Grade,State,Notes,Badge status", "F,Separated,Top,NY,left,Sent|M,Single,Low,NY,,Due|F,Single,Low,CA,,Due", "", "3 0 0"},
		{people, "Employment type", "Full-time|Zero hours|Full-time", "", "3 0 0"},
		{absences, "kind,Status", "leave,Genehmigt|leave,Stage 2", "", "1 0 0, Status 1"},
		{absences, "kind,Status", "leave,Stage 2", "", "0 0 0, Status 1"},
		{absences, "kind,Status", "leave,Stage 2", "Status:*=import", "1 0 0"},
		{absences, "kind,Approved", "leave,yes|leave,no|leave,", "", "2 1 0"},
		{absences, "kind,Status,Cancelled", "leave,Approved,0|leave,Approved,1", "", "1 1 0"},
		{absences, "kind,Cancelled", "leave,no|leave,yes|leave,partly", "", "1 1 0, Cancelled 1"},
		{absences, "kind,Workflow", "leave,Done|leave,Rejected by HR", "", "0 0 0, Workflow 2"},
		{absences, "kind,Paid", "leave,Yes|leave,No", "", "1 0 0, Paid 1"},
		{absences, "kind,Paid", "leave,Yes|事假,No", "", "2 0 0"},
		{absences, "kind,Reason,Employee status", "leave,Flight cancelled,Active|leave,,Left", "", "2 0 0"},
		{holidays, "Bundesland", "bundesweit|BY|BE", "Bundesland:BY=import|Bundesland:*=skip", "2 1 0"},
		{holidays, "Gebiet", "|DE-BY|DE-BE", "", "1 0 0, Gebiet 2"},
		{holidays, "Jurisdiction", "nsw|vic", "", "0 0 0, Jurisdiction 2"},
		{holidays, "Type", "Public holiday|Observance", "", "1 1 0"},
		{holidays, "Type", "National|Observance", "", "1 1 0"},
		{holidays, "Class", "Public|Optional", "", "1 0 0, Class 1"},
		{holidays, "isOffDay", "true|false|false|false", "", "3 1 0"}, // 2 and 3 January are a weekend
		{holidays, "备注", "放假|补班", "", "2 0 0"},
		{absences, "kind,Status", "leave,Approved|leave,", "", "1 0 0, Status 1"},
		{roster.Assignments, "Cancelled on", "|2027-01-02", "", "1 0 1"},
		{holidays, "Day,Country,Type", "Friday,DE,Fixed|Monday,DE,Movable|Monday,DE,Fixed", "", "3 0 0"},
		{roster.Badges, "Card status,to", "Active,|Lost,|Lost,2026-01-31", "", "2 1 0"},
		{roster.Assignments, "Status", "Active|Expired|Draft", "", "2 1 0"},
	} {
		lines := []string{base[c.kind][0] + "," + c.header}
		for i, row := range strings.Split(c.rows, "|") {
			lines = append(lines, fmt.Sprintf(base[c.kind][1], i+1)+","+row)
		}
		opts := rosterfile.FileOptions{
			Calendar: "home",
			Means:    strings.FieldsFunc(c.means, func(r rune) bool { return r == '|' }),
		}
		_, in := mustImport(t)
		r, err := in.File(t.Context(), c.kind, strings.NewReader(strings.Join(lines, "\n")), opts)
		got := fmt.Sprint(r.Created, len(r.Skipped), len(r.Refused)-r.Held)
		for _, doubt := range r.Findings.Doubts() {
			got += fmt.Sprint(", ", doubt.Column, " ", doubt.Rows)
		}
		if got != c.want {
			t.Errorf("%s with %s = %s and %q: got %s (%v, %v), want %s", c.kind, c.header, c.rows, c.means, got, err, r.Refused, c.want)
		}
	}
}

func TestABalanceMayHaveItsSignBehindIt(t *testing.T) {
	for _, text := range []string{"3.25-", "3:15 -", "(3.25)"} {
		m, in := mustImport(t)
		r, err := in.File(t.Context(), roster.Employees, strings.NewReader("employee,name,flexitime_from,flexitime_balance\na,A,2026-01-01,"+text), rosterfile.FileOptions{})
		if got := m.employees["a"].Flexitime.Value; got != -11700 {
			t.Errorf("%q gives %d seconds (%v, %v), want -11700", text, got, r.Refused, err)
		}
	}
}
