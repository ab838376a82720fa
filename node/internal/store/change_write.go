package store

import (
	"cmp"
	"context"
	"encoding/json/v2"
	"fmt"
	"iter"
	"maps"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/tally"
	"github.com/punchclock/punchclock/node/internal/history"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/region"
)

// write queues the statements that store a plan's records. Each table of the roster takes at most two statements, one to
// upsert rows and one to delete them.
func (v *companyView) write(by access.Actor, p *change.Plan) (err error) {
	document := func(value any) cells {
		text, failed := json.Marshal(value, json.Deterministic(true))
		err = cmp.Or(err, failed)
		return cells{"document": string(text), "changed_by": by.Logged.Name}
	}
	rule := func(t *rosterTable, value any) cells {
		r := document(value)
		version, refused := v.deployed.RulesVersionOf(t.name, r["document"].(string))
		err = cmp.Or(err, refused)
		r["rules_version"] = version
		return r
	}
	personal := func(k change.DayKey) []any { return []any{k.Employee, k.Date.Time(), k.Name} }
	named := func(k change.DayKey) []any { return []any{k.Name, k.Date.Time()} }

	v.save(employeesTable, p.People, func(id string) []any { return []any{id} }, personRow)
	v.confirmAddresses(by, p)
	v.save(badgesTable, p.Badges, func(k change.BadgeKey) []any { return []any{k.Badge, k.From} },
		func(h *change.Holding) cells { return cells{"employee_id": h.Employee, "valid_to": orNull(h.To)} })
	v.save(assignmentsTable, p.Assignments, personal, func(schedule *string) cells { return cells{"schedule": *schedule} })
	v.save(shiftsTable, p.Shifts, personal, func(s **attendance.Shift) cells { return rule(shiftsTable, s) })
	v.save(absencesTable, p.Absences, personal, func(a *attendance.Absence) cells {
		return cells{"kind": a.Kind, "part": string(a.Part), "minutes": orNull(int64(a.Minutes)), "standard": int64(a.Standard)}
	})
	v.save(calendarsTable, p.Holidays, named, func(h *attendance.Holiday) cells { return cells{"name": h.Name, "part": string(h.Part)} })
	v.save(schedulesTable, p.Schedules, named, func(s *attendance.Schedule) cells { return rule(schedulesTable, s) })
	v.save(settingsTable, p.Settings, func(d attendance.Date) []any { return []any{d.Time()} },
		func(s *attendance.Settings) cells { return rule(settingsTable, s) })

	var requests []cells
	for _, c := range p.Leave {
		r := document(c.New)
		r["employee_id"] = c.Key.Employee
		r["request_id"] = c.Key.ID.String()
		r["state"] = string(c.New.State)
		r["from_date"] = c.New.From.Time()
		r["to_date"] = c.New.To.Time()
		requests = append(requests, r)
	}
	v.putLeave(requests)
	if err != nil { // the function document could not encode a record, or rule was refused
		return err
	}
	return v.writeRecords(p)
}

// writeRecords queues the statements for the records that are not in the tables of the roster.
func (v *companyView) writeRecords(p *change.Plan) error {
	if err := v.writeDocuments(p); err != nil {
		return err
	}
	for _, c := range p.Entries {
		if err := v.putBalanceEntry(c.Key, c.New); err != nil {
			return err
		}
	}
	if err := v.writeRota(p.Rota); err != nil {
		return err
	}
	if err := v.writeSignOffs(p.SignOffs); err != nil {
		return err
	}
	v.writeCorrections(p.Corrections)
	v.writePeriod(p)
	if p.Period.Reopened {
		v.thaw(&p.Period.Period)
	}
	v.noticeRota(p.Notices)
	v.noticeEdits(p.Edited)
	if len(p.Refold) > 0 {
		v.addPending(maps.Values(p.Refold))
	}
	return nil
}

