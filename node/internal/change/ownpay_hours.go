package change

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/direction"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// NeedsHours is the error with which Decide asks for the Facts.Hours of an employee, because the change touches the
// actor's own days or the company's rules. The hours are not part of Needs, because they are rarely required and loading
// them reads punches.
type NeedsHours struct {
	fold.Span
	Badges []string
}

func (n *NeedsHours) Error() string { return "the hours of " + n.Employee + " are not loaded" }

// Hours is what the store loads in response to a NeedsHours. It may leave out dates on which there is nothing to pay.
type Hours struct {
	Timelines []attendance.Timeline // with punches and corrections
	Rules     attendance.RuleSet
	Punched   map[string][]time.Time             // the times of the punches under each badge
	Voids     map[string][]attendance.Correction // the voids that were filed under each badge's own id
}

// wouldInherit reports whether changing a badge would void one of the person's punches. In a fold, the holder of a badge
// inherits the voids that were filed under the badge's id before the holding last changed. So if a void of one of her
// punches does not count yet, any change of the holding would make it count.
func (h *Hours) wouldInherit(badge string) bool {
	return slices.ContainsFunc(h.Voids[badge], func(void attendance.Correction) bool {
		return slices.ContainsFunc(h.Timelines, func(t attendance.Timeline) bool {
			return slices.ContainsFunc(t.Punches, func(p attendance.Punch) bool { return p.ID == void.Target }) &&
				!slices.ContainsFunc(t.Corrections, func(c attendance.Correction) bool { return c.ID == void.ID })
		})
	})
}

// touches returns the dates and badges through which the plan may affect a person's hours, apart from the company's
// rules. It returns nil if there are none.
func (d *decision) touches(id string) *NeedsHours {
	span, touched := d.plan.Refold[id]
	need := &NeedsHours{Span: span}
	reach := func(from attendance.Date) {
		if touched {
			from = min(from, need.From)
		}
		need.Span = fold.Span{Employee: id, From: from, To: attendance.MaxDate}
		touched = true
	}
	before := d.stored.holdings()
	after := d.next.holdings()
	for _, c := range d.plan.Badges {
		badge := c.Key.Badge
		if slices.ContainsFunc(slices.Concat(before[badge], after[badge]), func(h fold.Holding) bool { return h.Employee == id }) || badge == id {
			need.Badges = append(need.Badges, badge)
			reach(d.plan.Refold[badge].From)
		}
	}
	if !touched {
		return nil
	}
	return need
}

// altersHours returns the badges through which a person gains or loses punches, and her own id if folding her days with
// and without the plan gives different pay. It returns a *NeedsHours if her hours are not loaded yet.
func (d *decision) altersHours(id string) (subjects []string, err error) {
	need := d.touches(id)
	if need == nil {
		return nil, nil
	}
	hours, loaded := d.stored.Hours[id]
	if !loaded {
		return nil, need
	}
	subjects = d.movedBadges(id, need.Badges, &hours)
	rules, err := attendance.NewRules(hours.Rules)
	if err != nil {
		return nil, err
	}
	for i := range hours.Timelines {
		t := hours.Timelines[i]
		if !slices.EqualFunc(attendance.Fold(t, rules, d.stored.Now), attendance.Fold(d.edited(t), rules, d.stored.Now), d.samePay) {
			return append(subjects, id), nil
		}
	}
	return subjects, nil
}

// movedBadges returns the badges through which a person gains or loses punches. A badge that she takes over from a
// colleague counts even if no punch moves yet, because the colleague may go on using it.
func (d *decision) movedBadges(id string, badges []string, hours *Hours) []string {
	before := d.stored.holdings()
	after := d.next.holdings()
	return slices.DeleteFunc(badges, func(badge string) bool {
		moves := func(at time.Time) bool {
			was, _ := fold.HolderAt(before[badge], at)
			is, _ := fold.HolderAt(after[badge], at)
			return (cmp.Or(was.Employee, badge) == id) != (cmp.Or(is.Employee, badge) == id)
		}
		taken := slices.ContainsFunc(after[badge], func(h fold.Holding) bool {
			_, held := fold.HolderAt(before[badge], h.From)
			return held && h.Employee == id && moves(h.From)
		})
		return !taken && !hours.wouldInherit(badge) && !slices.ContainsFunc(hours.Punched[badge], moves)
	})
}

// edited returns a timeline with the plan's assignments and shifts. A change to the person's other records has already
// been refused.
func (d *decision) edited(t attendance.Timeline) attendance.Timeline {
	if slices.ContainsFunc(d.plan.Assignments, func(c Delta[DayKey, string]) bool { return c.Key.Employee == t.Employee }) {
		t.Assignments = nil
		for key, schedule := range d.next.Assignments {
			if key.Employee == t.Employee {
				t.Assignments = append(t.Assignments, attendance.Assignment{From: key.Date, Schedule: schedule})
			}
		}
	}
	return withShifts(t, d.plan.Shifts)
}

// withShifts returns a timeline with those of the changed shifts that belong to its employee.
func withShifts(t attendance.Timeline, changed []Delta[DayKey, *attendance.Shift]) attendance.Timeline {
	for _, c := range changed {
		if c.Key.Employee != t.Employee {
			continue
		}
		t.Shifts = slices.DeleteFunc(slices.Clone(t.Shifts), func(s attendance.DatedShift) bool { return s.Date == c.Key.Date })
		if c.New != nil {
			t.Shifts = append(t.Shifts, attendance.DatedShift{Date: c.Key.Date, Shift: *c.New})
		}
	}
	return t
}

// samePay reports whether a day pays the same without the plan (a) and with it (b).
//
// Until a day has begun, its shifts and its target may change, because they are only a plan. Once it has begun, its
// shifts must stay the same even if it has no punches, because punches may still be on their way. Its target is also
// ignored if the plan changes only later shifts, because these merely spread the weekly target differently.
func (d *decision) samePay(a, b attendance.Day) bool {
	now := d.stored.Now
	loc, _ := zone.Load(a.Zone) // the fold has already loaded this zone
	begun := a.Date < attendance.DateOf(now.In(cmp.Or(loc, d.zone))) || len(a.Sessions) > 0 ||
		slices.ContainsFunc(a.Shifts, func(s attendance.Planned) bool { return s.Start.Before(now) })
	onlyLater := len(d.plan.Shifts) > 0 && !slices.ContainsFunc(d.plan.Shifts, func(c Delta[DayKey, *attendance.Shift]) bool {
		return c.Key.Employee == a.Employee && c.Key.Date <= a.Date
	})
	if !begun || onlyLater {
		b.Totals.Target = a.Totals.Target
	}
	if !begun {
		b.Totals.Standby = a.Totals.Standby // see hasStandby
	}
	sameShift := func(x, y attendance.Planned) bool {
		return x.Schedule == y.Schedule && x.Start.Equal(y.Start) && x.End.Equal(y.End) && direction.InDue(&x).Equal(direction.InDue(&y))
	}
	was := summary.OfDay(&a)
	is := summary.OfDay(&b)
	return is.SamePay(&was) && (!begun || slices.EqualFunc(a.Shifts, b.Shifts, sameShift))
}
