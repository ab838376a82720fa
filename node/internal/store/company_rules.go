package store

import (
	"context"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

// RuleSet returns all settings, schedules and holidays of a company. While the company moves it is Unavailable.
func (db *DB) RuleSet(ctx context.Context, company string) (set *attendance.RuleSet, err error) {
	err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
		set = v.queueRules()
		return v.refuseIfMoving(time.Minute)
	})
	return set, err
}

// WorkSheet is like Sheet, but reads several employees.
func (db *DB) WorkSheet(ctx context.Context, home region.Name, work fold.Work) (fold.Sheet, error) {
	return db.readSheet(ctx, home, work, loadAll(func(string) string { return "" }), true)
}

// Settings implements rosterfile.Store. A company without settings has the default ones in its time zone.
func (db *DB) Settings(ctx context.Context, company string) (list []attendance.Settings, err error) {
	list, err = memoized(ctx, settingsKey(company), func() (list []attendance.Settings, err error) {
		err = db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
			v.queueSettings(&list)
			return nil
		})
		return list, err
	})
	return slices.Clone(list), err
}
