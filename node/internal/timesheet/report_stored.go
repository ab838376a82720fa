package timesheet

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
)

// StoredFigures are a day's Figures as columns of its row, so that a report can add them up without decoding the day.
type StoredFigures struct {
	// Flags has one bit for each of counts, in that order. The bits from arrivalShift on hold the bin of the arrival plus one.
	Flags          int32
	Late, Overtime int64 // in seconds
}

const arrivalShift = 16

// AttendedNoShow are the flags that release 0.6 stored for a missed shift beside other work. A reader must use the document instead.
const AttendedNoShow = 1<<1 | 1<<5

// counts lists the figures that are 0 or 1 for a day. Stored flags depend on the order and the meaning of these, and on the bins
// of Arrivals. A release that changes any of them must mark its flags, and read the documents of days without that mark.
func (f *Figures) counts() [6]*int {
	return [...]*int{&f.Due, &f.Attended, &f.Late, &f.LeftEarly, &f.MissingPunch, &f.NoShow}
}

// StoredFiguresOf returns the columns for a day. They do not suffice for a day with leave, which has a kind, for one whose overtime
// is divided by kind of day, or for one that is still open.
// A day with a missed shift gets none either, because readers do not trust its flags (see AttendedNoShow).
func StoredFiguresOf(d *attendance.Day) (stored StoredFigures, suffice bool) {
	if len(d.AbsenceTotals) > 0 || d.OvertimeByDay != (attendance.OvertimeByDay{}) || IsOpen(d) || missedShift(d) {
		return stored, false
	}
	figures := FiguresOf(d)
	for bit, count := range figures.counts() {
		stored.Flags |= int32(*count) << bit
	}
	if bin, found := arrivalBin(d); found {
		stored.Flags |= int32(bin+1) << arrivalShift
	}
	stored.Late = figures.LateSeconds
	stored.Overtime = figures.Overtime
	return stored, true
}

// IsOpen reports whether a day can still change without a correction, unless its period is closed.
func IsOpen(d *attendance.Day) bool { return d.Provisional || d.Status == attendance.NotKnownYet }

// SummedPerson is a person whose Days leave out those that AddStored has counted.
type SummedPerson struct {
	board.Person
	Payouts  []bank.Payout
	figures  Figures
	arrivals Arrivals
}

// AddStored counts a number of days that have the same flags. The seconds in sum are the total of those days.
func (p *SummedPerson) AddStored(sum StoredFigures, days int) {
	for bit, count := range p.figures.counts() {
		*count += days * int((sum.Flags>>bit)&1)
	}
	if bin := int(sum.Flags>>arrivalShift) - 1; bin >= 0 && bin < len(p.arrivals) {
		p.arrivals[bin] += days
	}
	p.figures.LateSeconds += sum.Late
	p.figures.Overtime += sum.Overtime
}
