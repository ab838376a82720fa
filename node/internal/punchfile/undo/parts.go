package undo

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"iter"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// MaxPart is how many corrections a Part may have, and about as many as are stored under one hold of the company's lock.
	MaxPart = 200
	// MaxSent is how many parts, and how many corrections, one request may have.
	MaxSent = 1000
	// partDates is the most dates between the corrections of a part, because the node reads the person's voids of those dates.
	partDates = 366
	// maxPartDates adds the slack at both ends.
	maxPartDates = partDates + 2*slackDays
)

// Part is the corrections that an undo or a replacement makes to one person's days. They are stored together, and only if the
// person's voids from From to To are still those on which the plan was made.
type Part struct {
	Employee    string          `json:"employee"`
	From        attendance.Date `json:"from,omitzero"`
	To          attendance.Date `json:"to,omitzero"`
	Version     string          `json:"version,omitempty"`
	Corrections []Correction    `json:"corrections,omitempty"`
	// Seen is set in an undo, whose plan also depends on the other imports.
	Seen *Seen `json:"seen,omitzero"`
	// Undone is the record to mark as undone once this part is accepted.
	Undone *RecordKey `json:"undone,omitzero"`
}

// RecordKey identifies a Record.
type RecordKey struct {
	Import   string `json:"import"`
	Employee string `json:"employee"`
}

// Outcome says what became of a Part.
type Outcome string

// The outcomes of a part.
const (
	Accepted Outcome = "accepted"
	// Requested says that the days are the caller's own, so another manager must accept the corrections.
	Requested Outcome = "requested"
	// Changed says that nothing was stored, because someone has voided or restored a punch of those dates meanwhile.
	Changed Outcome = "changed"
)

// Validate checks a part that a caller has sent.
func (p *Part) Validate() error {
	switch {
	case !punch.ValidEmployee(p.Employee):
		return punch.InvalidField("employee", punch.EmployeeRule)
	case p.Seen != nil && !punch.ValidEmployee(p.Seen.Employee):
		return punch.InvalidField("seen.employee", punch.EmployeeRule)
	case p.Seen != nil && !punch.ValidSource(p.Seen.Import):
		return punch.InvalidField("seen.import", "must be the id of an import")
	case len(p.Corrections) > MaxPart:
		return punch.InvalidField("corrections", "must be at most %d", MaxPart)
	case len(p.Corrections) > 0 && (p.From > p.To || p.To-p.From > maxPartDates):
		return punch.InvalidField("to", "must be from 0 to %d dates after from", maxPartDates)
	}
	for _, c := range p.Corrections {
		if c.Op != attendance.OpVoid || c.Employee != p.Employee || c.WorkDate < p.From || c.WorkDate > p.To {
			return punch.InvalidField("corrections", "must be voids of the part's employee and dates")
		}
	}
	return nil
}

// VersionOf identifies the voids among a person's corrections of some dates. It covers whether a request has been decided, but not
// whether a void began as a request, so a plan can predict the version that its own earlier parts will leave.
func VersionOf(corrections []correction.Entry, from, to attendance.Date) string {
	var lines []string
	for i := range corrections {
		if c := &corrections[i]; c.Op == attendance.OpVoid && from <= c.WorkDate && c.WorkDate <= to {
			lines = append(lines, fmt.Sprint(c.ID, c.Decided != nil))
		}
	}
	slices.Sort(lines)
	sum := sha256.Sum256(fmt.Append(nil, lines))
	return hex.EncodeToString(sum[:12])
}

// Splitter divides the corrections of a plan into parts, which must then be sent in that order.
type Splitter struct {
	voids   *Voids
	planned map[string][]correction.Entry // by employee
}

// Splitter returns a new one. v may be nil if there are no corrections.
func (v *Voids) Splitter() *Splitter {
	return &Splitter{voids: v, planned: make(map[string][]correction.Entry)}
}

// Split returns the parts for the corrections of the punches under one id, which can have had several holders.
func (s *Splitter) Split(corrections []Correction) (parts []Part) {
	ordered := slices.SortedStableFunc(slices.Values(corrections), func(a, b Correction) int {
		return cmp.Or(cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.WorkDate, b.WorkDate))
	})
	for len(ordered) > 0 {
		first := ordered[0]
		n := 1
		for n < min(len(ordered), MaxPart) && ordered[n].Employee == first.Employee && ordered[n].WorkDate-first.WorkDate <= partDates {
			n++
		}
		part := Part{Employee: first.Employee, Corrections: ordered[:n]}
		part.From, part.To = Around(first.WorkDate.Time(), ordered[n-1].WorkDate.Time())
		if _, begun := s.planned[part.Employee]; !begun {
			s.planned[part.Employee] = slices.Clip(s.voids.all[part.Employee])
		}
		part.Version = VersionOf(s.planned[part.Employee], part.From, part.To)
		for _, c := range part.Corrections {
			s.planned[part.Employee] = append(s.planned[part.Employee], c.Entry())
		}
		parts = append(parts, part)
		ordered = ordered[n:]
	}
	return parts
}

// Entry returns a correction in the form in which it is stored, but without its author, time and decision.
func (c *Correction) Entry() correction.Entry {
	return correction.Entry{
		Employee: c.Employee, ID: c.ID, Op: c.Op, Target: c.Target, WorkDate: c.WorkDate, Reason: c.Reason,
	}
}

// Groups yields parts in groups of at most size parts and size corrections, or alone if they have more.
func Groups(parts iter.Seq[Part], size int) iter.Seq[[]Part] {
	return Chunks(parts, size, size, func(p *Part) int { return len(p.Corrections) })
}

// Chunks yields items in groups of at most count items, whose weights add up to at most limit. A heavier item is yielded alone.
func Chunks[T any](items iter.Seq[T], count, limit int, weight func(*T) int) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		var group []T
		total := 0
		for item := range items {
			if len(group) > 0 && (len(group) == count || total+weight(&item) > limit) {
				if !yield(group) {
					return
				}
				group = nil
				total = 0
			}
			group = append(group, item)
			total += weight(&item)
		}
		if len(group) > 0 {
			yield(group)
		}
	}
}
