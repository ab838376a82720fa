package store

import (
	"context"

	"github.com/punchclock/punchclock/node/internal/change"
)

// TakenIDs returns those of some ids that are or were a badge, and those that belonged to a person who was erased, both sorted.
// An import must not take such an id for a similar one.
func (db *DB) TakenIDs(ctx context.Context, company string, among []string) (badges, erased []string, err error) {
	if len(among) == 0 {
		return nil, nil, nil
	}
	var l factLoader
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		l = factLoader{db: db, v: v, Facts: change.NewFacts()}
		l.allowSorting("off")
		l.queueClaims(among, nil)
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	for claim := range l.Claims {
		switch claim.Kind {
		case change.BadgeClaim:
			badges = append(badges, claim.Value)
		case change.ErasedClaim:
			erased = append(erased, claim.Value)
		}
	}
	return distinct(badges), distinct(erased), nil
}
