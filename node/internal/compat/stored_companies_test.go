package compat

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
)

// The subjects of this file each have a company of their own, because its size or its rules would change the readings of
// the other subjects.

// tenant is such a company. Its time zone is UTC, so that its shifts and its punches keep their distance all year.
type tenant struct {
	*site
	id, token string
}

func (s *site) newTenant(id string) tenant {
	s.Helper()
	s.run("company", "create", id, "--name="+id, "--home-region="+home, "--time-zone=UTC", s.database())
	c := tenant{site: s, id: id}
	c.token = c.link("manager", "mia")
	return c
}

// link returns the token of a new link for the company.
func (c tenant) link(role, subject string) string {
	c.Helper()
	words := strings.Fields(c.run("link", "create", c.id, subject, "--role="+role, "--token-jwks="+c.links))
	token := words[len(words)-1]
	c.awaitLink(token)
	return token
}

func (c tenant) put(kind, body string) {
	c.Helper()
	if response := c.call(c.token, "POST", "/v1/roster/"+kind+"?rebuild=1", body); !strings.Contains(response, `"refused":[]`) {
		c.Fatalf("the import of %s %.200s gives %s, want no refusal", kind, body, response)
	}
}

// punch records a stretch of work between two hours.
func (c tenant) punch(employee string, day time.Time, from, to int) {
	c.Helper()
	const punch = `{"id":%q,"employee":%q,"kind":%q,"at":%q}`
	c.call(c.token, "POST", "/v1/punches/batch", fmt.Sprintf(`{"punches":[`+punch+`,`+punch+`]}`,
		idAt(day, from), employee, "in", wholeHour(day, from), idAt(day, to), employee, "out", wholeHour(day, to)))
}

// totals returns the export of some dates, once all their days are folded.
func (c tenant) totals(from, to time.Time) (export string) {
	c.Helper()
	c.await("the totals of "+c.id, func() bool {
		export = c.call(c.token, "GET", "/v1/export/totals?format=csv&from="+date(from)+"&to="+date(to), "")
		return strings.Contains(export, "folds_pending=false")
	})
	return export
}

// wantWorked checks a person's time in the export of one date.
func (c tenant) wantWorked(employee string, day time.Time, want time.Duration) {
	c.Helper()
	export := c.totals(day, day)
	rows, _ := parse(export).([]any)
	for _, row := range rows {
		cells := row.(map[string]any)
		if cells["employee"] == employee && cells["worked_seconds"] == fmt.Sprint(want.Seconds()) {
			return
		}
	}
	c.Errorf("the export of %s lacks %v for %s:\n%.2000s", date(day), want, employee, export)
}

// holds reports whether a query about the company finds a row. No route shows what a node has cached in the database.
func (c tenant) holds(query string) (found bool) {
	c.Helper()
	conn, err := pgx.Connect(c.Context(), c.env.DatabaseURL(home))
	if err == nil {
		err = conn.QueryRow(c.Context(), `SELECT EXISTS (`+query+`)`, c.id).Scan(&found)
		err = errors.Join(err, conn.Close(c.Context()))
	}
	if err != nil {
		c.Fatal(err)
	}
	return found
}

// largeCompany is enough people for a company's counts and notes to be stored.
const largeCompany = 501

// newLargeTenant creates a company whose people are employed for one date, so that the node has few days to fold.
func (s *site) newLargeTenant(id string, employed time.Time) tenant {
	c := s.newTenant(id)
	var people strings.Builder
	people.WriteString("employee,name,active_from,active_to\n")
	for i := range largeCompany {
		fmt.Fprintf(&people, "e%d,Person %[1]d,%s,%[2]s\n", i, date(employed))
	}
	c.put("employees", people.String())
	return c
}

// storeCounts stores the counts of a board: a baseline, and the tally of a later fold.
func storeCounts(s *site) func() {
	// The date is over in UTC at every hour, and the release still stores its counts.
	day := closedDay.AddDate(0, 0, 4)
	c := s.newLargeTenant("counted", day)
	counts := func() string {
		var board struct {
			Counts map[string]int
			Total  int
		}
		s.decode(s.call(c.token, "GET", "/v1/days?fresh=1&limit=1&date="+date(day), ""), &board)
		return fmt.Sprintf("%d of %d present", board.Counts["present"], board.Total)
	}
	c.totals(day, day)
	s.await("a baseline", func() bool {
		counts()
		return c.holds(`SELECT 1 FROM timesheets WHERE company_id = $1 AND baseline IS NOT NULL`)
	})
	c.punch("e1", day, 6, 8)
	c.wantWorked("e1", day, 2*time.Hour)
	if !c.holds(`SELECT 1 FROM timesheets WHERE company_id = $1 AND tally <> '{}'`) {
		s.Error("the release has folded a day, and has kept no tally")
	}

	s.watch("the counts of a large board", "1 of 501 present", counts)
	return func() {
		c.punch("e2", day, 6, 8)
		c.wantWorked("e2", day, 2*time.Hour)
		// A node counts the rows for its first read, and meets stored counts only from its second.
		for range 3 {
			s.same("the counts after another punch", "2 of 501 present", counts())
		}
	}
}

