package punchfile

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

func (f *File) deferTotals(totals *table.Totals) {
	totals.Defer = true
	f.totals = totals
}

// StatesTotals reports whether CompareTotals would use a preview.
func (f *File) StatesTotals() bool {
	return f.totals != nil && f.totals.Waits() && f.opts.Mode != undo.Undo
}

// CompareTotals completes the report's warnings. It compares the file's totals with the days of a preview, and the other totals
// with their rows' times.
func (f *File) CompareTotals(days []summary.PaidDay) {
	if !f.StatesTotals() {
		return
	}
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
	for _, day := range days {
		var own []int
		for _, id := range day.Ins {
			own = append(own, lines[id])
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
}
