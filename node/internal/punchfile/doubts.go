package punchfile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// session is an in with the out that follows it in the same row.
type session struct {
	line    int
	in, out time.Time
}

func (s *session) hours() float64 { return s.out.Sub(s.in).Hours() }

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

// hoursByLine adds up the sessions of each row.
func hoursByLine(punches []terminal.Punch) map[int]float64 {
	hours := make(map[int]float64)
	for _, s := range sessionsOf(punches) {
		hours[s.line] += s.hours()
	}
	return hours
}

// checkRows finds the rows that the calculation of hours would not count in full. It needs all rows of a person, which may lie anywhere
// in the file. It returns the sessions that are too long, unless a plan or an approval allows them, which only a preview can tell.
func (f *File) checkRows() (long []session) {
	oldest := f.opts.Latest.Add(-punch.ReviewAfter)
	if !f.IsTimecard() && !f.Earliest.At.Before(oldest) {
		return nil
	}
	for _, employee := range f.Punches.employees {
		punches := f.Punches.Of(employee)
		f.checkAge(punches, oldest)
		var latest session // the one that ends last among those before
		for _, s := range sessionsOf(punches) {
			if s.in.Before(latest.out) {
				f.Findings.Mark(table.Finding{
					Line: s.line, Code: table.Overlap, Value: strconv.Itoa(latest.line), Hours: s.hours(),
					Message: fmt.Sprintf("its times overlap those of line %d for the same person, so up to all of its hours would not count until a manager corrects the day", latest.line),
				})
				f.Findings.Mark(table.Finding{
					Line: latest.line, Code: table.Overlap, Value: strconv.Itoa(s.line), Hours: latest.hours(),
					Message: fmt.Sprintf("its times overlap those of line %d", s.line),
				})
			}
			if s.out.After(latest.out) {
				latest = s
			}
			if s.out.Sub(s.in) > f.longestSession(s.in) {
				long = append(long, s)
			}
		}
	}
	return long
}

// noteUnheld names the user numbers that are nobody's badge. Their punches are evidence, so they are stored, and count once it is assigned.
func (f *File) noteUnheld() {
	const atOnce = 1000
	users := slices.DeleteFunc(slices.Clone(f.Punches.employees), func(id string) bool { return !terminal.Reserved(id) })
	for some := range slices.Chunk(users, atOnce) {
		badges, _, err := f.People.LoadTaken(some)
		if err != nil {
			return // A log must be imported even if the badges cannot be read.
		}
		for _, id := range some {
			if !slices.Contains(badges, id) {
				f.Findings.Mark(table.Finding{Line: f.Punches.at(int(f.Punches.places[id][0])).Line, Code: "no_badge", Value: id,
					Message: "nobody has the badge " + id + ", so its punches count only once you have assigned it"})
			}
		}
	}
}

func (f *File) checkAge(punches []terminal.Punch, oldest time.Time) {
	code := table.TooOld
	if f.isLog {
		code = "old_punch"
	}
	hours := hoursByLine(punches)
	for i, p := range punches {
		if p.At.Before(oldest) && (i == 0 || punches[i-1].Line != p.Line) {
			date := p.At.Format(time.DateOnly)
			f.Findings.Mark(table.Finding{Line: p.Line, Code: code, Value: date, Hours: hours[p.Line],
				Message: date + " is a year ago or more, and such punches count only after a manager has corrected them"})
		}
	}
}

// longestSession returns the company's limit at a time, or the default if the settings cannot be read.
func (f *File) longestSession(at time.Time) time.Duration {
	own := f.People.Company().On(attendance.DateOf(at)).LongestSessionMinutes
	return time.Duration(cmp.Or(own, usualSettings.LongestSessionMinutes)) * time.Minute
}

var usualSettings = attendance.DefaultSettings("UTC")

