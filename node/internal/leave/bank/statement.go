package bank

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Statement is an account over some dates, in seconds of time off. Opening plus Earned plus Manual equals Taken plus PaidOut plus
// Balance. Corrections count on their work dates.
type Statement struct {
	Opening int64 `json:"opening_seconds"`
	Earned  int64 `json:"earned_seconds"`
	Manual  int64 `json:"manual_seconds"`
	Taken   int64 `json:"taken_seconds"`
	PaidOut int64 `json:"paid_out_seconds"`
	Balance int64 `json:"balance_seconds"`

	Payouts []Payout `json:"payouts"`
	Lines   []Line   `json:"lines,omitempty"`
	// Amounts has those that are left at the end, and those that were earned on these dates.
	Amounts []Amount `json:"amounts,omitempty"`

	// End is the state after the last date.
	End State `json:"-"`
}

// Line is a change of the balance.
type Line struct {
	Date    attendance.Date `json:"date"`
	Type    ledger.Type     `json:"type"`
	Seconds int64           `json:"seconds"`
	Balance int64           `json:"balance_seconds"` // after this line
	ID      attendance.ID   `json:"id,omitzero"`
	Reason  string          `json:"reason,omitempty"`
	// BookedOn is the date from which a pay run has a correction of a closed day.
	BookedOn attendance.Date `json:"booked_on,omitzero"`
	// Settled marks hours that stay in the account after a change of their day, because they had been used.
	Settled bool `json:"settled,omitzero"`
}

// events is what happens to an account on one date.
type events struct {
	movements []movement
	entries   []*ledger.Entry
	paid      []Payout
}

// replay goes through the dates of an account.
type replay struct {
	*Account
	Statement
	from attendance.Date // the first date of the statement
	now  attendance.Date // the latest date that has been applied
	// used is the time off of each amount that was taken, or paid out by a closed run.
	used map[Origin]int64
}

// Statement returns the account from one date to another, including the payouts of the last. If from is before the account's
// start, the statement begins there, but has the payouts that closed runs have recorded for the earlier dates.
func (a *Account) Statement(from, to attendance.Date) Statement {
	return a.replay(from, to).Statement
}

func (a *Account) replay(from, to attendance.Date) *replay {
	r := &replay{
		Account: a, from: from, used: make(map[Origin]int64),
		End: State{Amounts: slices.Clone(a.Start.Amounts), Debt: a.Start.Debt},
	}
	r.Balance = r.End.balance()
	r.Statement.Opening = r.Balance
	for i := range a.Paid {
		if p := &a.Paid[i]; from <= p.Date && p.Date <= to && p.Date < a.Start.From {
			r.Payouts = append(r.Payouts, *p)
		}
	}
	byDate := a.events(to)
	for _, date := range slices.Sorted(maps.Keys(byDate)) {
		r.payWhatIsDue(date - 1)
		r.now = date
		r.apply(date, byDate[date])
	}
	r.payWhatIsDue(to)
	r.End.From = to + 1
	r.Amounts = append(r.Amounts, r.End.Amounts...)
	slices.SortFunc(r.Amounts, func(x, y Amount) int { return x.compare(y.Origin) })
	return r
}

// events returns what happens from the account's start until a date.
func (a *Account) events(to attendance.Date) map[attendance.Date]*events {
	byDate := make(map[attendance.Date]*events)
	on := func(date attendance.Date) *events {
		if date < a.Start.From || date > to {
			return new(events)
		}
		if byDate[date] == nil {
			byDate[date] = new(events)
		}
		return byDate[date]
	}
	opensOn := a.opensOn()
	for _, m := range slices.Concat(a.days, a.adjustments, a.kept()) {
		if m.date < opensOn {
			m.taken = 0
		}
		on(m.date).movements = append(on(m.date).movements, m)
	}
	recorded := make(map[attendance.ID]bool)
	for i := range a.Paid {
		p := &a.Paid[i]
		on(p.Date).paid = append(on(p.Date).paid, *p)
		recorded[p.Entry] = true
	}
	for i := range a.Entries {
		e := &a.Entries[i]
		if e.Kind != attendance.BankedOvertime || recorded[e.ID] {
			continue
		}
		date := e.Date
		if e.Type == ledger.Payout {
			date = FirstOpen(date, a.Closed)
		}
		on(date).entries = append(on(date).entries, e)
	}
	return byDate
}

