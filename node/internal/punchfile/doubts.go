package punchfile

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// The warnings about rows that are recorded, but will not be paid as they are written. Warning.Value has the other row's line,
// the longest session, or the row's date.
const (
	Overlap table.Code = "overlap"
	TooLong table.Code = "too_long"
	TooOld  table.Code = "too_old"
)

// session is an in with the out that follows it in the same row.
type session struct {
	line    int
	in, out time.Time
}

// warnOfRows names the rows of a table that the calculation of hours would not count in full. It needs all rows of a person,
// which may lie anywhere in the file.
func (f *File) warnOfRows() error {
	if f.Report == nil {
		return nil
	}
	oldest := f.opts.Latest.Add(-punch.ReviewAfter)
	if !f.IsTimecard() && !f.Earliest.At.Before(oldest) {
		return nil
	}
	for _, employee := range f.Punches.employees {
		punches := f.Punches.Of(employee)
		f.warnOfAge(punches, oldest)
		if f.IsTimecard() {
			f.warnOfSessions(sessionsOf(punches))
		}
	}
	slices.SortStableFunc(f.Report.Warnings, func(a, b table.Warning) int { return a.Line - b.Line })
	return f.Punches.Err()
}

func (f *File) warnOfAge(punches []terminal.Punch, oldest time.Time) {
	hours := make(map[int]float64)
	for _, s := range sessionsOf(punches) {
		hours[s.line] += s.out.Sub(s.in).Hours()
	}
	warned := 0
	for i := range punches {
		p := &punches[i]
		if p.Line == warned || !p.At.Before(oldest) {
			continue
		}
		warned = p.Line
		date := p.At.Format(time.DateOnly)
		f.Report.Warn(table.Warning{Line: p.Line, Code: TooOld, Value: date, Hours: hours[p.Line],
			Message: date + " is a year ago or more; such punches are recorded, but count only after a manager has corrected them"})
	}
}

// sessionsOf returns the sessions of one person's punches, in the order of their starts.
func sessionsOf(punches []terminal.Punch) (list []session) {
	var open session
	for i := range punches {
		switch p := &punches[i]; {
		case p.Kind == punch.In:
			open = session{line: p.Line, in: p.At}
		case p.Kind == punch.Out && p.Line == open.line:
			open.out = p.At
			list = append(list, open)
			open = session{}
		}
	}
	slices.SortStableFunc(list, func(a, b session) int { return a.in.Compare(b.in) })
	return list
}

func (f *File) warnOfSessions(list []session) {
	var latest session // the one that ends last among those before
	for _, s := range list {
		if s.in.Before(latest.out) {
			shared := min(s.out.Sub(s.in), latest.out.Sub(s.in)).Hours()
			f.Report.Warn(table.Warning{Line: s.line, Code: Overlap, Value: fmt.Sprint(latest.line), Hours: shared, Message: fmt.Sprintf(
				"its times overlap those of line %d for the same person, so some of the hours will not count; correct one of the rows", latest.line)})
		}
		if s.out.After(latest.out) {
			latest = s
		}
		if most := f.longestSession(s.in); s.out.Sub(s.in) > most {
			hours := fmt.Sprintf("%d:%02d", int(most.Hours()), int(most.Minutes())%60)
			f.Report.Warn(table.Warning{Line: s.line, Code: TooLong, Value: hours, Hours: s.out.Sub(s.in).Hours(), Message: fmt.Sprintf(
				"its out comes more than %s after its in, which is the company's longest session, so the day will lack a clock-out", hours)})
		}
	}
}

// longestSession returns the company's limit at a time, or the default if the settings cannot be read.
func (f *File) longestSession(at time.Time) time.Duration {
	own := f.People.Company().On(attendance.DateOf(at)).LongestSessionMinutes
	return time.Duration(cmp.Or(own, usualSettings.LongestSessionMinutes)) * time.Minute
}

var usualSettings = attendance.DefaultSettings("UTC")
