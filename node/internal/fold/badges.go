package fold

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/region"
)

// Badge is an id that punches can carry in place of an employee's own id, such as a card number.
type Badge struct{ Company, ID string }

// Holding says that an employee holds a badge for From <= t < To. A zero To is an open end.
type Holding struct {
	Badge
	Employee  string
	From, To  time.Time
	ChangedAt time.Time // when the holding was entered into the roster
}

// HolderAt returns the holding of a badge that applies at t. If two holdings overlap, because the roster has not yet
// ended the earlier one, the later one applies. A punch therefore never counts for two people.
func HolderAt(list []Holding, t time.Time) (h Holding, found bool) {
	for i := range list {
		if one := &list[i]; !t.Before(one.From) && (one.To.IsZero() || t.Before(one.To)) && (!found || one.From.After(h.From)) {
			h = *one
			found = true
		}
	}
	return h, found
}

// Reaches reports whether the holding overlaps the UTC dates from from to to.
func (h *Holding) Reaches(from, to attendance.Date) bool {
	return attendance.DateOf(h.From.UTC()) <= to && (h.To.IsZero() || attendance.DateOf(h.To.UTC()) >= from)
}

// slack is how many days a work date can lie from the UTC date of a punch that counts for it.
const slack = 2

// holdersOf returns the employees who held one of the ids as a badge around the given dates, except for those who are
// among the ids themselves.
func holdersOf(
	ctx context.Context, store Store, home region.Name, company string, ids []string, from, to attendance.Date,
) (employees []string, err error) {
	badges := make([]Badge, len(ids))
	for i, id := range ids {
		badges[i] = Badge{company, id}
	}
	list, err := store.Holders(ctx, home, badges)
	for i := range list {
		if h := &list[i]; h.Reaches(from-slack, to+slack) && !slices.Contains(ids, h.Employee) {
			employees = append(employees, h.Employee)
		}
	}
	slices.Sort(employees)
	return slices.Compact(employees), err
}

// withHolders adds a touch for each holder of a badge that appears as the employee of a touch, and returns the sorted
// list. The holders are read before the fold's transaction. That is safe, because a roster change that commits later
// queues its own dates for folding.
func (w *worker) withHolders(ctx context.Context, touches []touch) ([]touch, error) {
	badges := make([]Badge, len(touches))
	for i := range touches {
		badges[i] = Badge{touches[i].company, touches[i].employee}
	}
	list, err := w.f.deps.Store.Holders(ctx, w.home, slices.Compact(badges))
	if err != nil || len(list) == 0 {
		return touches, err
	}
	all := slices.Clone(touches)
	for i := range touches {
		t := &touches[i]
		for j := range list {
			h := &list[j]
			if h.Company == t.company && h.ID == t.employee && h.Employee != t.employee && h.Reaches(t.from-slack, t.to+slack) {
				// The copy has no time and no trace link, because the original touch already reports the punch's lag and
				// span.
				all = append(all, touch{company: t.company, employee: h.Employee, from: t.from, to: t.to, sweep: t.sweep, exact: t.exact})
			}
		}
	}
	slices.SortFunc(all, compareTouches)
	return all, nil
}

// compareTouches orders touches by company, employee and first date, which is the order that workOf needs.
func compareTouches(a, b touch) int {
	return cmp.Or(cmp.Compare(a.company, b.company), cmp.Compare(a.employee, b.employee), cmp.Compare(a.from, b.from))
}
