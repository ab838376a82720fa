package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
)

// Profile returns a company's profile. By default the profile has the name under which the company was created, and setup
// counts as done if the company has employees or punches.
func (db *DB) Profile(ctx context.Context, home, company string, look board.Look) (p settings.Profile, age time.Duration, err error) {
	age, err = db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		v.queueProfile(&p)
		return nil
	})
	return p, age, err
}

const setupDoneSQL = `SELECT EXISTS (SELECT 1 FROM employees AS e WHERE HERE(e)) OR EXISTS (SELECT 1 FROM punches AS p WHERE HERE(p))`

func defaultProfile() settings.Profile {
	return settings.Profile{PayPeriod: settings.PayPeriod{Rhythm: settings.Monthly}}
}

func (v *companyView) queueProfile(p *settings.Profile) {
	*p = defaultProfile()
	v.queue(setupDoneSQL).QueryRow(func(row pgx.Row) error { return row.Scan(&p.SetupDone) })
	v.queueStoredProfile(p)
}

func (v *companyView) queueStoredProfile(p *settings.Profile) {
	v.orOfCompany(v.queueDocument(change.ProfileDocument, p), func() bool { return p.Name == "" }, `name`, func(name string) { p.Name = name })
}
