package change

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/node/zone"
)

// ErrOwnPay refuses a change to the actor's own pay.
var ErrOwnPay error = &punch.Error{Code: punch.Forbidden, Field: "self_approval",
	Message: "this would change your own paid hours, balances or employment; another manager or an owner must do it, " +
		"unless the company turns on self_approval"}

// MayApprove reports whether the actor may decide about an employee's pay without a second person. If she may not, a
// correction or a leave request waits for someone else's approval, and any other change is refused.
func MayApprove(by access.Actor, employee string, m board.Member, selfApproval bool) bool {
	return by.Reaches(auth.DecideRequest, employee, m) && (selfApproval || !by.Is(employee))
}

// member returns the team and the sites through which a manager may reach an employee.
func (d *decision) member(id string) board.Member {
	if m, given := d.stored.Members[id]; given {
		return m
	}
	p := d.stored.People[id]
	return people.MemberOn(p.Team, p.Postings, attendance.DateOf(d.stored.Now.In(d.zone)))
}

func (d *decision) selfApproval() bool { return d.stored.settingsOn(d.today).SelfApproval }

// NeedsHours is the error with which Decide asks for the Facts.Hours of an employee, because the change touches the
// actor's own days. The hours are not part of Needs, because they are rarely required and loading them reads punches.
type NeedsHours struct {
	timesheet.Span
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

// ownPay returns the employee id and the badges through which the plan alters the actor's own pay, unless she may approve
// that herself.
//
// The check looks at the effect of the plan and not at the kind of change, because a shift, a work pattern, a badge, a
// site or a zone can all alter pay. Entitlements are compared directly. If the plan also touches the actor's days, these
// are folded with and without the plan and the results are compared, which costs an extra read of her punches (see
// NeedsHours).
//
// Corrections and leave requests are not checked here, because their rules call MayApprove themselves. In a company
// without an owner only changes to the rota are checked, because the roster of such a company is commonly kept by its
// only manager.
func (d *decision) ownPay() (subjects []string, err error) {
	plansShifts := d.action == auth.MakeCorrection
	editsRoster := d.action == auth.WriteRoster && d.hasOwner()
	if !plansShifts && !editsRoster || d.By.IsKey() && d.selfApproval() {
		return nil, nil
	}
	for _, id := range d.selves() {
		if MayApprove(d.By, id, d.member(id), d.selfApproval()) {
			continue
		}
		if d.altersEntitlements(id) {
			return []string{id}, nil
		}
		if subjects, err := d.altersHours(id); len(subjects) > 0 || err != nil {
			return subjects, err
		}
	}
	return nil, nil
}

// altersEntitlements reports whether the plan changes what a person is owed apart from her worked days: her employment,
// her opening flexitime balance, her allowances, her ledger entries or her absences. An absence counts even on a day off,
// because it is paid as soon as a colleague plans a shift on that date. A personal allowance counts even if it equals the
// company's, because it stays when the company's allowance changes.
func (d *decision) altersEntitlements(id string) bool {
	old, rostered := d.stored.People[id]
	next := d.next.People[id]
	allowances := DocumentKey{id, AllowancesDocument}
	return rostered && d.altersEmployment(old.Periods, next.Periods) ||
		old.FlexitimeFrom != next.FlexitimeFrom || old.FlexitimeSeconds != next.FlexitimeSeconds ||
		!slices.Equal(d.stored.Documents[allowances], d.next.Documents[allowances]) ||
		slices.ContainsFunc(d.plan.Entries, func(c Delta[EntryKey, ledger.Entry]) bool { return c.Key.Employee == id }) ||
		slices.ContainsFunc(d.plan.Absences, func(c Delta[DayKey, attendance.Absence]) bool { return c.Key.Employee == id })
}

// altersEmployment reports whether the actor's periods of employment differ. An API key may bring its maker's last day
// forward, because the maker would otherwise keep her access after the HR system has reported her departure.
func (d *decision) altersEmployment(old, next employment.Periods) bool {
	oldFrom, oldTo, oldGaps := old.Stored()
	from, to, gaps := next.Stored()
	leavesEarlier := from.Equal(oldFrom) && gaps == oldGaps && !to.IsZero() && (oldTo.IsZero() || to.Before(oldTo))
	if d.By.IsKey() && leavesEarlier {
		return false
	}
	return !slices.Equal(old, next)
}

// touches returns the dates and badges through which the plan may affect a person's hours, or nil if it cannot affect
// them.
func (d *decision) touches(id string) *NeedsHours {
	span, touched := d.plan.Refold[id]
	need := &NeedsHours{Span: span}
	reach := func(from attendance.Date) {
		if touched {
			from = min(from, need.From)
		}
		need.Span = timesheet.Span{Employee: id, From: from, To: attendance.MaxDate}
		touched = true
	}
	before := d.stored.holdings()
	after := d.next.holdings()
	for _, c := range d.plan.Badges {
		badge := c.Key.Badge
		if slices.ContainsFunc(slices.Concat(before[badge], after[badge]), func(h timesheet.Holding) bool { return h.Employee == id }) || badge == id {
			need.Badges = append(need.Badges, badge)
			reach(d.plan.Refold[badge].From)
		}
	}
	for _, c := range d.plan.Schedules {
		if d.stored.SoleUsers[c.Key.Name] == id {
			reach(c.Key.Date)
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
	before, err := attendance.NewRules(hours.Rules)
	if err != nil {
		return nil, err
	}
	after, err := d.ownSchedules(id).Rules(&hours.Rules)
	if err != nil {
		return nil, err
	}
	for i := range hours.Timelines {
		t := hours.Timelines[i]
		if !slices.EqualFunc(attendance.Fold(t, before, d.stored.Now), attendance.Fold(d.edited(t), after, d.stored.Now), d.samePay) {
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
			was, _ := timesheet.HolderAt(before[badge], at)
			is, _ := timesheet.HolderAt(after[badge], at)
			return (cmp.Or(was.Employee, badge) == id) != (cmp.Or(is.Employee, badge) == id)
		}
		taken := slices.ContainsFunc(after[badge], func(h timesheet.Holding) bool {
			_, held := timesheet.HolderAt(before[badge], h.From)
			return held && h.Employee == id && moves(h.From)
		})
		return !taken && !hours.wouldInherit(badge) && !slices.ContainsFunc(hours.Punched[badge], moves)
	})
}

// ownSchedules returns the plan's changes to the work patterns that only this person has. Changing such a pattern counts
// as changing her own pay, whereas a pattern that others share is a rule of the company.
func (d *decision) ownSchedules(id string) *settings.Draft {
	var own settings.Draft
	for _, c := range d.plan.Schedules {
		if d.stored.SoleUsers[c.Key.Name] == id {
			own.Schedules = append(own.Schedules, *c.New)
		}
	}
	return &own
}

// edited returns a timeline with the plan applied. It leaves out the records that altersEntitlements has already
// compared.
func (d *decision) edited(t attendance.Timeline) attendance.Timeline {
	p := d.next.People[t.Employee]
	t.Location, _ = p.Location(nil)
	t.Postings = p.Postings
	if slices.ContainsFunc(d.plan.Assignments, func(c Delta[DayKey, string]) bool { return c.Key.Employee == t.Employee }) {
		t.Assignments = nil
		for key, schedule := range d.next.Assignments {
			if key.Employee == t.Employee {
				t.Assignments = append(t.Assignments, attendance.Assignment{From: key.Date, Schedule: schedule})
			}
		}
	}
	for _, c := range d.plan.Shifts {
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
	sameShift := func(x, y attendance.Planned) bool {
		return x.Schedule == y.Schedule && x.Start.Equal(y.Start) && x.End.Equal(y.End)
	}
	return settings.SameHours(&a, &b) && (!begun || slices.EqualFunc(a.Shifts, b.Shifts, sameShift))
}
