package table

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Totals compares the totals that a timecard states with the hours that its rows give. A difference is a doubt, unless the
// company's rules explain it.
//
// The company's rules may deduct the same lunch as the other program, or another one. So a caller that can preview the import sets
// Defer, and passes what each day will pay to ComparePay. All other rows are compared with their bare times.
type Totals struct {
	// Defer says that the rows wait for ComparePay and Close.
	Defer bool

	reader                 *Reader
	lengths                Lengths
	paidBreak, unpaidBreak Witness

	person, date string
	day          []statedRow   // the rows of that person and date
	earlier      time.Duration // the hours of the person's earlier rows
	deferred     map[int]statedRow
	fitted       map[int]bool // the lines whose breaks were changed so that their totals count
}

// statedRow is a row with its total.
type statedRow struct {
	statement
	line      int
	hours     time.Duration
	breaks    time.Duration
	openSince time.Time // the last of the listed punches, if it is an in
	fits      bool      // the total agrees with the times
}

// maxDeferred is as many rows as a preview has days.
const maxDeferred = 100_000

// Totals returns the check of a timecard's totals. The sample finds them under an unknown header.
func (r *Reader) Totals(sample Sample) *Totals {
	t := &Totals{reader: r, lengths: r.Lengths(), deferred: make(map[int]statedRow), fitted: make(map[int]bool)}
	t.lengths.Choose(r, sample)
	t.paidBreak = cmp.Or(r.Witnesses(isPaidBreak)...)
	t.unpaidBreak = cmp.Or(r.Witnesses(isUnpaidBreak)...)
	return t
}

// Add adds a row with the hours of its punches, which are zero unless each of its starts has an end.
func (t *Totals) Add(row *Row, person string, start time.Time, h ShiftHours) {
	if t.lengths.IsEmpty() {
		return
	}
	if date := start.Format(time.DateOnly); person != t.person || date != t.date {
		t.Finish()
		t.date = date
	}
	if person != t.person {
		t.person = person
		t.earlier = 0
	}
	t.day = append(t.day, statedRow{statement: t.lengths.statedIn(row), line: row.Number, hours: h.Net, breaks: h.Gross - h.Net})
}

// Skip checks a row that has no times, and so adds no hours. One without a date sums up other rows.
func (t *Totals) Skip(row *Row) {
	if row.Field("date")+row.Field("in_date") != "" || (!row.Has("date") && !row.Has("in_date")) {
		t.checkNoTimes(row)
	}
}

func (t *Totals) checkNoTimes(row *Row) {
	if s := t.lengths.statedIn(row); s.excludes(0) && !isSum(row.fields) {
		t.reader.report.Mark(Finding{Line: row.Number, Code: NoTimes, Value: "0:00", Hours: s.readings[0].value.Hours(),
			Message: s.text + ", but the row has no times; add its times, or enter it as an absence"})
	}
}

// CheckUnpunched checks the days whose cell of punches is empty, because those give no row.
func (t *Totals) CheckUnpunched(ctx context.Context) error {
	r := t.reader
	if r.shape.several == 0 || t.lengths.IsEmpty() {
		return nil
	}
	for s := r.header.body; s.rest != "" && ctx.Err() == nil; {
		rec := s.next()
		if plainCell(rec.fields, r.shape.several-1) == "" && anyFilled(rec.fields, r.shape.dated) {
			t.checkNoTimes(new(r.row(rec)))
		}
	}
	return ctx.Err()
}

// AddListed adds one of the punches that a day has in one cell, which alternate between in and out.
func (t *Totals) AddListed(row *Row, person string, at time.Time) {
	if t.reader.shape.several == 0 || t.lengths.IsEmpty() {
		return
	}
	if len(t.day) == 0 || t.day[len(t.day)-1].line != row.Number {
		t.Add(row, person, at, ShiftHours{})
	}
	last := &t.day[len(t.day)-1]
	if last.openSince.IsZero() {
		last.openSince = at
	} else {
		last.hours += at.Sub(last.openSince)
		last.openSince = time.Time{}
	}
}

// Finish ends the rows of the current date. A total may be that of its row, of the date, or of all the person's rows so far.
func (t *Totals) Finish() {
	var whole, running time.Duration
	for i := range t.day {
		if !t.day[i].openSince.IsZero() {
			t.day[i].hours = 0
		}
		whole += t.day[i].hours
	}
	for _, row := range t.day {
		running += row.hours
		gross := row.hours
		if t.mayBeGross() {
			gross += row.breaks
		}
		row.fits = !row.excludes(row.hours, gross, running, whole, t.earlier+running)
		isRunning := row.fits && row.excludes(row.hours, running, whole) // or gross, so that it says nothing about pay
		switch {
		case isRunning:
		case t.Defer && len(t.deferred) < maxDeferred:
			t.deferred[row.line] = row
		default:
			t.compareTimes(&row, t.Defer)
		}
	}
	t.earlier += whole
	t.day = t.day[:0]
}