// storeNotes stores the note of a settlement that a date was checked, and the figures of that date's report.
func storeNotes(s *site) func() {
	c := s.newLargeTenant("noted", closedDay)
	c.punch("e1", closedDay, 8, 12)
	s.await("the notes of a settlement", func() bool {
		c.totals(closedDay, closedDay)
		return c.holds(`SELECT 1 FROM company_documents WHERE company_id = $1 AND name = 'checked_dates'`)
	})
	if !c.holds(`SELECT 1 FROM days WHERE company_id = $1 AND figures_revision = revision`) {
		s.Error("the release has stored no day with the figures of the report")
	}

	s.watch("the totals of a checked date", ",14400,", func() string { return c.totals(closedDay, closedDay) })
	s.watch("the report of a checked date", `"e1"`, func() string {
		var report struct{ Employees json.RawMessage }
		s.decode(s.call(c.token, "GET", "/v1/attendance-report?from="+date(closedDay)+"&to="+date(closedDay), ""), &report)
		return string(report.Employees)
	})
	return func() {
		// The release's note must not hide a punch that came after it.
		c.punch("e1", closedDay, 13, 15)
		c.wantWorked("e1", closedDay, 6*time.Hour)
	}
}

// storeImportRecords imports a timecard and replaces it by a corrected one. Only the records of those imports let an undo
// bring the first timecard back.
func storeImportRecords(s *site) func() {
	c := s.newTenant("imported")
	c.put("employees", "employee,name\nivan,Ivan Petrov\n")
	importing := func(out string, flags ...string) {
		s.Helper()
		file := s.file("timecard.csv", "Employee ID,Date,In,Out\nivan,"+date(closedDay)+",08:00,"+out+"\n")
		args := []string{"punches", "import", file, "--company=" + c.id, "--endpoint=" + s.url(), "--token-file=" + s.file("importer", c.token)}
		s.run(append(args, flags...)...)
	}
	importing("12:00")
	importing("13:00", "--replace")
	c.wantWorked("ivan", closedDay, 5*time.Hour)

	s.watchGet(c.token, "/v1/imports?from="+date(closedDay)+"&to="+date(closedDay), `"ivan"`)
	return func() {
		importing("13:00", "--undo")
		c.wantWorked("ivan", closedDay, 4*time.Hour)

		var list struct{ Imports []struct{ Import string } }
		s.decode(s.call(c.token, "GET", "/v1/imports", ""), &list)
		if len(list.Imports) != 2 {
			s.Fatalf("the list has %v, want the two imports of the release", list.Imports)
		}
		s.run("punches", "undo", list.Imports[1].Import, "--company="+c.id, "--endpoint="+s.url(), "--token-file="+s.file("importer", c.token))
		c.wantWorked("ivan", closedDay, 0)
	}
}

// watchSettings watches the version of the settings with a date. The list of versions may grow, because a company with a rate for rest
// days gets one with rates by the calendar.
func (c tenant) watchSettings(from time.Time, marker string) {
	c.watch("the settings of "+c.id+" from "+date(from), marker, func() string {
		var page struct{ Entries []json.RawMessage }
		if err := json.Unmarshal([]byte(c.call(c.token, "GET", "/v1/roster/settings?fresh=1", "")), &page); err != nil {
			c.Fatal(err)
		}
		for _, entry := range page.Entries {
			if c.member(string(entry), "effective_from") == date(from) {
				return string(entry)
			}
		}
		return ""
	})
}

