package terminal

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// openShift is the last row with punches. They wait, because the rows below may add breaks, or doubts, to its shift.
type openShift struct {
	row      table.Row
	owner    record
	punches  []Punch
	findings []table.Finding
	timed    bool // it has a break with times
}

// result is a punch, or else a refusal.
type result struct {
	punch Punch
	err   error
}

func (r *Reader) nextTable() (Punch, error) {
	for len(r.ready) == 0 {
		row, err := r.table.Next()
		if err == nil {
			r.readRow(&row)
			continue
		}
		r.closeShift()
		if len(r.ready) == 0 {
			r.table.totals.Finish()
			return Punch{}, err
		}
	}
	next := r.ready[0]
	r.ready = r.ready[1:]
	return next.punch, next.err
}

func (r *Reader) readRow(row *table.Row) {
	t := r.table
	records, refused := t.records(row)
	findings := slices.Concat(row.Doubts, t.found)
	// A row that cannot be read at all may be a break too.
	continues := len(r.shift.punches) > 0 && t.card.Continues && (table.IsBreakOnly(row) || (row.Err != nil && refused != nil))
	if !continues {
		r.closeShift()
	}
	var punches []Punch
	if refused == nil {
		punches, refused = r.punchesOf(records, row.Number)
	}
	dropped := len(records) == 0 && r.reportDropped(row)
	switch {
	case refused != nil:
		r.refuse(row, refused, findings, dropped)
		if continues {
			r.shift.findings = append(r.shift.findings, table.Found(table.Dependent, "line %d may be a break of this shift, and is not imported", row.Number))
		}
		return
	case continues:
		r.shift.punches = append(r.shift.punches, punches...)
		r.shift.findings = append(r.shift.findings, findings...)
		r.shift.timed = true
	case len(punches) > 0:
		r.shift = openShift{*row, t.above, punches, append(findings, t.activities.Check(row)...), table.HasTimedBreak(row)}
	}
	if len(punches) > 0 {
		r.count++
		return
	}
	reason := "its type or status means skip"
	if !table.LeftOut(row) {
		reason = "no punches"
		if row.Err == nil && t.Has("out") && !continues {
			t.totals.Skip(row)
		}
	}
	if verdict := t.Report().Marked[row.Number]; table.IsHeld(verdict) {
		r.refuse(row, verdict, nil, false)
	} else {
		t.Report().Skip(row.Number, reason)
	}
}

// refuse refuses a whole row, because a shift without its break would look complete. While the row's reading is in doubt, that doubt
// may be the cause of the fault, and so is reported instead.
func (r *Reader) refuse(row *table.Row, cause error, findings []table.Finding, dropped bool) {
	t := r.table
	t.card.Forget()
	if slices.ContainsFunc(findings, t.Report().Stops) {
		r.mark(row.Number, findings, 0)
		cause = t.Report().Marked[row.Number]
	}
	r.count++
	refusal := &Refusal{Line: row.Number, Err: cause, NoShift: dropped}
	if in, err := t.person(row); err == nil && row.Err == nil {
		refusal.Employee = in.employee
		for _, column := range []string{"date", "in_date", "time", "in"} {
			text := row.Field(column)
			if date, err := attendance.ParseDate(text[:min(len(text), len(time.DateOnly))]); err == nil {
				refusal.Date = date
			}
		}
	}
	r.ready = append(r.ready, result{err: refusal})
}

func (r *Reader) mark(line int, findings []table.Finding, hours time.Duration) {
	for i := range findings {
		findings[i].Line = line
		if i == 0 || findings[i].Code != findings[i-1].Code || findings[i].Column != findings[i-1].Column {
			findings[i].Hours = hours.Hours()
		}
	}
	r.table.Report().Mark(findings...)
}

// closeShift checks the open shift against what else its row says, and releases its punches.
func (r *Reader) closeShift() {
	s := &r.shift
	t := r.table
	if len(s.punches) == 0 {
		return
	}
	hours, complete := hoursOf(s.punches)
	hours.Timed = s.timed
	if complete && t.Has("out") && !t.card.Undoing {
		t.totals.Worked(&s.row, hours, func(want time.Duration) bool { return r.fit(want, hours) })
	}
	hours, _ = hoursOf(s.punches) // Worked may have changed the breaks.
	if !complete {
		hours = table.ShiftHours{}
	}
	r.mark(s.row.Number, s.findings, hours.Net)
	first := &s.punches[0]
	if t.Has("out") {
		t.totals.Add(&s.row, first.Employee, first.At, hours)
	} else {
		t.totals.AddListed(&s.row, first.Employee, first.At)
	}
	for _, p := range s.punches {
		r.ready = append(r.ready, result{punch: p})
	}
	*s = openShift{}
}

// hoursOf returns what some punches give, and whether each start among them has an end.
func hoursOf(punches []Punch) (h table.ShiftHours, complete bool) {
	open := 0
	for _, p := range punches {
		since := p.At.Sub(punches[0].At)
		if p.Kind == punch.In || p.Kind == punch.BreakEnd {
			since = -since
			open += 2
		}
		open--
		h.Net += since
		if !isBreak(p) {
			h.Gross += since
		}
	}
	return h, open == 0 && punches[0].Kind == punch.In
}

func isBreak(p Punch) bool { return p.Kind == punch.BreakStart || p.Kind == punch.BreakEnd }

// fit makes the open shift last some hours without moving any of its times. It adds a break in the middle of the longest stretch of work,
// or drops one break or all of them.
func (r *Reader) fit(want time.Duration, h table.ShiftHours) bool {
	s := &r.shift
	if (want - h.Gross).Abs() <= time.Minute {
		s.punches = slices.DeleteFunc(s.punches, isBreak)
		return true
	}
	sorted := slices.SortedStableFunc(slices.Values(s.punches), func(a, b Punch) int { return a.At.Compare(b.At) })
	length := (h.Net - want).Round(time.Minute)
	var start time.Time
	var room time.Duration
	for i, p := range sorted[:len(sorted)-1] {
		stretch := sorted[i+1].At.Sub(p.At)
		if p.Kind == punch.BreakStart && sorted[i+1].Kind == punch.BreakEnd && (stretch+length).Abs() <= time.Minute {
			s.punches = slices.Delete(sorted, i, i+2)
			return true
		}
		if (p.Kind == punch.In || p.Kind == punch.BreakEnd) && stretch-length > room {
			room = stretch - length
			start = p.At.Add((room / 2).Truncate(time.Minute))
		}
	}
	if length <= 0 || room < 2*time.Minute {
		return false
	}
	placed, err := r.punchesOf(stamped(s.owner, []table.TimecardStamp{
		{Kind: punch.BreakStart, Shown: start.UTC(), Exact: true, Note: table.PlacedNote},
		{Kind: punch.BreakEnd, Shown: start.Add(length).UTC(), Exact: true, Note: table.PlacedNote},
	}, ""), s.row.Number)
	s.punches = append(s.punches, placed...)
	return err == nil
}
