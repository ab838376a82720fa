package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/region"
)

const (
	holdingColumns = `b.company_id, b.badge, b.employee_id, b.valid_from, b.valid_to, b.changed_at`
	// badgesOfSQL reads who holds the ids of the spans, if they are badges.
	badgesOfSQL = `SELECT ` + holdingColumns + `
` + spansSQL + `
JOIN badges AS b
    ON b.crdb_region = $1::text::crdb_internal_region AND b.company_id = u.company_id AND b.badge = u.employee_id`
	// heldBadgesSQL reads the employees' badges with all their holders, because a later holder ends the time of an
	// earlier one. Without DISTINCT, a badge's entries would be read again for each time that the employee has held it.
	heldBadgesSQL = `SELECT h.employee_id, ` + holdingColumns + `
FROM (SELECT DISTINCT h.company_id, h.employee_id, h.badge
` + spansSQL + `
JOIN badges@badges_holders AS h
    ON h.crdb_region = $1::text::crdb_internal_region AND h.company_id = u.company_id AND h.employee_id = u.employee_id
) AS h
JOIN badges AS b
    ON b.crdb_region = $1::text::crdb_internal_region AND b.company_id = h.company_id AND b.badge = h.badge`
)

// scannedHolding reads the columns of a holding.
type scannedHolding struct {
	fold.Holding
	to *time.Time
}

func (s *scannedHolding) targets() []any {
	return []any{&s.Company, &s.ID, &s.Employee, &s.From, &s.to, &s.ChangedAt}
}

func (s *scannedHolding) holding() fold.Holding {
	h := s.Holding
	h.To = valueOf(s.to)
	return h
}

// queueBadges reads the badges that say which punches count for the employees.
func (l *sheetLoader) queueBadges(b *pgx.Batch, company, employee []string) {
	var s scannedHolding
	l.queue(b, badgesOfSQL, []any{company, employee}, s.targets(), func() error {
		l.addHolding(s.holding())
		return nil
	})
	var of string
	l.queue(b, heldBadgesSQL, []any{company, employee}, append([]any{&of}, s.targets()...), func() error {
		h := s.holding()
		l.addHolding(h)
		if h.Employee == of {
			k := employeeKey{h.Company, of}
			l.held[k] = append(l.held[k], h)
		}
		return nil
	})
}

type holdingKey struct {
	fold.Badge
	from int64 // in microseconds
}

// addHolding adds a holding unless it is known already. A holding is read twice if several of the employees have held
// its badge, or if the badge's own id is among the spans.
func (l *sheetLoader) addHolding(h fold.Holding) {
	key := holdingKey{h.Badge, h.From.UnixMicro()}
	if l.knownHoldings[key] {
		return
	}
	l.knownHoldings[key] = true
	l.holdings[h.Badge] = append(l.holdings[h.Badge], h)
}

// idsOn returns the ids under which an employee may have punches that are stored on the days from first to last: the
// employee's own id, and the badges held at that time.
func (l *sheetLoader) idsOn(k employeeKey, first, last attendance.Date) []string {
	ids := []string{k.employee}
	for i := range l.held[k] {
		// A punch's time lies within a day of the date in its id.
		if h := &l.held[k][i]; h.Reaches(first-1, last+1) && !slices.Contains(ids, h.ID) {
			ids = append(ids, h.ID)
		}
	}
	return ids
}

// owner returns the employee for whom a punch under the id k counts, and the time since which the roster has said so. If
// nobody held the id as a badge at that time, the owner is the id itself.
func (l *sheetLoader) owner(k employeeKey, at time.Time) (employeeKey, time.Time) {
	if h, found := fold.HolderAt(l.holdings[fold.Badge{Company: k.company, ID: k.employee}], at); found {
		return employeeKey{k.company, h.Employee}, h.ChangedAt
	}
	return k, time.Time{}
}

// Holders implements fold.Store.
func (db *DB) Holders(ctx context.Context, home region.Name, badges []fold.Badge) (list []fold.Holding, err error) {
	company := make([]string, len(badges))
	id := make([]string, len(badges))
	for i, b := range badges {
		company[i] = b.Company
		id[i] = b.ID
	}
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		list = nil
		var s scannedHolding
		return eachRow(ctx, pool, db.byKey(badgesOfSQL), []any{string(home), company, id}, s.targets(), func() error {
			list = append(list, s.holding())
			return nil
		})
	})
	return list, err
}
