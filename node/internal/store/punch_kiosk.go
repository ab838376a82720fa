package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/punch"
)

// kioskFactsSQL reads the zones and postings of the employees from $4 to $5. It also returns the company's document $6,
// in a row with an empty employee.
var kioskFactsSQL = `SELECT e.employee_id, coalesce(e.zone, ''), coalesce(e.postings, '') FROM employees AS e
		WHERE HERE(e) AND e.employee_id BETWEEN $4 AND $5 AND (e.zone <> '' OR e.postings <> '')
	UNION ALL SELECT '', '', ` + ruleText("t") + ` FROM company_documents AS t WHERE HERE(t) AND t.name = $6`

// KioskFacts has people's own time zones and their postings by employee id, and the names of devices by source.
type KioskFacts struct {
	Zones, Devices map[string]string
	Postings       map[string][]attendance.Posting
}

// KioskFacts reads what a kiosk shows besides the roster, for the people whose ids are between first and last.
func (db *DB) KioskFacts(ctx context.Context, home, company, first, last string, look board.Look) (f KioskFacts, err error) {
	_, err = db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		f = KioskFacts{Zones: make(map[string]string), Postings: make(map[string][]attendance.Posting)}
		var id, zone, text string
		forEach(v.queue(kioskFactsSQL, first, last, sourceNamesDocument), []any{&id, &zone, &text}, func() (err error) {
			if id == "" {
				return decodeRule(text, "company_documents", company, &f.Devices)
			}
			f.Zones[id] = zone
			f.Postings[id], err = employment.ParsePostings(text)
			return err
		})
		return nil
	})
	return f, err
}

// queueUncheckedPINs finds the punches of an explanation that a kiosk accepted without checking the PIN. This takes a
// statement of its own, because the fact is in the punch's note, which folds do not read.
func (v *companyView) queueUncheckedPINs(r *timesheet.Explanation) {
	var days []time.Time
	var ids [][16]byte
	for i := range r.Punches {
		if p := &r.Punches[i]; p.Sender.Role == string(auth.Kiosk) {
			days = append(days, punch.ID(p.ID).Day())
			ids = append(ids, p.ID)
		}
	}
	if ids == nil {
		return
	}
	into(&r.PINNotChecked, func(row pgx.CollectableRow) (id attendance.ID, err error) {
		err = row.Scan((*[16]byte)(&id))
		return id, err
	}, v.queue(`WITH ids (id) AS (SELECT $4::text UNION ALL (SELECT b.badge FROM badges AS b WHERE HERE(b) AND b.employee_id = $4 ORDER BY b.badge))
		SELECT DISTINCT p.punch_id FROM ids JOIN punches AS p ON HERE(p) AND p.day = ANY ($5::date[]) AND p.employee_id = ids.id
		WHERE p.punch_id = ANY ($6::uuid[]) AND p.note LIKE 'PIN not checked%' ORDER BY 1`, r.Day.Employee, days, ids))
}
