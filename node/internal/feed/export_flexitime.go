package feed

import (
	"context"
	"slices"

	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// balances returns the flexitime balances of a page's employees at the end of the export's last date.
func (e *Export) balances(ctx context.Context, page []DayRow) (map[string]*ledger.FlexitimeBalance, error) {
	found := make(map[string]*ledger.FlexitimeBalance)
	if len(page) == 0 {
		return found, nil
	}
	ids := make([]string, len(page))
	for i := range page {
		ids[i] = page[i].Employee
	}
	q := ledger.FlexitimeQuery{Company: e.Company, Date: e.To, Only: slices.Compact(ids), Limit: len(page), Primary: e.Primary}
	err := e.atHome(ctx, e.Company, func(home string) error {
		list, err := e.store.FlexitimeBalances(ctx, home, q)
		for i := range list {
			found[list[i].Employee] = &list[i]
		}
		return err
	})
	return found, err
}
