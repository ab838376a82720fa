package inbox

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxDays is the most days that one request lists or decides.
	MaxDays = 1000
	// StepDays is how many days are read or decided in one transaction. A decision holds the company's lock meanwhile, and so
	// keeps the company's folds and other changes waiting.
	StepDays = 50
)

// Decision approves or declines all undecided time of some days.
type Decision struct {
	// ID is chosen by the caller. The ids of the corrections follow from it, so a repeated request recognises its own work.
	ID     attendance.ID
	Source string // attendance.ApprovedTime or attendance.DeclinedTime
	Reason string
	Author string
	Days   []Seen
}

// Seen names a day, and the version of it that the manager saw.
type Seen struct {
	Employee string          `json:"employee"`
	Date     attendance.Date `json:"date"`
	Version  string          `json:"version"`
}

// Key returns the day that was seen.
func (s Seen) Key() fold.DayKey { return fold.DayKey{Employee: s.Employee, Date: s.Date} }

// LeftOut says why a decision has not been applied to a day.
type LeftOut string

// The reasons. The OpenAPI document explains them.
const (
	Forbidden    LeftOut = "forbidden"
	Own          LeftOut = "own"
	Changed      LeftOut = "changed"
	Requested    LeftOut = "requested"
	NothingWaits LeftOut = "nothing_waits"
)

func (l LeftOut) Error() string { return "the day was left out: " + string(l) }

// Validate checks the list of days.
func (d *Decision) Validate() error {
	if len(d.Days) == 0 || len(d.Days) > MaxDays {
		return punch.InvalidField("days", "must list 1 to %d days", MaxDays)
	}
	listed := make(map[fold.DayKey]bool, len(d.Days))
	for i, day := range d.Days {
		field := fmt.Sprintf("days[%d]", i)
		switch {
		case !punch.ValidEmployee(day.Employee):
			return punch.InvalidField(field+".employee", punch.EmployeeRule)
		case day.Date <= attendance.MinDate:
			return punch.InvalidField(field+".date", "must be the work date")
		case !punch.ValidSource(day.Version):
			return punch.InvalidField(field+".version", "must be the version from GET /v1/waiting-time")
		case listed[day.Key()]:
			return punch.InvalidField(field, "lists %s on %s twice", day.Employee, day.Date)
		}
		listed[day.Key()] = true
	}
	return nil
}

// Steps divides the decision into parts of at most StepDays. They are in the order of dates, so that each reads the punches of
// few dates.
func (d *Decision) Steps() (steps []Decision) {
	ordered := slices.SortedFunc(slices.Values(d.Days), func(a, b Seen) int {
		return cmp.Or(cmp.Compare(a.Date, b.Date), cmp.Compare(a.Employee, b.Employee))
	})
	for part := range slices.Chunk(ordered, StepDays) {
		step := *d
		step.Days = part
		steps = append(steps, step)
	}
	return steps
}

// Corrections returns the notes that apply the decision to a day. They are the same as those of the day's own page, so that
// they can be undone there.
func (d *Decision) Corrections(day *Day, madeAt time.Time) []attendance.Correction {
	list := make([]attendance.Correction, len(day.Spans))
	for i, span := range day.Spans {
		list[i] = attendance.Correction{
			ID: d.correctionID(fold.DayKey{Employee: day.Employee, Date: day.Date}, i), Op: attendance.OpNote, Source: d.Source,
			WorkDate: day.Date, From: span.From.UTC(), Until: span.Until.UTC(),
			Decision: attendance.Accepted, Reason: d.Reason, Author: d.Author, MadeAt: madeAt,
		}
	}
	return list
}

// correctionID returns a UUID of version 7 with the time of the decision's id.
func (d *Decision) correctionID(key fold.DayKey, span int) attendance.ID {
	const timeBytes = 6
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %s %s %s %d", d.ID, d.Source, key.Employee, key.Date, span))
	id := d.ID
	copy(id[timeBytes:], sum[:])
	id[6] = 0x70 | id[6]&0x0f
	id[8] = 0x80 | id[8]&0x3f
	return id
}

// Has reports whether an earlier request has already applied the decision to a day.
func (f *Folds) Has(d *Decision, key fold.DayKey) bool {
	first := d.correctionID(key, 0)
	return slices.ContainsFunc(f.timelines[key].Corrections, func(c attendance.Correction) bool { return c.ID == first })
}