// mayBeGross reports whether a total may include the breaks without contradicting them, because the file itself calls those unpaid.
func (t *Totals) mayBeGross() bool {
	return !t.lengths.Paid && (saysUnpaid(t.reader.Header("break_length")) || t.reader.sorts(breakTopic))
}

// Waits reports whether any row waits for ComparePay.
func (t *Totals) Waits() bool { return len(t.deferred) > 0 }

func clockOf(d time.Duration) string {
	return fmt.Sprintf("%d:%02d", int(d.Hours()), int(d.Minutes())%60)
}

func (t *Totals) compareTimes(row *statedRow, lacksPreview bool) {
	if lacksPreview && row.readings != nil {
		t.reader.report.Uncompared++
	}
	if !row.fits {
		t.doubt(row, row.hours, fmt.Sprintf("%s, but the row's times give %s", row.text, clockOf(row.hours)))
	}
}

// longestUsualBreak is the largest difference from a total for which one answer settles all later files.
const longestUsualBreak = 90 * time.Minute

func otherTotal(line int, stated, counted time.Duration, message string) Finding {
	difference := (stated - counted).Abs()
	f := Finding{Line: line, Code: ShorterTotal, Value: clockOf(counted), Hours: difference.Hours(), Message: message}
	if difference > longestUsualBreak {
		f.Scale = clockOf(difference.Round(time.Hour))
	}
	return f
}

// doubt asks about a row whose total differs from what would count. The total itself can count only if a break accounts for the
// difference, because no stated time is ever moved. If that answer has been given, Worked has applied it wherever it could.
func (t *Totals) doubt(row *statedRow, counted time.Duration, message string) {
	stated := row.nearest(counted)
	f := otherTotal(row.line, stated, counted, message)
	isBreak := (0 < stated && stated < row.hours) || (row.breaks > 0 && !row.excludes(row.hours+row.breaks))
	if !isBreak || t.reader.report.Answer(f) == ByTotal {
		f.Code = LongerTotal
	}
	t.reader.report.Mark(f)
}

// ComparePay compares the rows of one person's work date with what they will pay. If the day has other work too, the file may state
// either amount. Without any, the day's pay is in doubt for another reason, so its rows are compared with their times.
func (t *Totals) ComparePay(lines []int, paid ...time.Duration) {
	var rows []statedRow
	var times time.Duration
	for _, line := range lines {
		if row, waits := t.deferred[line]; waits {
			delete(t.deferred, line)
			rows = append(rows, row)
			times += row.hours
		}
	}
	day := sumOf(rows)
	paysTimes := slices.ContainsFunc(paid, func(amount time.Duration) bool { return (amount - times).Abs() < time.Minute })
	if paysTimes || len(paid) == 0 || len(rows) < len(lines) {
		for i := range rows {
			// Other people's rows may have stood between those of the day.
			rows[i].fits = rows[i].fits || !rows[i].excludes(times)
			t.compareTimes(&rows[i], false)
		}
		return
	}
	if day.excludes(paid...) {
		t.explainPay(rows, day, paid[0])
	}
}

// sumOf returns what some rows state together: the sum of their totals, or any one of them as the total of the day.
func sumOf(rows []statedRow) (day statement) {
	const mostReadings = 4
	for n := range mostReadings {
		var sum length
		stated := 0
		for _, row := range rows {
			if n < len(row.readings) {
				sum.value += row.readings[n].value
				sum.tolerance += row.readings[n].tolerance
				stated++
			}
		}
		if stated == len(rows) && stated > 1 {
			day.readings = append(day.readings, sum)
		}
	}
	for _, row := range rows {
		day.readings = append(day.readings, row.readings...)
	}
	return day
}

// explainPay deals with a day that will pay other hours than its rows state. If all rows agree with their times, the rules are the cause.
func (t *Totals) explainPay(rows []statedRow, day statement, paid time.Duration) {
	i := slices.IndexFunc(rows, func(row statedRow) bool { return !row.fits })
	if i >= 0 {
		t.doubt(&rows[i], rows[i].hours, fmt.Sprintf("%s, but the row's times give %s, and the day will pay %s", rows[i].text, clockOf(rows[i].hours), clockOf(paid)))
		return
	}
	row := &rows[slices.IndexFunc(rows, func(row statedRow) bool { return row.readings != nil })]
	f := Found(OtherPay, "%s, but the day will pay %s, because the company's rules deduct or round the difference, or let it wait for approval",
		row.text, clockOf(paid))
	f.Line = row.line
	f.Value = clockOf(paid)
	f.Hours = (day.nearest(paid) - paid).Abs().Hours()
	// Whoever has said that the total counts does not expect the rules to deduct a lunch beside the break that was added for it.
	f.IsNote = !slices.ContainsFunc(rows, func(row statedRow) bool { return t.fitted[row.line] })
	t.reader.report.Mark(f)
}

// Close compares the rows that still wait with their times.
func (t *Totals) Close() {
	for _, line := range slices.Sorted(maps.Keys(t.deferred)) {
		t.compareTimes(new(t.deferred[line]), true)
	}
	clear(t.deferred)
}
