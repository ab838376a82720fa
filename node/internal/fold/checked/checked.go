// Package checked decides from stored facts which of a company's days a settlement must compare with their inputs. It reads
// and folds nothing itself. "Why a complete answer is right" in node/internal/fold/DESIGN.md gives the argument.
package checked

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/zone"
)

// Reach is how many dates can lie between a punch's work date and the date in its id. The device's clock, the time zone and
// the day boundary can each add one.
const Reach = 3

// Dates are the dates from From to To.
type Dates struct{ From, To attendance.Date }

// Has reports whether d is one of the dates.
func (r Dates) Has(d attendance.Date) bool { return r.From <= d && d <= r.To }

// Query names the days that a caller is about to rely on.
type Query struct {
	Home, Company string
	// Shown are the dates that the caller reads. Everyone who is employed needs a row for each of them.
	Shown Dates
	// Inputs are the dates whose days must match their punches and rules. They include Shown.
	Inputs Dates
	// Maintained is the first open date for which the sweep creates the rows that a change of the roster calls for.
	// MaintainedClosed is the same for closed dates.
	Maintained, MaintainedClosed attendance.Date
	Now                          time.Time
}

// Facts are what one snapshot of the database says about a Query. All but Notes come from rows that every release maintains.
type Facts struct {
	// Stamp changes with the rules, and with each erasure, retention and move.
	Stamp string
	// Roster changes with each edit of an employee or a badge.
	Roster string
	// Plans changes with each edit of the assignments, or of an absence or a shift on the dates. It is read only for dates
	// before MaintainedClosed, where those decide who has a row.
	Plans string
	// Punches has the punches by the date in their ids.
	Punches map[attendance.Date]Punches
	Closed  []Dates
	Doubts  []Doubt
	Notes   Notes
	// Created is attendance.RuleSet.Created. The sweep leaves out empty days before it.
	Created time.Time
}

// Punches identifies a set of punches. A node only adds to it, which changes Count. Latest also shows if an operator has
// removed as many as have been added.
type Punches struct {
	Count  int64
	Latest int64 // the latest time of recording, in microseconds
}

// Doubt names days that may be outdated whatever the notes say. An empty Employee stands for everyone.
type Doubt struct {
	Employee string
	Dates
}

// Notes are stored as JSON. Each note names the facts for which it holds, so nobody has to remove one that is outdated.
type Notes map[attendance.Date]Note

// Note says that everyone's day on one date has matched its inputs.
type Note struct {
	Inputs string `json:"inputs"` // a digest of the stamp, the code's version, and the punches that can belong to the date
	Roster string `json:"roster"` // a digest of Facts.Roster
	Filled bool   `json:"filled"` // everyone who is employed has a row
}

// Plan is what a settlement has to compare.
type Plan struct {
	// Dates must be compared for everyone.
	Dates []Dates
	// Employees must be compared on all dates.
	Employees []string
	// Notes may replace the stored ones once all of that has been done.
	Notes Notes
}

// Plan returns what the facts do not prove to be current.
func (f *Facts) Plan(q Query) Plan {
	if !f.Created.IsZero() {
		first := attendance.DateOf(f.Created.UTC()) + 1 // in the easternmost time zone
		q.Maintained = max(q.Maintained, first)
	}
	plan := Plan{Notes: Notes{}}
	maps.Copy(plan.Notes, f.Notes)
	today := attendance.DateOf(q.Now.UTC())
	for d := q.Inputs.From; d <= q.Inputs.To; d++ {
		note := Note{Inputs: f.inputsOf(q, d), Roster: digest(f.Roster)}
		if f.proves(q, d, note) {
			note.Filled = f.Notes[d].Filled
		} else {
			plan.add(d)
			// Today has not begun in every time zone, and a date gets its rows only when it begins.
			note.Filled = d < today && (q.Shown.Has(d) || d >= q.Maintained)
		}
		plan.Notes[d] = note
	}
	maps.DeleteFunc(plan.Notes, func(d attendance.Date, _ Note) bool { return d < q.MaintainedClosed && !q.Inputs.Has(d) })

	if slices.Contains(plan.Dates, q.Inputs) {
		return plan
	}
	for _, doubt := range f.Doubts {
		if doubt.Employee != "" {
			plan.Employees = append(plan.Employees, doubt.Employee)
		}
	}
	slices.Sort(plan.Employees)
	plan.Employees = slices.Compact(plan.Employees)
	return plan
}

// proves reports whether the stored note of a date still holds. current is the note that the date would get now.
func (f *Facts) proves(q Query, d attendance.Date, current Note) bool {
	stored := f.Notes[d]
	// A doubt about other dates counts for the nearest date, so that the settlement visits everyone and finds what it concerns.
	doubted := slices.ContainsFunc(f.Doubts, func(x Doubt) bool {
		return x.Employee == "" && min(x.From, q.Inputs.To) <= d && d <= max(x.To, q.Inputs.From)
	})
	if doubted || stored.Inputs != current.Inputs {
		return false
	}
	if q.Shown.Has(d) && !stored.Filled {
		return false
	}
	closed := slices.ContainsFunc(f.Closed, func(period Dates) bool { return period.Has(d) })
	return d >= q.Maintained || closed || stored.Roster == current.Roster
}

func (p *Plan) add(d attendance.Date) {
	if last := len(p.Dates) - 1; last >= 0 && p.Dates[last].To == d-1 {
		p.Dates[last].To = d
		return
	}
	p.Dates = append(p.Dates, Dates{d, d})
}

func (f *Facts) inputsOf(q Query, d attendance.Date) string {
	parts := []any{f.Stamp, attendance.FoldVersion, zone.Version()}
	if d < q.MaintainedClosed {
		parts = append(parts, f.Roster, f.Plans)
	}
	for day := d - Reach; day <= d+Reach; day++ {
		parts = append(parts, f.Punches[day])
	}
	return digest(parts...)
}

func digest(parts ...any) string {
	sum := sha256.Sum256(fmt.Appendln(nil, parts...))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}
