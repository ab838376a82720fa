package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/notify"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/rota"
)

// isRotaEntry is the condition that the employee document t belongs to the rota. It is also the predicate of the index
// that finds a company's rota documents by kind and date. The rota is stored in employee documents so that moves, exports and
// erasure cover it.
const isRotaEntry = `t.name LIKE '` + rota.Prefix + `%'`

// rotaNames returns the range of document names of one kind on the dates from and to and between them. The lower bound is
// inclusive and the upper bound is exclusive.
func rotaNames(kind rota.Kind, from, to attendance.Date) []any {
	return []any{rota.Key{Kind: kind, Date: from}.Name(), rota.Key{Kind: kind, Date: to + 1}.Name()}
}

func (v *companyView) scanRotaDocument(row pgx.CollectableRow) (e rota.OwnedDocument, err error) {
	var document, postings string
	if err := row.Scan(&e.Employee, &document, &e.Name, &e.EmployeeTeam, &postings); err != nil {
		return e, err
	}
	if e.Postings, err = employment.ParsePostings(postings); err != nil {
		return e, err
	}
	err = decodeRule(document, "employee_documents", v.company, &e.Document)
	return e, err
}

// queueRotaDocumentsOf reads people's limits, and their rota documents of one kind on some dates.
func (v *companyView) queueRotaDocumentsOf(x rota.Extent, kind rota.Kind, take func(*rota.OwnedDocument)) {
	sql := `SELECT t.employee_id, ` + ruleText("t") + `, '', '', '' FROM employee_documents AS t
		WHERE HERE(t) AND t.employee_id = ANY ($6::text[]) AND (t.name >= $4 AND t.name < $5 OR t.name = $7) ORDER BY t.employee_id, t.name`
	each(v.queue(sql, append(rotaNames(kind, x.From, x.To), x.Employees, rota.Key{Kind: rota.LimitsKind}.Name())...), v.scanRotaDocument, take)
}

// queueOffers reads everybody's offers and claims on some dates.
func (db *DB) queueOffers(v *companyView, from, to attendance.Date, take func(*rota.OwnedDocument)) {
	sql := `SELECT t.employee_id, ` + ruleText("t") + `, coalesce(e.name, ''), coalesce(e.team, ''), coalesce(e.postings, '')
		FROM employee_documents AS t` + db.joinEmployeeUnhinted("t.employee_id") + `
		WHERE HERE(t) AND ` + isRotaEntry + ` AND (t.name >= $4 AND t.name < $5 OR t.name >= $6 AND t.name < $7) ORDER BY t.name`
	each(v.queue(sql, slices.Concat(rotaNames(rota.ClaimKind, from, to), rotaNames(rota.OfferKind, from, to))...), v.scanRotaDocument, take)
}

// loadRota queues the reads of the rota documents that a change needs. If the change concerns an offer, that is read
// first, in an extra round trip, because it names the other person involved. loadRota returns the span of that person's
// timeline if the caller must load it too.
func (l *factLoader) loadRota(ctx context.Context, n *change.Needs) (spans []fold.Span, err error) {
	keep := func(e *rota.OwnedDocument) { l.Rota[e.Key(e.Employee)] = e.Document }
	drafts := n.Drafts
	date := n.Offer.Date
	if n.Offer.ID != "" {
		l.db.queueOffers(l.v, date, date, keep)
		if err := l.v.tx.Flush(ctx); err != nil {
			return nil, err
		}
		drafts = rota.Extent{Employees: slices.Clone(n.People), From: date, To: date}
		if offer := l.Offer(n.Offer); offer != nil && offer.Employee != "" && !slices.ContainsFunc(n.Timelines, func(s fold.Span) bool { return s.Employee == offer.Employee }) {
			l.queuePeople([]string{offer.Employee})
			drafts.Employees = append(drafts.Employees, offer.Employee)
			spans = []fold.Span{{Employee: offer.Employee, From: date - 1, To: date + 1}}
		}
	}
	if len(drafts.Employees) > 0 {
		l.v.queueRotaDocumentsOf(drafts, rota.DraftKind, keep)
	}
	return spans, nil
}

func (v *companyView) writeRota(list []change.Delta[rota.Key, rota.Document]) error {
	return v.saveDocuments(list, func(k rota.Key) (employee, name string) { return k.Employee, k.Name() })
}

// noticeRota queues messages if the company has any channel. A person has one notice of each kind for a date, so a
// later change replaces a notice that is still unsent.
func (v *companyView) noticeRota(list []rota.Notice) {
	if len(list) == 0 {
		return
	}
	notices := make([]*notify.Notice, len(list))
	for i, n := range list {
		notices[i] = &notify.Notice{Employee: n.Employee, Kind: notify.Kind(n.Kind), Ref: n.Date.String(), Shifts: n.Shifts}
	}
	v.queue(`INSERT INTO notices (crdb_region, company_id, employee_id, notice, document, made_at, due_at)
		SELECT $1::text::crdb_internal_region, $3::text, u.employee, u.notice, u.document, $7::timestamptz, $7::timestamptz
		FROM unnest($4::text[], $5::text[], $6::text[]) AS u (employee, notice, document)
		WHERE EXISTS (SELECT 1 FROM company_documents AS m WHERE HERE(m) AND m.name IN ($8, $9))
		ON CONFLICT (crdb_region, company_id, employee_id, notice)
		DO UPDATE SET document = excluded.document, made_at = excluded.made_at, due_at = excluded.due_at`,
		noticeArgs(notices, time.Now(), mailDocument, pushDocument)...)
	v.queueNews()
}
