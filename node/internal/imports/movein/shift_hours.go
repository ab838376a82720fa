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
	number  int
	sum     plannedHours
	stated  string

	rowDiffers, sumDiffers bool
	// partial is set if a cell was skipped or refused, such as a day of leave that the total may include.
	partial bool
}

// differs reports whether a row states other hours. Unless they are the paid hours, they may include the breaks.
func (l *lineHours) differs(row *table.Row, h plannedHours) (stated string, differs bool) {
	stated, differs = l.lengths.Differs(row, h.worked)
	if differs && !l.lengths.Paid {
		_, differs = l.lengths.Differs(row, h.whole)
	}
	return stated, differs
}

func (l *lineHours) add(row *table.Row, shifts []attendance.Shift) {
	own := hoursOf(shifts)
	l.sum.whole += own.whole
	l.sum.worked += own.worked
	if stated, differs := l.differs(row, own); differs {
		l.rowDiffers = true
		l.stated = stated
	}
	_, l.sumDiffers = l.differs(row, l.sum)
}

// moveTo begins a line, unless it is the current one, and warns if the hours of the line before disagree.
func (l *lineHours) moveTo(number int, in *Import) {
	if number == l.number {
		return
	}
	if l.rowDiffers && l.sumDiffers && !l.partial {
		in.warn(l.number, "length", fmt.Sprintf("%s, but the row's times give %.4g hours, and those are planned", l.stated, l.sum.worked.Hours()))
	}
	*l = lineHours{lengths: l.lengths, number: number}
}
