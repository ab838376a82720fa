package change

import (
	"cmp"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// posts reports whether an entry sets a person's postings, which are her site and her jobs from a date on.
func posts(e *roster.Employee) bool { return e.Site.Set || e.Jobs.Set || e.Postings.Set }

// postingsAfter returns a person's postings with an entry applied.
func (d *decision) postingsAfter(old []attendance.Posting, e *roster.Employee) (list []attendance.Posting, err error) {
	if !posts(e) {
		return old, nil
	}
	list = old
	if e.Postings.Set {
		if list, err = d.readPostings(e.Postings.Value); err != nil {
			return nil, err
		}
	}
	if list, err = d.repost(list, e); err != nil {
		return nil, err
	}
	first, differ := employment.FirstDifference(old, list)
	if !differ {
		return old, nil
	}
	if err := d.checkPostings(list); err != nil {
		return list, err
	}
	if _, stored := d.stored.People[e.ID]; stored {
		return list, d.spareOldDays(first)
	}
	return list, nil
}

// readPostings parses the complete list of a person's postings. It accepts retired sites and jobs, because the list
// includes the past.
func (d *decision) readPostings(text string) ([]attendance.Posting, error) {
	list, err := employment.ParsePostings(text)
	if err != nil {
		return nil, punch.InvalidField("postings", "%s", err)
	}
	if len(list) > maxPostings {
		return nil, errPostings
	}
	for _, p := range list {
		w := d.workplaceFrom(p.From)
		if err := sitesOf(w).exist("postings", p.Site); err != nil {
			return nil, err
		}
		if err := jobsOf(w).exist("postings", p.Jobs...); err != nil {
			return nil, err
		}
	}
	return employment.CompactPostings(list), nil
}

// repost applies an entry's site and jobs from the entry's date on. If the entry has no date, they apply from today, or
// from the beginning if the person is new or the company has no punch from before today. Without a date, a value that the
// person already has today changes nothing, so that importing the same file again does not cancel a planned move.
func (d *decision) repost(list []attendance.Posting, e *roster.Employee) ([]attendance.Posting, error) {
	asOf := cmp.Or(e.SiteFrom, d.today)
	from := asOf
	held := attendance.PostingOn(list, asOf)
	w := d.workplaceFrom(asOf)
	if _, stored := d.stored.People[e.ID]; e.SiteFrom == 0 && (!stored || d.stored.FirstPunch >= d.today) {
		from = attendance.MinDate
	}
	if e.Site.Set {
		site, err := sitesOf(w).find("site", e.Site.Value, held.Site)
		if err != nil {
			return nil, err
		}
		if site != held.Site || e.SiteFrom != 0 {
			list = employment.Repost(list, from, func(p *attendance.Posting) { p.Site = site })
		}
	}
	if e.Jobs.Set {
		jobs, err := jobsOf(w).findAll("jobs", e.Jobs.Value, held.Jobs)
		if err != nil {
			return nil, err
		}
		if !slices.Equal(jobs, held.Jobs) || e.SiteFrom != 0 {
			list = employment.Repost(list, from, func(p *attendance.Posting) { p.Jobs = jobs })
		}
	}
	return list, nil
}

var errPostings error = punch.InvalidField("postings", "a person may have at most %d changes of site or jobs", maxPostings)

// checkPostings validates a person's postings. It allows only one future change of site, because the database columns by
// which queries select the people of a site can hold only one (see employment.LastMove).
func (d *decision) checkPostings(list []attendance.Posting) error {
	if len(list) > maxPostings {
		return errPostings
	}
	var site string
	var ahead []string
	for _, p := range list {
		if len(p.Jobs) > maxOwnJobs {
			return punch.InvalidField("jobs", "a person may have at most %d jobs, has %d", maxOwnJobs, len(p.Jobs))
		}
		if len(slices.Compact(slices.Sorted(slices.Values(p.Jobs)))) < len(p.Jobs) || slices.Contains(p.Jobs, "") {
			return punch.InvalidField("postings", "must name each job once, has %q", strings.Join(p.Jobs, ","))
		}
		if p.Site != site && p.From > d.today {
			ahead = append(ahead, p.From.String())
		}
		site = p.Site
	}
	if len(ahead) > 1 {
		return refuse(punch.Conflict, "site", "only one change of site can be planned, and there would be one on %s and one on %s; "+
			"give the shifts of a short stay their own site instead", ahead[0], ahead[1])
	}
	return nil
}
