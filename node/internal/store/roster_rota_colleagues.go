package store

import (
	"cmp"
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/rota"
)

// colleagueSearch finds the people who may work with an employee on some dates. Package rota then compares their shifts.
type colleagueSearch struct {
	v     *companyView
	dates daySpan

	board.Person // the employee, or empty if she is not on the roster
	postings     string
	site         string
	otherSites   []string // her former site, and those of her shifts
}

// queueColleagueSearch reads the employee's own rows.
func (v *companyView) queueColleagueSearch(employee string, dates daySpan) *colleagueSearch {
	me := &colleagueSearch{v: v, dates: dates}
	var former, document string
	row := v.queue(`SELECT e.employee_id, e.name, e.team, coalesce(e.postings, ''), coalesce(e.site, ''), coalesce(e.former_site, '')
		FROM employees AS e WHERE HERE(e) AND e.employee_id = $4`, employee)
	forEach(row, []any{&me.Employee, &me.Name, &me.Team, &me.postings, &me.site, &former}, func() error {
		me.otherSites = append(me.otherSites, former)
		return nil
	})
	shifts := v.queue(`SELECT `+ruleText("s")+` FROM shifts AS s WHERE HERE(s) AND s.employee_id = $4 AND s.date BETWEEN $5 AND $6`,
		employee, dates.first.Time(), dates.last.Time())
	forEach(shifts, []any{&document}, func() error {
		shift, err := parseShift(document, v.company)
		for ; shift != nil; shift = shift.Next {
			me.otherSites = append(me.otherSites, shift.Site)
		}
		return err
	})
	return me
}

// withColleagues returns the employee, followed by her team, the people of her site and of the sites that she visits, and
// visitors to her site. Each group has a statement that an index serves, so a large company costs no more than a small one.
// If they are too many, those of her own site come first, and then those of her team.
func (me *colleagueSearch) withColleagues(ctx context.Context) ([]board.Person, error) {
	type colleague struct {
		board.Person
		site string
	}
	var found []colleague
	var c colleague
	find := func(condition string, args ...any) {
		rows := me.v.queue(`SELECT e.employee_id, e.name, e.team, coalesce(e.site, '') FROM employees AS e WHERE HERE(e) AND e.employee_id <> $4
			AND (e.active_to IS NULL OR e.active_to > $5::date) AND `+condition+` ORDER BY e.employee_id LIMIT $6`,
			append([]any{me.Employee, me.dates.first.Time(), rota.MaxColleagues}, args...)...)
		forEach(rows, []any{&c.Employee, &c.Name, &c.Team, &c.site}, func() error {
			found = append(found, c)
			return nil
		})
	}
	find(`e.team = $7`, me.Team)
	find(`e.team = $7 AND coalesce(e.site, '') = $8`, me.Team, me.site)
	for _, site := range distinct(append(me.otherSites, me.site)) {
		if site != "" {
			find(`e.site <> '' AND e.site = $7`, site)
		}
	}
	if me.site != "" {
		find(`e.former_site <> '' AND e.former_site = $7 AND e.site_from > $5::date`, me.site)
		find(`e.employee_id IN (`+shiftsWithSiteSQL+` AND s.date BETWEEN $5::date AND $7 AND strpos(s.document, $8) > 0)`,
			me.dates.last.Time(), siteMember(me.site))
	}
	if err := me.v.tx.Flush(ctx); err != nil {
		return nil, err
	}

	distance := func(c colleague) (n int) {
		if c.site != me.site {
			n += 2
		}
		if c.Team != me.Team {
			n++
		}
		return n
	}
	slices.SortFunc(found, func(a, b colleague) int { return cmp.Or(distance(a)-distance(b), cmp.Compare(a.Employee, b.Employee)) })
	found = slices.CompactFunc(found, func(a, b colleague) bool { return a.Employee == b.Employee })
	people := []board.Person{me.Person}
	for i := range min(len(found), rota.MaxColleagues) {
		people = append(people, found[i].Person)
	}
	return people, nil
}
