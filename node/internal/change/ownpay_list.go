package change

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people/roster"
)

// listOwnPay adds an event to the history for each part of an allowed plan that raises the actor's own pay, or can do so.
// The checklist of a pay run shows these events to whoever closes it.
//
// Comparing her stored days is not enough, because a rule or a shift also sets the rate of the hours that she has yet to
// work. So the events name everything that applies to her, and say if a rise is already certain.
func (d *decision) listOwnPay() error {
	if d.By.Reach(rights.MakeCorrection) == auth.None && d.By.Reach(rights.WriteRoster) == auth.None {
		return nil // whatever an employee asks for is decided by someone else
	}
	for _, id := range d.selves() {
		d.listOwnRecords(id)
		if err := d.listRules(id); err != nil {
			return err
		}
	}
	return nil
}

// list adds one event. A change without an end is listed up to today, so that it appears in the pay runs in which it takes
// effect, and not in all later ones.
func (d *decision) list(id string, what history.OwnPay, from, to attendance.Date) {
	_, rostered := d.next.People[id]
	if what.Shared && !what.Raised && !rostered {
		return // the actor is a program, or a manager who keeps no hours
	}
	from = max(from, attendance.MinDate+1) // MinDate is zero, which the history takes for no date
	if to == 0 || to == attendance.MaxDate {
		to = max(from, d.today)
	}
	d.plan.History = append(d.plan.History, history.Event{Employee: id, Kind: history.OwnPayKind, From: from, To: to, New: what})
}

// listOwnRecords lists the changes to a person's own records, and those to the whole company that are not rules.
func (d *decision) listOwnRecords(id string) {
	for _, event := range d.plan.History {
		what := history.OwnPay{What: event.Kind, Shared: event.Employee == ""}
		if event.Employee != id && !what.Shared {
			continue
		}
		switch event.Kind {
		case string(roster.Assignments), string(roster.Absences), "shifts", "balance_entries":
			d.list(id, what, event.From, event.To)
		case "shift_drafts": // someone else may publish the week without looking at her shift
			if event.New != nil {
				d.list(id, history.OwnPay{What: "shifts"}, event.From, event.To)
			}
		case AllowancesDocument:
			d.list(id, what, d.today, d.today)
		case string(roster.Employees):
			if d.altersEntitlements(id) || d.selectsRules(id) {
				d.list(id, what, d.plan.Refold[id].From, attendance.MaxDate)
			}
		}
	}
	if touched := d.touches(id); touched != nil && len(touched.Badges) > 0 {
		d.list(id, history.OwnPay{What: string(roster.Badges)}, touched.From, touched.To)
	}
	for _, c := range d.plan.Corrections {
		what := history.OwnPay{What: string(fold.ChangeCorrection), Shared: c.New.Employee == ""}
		counts := c.New.Decision == attendance.Accepted && (c.New.Op != attendance.OpNote || c.New.DecidesTime())
		if counts && (what.Shared || c.New.Employee == id) {
			span := d.plan.Refold[c.New.Employee]
			d.list(id, what, span.From, span.To)
		}
	}
}

// listRules lists the changes to the patterns, calendars, sites and settings that apply to a person.
func (d *decision) listRules(id string) error {
	use, err := d.ruleUseOf(id)
	if use == nil {
		return err
	}
	raised, err := d.raisedDates(&use.hours)
	if err != nil {
		return err
	}
	list := func(kind roster.Kind, from, to attendance.Date) {
		what := history.OwnPay{What: string(kind), Shared: true}
		what.Raised = slices.ContainsFunc(raised, func(date attendance.Date) bool { return from <= date && date <= to })
		d.list(id, what, from, to)
	}
	for _, edit := range d.ruleEdits() {
		if first, applies := use.firstDate(edit); applies {
			list(edit.kind, first, edit.to)
		}
	}
	for _, c := range d.plan.Settings {
		if altersEveryonesPay(*d.stored.settingsOn(c.Key), *c.New) {
			list(roster.Settings, c.Key, attendance.MaxDate)
		}
	}
	return nil
}

// altersEveryonesPay reports whether two versions of the settings can pay differently, wherever a person is posted. That
// includes all pay codes and kiosks, because anybody can name a job or a site in a punch, or use another site's kiosk.
func altersEveryonesPay(old, next attendance.Settings) bool {
	workplace := cmp.Or(next.Workplace, &attendance.Workplace{})
	for _, job := range workplace.Jobs {
		if was := old.Workplace.Job(job.ID); was != nil && was.PayCode != job.PayCode {
			return true
		}
	}
	for i := range workplace.Sites {
		site := &workplace.Sites[i]
		was := cmp.Or(old.Workplace.Site(site.ID), &attendance.Site{})
		if !slices.Equal(was.Kiosks, site.Kiosks) || (was.ID != "" && was.PayCode != site.PayCode) {
			return true
		}
	}

	// Only the members that are known to leave pay alone are ignored, so that a new setting is listed by default.
	next.EffectiveFrom = old.EffectiveFrom
	next.Workplace = old.Workplace
	next.Limits = old.Limits
	next.SelfApproval = old.SelfApproval
	next.SilentAfterMinutes = old.SilentAfterMinutes
	return !same(old, next)
}

// raisedDates returns the dates on which the plan's rules pay more than the stored ones.
func (d *decision) raisedDates(hours *Hours) (dates []attendance.Date, err error) {
	var draft settings.Draft
	for _, c := range d.plan.Schedules {
		draft.Schedules = append(draft.Schedules, *c.New)
	}
	for _, c := range d.plan.Settings {
		draft.Settings = append(draft.Settings, *c.New)
	}
	for _, c := range d.plan.Holidays {
		draft.Holidays = append(draft.Holidays, roster.Holiday{Holiday: *cmp.Or(c.New, c.Old), Remove: c.New == nil})
	}
	stored, err := attendance.NewRules(hours.Rules)
	if err != nil {
		return nil, err
	}
	edited, err := draft.Rules(&hours.Rules)
	if err != nil {
		return nil, err
	}
	for i := range hours.Timelines {
		before := attendance.Fold(hours.Timelines[i], stored, d.stored.Now)
		after := attendance.Fold(hours.Timelines[i], edited, d.stored.Now)
		for day := range before {
			was := summary.OfDay(&before[day])
			is := summary.OfDay(&after[day])
			if is.PaysMore(&was) {
				dates = append(dates, before[day].Date)
			}
		}
	}
	return dates, nil
}
