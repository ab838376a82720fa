package correction

import (
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
)

// Decision is a manager's answer to a correction that an employee has requested. There is one for each correction, and it
// is never changed. A manager who was wrong voids the correction by another one.
type Decision struct {
	Correction attendance.ID       `json:"correction"`
	Decision   attendance.Decision `json:"decision"` // accepted or refused
	Reason     string              `json:"reason"`
	Author     string              `json:"author"`
	MadeAt     time.Time           `json:"made_at"` // by the server
}

// Entry is a correction with its employee. An empty Employee means all employees of the company, which is used for the
// time shift of a source.
type Entry struct {
	Employee string `json:"employee,omitempty"`
	attendance.Correction
	// Decided is the decision, nil while a request waits and for corrections that needed none. The correction carries the
	// state that follows from it. An accepted request applies at the time of its decision.
	Decided *Decision `json:"decided,omitempty"`
}

// Query selects corrections.
type Query struct {
	Employee string // empty: of all employees
	Among    board.Selection
	From, To attendance.Date
	Waiting  bool // only requests without a decision
	Limit    int
	After    attendance.ID // the last correction of the page before; zero for the first page
}

// Dates returns the dates whose punches a correction can change.
func (e *Entry) Dates() (from, to attendance.Date) {
	from = e.WorkDate
	to = e.WorkDate
	include := func(t time.Time) {
		if !t.IsZero() {
			d := attendance.DateOf(t.UTC())
			from = min(from, d)
			to = max(to, d)
		}
	}
	include(e.At)
	if e.Target != (attendance.ID{}) {
		include(punch.ID(e.Target).Day())
	}
	if e.Op == attendance.OpShift {
		by := time.Duration(e.BySeconds) * time.Second
		for _, t := range []time.Time{e.From, e.Until, e.From.Add(by), e.Until.Add(by)} {
			include(t)
		}
	}
	return max(from, attendance.MinDate), min(to, attendance.MaxDate)
}
