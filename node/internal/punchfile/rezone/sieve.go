package rezone

import (
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
)

// stepPeople is how many people a Step has at most. With a week of punches each, a transaction stores some hundred corrections,
// and keeps the company's folds and other changes waiting for less than a second.
const stepPeople = 25

// Sieve picks the people whose days Find must check, from the punches and corrections of a few dates. It keeps no punches, and
// little of a correction, so that it can take those of a large company as they are read. Where it cannot tell, it picks the person.
type Sieve struct {
	// decidedBy has the correction that settles a punch, and voided has the targets of all voids, even of requested ones.
	decidedBy map[owned]attendance.ID
	voided    map[owned]bool
	shifts    []attendance.Correction
	picked    map[string]bool
}

// owned is a person's punch or correction.
type owned struct {
	employee string
	id       attendance.ID
}

// NewSieve returns a sieve that knows the corrections which shift the clock of a source for the whole company.
func NewSieve(shifts []attendance.Correction) *Sieve {
	return &Sieve{decidedBy: make(map[owned]attendance.ID), voided: make(map[owned]bool), shifts: shifts, picked: make(map[string]bool)}
}

// AddCorrection takes a person's correction. All corrections must be added before the first punch.
func (s *Sieve) AddCorrection(employee string, c *attendance.Correction) {
	target := owned{employee, c.Target}
	if c.Op == attendance.OpVoid {
		s.voided[target] = true
	}
	if c.Decision == attendance.Accepted && decidesTarget(c) {
		s.decidedBy[target] = c.ID
	}
}

// AddPunch takes a punch that counts for a person. zones returns the zones in which she may have worked around its date.
func (s *Sieve) AddPunch(employee string, p *attendance.Punch, zones func() []string) {
	if s.picked[employee] {
		return
	}
	if by, decided := s.decidedBy[owned{employee, p.ID}]; decided && !s.voided[owned{employee, by}] {
		return
	}
	for i := range s.shifts {
		if c := &s.shifts[i]; c.Decision == attendance.Accepted && shifts(c, p) && !s.voided[owned{employee, c.ID}] {
			return
		}
	}
	if slices.ContainsFunc(zones(), func(name string) bool { return outdatedTable(p, name) != "" }) {
		s.picked[employee] = true
	}
}

// Steps returns the people who were picked, in steps with the given work dates.
func (s *Sieve) Steps(from, to attendance.Date) (steps []Step) {
	for people := range slices.Chunk(slices.Sorted(maps.Keys(s.picked)), stepPeople) {
		steps = append(steps, Step{Employees: people, From: from, To: to})
	}
	return steps
}
