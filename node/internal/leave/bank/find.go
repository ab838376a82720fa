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
	offset  Offset
	kept    map[attendance.Date][]attendance.Banked // the offset's changes of the account, by date
	on      map[attendance.Date]int64               // the seconds that lie in each date
	paid    int64                                   // the seconds that the work date would otherwise pay
	regular int64                                   // those of them that lie in its regular work
	gone    []attendance.Banked                     // the hours that the days no longer have
}

func (f *found) missing() (seconds int64) {
	for _, b := range f.gone {
		seconds += b.RoundedSeconds
	}
	return seconds
}

// notOvertime returns the seconds that are regular work of their date, or missing.
func (f *found) notOvertime() int64 { return f.regular + f.missing() }

// tier orders the parts of the days in which settled hours are looked for.
type tier float64

const (
	ownBank tier = iota
	ownOvertime
	movedBank
	movedOvertime
	ownRegular
	movedRegular
	movedAnywhere
)

// part is the banked or paid work of a day on one set of terms.
type part struct {
	date   attendance.Date
	share  attendance.Share   // its RoundedSeconds are those that no settled hours have taken yet
	banked *attendance.Banked // nil for paid work
}

// place is a part in which the hours of one record can lie.
type place struct {
	*part
	tier   tier
	away   bool     // the work itself has gone to this date, so the work date would not pay it
	limits []*int64 // the seconds that may still be taken from this and other places together
}

// days has one version of each date in which some records look for their hours.
type days map[attendance.Date]*summary.Summary

// find looks for the hours of some records, which must be in order, and returns the results by work date. It takes the pairs of hours and places in the order
// of their fit, so that hours whose terms are unchanged find their own place. An hour of a day serves only one record.
func (all days) find(records []Settled) map[attendance.Date]*found {
	parts := make(map[attendance.Date][]*part)
	for date, day := range all {
		for i, b := range day.Banking {
			share := attendance.Share{Site: b.Site, Job: b.Job, Overtime: true, Multiplier: b.Multiplier, RoundedSeconds: b.RoundedSeconds}
			parts[date] = append(parts[date], &part{date, share, &day.Banking[i]})
		}
		for _, share := range day.PaidShares() {
			parts[date] = append(parts[date], &part{date: date, share: share})
		}
	}
	type pair struct {
		of       *found
		hours    *attendance.Banked
		at       *place
		distance []float64
	}
	var pairs []pair
	results := make(map[attendance.Date]*found)
	for i := range records {
		s := &records[i]
		f := &found{kept: make(map[attendance.Date][]attendance.Banked), on: make(map[attendance.Date]int64), gone: slices.Clone(s.Hours)}
		f.offset.WorkDate = s.WorkDate
		results[s.WorkDate] = f
		for _, at := range s.places(all, parts) {
			for j := range f.gone {
				pairs = append(pairs, pair{f, &f.gone[j], at, at.distance(&f.gone[j])})
			}
		}
	}
	slices.SortStableFunc(pairs, func(x, y pair) int { return slices.Compare(x.distance, y.distance) })
	for _, p := range pairs {
		if seconds := p.at.take(p.hours.RoundedSeconds); seconds > 0 {
			taken := partOf(*p.hours, seconds)
			p.hours.Seconds -= seconds
			p.hours.RoundedSeconds -= seconds
			p.hours.TimeOffSeconds -= taken.TimeOffSeconds
			p.of.on[p.at.date] += seconds
			p.of.keep(taken, p.at)
		}
	}
	for _, f := range results {
		f.gone = attendance.AddBanked(nil, f.gone)
	}
	return results
}

func (s *Settled) places(all days, parts map[attendance.Date][]*part) (list []*place) {
	own := all[s.WorkDate]
	newlyPaid := new(own.WorkedRounded - own.BankedRounded - s.Paid)
	regular := []*int64{newlyPaid}
	if s.Regular != nil {
		regular = append(regular, new(*s.Regular))
	}
	for _, p := range parts[s.WorkDate] {
		switch {
		case p.banked != nil:
			list = append(list, &place{p, ownBank, false, nil})
		case p.share.Overtime:
			list = append(list, &place{p, ownOvertime, false, []*int64{newlyPaid}})
		default:
			list = append(list, &place{p, ownRegular, false, regular})
		}
	}
	for _, m := range s.Moved {
		banked := all[m.Date].BankedRounded - m.Banked
		paid := all[m.Date].Overtime() - m.Paid
		gained := new(min(m.Seconds, banked+paid))
		work := newlyPaid
		if m.WithWork {
			work = new(min(m.Seconds, all[m.Date].WorkedRounded-m.Worked))
		}
		for _, p := range parts[m.Date] {
			switch {
			case p.banked != nil:
				list = append(list, &place{p, movedBank, m.WithWork, []*int64{work, gained, &banked}})
			case p.share.Overtime:
				list = append(list, &place{p, movedOvertime, m.WithWork, []*int64{work, gained, &paid}})
			case m.WithWork:
				list = append(list, &place{p, movedRegular, true, []*int64{work}})
			}
			if m.WithWork && p.share.Overtime {
				list = append(list, &place{p, movedAnywhere, true, []*int64{work}})
			}
		}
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
	if at.tier != ownBank && !at.away {
		f.paid += hours.RoundedSeconds
	}
	if at.tier == ownRegular {
		f.regular += hours.RoundedSeconds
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
