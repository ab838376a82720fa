// Package schematest gives a test's database its schema.
package schematest

import (
	"context"
	"log/slog"

	"github.com/punchclock/punchclock/node/internal/store"
)

// Migrate runs a store.Migration with its default choices.
func Migrate(ctx context.Context, url string, regions []string, log *slog.Logger) (store.Migrations, error) {
	return store.Migration{URL: url, Regions: regions, Log: log}.Run(ctx)
}
