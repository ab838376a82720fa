package store

import (
	"context"
	"encoding/json/v2"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access/apikey"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

// ownChangesSQL reads the entries of the kind history.OwnPayKind whose last date, with which their subject ends, is not
// before $6. The last column says whether the person has a planned or worked day in the run from $4 to $5.
const ownChangesSQL = `SELECT t.done_at, t.document, coalesce((SELECT e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = t.person), ''),
	EXISTS (SELECT 1 FROM days AS d WHERE HERE(d) AND d.employee_id = t.person AND d.work_date BETWEEN $4 AND $5
		AND d.status NOT IN ('off', 'holiday', 'not_employed'))
	FROM (SELECT t.done_at, t.document, split_part(t.subject, ' ', 1) AS person FROM audit AS t
		WHERE HERE(t) AND t.listing = '` + string(history.Own) + `' AND split_part(t.subject, ' ', 4) >= $6::text) AS t`

// managersSQL finds up to two people who have held a manager's, an owner's or a payroll role since $4. Roles that were taken
// away show in the audit log. So do roles from an identity provider, which are stored nowhere, once their holder has acted.
const managersSQL = `SELECT DISTINCT m.person FROM (
		SELECT e.employee_id AS person FROM employees AS e WHERE HERE(e)
			AND (e.roles LIKE '%manager%' OR e.roles LIKE '%owner%' OR e.roles LIKE '%payroll%')
		UNION ALL SELECT subject FROM sessions WHERE company_id = $3 AND role IN ('manager', 'payroll') AND ends_at >= $4
		UNION ALL SELECT CASE WHEN t.action = '` + change.RolesAction + `' THEN t.subject ELSE ` + auditAuthor + ` END FROM audit AS t
			WHERE HERE(t) AND t.done_at >= $4 AND (t.action = '` + change.RolesAction + `' OR t.role IN ('manager', 'payroll', 'owner'))
	) AS m LIMIT 2`

// untimelyPunchesSQL counts, by person and sender, the punches p on the days $4 that meet a condition and were not sent
// within attendance.SentLateAfter of their time. It reads punches and not the marks of days, because a kiosk's late punches
// leave no mark.
func untimelyPunchesSQL(condition string) string {
	return `SELECT f.person, coalesce((SELECT e.name FROM employees AS e WHERE HERE(e) AND e.employee_id = f.person), ''),
			f.sender_role, f.sender_subject, min(f.punched_at), max(f.punched_at), count(*)
		FROM (SELECT p.sender_role, coalesce(p.sender_subject, '') AS sender_subject, p.punched_at,
				coalesce((SELECT o.employee_id FROM badges AS o WHERE HERE(o) AND o.badge = p.employee_id AND o.valid_from =
					(SELECT max(b.valid_from) FROM badges AS b WHERE HERE(b) AND b.badge = p.employee_id AND b.valid_from <= p.punched_at
						AND (b.valid_to IS NULL OR b.valid_to > p.punched_at))), p.employee_id) AS person
			FROM punches AS p WHERE HERE(p) AND p.day = ANY ($4::date[]) AND p.sender_role <> 'operator'
				AND p.punched_at NOT BETWEEN p.received_at - interval '1 hour' AND p.received_at + interval '1 hour' AND ` + condition + `) AS f
		GROUP BY f.person, f.sender_role, f.sender_subject`
}

// ownPaySearch is one attempt to read what people did that raises their own pay in a run.
type ownPaySearch struct {
	payroll.Review
	v       *companyView
	senders payroll.Senders
	found   payroll.OwnPayList
	// firstDate is the first date that the run pays or adjusts.
	firstDate attendance.Date
	// adjustedIDs are the people in Adjusted, and their badges.
	adjustedIDs []string
	untimely    []untimelyPunches
	managers    []string // up to two
}

// untimelyPunches are those of one person from one sender. The item does not say yet whether she is behind that sender.
type untimelyPunches struct {
	item   payroll.OwnPayItem
	sender punch.Sender
}

// OwnPay returns what people did that raises their own pay in a run. After an error it returns what it has found so far. The
// changes are read before the punches, which take far longer in a large company.
func (db *DB) OwnPay(ctx context.Context, home, company string, review payroll.Review) (payroll.OwnPayItems, error) {
	var s ownPaySearch
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		s = ownPaySearch{Review: review, v: v, senders: payroll.Senders{}, found: payroll.OwnPayList{}, firstDate: review.Run.From}
		s.queueAdjusted()
		db.queueSenders(v, s.senders, nil)
		s.queueChanges()
		into(&s.managers, pgx.RowTo[string], v.queue(managersSQL, s.Start()))
		if err := v.tx.Flush(ctx); err != nil {
			return err
		}
		if len(s.Adjusted) > 0 { // the run also pays for earlier dates
			s.found = payroll.OwnPayList{}
			v.queuePeriodsSince(s.firstDate, &s.Periods)
			s.queueChanges()
			s.queueAdjustedIDs()
			if err := v.tx.Flush(ctx); err != nil {
				return err
			}
		}
		s.queuePunches()
		return nil
	})
	if names := s.keyNames(); err == nil && len(names) > 0 {
		_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
			db.queueSenders(v, s.senders, names)
			return nil
		})
	}
	for _, p := range s.untimely {
		if p.item.What = s.senders.Own(p.item.Employee, p.sender); p.item.What != "" {
			s.found.Add(p.item)
		}
	}
	items := s.found.Items()
	if items.Count > 0 && len(s.managers) == 1 {
		items.SoleManager = s.managers[0]
	}
	return items, err
}

