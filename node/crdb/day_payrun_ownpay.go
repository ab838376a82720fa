package crdb

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/go-json-experiment/json"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/change/history"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// ownChangesSQL reads the entries of the kind history.OwnPayKind that reach into the run from $4 to $5, or that are
	// newer than $7. $6 is the run's first date as text, with which the end of the subject is compared. The last column
	// says whether the person has anything to be paid in the run.
	ownChangesSQL = `SELECT t.done_at, t.document, coalesce((SELECT e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = t.person), ''),
		EXISTS (SELECT 1 FROM days AS d WHERE HERE(d) AND d.employee_id = t.person AND d.work_date BETWEEN $4 AND $5
			AND d.status NOT IN ('off', 'holiday', 'not_employed'))
		OR EXISTS (SELECT 1 FROM adjustments AS a WHERE HERE(a) AND a.employee_id = t.person AND ` + booked + `)
		FROM (SELECT t.done_at, t.document, split_part(t.subject, ' ', 1) AS person FROM audit AS t
			WHERE HERE(t) AND t.listing = '` + string(history.Own) + `' AND (split_part(t.subject, ' ', 4) >= $6::text OR t.done_at > $7)) AS t`

	// untimelyPunchesSQL counts, by person and sender, the punches on the days $4 that were not sent within
	// attendance.SentLateAfter of their time. It takes those from $5 to $6, and the earlier ones that arrived after $7.
	// It reads punches and not the marks of days, because a kiosk's late punches leave no mark.
	untimelyPunchesSQL = `SELECT f.person, coalesce((SELECT e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = f.person), ''),
			f.sender_role, f.sender_subject, min(f.punched_at), max(f.punched_at), count(*)
		FROM (SELECT p.sender_role, coalesce(p.sender_subject, '') AS sender_subject, p.punched_at,
				coalesce((SELECT b.employee_id FROM badges AS b WHERE HERE(b) AND b.badge = p.employee_id AND b.valid_from <= p.punched_at
					AND (b.valid_to IS NULL OR b.valid_to > p.punched_at) ORDER BY b.valid_from DESC LIMIT 1), p.employee_id) AS person
			FROM punches AS p WHERE HERE(p) AND p.day = ANY ($4::date[]) AND p.sender_role <> 'operator'
				AND p.punched_at NOT BETWEEN p.received_at - interval '1 hour' AND p.received_at + interval '1 hour'
				AND p.punched_at <= $6 AND (p.punched_at >= $5 OR p.received_at > $7)) AS f
		GROUP BY f.person, f.sender_role, f.sender_subject`
)

// OwnPay implements store.Store.
func (db app) OwnPay(ctx context.Context, home, company string, review payroll.Review) (payroll.OwnPayItems, error) {
	var list payroll.OwnPayList
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		list = payroll.OwnPayList{}
		senders := payroll.Senders{}
		v.queueOwnChanges(&review, list)
		db.queueSenders(v, senders)
		dates, err := collect(ctx, v, pgx.RowTo[time.Time], `SELECT DISTINCT a.work_date FROM adjustments AS a WHERE HERE(a) AND `+booked,
			review.Run.From.Time(), review.Run.To.Time())
		if err != nil {
			return err
		}
		for date := review.Run.From; date <= review.Run.To; date++ {
			dates = append(dates, date.Time())
		}
		v.queueOwnPunches(&review, dates, senders, list)
		return nil
	})
	return list.Items(), err
}

func (v *companyView) queueOwnChanges(review *payroll.Review, list payroll.OwnPayList) {
	var madeAt time.Time
	var document, name string
	var hasHours bool
	run := review.Run
	q := v.queue(ownChangesSQL, run.From.Time(), run.To.Time(), run.From.String(), review.ClosedAt)
	forEach(q, []any{&madeAt, &document, &name, &hasHours}, func() error {
		var record history.Record
		if err := json.Unmarshal([]byte(document), &record); err != nil {
			return unknownDocument("audit", v.company, err)
		}
		for _, c := range record.Changes {
			own := c.OwnPay()
			from, to, covered := review.Dates(c.From, c.To, madeAt)
			// An owner who never clocks in gains nothing from the company's rules.
			if covered && (hasHours || own.Raised || !own.Shared) {
				list.Add(payroll.OwnPayItem{Employee: record.Employee, Name: name, What: own.What, From: from, To: to, Raised: own.Raised})
			}
		}
		return nil
	})
}

// queueSenders reads who is behind kiosks, keys, enrolled managers and work accounts. The makers of kiosks are also read
// from the audit log, because the row of an ended session may be gone before the run is closed.
func (db *DB) queueSenders(v *companyView, senders payroll.Senders) {
	indexed := db.dialect(`t.subject`, `t.subject COLLATE "C"`)
	q := v.queue(`SELECT s.subject, s.maker, s.sponsor FROM sessions AS s WHERE s.company_id = $3 AND s.role IN ('kiosk', 'key', 'manager')
		UNION SELECT t.subject, ` + auditAuthor + `, '' FROM audit AS t
			WHERE HERE(t) AND ` + indexed + ` >= 'kiosk:' AND ` + indexed + ` < 'kiosk;' AND t.action = '` + madeCode + `'
		UNION SELECT t.actor, t.author, '' FROM audit AS t
			WHERE HERE(t) AND t.listing = '` + string(history.Summary) + `' AND t.kind = '` + history.PunchesKind + `'`)
	var subject, maker, sponsor string
	forEach(q, []any{&subject, &maker, &sponsor}, func() error {
		name := strings.TrimPrefix(subject, "kiosk:")
		senders[name] = append(senders[name], maker, sponsor)
		return nil
	})
}

func (v *companyView) queueOwnPunches(review *payroll.Review, workDates []time.Time, senders payroll.Senders, list payroll.OwnPayList) {
	// A punch is stored under the date of its id in UTC, which may be a day from its time. Its work date may be another
	// day away because of the time zone, and one more after a night shift.
	days := make(map[time.Time]bool)
	for _, date := range workDates {
		for day := dateOf(date) - 2; day <= dateOf(date)+3; day++ {
			days[day.Time()] = true
		}
	}
	var item payroll.OwnPayItem
	var sender punch.Sender
	var first, last time.Time
	q := v.queue(untimelyPunchesSQL, slices.Collect(maps.Keys(days)), review.Start, review.End, review.ClosedAt)
	forEach(q, []any{&item.Employee, &item.Name, &sender.Role, &sender.Subject, &first, &last, &item.Punches}, func() error {
		item.What = senders.Own(item.Employee, sender)
		item.From = attendance.DateOf(first.In(review.Zone))
		item.To = attendance.DateOf(last.In(review.Zone))
		if item.What != "" {
			list.Add(item)
		}
		return nil
	})
}
