package attendance

import (
	"fmt"
	"slices"
	"strings"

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

// IsUnpaid reports whether a kind of absence pays nothing. It ignores case and the kind of space between words, because
// files from other programs spell the kinds in their own way. A nil TimeOffPay has no unpaid kinds.
func (t *TimeOffPay) IsUnpaid(kind string) bool {
	if t == nil || kind == "" {
		return false
	}
	words := strings.Fields(kind)
	return slices.ContainsFunc(t.Unpaid, func(unpaid string) bool {
		return slices.EqualFunc(strings.Fields(unpaid), words, strings.EqualFold)
	})
}

// unpaidAbsences moves the time of unpaid absences out of AbsenceTotal.Seconds, which payroll programs pay.
func (w *dayWork) unpaidAbsences() {
	for i := range w.day.AbsenceTotals {
		a := &w.day.AbsenceTotals[i]
		if w.own.settings.TimeOff.IsUnpaid(a.Kind) {
			a.UnpaidSeconds = a.Seconds
			a.Seconds = 0
		}
	}
	for _, a := range w.own.absences {
		if w.own.settings.TimeOff.IsUnpaid(a.Kind) {
			w.f.trace.addOn(ruleUnpaidAbsence, w.own.date, entry{detail: a.Kind})
		}
	}
}
