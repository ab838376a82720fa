package bank

import (
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// An hour is compensated once. A day knows nothing of the account, so after a change it may pay hours for which the person has
// already had time off or a payout. Whatever takes banked hours from a day therefore first records the part that is used up, as
// Settled. Those hours then stay in the account on their old terms, and an Offset takes them out of what the days pay or bank now.

// Settled is the banked overtime of one work date that had been used up when that day changed.
type Settled struct {
	// Date is the first on which a run pays the change. Retention goes by it, because the record must last as long as that adjustment.
	Date     attendance.Date     `json:"date"`
	WorkDate attendance.Date     `json:"work_date"`
	Hours    []attendance.Banked `json:"hours"`
	// Paid is the work that the day paid before the change. Only work beyond that can be the settled hours, so hours that a
	// correction has removed are never taken from the rest of the day.
	Paid  int64   `json:"paid_seconds"`
	Moved []Moved `json:"moved,omitempty"`
	// Earlier repeats the offsets of the runs before Date, which retention deletes sooner than this record.
	Earlier []Offset `json:"earlier,omitempty"`
}

// Moved says that a change has turned overtime of the work date into regular work, and as much regular work of another date into
// overtime. That happens when a weekly rule becomes a daily one. They are the same hours of overtime, so the settled hours follow them.
type Moved struct {
	Date    attendance.Date `json:"date"`
	Seconds int64           `json:"seconds"`
	// Banked and Paid are the overtime that the date had before.
	Banked int64 `json:"banked_seconds"`
	Paid   int64 `json:"paid_seconds"`
}

// Dates returns those whose days the settled hours can lie in.
func (s *Settled) Dates() []attendance.Date {
	dates := []attendance.Date{s.WorkDate}
	for _, m := range s.Moved {
		dates = append(dates, m.Date)
	}
	return dates
}

// Change is a day before and after a fold.
type Change struct{ Before, After summary.Summary }

// Changes are those of one person, by date.
type Changes map[attendance.Date]Change

// Withdrawn returns, in order, the dates that lose banked hours or get them on other terms.
func (all Changes) Withdrawn() []attendance.Date {
	keeps := func(date attendance.Date) bool {
		difference := summary.SubtractBanked(all[date].After.Banking, all[date].Before.Banking)
		return !slices.ContainsFunc(difference, func(b attendance.Banked) bool { return b.TimeOffSeconds < 0 })
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), keeps)
}

// Settle returns the new records of the days from which some changes withdraw banked hours. The account must still have the days as
// they were before, and all the time off that is booked. An expiry or a payout in an open run settles nothing, because it is not paid
// yet. A record without hours stays, because the offsets that closed runs have paid for it must be taken back.
func (a *Account) Settle(changes Changes) (list []Settled) {
	used := a.replay(attendance.MaxDate, attendance.MaxDate).used
	week := weeks{changes, make(map[attendance.Date]int64), make(map[attendance.Date]int64)}
	for _, date := range changes.Withdrawn() {
		day := changes[date].Before
		earlier, exists := a.settledOn(date)
		days := a.daysOf(&earlier, attendance.MaxDate)
		days[date] = &day
		was := earlier.find(days)

		s := Settled{Date: FirstOpen(date, a.Closed), WorkDate: date, Hours: was.gone, Paid: earlier.Paid, Moved: slices.Clone(earlier.Moved)}
		if len(was.gone) == 0 {
			s.Paid = day.WorkedRounded - day.BankedRounded - was.paid
		}
		for _, b := range attendance.AddBanked(day.Banking, was.kept[date]) {
			if timeOff := min(used[originOf(date, b)], b.TimeOffSeconds); timeOff > 0 {
				b = partOf(b, int64(math.Round(float64(timeOff)/b.Ratio)))
				b.TimeOffSeconds = timeOff
				s.Hours = attendance.AddBanked(s.Hours, []attendance.Banked{b})
			}
		}
		if len(s.Hours) == 0 && !exists {
			continue
		}
		week.follow(&s)
		s.Earlier = slices.DeleteFunc(a.recorded(&earlier), func(o Offset) bool { return o.Date >= s.Date })
		list = append(list, s)
	}
	return list
}

// weeks finds out why overtime has become regular work, from the changes of the dates around it.
type weeks struct {
	changes Changes
	removed map[attendance.Date]int64 // by the date whose overtime a loss of work has explained
	moved   map[attendance.Date]int64 // by the date whose new overtime has explained some
}

// follow tells a record what has become of its day's overtime. As far as other dates have lost work, the hours count as removed.
// Otherwise the correction of a week would deduct used hours from pay. As far as other dates have gained overtime, they have moved.
func (w *weeks) follow(s *Settled) {
	const sameWeek = 6
	own := w.changes[s.WorkDate]
	regular := own.After.Regular() - own.Before.Regular()
	var others []attendance.Date
	var lost int64
	for date := s.WorkDate - sameWeek; date <= s.WorkDate+sameWeek; date++ {
		if c, changed := w.changes[date]; changed && date != s.WorkDate {
			others = append(others, date)
			lost += c.Before.WorkedRounded - c.After.WorkedRounded - w.removed[date]
		}
	}
	w.removed[s.WorkDate] = max(min(lost, regular), 0)
	s.Paid += w.removed[s.WorkDate]
	regular -= w.removed[s.WorkDate]

	for _, date := range others {
		c := w.changes[date]
		banked := c.After.BankedRounded - c.Before.BankedRounded
		gained := min(banked+c.After.Overtime()-c.Before.Overtime(), c.Before.Regular()-c.After.Regular())
		if seconds := min(regular, gained-w.moved[date]); seconds > 0 {
			takenBanked := min(w.moved[date], max(banked, 0))
			s.Moved = append(s.Moved, Moved{date, seconds, c.Before.BankedRounded + takenBanked, c.Before.Overtime() + w.moved[date] - takenBanked})
			w.moved[date] += seconds
			regular -= seconds
		}
	}
}

// SettleStored is Settle for changes that the account has already, because an earlier release has stored them as adjustments.
func (a *Account) SettleStored(changes Changes) []Settled {
	was := a.With(nil)
	pending := make(Changes)
	for date, c := range changes {
		if _, done := a.settledOn(date); !done {
			pending[date] = c
			was.days = append(was.days, movement{date: date, banked: summary.SubtractBanked(c.Before.Banking, c.After.Banking)})
		}
	}
	return was.Settle(pending)
}

func (a *Account) settledOn(date attendance.Date) (s Settled, found bool) {
	if i := slices.IndexFunc(a.Settled, func(s Settled) bool { return s.WorkDate == date }); i >= 0 {
		return a.Settled[i], true
	}
	return Settled{WorkDate: date}, false
}

// partOf returns some of the rounded seconds of banked overtime, with their time off.
func partOf(b attendance.Banked, seconds int64) attendance.Banked {
	if seconds != b.RoundedSeconds {
		b.TimeOffSeconds = int64(math.Round(float64(seconds) * b.Ratio))
	}
	b.Seconds = seconds
	b.RoundedSeconds = seconds
	return b
}
