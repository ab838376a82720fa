package fold

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Rebuild describes a run that folds a range of a company's dates again.
type Rebuild struct {
	Home     region.Name
	Company  string
	From, To attendance.Date
	// After skips the employees up to and including this one, so that an interrupted rebuild can resume.
	After string
	// Chunk bounds the employees of one transaction.
	Chunk int
	// Pause is called after each transaction with its duration, and may sleep to throttle the rebuild.
	Pause func(context.Context, time.Duration) error
	// Progress is called after each chunk.
	Progress func(Progress)
	Clock    func() time.Time
}

// Progress is how far a rebuild has come.
type Progress struct {
	Employees, Days, Adjustments int
	After                        string // the last employee of the last completed chunk; see Rebuild.After
}

// rebuildDates bounds the dates of one transaction: four weeks of reading for each employee of a chunk.
const rebuildDates = 28

// ErrMoving means that the company is moving, or has another home.
var ErrMoving = errors.New("the company is moving or has another home; try again when its move has ended")

// Run folds every employee with a row in the roster or in days, or with punches in the dates. Each chunk is a transaction
// of its own, so a rebuild may end at any time, and two rebuilds at once do no harm.
func (r Rebuild) Run(ctx context.Context, store Store) (p Progress, err error) {
	seen := make(map[string]struct{})
	p.After = r.After
	for {
		employees, err := store.Folded(ctx, r.Home, r.Company, p.After, r.Chunk)
		if err != nil {
			return p, err
		}
		if err := r.fold(ctx, store, employees, &p, true); err != nil {
			return p, err
		}
		for _, e := range employees {
			seen[e] = struct{}{}
		}
		if len(employees) < r.Chunk {
			break
		}
	}
	if err := r.addSkipped(ctx, store, seen); err != nil {
		return p, err
	}
	err = r.foldUnlisted(ctx, store, seen, &p)
	return p, err
}

// foldUnlisted folds the employees who have punches and are not in seen. Someone whose punches were never folded may be in
// neither the roster nor the days.
func (r Rebuild) foldUnlisted(ctx context.Context, store Store, seen map[string]struct{}, p *Progress) error {
	for day := r.From - 1; day <= r.To+1; day++ {
		for after := ""; ; {
			employees, err := store.Punched(ctx, r.Home, r.Company, day, after, r.Chunk)
			if err != nil {
				return err
			}
			if len(employees) > 0 {
				after = employees[len(employees)-1]
			}
			more := len(employees) == r.Chunk
			holders, err := holdersOf(ctx, store, r.Home, r.Company, employees, day, day)
			if err != nil {
				return err
			}
			employees = append(employees, holders...)
			employees = slices.DeleteFunc(employees, func(e string) bool {
				_, known := seen[e]
				return known
			})
			for _, e := range employees {
				seen[e] = struct{}{}
			}
			if err := r.fold(ctx, store, employees, p, false); err != nil {
				return err
			}
			if !more {
				break
			}
		}
	}
	return nil
}

// addSkipped adds the employees up to After to seen, because the interrupted run has folded them. It compares no ids, because
// the database may sort them differently, and so reads on until it meets an employee of this run.
func (r Rebuild) addSkipped(ctx context.Context, store Store, seen map[string]struct{}) error {
	for after := ""; r.After != ""; {
		employees, err := store.Folded(ctx, r.Home, r.Company, after, r.Chunk)
		for _, e := range employees {
			if _, reached := seen[e]; reached {
				return nil
			}
			seen[e] = struct{}{}
			after = e
		}
		if err != nil || len(employees) < r.Chunk {
			return err
		}
	}
	return nil
}

