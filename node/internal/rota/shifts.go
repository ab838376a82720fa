package rota

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

// between returns the plans of some dates, which the timeline must cover.
func (m *Member) between(from, to attendance.Date, rules *attendance.Rules) []attendance.RosterDay {
	t := m.Timeline
	t.From = from
	t.To = to
	return attendance.RosterOf(t, rules)
}

func (m *Member) on(date attendance.Date, rules *attendance.Rules) *attendance.RosterDay {
	return &m.between(date, date, rules)[0]
}

// usual returns the site and job of a shift that names neither.
func (m *Member) usual(date attendance.Date) (site, job string) {
	posting := attendance.PostingOn(m.Postings, date)
	if len(posting.Jobs) > 0 {
		job = posting.Jobs[0]
	}
	return posting.Site, job
}

// unchain returns the shifts of a date one by one.
func unchain(first *attendance.Shift) (list []attendance.Shift) {
	for s := first; s != nil; s = s.Next {
		list = append(list, *s)
		list[len(list)-1].Next = nil
	}
	return list
}

func chain(list []attendance.Shift) (first *attendance.Shift) {
	for _, s := range slices.Backward(list) {
		s.Next = first
		first = &s
	}
	return first
}

// PairOf returns the day off that is given in return for a date's shifts, or 0.
func PairOf(first *attendance.Shift) attendance.Date {
	for s := first; s != nil; s = s.Next {
		if s.InsteadOf != 0 {
			return s.InsteadOf
		}
	}
	return 0
}

// Unpaired returns a copy of a date's shifts without a day off in return.
func Unpaired(first *attendance.Shift) *attendance.Shift {
	list := unchain(first)
	for i := range list {
		list[i].InsteadOf = 0
	}
	return chain(list)
}

// pairedWith returns a copy of a date's shifts in which the first working shift has a day off in return.
func pairedWith(first *attendance.Shift, off attendance.Date) *attendance.Shift {
	list := unchain(Unpaired(first))
	if i := slices.IndexFunc(list, func(s attendance.Shift) bool { return !s.Standby }); i >= 0 {
		list[i].InsteadOf = off
	}
	return chain(list)
}

// working returns the shifts of a date without standby.
func working(first *attendance.Shift) []attendance.Shift {
	return slices.DeleteFunc(unchain(first), func(s attendance.Shift) bool { return s.Standby })
}

// remaining returns what holidays, time off and the employment leave of the date's shifts of the same kind as s.
func remaining(day *attendance.RosterDay, s *attendance.Shift) attendance.Span {
	if s.Standby {
		return day.Standby
	}
	return day.Expected
}

// standing returns the shifts of a date that are not cancelled.
func standing(day *attendance.RosterDay) []attendance.Shift {
	return slices.DeleteFunc(unchain(day.Shift), func(s attendance.Shift) bool { return remaining(day, &s).From.IsZero() })
}

// occupied returns the span of a date's work and standby, which is zero if it has neither.
func occupied(day *attendance.RosterDay) attendance.Span {
	list := standing(day)
	if len(list) == 0 {
		return attendance.Span{}
	}
	return attendance.Span{From: remaining(day, &list[0]).From, Until: remaining(day, &list[len(list)-1]).Until}
}

// blocks returns the standing shifts of a date, as they could pass to someone else: each with its site and job, and
// without the day off that the member has in return.
func (m *Member) blocks(day *attendance.RosterDay) []attendance.Shift {
	list := standing(day)
	site, job := m.usual(day.Date)
	for i := range list {
		list[i].Site = cmp.Or(list[i].Site, site)
		list[i].Job = cmp.Or(list[i].Job, job)
		list[i].InsteadOf = 0
	}
	return list
}

const minutesPerDay = 24 * 60

// minutes returns the minutes from start until a clock next shows end. Equal times are a whole day apart.
func minutes(start, end attendance.Clock) int {
	return (int(end-start)+minutesPerDay-1)%minutesPerDay + 1
}

// Instant returns the moment at which clocks in loc show the given time on a date. A clock of 24:00 or more falls on a
// following date.
func Instant(date attendance.Date, clock attendance.Clock, loc *time.Location) time.Time {
	year, month, day := date.Time().Date()
	return time.Date(year, month, day, 0, int(clock), 0, 0, loc)
}

// CheckPosts refuses sites and jobs that the settings lack. It also refuses two time zones on one date, because all times
// of a date are read in the zone of its first shift.
func (m *Member) CheckPosts(date attendance.Date, first *attendance.Shift, settings *attendance.Settings) error {
	usual, _ := m.usual(date)
	zoneOf := func(s *attendance.Shift) string { return settings.At(cmp.Or(s.Site, usual)).Zone }
	for s := first; s != nil; s = s.Next {
		switch {
		case s.Site != "" && settings.Workplace.Site(s.Site) == nil:
			return punch.InvalidField("shift.site", "the company has no site %s on %s", s.Site, date)
		case s.Job != "" && settings.Workplace.Job(s.Job) == nil:
			return punch.InvalidField("shift.job", "the company has no job %s on %s", s.Job, date)
		case zoneOf(s) != zoneOf(first):
			return punch.InvalidField("shift.zone", "the shifts of %s are at sites in two time zones, %s and %s; plan them on separate dates", date, zoneOf(first), zoneOf(s))
		}
	}
	return nil
}

// names returns the display names of a site and a job, given their ids. An unknown id is returned unchanged.
func names(w *attendance.Workplace, site, job string) (string, string) {
	if s := w.Site(site); s != nil {
		site = s.Name
	}
	if j := w.Job(job); j != nil {
		job = j.Name
	}
	return site, job
}

// Describe writes the shifts of a date for a message. Its only word is "(standby)", which package notify translates.
func Describe(first *attendance.Shift, w *attendance.Workplace) string {
	var parts []string
	for s := first; s != nil; s = s.Next {
		site, job := names(w, s.Site, s.Job)
		words := []string{s.Start.String() + "–" + s.End.String(), job, site}
		if s.Standby {
			words[0] += " (standby)"
		}
		parts = append(parts, strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), " · "))
	}
	return strings.Join(parts, ", ")
}

// settingsOn returns the version of the settings that is in effect on a date. The first version also applies to earlier
// dates.
func settingsOn(versions []attendance.Settings, date attendance.Date) *attendance.Settings {
	current := &versions[0]
	for i := range versions {
		if s := &versions[i]; s.EffectiveFrom <= date && (s.EffectiveFrom > current.EffectiveFrom || current.EffectiveFrom > date) {
			current = s
		}
	}
	return current
}
