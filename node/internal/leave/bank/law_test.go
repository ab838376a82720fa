package bank_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

var seeds = flag.Uint64("seeds", 50, "how many histories of an account the law is tried on")

const (
	runLength = 30
	firstDate = attendance.Date(20000)
)

// history is one person's records, kept as a store keeps them, and what payroll has been told.
type history struct {
	t     *testing.T
	dice  *rand.Rand
	today attendance.Date
	rule  attendance.Banked

	truth       map[attendance.Date]stored // the days after all corrections
	days        map[attendance.Date]stored
	adjustments []adjustment
	entries     []ledger.Entry
	lastDay     attendance.Date
	periods     []payperiod.Period
	paid        map[attendance.Date][]bank.Payout // by the first date of a closed run
	opening     bank.State
	subtotal    *bank.Subtotal

	// gone is what was earned, less what was taken and paid out, in the records that retention has deleted.
	gone int64
}

type adjustment struct {
	date attendance.Date
	stored
}

func (h *history) closed() (list []ledger.Dates) {
	for _, p := range h.periods {
		if p.Closed {
			list = append(list, ledger.Dates{From: p.From, To: p.To})
		}
	}
	return list
}

func (h *history) account(start bank.State) *bank.Account {
	a := &bank.Account{Opening: h.opening, Start: start, Entries: h.entries, Closed: h.closed(), LastDays: []attendance.Date{h.lastDay}}
	for _, first := range slices.Sorted(maps.Keys(h.paid)) {
		a.Paid = append(a.Paid, h.paid[first]...)
	}
	for date, day := range h.days {
		if date >= start.From {
			add(h.t, a, date, day)
		}
	}
	for _, each := range h.adjustments {
		add(h.t, a, each.date, each.stored)
	}
	return a
}

func (h *history) statement(from, to attendance.Date) bank.Statement {
	return h.account(h.opening).Statement(from, min(to, h.today))
}

// set changes a day, by an adjustment if it is closed.
func (h *history) set(date attendance.Date, day stored) {
	old := h.truth[date]
	h.truth[date] = day
	open := bank.FirstOpen(date, h.closed())
	if open == date {
		h.days[date] = day
		if h.subtotal != nil && date < h.subtotal.From {
			h.subtotal = nil // the feed shows this change
		}
		return
	}
	undone := slices.Clone(old.Banked)
	for i := range undone {
		undone[i].Seconds *= -1
		undone[i].RoundedSeconds *= -1
		undone[i].TimeOffSeconds *= -1
	}
	difference := stored{attendance.AddBanked(day.Banked, undone), attendance.SubtractAbsences(day.Absences, old.Absences), open}
	h.adjustments = append(h.adjustments, adjustment{date, difference})
}

func (h *history) randomDay() stored {
	switch h.dice.IntN(5) {
	case 0:
		return stored{}
	case 1:
		return taken(1 + h.dice.Int64N(8))
	}
	return banked(1+h.dice.Int64N(8), h.rule.Multiplier, h.rule.Ratio, h.rule.Months)
}

func (h *history) pastDate() attendance.Date {
	return max(h.today-attendance.Date(h.dice.IntN(150)), h.opening.From, firstDate)
}

func (h *history) changeRule() {
	h.rule = attendance.Banked{Multiplier: []float64{1.5, 2, 3}[h.dice.IntN(3)], Ratio: []float64{1, 1.25, 2}[h.dice.IntN(3)], Months: 1 + h.dice.IntN(4)}
}

// correct changes the records, and so may change the balance.
func (h *history) correct() {
	date := h.pastDate()
	switch h.dice.IntN(7) {
	case 0:
		h.changeRule()
		for ; date <= h.today && h.dice.IntN(40) > 0; date++ {
			if old := h.truth[date].Banked; old != nil {
				h.set(date, banked(old[0].Seconds/hour, h.rule.Multiplier, h.rule.Ratio, h.rule.Months))
			}
		}
	case 1:
		entry := ledger.Entry{Kind: attendance.BankedOvertime, Type: ledger.Manual, Date: date, Expires: date + 60, Multiplier: 2}
		copy(entry.ID[:], h.today.String())
		entry.Hours = new([]float64{-3, 2.5, 6}[h.dice.IntN(3)])
		if *entry.Hours > 0 && h.dice.IntN(2) == 0 {
			entry.Type = ledger.Payout
		}
		if bank.FirstOpen(date, h.closed()) == date {
			h.entries = append(h.entries, entry)
		}
	case 2:
		h.lastDay = []attendance.Date{date, attendance.MaxDate, attendance.MaxDate}[h.dice.IntN(3)]
	case 3:
		h.reopen()
	default:
		for i := 0; i < 20 && h.truth[date].Banked == nil && h.truth[date].Absences == nil; i++ {
			date = h.pastDate()
		}
		h.set(date, h.randomDay())
	}
}

// reopen takes back the payouts of a run, which then follow the corrections again.
func (h *history) reopen() {
	p := &h.periods[h.dice.IntN(len(h.periods))]
	adjusted := slices.ContainsFunc(h.adjustments, func(a adjustment) bool { return p.From <= a.date && a.date <= p.To })
	if !adjusted && p.From >= h.opening.From {
		delete(h.paid, p.From)
		p.Closed = false
	}
}

