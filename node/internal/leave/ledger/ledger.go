package ledger

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Type says why a balance changed.
type Type string

// The types of lines. Only Opening, Payout and Manual are also types of entries.
const (
	Opening    Type = "opening"
	CarryOver  Type = "carry_over"
	Cap        Type = "cap"
	Allowance  Type = "allowance"
	Share      Type = "share"
	Accrual    Type = "accrual"
	Change     Type = "change"
	MaxBalance Type = "max_balance"
	Day        Type = "day"
	Adjustment Type = "adjustment"
	Manual     Type = "manual"
	Use        Type = "use"
	InLieu     Type = "in_lieu"
	Payout     Type = "payout"
	Expiry     Type = "expiry"
)

// order is the order in which a statement lists lines that have the same date.
var order = []Type{CarryOver, Cap, Allowance, Share, Change, Accrual, MaxBalance, Opening, Day, Adjustment, Manual, Use, InLieu, Payout, Expiry}

const (
	maxDays = 366
	// maxOffset is the most days that an entry's date may be from today. The limit catches a mistyped year.
	maxOffset = 731
	maxReason = 500
)

// Quantity is a number of working days or of hours. The zero value states neither.
type Quantity struct {
	Days  *float64 `json:"days,omitzero"`
	Hours *float64 `json:"hours,omitzero"`
}

// In returns a quantity in a unit, which is "days" or "hours".
func In(unit string, value float64) Quantity {
	if unit == "hours" {
		return Quantity{Hours: &value}
	}
	return Quantity{Days: &value}
}

// IsSet reports whether q states a number, which may be 0.
func (q Quantity) IsSet() bool { return q != Quantity{} }

// Value returns the number without its unit.
func (q Quantity) Value() float64 { return *cmp.Or(q.Days, q.Hours, new(0.0)) }

// Unit returns "days" or "hours".
func (q Quantity) Unit() string {
	if q.Hours != nil {
		return "hours"
	}
	return "days"
}

// Check refuses a quantity that has both units or exceeds a year. It refuses a negative quantity unless signed is true.
func (q Quantity) Check(signed bool) error {
	least := 0.0
	most := float64(maxDays)
	if q.Hours != nil {
		most *= 24
	}
	if signed {
		least = -most
	}
	switch {
	case q.Days != nil && q.Hours != nil:
		return punch.InvalidField("hours", "cannot be given together with days")
	case math.IsNaN(q.Value()) || q.Value() < least || q.Value() > most:
		return punch.InvalidField(q.Unit(), "must be %v to %v, is %v", least, most, q.Value())
	}
	return nil
}

// Entry is a payout, a manual entry or an opening balance of leave. Its author is recorded in the history.
type Entry struct {
	ID   attendance.ID   `json:"id"`
	Kind string          `json:"kind,omitempty"` // the kind of leave, or empty for flexitime
	Type Type            `json:"type"`
	Date attendance.Date `json:"date"`
	Quantity
	Reason string `json:"reason,omitempty"`
	// Year is the leave year whose balance changes, while Date selects the pay run. It is stored only if it is not the year
	// of Date.
	Year int `json:"year,omitzero"`
	// Carried is the part of an opening balance that is lost unless it is used by Expires, or else by the rule's date.
	Carried float64         `json:"carried,omitzero"`
	Expires attendance.Date `json:"expires,omitzero"`
	// Multiplier is the rate at which hours that are added to banked overtime are paid if they are not taken by Expires.
	Multiplier float64 `json:"multiplier,omitzero"`
}

