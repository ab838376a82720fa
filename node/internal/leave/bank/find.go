package bank

import (
	"cmp"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// found says where the hours of a Settled record lie in some versions of its days.
type found struct {
	offset Offset
	kept   map[attendance.Date][]attendance.Banked // the offset's changes of the account, by date
	paid   int64                                   // the seconds that the work date would otherwise pay
	gone   []attendance.Banked                     // the hours that the days no longer have
}

// tier orders the parts of the days in which settled hours are looked for.
type tier float64

const (
	ownBank tier = iota
	ownOvertime
	movedBank
	movedOvertime
	ownRegular
)

// place is a part of a day in which settled hours can lie.
type place struct {
	tier   tier
	date   attendance.Date
	share  attendance.Share   // its RoundedSeconds are those that no settled hours have taken yet
	banked *attendance.Banked // nil for paid work
	limits []*int64           // the seconds that may still be taken from this and other places together
}

// find looks for the settled hours. It takes the pairs of hours and places in the order of their fit, so that hours whose terms are
// unchanged find their own place.
func (s *Settled) find(days map[attendance.Date]*summary.Summary) found {
	f := found{offset: Offset{WorkDate: s.WorkDate}, kept: make(map[attendance.Date][]attendance.Banked)}
	left := slices.Clone(s.Hours)
	type pair struct {
		hours *attendance.Banked
		at    *place
	}
	var pairs []pair
	places := s.places(days)
	for i := range left {
		for _, at := range places {
			pairs = append(pairs, pair{&left[i], at})
		}
	}
	slices.SortStableFunc(pairs, func(x, y pair) int { return slices.Compare(x.at.distance(x.hours), y.at.distance(y.hours)) })
	for _, p := range pairs {
		if seconds := p.at.take(p.hours.RoundedSeconds); seconds > 0 {
			part := partOf(*p.hours, seconds)
			p.hours.Seconds -= seconds
			p.hours.RoundedSeconds -= seconds
			p.hours.TimeOffSeconds -= part.TimeOffSeconds
			f.keep(part, p.at)
		}
	}
	f.gone = attendance.AddBanked(nil, left)
	return f
}

func (s *Settled) places(days map[attendance.Date]*summary.Summary) (list []*place) {
	addBank := func(t tier, date attendance.Date, limits ...*int64) {
		for i, b := range days[date].Banking {
			share := attendance.Share{Site: b.Site, Job: b.Job, Overtime: true, Multiplier: b.Multiplier, RoundedSeconds: b.RoundedSeconds}
			list = append(list, &place{t, date, share, &days[date].Banking[i], limits})
		}
	}
	addPaid := func(t tier, date attendance.Date, limits ...*int64) {
		for _, share := range days[date].PaidShares() {
			if share.Overtime == (t != ownRegular) {
				list = append(list, &place{t, date, share, nil, limits})
			}
		}
	}
	own := days[s.WorkDate]
	newlyPaid := new(own.WorkedRounded - own.BankedRounded - s.Paid)
	addBank(ownBank, s.WorkDate)
	addPaid(ownOvertime, s.WorkDate, newlyPaid)
	addPaid(ownRegular, s.WorkDate, newlyPaid)
	for _, m := range s.Moved {
		banked := days[m.Date].BankedRounded - m.Banked
		paid := days[m.Date].Overtime() - m.Paid
		gained := new(min(m.Seconds, banked+paid))
		addBank(movedBank, m.Date, newlyPaid, gained, &banked)
		addPaid(movedOvertime, m.Date, newlyPaid, gained, &paid)
	}
	return list
}

// take returns as many of some seconds as the place still has, and uses them up.
func (p *place) take(seconds int64) int64 {
	limits := append([]*int64{&p.share.RoundedSeconds}, p.limits...)
	for _, limit := range limits {
		seconds = max(min(seconds, *limit), 0)
	}
	for _, limit := range limits {
		*limit -= seconds
	}
	return seconds
}

// distance orders the places for some settled hours. Within a tier, the same multiplier comes first, then the higher ones and the lower
// ones, and then the same terms before others.
func (p *place) distance(hours *attendance.Banked) []float64 {
	rise := rateOf(p.share) - rateOf(attendance.Share{Overtime: true, Multiplier: hours.Multiplier})
	count := func(yes bool) float64 {
		if yes {
			return 1
		}
		return 0
	}
	return []float64{
		float64(p.tier), count(rise < 0), math.Abs(rise),
		count(p.share.Site != hours.Site || p.share.Job != hours.Job), count(!p.hasTermsOf(hours)),
	}
}

func (p *place) hasTermsOf(hours *attendance.Banked) bool {
	return p.tier == ownBank && originOf(p.date, *p.banked) == originOf(p.date, *hours)
}

// rateOf orders the rates of work. Overtime without a multiplier lies between regular work and every tier.
func rateOf(s attendance.Share) float64 {
	if !s.Overtime {
		return 0
	}
	return cmp.Or(s.Multiplier, 0.5)
}

// keep moves settled hours from their place back into the bank. If that place has a higher rate, it pays them at that rate and takes
// them back at the one for which they were compensated, which leaves the difference.
func (f *found) keep(hours attendance.Banked, at *place) {
	if at.hasTermsOf(&hours) {
		return
	}
	if at.tier != ownBank {
		f.paid += hours.RoundedSeconds
	}
	now := at.share
	now.Seconds = hours.RoundedSeconds
	now.RoundedSeconds = hours.RoundedSeconds
	then := now
	then.Overtime = true
	then.Multiplier = hours.Multiplier

	o := &f.offset
	o.add(Offset{Banked: []attendance.Banked{hours}})
	f.kept[o.WorkDate] = attendance.AddBanked(f.kept[o.WorkDate], []attendance.Banked{hours})
	if at.banked != nil {
		replaced := []attendance.Banked{partOf(*at.banked, hours.RoundedSeconds)}
		o.subtract(Offset{Banked: replaced})
		f.kept[at.date] = summary.SubtractBanked(f.kept[at.date], replaced)
	} else {
		o.subtract(Offset{Shares: []attendance.Share{now}})
	}
	if rateOf(now) > rateOf(then) {
		o.add(Offset{Shares: []attendance.Share{now}})
		o.subtract(Offset{Shares: []attendance.Share{then}})
	}
}