// fold folds all dates of some employees.
func (r Rebuild) fold(ctx context.Context, store Store, employees []string, p *Progress, inOrder bool) error {
	if len(employees) == 0 {
		return nil
	}
	for work := range r.transactions(employees) {
		began := time.Now()
		o, err := foldOnce(ctx, store, r.Home, work, purpose{exact: true, fillOnly: &Span{From: r.From, To: r.To}}, r.Clock())
		if err != nil {
			return err
		}
		p.Days += len(o.Days)
		p.Adjustments += len(o.Adjustments)
		if r.Pause != nil {
			if err := r.Pause(ctx, time.Since(began)); err != nil {
				return err
			}
		}
	}
	p.Employees += len(employees)
	if inOrder {
		p.After = employees[len(employees)-1]
	}
	if r.Progress != nil {
		r.Progress(*p)
	}
	return nil
}

// transactions divides the dates of some employees. Longer ranges get fewer employees each, and are cut only mostDates before their
// end, because settled hours can only follow overtime to dates that are folded together with their own.
func (r Rebuild) transactions(employees []string) iter.Seq[Work] {
	dates := max(min(r.To-r.From+1, mostDates), 1)
	return func(yield func(Work) bool) {
		for some := range slices.Chunk(employees, max(r.Chunk*rebuildDates/int(dates), 1)) {
			for to := r.From + (r.To-r.From)%dates; to <= r.To; to += dates {
				work := Work{Company: r.Company, Fill: true}
				for _, e := range some {
					work.Spans = append(work.Spans, Span{Employee: e, From: max(to-dates+1, r.From), To: to})
				}
				if !yield(work) {
					return
				}
			}
		}
	}
}

// FoldStale folds the dates of work whose inputs have changed since their last fold, as a sweep does. Closed days get a new
// fold version at once, because an erasure calls it just before their punches are removed.
func FoldStale(ctx context.Context, store Store, home region.Name, work Work) error {
	sheet, err := store.Look(ctx, home, work, func(string) string { return "" })
	if err != nil {
		return err
	}
	rules, err := attendance.NewRules(*sheet.RuleSet)
	if err != nil {
		return fmt.Errorf("company %s: %w", work.Company, err)
	}
	var touches []touch
	now := time.Now()
	sheet.closedToo = true
	for _, s := range stale(&sheet, rules, now) {
		touches = append(touches, touch{company: work.Company, employee: s.Employee, from: s.From, to: s.To})
	}
	slices.SortFunc(touches, compareTouches)
	for _, reach := range workOf(touches, attendance.DateOf(now.UTC())) { // at most one, because there is only one company
		_, err = foldOnce(ctx, store, home, reach, sheet.purpose, now)
	}
	return err
}

// foldOnce folds work in one transaction, apart from the people whom that puts off, and returns what it wrote.
func foldOnce(ctx context.Context, store Store, home region.Name, work Work, why purpose, now time.Time) (o Outcome, err error) {
	var wrong error
	skipped, err := store.Fold(ctx, home, []Work{work}, func(string) string { return "" }, func(sheets []Sheet) []Outcome {
		wrong = nil
		o = Outcome{Company: work.Company}
		if len(sheets) == 0 {
			return nil
		}
		var rules *attendance.Rules
		if rules, wrong = attendance.NewRules(*sheets[0].RuleSet); wrong != nil {
			return nil
		}
		sheets[0].purpose = why
		if o, wrong = derive(&sheets[0], rules, now); wrong != nil {
			return nil
		}
		return []Outcome{o}
	})
	switch {
	case err != nil:
		return o, err
	case wrong != nil:
		return o, fmt.Errorf("company %s: %w", work.Company, wrong)
	case len(skipped) > 0:
		return o, ErrMoving
	}
	err = foldWider(ctx, store, home, &o, work.Fill, why, now)
	return o, err
}

// Explain explains one date of the employee in a sheet's first row. The day is folded afresh, so it is what would be
// stored now.
func Explain(s *Sheet, date attendance.Date, now time.Time) (attendance.Explanation, error) {
	if len(s.Rows) == 0 || s.RuleSet == nil {
		return attendance.Explanation{}, punch.Errorf(punch.NotFound, "the sheet of company %s has no employee or no rules", s.Company)
	}
	rules, err := attendance.NewRules(*s.RuleSet)
	if err != nil {
		return attendance.Explanation{}, err
	}
	return attendance.Explain(s.Rows[0].Timeline, rules, now, date), nil
}
