package bank

import (
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// Until a company has the newest rules, its folds record no settled hours. This file finds them afterwards, from what those folds
// have stored.

// Stored is a new version or an adjustment of a day.
type Stored struct {
	Change
	Date   attendance.Date
	PaidOn attendance.Date // selects the pay run
	Seq    int64           // its number in the feed
	At     time.Time       // the same for all that one fold has stored
}

// History has the stored changes of one person, in the order of the feed.
type History []Stored

// Adjusted returns the change that an adjustment has made to a day. It does not say when the earlier sessions were, so work that an
// adjacent date has gained may have come from this one.
func Adjusted(after *attendance.Day, difference *summary.Summary) Change {
	c := Change{After: summary.OfDay(after), is: spansOf(after)}
	c.Before = c.After.PayBeyond(difference)
	if difference.WorkedRounded < 0 {
		c.was = []span{{(after.Date - 1).Time(), (after.Date + 2).Time()}}
	}
	return c
}

// steps returns the changes as folds would see them, the oldest first. It joins successive folds that have no date in common, because
// they may have shared the work of one change, and settled hours can only follow overtime within a step.
func (h History) steps() (list []Changes) {
	for len(h) > 0 {
		fold := make(Changes)
		for at := h[len(h)-1].At; len(h) > 0 && h[len(h)-1].At.Equal(at); h = h[:len(h)-1] {
			fold[h[len(h)-1].Date] = h[len(h)-1].Change
		}
		if len(list) == 0 || list[len(list)-1].sharesDate(fold) {
			list = append(list, make(Changes))
		}
		maps.Copy(list[len(list)-1], fold)
	}
	slices.Reverse(list)
	return list
}

func (all Changes) sharesDate(others Changes) bool {
	for date := range others {
		if _, shared := all[date]; shared {
			return true
		}
	}
	return false
}

// Unsettling returns, in order, the dates whose changes can settle hours or move settled ones.
func (h History) Unsettling() (dates []attendance.Date) {
	for _, step := range h.steps() {
		dates = append(dates, step.Unsettling()...)
	}
	slices.Sort(dates)
	return dates
}

// Pays reports whether the runs of some dates would pay the hours of a record again, if that record did not exist.
func (h History) Pays(s Settled, inRuns func(attendance.Date) bool) bool {
	paid := make(Changes)
	for i := range h {
		if inRuns(h[i].PaidOn) {
			paid[h[i].Date] = h[i].Change
		}
	}
	return len(s.Offset(paid).Shares) > 0
}

// SettleStored returns the records that Settle would have made for a history, which the account already has. Hours that a closed
// run has paid again get none and so stay a debt, because their record would take them from later pay.
func (a *Account) SettleStored(h History) []Settled {
	was := a.With(nil)
	was.versions = make(map[attendance.Date][]version)
	turn := func(date attendance.Date, from, to summary.Summary) {
		was.days = append(was.days, movement{date: date, banked: summary.SubtractBanked(to.Banking, from.Banking)})
		was.versions[date] = []version{{hours: to}}
	}
	for _, s := range slices.Backward(h) {
		turn(s.Date, s.After, s.Before)
	}
	for _, step := range h.steps() {
		if len(step.Unsettling()) > 0 {
			was.Settled = was.replaced(was.Settle(step))
		}
		for date, c := range step {
			turn(date, c.Before, c.After)
		}
	}
	isClosed := func(date attendance.Date) bool { return FirstOpen(date, a.Closed) != date }
	return slices.DeleteFunc(was.Settled, func(s Settled) bool { return len(s.Hours) == 0 || h.Pays(s, isClosed) })
}
