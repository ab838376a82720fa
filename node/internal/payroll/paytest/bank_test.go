package paytest

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"net/url"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
)

// This file follows the manual's page on requests for overtime and on time off for it.

const bankedKind = "banked_overtime"

type bankRule struct {
	Ratio     float64 `json:"ratio"`
	OnRequest bool    `json:"on_request,omitzero"`
}

type overtimeBank struct {
	Months      int       `json:"months"`
	WorkingDays *bankRule `json:"working_days,omitzero"`
	RestDays    *bankRule `json:"rest_days,omitzero"`
	Holidays    *bankRule `json:"holidays,omitzero"`
}

// request is a request for overtime. state is "accepted", "requested" or "refused".
type request struct {
	span
	timeOff bool
	state   string
	after   int // the number of decisions that are older
}

// banks picks the companies with a bank. They have dice of their own, so that all else about a seed is the same without them.
func (r *run) banks() bool { return r.seed%2 == 1 }

func (r *run) bankDice() *run {
	if r.side == nil {
		r.side = &run{dice: rand.New(rand.NewPCG(r.seed, 1))}
	}
	return r.side
}

func (r *run) takesRequests() bool { return r.OutsideShift != nil && r.OutsideShift.Requests }

func (r *run) randomBank() *overtimeBank {
	dice := r.bankDice()
	rule := func() *bankRule {
		return pick(dice, nil, &bankRule{Ratio: 1}, &bankRule{1.5, r.takesRequests()}, &bankRule{pick(dice, 1., 2), r.takesRequests() && dice.oneIn(2)})
	}
	return &overtimeBank{pick(dice, 1, 6), rule(), rule(), rule()}
}

func (r *run) addBanks() {
	if !r.banks() {
		return
	}
	if r.OutsideShift != nil {
		r.OutsideShift.Requests = true
		r.OutsideShift.OnlyRequested = r.bankDice().oneIn(2)
	}
	r.Pay.Bank = r.randomBank()
	r.laterBank = r.randomBank()
	for _, s := range cmp.Or(r.Workplace, &workplace{}).Sites {
		if s.Pay != nil && r.bankDice().oneIn(2) {
			s.Pay.Bank = r.randomBank()
		}
	}
}

// requestOvertime makes requests around some of a person's punches. Only someone who is still employed can make her own.
func (r *run) requestOvertime(p *person) {
	dice := r.bankDice()
	for i := 0; r.takesRequests() && i < 6; i++ {
		e := pick(dice, p.punches...)
		made := request{span{e.at - pick[instant](dice, 30, 120, 600), e.at + pick[instant](dice, 30, 120, 600)}, !dice.oneIn(3), "accepted", len(p.decisions)}
		token := r.manager
		if p.employed(r.today) {
			made.state = pick(dice, "accepted", "accepted", "requested", "refused")
			if r.shop != nil {
				token = r.shop.TokenOf("employee", p.id)
			}
		}
		// A node refuses time off on a day that is always paid. Without a node such a request stays, as after a change of the rules.
		if made.timeOff && r.shop != nil {
			var answer struct {
				Allowed bool `json:"time_off_allowed"`
			}
			times := url.Values{"overtime_from": {p.local(made.from).Format(time.RFC3339)}, "overtime_until": {p.local(made.to).Format(time.RFC3339)}}
			if token != r.manager {
				r.call(token, "GET /v1/me?"+times.Encode(), nil, &answer)
			}
			made.timeOff = answer.Allowed
		}
		p.requests = append(p.requests, made)
		id := apitest.IDAt(time.Now())
		note := object{
			"id": id, "employee": p.id, "op": "note", "reason": "a rush order", "source": made.source(), "from": p.local(made.from), "until": p.local(made.to),
		}
		if token == r.manager {
			note["work_date"] = p.dateAt(made.from)
			note["version"] = r.versionOf(p.id, p.dateAt(made.from).String())
		}
		var stored struct {
			WorkDate string `json:"work_date"`
		}
		r.call(token, "POST /v1/corrections", note, &stored)
		if token != r.manager && made.state != "requested" {
			version := r.versionOf(p.id, stored.WorkDate)
			r.call(r.manager, "POST /v1/corrections/"+id+"/decision", object{"decision": made.state, "reason": "as agreed", "version": version}, nil)
		}
	}
}