func (v *companyView) writeDocuments(p *change.Plan) (err error) {
	for _, c := range p.Documents {
		name := c.Key.Name
		text := string(*c.New)
		if c.Key.Employee == "" {
			err = v.queuePutDocument(name, text)
		} else {
			err = v.queuePutEmployeeText(c.Key.Employee, name, text)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func personRow(p *change.StoredPerson) cells {
	from, to, gaps := p.Periods.Stored()
	key, keyedName := nameKey(p.Name)
	r := cells{
		"name": p.Name, "team": p.Team, "zone": orNull(p.Zone), "email": orNull(p.Email), "pin_hash": orNull(p.PINHash),
		"active_from": orNull(from), "active_to": orNull(to), "employment_gaps": orNull(gaps),
		"name_key": key, "keyed_name": keyedName,
	}
	site, former, since := employment.LastMove(p.Postings)
	if len(p.Postings) > 0 {
		r["postings"] = employment.FormatPostings(p.Postings)
		r["site"] = site
		r["former_site"] = former
		r["site_from"] = since.Time()
	}
	if opening, err := time.Parse(time.DateOnly, p.FlexitimeFrom); err == nil {
		r["flexitime_from"] = opening
		r["flexitime_seconds"] = p.FlexitimeSeconds
	}
	return r
}

func orNull[T comparable](value T) any {
	var zero T
	if value == zero {
		return nil
	}
	return value
}

// save writes the changed records of a table. key returns the values of the table's keys in their order.
func (v *companyView) save[K, V any](t *rosterTable, list []change.Delta[K, V], key func(K) []any, values func(*V) cells) {
	var put, gone []cells
	for _, c := range list {
		r := cells{}
		rows := &gone
		if c.New != nil {
			r = values(c.New)
			rows = &put
		}
		for i, value := range key(c.Key)[:len(t.keys)] {
			r[t.keys[i].name] = value
		}
		*rows = append(*rows, r)
	}
	t.put(v, put)
	t.remove(v, gone)
}

// putLeave upserts leave requests. It updates changed_at only if the state changes, because a new changed_at makes a
// notification due.
func (v *companyView) putLeave(rows []cells) {
	if len(rows) == 0 {
		return
	}
	from, args := v.unnest(rows, []column{
		{"employee_id", "text", ""}, {"request_id", "text", ""}, {"from_date", "date", ""}, {"to_date", "date", ""}, {"state", "text", ""}, {"document", "text", ""},
	})
	v.tx.Queue(`INSERT INTO leave_requests (crdb_region, company_id, employee_id, request_id, from_date, to_date, state, document, made_at, changed_at)
		SELECT $1::text::crdb_internal_region, $2::text, u.employee_id, u.request_id::uuid, u.from_date, u.to_date, u.state, u.document,
			statement_timestamp(), statement_timestamp() FROM `+from+`
		ON CONFLICT (crdb_region, company_id, employee_id, request_id) DO UPDATE SET state = excluded.state, document = excluded.document,
			changed_at = CASE WHEN leave_requests.state = excluded.state THEN leave_requests.changed_at ELSE excluded.changed_at END`, args...)
}

// queueFeed gives changes the company's next sequence numbers, and adds them to the feed.
func (v *companyView) queueFeed(lock sheetLock, list []change.FeedChange) error {
	all := changed{locks: map[string]sheetLock{v.company: lock}}
	// Only folds write days, so these changes continue the tally without adding to it.
	all.tallies = map[string]*tally.Tally{v.company: lock.resumeTally()}
	for _, c := range list {
		document, err := json.Marshal(c.Document, json.Deterministic(true))
		if err != nil {
			return fmt.Errorf("encode the %s for the feed: %w", c.Kind, err)
		}
		all.add(v.company, fold.Change{Kind: c.Kind, Employee: c.Employee, WorkDate: c.WorkDate, Document: string(document)})
	}
	all.queue(v.tx, region.Name(v.home))
	return nil
}

// summarize adds the short forms of changes to the audit log. Their listing keeps them out of the usual history.
func (v *companyView) summarize(ctx context.Context, by access.Actor, listing history.Listing, log []change.Summary) error {
	if len(log) == 0 {
		return nil
	}
	var actions, subjects, authors, documents []string
	var ids [][16]byte
	for _, s := range log {
		document := []byte("{}")
		if s.Document != nil {
			var err error
			if document, err = json.Marshal(s.Document, json.Deterministic(true)); err != nil {
				return err
			}
		}
		about, _, _ := strings.Cut(s.Subject, " ")
		actions = append(actions, s.Action)
		subjects = append(subjects, s.Subject)
		authors = append(authors, authorColumn(by.Person(), about))
		documents = append(documents, string(document))
		ids = append(ids, newAuditID(ctx, v.home, v.company))
	}
	v.tx.Queue(`INSERT INTO audit (crdb_region, company_id, done_at, audit_id, actor, role, listing, action, subject, author, document)
		SELECT $1::text::crdb_internal_region, $2::text, statement_timestamp(), u.id, $3::text, $4::text, $5::text,
			u.action, u.subject, u.author, u.document
		FROM unnest($6::text[], $7::text[], $8::text[], $9::text[], $10::uuid[]) AS u (action, subject, author, document, id)`,
		v.home, v.company, by.Logged.Name, by.Logged.Role, string(listing), actions, subjects, authors, documents, ids)
	return nil
}

// spanColumns returns the arrays of the employees, the first dates and the last dates.
func spanColumns(spans iter.Seq[fold.Span]) []any {
	var employees []string
	var from, to []time.Time
	for s := range spans {
		employees = append(employees, s.Employee)
		from = append(from, s.From.Time())
		to = append(to, s.To.Time())
	}
	return []any{employees, from, to}
}

// addPending queues dates to be folded again. The table pending has at most one row for each employee, so an existing row
// is widened to cover the new span. The row also gets a new random mark, from which a worker that has already read it can
// tell that there is more to do.
func (v *companyView) addPending(spans iter.Seq[fold.Span]) {
	v.tx.Queue(`INSERT INTO pending (crdb_region, company_id, employee_id, from_date, to_date, mark, added_at)
		SELECT $1::text::crdb_internal_region, $2::text, u.employee_id, u.from_date, u.to_date, gen_random_uuid(), statement_timestamp()
		FROM unnest($3::text[], $4::date[], $5::date[]) AS u (employee_id, from_date, to_date)
		ORDER BY u.employee_id
		ON CONFLICT (crdb_region, company_id, employee_id) DO UPDATE SET from_date = least(pending.from_date, excluded.from_date),
			to_date = greatest(pending.to_date, excluded.to_date), mark = excluded.mark, added_at = excluded.added_at`,
		append([]any{v.home, v.company}, spanColumns(spans)...)...)
}