// apply adds a date's hours before it takes any, so that hours can be taken on the date on which they are earned.
func (r *replay) apply(date attendance.Date, e *events) {
	slices.SortFunc(e.entries, func(a, b *ledger.Entry) int { return slices.Compare(a.ID[:], b.ID[:]) })
	var banked []attendance.Banked
	for _, m := range e.movements {
		banked = attendance.AddBanked(banked, m.banked)
		var earned int64
		for _, b := range m.banked {
			earned += b.TimeOffSeconds
		}
		r.note(Line{Date: date, Type: ledger.Day, Seconds: earned, BookedOn: m.bookedOn, Settled: m.settled})
	}
	for _, b := range banked {
		r.add(originOf(date, b), b.TimeOffSeconds)
	}
	for _, entry := range e.entries {
		if entry.Type == ledger.Manual {
			r.note(Line{Date: date, Type: ledger.Manual, Seconds: secondsOf(entry), ID: entry.ID, Reason: entry.Reason})
			r.add(Origin{Date: date, Expires: entry.Expires, Multiplier: entry.Multiplier, Ratio: 1}, secondsOf(entry))
		}
	}

	for _, m := range e.movements {
		r.note(Line{Date: date, Type: ledger.Use, Seconds: -m.taken, BookedOn: m.bookedOn})
		r.End.Debt += m.taken
	}
	r.End.Debt = r.draw(r.End.Debt, r.usableOn(date), func(a *Amount, seconds int64) {
		a.Taken += seconds
		r.used[a.Origin] += seconds
	})

	for i := range e.paid {
		r.applyRecorded(&e.paid[i])
	}
	for _, entry := range e.entries {
		if entry.Type == ledger.Payout {
			r.payEntry(date, entry)
		}
	}
}

// add puts hours into the account. Hours that are removed become a debt, which apply then draws from the oldest amounts.
func (r *replay) add(o Origin, seconds int64) {
	if seconds <= 0 {
		r.End.Debt -= seconds
		return
	}
	i, found := slices.BinarySearchFunc(r.End.Amounts, o, func(a Amount, o Origin) int { return a.compare(o) })
	if !found {
		r.End.Amounts = slices.Insert(r.End.Amounts, i, Amount{Origin: o})
	}
	r.End.Amounts[i].Earned += seconds
	r.End.Amounts[i].Left += seconds
}

// usableOn selects the amounts that can still be taken on a date. The others only wait for an open date on which to be paid.
func (r *replay) usableOn(date attendance.Date) func(*Amount) bool {
	return func(a *Amount) bool {
		due, _ := r.due(a.Origin)
		return date <= due
	}
}

// draw takes seconds from the oldest of some amounts, tells took about each part, and returns what they do not cover.
func (r *replay) draw(seconds int64, fits func(*Amount) bool, took func(*Amount, int64)) (uncovered int64) {
	for i := 0; seconds > 0 && i < len(r.End.Amounts); i++ {
		if a := &r.End.Amounts[i]; fits(a) {
			part := min(seconds, a.Left)
			a.Left -= part
			seconds -= part
			took(a, part)
		}
	}
	r.dropEmpty()
	return seconds
}

func (r *replay) dropEmpty() {
	r.End.Amounts = slices.DeleteFunc(r.End.Amounts, func(a Amount) bool {
		if a.Left == 0 && a.Date >= r.from {
			r.Amounts = append(r.Amounts, a)
		}
		return a.Left == 0
	})
}

// applyRecorded takes a closed run's payout from its amount. A correction may have changed or removed that amount since, so it
// falls back on the other work of that date, and then on any hours that could have been taken instead.
func (r *replay) applyRecorded(p *Payout) {
	left := p.TimeOff
	for _, fits := range []func(*Amount) bool{
		func(a *Amount) bool { return a.Origin == p.Of },
		func(a *Amount) bool { return a.Date == p.Of.Date },
		r.usableOn(p.Date),
	} {
		left = r.draw(left, fits, func(a *Amount, seconds int64) {
			a.PaidOut += seconds
			r.used[a.Origin] += seconds
		})
	}
	r.End.Debt += left
	r.notePayout(p)
}

