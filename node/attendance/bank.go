package attendance

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"github.com/punchclock/punchclock/node/punch"
)

// A fold decides which of a day's overtime is banked, that is, kept for time off instead of being paid. It knows no balance,
// because no day may depend on the years before it. Package bank adds the days up.

// BankedOvertime is the kind of absence that is taken from banked overtime.
const BankedOvertime = "banked_overtime"

// OvertimeBank says on which kinds of day overtime becomes time off. On a kind of day without a rule it is paid.
type OvertimeBank struct {
	// Months is how long banked hours can be taken. What is left after that time is paid.
	Months      int       `json:"months"`
	WorkingDays *BankRule `json:"working_days,omitzero"`
	RestDays    *BankRule `json:"rest_days,omitzero"`
	Holidays    *BankRule `json:"holidays,omitzero"`
}

// BankRule banks the overtime of one kind of day.
type BankRule struct {
	Ratio float64 `json:"ratio"` // the hours off for each hour of overtime
	// OnRequest banks only the time for which a request with the source RequestedTimeOff has been accepted.
	OnRequest bool `json:"on_request,omitzero"`
}

// Banked is overtime that has become time off, with all that is needed to pay it later as it would have been paid.
type Banked struct {
	Site           string  `json:"site,omitempty"`
	Job            string  `json:"job,omitempty"`
	Multiplier     float64 `json:"multiplier,omitzero"` // 0 for overtime without tiers
	Ratio          float64 `json:"ratio"`
	Months         int     `json:"months"`
	Seconds        int64   `json:"seconds"`
	RoundedSeconds int64   `json:"rounded_seconds"`
	TimeOffSeconds int64   `json:"time_off_seconds"` // the rounded seconds times the ratio
}

// OvertimeByDay divides rounded overtime, whether it is paid or banked, by the kind of day.
type OvertimeByDay struct {
	WorkingDays int64 `json:"working_day_seconds"`
	RestDays    int64 `json:"rest_day_seconds"`
	Holidays    int64 `json:"holiday_seconds"`
}

// AddBanked returns a plus b, in a fixed order and without the entries that come to zero.
func AddBanked(a, b []Banked) (sum []Banked) {
	for _, each := range slices.Concat(a, b) {
		i, found := slices.BinarySearchFunc(sum, each, func(x, y Banked) int {
			return cmp.Or(cmp.Compare(x.Site, y.Site), cmp.Compare(x.Job, y.Job),
				cmp.Compare(x.Multiplier, y.Multiplier), cmp.Compare(x.Ratio, y.Ratio), cmp.Compare(x.Months, y.Months))
		})
		if !found {
			sum = slices.Insert(sum, i, each)
			continue
		}
		sum[i].Seconds += each.Seconds
		sum[i].RoundedSeconds += each.RoundedSeconds
		sum[i].TimeOffSeconds += each.TimeOffSeconds
	}
	return slices.DeleteFunc(sum, func(b Banked) bool { return b.Seconds == 0 && b.RoundedSeconds == 0 && b.TimeOffSeconds == 0 })
}

// maxBankMonths bounds the amounts that a person's bank can hold at one time.
const maxBankMonths = 36

// validateBanks checks the banks of the company and of its sites.
func (s *Settings) validateBanks() error {
	faults := []*punch.Error{s.validateBank("pay.", s.Pay)}
	if s.Workplace != nil {
		for i := range s.Workplace.Sites {
			faults = append(faults, s.validateBank(fmt.Sprintf("workplace.sites[%d].pay.", i), s.Workplace.Sites[i].Pay))
		}
	}
	return firstError(faults...)
}

func (s *Settings) validateBank(prefix string, pay *PayRules) *punch.Error {
	if pay == nil || pay.OvertimeBank == nil {
		return nil
	}
	prefix += "overtime_bank."
	for kind, name := range []string{"working_days", "rest_days", "holidays"} {
		switch rule := pay.OvertimeBank.on(dayKind(kind)); {
		case rule == nil:
		case rule.Ratio < 1 || rule.Ratio > 10 || math.Round(rule.Ratio*1000)/1000 != rule.Ratio:
			return punch.InvalidField(prefix+name+".ratio", "must be from 1 to 10 with at most three decimals, such as 1.5, is %v", rule.Ratio)
		case rule.OnRequest && !s.offersOvertimeRequests():
			return punch.InvalidField(prefix+name+".on_request", "needs outside_shift.overtime_requests, or nobody could choose time off")
		}
	}
	return within(prefix+"months", pay.OvertimeBank.Months, 1, maxBankMonths, "months")
}

type dayKind int

const (
	workingDay dayKind = iota
	restDay
	holiday
)

// on returns the rule for a kind of day, or nil. b may be nil.
func (b *OvertimeBank) on(kind dayKind) *BankRule {
	if b == nil {
		return nil
	}
	return [...]*BankRule{b.WorkingDays, b.RestDays, b.Holidays}[kind]
}

// overtimePart is overtime at one multiplier and on one kind of day, in seconds from the start of the day's work.
type overtimePart struct {
	multiplier float64
	kind       dayKind
	work       []interval
	rule       *BankRule
	banked     []interval // a part of work
}

