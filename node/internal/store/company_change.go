package store

import (
	"context"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/region"
)

// withCompanyLock runs do in a transaction at the home of a company. The transaction holds the company's row of timesheets,
// so its other changes and its folds wait. While the company moves, the error is Unavailable.
//
// It looks the home up, unless the lane names one. It then returns NotHome if that home is out of date.
func (db *DB) withCompanyLock(ctx context.Context, l lane, company string, do func(context.Context, *companyView, sheetLock) error) error {
	if l.home == "" {
		return db.withHome(ctx, company, func(home region.Name) error { return db.withCompanyLock(ctx, l.at(string(home)), company, do) })
	}
	if l.kind == forControl {
		ctx = fairshare.For(ctx, company)
	}
	home := region.Name(l.home)
	return db.transaction(ctx, l, func(ctx context.Context, tx pgx.Tx) error {
		lock, err := db.lockSheet(ctx, tx, home, company)
		if err != nil {
			return err
		}
		v := homeView(tx, home, company)
		v.deployed = db.Deployed()
		return do(ctx, v, lock)
	})
}
