package change

import (
	"errors"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
	"github.com/punchclock/punchclock/node/punch"
)

// ImportParts stores the corrections with which an import is undone, or replaces another. Each part is stored whole or not at all.
type ImportParts struct {
	Parts []undo.Part
}

// These are the errors in the outcomes of ImportParts.
var (
	ErrPartChanged   = errors.New("the person's punches have been voided or restored since the plan was made")
	ErrPartRequested = errors.New("another manager must accept the corrections")
)

func (c ImportParts) needs() (n Needs, err error) {
	for i := range c.Parts {
		part := &c.Parts[i]
		if err := part.Validate(); err != nil {
			return n, err
		}
		if len(part.Corrections) > 0 {
			n.People = append(n.People, part.Employee)
			n.Voids = append(n.Voids, fold.Span{Employee: part.Employee, From: part.From, To: part.To})
		}
	}
	return n, nil
}

func (c ImportParts) decide(d *decision) error {
	voids := make(map[string][]correction.Entry)
	for entry := range maps.Values(d.stored.Corrections) {
		voids[entry.Employee] = append(voids[entry.Employee], entry)
	}
	requests := d.stored.OpenRequests
	for i := range c.Parts {
		part := &c.Parts[i]
		if err := d.checkCorrects(part.Employee); err != nil {
			return err
		}
		outcome, isDone := d.earlierOutcome(part)
		if !isDone && undo.VersionOf(voids[part.Employee], part.From, part.To) != part.Version {
			outcome.Err = ErrPartChanged
		} else if !isDone {
			added, err := d.addVoids(part, &requests)
			if err != nil {
				return err
			}
			voids[part.Employee] = append(voids[part.Employee], added...)
			outcome, _ = d.earlierOutcome(part)
			outcome.State = roster.Created
		}
		d.subjects = append(d.subjects, part.Employee)
		d.plan.Outcomes = append(d.plan.Outcomes, outcome)
	}
	return nil
}

// earlierOutcome returns what became of a part, if all of its corrections exist already.
func (d *decision) earlierOutcome(part *undo.Part) (outcome roster.Outcome, isDone bool) {
	states := make([]attendance.Decision, len(part.Corrections))
	for i := range part.Corrections {
		known, exists := d.next.Corrections[part.Corrections[i].ID]
		if !exists || known.Target != part.Corrections[i].Target {
			return outcome, false
		}
		states[i] = known.Decision
	}
	if slices.ContainsFunc(states, func(state attendance.Decision) bool { return state != attendance.Accepted }) {
		outcome.Err = ErrPartRequested
	}
	return outcome, true
}

func (d *decision) addVoids(part *undo.Part, requests *int) (added []correction.Entry, err error) {
	for i := range part.Corrections {
		entry := part.Corrections[i].Entry()
		entry.Author = d.By.Subject
		entry.MadeAt = d.stored.Now
		entry.Decision = attendance.Accepted
		if !d.mayApproveCorrection(part.Employee) {
			entry.Decision = attendance.Requested
			if err := correction.CheckOpenRequests(*requests); err != nil {
				return nil, err
			}
			*requests++
		}
		if _, taken := d.next.Corrections[entry.ID]; taken {
			return nil, refuse(punch.Conflict, "id", "another correction has the id %s", entry.ID)
		}
		if err := correction.Validate(entry.Employee, &entry.Correction); err != nil {
			return nil, err
		}
		d.next.Corrections[entry.ID] = entry
		added = append(added, entry)
	}
	return added, nil
}
