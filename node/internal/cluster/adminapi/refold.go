package adminapi

import (
	"fmt"
	"time"
)

// Refold says how much a new fold version still has to calculate, in all regions.
type Refold struct {
	// Companies are not finished. NotBegun of them have not been started, so their dates are not counted yet.
	Companies int `json:"companies"`
	NotBegun  int `json:"not_begun"`
	// OpenDates are being calculated, and WaitingDates lie in closed periods. A date counts once for each company.
	OpenDates    int `json:"open_dates"`
	WaitingDates int `json:"waiting_dates"`
	// WaitsUntil is when the deployment's version rises, which the closed periods wait for. It is zero while that is not known.
	WaitsUntil time.Time `json:"waits_until,omitzero"`
}

func (r *Refold) String() string {
	text := fmt.Sprintf("companies left: %d", r.Companies)
	if r.NotBegun > 0 {
		text += fmt.Sprintf(" (%d not begun)", r.NotBegun)
	}
	text += fmt.Sprintf("; dates to calculate: %d", r.OpenDates)
	switch {
	case r.WaitingDates == 0:
		return text
	case r.WaitsUntil.IsZero():
		return text + fmt.Sprintf("; closed dates: %d, which wait until the deployment's version rises", r.WaitingDates)
	default:
		return text + fmt.Sprintf("; closed dates: %d, which wait until %s", r.WaitingDates, r.WaitsUntil.UTC().Format(time.RFC3339))
	}
}