// storeOfficeRules stores every rule of rules version 4, a day for each of them that changes hours, and a seal of those days.
func storeOfficeRules(s *site) func() {
	first := closedDay.AddDate(0, 0, -4)
	windowDay := first
	tripDay := first.AddDate(0, 0, 1)
	lunchDay := first.AddDate(0, 0, 2)
	restDay := first.AddDate(0, 0, 3)
	holiday := first.AddDate(0, 0, 4)

	c := s.newTenant("office")
	c.put("settings", fmt.Sprintf(`{"zone":"UTC","effective_from":%q,"calendar":"office","usual_lunch":{"start":"12:00","end":"13:00"},
		"time_off":{"worked":["trip"],"unpaid":["sabbatical"],"sickness_replaces_unpaid":true},
		"pay":{"overtime_tiers":[{"basis":"rest_day","multiplier":2},{"basis":"holiday","multiplier":3}]}}`, date(first)))
	// This version begins after the days below, whose work would otherwise wait for approval.
	c.put("settings", fmt.Sprintf(`{"zone":"UTC","effective_from":%q,"outside_shift":{"short_lunch":true}}`, date(lastDay)))
	c.put("employees", "employee,name\nwei,Wei Zhang\nli,Li Na\n")
	c.put("schedules", fmt.Sprintf(`{"schedule":"alternate","effective_from":%q,"cycle_start":%[1]q,
		"cycle":[null,{"start":"08:00","end":"12:00","start_window_minutes":30}],
		"overtime_tiers":[{"basis":"rest_day","multiplier":2},{"basis":"holiday","multiplier":3}]}`, date(restDay)))
	c.put("assignments", "employee,schedule,from\nli,alternate,"+date(restDay)+"\n")
	c.put("holidays", fmt.Sprintf("calendar,date,name,part\noffice,%s,Rest,rest_day\noffice,%s,Festival,full\n", date(restDay), date(holiday)))
	c.put("absences", "employee,date,kind\nwei,"+date(tripDay)+",trip\n")
	s.call(c.token, "POST", "/v1/shifts?rebuild=1", fmt.Sprintf(`{"changes":[
		{"employee":"wei","date":%q,"shift":{"start":"08:00","end":"12:00","start_window_minutes":60}},
		{"employee":"wei","date":%q,"shift":{"start":"08:00","end":"14:00"}}]}`, date(windowDay), date(tripDay)))
	c.punch("wei", windowDay, 9, 13)
	c.punch("wei", lunchDay, 9, 15)
	c.punch("li", restDay, 8, 10)
	c.punch("wei", holiday, 8, 9)
	c.totals(first, holiday)

	const period = "/v1/periods/office"
	dates := fmt.Sprintf(`"from":%q,"to":%q`, date(first), date(holiday))
	seal := func() (file string) {
		s.call(c.token, "PUT", period, `{`+dates+`,"closed":true,"accept_incomplete":true}`)
		s.await("the seal of "+period, func() bool { return strings.Contains(s.call(c.token, "GET", period+"/seal", ""), `"state":"sealed"`) })
		file = s.call(c.token, "GET", period+"/statements", "")
		s.verifyWithBoth(file)
		return file
	}
	s.writeFixtures("office", seal())
	s.call(c.token, "PUT", period, `{`+dates+`,"closed":false}`)
	c.totals(first, holiday)

	daysOf := func(employee string, day time.Time) string {
		return "/v1/employees/" + employee + "/days?fresh=1&from=" + date(day) + "&to=" + date(day)
	}
	c.watchSettings(attendance.MinDate.Time(), `"zone":"UTC"`)
	c.watchSettings(first, `"sickness_replaces_unpaid":true`)
	c.watchSettings(lastDay, `"short_lunch":true`)
	s.watchGet(c.token, "/v1/roster/schedules?fresh=1", `"start_window_minutes":30`)
	s.watchGet(c.token, "/v1/roster/holidays?fresh=1", `"rest_day"`)
	s.watchGet(c.token, daysOf("wei", windowDay), `"latest_start"`)
	s.watchGet(c.token, daysOf("wei", tripDay), `"worked_seconds":21600`)
	s.watchGet(c.token, daysOf("wei", lunchDay), `"automatic_break_seconds":3600`)
	s.watchGet(c.token, daysOf("li", restDay), `"multiplier":2,"seconds":7200`)
	s.watchGet(c.token, daysOf("wei", holiday), `"multiplier":3,"seconds":3600`)
	return func() {
		before := c.totals(first, holiday)
		s.run("attendance", "rebuild", c.id, "--from="+date(first), "--to="+date(holiday), s.database())
		s.same("the office's totals after a rebuild", before, c.totals(first, holiday))
		seal()
	}
}