// checkPay compares the file's totals and long sessions with the days of a preview. Totals that it does not cover are compared with
// their rows' times.
func (f *File) checkPay(days []summary.PaidDay, long []session) {
	lines := make(map[attendance.ID]int)
	for _, day := range days {
		for _, id := range day.Ins {
			lines[id] = 0
		}
	}
	for _, p := range f.Punches.All() {
		if _, wanted := lines[attendance.ID(p.ID)]; wanted && (p.Kind == punch.In || p.Kind == punch.Auto) {
			lines[attendance.ID(p.ID)] = p.Line
		}
	}
	whole := make(map[int]bool) // the rows whose days count in full
	for _, day := range days {
		var own []int
		for _, id := range day.Ins {
			own = append(own, lines[id])
			whole[lines[id]] = !day.Doubtful
		}
		paid := []time.Duration{time.Duration(day.Seconds) * time.Second}
		if day.Before > 0 && day.Seconds > day.Before {
			paid = append(paid, time.Duration(day.Seconds-day.Before)*time.Second)
		}
		if day.Doubtful {
			paid = nil
		}
		f.totals.ComparePay(slices.Compact(slices.Sorted(slices.Values(own))), paid...)
	}
	f.totals.Close()
	for _, s := range long {
		if !whole[s.line] {
			most := f.longestSession(s.in)
			limit := fmt.Sprintf("%d:%02d", int(most.Hours()), int(most.Minutes())%60)
			f.Findings.Mark(table.Finding{Line: s.line, Code: table.TooLong, Value: limit, Hours: s.hours(), Message: fmt.Sprintf(
				"its out comes more than %s after its in, so the day would lack a clock-out; plan such a shift, or raise the company's longest session", limit)})
		}
	}
}

var replaceChoice = []table.Choice{{Name: "replace", Parameter: "mode", Value: "replace", Effect: "the file's shifts replace the earlier ones"}}

func earlierShift(line int, hours float64, message string) table.Finding {
	return table.Finding{Line: line, Code: table.EarlierShift, Hours: hours, Message: message, Choices: replaceChoice}
}

// checkEarlier asks about the rows of one person that meet earlier punches.
func (f *File) checkEarlier(c card, found *undo.Comparison) {
	hours := hoursByLine(c.punches)
	mark := func(code table.Code, line int, message string, choices ...table.Choice) {
		f.Findings.Mark(table.Finding{Line: line, Code: code, Hours: hours[line], Message: message, Choices: choices})
	}
	for _, o := range found.Overlaps {
		switch {
		case o.Beside && (f.opts.Mode != undo.Replace || f.Findings.Answer(earlierShift(0, 0, "")) != ""):
			f.Findings.Mark(earlierShift(o.Line, hours[o.Line], "another shift of "+o.Employee+" was imported for that date earlier"))
		case f.opts.Mode != undo.Replace:
			mark(table.OverlapsEarlier, o.Line, "it overlaps a different shift of "+o.Employee+" that was imported earlier", replaceChoice...)
		case o.LosesCorrection:
			mark(table.LosesCorrection, o.Line, "it replaces a punch that a manager has corrected")
		}
	}
	for _, line := range found.BesideLive {
		mark(table.BesideLive, line, "it overlaps punches from a device, a manager or another source, which are never replaced")
	}
}

// addsBeside reports whether the caller has said that other imported shifts of the file's dates go on counting.
func (f *File) addsBeside() bool {
	return f.Findings.Answer(table.Finding{Code: table.EarlierShift}) == "add"
}

// checkVoids holds back the rows that would void a shift of a date whose own rows are not all stored.
func (f *File) checkVoids(overlaps []undo.Overlap) {
	for _, o := range overlaps {
		if len(o.Before) == 0 || f.Findings.Marked[o.Line] != nil {
			continue
		}
		line := f.blocked[dayKey{o.Employee, attendance.DateOf(o.Before[0].At)}]
		if o.Beside {
			line = cmp.Or(line, f.unplaced)
		}
		if line > 0 {
			f.Findings.Mark(dependent(o.Line, line, 0))
		}
	}
}

func dependent(line, on int, hours float64) table.Finding {
	return table.Finding{Line: line, Code: table.Dependent, Value: strconv.Itoa(on), Hours: hours,
		Message: fmt.Sprintf("its hours depend on line %d, which is not imported", on)}
}