// keyNames returns the names of the API keys that have sent untimely punches.
func (s *ownPaySearch) keyNames() (names []string) {
	for i := range s.untimely {
		if name, isKey := strings.CutPrefix(s.untimely[i].sender.Subject, apikey.SubjectPrefix); isKey {
			names = append(names, name)
		}
	}
	return distinct(names)
}

func (s *ownPaySearch) queueAdjusted() {
	s.Adjusted = make(map[string]fold.Span)
	var employee string
	var from, to time.Time
	q := s.v.queue(`SELECT a.employee_id, min(a.work_date), max(a.work_date) FROM adjustments AS a WHERE HERE(a) AND `+booked+`
		GROUP BY a.employee_id`, s.Run.From.Time(), s.Run.To.Time())
	forEach(q, []any{&employee, &from, &to}, func() error {
		s.Adjusted[employee] = fold.Span{From: dateOf(from), To: dateOf(to)}
		s.firstDate = min(s.firstDate, dateOf(from))
		return nil
	})
}

func (s *ownPaySearch) queueAdjustedIDs() {
	s.adjustedIDs = slices.Collect(maps.Keys(s.Adjusted))
	var badge string
	q := s.v.queue(`SELECT DISTINCT b.badge FROM badges AS b WHERE HERE(b) AND b.employee_id = ANY ($4::text[])`, s.adjustedIDs)
	forEach(q, []any{&badge}, func() error {
		s.adjustedIDs = append(s.adjustedIDs, badge)
		return nil
	})
}

func (s *ownPaySearch) queueChanges() {
	var madeAt time.Time
	var document, name string
	var hasHours bool
	q := s.v.queue(ownChangesSQL, s.Run.From.Time(), s.Run.To.Time(), (s.firstDate - change.ShiftReach).String())
	forEach(q, []any{&madeAt, &document, &name, &hasHours}, func() error {
		var record history.Record
		if err := json.Unmarshal([]byte(document), &record); err != nil {
			return unknownDocument("audit", s.v.company, err)
		}
		for _, c := range record.Changes {
			own := c.OwnPay()
			from, to, covered := s.Dates(record.Employee, c.From, c.To, madeAt)
			// An owner who never clocks in would otherwise be listed for every holiday of the year.
			gainsNothing := own.What == string(roster.Holidays) && !own.Raised && !hasHours
			if covered && !gainsNothing {
				s.found.Add(payroll.OwnPayItem{
					Employee: record.Employee, Name: name, What: own.What, From: from, To: to, Raised: own.Raised, Punches: own.Punches,
				})
			}
		}
		return nil
	})
}

