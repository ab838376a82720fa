package overload_test

import (
	"context"
	"strconv"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

// days is the folder's store. It derives nothing: a fold only takes its time, and notes how long its punches have waited.
// The embedded Store is nil, so a method that the folder is not expected to call panics.
type days struct {
	fold.Store
	node *node

	mu       sync.Mutex           // guards the fields below
	received map[string]time.Time // by employee, for the punches that have not been folded
	lags     []time.Duration
	due      int // days that the sweep has yet to find
	swept    int
}

// sweptCompany is the only company that the sweep knows.
const sweptCompany = "swept"

func (d *days) expect(employee string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.received[employee] = time.Now()
}

// fallDue gives the sweep so many days to fold, as midnight or the end of a grace period does.
func (d *days) fallDue(count int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.due += count
}

// progress returns how many punches and how many due days have been folded.
func (d *days) progress() (folded, swept int) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.lags), d.swept
}

// lag returns the p99 of the time from a receipt until its day is stored. A day that is not stored yet counts with its age.
func (d *days) lag() time.Duration {
	d.mu.Lock()
	defer d.mu.Unlock()
	all := append([]time.Duration(nil), d.lags...)
	for _, at := range d.received {
		all = append(all, time.Since(at))
	}
	return p99(all)
}

func (d *days) Fold(
	_ context.Context, home region.Name, work []fold.Work, _ fold.RulesVersions, _ func([]fold.Sheet) []fold.Outcome,
) ([]string, error) {
	employees := 0
	for _, w := range work {
		employees += len(w.Spans)
	}
	for range tripsOfFold {
		d.node.databases[home].run((statementsOfFold*databaseStatement + time.Duration(employees)*databaseFold) / tripsOfFold)
		d.node.cpu.work((statementsOfFold*costOfStatement + time.Duration(employees)*costOfFold) / tripsOfFold)
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	for _, w := range work {
		if w.Company == sweptCompany {
			d.swept += len(w.Spans)
		}
		for _, span := range w.Spans {
			if at, punched := d.received[span.Employee]; punched {
				d.lags = append(d.lags, time.Since(at))
				delete(d.received, span.Employee)
			}
		}
	}
	return nil, nil
}

func (d *days) DueAtHome(
	_ context.Context, _ region.Name, _ time.Time, _ fold.Due, now time.Time, limit int,
) (list []fold.Due, last time.Time, _ error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for ; d.due > 0 && len(list) < limit; d.due-- {
		day := fold.DayKey{Employee: "due" + strconv.Itoa(d.due), Date: attendance.DateOf(now)}
		list = append(list, fold.Due{Company: sweptCompany, DayKey: day})
	}
	return list, last, nil
}

func (*days) CompanyStates(context.Context, region.Name) ([]string, map[string]state.Set, error) {
	return []string{sweptCompany}, nil, nil
}

func (*days) RuleCache() *storedrules.Cache { return storedrules.NewCache() }

func (*days) WithPending(context.Context, region.Name, time.Time) ([]string, error) { return nil, nil }

func (*days) SmallCompanies(context.Context, region.Name, []fold.Work, bool) (map[string][]string, error) {
	return nil, nil
}

func (*days) LookAtAll(context.Context, region.Name, []fold.Work, fold.RulesVersions) ([]fold.Sheet, error) {
	return nil, nil
}

func (*days) SaveSweeps(context.Context, region.Name, map[string]fold.Sweep) error { return nil }

func (*days) Sweeps(context.Context, region.Name, []string) (map[string]fold.Sweep, error) {
	return nil, nil
}

func (*days) Holders(context.Context, region.Name, []fold.Badge) ([]fold.Holding, error) {
	return nil, nil
}

func (*days) Employees(context.Context, region.Name, string, string, int) ([]string, error) {
	return nil, nil
}

func (*days) OnDate(context.Context, region.Name, string, attendance.Date, string, int) ([]string, error) {
	return nil, nil
}

func (*days) Missed(context.Context, region.Name, []string, fold.Recorded, int) ([]fold.Due, error) {
	return nil, nil
}

func (*days) Pending(context.Context, region.Name, []string, int) ([]fold.Pending, error) {
	return nil, nil
}
