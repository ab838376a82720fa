package rosterfile

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

var (
	saysLength   = table.OneOf(words("duration, dauer, duración, 时长, 请假时长")...)
	saysUnit     = table.OneOf(words("unit, units, unit of measure, uom, einheit, unidad, 单位")...)
	saysQuantity = table.OneOf(words("amount, quantity, length, units, anzahl, menge, cantidad, 数量")...)
)

// comparison checks the rows of a file against what the file says a second time.
type comparison struct {
	name        table.NameWitness
	withdrawals table.Withdrawals
	unit        table.Witness // of an absence's length
	quantity    table.Witness // that length, unless the column days has it
	hoursOfDay  float64       // in the column totalHoursColumn, if the file has it
	unitless    bool          // the header of the column days does not say that it counts days
}

func newComparison(kind roster.Kind, r *table.Reader) *comparison {
	c := new(comparison)
	if kind != roster.Employees && r.Has("employee") {
		c.name = r.NameWitness()
	}
	if kind != roster.Employees && kind != roster.Badges { // for those, such a date is a last day
		c.withdrawals = r.Withdrawals()
	}
	if kind == roster.Absences {
		c.unitless = slices.ContainsFunc(r.Report().Columns, func(m table.Match) bool { return m.Column == "days" && saysLength(m.Header) })
		c.unit = cmp.Or(r.Witnesses(saysUnit)...)
	}
	if c.unit.Header != "" {
		c.quantity = cmp.Or(r.Witnesses(saysQuantity)...)
	}
	return c
}

// apply completes a row, or returns why it is refused. A row that removes its entry is never refused, because that is how
// a wrong import is taken back.
func (c *comparison) apply(r *row, line *table.Row) error {
	c.takeLength(r, line)
	if c.hoursOfDay > 0 {
		applyTotalHours(r, c.hoursOfDay)
	}
	err := c.settleLength(r)
	if r.Field("remove") == "yes" {
		return nil
	}
	r.name = c.name.In(line)
	if withdrawn := c.withdrawals.Check(line); withdrawn != nil {
		return withdrawn
	}
	return err
}

// takeLength reads a length whose unit has a column of its own. Hours are taken only if they are less than a working day.
func (c *comparison) takeLength(r *row, line *table.Row) {
	unit := c.unit.In(line)
	if unit == "" || r.Field("part")+r.Field("hours")+r.Field("minutes") != "" {
		return
	}
	text := c.quantity.In(line)
	if c.unitless {
		text = r.Field("days")
	}
	switch n, ok := amount(text); {
	case !ok || n <= 0:
	case table.UnitOf(unit) == "days" && !r.Has("days"):
		r.set("days", text)
	case table.UnitOf(unit) == "hours" && n < shortestDay.Hours():
		r.set("days", "")
		r.set("hours", text)
	}
}

// settleLength compares an absence's length in hours with its times. The length counts, because the times may span a lunch.
func (c *comparison) settleLength(r *row) error {
	text := r.Field("days")
	if text == "" || r.Field("start_time") == "" || r.Field("part")+r.Field("hours")+r.Field("minutes") != "" {
		return nil
	}
	span, overnight, timesErr := timeSpan(*r)
	first, last, datesErr := absenceDates(*r)
	length := c.statedHours(text, span, first == last)
	if timesErr != nil || datesErr != nil || length == 0 {
		return nil //nolint:nilerr // reading the row reports what matters
	}
	if first == last {
		if length > span {
			return punch.InvalidField("days", "is %.64q, which is longer than from start_time to end_time", text)
		}
		r.set("days", "")
		r.set("minutes", strconv.Itoa(int(length.Minutes())))
		return nil
	}

	// Several dates are whole days if the times are those of a working day, and the length is that of two or more such days.
	// Otherwise the length stays, and the row is refused for it.
	days := max(2, math.Ceil(length.Hours()/span.Hours()))
	if !overnight && span <= longestNight && days <= float64(last-first+1) && length.Hours() >= days*shortestDay.Hours() {
		r.set("days", "")
	}
	return nil
}

// statedHours returns the length in a cell, or 0 if that may be a number of days. A bare number is hours only if it fits
// the times of a single date, and either equals them or is too large for days.
func (c *comparison) statedHours(text string, span time.Duration, oneDate bool) time.Duration {
	hours, unit, ok := table.ParseAmount(text)
	if !ok || hours < 0 || unit == "days" {
		return 0
	}
	length := time.Duration(hours * float64(time.Hour)).Round(time.Minute)
	fits := length == span || (hours > 1 && length < span && span < shortestDay)
	if unit != "" || (c.unitless && oneDate && fits) {
		return length
	}
	return 0
}
