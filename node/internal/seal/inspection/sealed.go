package inspection

import (
	"cmp"
	"errors"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
)

// Corrected lists the people whose view has a correction.
func Corrected(views []EmployeeView) (ids []string) {
	for _, v := range views {
		if slices.ContainsFunc(v.Days, func(d Day) bool { return len(d.Corrections) > 0 }) {
			ids = append(ids, v.Employee)
		}
	}
	return ids
}

// CompareWithSeal marks the corrections that a stored statement of a period does not bear out. Pass the oldest statement
// first, because an amendment seals whatever the rows say by then.
func CompareWithSeal(views []EmployeeView, p *seal.Period, r *seal.Row, names map[string]string) {
	who := slices.IndexFunc(views, func(v EmployeeView) bool { return v.Employee == r.Employee })
	item, err := r.Checked()
	if who < 0 || errors.Is(err, seal.ErrOversized) {
		return
	}
	var e *seal.LogEntry
	if err == nil {
		e, err = item.Outline()
	}
	damaged := err != nil || e.Statement == nil
	sealed := make(map[attendance.ID]*seal.Correction)
	for i := 0; !damaged && i < len(e.Statement.Corrections); i++ {
		sealed[e.Statement.Corrections[i].ID] = &e.Statement.Corrections[i]
	}
	for _, d := range views[who].Days {
		for i := range d.Corrections {
			switch c := &d.Corrections[i]; {
			case c.DiffersFromSeal:
			case damaged && p.From <= d.Date && d.Date <= p.To:
				c.differs("", "")
			case sealed[c.stored.ID] != nil:
				if was, same := e.BearsOut(sealed[c.stored.ID], &c.stored); !same {
					c.differs(cmp.Or(names[was.Author], was.Author), cmp.Or(names[was.DecidedBy], was.DecidedBy))
				}
			case !damaged && e.ShouldHave(&c.stored):
				c.differs("", "")
			}
		}
	}
}

func (c *Correction) differs(author, decidedBy string) {
	c.DiffersFromSeal = true
	c.Author = author
	c.DecidedBy = decidedBy
}
