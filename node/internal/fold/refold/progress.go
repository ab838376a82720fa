package refold

import (
	"github.com/punchclock/punchclock/node/internal/fold/checked"
)

// Progress adds up what is left of the refold in several companies.
type Progress struct {
	// Companies have dates left, or have not begun. NotBegun counts the latter, whose dates are not known yet.
	Companies, NotBegun int
	// Open dates can be folded now, and Waiting dates lie in closed periods. A date counts once for each company.
	Open, Waiting int
}

// Add counts one company.
func (sum *Progress) Add(p *Position) {
	if p.Finished() {
		return
	}
	sum.Companies++
	if !p.Current() {
		sum.NotBegun++
		return
	}
	sum.Open += count(p.Left)
	sum.Waiting += count(p.Waiting)
}

func count(list []checked.Dates) (dates int) {
	for _, r := range list {
		dates += int(r.To-r.From) + 1
	}
	return dates
}