// keepBooks closes a run or applies retention, neither of which may change the balance.
func (h *history) keepBooks() {
	p := &h.periods[h.dice.IntN(len(h.periods))]
	switch {
	case p.To >= h.today || p.From < h.opening.From:
	case !p.Closed:
		h.paid[p.From] = h.statement(p.From, p.To).Payouts
		p.Closed = true
		p.ChangedAt = p.ChangedAt.Add(1)
	case p.To < h.today-150:
		h.retain(p.To + 1)
	}
}

func (h *history) retain(keptFrom attendance.Date) {
	before := h.statement(h.opening.From, keptFrom-1)
	h.gone += h.net(keptFrom-1) - before.PaidOut
	h.opening = before.End
	expired := func(date attendance.Date, _ stored) bool { return date < keptFrom }
	maps.DeleteFunc(h.truth, expired)
	maps.DeleteFunc(h.days, expired)
	maps.DeleteFunc(h.paid, func(first attendance.Date, _ []bank.Payout) bool { return first < keptFrom })
	h.entries = slices.DeleteFunc(h.entries, func(e ledger.Entry) bool { return e.Date < keptFrom })
	h.adjustments = slices.DeleteFunc(h.adjustments, func(a adjustment) bool { return a.BookedOn < keptFrom })
}

// net returns the banked hours times their ratio and the manual entries, less the time off, until a date.
func (h *history) net(until attendance.Date) (seconds int64) {
	for date, day := range h.truth {
		for i := 0; date <= until && i < len(day.Banked); i++ {
			seconds += int64(float64(day.Banked[i].Seconds) * day.Banked[i].Ratio)
		}
		for i := 0; date <= until && i < len(day.Absences); i++ {
			seconds -= day.Absences[i].Seconds
		}
	}
	for _, e := range h.entries {
		if e.Type == ledger.Manual && e.Date <= until {
			seconds += int64(*e.Hours * hour)
		}
	}
	return seconds
}

// check exports every run as payroll would, and returns what the law finds wrong.
func (h *history) check() string {
	var exported int64
	for _, p := range h.periods {
		if p.From < h.opening.From || p.From > h.today {
			continue
		}
		payouts := h.statement(p.From, p.To).Payouts
		if p.Closed && !reflect.DeepEqual(payouts, h.paid[p.From]) {
			return fmt.Sprintf("the closed run from %s pays %+v, and was closed with %+v", p.From, payouts, h.paid[p.From])
		}
		for _, payout := range payouts {
			if off := float64(payout.Seconds)*payout.Of.Ratio - float64(payout.TimeOff); payout.Seconds < 0 || off > 1 || off < -1 {
				return fmt.Sprintf("the payout %+v is not its time off divided by its ratio", payout)
			}
			exported += payout.TimeOff
		}
	}
	s := h.statement(h.today, h.today)
	left := -s.End.Debt
	for _, a := range s.End.Amounts {
		left += a.Left
		if a.Left <= 0 || a.Earned != a.Taken+a.PaidOut+a.Left || a.Expires < h.today {
			return fmt.Sprintf("the amount %+v is left on %s", a, h.today)
		}
	}
	if earned := h.gone + h.net(h.today); earned != exported+left || left != s.Balance {
		return fmt.Sprintf("%d seconds were earned and not taken, but %d are paid out, %d left, and the balance is %d", earned, exported, left, s.Balance)
	}
	return h.checkSubtotal()
}

func (h *history) checkSubtotal() string {
	date := bank.SubtotalDate(h.today)
	whole := h.account(h.opening)
	if h.subtotal != nil {
		if basis, _ := whole.Basis(h.subtotal.From, h.periods); basis != h.subtotal.Basis {
			h.subtotal = nil
		}
	}
	resumed := whole
	if h.subtotal != nil {
		resumed = h.account(h.subtotal.State)
	}
	got, want := resumed.Statement(date, h.today), whole.Statement(date, h.today)
	if fmt.Sprint(got) != fmt.Sprint(want) {
		return fmt.Sprintf("from the subtotal the statement is\n%+v, and from the start\n%+v", got, want)
	}
	if resumed.Start.From < date {
		renewed, _ := resumed.Subtotal(date, h.periods)
		h.subtotal = &renewed
	}
	return ""
}

// Banked hours times their ratio, with corrections and manual entries, equal those taken, paid out and left.
func TestLawEveryBankedSecondIsTakenPaidOutOrLeft(t *testing.T) {
	for seed := uint64(1); seed <= *seeds; seed++ {
		h := &history{
			t: t, dice: rand.New(rand.NewPCG(seed, 0)), today: firstDate, lastDay: attendance.MaxDate,
			truth: map[attendance.Date]stored{}, days: map[attendance.Date]stored{}, paid: map[attendance.Date][]bank.Payout{},
		}
		h.changeRule()
		for from := firstDate; from < firstDate+14*runLength; from += runLength {
			h.periods = append(h.periods, payperiod.Period{From: from, To: from + runLength - 1})
		}
		for h.today < firstDate+13*runLength {
			h.today += attendance.Date(1 + h.dice.IntN(12))
			h.set(h.today, h.randomDay())
			if h.dice.IntN(2) == 0 {
				h.correct()
			}
			before := h.statement(h.today, h.today).Balance
			for range 3 {
				h.keepBooks()
			}
			fault := h.check()
			if after := h.statement(h.today, h.today).Balance; fault == "" && after != before {
				fault = fmt.Sprintf("a closing or retention has changed the balance from %d to %d", before, after)
			}
			if fault != "" {
				t.Fatalf("seed %d on %s: %s", seed, h.today, fault)
			}
		}
	}
}
