package table

import (
	"fmt"
	"time"
)

var (
	isPaidBreak   = OneOf(list("paid break, break paid, paid breaks, paid break time, paid break minutes, paid break (min), bezahlte pause")...)
	isUnpaidBreak = OneOf(list("unpaid break, unpaid breaks, unpaid break time")...)
)

// ShiftHours is what the times of a shift give.
type ShiftHours struct {
	Gross, Net time.Duration // with and without the breaks that were read as unpaid
	// Timed says that the shift has a break with its own times.
	Timed bool
}

// Worked settles the hours of a shift, given its first row. A timecard may describe its breaks several times over:
// by their times, by their types, and by a sum of the unpaid or the paid ones. Where those differ, the row's total chooses among them.
// fit is called with hours that differ from h.Net. It adds or drops a break to reach them, and reports whether that is possible.
func (t *Totals) Worked(row *Row, h ShiftHours, fit func(time.Duration) bool) {
	total := t.lengths.statedIn(row)
	agrees := func(hours time.Duration) bool { return total.readings != nil && !total.excludes(hours) }
	if agrees(h.Net) {
		return
	}
	bySum, isExplicit := t.bySum(row, h)
	differs := bySum.excludes(h.Net)
	switch {
	case differs && (isExplicit || agrees(bySum.readings[0].value)) && fit(bySum.readings[0].value):
		return
	case t.lengths.Paid && !isExplicit && !t.reader.sorts(breakTopic) && agrees(h.Gross) && fit(h.Gross):
		return
	case differs && total.readings == nil:
		total = bySum
	case !total.excludes(h.Net), t.mayBeGross() && agrees(h.Gross):
		return
	}
	stated := total.nearest(h.Net)
	if agrees(h.Gross) {
		stated = h.Gross
	}
	message := fmt.Sprintf("%s, but the row's times give %s", total.text, clockOf(h.Net))
	f := otherTotal(row.Number, stated, h.Net, message)
	switch {
	case t.reader.report.Answer(f) == ByTotal && stated > 0 && fit(stated):
		t.reader.report.Mark(f)
		t.fitted[row.Number] = true
	case total.text == bySum.text: // a real total is compared later, when the whole day is known
		t.doubt(&statedRow{statement: total, line: row.Number, hours: h.Net, breaks: h.Gross - h.Net}, h.Net, message)
	}
}

// bySum returns the hours that follow from a row's sum of breaks, if its shift also has breaks with times or types. isExplicit says that
// the header calls them unpaid or paid.
func (t *Totals) bySum(row *Row, h ShiftHours) (s statement, isExplicit bool) {
	isPaid := row.Means(breakTopic) == meansPaid
	header := t.reader.Header("break_length")
	text := field(row, "break_length")
	if sum := t.unpaidBreak.In(row); sum != "" {
		header = t.unpaidBreak.Header
		text = sum
	}
	unpaid, stated := BreakLength(text, header)
	isExplicit = stated && saysUnpaid(header)
	if paid, has := BreakLength(t.paidBreak.In(row), t.paidBreak.Header); has && !stated && !t.reader.sorts(breakTopic) {
		header = t.paidBreak.Header
		text = t.paidBreak.In(row)
		unpaid = max(0, h.Gross-h.Net-paid)
		isExplicit = true
	}
	if (!h.Timed && !isPaid) || (!isExplicit && (!stated || isPaid)) {
		return s, false
	}
	return statement{fmt.Sprintf("%q is %q", printable(header), printable(text)), []length{{h.Gross - unpaid, time.Minute}}}, isExplicit
}

// sorts reports whether a column of the file speaks about a topic.
func (r *Reader) sorts(topic string) bool {
	for _, c := range r.sorting.columns {
		if c.topic == topic {
			return true
		}
	}
	return false
}