// Validate names the first wrong field.
func (e *Entry) Validate(today attendance.Date) error {
	banked := e.Kind == attendance.BankedOvertime
	switch {
	case e.ID == attendance.ID{}:
		return punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	case e.Type != Payout && e.Type != Manual && e.Type != Opening:
		return punch.InvalidField("type", "must be payout, manual or opening")
	case e.Date < today-maxOffset || e.Date > today+maxOffset:
		return punch.InvalidField("date", "must be a date within two years of today")
	case e.Kind == "" && e.Hours == nil:
		return punch.InvalidField("hours", "is required for flexitime; for leave, name its kind")
	case e.Year != 0 && (e.Kind == "" || e.Type == Opening):
		return punch.InvalidField("year", "applies only to payouts and manual entries of leave")
	case e.Multiplier != 0 && !banked:
		return punch.InvalidField("multiplier", "applies only to the kind %s", attendance.BankedOvertime)
	case e.Type != Opening && (e.Carried != 0 || (e.Expires != 0 && !banked)):
		return punch.InvalidField("carried", "and expires apply only to an opening balance")
	case e.Type != Opening && Round(e.Value()) == 0:
		return punch.InvalidField(e.Unit(), "is required, and must not be 0")
	case e.Type == Manual && strings.TrimSpace(e.Reason) == "":
		return punch.InvalidField("reason", "is required for a manual entry")
	}
	if err := usertext.CheckLabel("reason", e.Reason, maxReason); err != nil {
		return err
	}
	if e.Type == Opening {
		return e.validateOpening()
	}
	return e.Check(e.Type == Manual)
}

func (e *Entry) validateOpening() error {
	switch {
	case e.Kind == "":
		return punch.InvalidField("kind", "is required; the opening balance of flexitime is part of the employee's record")
	case !e.IsSet():
		return punch.InvalidField("days", "or hours is required")
	case math.IsNaN(e.Carried) || e.Carried < 0 || e.Carried > max(e.Value(), 0):
		return punch.InvalidField("carried", "is a part of the balance, so it must be 0 to %v, is %v", max(e.Value(), 0), e.Carried)
	case e.Carried > 0 && e.Expires != 0 && e.Expires < e.Date:
		return punch.InvalidField("expires", "must not be before %s; leave out of the balance what has expired", e.Date)
	}
	return e.Check(true)
}

// Line returns the entry's line, given its quantity in the unit of the account.
func (e *Entry) Line(amount float64) Line {
	if e.Type == Payout {
		amount = -amount
	}
	return Line{Date: e.Date, Type: e.Type, Amount: amount, ID: e.ID, Reason: e.Reason}
}

// Listed is an entry with its person.
type Listed struct {
	Employee string `json:"employee"`
	Name     string `json:"name"`
	Entry
}

// Line is a change of a balance, in the unit of its account.
type Line struct {
	Date     attendance.Date `json:"date"`
	Type     Type            `json:"type"`
	Amount   float64         `json:"amount"`
	Balance  float64         `json:"balance"` // after this line
	ID       attendance.ID   `json:"id,omitzero"`
	Reason   string          `json:"reason,omitempty"`
	WorkDate attendance.Date `json:"work_date,omitzero"` // the date that an adjustment corrects
	BookedOn attendance.Date `json:"booked_on,omitzero"` // the date of an entry that was made after its leave year
}

// Round rounds to hundredths, and never returns a negative zero.
func Round(amount float64) float64 { return float64(int64(math.Round(amount*100))) / 100 }

// Compare orders lines as a statement lists them.
func Compare(a, b Line) int {
	byType := slices.Index(order, a.Type) - slices.Index(order, b.Type)
	return cmp.Or(cmp.Compare(a.Date, b.Date), byType,
		slices.Compare(a.ID[:], b.ID[:]), cmp.Compare(a.WorkDate, b.WorkDate), cmp.Compare(a.Amount, b.Amount))
}

// Total sorts lines, sets the running balance of each, and drops derived lines whose amount is zero. It rounds the running
// balances and computes each amount as the difference between two of them. The amounts of a statement therefore add up to
// its balance, and twelve monthly twelfths add up to the whole allowance.
func Total(lines []Line) (statement []Line, balance float64) {
	slices.SortFunc(lines, Compare)
	// Subtracting tie rounds a balance down when it is exactly halfway between two hundredths. The amount used is rounded
	// up in that case, and the two must still add up to the allowance.
	const tie = 1e-9
	var exact float64
	for _, l := range lines {
		exact += l.Amount
		l.Balance = Round(exact - tie)
		l.Amount = Round(l.Balance - balance)
		balance = l.Balance
		if l.Amount != 0 || l.Type == Opening || l.ID != (attendance.ID{}) {
			statement = append(statement, l)
		}
	}
	return statement, balance
}