func (made request) source() string {
	return map[bool]string{false: "requested-overtime", true: "requested-time-off"}[made.timeOff]
}

// acceptedAfter returns the latest accepted request for a minute, among those that are younger than so many decisions.
func (p *person) acceptedAfter(decisions int, t instant) (request, bool) {
	for _, made := range slices.Backward(p.requests) {
		if made.state == "accepted" && made.after >= decisions && made.has(t) {
			return made, true
		}
	}
	return request{}, false
}

// chosenMinutes counts a date's paid minutes whose latest decision is a request for time off.
func (p *person) chosenMinutes(d date, all days) (minutes float64) {
	for near := d - 2; near <= d+1 && p.requests != nil; near++ {
		if all[near] == nil || (near != d && p.WorkDate != "split") {
			continue
		}
		for _, t := range all[near].paid {
			older := 0
			for i, made := range p.decisions {
				names := func(s *session) bool { return s.counted.shared(made.span) > 0 && made.namesOnly(s, all) }
				if made.has(t) && (made.workDate == d || slices.ContainsFunc(all[near].sessions, names)) {
					older = i + 1
				}
			}
			made, _ := p.acceptedAfter(older, t)
			minutes += float64(oneIf[made.timeOff && (p.WorkDate != "split" || p.dateAt(t) == d)])
		}
	}
	return minutes
}

// bankRuleOf returns the rule for a step of overtime, or nil.
func (p *person) bankRuleOf(d date, y *day, s step, onHoliday bool) *bankRule {
	bank := p.rules(d).Bank
	paysRestDays := p.hasTier(d, restDay)
	switch {
	case bank == nil || s.multiplier == 0 || !p.employed(d):
		return nil
	case onHoliday:
		return bank.Holidays
	case s.basis == restDay || (s.basis == standardWeek && paysRestDays):
		return bank.RestDays
	case y.isRestDay && (!paysRestDays || p.WorkDate != "split"):
		return bank.RestDays
	}
	return bank.WorkingDays
}

// chooser hands out the minutes for which time off was chosen, while it goes through the overtime of a date.
type chooser struct {
	earlier  []*float64 // what the week's earlier dates have left, the oldest first
	own      float64    // what is left of the date's
	rest     float64    // the same, less the overtime that the date's choice had no say in
	used     float64    // of earlier
	passesOn bool
}

func (p *person) newChooser(d date, all days, own float64, left func(*day) *float64) *chooser {
	c := &chooser{own: own, rest: own}
	for earlier := p.weeks(d)[0]; earlier < d; earlier++ {
		if all[earlier] != nil {
			c.earlier = append(c.earlier, left(all[earlier]))
		}
	}
	if bank := p.rules(d).Bank; bank != nil && p.employed(d) {
		rule := map[bool]*bankRule{true: bank.RestDays, false: bank.WorkingDays}[all[d].isRestDay]
		if p.holidayOn(d) == full {
			rule = bank.Holidays
		}
		c.passesOn = rule != nil
	}
	return c
}

// take returns how many minutes of a step are banked.
func (c *chooser) take(s step, rule *bankRule) (minutes float64) {
	isChosen := rule != nil && rule.OnRequest
	for _, left := range c.earlier {
		if isChosen && !s.isDaily {
			taken := min(*left, s.minutes-minutes)
			*left -= taken
			minutes += taken
		}
	}
	c.used += minutes
	if s.multiplier > 0 {
		c.rest -= s.minutes - minutes
	}
	if !isChosen {
		return s.minutes * float64(oneIf[rule != nil])
	}
	taken := min(c.own, s.minutes-minutes)
	c.own -= taken
	return minutes + taken
}

// left returns the chosen minutes of the date that were regular time.
func (c *chooser) left() float64 { return max(0, c.rest) * float64(oneIf[c.passesOn]) }

