package seal

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// An export adds up stored days and adjustments, which are not sealed themselves. This file checks that they follow from the
// seals: a closed day equals its statement, each adjustment is the difference between the day before and after it, and the
// day after the last adjustment is what the person's records give now.

// PaidBack and PaidAhead are how many dates around a period Paid.Days must cover, because an outdated day there can still
// change the period.
const (
	PaidBack  = 7
	PaidAhead = 1
)

// foldedWithin is how long after a seal a change from before it may still become an adjustment. A statement includes such a
// change, and the closed day does not. Usually the fold follows within seconds, but its node may have died.
const foldedWithin = time.Hour

// Paid is what the database has stored of one person's hours in and around a period.
type Paid struct {
	Days map[attendance.Date]PaidDay
	// Adjustments has those of each date in the order in which they were made.
	Adjustments map[attendance.Date][]fold.Adjustment
	// Misbooked lists the dates with an adjustment whose row is booked on another date than its document.
	Misbooked []attendance.Date
	Pending   bool // a refold of the person is queued
}

// PaidDay is a row of the table days.
type PaidDay struct {
	Day    attendance.Day    // as its document has it, which stays as it is after a closing
	Folded attendance.Inputs // of its latest fold
	Due    bool
}

// payComparison checks one person's pay.
type payComparison struct {
	comparison
	Paid
	behind bool // the person's days are waiting for a fold
}

// ComparePay returns the dates on which an export would pay something else than the seals say. e is the person's statement of
// the period's closing, or the closing itself if the person has none.
func (v *Evidence) ComparePay(e *LogEntry, t *attendance.Timeline) []Finding {
	entry := *e
	if entry.Statement == nil {
		entry.Statement = &Statement{Employee: t.Employee}
	}
	c := payComparison{LogEntry: &entry, live: v, Paid: v.Paid[t.Employee]}
	c.behind = c.Pending || c.isOutdated(*t)
	folded := attendance.Fold(*t, v.Rules, v.At)
	for i := range folded {
		if folded[i].Date >= v.KeptFrom && c.closedDay(folded[i].Date) {
			c.adjustments(&folded[i])
		}
	}
	c.list()
	return c.findings
}

func (c *payComparison) isOutdated(t attendance.Timeline) bool {
	t.From -= PaidBack
	t.To += PaidAhead
	for date, is := range attendance.InputsOf(t, c.live.Rules) {
		row, stored := c.Days[date]
		if list := c.Adjustments[date]; !stored && len(list) > 0 {
			row.Folded = list[len(list)-1].Day.Inputs
			stored = true
		}
		was := row.Folded
		was.ZoneVersion = is.ZoneVersion // a change of a zone's offsets shows in the digest of the rules
		// Work that was sealed has been folded. Otherwise deleting its row would look like a fold that is still to come.
		unfolded := !stored && is.Punches > 0 && !c.sealedHours(date).hasClockedWork()
		if row.Due || unfolded || (stored && was != is) {
			return true
		}
	}
	return false
}

// hasClockedWork reports whether the hours have more work than their time away, which a day has even before it begins.
func (h Hours) hasClockedWork() bool {
	clocked := h.Worked
	for _, a := range h.Absences {
		clocked -= a.WorkedSeconds
	}
	return clocked > 0
}

// sealedHours returns the statement's hours of a date, with the kinds of absence revealed.
func (c *payComparison) sealedHours(date attendance.Date) Hours {
	i := slices.IndexFunc(c.Statement.Days, func(d Day) bool { return d.Date == date })
	if i < 0 {
		return Hours{}
	}
	hours := c.Statement.Days[i].Hours
	hours.Absences = slices.Clone(hours.Absences)
	for j := range hours.Absences {
		hours.Absences[j].Kind, _ = c.Reveal(hours.Absences[j].Kind)
	}
	return hours
}

// closedDay compares a stored day with the statement, and reports whether it has found no fault.
func (c *payComparison) closedDay(date attendance.Date) bool {
	row, stored := c.Days[date]
	paid := hoursOf([]attendance.Day{row.Day})
	sealed := c.sealedHours(date)
	if samePay(&row.Day, paid, sealed) {
		if len(paid.Shares) == 0 && len(sealed.Shares) > 0 {
			c.add(false, nil, "the closed day %s is paid without the sites and jobs that its statement has", date)
		}
		return true
	}
	// A period can be closed before its last dates have begun, or while someone is at work.
	notBegun := !stored && !sealed.hasClockedWork() && date >= attendance.DateOf(c.ClosedAt.UTC())
	if notBegun || c.wasAtWork(date) {
		return true
	}

	deadline := c.SealedAt.Add(foldedWithin)
	overtaken := c.behind && c.live.At.Before(deadline)
	if list := c.Adjustments[date]; len(list) > 0 {
		overtaken = list[0].MadeAt.Before(deadline)
	}
	if overtaken {
		c.add(false, nil, "the closed day %s lacks a change that its statement has, and an adjustment pays for it: %s", date, changedPay(paid, sealed))
		return true
	}
	c.add(true, nil, "the closed day %s differs from its statement: %s", date, changedPay(sealed, paid))
	return false
}