// queueSenders reads who is behind kiosks, keys, enrolled managers and work accounts.
//
// The row of such a session stays as long as its punches do (see pruneSessionsSQL). Releases up to 0.5 delete it 30 days after
// its end, so the audit log is read too. The log's index finds a key only by its name, which the caller must therefore give.
func (db *DB) queueSenders(v *companyView, senders payroll.Senders, keyNames []string) {
	indexed := db.dialect(`t.subject`, `t.subject COLLATE "C"`)
	codesOf := func(role string) string {
		return ` UNION SELECT '` + role + `', split_part(t.subject, ':', 2), ` + auditAuthor + `, ` + auditAuthor + ` FROM audit AS t
			WHERE HERE(t) AND ` + indexed + ` >= '` + role + `:' AND ` + indexed + ` < '` + role + `;' AND t.action = '` + madeCode + `'`
	}
	q := v.queue(`SELECT role, subject, maker, sponsor FROM sessions WHERE company_id = $3 AND `+sendsForOthers+codesOf("kiosk")+codesOf("manager")+`
		UNION SELECT 'key', '`+apikey.SubjectPrefix+`' || t.subject, `+auditAuthor+`, '' FROM audit AS t
			WHERE HERE(t) AND `+indexed+` = ANY ($4::text[]) AND t.action = 'api_key' AND t.document LIKE '%"key_state":"made"%'
		UNION SELECT '', t.actor, t.author, '' FROM audit AS t
			WHERE HERE(t) AND t.listing = '`+string(history.Summary)+`' AND t.kind = '`+history.PunchesKind+`'`, append([]string{}, keyNames...))
	var role, subject, maker, sponsor string
	forEach(q, []any{&role, &subject, &maker, &sponsor}, func() error {
		senders.Add(role, subject, maker, sponsor)
		return nil
	})
}

func (s *ownPaySearch) queuePunches() {
	// A punch is stored under the date of its id in UTC, which may be a day from its time. Its work date may be another
	// day away because of the time zone, and one more after a night shift.
	const daysBefore = 2
	const daysAfter = 3
	run := s.Run
	// A site further east begins the run earlier. Such punches are left out only if the previous run's checklist had them.
	s.queueUntimely(run.From-daysBefore, run.To+daysAfter, `p.punched_at <= $5 AND (p.punched_at >= $6 OR p.received_at > $7)`,
		s.End, s.Start(), s.ClosedAt(run.From-1, run.From-1))
	if len(s.Adjusted) > 0 {
		s.queueUntimely(s.firstDate-daysBefore, run.From-daysBefore-1, `p.employee_id = ANY ($5::text[]) AND p.received_at > $6`,
			s.adjustedIDs, s.ClosedAt(s.firstDate, run.From-1))
	}
}

func (s *ownPaySearch) queueUntimely(from, to attendance.Date, condition string, args ...any) {
	var days []time.Time
	for day := from; day <= to; day++ {
		days = append(days, day.Time())
	}
	var item payroll.OwnPayItem
	var sender punch.Sender
	var first, last time.Time
	q := s.v.queue(untimelyPunchesSQL(condition), append([]any{days}, args...)...)
	forEach(q, []any{&item.Employee, &item.Name, &sender.Role, &sender.Subject, &first, &last, &item.Punches}, func() error {
		item.From = attendance.DateOf(first.In(s.Zone))
		item.To = attendance.DateOf(last.In(s.Zone))
		s.untimely = append(s.untimely, untimelyPunches{item, sender})
		return nil
	})
}
