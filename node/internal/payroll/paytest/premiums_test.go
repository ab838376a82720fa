package paytest

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"strings"
)

// This file follows the manual's section on premiums.

type premium struct {
	Name     string   `json:"premium"`
	Start    *clock   `json:"start,omitzero"`
	End      *clock   `json:"end,omitzero"`
	Weekdays []string `json:"weekdays,omitzero"`
	Holidays bool     `json:"holidays,omitzero"`
}

// addPremiums counts the paid minutes of each day that earn a premium.
func (p *person) addPremiums(all days) {
	for d, y := range all {
		for _, rule := range p.rules(d).Premiums {
			times := p.premiumTimes(rule, d)
			for _, t := range y.paid {
				if !slices.ContainsFunc(times, func(s span) bool { return s.has(t) }) {
					continue
				}
				paidOn := d
				if p.WorkDate == "split" {
					paidOn = p.dateAt(t)
				}
				all[paidOn].amounts["premium_hours:"+rule.Name] += 1.0 / hour
			}
		}
	}
}

// premiumTimes returns when a premium applies around a work date, by the clock of that work date.
func (p *person) premiumTimes(rule premium, workDate date) (times []span) {
	there := person{zone: p.zoneOn(workDate)}
	for d := workDate - 3; d <= workDate+2; d++ {
		holiday := p.holidayOn(d)
		weekday := strings.ToLower(d.time().Weekday().String())
		if !p.Open && slices.Contains(workedAs, holiday) {
			weekday = strings.TrimPrefix(holiday, "as_")
		}
		if at := p.siteOn(workDate); at != nil {
			holiday = at.holidays[d]
		}
		if (rule.Weekdays != nil && !slices.Contains(rule.Weekdays, weekday)) || (rule.Holidays && holiday != full) {
			continue
		}
		if rule.Start == nil {
			times = append(times, span{there.at(d, 0), there.at(d+1, 0)})
		} else {
			times = append(times, span{there.at(d, *rule.Start), there.at(d, *rule.End)})
		}
	}
	return times
}

// randomPremiums draws premiums to go with other rules. It has dice of its own, because premiums affect no other amount, so
// a change to this list need not change the rest of a seed's company.
func (r *run) randomPremiums(others payRules) []premium {
	own := &run{dice: rand.New(rand.NewPCG(r.seed, uint64(crc32.ChecksumIEEE(r.encode(others)))))}
	evening := new(pick[clock](own, 20*hour, 22*hour, 23*hour+30))
	morning := new(pick[clock](own, 24*hour, 26*hour+30, 30*hour)) // clocks skip or repeat the first two
	var drawn []premium
	for _, rule := range []premium{
		{Name: "night", Start: evening, End: morning},
		{Name: "weekend", Weekdays: []string{"saturday", "sunday"}},
		{Name: "one night", Start: evening, End: morning, Weekdays: []string{pick(own, "friday", "saturday", "sunday")}},
		{Name: "holiday", Holidays: true},
	} {
		if own.oneIn(2) {
			drawn = append(drawn, rule)
		}
	}
	return drawn
}
