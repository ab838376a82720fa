package store

import (
	"context"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// SetZone corrects the time zone of a company and returns the changed company. Stored punches keep their zone and offset.
// change.CompanyZone says what becomes of the days. Nothing changes if the company already has this zone.
//
// SetZone raises the epoch, both in the company's row and in the fence. A node whose directory still has the old zone
// therefore cannot store a punch: the fence answers NotHome, and the node reads the company again. SetZone refuses a
// company that is moving with Conflict, because the move depends on the epoch.
func (db *DB) SetZone(ctx context.Context, by access.Actor, company, name string, rebuild bool) (c Company, err error) {
	request := &change.Request{Company: company, Rebuild: rebuild, By: by}
	if _, err := request.Needs(change.CompanyZone(name)); err != nil {
		return c, err
	}
	// This change does not go through Apply, but takes the same lock as a move. It must update the fence, which Apply
	// holds in shared mode, and taking the fence before the company's row could deadlock with a move.
	err = db.transaction(ctx, controlLane, func(ctx context.Context, tx pgx.Tx) error {
		m, err := lockCompany(ctx, tx, company)
		if err != nil {
			return err
		}
		if c, err = oneCompany(ctx, tx, company); err != nil {
			return err
		}
		if m.Carrying() {
			return punch.Errorf(punch.Conflict, "company %s is still moving from %s to %s; finish the move, then set the zone", company,
				m.From, m.Home)
		}
		if err := c.states(time.Now()).Check(state.Edit); err != nil {
			return err
		}
		v := homeView(tx, m.Home, company)
		facts, err := loadZoneFacts(ctx, v, c.TimeZone)
		if err != nil {
			return err
		}
		plan, err := change.Decide(request, facts, change.CompanyZone(name))
		if err != nil || c.TimeZone == name {
			return err
		}
		if err := db.writePlan(ctx, v, request.By, plan); err != nil {
			return err
		}
		if err := db.raiseFence(ctx, tx, m); err != nil {
			return err
		}
		if err := execOne(ctx, tx, `UPDATE companies SET time_zone = $2, epoch = epoch + 1, version = version + 1 WHERE company_id = $1`,
			company, name); err != nil {
			return err
		}
		c, err = oneCompany(ctx, tx, company)
		return err
	})
	if err != nil {
		return c, fmt.Errorf("set the time zone of company %s: %w", company, err)
	}
	return c, nil
}

func loadZoneFacts(ctx context.Context, v *companyView, zone string) (*change.Facts, error) {
	facts := change.NewFacts()
	facts.Now = time.Now().UTC()
	facts.Company.Zone = zone
	v.readSettings(v.queue(settingsSQL), func(stored *storedSettings) {
		for _, version := range stored.versions {
			facts.Settings[version.EffectiveFrom] = version
		}
	})
	err := v.tx.QueryRow(ctx, `SELECT EXISTS (SELECT 1 FROM punches
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND day < $3)`,
		v.home, v.company, dateOf(facts.Now).String()).Scan(&facts.Company.Worked)
	return facts, err
}

// raiseFence raises the epoch in the fence of a company that is not moving. The caller has locked the company and raises
// the epoch in its row too.
func (db *DB) raiseFence(ctx context.Context, tx pgx.Tx, m region.Move) error {
	if err := db.lockFence(ctx, tx, m); err != nil {
		return err
	}
	return execOne(ctx, tx, `UPDATE homes SET epoch = epoch + 1
		WHERE crdb_region = $1::text::crdb_internal_region AND company_id = $2 AND epoch = $3 AND moving_from IS NULL`,
		string(m.Home), m.Company, m.Epoch)
}

func oneCompany(ctx context.Context, q querier, id string) (Company, error) {
	list, err := companies(ctx, q, `WHERE company_id = $1`, id)
	if err == nil && len(list) == 0 {
		err = punch.Errorf(punch.UnknownCompany, "there is no company %s", id)
	}
	if err != nil {
		return Company{}, err
	}
	return list[0], nil
}
