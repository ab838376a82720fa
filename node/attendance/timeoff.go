package attendance

import (
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/punch"
)

// TimeOffPay changes what absences and holidays pay.
type TimeOffPay struct {
	// Unpaid lists the kinds of absence that pay nothing. A holiday during such an absence pays nothing either.
	Unpaid []string `json:"unpaid,omitempty"`
	// HolidayPaysStandardDay pays a standard day to people without a work pattern, for a holiday from Monday to Friday on
	// which the business is closed.
	HolidayPaysStandardDay bool `json:"holiday_pays_standard_day,omitzero"`
}

// maxUnpaid is above the limit on types of leave, because imported absences can have further kinds.
const maxUnpaid = 50

func (t *TimeOffPay) validate() error {
	if t == nil {
		return nil
	}
	faults := []*punch.Error{within("time_off.unpaid", len(t.Unpaid), 0, maxUnpaid, "kinds")}
	for i, kind := range t.Unpaid {
		faults = append(faults, validLabel(fmt.Sprintf("time_off.unpaid[%d]", i), kind))
	}
	return firstError(faults...)
}

func (t *TimeOffPay) isUnpaid(kind string) bool { return t != nil && slices.Contains(t.Unpaid, kind) }

// unpaidAbsences moves the time of unpaid absences out of AbsenceTotal.Seconds, which payroll programs pay.
func (w *dayWork) unpaidAbsences() {
	for i := range w.day.AbsenceTotals {
		a := &w.day.AbsenceTotals[i]
		if w.own.settings.TimeOff.isUnpaid(a.Kind) {
			a.UnpaidSeconds = a.Seconds
			a.Seconds = 0
		}
	}
	for _, a := range w.own.absences {
		if w.own.settings.TimeOff.isUnpaid(a.Kind) {
			w.f.trace.addOn(ruleUnpaidAbsence, w.own.date, entry{detail: a.Kind})
		}
	}
}