// choice returns the chooser for the rounded overtime of a date. If the requests cover all the exact overtime for which there is a
// choice, they cover the rounded too.
func (p *person) choice(d date, all days, exactSoFar map[date]float64) *chooser {
	if p.requests == nil {
		return &chooser{}
	}
	y := all[d]
	tolerated := y.tolerated
	defer func() { y.tolerated = tolerated }()
	chosen := p.chosenMinutes(d, all)
	exact := p.newChooser(d, all, chosen, func(y *day) *float64 { return &y.exactChosenLeft })
	p.unrounded = true
	onHoliday := p.holidayWork(d, y.exact, all)
	p.swapTolerated(all)
	open := 0.0
	for _, s := range p.overtime(d, y.exact, onHoliday, all, exactSoFar) {
		rule := p.bankRuleOf(d, y, s, onHoliday.has(s.after))
		open += (s.minutes - exact.take(s, rule)) * float64(oneIf[rule != nil])
	}
	p.swapTolerated(all)
	p.unrounded = false
	y.exactChosenLeft = exact.left()

	rounded := p.newChooser(d, all, p.rules(d).Rounding.round(chosen), func(y *day) *float64 { return &y.chosenLeft })
	if chosen+exact.used > tiny && open < tiny {
		rounded.own = math.Inf(1)
	}
	return rounded
}

func (p *person) swapTolerated(all days) {
	for _, y := range all {
		y.tolerated, y.exactTolerated = y.exactTolerated, y.tolerated
	}
}

// lot is banked overtime, in hours of time off.
type lot struct {
	date              date
	post              post
	multiplier, ratio float64
	hours             float64
}

// bankStep banks what the rules and the requests take of a step, and returns the minutes that stay paid.
func (p *person) bankStep(d date, y *day, s step, rule *bankRule, chosen *chooser) float64 {
	minutes := chosen.take(s, rule)
	if rule == nil {
		return s.minutes
	}
	y.amounts["banked_hours"] += minutes / hour
	y.amounts["time_off_earned_hours"] += minutes * rule.Ratio / hour
	banked := lot{date: d, multiplier: s.multiplier, ratio: rule.Ratio, hours: minutes * rule.Ratio / hour}
	if p.postings != nil {
		banked.post = p.postOfWork(d, y, s.after)
	}
	y.lots = append(y.lots, banked)
	return s.minutes - minutes
}

// lotsLeft returns what is left in the bank of someone who leaves by a date. No hours expire within a company's four weeks.
func (p *person) lotsLeft(all days, first, last date) (lots []lot) {
	if p.quits > last {
		return nil
	}
	var taken float64
	for d := first; d <= p.quits; d++ {
		lots = append(lots, all[d].lots...)
		taken += all[d].amounts["absence_hours:"+bankedKind]
	}
	slices.SortStableFunc(lots, func(a, b lot) int {
		return cmp.Or(cmp.Compare(a.date, b.date), cmp.Compare(a.multiplier, b.multiplier), cmp.Compare(a.ratio, b.ratio),
			cmp.Compare(a.post.site, b.post.site), cmp.Compare(a.post.job, b.post.job))
	})
	for i := range lots {
		used := min(taken, lots[i].hours)
		taken -= used
		lots[i].hours -= used
	}
	return lots
}

// payouts returns what the bank pays for those lots.
func (p *person) payouts(all days, first, last date) amounts {
	paid := amounts{}
	for _, l := range p.lotsLeft(all, first, last) {
		hours := l.hours / l.ratio
		rate := fmt.Sprint("overtime_hours:", l.multiplier)
		for _, name := range []string{"overtime_hours", rate, "banked_paid_out_hours"} {
			paid[name] += hours
		}
		if p.postings != nil {
			paid[l.post.name(rate)] += hours
		}
	}
	return paid
}

// bankPayouts returns the payouts that the accounts list for some dates, as amounts of the export.
func (r *run) bankPayouts(from, to date) map[string]amounts {
	var got struct {
		Employees []struct {
			Employee string
			Payouts  []struct {
				Of      struct{ Multiplier float64 }
				Seconds float64
			}
		}
	}
	r.call(r.manager, fmt.Sprintf("GET /v1/overtime-bank?from=%s&to=%s", from, to), nil, &got)
	all := map[string]amounts{}
	for _, account := range got.Employees {
		all[account.Employee] = amounts{}
		for _, p := range account.Payouts {
			for _, name := range []string{"overtime_hours", fmt.Sprint("overtime_hours:", p.Of.Multiplier), "banked_paid_out_hours"} {
				all[account.Employee][name] += p.Seconds / 3600
			}
		}
	}
	return all
}

// exportOfDays is the export without the payouts of the bank, which belong to no day.
func (r *run) exportOfDays(from, to date) map[string]amounts {
	export := r.export(from, to)
	for id, paid := range r.bankPayouts(from, to) {
		for name, hours := range paid {
			export[id][name] -= hours
		}
	}
	return export
}