// wasAtWork reports whether the statement has a session of the date that had not ended at the closing.
func (c *payComparison) wasAtWork(date attendance.Date) bool {
	return slices.ContainsFunc(c.Statement.Days, func(d Day) bool {
		return d.Date == date && slices.ContainsFunc(d.Sessions, func(s Session) bool { return s.End.After(c.ClosedAt.Add(-inFlight)) })
	})
}

// adjustments checks that a date's adjustments lead from the closed day to the day as it is now.
func (c *payComparison) adjustments(now *attendance.Day) {
	row, stored := c.Days[now.Date]
	before := &row.Day
	if slices.Contains(c.Misbooked, now.Date) {
		c.add(true, nil, "an adjustment of %s is paid on another date than it states", now.Date)
		return
	}
	list := c.Adjustments[now.Date]
	for i := range list {
		a := &list[i]
		want := hoursOf([]attendance.Day{a.Day})
		if got := adjusted(before, a); !samePay(before, got, want) {
			c.add(true, nil, "an adjustment of %s does not add up to the day that it records: %s", now.Date, changedPay(want, got))
			return
		}
		if !slices.ContainsFunc(c.live.Periods, func(p payperiod.Period) bool { return p.To >= c.To && p.To+1 == a.BookedOn }) {
			c.add(true, nil, "an adjustment of %s is paid on %s, which does not follow its period or a later one", now.Date, a.BookedOn)
			return
		}
		if period, found := c.misbooked(a); found {
			c.add(true, nil, "an adjustment of %s is paid on %s, which does not fit the time at which %s was closed", now.Date, a.BookedOn, period)
			return
		}
		before = &a.Day
	}
	// A date without any row gets its first adjustment only when it has begun, or when someone reads it.
	if c.behind || now.Provisional || (!stored && len(list) == 0) {
		return
	}
	want := hoursOf([]attendance.Day{*now})
	if got := hoursOf([]attendance.Day{*before}); !samePay(before, got, want) {
		c.add(true, nil, "the adjustments of %s do not add up to the change since the closing: %s", now.Date, changedPay(want, got))
	}
}

// misbooked looks for a period that shows an adjustment to have been moved to another run. A fold books an adjustment on the
// first date that is open, so it neither passes over a period that has never been closed, nor books into a closed one.
func (c *payComparison) misbooked(a *fold.Adjustment) (period string, found bool) {
	for _, p := range c.live.Periods {
		// The tree may lack the closings from before this period's seal, because the company may not have had seals then.
		wasOpen := a.MadeAt.After(c.SealedAt) && c.live.FirstClosed[p.Name].After(a.MadeAt.Add(inFlight))
		wasClosed := p.Closed && a.MadeAt.After(p.ChangedAt.Add(inFlight))
		passedOver := c.To < p.From && p.To < a.BookedOn
		if (passedOver && wasOpen) || (p.From == a.BookedOn && wasClosed) {
			return p.Name, true
		}
	}
	return "", false
}

// adjusted returns what an export pays for a day and one adjustment.
func adjusted(day *attendance.Day, a *fold.Adjustment) Hours {
	sum := summary.Of(*day)
	sum.Add(timesheet.OfAdjustment(a))
	return hoursOfSummary(&sum)
}

// samePay compares hours that follow from a stored day with what they should be. It leaves out what an adjustment of that
// day leaves out: the totals that its fold version lacks, and the sites and jobs of a day that was paid without them.
func samePay(stored *attendance.Day, got, want Hours) bool {
	const firstWithAllTotals = 3
	divided := summary.IsDivided(got.Shares, got.Banked)
	for _, h := range []*Hours{&got, &want} {
		if stored.Inputs.FoldVersion == 1 {
			*h = Hours{Worked: h.Worked, Rounded: h.Rounded}
		}
		if stored.Inputs.FoldVersion < firstWithAllTotals {
			h.Holiday = 0
			h.HolidayWorked = 0
		}
		if !divided {
			h.Shares = nil
			h.Banked = summary.Undivided(h.Banked)
		}
		// Adding nothing sorts a list and drops its zeros.
		h.Absences = attendance.AddAbsences(h.Absences, nil)
		h.OvertimeRates = attendance.AddOvertime(h.OvertimeRates, nil)
		h.Banked = attendance.AddBanked(h.Banked, nil)
		h.Premiums = slices.DeleteFunc(slices.Clone(h.Premiums), func(a attendance.Amount) bool { return a.Seconds == 0 })
	}
	return same(got, want)
}

// changedPay describes the difference between two amounts of hours. Like every finding, it leaves out the kinds of absence.
func changedPay(was, is Hours) string {
	for _, h := range []*Hours{&was, &is} {
		h.Absences = slices.Clone(h.Absences)
		for i := range h.Absences {
			h.Absences[i].Kind = ""
		}
	}
	return cmp.Or(changes(was, is), "an absence has another kind")
}
