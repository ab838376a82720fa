package store

import (
	"bytes"
	"context"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/region"
)

// punchedAs says that punches under an id count for an employee at some times. The id is the employee's, or a badge.
type punchedAs struct {
	id string
	fold.Times
}

// idsOf returns the ids under which an employee has punched before a time. The employee's own id comes first.
func idsOf(ctx context.Context, v *companyView, employee string, end time.Time) ([]punchedAs, error) {
	holdings := map[string][]fold.Holding{employee: nil}
	var s scannedHolding
	ids := []string{employee}
	take := func(q *pgx.QueuedQuery) {
		forEach(q, s.targets(), func() error {
			h := s.holding()
			if !slices.Contains(ids, h.ID) {
				ids = append(ids, h.ID)
			}
			holdings[h.ID] = append(holdings[h.ID], h)
			return nil
		})
	}
	keyedRead[string]{
		keys: `SELECT h.badge FROM badges AS h WHERE HERE(h) AND h.employee_id = $4::text UNION SELECT $4::text`,
		args: []any{employee},
		rows: `SELECT ` + holdingColumns + ` FROM badges AS b WHERE HERE(b) AND b.badge = ANY (%s::text[]) ORDER BY b.badge, b.valid_from`,
	}.queue(v, take)
	err := v.tx.Flush(ctx)
	var list []punchedAs
	for _, id := range ids {
		for _, t := range fold.CountsFor(holdings[id], id, employee, end) {
			list = append(list, punchedAs{id, t})
		}
	}
	return list, err
}

// punchesAs finds the punches t under an id. Without the days the database would read all punches of the company.
const punchesAs = `t.day = ANY ($4::date[]) AND t.employee_id = $5 AND t.punched_at >= $6 AND t.punched_at < $7`

// daysAtOnce bounds the days of one statement on punches.
const daysAtOnce = 366

// days returns the values of the column day that punches within p's times can have, in chunks for punchesAs. The list
// starts no earlier than first, the day of the company's first punch, because a badge may be held without a start date.
func (p *punchedAs) days(first time.Time) (parts [][]time.Time) {
	// The date in a punch's id lies within a day of the punch's time.
	from := max(dateOf(p.Since)-1, dateOf(first))
	to := dateOf(p.Until) + 1
	for ; from <= to; from += daysAtOnce {
		var part []time.Time
		for d := from; d <= min(to, from+daysAtOnce-1); d++ {
			part = append(part, d.Time())
		}
		parts = append(parts, part)
	}
	return parts
}

// eachPunchedAs calls do with each id under which an employee has punched before a time, and with days for punchesAs.
func eachPunchedAs(ctx context.Context, v *companyView, employee string, end time.Time, do func(p *punchedAs, days []time.Time) error) error {
	first, err := firstPunchDay(ctx, v)
	if err != nil {
		return err
	}
	ids, err := idsOf(ctx, v, employee, end)
	for i := range ids {
		for _, days := range ids[i].days(first) {
			if err := do(&ids[i], days); err != nil {
				return err
			}
		}
	}
	return err
}

// readCurrent runs do on the present rows of a company. It locks nothing.
func (db *DB) readCurrent(ctx context.Context, company string, do func(context.Context, *companyView) error) error {
	return db.withHome(ctx, company, func(home region.Name) error {
		_, err := db.readCompany(ctx, string(home), company, board.Look{Fresh: true}, do)
		return err
	})
}

// firstPunchDay returns the first day with a punch of a company, or the present day.
func firstPunchDay(ctx context.Context, v *companyView) (day time.Time, err error) {
	day = time.Now()
	rows, err := v.query(ctx, `SELECT t.day FROM punches AS t WHERE HERE(t) ORDER BY t.day LIMIT 1`)
	if err == nil {
		_, err = pgx.ForEachRow(rows, []any{&day}, func() error { return nil })
	}
	return day, err
}

// exportedEmployee is the audit log's action for the export of an employee's data.
const exportedEmployee = "employee export"

