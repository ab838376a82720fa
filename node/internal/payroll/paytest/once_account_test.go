package paytest

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// bankAccount is a response of /v1/overtime-bank, in seconds of time off.
type bankAccount struct {
	Balance float64 `json:"balance_seconds"`
	Amounts []struct {
		bankOrigin
		Earned float64 `json:"earned_seconds"`
		Left   float64 `json:"left_seconds"`
	}
	Payouts []struct {
		Date    attendance.Date
		Of      bankOrigin
		Reason  string
		TimeOff float64 `json:"time_off_seconds"`
	}
}

type bankOrigin struct {
	Date, Expires     attendance.Date
	Multiplier, Ratio float64
	Site              string
}

func (o bankOrigin) date() date { return dateOf(o.Date.Time()) }

func (o bankOrigin) terms() terms {
	return terms{o.Multiplier, o.Ratio, dateOf(o.Expires.Time()), o.Site}
}

// due returns the last date on which hours can be taken.
func (w *worker) due(worked date, t terms) date { return min(t.expires, w.lastDayAfter(worked)) }

// fewSeconds is the tolerance for the account's rounding to seconds, in hours.
const fewSeconds = 3.0 / 3600

// readAccounts folds whatever the last change has left to fold, and compares everybody's account.
func (b *books) readAccounts() {
	if !b.changed {
		return
	}
	b.changed = false
	b.call(b.manager, fmt.Sprintf("GET /v1/totals?fresh=1&from=%s&to=%s", b.first, b.today+storedAhead), nil, nil)
	// A request leaves its folds in the queue, for the sweep to remove. Otherwise every later request would repeat them.
	_, err := b.sql.Exec(b.t.Context(), `DELETE FROM pending WHERE crdb_region = 'eu-west' AND company_id = $1`, b.shop.Company)
	must(b.t, err)
	for _, w := range b.present() {
		var got struct{ Employees []bankAccount }
		b.call(b.manager, fmt.Sprintf("GET /v1/overtime-bank?employee=%s&from=%s", w.id, b.first), nil, &got)
		if len(got.Employees) != 1 {
			b.t.Fatalf("%s has %d accounts, want 1", w.id, len(got.Employees))
		}
		w.account = got.Employees[0]
		b.compareAccount(w)
		b.compareDueDates(w)
	}
}

func (b *books) compareAccount(w *worker) {
	got := amounts{}
	want := amounts{}
	name := func(d date, t terms) string {
		return fmt.Sprintf("%s ×%v at a ratio of %v until %s", d, t.multiplier, t.ratio, t.expires)
	}
	for _, a := range w.account.Amounts {
		if w.worked[a.date()] > 0 { // manual entries have other dates
			got[name(a.date(), a.terms())] += a.Earned / 3600
		}
	}
	for d := range w.worked {
		for t, hours := range w.dates[d].outcome().account {
			want[name(d, t)] += hours * t.ratio
		}
	}
	b.expect("the banked hours of "+w.id, got, want, fewSeconds)

	balance := sumOf(want) + sumOf(w.manual) - b.takenAndPaidOut(w)
	b.expect("the second law for the account of "+w.id, amounts{"left": w.account.Balance / 3600}, amounts{"left": balance}, fewSeconds)
}

// takenAndPaidOut returns the hours of time off that have left the account until today.
func (b *books) takenAndPaidOut(w *worker) (hours float64) {
	for d, taken := range b.charged(w) {
		if d <= b.today {
			hours += taken
		}
	}
	for _, p := range w.account.Payouts {
		hours += p.TimeOff / 3600
	}
	return hours
}

// compareDueDates expects hours to be paid out when they are due, and no sooner. A closed run's payouts were compared while it
// was open, and stay even if the person's contract is renewed later.
func (b *books) compareDueDates(w *worker) {
	for _, p := range w.account.Payouts {
		due := w.due(p.Of.date(), p.Of.terms())
		if d := dateOf(p.Date.Time()); p.Reason != "entry" && !b.isClosed(d) && d < due {
			b.t.Errorf("an early payout: %s gets %+v, but can take those hours until %s", w.id, p, due)
		}
	}
	for _, a := range w.account.Amounts {
		if due := w.due(a.date(), a.terms()); a.Left > 0 && due <= b.today {
			b.t.Errorf("a missing payout: %s still has %+v, which was due on %s", w.id, a, due)
		}
	}
}

// deposit is an amount in the calculator's own account, in hours of time off.
type deposit struct {
	worked date
	terms
	left, used float64
}

// draw takes hours from the oldest of some deposits, and returns those that are not covered.
func draw(account []*deposit, hours float64, settles bool, fits func(*deposit) bool) float64 {
	for _, each := range account {
		if fits(each) {
			part := min(hours, each.left)
			hours -= part
			each.left -= part
			each.used += part * float64(oneIf[settles])
		}
	}
	return hours
}

func (w *worker) depositsOn(d date) (list []*deposit) {
	for t, hours := range w.dates[d].outcome().account {
		list = append(list, &deposit{worked: d, terms: t, left: hours * t.ratio})
	}
	if w.manual[d] > 0 {
		list = append(list, &deposit{worked: d, multiplier: manualMultiplier, ratio: 1, expires: d + manualDays, left: w.manual[d]})
	}
	slices.SortFunc(list, func(x, y *deposit) int {
		return cmp.Or(cmp.Compare(x.expires, y.expires), cmp.Compare(x.multiplier, y.multiplier), cmp.Compare(x.ratio, y.ratio), x.compare(y.terms))
	})
	return list
}

// used returns the hours of each work date that time off, manual entries and closed runs have used. From the product it takes
// only what the closed runs have paid out.
func (b *books) used(w *worker) map[date]map[terms]float64 {
	var account []*deposit
	charged := b.charged(w)
	debt := 0.0
	for d := b.first; d <= b.today+bookedAhead; d++ {
		account = append(account, w.depositsOn(d)...)
		usable := func(each *deposit) bool { return d <= w.due(each.worked, each.terms) }
		debt = draw(account, debt+charged[d]-min(w.manual[d], 0), true, usable)
		if !b.isClosed(d) {
			draw(account, w.cashed[d], false, usable)
			continue
		}
		for _, p := range w.account.Payouts {
			if dateOf(p.Date.Time()) == d {
				rest := draw(account, p.TimeOff/3600, true, func(each *deposit) bool { return each.worked == p.Of.date() && each.terms == p.Of.terms() })
				rest = draw(account, rest, true, func(each *deposit) bool { return each.worked == p.Of.date() })
				debt += draw(account, rest, true, usable)
			}
		}
	}
	used := map[date]map[terms]float64{}
	for _, each := range account {
		if used[each.worked] == nil {
			used[each.worked] = map[terms]float64{}
		}
		if each.used > 0 {
			used[each.worked][each.terms] = each.used / each.ratio
		}
	}
	return used
}
