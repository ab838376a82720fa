package store

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
)

// among returns " AND" and the condition that the employee e is within a selection, or "" for everybody. It appends its
// parameters to args, which are those of a companyView's statement from $4 on. Selection.Covers applies the same rule to one
// person.
func among(args *[]any, s board.Selection) string { return amongOrVisiting(args, s, "") }

// amongOrVisiting is like among, but a filter by site also passes people whom the rota has given a shift at that site on
// a date, which is an SQL expression. This never widens the set of people that a manager may see.
func amongOrVisiting(args *[]any, s board.Selection, date string) (sql string) {
	param := func(value any, kind string) string {
		*args = append(*args, value)
		return fmt.Sprintf("$%d::%s", len(*args)+3, kind)
	}
	at := func(sites ...string) string {
		match := ` = ANY (` + param(sites, "text[]") + `)`
		return `e.site` + match + ` OR e.former_site` + match + ` AND e.site_from > ` + param(s.Today.Time(), "date")
	}
	var limit []string
	if len(s.Teams) == 1 {
		limit = append(limit, `e.team = `+param(s.Teams[0], "text"))
	} else if len(s.Teams) > 1 {
		limit = append(limit, `e.team = ANY (`+param(s.Teams, "text[]")+`)`)
	}
	if len(s.Sites) > 0 {
		limit = append(limit, at(s.Sites...))
	}
	if len(limit) > 0 {
		sql = ` AND (` + strings.Join(limit, ` OR `) + `)`
	}
	if s.Team != "" {
		sql += ` AND e.team = ` + param(s.Team, "text")
	}
	switch {
	case s.Site == "":
	case date == "":
		sql += ` AND (` + at(s.Site) + `)`
	default:
		sql += ` AND (` + at(s.Site) + ` OR e.employee_id IN (` + shiftsWithSiteSQL + ` AND s.date = ` + date +
			` AND strpos(s.document, ` + param(siteMember(s.Site), "text") + `) > 0))`
	}
	return sql
}

// shiftsWithSiteSQL selects the people of the shifts that name a site. Its condition is that of the index shifts_sites.
const shiftsWithSiteSQL = `SELECT s.employee_id FROM shifts AS s WHERE HERE(s) AND s.document LIKE '%"site":"%'`

// siteMember returns the text by which a shift's document names a site. An id has no characters that JSON escapes.
func siteMember(site string) string { return `"site":"` + site + `"` }

// inScope is like among for a statement on another table, in which the SQL expression id names the employee.
func inScope(args *[]any, s board.Selection, id string) string {
	if s.Everybody() {
		return ""
	}
	return ` AND EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e) AND e.employee_id = ` + id + among(args, s) + `)`
}

// whereabouts is what decides an employee's site and zone.
type whereabouts struct{ zone, postings string }

const whereaboutsColumns = `coalesce(e.zone, ''), coalesce(e.postings, '')`

// locator works out the sites and time zones of a company's people. It reads the company's rules only when it meets the
// first person with a posting, so a company without sites costs no extra read. It must not be used inside a callback of
// readCompany, because that read calls readCompany itself.
type locator struct {
	read  func() (board.Company, time.Duration, error)
	rules *board.Company
	err   error // the first error
}

func (db *DB) locator(ctx context.Context, home, company string, look board.Look) *locator {
	return &locator{read: func() (board.Company, time.Duration, error) { return db.CompanyRules(ctx, home, company, look) }}
}

// postings parses a person's postings, and reads the company's rules if they are needed. It returns nil once l.err is
// set.
func (l *locator) postings(w whereabouts) (list []attendance.Posting) {
	if w.postings != "" && l.rules == nil && l.err == nil {
		l.rules = new(board.Company)
		*l.rules, _, l.err = l.read()
	}
	if l.err == nil {
		list, l.err = employment.ParsePostings(w.postings)
	}
	return list
}

// zoneOn returns the person's own zone or that of the site on a date, and "" for the company's.
func (l *locator) zoneOn(w whereabouts, d attendance.Date) string {
	postings := l.postings(w)
	if postings == nil {
		return w.zone
	}
	return people.ZoneOn(w.zone, postings, l.rules.On(d).Workplace, d)
}

// member returns the person's sites and zone on the day of an instant.
func (l *locator) member(team string, w whereabouts, at time.Time) board.Member {
	postings := l.postings(w)
	if postings == nil {
		return board.Member{Team: team, Zone: w.zone}
	}
	today := people.CompanyDate(l.rules, at)
	m := people.MemberOn(team, postings, today)
	m.Zone = people.ZoneOn(w.zone, postings, l.rules.On(today).Workplace, today)
	return m
}
