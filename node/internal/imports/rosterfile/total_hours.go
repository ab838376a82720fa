package rosterfile

import (
	"strconv"

	"github.com/punchclock/punchclock/node/internal/table"
)

const (
	// totalHoursColumn has the hours of a whole absence, unlike the column hours, which has those of each of its dates.
	totalHoursColumn = "total_hours"
	// comparedDays is no column of a file. applyTotalHours adds it to a row, and checkLengths reads it.
	comparedDays  = "compared days"
	usualDayHours = 8
)

// totalHours reads a number, or hours and minutes.
func totalHours(c cells) (float64, bool) {
	n, err := seconds(totalHoursColumn, c.Field(totalHoursColumn))
	return float64(n) / 3600, err == nil && n > 0
}

// hoursOfDay returns the most frequent length of one date in the column totalHoursColumn, if that can be a working day.
func hoursOfDay(r *table.Reader, timed bool) float64 {
	const workweek = 5 // days
	counts := make(map[float64]int)
	best := float64(usualDayHours)
	for line := range r.Rows {
		first, last, err := absenceDates(row{cells: splitMoments(line, timed)})
		total, _ := totalHours(line)
		hours := total / float64(last-first+1)
		if err == nil && last-first < workweek && hours >= shortestDay.Hours() && hours <= longestNight.Hours() {
			counts[hours]++
			if counts[hours] > counts[best] {
				best = hours
			}
		}
	}
	return best
}

// applyTotalHours makes a single date with clearly fewer hours than a day an absence of those hours. Other totals are only compared.
func applyTotalHours(r *row, perDay float64) {
	hours, stated := totalHours(r)
	first, last, err := absenceDates(*r)
	switch {
	case !stated || err != nil:
	case first == last && hours/perDay <= 1-leastDays && r.Field("part")+r.Field("from_part")+r.Field("half_day") == "":
		r.set("hours", r.Field(totalHoursColumn))
	default:
		r.set(comparedDays, strconv.FormatFloat(hours/perDay, 'f', -1, 64))
	}
}
