package effect

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/timesheet"
)

// waitingHours stands beside the export's columns for the time that waits for approval, which no column has.
const waitingHours = "waiting_hours"

// Difference is how some days would change in the export.
type Difference struct {
	Days int `json:"days"`
	// Columns has the amounts that differ, in the export's units. Each adds up only the days that differ.
	Columns map[string]Column `json:"columns"`
	// Exceptions counts the days that would gain each mark, or would become absent.
	Exceptions map[string]int `json:"exceptions,omitempty"`
	// Cleared counts the days that would lose each of those exceptions.
	Cleared map[string]int `json:"cleared,omitempty"`

	was, is summary.Summary
	paidOut payable.Lines // by how much the payouts of banked overtime would rise
}

// Column is an amount without and with the draft.
type Column struct {
	Before float64 `json:"before"`
	After  float64 `json:"after"`
}

func (d *Difference) addDay(day dayPair) {
	d.Days++
	d.was.Add(summary.OfDay(day.before))
	d.is.Add(summary.OfDay(day.after))
	for _, name := range exceptionsOnlyOf(day.after, day.before) {
		addDays(&d.Exceptions, name, 1)
	}
	for _, name := range exceptionsOnlyOf(day.before, day.after) {
		addDays(&d.Cleared, name, 1)
	}
}

func addDays(counts *map[string]int, exception string, days int) {
	if *counts == nil {
		*counts = make(map[string]int)
	}
	(*counts)[exception] += days
}

// exceptionsOnlyOf returns what calls for a manager's attention in one version of a day, but not in the other.
func exceptionsOnlyOf(day, other *attendance.Day) (names []string) {
	if day.Status == attendance.Absent && other.Status != attendance.Absent {
		names = append(names, string(summary.Absent))
	}
	for _, mark := range day.Marks {
		imported := mark == attendance.MarkSentLate && timesheet.OnlyImported(day, "") // no screen flags such a day
		if summary.ExceptionOfMark(mark) != "" && !imported && !slices.Contains(other.Marks, mark) {
			names = append(names, string(mark))
		}
	}
	return names
}

func sameExceptions(day dayPair) bool {
	return len(exceptionsOnlyOf(day.after, day.before))+len(exceptionsOnlyOf(day.before, day.after)) == 0
}

// finish sets Columns, once all days have been added.
func (d *Difference) finish() {
	amounts := func(s *summary.Summary) map[string]int64 {
		all := s.Amounts()
		all[waitingHours] = s.Waiting
		return all
	}
	before := amounts(&d.was)
	after := amounts(&d.is)
	for _, l := range d.paidOut {
		side := after
		if l.Seconds < 0 {
			side = before
			l.Seconds = -l.Seconds
		}
		l.Source = payable.Bank
		l.AddTo(side)
	}
	d.Columns = make(map[string]Column)
	for _, name := range slices.Concat(slices.Collect(maps.Keys(before)), slices.Collect(maps.Keys(after))) {
		if before[name] != after[name] {
			d.Columns[name] = Column{float64(before[name]) / summary.Unit, float64(after[name]) / summary.Unit}
		}
	}
}

// Total is the sum of several people's differences.
type Total struct {
	Difference
	People int `json:"people"`
	// Unusual lists the people whose change differs from that of the rest, the most different first. It is empty if there are too
	// few people to have a rest.
	Unusual []string `json:"unusual,omitempty"`
}

// totalOf adds up one part of people's changes. It returns nil if nobody has that part.
func totalOf(changes []Change, part func(*Change) *Difference) *Total {
	total := &Total{Columns: make(map[string]Column)}
	gains := make(map[string]map[string]float64)
	for i := range changes {
		d := part(&changes[i])
		if d == nil {
			continue
		}
		total.People++
		total.Days += d.Days
		for name, c := range d.Columns {
			sum := total.Columns[name]
			total.Columns[name] = Column{sum.Before + c.Before, sum.After + c.After}
		}
		for name, days := range d.Exceptions {
			addDays(&total.Exceptions, name, days)
		}
		for name, days := range d.Cleared {
			addDays(&total.Cleared, name, days)
		}
		gains[changes[i].Employee] = d.gains()
	}
	if total.People == 0 {
		return nil
	}
	total.Unusual = unusual(gains)
	return total
}

const (
	// exceptionHours is the weight of a day with a new exception, because such a day's whole pay is in doubt.
	exceptionHours = 8
	// leastCrowd is how many people it takes for some of them to be the rest.
	leastCrowd = 5
	// leastUnusualHours keeps a few minutes of lateness from making someone unusual among people who are otherwise alike.
	leastUnusualHours = 1
	// unusualFactor is how many times further from the median than the typical person someone must be.
	unusualFactor = 3
)

// gains returns the hours by which each shown column would rise, and a weight for each new exception that puts a day in doubt.
func (d *Difference) gains() map[string]float64 {
	all := make(map[string]float64)
	for _, name := range d.shownColumns() {
		all[name] = d.Columns[name].After - d.Columns[name].Before
	}
	for name, days := range d.Exceptions {
		if name != string(attendance.MarkLate) && name != string(attendance.MarkLeftEarly) && name != string(attendance.MarkUnapprovedTime) {
			all[name] = float64(days * exceptionHours)
		}
	}
	return all
}

// unusual finds the outliers by their distance from the median of each figure. Medians are used because the outliers themselves
// would pull a mean towards them.
func unusual(gains map[string]map[string]float64) []string {
	if len(gains) < leastCrowd {
		return nil
	}
	byName := make(map[string][]float64)
	for _, own := range gains {
		for name, hours := range own {
			byName[name] = append(byName[name], hours)
		}
	}
	distances := make(map[string]float64, len(gains))
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		usual := median(append(byName[name], make([]float64, len(gains)-len(byName[name]))...))
		for employee, own := range gains {
			distances[employee] += math.Abs(own[name] - usual)
		}
	}
	if len(distances) == 0 {
		return nil
	}
	limit := max(leastUnusualHours, unusualFactor*median(slices.Collect(maps.Values(distances))))
	maps.DeleteFunc(distances, func(_ string, distance float64) bool { return distance < limit })
	return slices.SortedFunc(maps.Keys(distances), func(a, b string) int {
		return cmp.Or(cmp.Compare(distances[b], distances[a]), cmp.Compare(a, b))
	})
}

func median(values []float64) float64 {
	slices.Sort(values)
	return values[len(values)/2]
}
