package effect

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/go-json-experiment/json"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// compareBalances compares what remains of each person's leave, in the leave years of the first and the last date that the
// draft changes.
func (c *comparison) compareBalances(ctx context.Context) error {
	for _, employee := range slices.Sorted(maps.Keys(c.draft.people)) {
		changed := c.draft.people[employee].leaveDates
		if changed == (dates{}) {
			continue
		}
		years, err := c.compareYear(ctx, employee, changed.from)
		if err == nil && years.YearOf(changed.to) != years.YearOf(changed.from) {
			_, err = c.compareYear(ctx, employee, changed.to)
		}
		if err != nil {
			return err
		}
		c.checked[employee] = true
	}
	return nil
}

// compareYear compares a person's balances in the leave year of a date. It returns when the company's leave years begin.
func (c *comparison) compareYear(ctx context.Context, employee string, date attendance.Date) (leave.YearStart, error) {
	span := board.Span{Scope: board.Scope{Company: c.Company, Employee: employee}, To: date}
	stored, err := c.store.LeaveLedger(ctx, string(c.Home), span, c.Today)
	if err != nil {
		return 0, err
	}
	edited, err := c.draft.people[employee].editAccount(stored)
	if err != nil {
		return 0, err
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
	return stored.Company.YearStarts, nil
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
