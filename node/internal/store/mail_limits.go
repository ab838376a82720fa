package store

import (
	"context"
	"encoding/json/v2"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/region"
)

// MailSuspended implements notify.Store.
func (db *DB) MailSuspended(ctx context.Context, company string, now time.Time) (bool, error) {
	c, err := db.Company(ctx, company)
	return !c.states(now).May(state.Mail), err
}

// ReserveMail implements notify.Store. A slot is stored as a finished notice of its recipient, so that moves and erasure
// cover it.
func (db *DB) ReserveMail(ctx context.Context, company string, now time.Time, choose func([]notify.Slot) []notify.Slot) error {
	return db.withMailSlots(ctx, company, func(ctx context.Context, v *companyView) error {
		v.queue(`DELETE FROM notices AS n WHERE HERE(n) AND n.notice LIKE 'slot/%' AND n.made_at < $4`, now.Add(-notify.SlotAge))
		taken, err := v.collect(ctx, scanSlot,
			`SELECT n.notice, n.made_at, n.document FROM notices AS n WHERE HERE(n) AND n.notice LIKE 'slot/%'`)
		if err != nil {
			return err
		}
		employees, keys, documents := slotColumns(choose(taken))
		v.queue(insertNoticesSQL+`DO NOTHING`, employees, keys, documents, now, nil)
		return nil
	})
}

// ReleaseMail implements notify.Store.
func (db *DB) ReleaseMail(ctx context.Context, company string, slots []notify.Slot) error {
	_, keys, _ := slotColumns(slots)
	return db.withMailSlots(ctx, company, func(_ context.Context, v *companyView) error {
		v.queue(`DELETE FROM notices AS n WHERE HERE(n) AND n.notice IN (SELECT u.notice FROM unnest($4::text[]) AS u (notice))`, keys)
		return nil
	})
}

// withMailSlots runs the changes of a company's slots one after the other. CockroachDB's serializable transactions ensure
// that without the company's lock, for which a sign-in code must not wait there.
func (db *DB) withMailSlots(ctx context.Context, company string, do func(context.Context, *companyView) error) error {
	if db.Engine != CockroachDB {
		return db.withCompanyLock(ctx, backgroundLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error { return do(ctx, v) })
	}
	return db.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		home, err := db.auditHome(ctx, tx, company)
		if err != nil {
			return err
		}
		return do(ctx, homeView(tx, region.Name(home), company))
	})
}

func scanSlot(row pgx.CollectableRow) (s notify.Slot, err error) {
	var key, document string
	if err = row.Scan(&key, &s.At, &document); err == nil {
		err = json.Unmarshal([]byte(document), &s)
	}
	s.ID = strings.TrimPrefix(key, "slot/")
	return s, err
}

func slotColumns(slots []notify.Slot) (employees, keys, documents []string) {
	for _, s := range slots {
		document, _ := json.Marshal(s) // cannot fail: a slot holds only digests and a kind
		employees = append(employees, s.Employee)
		keys = append(keys, "slot/"+s.ID)
		documents = append(documents, string(document))
	}
	return employees, keys, documents
}