// payEntry pays as much of a manager's payout as the account covers. If that is nothing, it still makes a payout, so that the record
// of a closed run shows that the entry is done with.
func (r *replay) payEntry(date attendance.Date, entry *ledger.Entry) {
	wanted := secondsOf(entry)
	uncovered := r.draw(wanted, r.usableOn(date), func(a *Amount, seconds int64) {
		r.pay(a, Payout{Date: date, Reason: ByEntry, Entry: entry.ID, TimeOff: seconds})
	})
	if uncovered == wanted {
		r.notePayout(&Payout{Date: date, Of: Origin{Date: date, Expires: date, Ratio: 1}, Reason: ByEntry, Entry: entry.ID})
	}
}

// payWhatIsDue pays out the amounts whose time has run out, until a date. If a last day is moved back, an amount can fall due
// before the date on which a closed run has paid it already, so that part stays for the record. Should the record then
// take other hours, the part is paid from that date on.
func (r *replay) payWhatIsDue(until attendance.Date) {
	type overdue struct {
		amount *Amount
		payout Payout
	}
	var list []overdue
	for i := range r.End.Amounts {
		due, reason := r.due(r.End.Amounts[i].Origin)
		if date := r.payDate(max(due, r.now)); date <= until {
			list = append(list, overdue{&r.End.Amounts[i], Payout{Date: date, Reason: reason}})
		}
	}
	slices.SortStableFunc(list, func(a, b overdue) int { return cmp.Compare(a.payout.Date, b.payout.Date) })

	var ahead []Payout
	for i := 0; len(list) > 0 && i < len(r.Paid); i++ {
		if r.Paid[i].Date > until {
			ahead = append(ahead, r.Paid[i])
		}
	}
	for i := range list {
		amount := list[i].amount
		kept := r.keepFor(ahead, amount)
		if list[i].payout.TimeOff = amount.Left - kept; list[i].payout.TimeOff > 0 {
			amount.Left = kept
			r.pay(amount, list[i].payout)
		}
	}
	r.dropEmpty()
}

// keepFor returns how much of an amount some recorded payouts will take, and subtracts that from them. Like applyRecorded, it lets
// a payout whose own amount is gone take other work of the same date.
func (r *replay) keepFor(recorded []Payout, amount *Amount) (kept int64) {
	for i := range recorded {
		p := &recorded[i]
		isOwn := func(a Amount) bool { return a.Origin == p.Of }
		if isOwn(*amount) || (p.Of.Date == amount.Date && !slices.ContainsFunc(r.End.Amounts, isOwn)) {
			part := min(p.TimeOff, amount.Left-kept)
			p.TimeOff -= part
			kept += part
		}
	}
	return kept
}

// pay completes and notes the payout of seconds that have been taken from an amount.
func (r *replay) pay(a *Amount, p Payout) {
	a.PaidOut += p.TimeOff
	p.Of = a.Origin
	p.Seconds = int64(math.Round(float64(p.TimeOff) / a.Ratio))
	r.notePayout(&p)
}

func (r *replay) notePayout(p *Payout) {
	line := Line{Date: p.Date, Type: ledger.Expiry, Seconds: -p.TimeOff, ID: p.Entry}
	if p.Reason != Expired {
		line.Type = ledger.Payout
	}
	if i := slices.IndexFunc(r.Entries, func(e ledger.Entry) bool { return e.ID == p.Entry }); i >= 0 {
		line.Reason = r.Entries[i].Reason
	}
	r.note(line)
	if p.Date >= r.from {
		r.Payouts = append(r.Payouts, *p)
	}
}

// note adds a line to the statement, or to its opening balance.
func (r *replay) note(l Line) {
	r.Balance += l.Seconds
	if l.Date < r.from {
		r.Statement.Opening = r.Balance
		return
	}
	switch l.Type {
	case ledger.Day:
		r.Earned += l.Seconds
	case ledger.Manual:
		r.Manual += l.Seconds
	case ledger.Use:
		r.Taken -= l.Seconds
	default:
		r.PaidOut -= l.Seconds
	}
	if l.Seconds != 0 || l.ID != (attendance.ID{}) {
		l.Balance = r.Balance
		r.Lines = append(r.Lines, l)
	}
}
