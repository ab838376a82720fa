package change

import (
	"cmp"
	"slices"

	"github.com/punchclock/punchclock/node/internal/access/rights"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
)

// Rezone moves or confirms the punches of a step that were imported with an outdated time zone table. It finds them again under the
// company's lock, so a punch that anybody has decided meanwhile is left alone, and a repeated change writes nothing.
type Rezone struct {
	rezone.Step
	Sources []string // all sources if it is empty
	Confirm bool
	Reason  string // if it is empty, the reason names the outdated table
}

// Rezoned is the result of a Rezone.
type Rezoned struct {
	Decided []rezone.Misplaced
	// Own counts the actor's own punches, which need another manager. A confirmation needs one too, because the wrong time may
	// pay more than the right one.
	Own int
}

// Covers reports whether a punch is from one of the change's sources.
func (r Rezone) Covers(m *rezone.Misplaced) bool {
	return len(r.Sources) == 0 || slices.Contains(r.Sources, m.Source)
}

func (r Rezone) needs() (Needs, error) {
	return Needs{People: r.Employees, Sheet: r.Spans()}, nil
}

func (r Rezone) decide(d *decision) error {
	found, err := r.Find(&d.stored.Sheet, d.stored.Now)
	if err != nil {
		return err
	}
	for i := range found {
		m := &found[i]
		if !r.Covers(m) || !d.By.Reaches(rights.DecideRequest, m.Employee, d.member(m.Employee)) {
			continue
		}
		if !d.mayApproveCorrection(m.Employee) {
			d.plan.Rezoned.Own++
			continue
		}

		c := m.Move(d.stored.Now)
		if r.Confirm {
			c = m.Confirmation(d.stored.Now)
		}
		c.Reason = cmp.Or(r.Reason, c.Reason)
		c.Author = d.By.Subject
		d.next.Corrections[c.ID] = correction.Entry{Employee: m.Employee, Correction: c}
		d.plan.Rezoned.Decided = append(d.plan.Rezoned.Decided, *m)
	}
	return nil
}
