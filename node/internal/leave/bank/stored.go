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
	// BookedAt says when the time off of each date was booked.
	BookedAt map[attendance.Date]time.Time
}

// step has the days that one change has altered.
type step struct {
	Changes
	at time.Time
}

// steps returns those of the history, the oldest first. Each is one fold, or several that may have shared the work of a change, because
// settled hours can only follow overtime within a step.
func (h *History) steps() (list []step) {
	for rest := h.Stored; len(rest) > 0; {
		fold := step{make(Changes), rest[len(rest)-1].At}
		for ; len(rest) > 0 && rest[len(rest)-1].At.Equal(fold.at); rest = rest[:len(rest)-1] {
			fold.Changes[rest[len(rest)-1].Date] = rest[len(rest)-1].Change
		}
		if last := len(list) - 1; last < 0 || h.bookedBetween(fold.at, list[last].at) || !list[last].join(fold.Changes) {
			list = append(list, fold)
		}
	}
	slices.Reverse(list)
	return list
}

func (h *History) bookedBetween(from, until time.Time) bool {
	for _, at := range h.BookedAt {
		if at.After(from) && !at.After(until) {
			return true
		}
	}
	return false
}

// join adds another fold to a step, if both can be parts of one change of the rules. They then have no date in common, and neither adds
// or removes any work.
func (s *step) join(others Changes) (joined bool) {
	all := maps.Clone(s.Changes)
	maps.Copy(all, others)
	if len(all) < len(s.Changes)+len(others) {
		return false
	}
	for date, c := range all {
		if c.gainedWork() != 0 && !all.redates(date) {
			return false
		}
	}
	s.Changes = all
	return true
}

// Unsettling returns, in order, the dates whose changes can settle hours or move settled ones.
func (h *History) Unsettling() (dates []attendance.Date) {
	for _, s := range h.steps() {
		dates = append(dates, s.Unsettling()...)
	}
	slices.Sort(dates)
	return dates
}

// Pays reports whether the runs of some dates would pay the hours of a record again, if that record did not exist.
func (h *History) Pays(s Settled, inRuns func(attendance.Date) bool) bool {
	paid := make(Changes)
	for i := range h.Stored {
		if stored := &h.Stored[i]; inRuns(stored.PaidOn) {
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
	for _, s := range h.steps() {
		if len(s.Unsettling()) > 0 {
			was.Settled = was.replaced(was.usedUntil(s.at, h.BookedAt).Settle(s.Changes))
		}
		for date, c := range s.Changes {
			turn(date, c.Before, c.After)
		}
	}
	return slices.DeleteFunc(was.Settled, func(s Settled) bool { return len(s.Hours) == 0 || h.Pays(s, a.isClosed) })
}

// usedUntil returns a copy of the account without the time off and the entries that came after an instant. They are an advance, which
// must not be taken from the hours that a day had begun to pay by then.
func (a *Account) usedUntil(at time.Time, bookedAt map[attendance.Date]time.Time) *Account {
	var uses []Use
	for _, m := range slices.Concat(a.days, a.adjustments) {
		if bookedAt[m.date].After(at) {
			uses = append(uses, Use{m.date, -m.taken})
		}
	}
	then := a.With(uses)
	then.Entries = slices.DeleteFunc(slices.Clone(a.Entries), func(e ledger.Entry) bool { return punch.ID(e.ID).Time().After(at) })
	return then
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
