package payroll

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// These columns name a site or a job. A layout with any of siteFields splits each person's hours by site, and a layout with
// any of jobFields splits them by job.
var (
	siteFields = []string{"site", "site_name", "site_code"}
	jobFields  = []string{"job", "job_name", "job_code"}
)

// part is a person's hours at one site and in one job.
type part struct {
	site, job string
	amounts   map[string]int64
}

// parts divides the hours by site, by job, by both or not at all. The last part has neither a site nor a job and holds
// whatever the others do not, so every amount is counted once, including those that are not worked hours.
func (h *hours) parts(bySite, byJob bool) (list []part) {
	rest := part{amounts: h.amounts()}
	move := func(site, job string, amounts map[string]int64) {
		if !bySite {
			site = ""
		}
		if !byJob {
			job = ""
		}
		if site == "" && job == "" {
			return
		}
		i, found := slices.BinarySearchFunc(list, part{site: site, job: job}, func(a, b part) int {
			return cmp.Or(cmp.Compare(a.site, b.site), cmp.Compare(a.job, b.job))
		})
		if !found {
			list = slices.Insert(list, i, part{site, job, map[string]int64{}})
		}
		for field, n := range amounts {
			list[i].amounts[field] += n
			rest.amounts[field] -= n
		}
	}
	for _, s := range h.Shares {
		move(s.Site, s.Job, map[string]int64{summary.WorkedHours: s.RoundedSeconds, summary.UnroundedHours: s.Seconds})
	}
	for _, b := range h.Banking {
		move(b.Site, b.Job, summary.AmountsOfBanked(b))
	}
	for i := range h.Lines {
		amounts := make(map[string]int64)
		h.Lines[i].AddTo(amounts)
		move(h.Lines[i].Site, h.Lines[i].Job, amounts)
	}
	// Adjustments can cancel all that a site or a job had.
	list = slices.DeleteFunc(list, func(p part) bool { return !p.hasAny(slices.Collect(maps.Keys(p.amounts))) })
	return append(list, rest)
}

// roundTogether rounds the amounts of the parts to hundredths in such a way that they add up to their rounded total. It
// rounds the running sum, and gives each part the difference between two consecutive rounded sums. No amount changes by
// more than a hundredth, and a zero stays zero.
func roundTogether(parts []part) {
	sums := map[string]int64{}
	for _, p := range parts {
		for field, n := range p.amounts {
			p.amounts[field] = (hundredths(sums[field]+n) - hundredths(sums[field])) * (summary.Unit / 100)
			sums[field] += n
		}
	}
}

func (p *part) hasAny(fields []string) bool {
	return slices.ContainsFunc(fields, func(field string) bool { return p.amounts[field] != 0 })
}

// withoutEmptyRest drops the last part if it has none of these amounts, unless the person would then have no row.
func withoutEmptyRest(parts []part, fields []string) []part {
	if last := len(parts) - 1; last > 0 && !parts[last].hasAny(fields) {
		return parts[:last]
	}
	return parts
}

// entry is the name and the pay code of a site or a job.
type entry struct{ name, payCode string }

// directory has the company's sites and jobs by id.
type directory struct{ sites, jobs map[string]entry }

// directory collects the names and pay codes of sites and jobs. It prefers those in effect at the end of the run. Other
// versions of the settings supply the sites and jobs that were removed before then, or that begin later.
func (r *Export) directory() directory {
	d := directory{map[string]entry{}, map[string]entry{}}
	for _, s := range r.Settings {
		if s.Workplace == nil {
			continue
		}
		put := func(entries map[string]entry, id string, e entry) {
			if _, known := entries[id]; !known || s.EffectiveFrom <= r.To {
				entries[id] = e
			}
		}
		for _, site := range s.Workplace.Sites {
			put(d.sites, site.ID, entry{site.Name, site.PayCode})
		}
		for _, job := range s.Workplace.Jobs {
			put(d.jobs, job.ID, entry{job.Name, job.PayCode})
		}
	}
	return d
}

func (d directory) empty() bool { return len(d.sites)+len(d.jobs) == 0 }

// describe sets the texts of siteFields and jobFields.
func (d directory) describe(p *part, texts map[string]string) {
	site := d.sites[p.site]
	job := d.jobs[p.job]
	texts["site"] = p.site
	texts["site_name"] = cmp.Or(site.name, p.site)
	texts["site_code"] = site.payCode
	texts["job"] = p.job
	texts["job_name"] = cmp.Or(job.name, p.job)
	texts["job_code"] = job.payCode
}

// names lists the sites and the jobs of some shares.
func (d directory) names(shares []attendance.Share) (sites, jobs string) {
	join := func(entries map[string]entry, idOf func(attendance.Share) string) string {
		var list []string
		for _, s := range shares {
			id := idOf(s)
			if name := cmp.Or(entries[id].name, id); name != "" && !slices.Contains(list, name) {
				list = append(list, name)
			}
		}
		return strings.Join(list, ", ")
	}
	return join(d.sites, func(s attendance.Share) string { return s.Site }), join(d.jobs, func(s attendance.Share) string { return s.Job })
}
