package effect

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// Impact is what a draft would change. A day is one date of one person.
type Impact struct {
	// These count the days whose status, marks or hours would change. Closed and DaysAhead are parts of Days.
	Days      int `json:"days"`
	People    int `json:"people"`
	Closed    int `json:"closed_days"`
	DaysAhead int `json:"days_ahead"`

	Checked       int `json:"checked_days"`
	CheckedPeople int `json:"checked_people"`
	// Between CheckedFrom and CheckedTo, every day that the draft can alter for the checked people has been compared.
	CheckedFrom attendance.Date `json:"checked_from,omitzero"`
	CheckedTo   attendance.Date `json:"checked_to,omitzero"`
	// Exact is false when a limit ended the comparison, so that further days or people may change. UncheckedPast says that those
	// may lie before today.
	Exact         bool `json:"exact"`
	UncheckedPast bool `json:"unchecked_past"`
	// Continues says that the draft also applies after the weeks that a preview looks ahead.
	Continues bool `json:"continues,omitzero"`

	// Total adds up the past days of the open runs, TotalAhead the days from today on, and ClosedTotal those of the closed runs.
	Total       *Total `json:"total,omitzero"`
	TotalAhead  *Total `json:"total_ahead,omitzero"`
	ClosedTotal *Total `json:"closed_total,omitzero"`

	// Changes and ClosedChanges have the largest change first. The changes of closed runs are paid as adjustments.
	Changes       []Change `json:"changes,omitempty"`
	ClosedChanges []Change `json:"closed_changes,omitempty"`

	// Cost is nil unless the caller may see costs, and something that has a cost would change.
	Cost *Cost `json:"cost,omitzero"`

	// Paid has the days with proposed clock-ins, so that a file's totals can be compared with them.
	Paid []summary.PaidDay `json:"paid,omitempty"`

	// uneven says that more dates were compared for some people than for others, who would then seem to differ from the rest.
	uneven bool
}

// Change is how one person's figures would change. Before and After add up only the days that differ.
type Change struct {
	Employee string          `json:"employee"`
	Name     string          `json:"name,omitempty"`
	Days     int             `json:"days"`
	From     attendance.Date `json:"from,omitzero"`
	To       attendance.Date `json:"to,omitzero"`
	Before   Figures         `json:"before"`
	After    Figures         `json:"after"`
	// Pay is about the days before today, and Ahead about the others, which have a plan but hardly any punches yet.
	Pay      *Difference `json:"pay,omitzero"`
	Ahead    *Difference `json:"ahead,omitzero"`
	Balances []Balance   `json:"balances,omitempty"`

	Removed     []Removed `json:"removed,omitempty"`
	MoreRemoved int       `json:"more_removed,omitzero"`
}

// Figures are the sums by which changes are ranked. Worked time and overtime are not rounded.
type Figures struct {
	Worked   int64 `json:"worked_seconds"`
	Overtime int64 `json:"overtime_seconds"`
	Premium  int64 `json:"premium_seconds"`
	TimeOff  int64 `json:"time_off_seconds"` // paid absences and holidays
	Standby  int64 `json:"standby_seconds"`
	Target   int64 `json:"target_seconds"`
	Shifts   int64 `json:"shifts"`
}

// Balance is what remains of one kind of leave in a leave year. It has no figure while the person has no allowance.
type Balance struct {
	Kind   string   `json:"kind"`
	Year   int      `json:"year"`
	Unit   string   `json:"unit"`
	Before *float64 `json:"before,omitzero"`
	After  float64  `json:"after"`
}

// maxRemoved is how many removals are listed for a person, so that a response stays within about a megabyte.
const maxRemoved = 10

func (f *Figures) durations() []int64 {
	return []int64{f.Worked, f.Overtime, f.Premium, f.TimeOff, f.Standby, f.Target}
}

func (f *Figures) add(s *summary.Summary) {
	f.Worked += s.Worked
	f.Overtime += s.OvertimeDaily + s.OvertimeWeekly
	f.TimeOff += s.Holiday + s.PaidAbsence()
	f.Standby += s.Standby
	f.Target += s.Target
	for _, premium := range s.Premiums {
		f.Premium += premium.Seconds
	}
}

