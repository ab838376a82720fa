package paytest

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

var (
	siteIDs = []string{"west", "middle", "east"}
	jobIDs  = []string{"bar", "serving", "kitchen"}
)

// hasSites picks every fifth company. Its sites are up to three hours apart, and its work dates follow the start.
func (r *run) hasSites() bool { return r.seed%5 == 4 }

func (r *run) addSites() {
	r.Zone, r.Workplace = "America/Los_Angeles", &workplace{}
	for i, zone := range []string{"", "America/Denver", "America/New_York"} {
		s := &site{ID: siteIDs[i], Name: siteIDs[i], Zone: zone, zone: r.zone(r.Zone), holidays: r.holidays}
		if zone != "" {
			s.zone, s.Calendar, s.holidays, s.Pay = r.zone(zone), s.ID, map[date]string{}, new(r.randomRules())
		}
		r.Workplace.Sites = append(r.Workplace.Sites, s)
	}
	for _, id := range jobIDs {
		r.Workplace.Jobs = append(r.Workplace.Jobs, object{"job": id, "name": id})
	}
}

func (r *run) addSiteHolidays(from date, count int) {
	var entries []any
	for _, s := range slices.Repeat(r.Workplace.Sites, count) {
		if d := between(r, from, from+27); s.Calendar != "" && s.holidays[d] == "" {
			s.holidays[d] = pick(r, full, full, firstHalf)
			entries = append(entries, object{"calendar": s.Calendar, "date": d, "name": "Holiday", "part": s.holidays[d]})
		}
	}
	r.store("holidays", entries...)
}

// post gives somebody a site and a usual job, and perhaps a move during the dates with punches.
func (r *run) post(p *person, entry object) {
	p.postings = []posting{{r.first - 70, post{pick(r, siteIDs...), pick(r, "", "bar", "serving")}}}
	if r.oneIn(2) {
		p.postings = append(p.postings, posting{between(r, r.first, r.last), post{pick(r, siteIDs...), pick(r, jobIDs...)}})
	}
	entry["postings"] = p.postingsText()
}

func (p *person) postingsText() string {
	var list []string
	for _, posting := range p.postings {
		list = append(list, fmt.Sprintf("%s/%s/%s", posting.from, posting.site, posting.job))
	}
	return strings.Join(list, " ")
}

// changeUsualJob rewrites somebody's first posting, which reaches into the closed run.
func (r *run) changeUsualJob() {
	p := pick(r, r.people...)
	p.postings[0].job = "kitchen"
	r.store("employees", object{"employee": p.id, "name": p.id, "postings": p.postingsText()})
}

// planPosts keeps a date at one site, because the rota refuses two time zones on a date.
func (r *run) planPosts(s *shift) {
	for site := pick(r, "", "", pick(r, siteIDs...)); s != nil; s = s.Next {
		s.Site, s.Job = site, pick(r, "", pick(r, jobIDs...))
	}
}

// nameJobs picks a job at some clock-ins, and switches it during some sessions.
func (r *run) nameJobs(list []punch) []punch {
	for i := range list {
		if list[i].kind == "in" && r.oneIn(3) {
			list[i].job = pick(r, jobIDs...)
		}
	}
	if job := pick(r, jobIDs...); job != list[0].job && list[1].at-list[0].at > 10 && r.oneIn(3) {
		list = slices.Insert(list, 1, punch{kind: "in", at: between(r, list[0].at+5, list[1].at-5), job: job})
	}
	for i := range list {
		list[i].pressed = list[i].job
	}
	return list
}

// correctJobs gives one of everybody's clock-ins another job.
func (r *run) correctJobs() {
	for _, p := range r.people {
		from := r.dice.IntN(len(p.punches)/2 + 1)
		if i := slices.IndexFunc(p.punches[from:], func(e punch) bool { return e.kind == "in" }); i >= 0 {
			e := &p.punches[from+i]
			e.job = pick(r, jobIDs...)
			r.call(r.manager, "POST /v1/corrections", object{
				"id": apitest.IDAt(time.Now()), "employee": p.id, "reason": "as agreed",
				"op": "rekind", "target": e.id, "work_date": p.dateAt(e.at), "kind": "in", "job": e.job,
			}, nil)
		}
	}
}

// exportParts returns everybody's amounts by site and job, named like those of the calculator.
func (r *run) exportParts(from, to date) map[string]amounts {
	var offered struct{ Amounts []string }
	r.call(r.manager, "GET /v1/payroll/amounts", nil, &offered)
	var columns []object
	for _, field := range slices.Concat([]string{"employee", "site", "job"}, offered.Amounts) {
		if !slices.Contains(offered.Amounts, field) || field == "regular_hours" || strings.HasPrefix(field, "overtime_hours:") {
			columns = append(columns, object{"field": field, "label": field})
		}
	}
	undivided := []string{"absence_hours", "holiday_hours", "premium_hours", "standby_hours", "payout_days", "payout_hours", "flexitime_payout_hours"}
	layout := object{"name": "Parts", "separator": ",", "decimal_mark": ".", "columns": columns, "excludes": undivided}
	r.call(r.manager, "PUT /v1/payroll/layouts/parts", layout, nil)
	file := r.call(r.manager, fmt.Sprintf("GET /v1/payroll/export?layout=parts&accept_incomplete=1&fresh=1&from=%s&to=%s", from, to), nil, nil)
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	must(r.t, err)
	people := map[string]amounts{}
	for _, row := range rows[1:] {
		if people[row[0]] == nil {
			people[row[0]] = amounts{}
		}
		for i := 3; i < len(row); i++ {
			people[row[0]][post{row[1], row[2]}.name(rows[0][i])], err = strconv.ParseFloat(row[i], 64)
			must(r.t, err)
		}
	}
	return people
}

// compareParts expects each part within a hundredth of the calculator's, and the parts to add up to the exported total.
func (r *run) compareParts(p *person, got, whole, want amounts) {
	sums, names := amounts{}, maps.Clone(want)
	maps.Copy(names, got)
	var wrong []string
	for _, name := range slices.Sorted(maps.Keys(names)) {
		if name[0] != '/' {
			continue
		}
		sums[name[strings.LastIndex(name, "/")+1:]] += got[name]
		if math.Abs(got[name]-want[name]) > 0.0101 {
			wrong = append(wrong, fmt.Sprintf("%s is %.2f, want %.2f", name, got[name], want[name]))
		}
	}
	for name, sum := range sums {
		if math.Abs(sum-whole[name]) > 0.001 {
			wrong = append(wrong, fmt.Sprintf("the parts of %s add up to %.2f, want %.2f", name, sum, whole[name]))
		}
	}
	if wrong != nil {
		r.fail(p, datesOf(r.first, r.last), strings.Join(wrong, "; "))
	}
}
