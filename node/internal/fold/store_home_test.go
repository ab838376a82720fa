package fold

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/region"
)

// mostSmallRows is far below the limit of node/internal/store, so that tests reach the paged listing of large companies.
const mostSmallRows = 100

func (m *modelStore) RuleCache() *storedrules.Cache { return storedrules.NewCache() } // each node asks once

func (m *modelStore) DueAtHome(_ context.Context, _ region.Name, at time.Time, after Due, until time.Time, limit int) (list []Due, last time.Time, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	type dueDay struct {
		at time.Time
		Due
	}
	order := func(a, b dueDay) int {
		return cmp.Or(a.at.Compare(b.at), cmp.Compare(a.Company, b.Company), cmp.Compare(a.Employee, b.Employee), cmp.Compare(a.Date, b.Date))
	}
	var all []dueDay
	for name, c := range m.companies {
		for key, stored := range c.days {
			day := dueDay{stored.FoldAgain, Due{name, key}}
			if !day.at.IsZero() && !day.at.After(until) && order(day, dueDay{at, after}) > 0 {
				all = append(all, day)
			}
		}
	}
	slices.SortFunc(all, order)
	if len(all) >= limit {
		all = all[:limit]
		last = all[limit-1].at
	}
	for _, day := range all {
		list = append(list, day.Due)
	}
	return list, last, nil
}

// WithPending reports each state of a company's rows only once, except to a full search, as if the row were old by the
// next poll. The sweeper must therefore remember the companies whose work is unfinished.
func (m *modelStore) WithPending(_ context.Context, _ region.Name, since time.Time) (found []string, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, c := range m.companies {
		if slices.ContainsFunc(c.pending, func(row Pending) bool { return since.IsZero() || !slices.Contains(c.reported, row) }) {
			found = append(found, name)
		}
		c.reported = slices.Clone(c.pending)
	}
	return found, nil
}

func (m *modelStore) Done(_ context.Context, _ region.Name, rows []Pending) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, row := range rows {
		c := m.companies[row.Company]
		c.pending = slices.DeleteFunc(c.pending, func(have Pending) bool { return have == row })
	}
	return nil
}

func (m *modelStore) SmallCompanies(_ context.Context, _ region.Name, work []Work, roster bool) (map[string][]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	small := make(map[string][]string)
	for _, w := range work {
		c := m.companies[w.Company]
		inSpan := func(date attendance.Date) bool { return w.Spans[0].From <= date && date <= w.Spans[0].To }
		var rows []string
		for id, e := range c.employees {
			if roster && e.known {
				rows = append(rows, id)
			}
			for _, p := range e.punches {
				if inSpan(attendance.DateOf(p.At.UTC())) {
					rows = append(rows, id)
				}
			}
		}
		for key := range c.days {
			if inSpan(key.Date) {
				rows = append(rows, key.Employee)
			}
		}
		if len(rows) < mostSmallRows {
			slices.Sort(rows)
			small[w.Company] = slices.Compact(rows)
		}
	}
	return small, nil
}

func (m *modelStore) LookAtAll(ctx context.Context, home region.Name, work []Work, known RulesVersions) (sheets []Sheet, _ error) {
	for _, w := range work {
		sheet, err := m.Look(ctx, home, w, known)
		if err != nil {
			return nil, err
		}
		sheets = append(sheets, sheet)
	}
	return sheets, nil
}

func (m *modelStore) SaveSweeps(_ context.Context, _ region.Name, sweeps map[string]Sweep) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for company, sweep := range sweeps {
		m.companies[company].swept = sweep
	}
	return nil
}

// Sweeps returns no handover unless the test has set keepsHandovers, because most tests change rows behind the sweep's back.
func (m *modelStore) Sweeps(_ context.Context, _ region.Name, companies []string) (map[string]Sweep, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	sweeps := make(map[string]Sweep)
	for _, company := range companies {
		c := m.companies[company]
		sweep := c.swept
		sweep.NextSeq = int64(len(c.changes) + 1)
		if !m.keepsHandovers {
			sweep.Handover = Handover{}
		}
		sweeps[company] = sweep
	}
	return sweeps, nil
}
