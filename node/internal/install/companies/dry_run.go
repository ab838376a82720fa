package companies

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

// dryStore is the Store of a dry run. It writes nothing, and predicts the outcome of each write from the companies that
// ListCompanies has returned. That is enough, because an import lists all existing companies before it writes.
type dryStore struct {
	store  Store
	listed map[string]store.Company
}

func (s dryStore) ListCompanies(ctx context.Context, after string, limit int) ([]store.Company, error) {
	page, err := s.store.ListCompanies(ctx, after, limit)
	for _, c := range page {
		s.listed[c.ID] = c
	}
	return page, err
}

func (s dryStore) CreateCompanies(_ context.Context, _ access.Actor, list []store.Company) ([]error, error) {
	outcomes := make([]error, len(list))
	for i, c := range list {
		if is, ok := s.listed[c.ID]; ok && (is.Name != c.Name || is.HomeRegion != c.HomeRegion || is.TimeZone != c.TimeZone) {
			outcomes[i] = punch.Errorf(punch.Conflict, "company %s exists with other values: name %q, home_region %s, time_zone %s",
				c.ID, is.Name, is.HomeRegion, is.TimeZone)
		}
	}
	return outcomes, nil
}
