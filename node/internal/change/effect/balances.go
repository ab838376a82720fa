package effect

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// compareBalances compares what remains of each person's leave, in the leave years of the first and the last date that the
// draft changes.
func (c *comparison) compareBalances(ctx context.Context) error {
	var employees []string
	for _, employee := range slices.Sorted(maps.Keys(c.draft.people)) {
		if len(c.draft.people[employee].leaveDates) > 0 {
			employees = append(employees, employee)
		}
	}
	if len(employees) == 0 {
		return nil
	}
	policy, err := c.store.LeavePolicy(ctx, string(c.Home), c.Company)
	if err != nil {
		return err
	}
	byYear := make(map[int][]string)
	for _, employee := range employees {
		changed := c.draft.people[employee].leaveDates.extent()
		for _, year := range slices.Compact([]int{policy.YearStarts.YearOf(changed.from), policy.YearStarts.YearOf(changed.to)}) {
			byYear[year] = append(byYear[year], employee)
		}
	}
	for _, year := range slices.Sorted(maps.Keys(byYear)) {
		for group := range slices.Chunk(byYear[year], peoplePerRead) {
			date := max(policy.YearStarts.First(year), attendance.MinDate)
			if err := c.compareYear(ctx, leave.LedgerQuery{Company: c.Company, Employees: group, Date: date, Today: c.Today}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *comparison) compareYear(ctx context.Context, q leave.LedgerQuery) error {
	accounts, err := c.store.LeaveLedgers(ctx, string(c.Home), q)
	if err != nil {
		return err
	}
	for i, employee := range q.Employees {
		if err := c.compareAccount(employee, accounts[i]); err != nil {
			return err
		}
		c.checked[employee] = true
	}
	return nil
}

func (c *comparison) compareAccount(employee string, stored *leave.Account) error {
	edited, err := c.draft.people[employee].editAccount(stored)
	if err != nil {
		return err
	}
	remaining := make(map[string]*float64)
	for _, b := range stored.Balances() {
		if b.Statement != nil {
			remaining[b.Kind] = &b.Statement.Remaining
		}
	}
	for _, b := range edited.Balances() {
		before := remaining[b.Kind]
		if b.Statement == nil || (before != nil && *before == b.Statement.Remaining) {
			continue
		}
		person := changeOf(c.open, employee)
		person.Balances = append(person.Balances, Balance{Kind: b.Kind, Year: stored.Year, Unit: b.Statement.Unit, Before: before, After: b.Statement.Remaining})
	}
	return nil
}

func (e *edits) editAccount(stored *leave.Account) (*leave.Account, error) {
	account := stored.WithTimeline(e.edit)
	account.Entries = slices.Clone(stored.Entries)
	for _, c := range e.entries {
		account.Entries = slices.DeleteFunc(account.Entries, func(entry ledger.Entry) bool { return entry.ID == c.Key.ID })
		if c.New != nil {
			account.Entries = append(account.Entries, *c.New)
		}
	}
	if e.allowances == nil {
		return account, nil
	}
	account.Personal = leave.Policy{}
	if err := json.Unmarshal(e.allowances, &account.Personal); err != nil {
		return nil, fmt.Errorf("read the imported allowances: %w", err)
	}
	return account, nil
}
