package movein

import (
	"cmp"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/table"
)

// plannedHours are the hours of some shifts, with and without their breaks.
type plannedHours struct{ whole, worked time.Duration }

func hoursOf(shifts []attendance.Shift) (h plannedHours) {
	for i := range shifts {
		shift := &shifts[i]
		minutes := until(shift.Start, shift.End, fullDay)
		h.whole += time.Duration(minutes) * time.Minute
		if shift.Lunch != nil {
			minutes -= until(shift.Lunch.Start, shift.Lunch.End, fullDay)
		}
		h.worked += time.Duration(cmp.Or(shift.TargetMinutes, int(minutes))) * time.Minute
	}
	return h
}

// lineHours compares the hours that a line of a rota states with its shifts. A line with dates across becomes several rows,
// and may state the hours of each date or their sum.
type lineHours struct {
	lengths table.Lengths
	answers *table.Findings

	number int
	sum    plannedHours
	// doubts has the differences of single rows. One that the total of a whole line could explain does not count if the line's sum agrees, or if it is partial, which means that a cell was
	// skipped or refused, such as a day of leave that the total may include.
	doubts     map[*plannedDate]table.Finding
	sumDiffers bool
	partial    bool
}

// differs returns the hours that a row states, and quotes them, if they differ. Unless they are the paid hours, they may include the breaks.
func (l *lineHours) differs(row *table.Row, h plannedHours) (stated time.Duration, quoted string) {
	if l.lengths.Paid {
		return l.lengths.Differs(row, h.worked)
	}
	return l.lengths.Differs(row, h.worked, h.whole)
}

// add compares the shifts of a row. If the answer says so, a shorter total becomes the target of a single shift.
func (l *lineHours) add(row *table.Row, day *plannedDate, shifts []attendance.Shift) {
	own := hoursOf(shifts)
	stated, quoted := l.differs(row, own)
	doubt := table.Found(table.LongerTotal, "%s, but the times of %s give %.4g hours", quoted, day.Date, own.worked.Hours())
	doubt.Line = row.Number
	doubt.Value = fmt.Sprintf("%d:%02d", int(own.worked.Hours()), int(own.worked.Minutes())%60)
	if 0 < stated && stated < own.worked && len(shifts) == 1 && shifts[0].Lunch == nil {
		doubt.Code = table.ShorterTotal
		doubt.Hours = (own.worked - stated).Hours()
	}
	switch {
	case quoted == "":
	case l.answers.Answer(doubt) == table.ByTotal:
		shifts[0].TargetMinutes = int(stated.Minutes())
		own.worked = stated
		day.findings = append(day.findings, doubt)
	default:
		l.doubts[day] = doubt
	}
	l.sum.whole += own.whole
	l.sum.worked += own.worked
	_, quoted = l.differs(row, l.sum)
	l.sumDiffers = quoted != ""
}

// moveTo begins a line, unless it is the current one, and gives the dates of the line before their doubts.
func (l *lineHours) moveTo(number int) {
	if number == l.number {
		return
	}
	for day, doubt := range l.doubts {
		if doubt.Code == table.ShorterTotal || (l.sumDiffers && !l.partial) {
			day.findings = append(day.findings, doubt)
		}
	}
	*l = lineHours{lengths: l.lengths, answers: l.answers, number: number, doubts: make(map[*plannedDate]table.Finding)}
}
