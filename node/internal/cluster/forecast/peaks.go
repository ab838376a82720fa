package forecast

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
)

// Peak is a time in which many punches are expected.
type Peak struct {
	From    time.Time `json:"from"`
	To      time.Time `json:"to"`
	Zone    string    `json:"zone"` // of most of its punches
	Busiest time.Time `json:"busiest"`
	Punches int64     `json:"punches_per_minute"` // in the busiest minute
	Nodes   int       `json:"nodes"`
	Servers int       `json:"servers"`
}

const (
	// quarter is the granularity of peaks. Schedules that were exact to the minute would differ from day to day.
	quarter = 15 * time.Minute
	// leastPeak is how many punches a minute a peak has at least. Fewer need no schedule, whatever the rest of the week is.
	leastPeak = 10
)

// peaks finds the runs of quarter hours that have a minute with at least PeakShare of the busiest minute's punches. A
// single quieter quarter hour does not end a peak.
func (c *Config) peaks(minutes []*Minute) []Peak {
	busiest := int64(0)
	for _, m := range minutes {
		busiest = max(busiest, m.Punches)
	}
	least := max(leastPeak, int64(float64(busiest)*c.PeakShare))
	list := []Peak{}
	zones := []map[string]int64{}
	for _, m := range minutes {
		if m.Punches < least {
			continue
		}
		at := m.At.Truncate(quarter)
		if n := len(list); n == 0 || at.Sub(list[n-1].To) > quarter {
			list = append(list, Peak{From: at})
			zones = append(zones, make(map[string]int64))
		}
		p := &list[len(list)-1]
		p.To = at.Add(quarter)
		if m.Punches > p.Punches {
			p.Busiest = m.At
			p.Punches = m.Punches
		}
		p.Nodes = max(p.Nodes, c.nodes(m.Punches))
		p.Servers = max(p.Servers, c.servers(m.Stored))
		for name, n := range m.zones {
			zones[len(zones)-1][name] += n
		}
	}
	for i := range list {
		list[i].Zone = dominant(zones[i])
	}
	return list
}

// Schedule is a peak of some weekdays by the clock of its zone, as terraform/modules/nodes reads it.
type Schedule struct {
	Zone       string   `json:"zone"`
	UTCOffsets []int    `json:"utc_offsets"` // of the zone over the year, in minutes
	Days       []string `json:"days"`
	From       string   `json:"from"`
	To         string   `json:"to"`
	Nodes      int      `json:"nodes"`

	from, to int // minutes of the local day; to may be on the next
}

var weekdays = []string{"MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"}

const (
	// alike is how far the ends of two days' peaks may differ in one schedule. Half an hour of capacity is cheaper than a
	// schedule for each day.
	alike = 30
	// longest bounds one run of a schedule. Schedules state only times of day, so a run of more than a day could not be
	// told from a short one.
	longest = 12 * time.Hour
)

// Schedules returns when the region needs more nodes than it always has. Peaks that are alike on several days become one
// schedule.
func (c *Config) Schedules(r *Region) ([]Schedule, error) {
	list := []Schedule{}
	for _, p := range r.Peaks {
		if p.Nodes <= c.LeastNodes {
			continue
		}
		clock, err := zone.Load(p.Zone)
		if err != nil {
			return nil, fmt.Errorf("time zone of a peak: %w", err)
		}
		for from, end := p.From.Add(-c.Lead), p.To.Add(quarter); from.Before(end); from = from.Add(longest) {
			to := from.Add(min(longest, end.Sub(from)))
			local := from.In(clock)
			start := local.Hour()*60 + local.Minute()
			list = add(list, Schedule{
				Zone: p.Zone, UTCOffsets: offsets(clock, p.From), Nodes: p.Nodes,
				Days: []string{weekdayOf(local)}, from: start, to: start + int(to.Sub(from).Minutes()),
			})
		}
	}
	for i := range list {
		s := &list[i]
		s.From = clockText(s.from)
		s.To = clockText(s.to)
		slices.SortFunc(s.Days, func(a, b string) int { return slices.Index(weekdays, a) - slices.Index(weekdays, b) })
	}
	return list, nil
}

// Ends returns the end of the run that is under way, or the zero time if none is. An error names the field that is wrong.
func (s *Schedule) Ends(now time.Time) (time.Time, error) {
	clock, err := zone.Load(s.Zone)
	if err != nil {
		return time.Time{}, fmt.Errorf("zone: %w", err)
	}
	from, fromErr := time.Parse("15:04", s.From)
	to, toErr := time.Parse("15:04", s.To)
	if fromErr != nil || toErr != nil {
		return time.Time{}, fmt.Errorf("from and to must be times such as 07:45, are %q and %q", s.From, s.To)
	}
	if len(s.Days) == 0 || slices.ContainsFunc(s.Days, func(day string) bool { return !slices.Contains(weekdays, day) }) {
		return time.Time{}, fmt.Errorf("days must be some of %v, are %q", weekdays, s.Days)
	}
	year, month, today := now.In(clock).Date()
	for _, first := range []int{today, today - 1} {
		last := first
		if !to.After(from) {
			last++
		}
		begin := time.Date(year, month, first, from.Hour(), from.Minute(), 0, 0, clock)
		end := time.Date(year, month, last, to.Hour(), to.Minute(), 0, 0, clock)
		if slices.Contains(s.Days, weekdayOf(begin)) && !now.Before(begin) && now.Before(end) {
			return end, nil
		}
	}
	return time.Time{}, nil
}

func weekdayOf(t time.Time) string { return weekdays[(int(t.Weekday())+6)%7] }

func clockText(minutes int) string { return fmt.Sprintf("%02d:%02d", minutes/60%24, minutes%60) }

// add adds a schedule of one day to a schedule that is like it, or as one of its own.
func add(list []Schedule, s Schedule) []Schedule {
	for i := range list {
		o := &list[i]
		if o.Zone != s.Zone || slices.Contains(o.Days, s.Days[0]) || abs(o.from-s.from) > alike || abs(o.to-s.to) > alike {
			continue
		}
		from := min(o.from, s.from)
		to := max(o.to, s.to)
		o.from = from
		o.to = to
		o.Nodes = max(o.Nodes, s.Nodes)
		o.Days = append(o.Days, s.Days...)
		return list
	}
	return append(list, s)
}

func abs(n int) int { return max(n, -n) }

// offsets returns the zone's offsets from UTC in the year from a time on, in minutes east.
func offsets(clock *time.Location, from time.Time) []int {
	found := make(map[int]bool)
	for month := range 12 {
		_, seconds := from.AddDate(0, month, 0).In(clock).Zone()
		found[seconds/60] = true
	}
	return slices.Sorted(maps.Keys(found))
}