// bankOvertime divides the overtime by kind of day, and takes out of it what is banked. The days of a company that uses neither a
// bank nor requests get no division, so that they stay as earlier releases have stored them.
func (w *dayWork) bankOvertime() {
	t := &w.day.Totals
	hasOvertime := t.OvertimeDaily+t.OvertimeWeekly+t.OvertimeDailyRounded+t.OvertimeWeeklyRounded > 0
	hasChoice := len(w.f.decided[w.own.date].timeOff) > 0
	if (!hasOvertime && !hasChoice) || (w.own.pay.OvertimeBank == nil && !w.own.settings.offersOvertimeRequests()) {
		return
	}
	exact := w.overtimeParts(t.Worked, func(r ratedWork) []interval { return r.exact })
	rounded := w.overtimeParts(w.day.Rounding.Round(t.Worked), func(r ratedWork) []interval { return r.rounded })
	var byKind [3]int64
	for _, part := range rounded {
		byKind[part.kind] += total(part.work)
	}
	w.day.OvertimeByDay = OvertimeByDay{byKind[workingDay], byKind[restDay], byKind[holiday]}

	w.chooseBanked(exact, rounded)
	w.moveToBank(exact, rounded)
}

// bank returns the date's rules for banking. It is nil for someone who could not take time off, because she is not on the roster
// or not employed.
func (w *dayWork) bank() *OvertimeBank {
	if !w.f.in.Rostered || !w.own.employed {
		return nil
	}
	return w.own.pay.OvertimeBank
}

// overtimeParts divides either the exact or the rounded overtime, gives each part the rule that applies to it, and banks the parts
// that need no request.
func (w *dayWork) overtimeParts(worked int64, workOf func(ratedWork) []interval) (parts []overtimePart) {
	onHoliday := w.holidayWork(worked)
	for _, r := range w.ratedOvertime() {
		add := func(kind dayKind, work []interval) {
			if total(work) == 0 {
				return
			}
			part := overtimePart{multiplier: r.multiplier, kind: kind, work: work, rule: w.bank().on(kind)}
			if part.rule != nil && !part.rule.OnRequest {
				part.banked = work
			}
			parts = append(parts, part)
		}
		add(holiday, intersect(workOf(r), onHoliday))
		add(w.kindOfDay(r.basis), subtract(workOf(r), onHoliday))
	}
	slices.SortFunc(parts, func(a, b overtimePart) int { return cmp.Compare(a.work[0].start, b.work[0].start) })
	return parts
}

// kindOfDay returns the kind of day of overtime that does not lie on a holiday. Where rest days have a rate, the work beyond a
// standard week has that rate too. A cut at midnight can put the end of a working day's night on a rest day, and only the tier
// tells the two apart.
func (w *dayWork) kindOfDay(basis OvertimeBasis) dayKind {
	paysRestDays := w.hasTier(OnRestDays)
	switch {
	case basis == OnRestDays, basis == PerStandardWeek && paysRestDays:
		return restDay
	case paysRestDays && w.own.settings.WorkDate == BySplit, !w.isRestDay(w.own):
		return workingDay
	default:
		return restDay
	}
}

// moveToBank moves the banked work from the day's paid overtime to its banked overtime.
func (w *dayWork) moveToBank(exact, rounded []overtimePart) {
	t := &w.day.Totals
	daily := w.dailyOvertime()
	var moved []ratedWork
	for _, part := range exact {
		if seconds := total(part.banked); seconds > 0 {
			ofDaily := total(intersect(part.banked, daily.exact))
			t.OvertimeDaily -= ofDaily
			t.OvertimeWeekly -= seconds - ofDaily
			t.Banked += seconds
			moved = append(moved, ratedWork{multiplier: part.multiplier, ratio: part.rule.Ratio, exact: part.banked})
			w.f.trace.addOn(ruleBanked, w.own.date, entry{seconds: seconds, detail: strconv.FormatFloat(part.rule.Ratio, 'f', -1, 64)})
		}
	}
	for _, part := range rounded {
		if seconds := total(part.banked); seconds > 0 {
			ofDaily := total(intersect(part.banked, daily.rounded))
			t.OvertimeDailyRounded -= ofDaily
			t.OvertimeWeeklyRounded -= seconds - ofDaily
			t.BankedRounded += seconds
			moved = append(moved, ratedWork{multiplier: part.multiplier, ratio: part.rule.Ratio, rounded: part.banked})
		}
	}

	for _, r := range moved {
		if len(w.tiers) > 0 {
			w.day.OvertimeRates = SubtractOvertime(w.day.OvertimeRates, []OvertimeRate{{r.multiplier, total(r.exact), total(r.rounded)}})
		}
		w.listBanked(r)
	}
	w.banked = moved
	for i := range w.day.Banked {
		b := &w.day.Banked[i]
		b.TimeOffSeconds = int64(math.Round(float64(b.RoundedSeconds) * b.Ratio))
	}
}

// listBanked adds banked work to the day, by the site and the job at which it was done.
func (w *dayWork) listBanked(r ratedWork) {
	for at := range w.workByPost {
		w.day.Banked = AddBanked(w.day.Banked, []Banked{{
			Site: at.site, Job: at.job, Multiplier: r.multiplier, Ratio: r.ratio, Months: w.own.pay.OvertimeBank.Months,
			Seconds: overlap(r.exact, at.exact), RoundedSeconds: overlap(r.rounded, at.rounded),
		}})
	}
}
