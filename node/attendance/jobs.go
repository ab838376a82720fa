package attendance

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// post is a site and a job. Either may be empty.
type post struct{ site, job string }

// stint is the time that an employee spends at one post. It lasts from its start until the next stint begins.
type stint struct {
	from int64
	post
}

// Share is the work at one site, in one job and at one rate. The shares of a day add up to its worked time and to its
// overtime, except for work that is banked or has neither a site nor a job.
type Share struct {
	Site     string `json:"site,omitempty"`
	Job      string `json:"job,omitempty"`
	Overtime bool   `json:"overtime,omitzero"`
	// Multiplier is that of an overtime tier. It is 0 for regular work, and for overtime without tiers.
	Multiplier     float64 `json:"multiplier,omitzero"`
	Seconds        int64   `json:"seconds"`
	RoundedSeconds int64   `json:"rounded_seconds"` // computed from each day's rounded worked time
}

// AddShares returns a plus b, ordered by site, job and rate, and without the shares that come to zero.
func AddShares(a, b []Share) (sum []Share) {
	for _, s := range slices.Concat(a, b) {
		i, found := slices.BinarySearchFunc(sum, s, func(x, y Share) int {
			return cmp.Or(cmp.Compare(x.Site, y.Site), cmp.Compare(x.Job, y.Job),
				cmp.Compare(flag(x.Overtime), flag(y.Overtime)), cmp.Compare(x.Multiplier, y.Multiplier))
		})
		if !found {
			sum = slices.Insert(sum, i, s)
			continue
		}
		sum[i].Seconds += s.Seconds
		sum[i].RoundedSeconds += s.RoundedSeconds
	}
	return slices.DeleteFunc(sum, func(s Share) bool { return s.Seconds == 0 && s.RoundedSeconds == 0 })
}

// SubtractShares returns a minus b, in the form of AddShares.
func SubtractShares(a, b []Share) []Share {
	b = slices.Clone(b)
	for i := range b {
		b[i].Seconds = -b[i].Seconds
		b[i].RoundedSeconds = -b[i].RoundedSeconds
	}
	return AddShares(a, b)
}

func (e *event) namesJob() bool { return e.job != "" && e.skip == counts && !e.is(punch.Out) }

// switchesJob reports whether a tap is a clock-in that names a different job than the open session has. Such a tap
// continues the session instead of starting a new one. A clock-in with the same job is an ordinary second clock-in, so
// that a forgotten clock-out still shows.
//
// A switch remains a switch if its job is corrected later. A clock-in that returns to the earlier job is a switch too,
// even if the switch before it was voided or is part of the same tap.
func (p *pairing) switchesJob(t *tap) bool {
	f := p.f
	e := &f.events[t.last]
	if !e.is(punch.In) || e.job == "" || len(p.open) == 0 {
		return false
	}
	s := &f.sessions[p.open[len(p.open)-1]]
	if s.followed || e.sec > s.latestOut || p.returnsAfterGap(s, t) {
		return false
	}
	if s.plan != t.plan && !p.continuesNight(s, t) {
		return false
	}
	for i := t.last - 1; i >= s.in; i-- {
		switch before := &f.events[i]; {
		case i > s.in && (before.job == "" || before.is(punch.Out)):
		case before.job != e.job || before.pressedJob != e.pressedJob:
			return true
		case i < t.first && before.skip == counts:
			return false
		}
	}
	return false
}

// returnsAfterGap reports whether a tap is the arrival for a later shift of the date. That is the case if it is no
// further from that shift's start than half the gap before it, is the session's first punch in that time, and the session
// began before the gap.
func (p *pairing) returnsAfterGap(s *session, t *tap) bool {
	f := p.f
	blocks := f.plans[s.plan].blocks
	for i := 1; i < len(blocks); i++ {
		gap := interval{blocks[i-1].end, blocks[i].start}
		middle := gap.start + gap.length()/2
		at := f.events[t.first].sec
		if s.start >= gap.start || at < middle || at >= middle+gap.length() {
			continue
		}
		previous := t.first - 1
		for previous > s.in && f.events[previous].skip != counts {
			previous--
		}
		if e := &f.events[previous]; e.sec < middle && !e.is(punch.BreakStart) {
			return true
		}
	}
	return false
}

// continuesNight reports whether a tap after the day boundary can belong to an unplanned session of the date before. It is
// rather a new arrival after a forgotten clock-out if a shift explains either of them, if it comes very late, or if the
// clock-out that follows could not close the session.
func (p *pairing) continuesNight(s *session, t *tap) bool {
	f := p.f
	at := f.events[t.last].sec
	evening := &f.plans[s.plan]
	morning := &f.plans[t.plan]
	switch {
	case at > s.start+longSession,
		evening.hasRoster && s.start < evening.roster.end,
		morning.hasRoster && at >= morning.roster.start-shiftMargin:
		return false
	case p.firstOut == nil:
		return true
	default:
		return p.firstOut.kind == punch.Out && f.events[p.firstOut.last].sec <= s.latestOut
	}
}

