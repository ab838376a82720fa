package holidays

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	// YearsAhead is how many years after the current one an endless rule is expanded.
	YearsAhead = 5
	// These are the first and last years that package attendance supports.
	firstYear = 1970
	lastYear  = 2199
)

var weekdays = []string{"SU", "MO", "TU", "WE", "TH", "FR", "SA"}

// rule is a yearly RRULE within one month, which covers fixed dates, "the last Monday of May" and "the Saturday between
// 20 and 26 June".
type rule struct {
	interval, count int
	until           time.Time
	month           int
	monthDays       []int // negative ones count from the end, as do nth and position
	weekday         int   // -1 for any
	nth, position   int
}

func parseRule(p property, start time.Time) (*rule, error) {
	unsupported := func(part string) error {
		return p.refuse(UnsupportedRecurrence, fmt.Sprintf("is not supported because of %.40q; use a yearly rule within one month, or list the dates", part))
	}
	r := &rule{interval: 1, weekday: -1}
	seen := make(map[string]bool)
	for part := range strings.SplitSeq(strings.Trim(strings.ToUpper(p.value), ";"), ";") {
		name, value, _ := strings.Cut(part, "=")
		if seen[name] || !r.set(name, value) {
			return nil, unsupported(part)
		}
		seen[name] = true
	}
	switch byDay := seen["BYDAY"] || seen["BYMONTHDAY"]; {
	case !seen["FREQ"]:
		return nil, unsupported("no FREQ")
	case byDay && r.month == 0:
		return nil, unsupported("no BYMONTH")
	case !byDay:
		if r.month == 0 {
			r.month = int(start.Month())
		}
		r.monthDays = []int{start.Day()}
	}
	return r, nil
}

// set reads one part of a rule and reports whether it is supported.
func (r *rule) set(name, value string) bool {
	ok := true
	number := func(text string, least, most int) int {
		n, err := strconv.Atoi(text)
		ok = ok && err == nil && n != 0 && least <= n && n <= most
		return n
	}
	switch name {
	case "FREQ":
		return value == "YEARLY"
	case "WKST": // affects only rules that count weeks
	case "INTERVAL":
		r.interval = number(value, 1, 100)
	case "COUNT":
		r.count = number(value, 1, MaxDays)
	case "UNTIL":
		day, _, _ := strings.Cut(value, "T")
		until, err := time.Parse(dateLayout, day)
		r.until = until
		ok = err == nil
	case "BYMONTH":
		r.month = number(value, 1, 12)
	case "BYSETPOS":
		r.position = number(value, -31, 31)
	case "BYMONTHDAY":
		for _, day := range strings.SplitN(value, ",", 31) {
			r.monthDays = append(r.monthDays, number(day, -31, 31))
		}
	case "BYDAY":
		cut := max(len(value)-2, 0)
		r.weekday = slices.Index(weekdays, value[cut:])
		ok = r.weekday >= 0
		if cut > 0 {
			r.nth = number(value[:cut], -5, 5)
		}
	default:
		return false
	}
	return ok
}

func (r *rule) expand(start time.Time, thisYear int) (dates []time.Time) {
	from := firstYear
	to := lastYear
	if r.count == 0 && (r.until.IsZero() || r.until.Year() > lastYear) {
		from = thisYear - 1
		to = thisYear + YearsAhead
	}
	count := 0
	for year := start.Year(); year <= to; year += r.interval {
		for _, date := range r.in(year) {
			if date.Before(start) {
				continue
			}
			count++
			if (r.count > 0 && count > r.count) || (!r.until.IsZero() && date.After(r.until)) {
				return dates
			}
			if year >= from {
				dates = append(dates, date)
			}
		}
	}
	return dates
}

// in returns the rule's dates in a year. There is none for 29 February in a common year.
func (r *rule) in(year int) (dates []time.Time) {
	first := time.Date(year, time.Month(r.month), 1, 0, 0, 0, 0, time.UTC)
	length := first.AddDate(0, 1, -1).Day()
	weekday := int(first.Weekday())
	for i := range length {
		switch {
		case r.weekday >= 0 && (weekday+i)%7 != r.weekday:
		case r.nth != 0 && r.nth != i/7+1 && r.nth != -((length-1-i)/7+1):
		case len(r.monthDays) > 0 && !slices.Contains(r.monthDays, i+1) && !slices.Contains(r.monthDays, i-length):
		default:
			dates = append(dates, first.Add(time.Duration(i)*24*time.Hour))
		}
	}
	if r.position == 0 {
		return dates
	}
	for i := range dates {
		if r.position == i+1 || r.position == i-len(dates) {
			return dates[i : i+1]
		}
	}
	return nil
}
