package store

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/region"
)

// Rota reads the rules and records that determine planned shifts, for the same page of employees that People returns.
func (db *DB) Rota(ctx context.Context, home string, s board.Span, look board.Look) (page rota.Page, age time.Duration, err error) {
	return db.rotaPage(ctx, home, s, look, false)
}

// RotaPlan is like Rota, but also reads each member's drafts and limits.
func (db *DB) RotaPlan(ctx context.Context, home string, s board.Span, look board.Look) (rota.Page, time.Duration, error) {
	return db.rotaPage(ctx, home, s, look, true)
}

func (db *DB) rotaPage(ctx context.Context, home string, s board.Span, look board.Look, entries bool) (page rota.Page, age time.Duration, err error) {
	age, err = db.readCompany(ctx, home, s.Company, look, func(ctx context.Context, v *companyView) error {
		page = rota.Page{}
		if err := v.refuseIfMoving(time.Minute); err != nil {
			return err
		}
		people, more, err := db.people(ctx, v, s)
		if err != nil || len(people) == 0 {
			return err
		}
		page, err = db.planOf(ctx, v.last(), people, s.From, s.To, entries)
		page.More = more
		return err
	})
	return page, age, err
}

// planOf is like rotaOf. If entries is set, it also reads the people's limits and drafts in the same round trip. It
// includes drafts on the surrounding dates, because they count towards rest and weekly hours.
func (db *DB) planOf(ctx context.Context, v *companyView, people []board.Person, from, to attendance.Date, entries bool) (rota.Page, error) {
	found := make(map[string][]rota.Document)
	if entries {
		ids, _ := byEmployee(people)
		v.queueRotaDocumentsOf(rota.Extent{Employees: ids, From: from - change.ShiftReach, To: to + 1}, rota.DraftKind, func(e *rota.OwnedDocument) {
			found[e.Employee] = append(found[e.Employee], e.Document)
		})
	}
	page, err := db.rotaOf(ctx, v, people, from, to)
	for i := range page.Members {
		m := &page.Members[i]
		for _, e := range found[m.Employee] {
			if e.Kind == rota.LimitsKind {
				m.Limits = e.Limits
			} else {
				m.Drafts = append(m.Drafts, e)
			}
		}
	}
	return page, err
}

func (db *DB) rotaOf(ctx context.Context, v *companyView, people []board.Person, from, to attendance.Date) (rota.Page, error) {
	rules := v.queueRules()
	members, err := db.rotaMembers(ctx, v, board.Span{Company: v.company, From: from, To: to}, people)
	return rota.Page{Rules: *rules, Members: members}, err
}

// rotaMembers reads the people's timelines for a span. It flushes the queue.
func (db *DB) rotaMembers(ctx context.Context, v *companyView, s board.Span, people []board.Person) (members []rota.Member, err error) {
	spans := make([]fold.Span, len(people))
	for i, p := range people {
		spans[i] = fold.Span{Employee: p.Employee, From: s.From, To: s.To}
	}
	rows, err := db.timelines(ctx, v, spans)
	if err != nil {
		return nil, err
	}
	for i, p := range people {
		members = append(members, rota.Member{Timeline: rows[i].Timeline, Name: p.Name, Team: p.Team})
	}
	return members, nil
}

// timelines reads the employees' roster records, without punches, through the sheetLoader that folds use. It flushes the
// queue. Each row has the records for the dates of all spans, not only its own.
func (db *DB) timelines(ctx context.Context, v *companyView, spans []fold.Span) ([]fold.Row, error) {
	l := &sheetLoader{db: db, home: region.Name(v.home), work: []fold.Work{{Company: v.company, Spans: spans}}, load: loadAll(nil)}
	l.prepare()
	var companies, employees []string
	for _, k := range l.keys {
		companies = append(companies, k.company)
		employees = append(employees, k.employee)
	}
	var b pgx.Batch
	l.queueEmployees(&b, companies, employees)
	v.tx.QueueBatch(&b)
	if err := v.tx.Flush(ctx); err != nil {
		return nil, err
	}
	return l.sheets[0].Rows, nil
}