func (c *Change) addDay(day dayPair, ahead bool) {
	date := day.before.Date
	c.Days++
	c.From = min(cmp.Or(c.From, date), date)
	c.To = max(c.To, date)
	c.Before.Shifts += int64(len(day.before.Shifts))
	c.After.Shifts += int64(len(day.after.Shifts))

	if ahead {
		c.Ahead = cmp.Or(c.Ahead, new(Difference))
		c.Ahead.addDay(day)
	} else {
		c.pay().addDay(day)
	}

	listed := min(len(day.removed), maxRemoved-len(c.Removed))
	c.Removed = append(c.Removed, day.removed[:listed]...)
	c.MoreRemoved += len(day.removed) - listed
}

func (c *Change) pay() *Difference {
	c.Pay = cmp.Or(c.Pay, new(Difference))
	return c.Pay
}

// finish sets the figures, once all days have been added.
func (c *Change) finish() {
	for _, part := range []*Difference{c.Pay, c.Ahead} {
		if part != nil {
			part.finish()
			c.Before.add(&part.was)
			c.After.add(&part.is)
		}
	}
}

// size ranks a change by its seconds. A day of leave counts as eight hours.
func (c *Change) size() (seconds float64) {
	after := c.After.durations()
	for i, before := range c.Before.durations() {
		seconds += math.Abs(float64(after[i] - before))
	}
	if seconds == 0 && c.Pay != nil { // Only rates, rounding or exceptions change.
		for _, hours := range c.Pay.gains() {
			seconds += math.Round(math.Abs(hours) * 3600)
		}
	}
	for _, b := range c.Balances {
		hours := math.Abs(b.After - *cmp.Or(b.Before, new(0.0)))
		if b.Unit == "days" {
			hours *= 8
		}
		seconds += hours * 3600
	}
	return seconds
}

// sumUp orders the changes, and sets the totals.
func (im *Impact) sumUp() {
	for _, list := range [][]Change{im.Changes, im.ClosedChanges} {
		sizes := make(map[string]float64, len(list))
		for i := range list {
			sizes[list[i].Employee] = list[i].size()
		}
		slices.SortFunc(list, func(a, b Change) int {
			return cmp.Or(cmp.Compare(sizes[b.Employee], sizes[a.Employee]), strings.Compare(a.Employee, b.Employee))
		})
	}
	pay := func(c *Change) *Difference { return c.Pay }
	im.Total = totalOf(im.Changes, pay)
	im.TotalAhead = totalOf(im.Changes, func(c *Change) *Difference { return c.Ahead })
	im.ClosedTotal = totalOf(im.ClosedChanges, pay)
	for _, total := range []*Total{im.Total, im.TotalAhead, im.ClosedTotal} {
		if total != nil && im.uneven {
			total.Unusual = nil
		}
	}
}

// Add adds the impact of a draft about other people.
func (im *Impact) Add(other *Impact) {
	im.Days += other.Days
	im.People += other.People
	im.Closed += other.Closed
	im.DaysAhead += other.DaysAhead
	im.Checked += other.Checked
	im.CheckedPeople += other.CheckedPeople
	im.CheckedFrom, im.CheckedTo = checkedByBoth(im, other)
	im.Exact = im.Exact && other.Exact
	im.uneven = !im.Exact
	im.UncheckedPast = im.UncheckedPast || other.UncheckedPast
	im.Continues = im.Continues || other.Continues
	im.Cost = im.Cost.plus(other.Cost)
	im.Paid = append(im.Paid, other.Paid...)
	im.Changes = append(im.Changes, other.Changes...)
	im.ClosedChanges = append(im.ClosedChanges, other.ClosedChanges...)
	im.sumUp()
}

// checkedByBoth returns the dates that have been compared for the people of two impacts. An exact impact sets no limit, because
// its draft alters nothing outside its dates.
func checkedByBoth(a, b *Impact) (from, to attendance.Date) {
	switch {
	case a.Exact && b.Exact:
		return min(cmp.Or(a.CheckedFrom, b.CheckedFrom), cmp.Or(b.CheckedFrom, a.CheckedFrom)), max(a.CheckedTo, b.CheckedTo)
	case a.Exact:
		return b.CheckedFrom, b.CheckedTo
	case b.Exact:
		return a.CheckedFrom, a.CheckedTo
	}
	from = max(a.CheckedFrom, b.CheckedFrom)
	to = min(a.CheckedTo, b.CheckedTo)
	if from > to {
		return 0, 0
	}
	return from, to
}
