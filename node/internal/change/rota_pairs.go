package change

import (
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/punch"
)

// A manager can pair a shift on a rest day with a day off (attendance.Shift.InsteadOf). The fold sees only a few weeks, and so
// takes the pairing at its word. This file keeps that word true: pairing takes the other date off, ending the pairing gives
// it back to the pattern, and planning work on that date again ends the pairing.
// It looks at the edited records, so that it covers edits, publications, copies and imports alike.

// pairReach is how many days the two dates of a pair can lie apart.
const pairReach = 62

// NeedsRota is the error with which Decide asks for the timelines of further spans, because a change may concern a pair of
// dates. Most changes of the rota do not, and are spared these reads.
type NeedsRota struct{ Spans []fold.Span }

func (n *NeedsRota) Error() string { return "the shifts around the changed ones are not loaded" }

// pairEdits are the dates whose change concerns a pair.
type pairEdits struct {
	paired   []DayKey // shifts with a new day off in return
	refilled []DayKey // days off that have got work again
	released []DayKey // days off whose shift is no longer paired with them
}

func (d *decision) findPairEdits() (e pairEdits) {
	for _, c := range diff(d.stored.Shifts, d.next.Shifts, func(DayKey, **attendance.Shift, **attendance.Shift) {}) {
		off := rota.PairOf(d.next.Shifts[c.Key])
		oldOff := rota.PairOf(d.stored.Shifts[c.Key])
		if off != 0 && off != oldOff {
			e.paired = append(e.paired, c.Key)
		}
		if oldOff != 0 && off != oldOff {
			e.released = append(e.released, DayKey{Employee: c.Key.Employee, Date: oldOff})
		}
		if c.Old != nil && !hasWork(*c.Old) && (c.New == nil || hasWork(*c.New)) && d.usesCalendar() {
			e.refilled = append(e.refilled, c.Key)
		}
	}
	return e
}

func (d *decision) followPairs() error {
	edits := d.findPairEdits()
	var spans []fold.Span
	for _, key := range slices.Concat(edits.paired, edits.refilled, edits.released) {
		// Another shift may already be paired with the same day off, from its far side.
		spans = append(spans, fold.Span{Employee: key.Employee, From: key.Date - 2*pairReach, To: key.Date + 2*pairReach})
	}
	if len(spans) > 0 && !d.stored.RotaLoaded {
		return &NeedsRota{spans}
	}
	for _, key := range edits.refilled {
		for _, other := range d.pairedWith(key) {
			if slices.Contains(edits.paired, other) {
				return refuse(punch.Conflict, "instead_of", "%s cannot get a shift, because it is the day off for %s", key.Date, other.Date)
			}
			d.storeShifts(key.Employee, []rota.DateChange{{Date: other.Date, Shift: rota.Unpaired(d.next.Shifts[other])}})
		}
	}
	for _, key := range edits.released {
		if err := d.takeDayOffBack(key); err != nil {
			return err
		}
	}
	for _, key := range edits.paired {
		if err := d.giveDayOff(key); err != nil {
			return err
		}
	}
	return nil
}

// takeDayOffBack returns a date to the pattern if it is still off, and no shift is paired with it any more.
func (d *decision) takeDayOffBack(off DayKey) error {
	if shift, stored := d.next.Shifts[off]; !stored || shift != nil || len(d.pairedWith(off)) > 0 {
		return nil
	}
	if err := d.mayPlan(off.Date); err != nil {
		return err
	}
	d.storeShifts(off.Employee, []rota.DateChange{{Date: off.Date, Reset: true}})
	return nil
}

// pairedWith returns the dates whose shifts are paired with a day off.
func (d *decision) pairedWith(off DayKey) (keys []DayKey) {
	for date := off.Date - pairReach; date <= off.Date+pairReach; date++ {
		if key := (DayKey{Employee: off.Employee, Date: date}); rota.PairOf(d.next.Shifts[key]) == off.Date {
			keys = append(keys, key)
		}
	}
	return keys
}

// giveDayOff removes the work from the date with which a shift has just been paired.
func (d *decision) giveDayOff(worked DayKey) error {
	off := DayKey{Employee: worked.Employee, Date: rota.PairOf(d.next.Shifts[worked])}
	if distance := max(off.Date-worked.Date, worked.Date-off.Date); distance == 0 || distance > pairReach {
		return refuse(punch.Invalid, "instead_of", "must be another date within %d days of %s, is %s", pairReach, worked.Date, off.Date)
	}
	if len(d.pairedWith(off)) > 1 {
		return refuse(punch.Conflict, "instead_of", "%s is already the day off for another shift", off.Date)
	}
	rules, err := d.rules()
	if err != nil {
		return err
	}
	day := attendance.RosterOf(d.stored.timeline(off.Employee, off.Date, off.Date), rules)[0]
	isOff := day.Changed && !hasWork(day.Shift)
	if !day.Employed || day.Closed || (!isOff && !hasWork(day.Shift)) {
		return refuse(punch.Invalid, "instead_of", "%s is not a working day of %s, so it cannot be given off", off.Date, off.Employee)
	}
	if shift, stored := d.next.Shifts[off]; stored && !hasWork(shift) {
		return nil
	}
	if err := d.mayPlan(off.Date); err != nil {
		return err
	}
	d.storeShifts(off.Employee, []rota.DateChange{{Date: off.Date, Off: true}})
	return nil
}

// usesCalendar reports whether any version of the settings has RatesByCalendar.
func (d *decision) usesCalendar() bool {
	return slices.ContainsFunc(d.stored.versions(), func(s attendance.Settings) bool { return s.RatesByCalendar })
}
