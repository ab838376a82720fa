package ledger

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Type says why a balance changed.
type Type string

// The types of lines. Only Payout and Manual are also types of entries.
const (
	Opening    Type = "opening"
	CarryOver  Type = "carry_over"
	Cap        Type = "cap"
	Allowance  Type = "allowance"
	Share      Type = "share"
	Accrual    Type = "accrual"
	Day        Type = "day"
	Adjustment Type = "adjustment"
	Manual     Type = "manual"
	Use        Type = "use"
	InLieu     Type = "in_lieu"
	Payout     Type = "payout"
	Expiry     Type = "expiry"
)

// order is the order in which a statement lists lines that have the same date.
var order = []Type{Opening, CarryOver, Cap, Allowance, Share, Accrual, Day, Adjustment, Manual, Use, InLieu, Payout, Expiry}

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
	case q.Value() < least || q.Value() > most:
		return punch.InvalidField(q.Unit(), "must be %v to %v, is %v", least, most, q.Value())
	}
	return nil
}

// Entry is a payout or a manual entry. Its author is recorded in the history.
type Entry struct {
	ID   attendance.ID   `json:"id"`
	Kind string          `json:"kind,omitempty"` // the kind of leave, or empty for flexitime
	Type Type            `json:"type"`
	Date attendance.Date `json:"date"`
	Quantity
	Reason string `json:"reason,omitempty"`
}

// Validate names the first wrong field.
func (e *Entry) Validate(today attendance.Date) error {
	switch {
	case e.ID == attendance.ID{}:
		return punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	case e.Type != Payout && e.Type != Manual:
		return punch.InvalidField("type", "must be payout or manual")
	case e.Date < today-maxOffset || e.Date > today+maxOffset:
		return punch.InvalidField("date", "must be a date within two years of today")
	case e.Kind == "" && e.Hours == nil:
		return punch.InvalidField("hours", "is required for flexitime; for leave, name its kind")
	case Round(e.Value()) == 0:
		return punch.InvalidField(e.Unit(), "is required, and must not be 0")
	case e.Type == Manual && strings.TrimSpace(e.Reason) == "":
		return punch.InvalidField("reason", "is required for a manual entry")
	}
	if err := usertext.CheckLabel("reason", e.Reason, maxReason); err != nil {
		return err
	}
	return e.Check(e.Type == Manual)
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
}

// Round rounds to hundredths, and never returns a negative zero.
func Round(amount float64) float64 { return float64(int64(math.Round(amount*100))) / 100 }

// Total sorts lines, sets the running balance of each, and drops derived lines whose amount is zero. It rounds the running
// balances and computes each amount as the difference between two of them. The amounts of a statement therefore add up to
// its balance, and twelve monthly twelfths add up to the whole allowance.
func Total(lines []Line) (statement []Line, balance float64) {
	slices.SortFunc(lines, func(a, b Line) int {
		byType := slices.Index(order, a.Type) - slices.Index(order, b.Type)
		return cmp.Or(cmp.Compare(a.Date, b.Date), byType,
			slices.Compare(a.ID[:], b.ID[:]), cmp.Compare(a.WorkDate, b.WorkDate), cmp.Compare(a.Amount, b.Amount))
	})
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