// ExportEmployee passes all rows about an employee to take, as JSON with the names of the columns. It reads one table
// after the other. Credentials and their hashes stay out.
func (db *DB) ExportEmployee(ctx context.Context, by access.Actor, company, employee string, take func(table string, row jsontext.Value) error) error {
	if err := db.withCompanyLock(ctx, controlLane, company, func(ctx context.Context, v *companyView, _ sheetLock) error {
		return writeAudit(ctx, by, v.tx, v.home, v.company, audited{action: exportedEmployee, subject: employee})
	}); err != nil {
		return err
	}
	for _, t := range slices.Concat(companyTables, []companyTable{{name: "sessions", erased: treated}, {name: "credentials", erased: treated}}) {
		if t.erased == notPersonal {
			continue
		}
		var rows []string
		if err := db.readCurrent(ctx, company, func(ctx context.Context, v *companyView) (err error) {
			rows, err = t.rowsOf(ctx, v, employee)
			return err
		}); err != nil {
			return err
		}
		for _, text := range rows {
			row, err := withDocument(text, secretMembers[t.name])
			if err == nil {
				err = take(t.name, row)
			}
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// rowsOf returns the rows of a table about an employee as JSON.
func (t companyTable) rowsOf(ctx context.Context, v *companyView, employee string) (all []string, err error) {
	row := `to_jsonb(t) - 'pin_hash' - 'code_secret' - 'name_key' - 'keyed_name'`
	switch t.name {
	case "sessions": // a global table, so HERE does not apply
		rows, _ := v.tx.Query(ctx, `SELECT (to_jsonb(t) - 'code' - 'token' - 'root')::text FROM sessions AS t
			WHERE t.company_id = $1 AND t.role = ANY ($2::text[]) AND t.subject = $3 ORDER BY t.code_ends_at`, v.company, personRoles, employee)
		return pgx.CollectRows(rows, pgx.RowTo[string])
	case "credentials":
		rows, _ := v.tx.Query(ctx, `SELECT (to_jsonb(t) - 'digest' - 'document' - 'root')::text FROM credentials AS t
			WHERE t.company_id = $1 AND t.subject = $2 ORDER BY t.made_at`, v.company, employee)
		return pgx.CollectRows(rows, pgx.RowTo[string])
	case "seals":
		return exportedStatements(ctx, v, employee)
	case "audit": // an entry about someone else is that person's data, so its subject and document are left out
		row = `CASE WHEN ` + auditSubject + ` THEN to_jsonb(t) ELSE to_jsonb(t) - 'subject' - 'document' END`
	}
	sql := `SELECT (` + row + `)::text FROM ` + t.name + ` AS t WHERE HERE(t) AND `
	if t.name != "punches" {
		return v.collect(ctx, pgx.RowTo[string], sql+t.person+` ORDER BY `+t.key, []string{employee})
	}
	err = eachPunchedAs(ctx, v, employee, time.Now().Add(24*time.Hour), // a device's clock may be ahead
		func(p *punchedAs, days []time.Time) error {
			rows, err := v.collect(ctx, pgx.RowTo[string], sql+punchesAs+` ORDER BY `+t.key, days, p.id, p.Since, p.Until)
			all = append(all, rows...)
			return err
		})
	return all, err
}

// secretMembers are the credentials in the documents of a table: those of unsubscribe links, calendars, invitations,
// inspectors' links and push subscriptions.
var secretMembers = map[string][]string{
	"employee_documents": {"secret", "hash", "root"}, "notices": {"code"}, "company_documents": {"hash"}, "audit": {"hash"},
}

// withDocument returns a row with its document column as nested JSON instead of a string, and without the document's
// secret members.
func withDocument(row string, secrets []string) (_ jsontext.Value, err error) {
	var columns map[string]jsontext.Value
	if err := json.Unmarshal([]byte(row), &columns); err != nil {
		return nil, err
	}
	var text string
	if document, ok := columns["document"]; ok && json.Unmarshal(document, &text) == nil {
		if document, err = compact.Unpack(text); err != nil {
			return nil, err
		}
		if document.IsValid() {
			columns["document"] = document
		}
	}
	if document := columns["document"]; len(secrets) > 0 && document != nil {
		if columns["document"], err = withoutMembers(document, secrets); err != nil {
			return nil, err
		}
	}
	return json.Marshal(columns, json.Deterministic(true))
}

// withoutMembers returns a JSON value without the members that have one of the names, at any depth.
func withoutMembers(value jsontext.Value, names []string) (_ jsontext.Value, err error) {
	if !slices.ContainsFunc(names, func(name string) bool { return bytes.Contains(value, []byte(`"`+name+`"`)) }) {
		return value, nil
	}
	var members map[string]jsontext.Value
	var elements []jsontext.Value
	switch {
	case json.Unmarshal(value, &members) == nil:
		for name, member := range members {
			if slices.Contains(names, name) {
				delete(members, name)
			} else if members[name], err = withoutMembers(member, names); err != nil {
				return nil, err
			}
		}
		return json.Marshal(members, json.Deterministic(true))
	case json.Unmarshal(value, &elements) == nil:
		for i := range elements {
			if elements[i], err = withoutMembers(elements[i], names); err != nil {
				return nil, err
			}
		}
		return json.Marshal(elements)
	}
	return value, nil
}
