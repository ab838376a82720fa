package bank

import (
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/punch"
)

// Until a company has the newest rules, its folds record no settled hours. This file finds them afterwards, from what those folds
// have stored.

// Stored is a new version or an adjustment of a day.
type Stored struct {
	Change
	Date   attendance.Date
	PaidOn attendance.Date // selects the pay run
	At     time.Time       // the same for all that one fold has stored
}

// History is what has happened to one person's days.
type History struct {
	Stored []Stored // in the order of the feed
	// BookedAt says when each date got the time off that it has now.
	BookedAt map[attendance.Date]time.Time

	timeOff map[attendance.Date][]timeOff
}

// timeOff is what one version of a day says about it.
type timeOff struct {
	at      time.Time
	listed  bool
	seconds int64
}

// NewHistory returns an empty history.
func NewHistory() *History {
	return &History{BookedAt: make(map[attendance.Date]time.Time), timeOff: make(map[attendance.Date][]timeOff)}
}

// AddTimeOff notes the time off of a version of a day. It must get all versions, in their order.
func (h *History) AddTimeOff(day *attendance.Day, at time.Time) {
	m := (&stored{Totals: day.AbsenceTotals, Absences: day.Absences}).movement(day.Date)
	h.timeOff[day.Date] = append(h.timeOff[day.Date], timeOff{at, m.absent, m.taken})
}

// takenAt returns the time off that a date had at an instant. present is what it has now.
func (h *History) takenAt(at time.Time, date attendance.Date, present int64) int64 {
	var then timeOff
	for _, version := range h.timeOff[date] {
		if !version.at.After(at) {
			then = version
		}
	}
	switch {
	case then.listed:
		return then.seconds
	case h.BookedAt[date].After(at):
		return 0
	}
	return present // it was booked for a date that had yet to be folded
}

// usedUntil returns a copy of the account with the time off and the entries that it had at an instant. Later ones are an advance, which
// must not be taken from the hours that a day had begun to pay by then.
func (a *Account) usedUntil(at time.Time, h *History) *Account {
	taken := make(map[attendance.Date]int64)
	for date := range h.timeOff {
		taken[date] = 0
	}
	for _, m := range slices.Concat(a.days, a.adjustments) {
		taken[m.date] += m.taken
	}
	var uses []Use
	for date, present := range taken {
		uses = append(uses, Use{date, h.takenAt(at, date, present) - present})
	}
	then := a.With(uses)
	then.Entries = slices.DeleteFunc(slices.Clone(a.Entries), func(e ledger.Entry) bool { return punch.ID(e.ID).Time().After(at) })
	return then
}

// step has the days whose work one change has altered.
type step struct {
	Changes
	at time.Time
}

// steps returns those of a history, the oldest first. Each is one fold, or several that may have shared the work of a change, because
// settled hours can only follow overtime within a step. Folds between which more hours were used are never joined.
func (a *Account) steps(h *History) (list []step) {
	usedAt := func(at time.Time) int64 {
		s := a.usedUntil(at, h).Statement(attendance.MinDate, attendance.MaxDate)
		return s.Taken - s.Manual
	}
	rest := slices.DeleteFunc(slices.Clone(h.Stored), func(s Stored) bool { return !s.altersWork() })
	for len(rest) > 0 {
		fold := step{make(Changes), rest[len(rest)-1].At}
		for ; len(rest) > 0 && rest[len(rest)-1].At.Equal(fold.at); rest = rest[:len(rest)-1] {
			fold.Changes[rest[len(rest)-1].Date] = rest[len(rest)-1].Change
		}
		if last := len(list) - 1; last >= 0 {
			if all := list[last].joined(fold.Changes); all != nil && usedAt(fold.at) == usedAt(list[last].at) {
				list[last].Changes = all
				continue
			}
		}
		list = append(list, fold)
	}
	slices.Reverse(list)
	return list
}

func (c Change) altersWork() bool {
	return !c.sameStarts() || !slices.Equal(c.Before.Banking, c.After.Banking) || !slices.Equal(c.Before.PaidShares(), c.After.PaidShares())
}

// joined returns the changes of two folds together, or nil unless both can be parts of one change of the rules. They then have no date in
// common, and neither adds or removes any work.
func (all Changes) joined(others Changes) Changes {
	both := maps.Clone(all)
	maps.Copy(both, others)
	if len(both) < len(all)+len(others) {
		return nil
	}
	for date, c := range both {
		if c.gainedWork() != 0 && !both.redates(date) {
			return nil
		}
	}
	return both
}

// Unsettling returns, in order, the dates that have lost banked hours.
func (h *History) Unsettling() (dates []attendance.Date) {
	for i := range h.Stored {
		if h.Stored[i].withdraws() {
			dates = append(dates, h.Stored[i].Date)
		}
	}
	slices.Sort(dates)
	return dates
}

// Pays reports whether the runs of some dates would pay the hours of a record again, if that record did not exist.
func (h *History) Pays(s Settled, inRuns func(attendance.Date) bool) bool {
	paid := make(Changes)
	for i := range h.Stored {
		stored := &h.Stored[i]
		if stored.Date == s.WorkDate && stored.After.BankedRounded > stored.Before.BankedRounded {
			clear(paid) // what was paid before the hours were banked has been taken back
		}
		if inRuns(stored.PaidOn) {
			paid[stored.Date] = stored.Change
		}
	}
	return len(s.Offset(paid).Shares) > 0
}

// SettleStored replays a history that the account already has, and returns the records that follow from it. Hours that a closed run has
// paid again get none and so stay a debt, because their record would take them from later pay.
func (a *Account) SettleStored(h *History) []Settled {
	was := a.With(nil)
	was.versions = make(map[attendance.Date][]version)
	turn := func(date attendance.Date, from, to summary.Summary) {
		was.days = append(was.days, movement{date: date, banked: summary.SubtractBanked(to.Banking, from.Banking)})
		was.versions[date] = []version{{hours: to}}
	}
	for _, s := range slices.Backward(h.Stored) {
		turn(s.Date, s.After, s.Before)
	}
	for _, s := range a.steps(h) {
		if len(s.Unsettling()) > 0 {
			was.Settled = was.replaced(was.usedUntil(s.at, h).Settle(s.Changes))
		}
		for date, c := range s.Changes {
			turn(date, c.Before, c.After)
		}
	}
	return slices.DeleteFunc(was.Settled, func(s Settled) bool { return len(s.Hours) == 0 || h.Pays(s, a.isClosed) })
}

func (a *Account) isClosed(date attendance.Date) bool { return FirstOpen(date, a.Closed) != date }

// MayLackHours reports whether time off is booked that the stored days do not cover. It also counts time off from before the account's
// first date, because the hours that the days lack may be from then.
func (a *Account) MayLackHours() bool {
	all := *a
	all.First = attendance.MinDate
	return all.replay(attendance.MaxDate, attendance.MaxDate).End.Debt > 0
}

// HasOpenWithdrawal reports whether an open run has an adjustment that takes banked hours from a day.
func (a *Account) HasOpenWithdrawal() bool {
	return slices.ContainsFunc(a.adjustments, func(m movement) bool { return !a.isClosed(m.bookedOn) && losesTimeOff(m.banked) })
}
