package bank

import (
	"cmp"
	"encoding/json/v2"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// Marker occurs in every stored day or adjustment that banks overtime or takes time off for it, in the compact form too. So a
// store can leave the others out without decoding them.
const Marker = "banked"

// Origin is the work from which an amount comes.
type Origin struct {
	Date       attendance.Date `json:"date"`
	Expires    attendance.Date `json:"expires"`
	Multiplier float64         `json:"multiplier,omitzero"`
	Ratio      float64         `json:"ratio"`
	Site       string          `json:"site,omitempty"`
	Job        string          `json:"job,omitempty"`
}

func originOf(date attendance.Date, b attendance.Banked) Origin {
	return Origin{date, Expiry(date, b.Months), b.Multiplier, b.Ratio, b.Site, b.Job}
}

// compare puts the oldest work first. Within a date the lowest rate is used up first, which is the better order for the employee.
func (o Origin) compare(other Origin) int {
	return cmp.Or(cmp.Compare(o.Date, other.Date), cmp.Compare(o.Expires, other.Expires), cmp.Compare(o.Multiplier, other.Multiplier),
		cmp.Compare(o.Ratio, other.Ratio), cmp.Compare(o.Site, other.Site), cmp.Compare(o.Job, other.Job))
}

// Amount is banked time off, in seconds. Earned equals the sum of the other three.
type Amount struct {
	Origin
	Earned  int64 `json:"earned_seconds"`
	Taken   int64 `json:"taken_seconds"` // including what manual entries have removed, and debts that it has repaid
	PaidOut int64 `json:"paid_out_seconds"`
	Left    int64 `json:"left_seconds"`
}

// State is an account at the start of a date.
type State struct {
	// From is stored as "date", by which retention deletes a person's documents.
	From    attendance.Date `json:"date"`
	Amounts []Amount        `json:"amounts,omitempty"` // the oldest first
	Debt    int64           `json:"debt,omitzero"`
}

func (s *State) balance() int64 {
	seconds := -s.Debt
	for i := range s.Amounts {
		seconds += s.Amounts[i].Left
	}
	return seconds
}

// Reason says why hours are paid out.
type Reason string

// The reasons.
const (
	Expired Reason = "expired"
	Leaving Reason = "leaving"
	ByEntry Reason = "entry"
)

// Payout pays a part of one amount.
type Payout struct {
	Date   attendance.Date `json:"date"` // selects the pay run
	Of     Origin          `json:"of"`
	Reason Reason          `json:"reason"`
	Entry  attendance.ID   `json:"entry,omitzero"`
	// TimeOff is what leaves the account, and Seconds is the overtime that had earned it.
	TimeOff int64 `json:"time_off_seconds"`
	Seconds int64 `json:"seconds"`
}

// Share returns the work that a payout pays.
func (p *Payout) Share() attendance.Share {
	return attendance.Share{Site: p.Of.Site, Job: p.Of.Job, Overtime: true, Multiplier: p.Of.Multiplier, RoundedSeconds: p.Seconds}
}

// Paid is the record of what one closed run has paid out to a person.
type Paid struct {
	From    attendance.Date `json:"date"` // the run's first date, by which retention deletes the record
	Payouts []Payout        `json:"payouts"`
	Offsets []Offset        `json:"offsets,omitempty"`
}

// Keep removes the payouts and offsets whose dates are not wanted.
func (p *Paid) Keep(wanted func(attendance.Date) bool) {
	p.Payouts = slices.DeleteFunc(slices.Clone(p.Payouts), func(x Payout) bool { return !wanted(x.Date) })
	p.Offsets = slices.DeleteFunc(slices.Clone(p.Offsets), func(x Offset) bool { return !wanted(x.Date) })
}

// IsEmpty reports whether there is nothing to record.
func (p *Paid) IsEmpty() bool { return len(p.Payouts)+len(p.Offsets) == 0 }

// movement is a stored day or an adjustment.
type movement struct {
	date     attendance.Date
	bookedOn attendance.Date // zero for a day
	banked   []attendance.Banked
	taken    int64
	// absent says that the day, as it then is, lists time off for overtime, even if that costs no hours.
	absent  bool
	settled bool // the movement keeps settled hours in the account
}

// Account has all that one person's bank depends on.
type Account struct {
	Employee, Name, Team string

	// Opening is the state that retention has stored. Start is the same, or a later subtotal.
	Opening, Start State

	// First is the date from which time off is charged to the account, unless it has hours from before.
	First attendance.Date

	Entries []ledger.Entry // of any kind of account
	// Paid and PaidOffsets are the records of closed runs.
	Paid        []Payout
	PaidOffsets []Offset
	Settled     []Settled      // in the order of their work dates
	Closed      []ledger.Dates // the closed periods, in order
	// LastDays are those of the person's employments, in order. An employment without an end has attendance.MaxDate.
	LastDays []attendance.Date

	days, adjustments []movement
	versions          map[attendance.Date][]version // of the dates in Settled
}

// stored has the members of a day or an adjustment that an account reads.
type stored struct {
	Banked   []attendance.Banked       `json:"banked"`
	Totals   []attendance.AbsenceTotal `json:"absence_totals"`
	Absences []attendance.Absence      `json:"absences"`
}

func (s *stored) movement(date attendance.Date) movement {
	sum := summary.OfPay(attendance.Period{AbsenceTotals: s.Totals})
	absent := slices.ContainsFunc(s.Absences, func(a attendance.Absence) bool { return a.Kind == attendance.BankedOvertime })
	return movement{date: date, banked: s.Banked, taken: sum.TimeOffTaken(), absent: absent}
}

// AddDay adds a stored day.
func (a *Account) AddDay(date attendance.Date, document []byte) error {
	var day stored
	err := json.Unmarshal(document, &day)
	a.days = append(a.days, day.movement(date))
	return err
}

// AddAdjustment adds a stored adjustment of a work date.
func (a *Account) AddAdjustment(date attendance.Date, document []byte) error {
	var adjustment struct {
		stored
		BookedOn attendance.Date `json:"booked_on"`
		Day      stored          `json:"day"`
	}
	err := json.Unmarshal(document, &adjustment)
	adjustment.Absences = adjustment.Day.Absences
	m := adjustment.movement(date)
	m.bookedOn = adjustment.BookedOn
	if len(m.banked) > 0 || m.taken != 0 {
		a.adjustments = append(a.adjustments, m)
	}
	return err
}

// opensOn returns the first date on which time off is charged. Time off from before was earned and settled elsewhere. Hours from
// before the bank's first date open the account earlier, so that moving that date cannot give back what was taken for them.
func (a *Account) opensOn() attendance.Date {
	first := a.First
	if len(a.Opening.Amounts) > 0 || a.Opening.Debt > 0 {
		first = min(first, a.Opening.From)
	}
	for i := range a.Entries {
		if e := &a.Entries[i]; e.Kind == attendance.BankedOvertime {
			first = min(first, e.Date)
		}
	}
	// A stored day has such hours until its fold, which must see the time off in order to settle them.
	for _, m := range slices.Concat(a.days, a.adjustments) {
		if len(m.banked) > 0 {
			first = min(first, m.date)
		}
	}
	for _, s := range a.Settled {
		first = min(first, s.WorkDate)
	}
	return first
}

// Use is time off that no stored day has yet.
type Use struct {
	Date    attendance.Date
	Seconds int64
}

// With returns a copy of the account in which further time off is taken.
func (a *Account) With(uses []Use) *Account {
	other := *a
	other.days = slices.Clone(a.days)
	for _, u := range uses {
		other.days = append(other.days, movement{date: u.Date, taken: u.Seconds})
	}
	return &other
}

// Booked returns a copy of the account that follows the time off as it is booked from a date on. A stored day may be waiting for its
// fold, and a later date has none. A day that already lists its time off keeps its figure, because work may cover a part of it.
func (a *Account) Booked(uses []Use, from attendance.Date) *Account {
	taken := make(map[attendance.Date]int64)
	absent := make(map[attendance.Date]bool)
	for _, m := range slices.Concat(a.days, a.adjustments) {
		taken[m.date] += m.taken
		absent[m.date] = m.absent
	}
	var differences []Use
	for _, u := range uses {
		if absent[u.Date] {
			delete(taken, u.Date)
		} else {
			differences = append(differences, u)
		}
	}
	for date, seconds := range taken {
		if date >= from && seconds != 0 {
			differences = append(differences, Use{date, -seconds})
		}
	}
	return a.With(differences)
}

// ClosedDates returns those of the closed periods.
func ClosedDates(periods []payperiod.Period) (closed []ledger.Dates) {
	for _, p := range periods {
		if p.Closed {
			closed = append(closed, ledger.Dates{From: p.From, To: p.To})
		}
	}
	slices.SortFunc(closed, func(a, b ledger.Dates) int { return cmp.Compare(a.From, b.From) })
	return closed
}

// FirstOpen returns the first date from a date on that no closed period contains. The periods must be in order.
func FirstOpen(date attendance.Date, closed []ledger.Dates) attendance.Date {
	for _, period := range closed {
		if period.From <= date && date <= period.To {
			date = period.To + 1
		}
	}
	return date
}

// due returns the last date on which an amount can be taken, and why it is paid out then.
func (a *Account) due(o Origin) (attendance.Date, Reason) {
	lastDay := o.Date // for hours that were entered after the person had left
	if i, _ := slices.BinarySearch(a.LastDays, o.Date); i < len(a.LastDays) {
		lastDay = a.LastDays[i]
	}
	if lastDay < o.Expires {
		return lastDay, Leaving
	}
	return o.Expires, Expired
}

// payDate returns the date on which a payout that is due on a date is paid. No run before the opening can pay anything
// any more.
func (a *Account) payDate(due attendance.Date) attendance.Date {
	return FirstOpen(max(due, a.Opening.From), a.Closed)
}

func secondsOf(e *ledger.Entry) int64 { return int64(math.Round(e.Value() * 3600)) }
