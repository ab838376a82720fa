package store

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// atOwnSite returns the settings of the site to which the employee belongs on a date.
func (r *ownVisit) atOwnSite(v *Visit, d attendance.Date) attendance.Settings {
	settings := v.On(d)
	return settings.At(attendance.PostingOn(r.postings, d).Site)
}

// workplace returns what the phone needs for the visit's plan, or nil if the company has neither sites nor jobs.
func (r *ownVisit) workplace(v *Visit) *VisitWorkplace {
	w := new(VisitWorkplace)
	var named *attendance.Workplace // the workplace whose jobs were last added to w
	for _, d := range v.Plan {
		all := v.On(max(d.Date, v.Today)).Workplace
		if all == nil {
			continue
		}
		if all != named {
			addJobs(w, all.Jobs)
			named = all
		}
		posting := attendance.PostingOn(r.postings, d.Date)
		posted := len(r.postings) > 0 && d.Date >= r.postings[0].From
		if posted && !slices.ContainsFunc(w.Postings, func(p attendance.Posting) bool { return p.From == posting.From }) {
			w.Postings = append(w.Postings, posting)
		}
		addSite(w, all.Site(posting.Site))
		for _, shift := range slices.Concat(d.Shifts, d.Standby) {
			addSite(w, all.Site(shift.Site))
		}
	}
	if w.Sites == nil && w.Jobs == nil {
		return nil
	}
	return w
}

func addJobs(w *VisitWorkplace, jobs []attendance.Job) {
	for _, j := range jobs {
		if w.Job(j.ID) == nil {
			w.Jobs = append(w.Jobs, attendance.Job{ID: j.ID, Name: j.Name, Retired: j.Retired})
		}
	}
}

func addSite(w *VisitWorkplace, s *attendance.Site) {
	if s == nil || w.Site(s.ID) != nil {
		return
	}
	shown := attendance.Site{ID: s.ID, Name: s.Name, ClockIn: s.ClockIn}
	if s.ClockIn == attendance.NearSite {
		shown.Area = s.Area
	}
	w.Sites = append(w.Sites, shown)
}
