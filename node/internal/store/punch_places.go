package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const placeOfPunchSQL = `SELECT p.punched_at, coalesce(p.sender_subject, ''), coalesce(p.place,
		(SELECT l.place FROM punch_places AS l WHERE HERE(l) AND l.employee_id = $4 AND l.day = $5 AND l.punch_id = $6), '')
	FROM punches AS p WHERE HERE(p) AND p.day = $5 AND p.employee_id = $4 AND p.punch_id = $6`

// Placed is the result of AddPlace: the place that the punch has afterwards. Home and PunchedAt are set only if New is
// true, which means that this call has stored the place.
type Placed struct {
	Place     punch.Place
	New       bool
	Home      region.Name
	PunchedAt time.Time
}

// AddPlace stores where a punch was made, and queues its dates to be folded again. subject must be the sender of the punch.
// A punch that already has a place keeps it. It takes the company's lock, so that of two places for one punch the first
// stays, and so that no row is added while the company moves.
func (db *DB) AddPlace(ctx context.Context, key punch.Key, subject string, place punch.Place) (r Placed, err error) {
	type stored struct {
		At             time.Time
		Subject, Place string
	}
	err = db.withCompanyLock(ctx, controlLane, key.Company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		found, err := v.collect(ctx, pgx.RowToStructByPos[stored], placeOfPunchSQL, key.Employee, key.ID.Day(), [16]byte(key.ID))
		if err != nil {
			return err
		}
		if len(found) == 0 {
			return punch.Errorf(punch.NotFound, "employee %s has no punch %s; send the place only after the punch has its receipt", key.Employee, key.ID)
		}
		if err := access.CheckSender(key.ID, found[0].Subject, subject); err != nil {
			return err
		}
		if found[0].Place != "" {
			r = Placed{Place: punch.ParsePlace(found[0].Place)}
			return nil
		}
		r = Placed{Place: place, New: true, Home: region.Name(v.home), PunchedAt: found[0].At}
		v.tx.Queue(`INSERT INTO punch_places (crdb_region, company_id, employee_id, day, punch_id, place, made_at)
			VALUES ($1::text::crdb_internal_region, $2, $3, $4, $5, $6, statement_timestamp())`,
			v.home, v.company, key.Employee, key.ID.Day(), [16]byte(key.ID), place.String())
		// The time zone moves the work date by up to a day either way, and a night shift moves it back by one more.
		date := dateOf(r.PunchedAt.UTC())
		return addPending(ctx, v.tx, r.Home, v.company, key.Employee, max(date-2, attendance.MinDate), min(date+1, attendance.MaxDate))
	})
	return r, err
}
