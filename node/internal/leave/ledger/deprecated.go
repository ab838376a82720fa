package ledger

import (
	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
)

// Other programs can reach a FlexitimeAccount through the released packages, so it keeps the methods of earlier releases.

// AddDay adds a stored day, unless it lies before the account's opening date.
//
// Deprecated: an account that the store returns has all its days.
func (a *FlexitimeAccount) AddDay(date attendance.Date, text []byte, closed bool) error {
	if date < a.From {
		return nil
	}
	var d document
	if err := json.Unmarshal(text, &d); err != nil {
		return err
	}
	a.addDay(date, &d, closed)
	return nil
}

// AddAdjustment adds a stored adjustment if it was booked between the account's opening date and bookedBy, inclusive.
//
// Deprecated: an account that the store returns has all its adjustments.
func (a *FlexitimeAccount) AddAdjustment(date attendance.Date, text []byte, bookedBy attendance.Date) error {
	var d document
	if err := json.Unmarshal(text, &d); err != nil {
		return err
	}
	if d.BookedOn <= bookedBy {
		a.addAdjustment(date, &d)
	}
	return nil
}
