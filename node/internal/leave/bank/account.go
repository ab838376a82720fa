package bank

import (
	"cmp"
	"encoding/json/v2"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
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

// Pay returns what payouts add to the pay of a run: their hours as overtime, at their rates.
func Pay(payouts []Payout) (s summary.Summary) {
	for i := range payouts {
		p := &payouts[i]
		s.OvertimeDailyRounded += p.Seconds
		if p.Of.Multiplier != 0 {
			s.OvertimeRates = attendance.AddOvertime(s.OvertimeRates, []attendance.OvertimeRate{{Multiplier: p.Of.Multiplier, RoundedSeconds: p.Seconds}})
		}
	}
	return s
}

// Paid is the record of what one closed run has paid out to a person.
type Paid struct {
	From    attendance.Date `json:"date"` // the run's first date, by which retention deletes the record
	Payouts []Payout        `json:"payouts"`
}

// movement is a stored day or an adjustment.
type movement struct {
	date     attendance.Date
	bookedOn attendance.Date // zero for a day
	banked   []attendance.Banked
	taken    int64
}

// Account has all that one person's bank depends on.
type Account struct {
	Employee, Name, Team string

	// Opening is the state that retention has stored. Start is the same, or a later subtotal.
	Opening, Start State

	Entries []ledger.Entry // of any kind of account
	Paid    []Payout       // by closed runs
	Closed  []ledger.Dates // the closed periods, in order
	// LastDays are those of the person's employments, in order. An employment without an end has attendance.MaxDate.
	LastDays []attendance.Date

	days, adjustments []movement
}

// AddDay adds a stored day.
func (a *Account) AddDay(date attendance.Date, document []byte) error {
	m, err := movementOf(date, document)
	a.days = append(a.days, m)
	return err
}

// AddAdjustment adds a stored adjustment of a work date.
func (a *Account) AddAdjustment(date attendance.Date, document []byte) error {
	m, err := movementOf(date, document)
	if len(m.banked) > 0 || m.taken != 0 {
		a.adjustments = append(a.adjustments, m)
	}
	return err
}

func movementOf(date attendance.Date, document []byte) (movement, error) {
	var stored struct {
		Banked   []attendance.Banked       `json:"banked"`
		Absences []attendance.AbsenceTotal `json:"absence_totals"`
		BookedOn attendance.Date           `json:"booked_on"`
	}
	err := json.Unmarshal(document, &stored)
	sum := summary.OfPay(attendance.Period{AbsenceTotals: stored.Absences})
	return movement{date, stored.BookedOn, stored.Banked, sum.TimeOffTaken()}, err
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