// stintsOf lists the stints of a session in order. A job that a punch names applies until another punch names one, or
// until the clock-out. Where no punch has named a job, it is the shift's job, or else the employee's usual one. The site
// is that of the kiosk at which the employee clocked in, or else the planned one.
func (w *dayWork) stintsOf(s *session) []stint {
	f := w.f
	p := &w.f.plans[s.plan]
	workplace := p.settings.Workplace
	end := s.end
	if s.state == SessionOpen {
		end = s.latestOut
	}
	planned := []stint{{s.start, p.postAt(s.start)}}
	for i, b := range p.blocks {
		if i > 0 && s.start < p.blocks[i-1].end && b.start < end {
			planned = append(planned, stint{b.start, b.post})
		}
	}
	var named []stint
	for i := s.in; i < len(f.events) && (i == s.in || (f.events[i].sec < end && i != s.out)); i++ {
		switch e := &f.events[i]; {
		case !e.namesJob():
		case workplace.Job(e.job) == nil:
			w.mark(MarkUnknownJob)
		case i == s.in:
			named = append(named, stint{s.start, post{job: e.job}})
		default:
			named = append(named, stint{max(e.sec, s.start), post{job: e.job}})
			if dateAt(e.sec, p.loc) == w.own.date || p.settings.WorkDate != BySplit {
				w.day.Switches = append(w.day.Switches, *w.stamp(e))
			}
		}
	}
	if slices.ContainsFunc(named, func(s stint) bool { return !p.hasJob(&f.in, s.job) }) {
		w.mark(MarkUnassignedJob)
	}
	all := slices.Concat(planned, named)
	slices.SortStableFunc(all, func(a, b stint) int { return cmp.Compare(a.from, b.from) })
	kiosk := cmp.Or(workplace.SiteOf(f.events[s.in].source), &Site{})
	for i := range all {
		plan := postOf(planned, all[i].from)
		all[i].post = post{cmp.Or(kiosk.ID, plan.site), cmp.Or(postOf(named, all[i].from).job, plan.job)}
	}
	return all
}

// hasJob reports whether the employee's posting or one of the date's shifts has a job.
func (p *plan) hasJob(t *Timeline, job string) bool {
	for shift := p.withStandby; shift != nil; shift = shift.Next {
		if shift.Job == job {
			return true
		}
	}
	return slices.Contains(PostingOn(t.Postings, p.date).Jobs, job)
}

// postOf returns the post at an instant, which is empty before the first stint.
func postOf(stints []stint, at int64) post {
	i, _ := slices.BinarySearchFunc(stints, at+1, func(s stint, t int64) int { return cmp.Compare(s.from, t) })
	if i == 0 {
		return post{}
	}
	return stints[i-1].post
}

// findStints collects the stints of the date's sessions. A paid pause between two sessions belongs to the stint before
// it.
func (w *dayWork) findStints() {
	for i, part := range w.parts {
		s := &w.f.sessions[part.session]
		if w.f.plans[s.plan].settings.Workplace == nil {
			continue
		}
		stints := w.stintsOf(s)
		first := postOf(stints, part.span.start)
		w.day.Sessions[i].Site = first.site
		w.day.Sessions[i].Job = first.job
		if c := part.counted; c.length() > 0 {
			w.stints = append(w.stints, stint{c.start, postOf(stints, c.start)})
			w.stints = append(w.stints, slices.DeleteFunc(stints, func(s stint) bool { return s.from <= c.start || s.from >= c.end })...)
		}
	}
}

// postedWork is the work at one post, in seconds from the start of the day's exact and of its rounded work.
type postedWork struct {
	post
	exact, rounded interval
}

// workByPost is an iterator over the day's work. The time that rounding adds or removes is attributed to the end of the day, and
// time away counts as the first work of the day.
func (w *dayWork) workByPost(yield func(postedWork) bool) {
	stints := w.stints
	if len(w.work) == 0 {
		stints = nil
	}
	if w.away > 0 && w.own.settings.Workplace != nil {
		stints = slices.Concat([]stint{{post: w.awayPost()}}, stints)
	}
	if len(stints) == 0 {
		stints = []stint{{}}
	}
	worked := w.day.Totals.Worked
	var own interval
	before := workBefore{work: w.work}
	for i, s := range stints {
		own = interval{own.end, worked}
		if i+1 < len(stints) {
			own.end = w.away + before.until(stints[i+1].from)
		}
		open := own
		if own.end == worked {
			open.end += secondsPerDay
		}
		if own.length() > 0 && !yield(postedWork{s.post, own, open}) {
			return
		}
	}
}

// shares divides the day's work among its posts and pay rates. Overtime is attributed to the last work of the day, with
// the highest rate last, because that is when the overtime thresholds were passed. Only a holiday's hours can come earlier.
func (w *dayWork) shares() {
	if len(w.stints) == 0 && (w.away == 0 || w.own.settings.Workplace == nil) {
		return
	}
	rounded := w.day.Rounding.Round(w.day.Totals.Worked)
	rated := w.ratedOvertime()
	var all []Share
	for at := range w.workByPost {
		if at.post == (post{}) {
			continue
		}
		overtimeOf := func(r ratedWork) Share {
			return Share{at.site, at.job, true, r.multiplier, overlap(r.exact, at.exact), overlap(r.rounded, at.rounded)}
		}
		regular := Share{Site: at.site, Job: at.job, Seconds: at.exact.length(), RoundedSeconds: clip(at.rounded, interval{0, rounded}).length()}
		for _, r := range rated {
			overtime := overtimeOf(r)
			regular.Seconds -= overtime.Seconds
			regular.RoundedSeconds -= overtime.RoundedSeconds
			all = append(all, overtime)
		}
		all = append(all, regular)
		for _, r := range w.banked {
			all = SubtractShares(all, []Share{overtimeOf(r)})
		}
	}
	w.day.Shares = AddShares(nil, all)
}
