package store

import (
	"context"
	"slices"
	"time"

	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

// visitLoader reads the rows of many visits in two round trips, as sheetLoader does for folds. The first reads the
// companies and the people. The second reads what depends on those rows: the punches of the people and of their badges,
// the decisions about their requests, and the rules that are not cached. Each statement reads one table of one region, so
// the rows of a moving company are read by sending each statement for both of its regions.
type visitLoader struct {
	db      *DB
	tx      *dbconn.Tx
	regions []string // the home comes first
	visitRows

	companyIDs []string
	// company and employee list the people, each of them once.
	company, employee []string
	earliest, latest  time.Time // of the visits
	planned           daySpan   // the dates whose shifts and absences any of the visits needs
}

// readVisits reads the rows of the visits from the regions, of which the first is their home.
func (db *DB) readVisits(ctx context.Context, regions []string, look board.Look, visits []VisitQuery) (rows *visitRows, err error) {
	_, err = db.readNearby(ctx, regions[0], look, func(ctx context.Context, pool *pool) error {
		return db.snapshot(ctx, pool, look.Fresh, func(tx *dbconn.Tx) error {
			l := &visitLoader{db: db, tx: tx, regions: regions}
			l.prepare(visits)
			rows = &l.visitRows
			return l.load(ctx)
		})
	})
	return rows, err
}

func (l *visitLoader) prepare(visits []VisitQuery) {
	l.visitRows = visitRows{
		companies: make(map[string]*visitCompany), people: make(map[employeeKey]*visitPerson, len(visits)),
		punches: make(map[employeeKey][]attendance.Stamp), holdings: make(map[employeeKey][]fold.Holding),
		decisions: make(map[decisionKey]string),
	}
	l.earliest = visits[0].Now
	l.latest = visits[0].Now
	l.planned = plannedDates(visits[0])
	for _, q := range visits {
		if l.companies[q.Company] == nil {
			l.companies[q.Company] = new(visitCompany)
			l.companyIDs = append(l.companyIDs, q.Company)
		}
		key := employeeKey{q.Company, q.Employee}
		if l.people[key] == nil {
			l.people[key] = new(visitPerson)
			l.company = append(l.company, q.Company)
			l.employee = append(l.employee, q.Employee)
		}
		if !q.HasOlderPunches() {
			l.people[key].needsOlder = true
		}
		l.earliest = times.Earlier(q.Now, l.earliest)
		l.latest = times.Later(q.Now, l.latest)
		own := plannedDates(q)
		l.planned = daySpan{min(l.planned.first, own.first), max(l.planned.last, own.last)}
	}
}

func (l *visitLoader) load(ctx context.Context) error {
	if l.db.Engine != CockroachDB {
		l.tx.Queue(planOnceSQL)
	}
	for _, region := range l.regions {
		sql := l.db.visitStatementsIn(region)
		l.queueCompanies(region, sql)
		l.queueRoster(region, sql)
		l.queueDays(region, sql)
	}
	if err := l.tx.Flush(ctx); err != nil {
		return err
	}

	stale := l.useCachedRules()
	ids := l.punchedIDs()
	for _, region := range l.regions {
		sql := l.db.visitStatementsIn(region)
		l.queueHolders(region, sql, ids)
		l.queuePunches(region, sql, ids)
		l.queueDecisions(region, sql)
		if len(stale) > 0 {
			queueRuleRows(l.tx, region, stale)
		}
	}
	for id, c := range l.companies {
		if len(l.regions) > 1 && c.movingFrom != "" {
			queueMoveSource(l.tx, l.regions[0], id, &c.sources)
		}
	}
	l.queueRegisteredNames()
	return nil
}

// each queues a statement whose rows are scanned into targets.
func (l *visitLoader) each(sql string, args, targets []any, take func()) {
	forEach(l.tx.Queue(sql, args...), targets, func() error {
		take()
		return nil
	})
}

// eachOfPerson is each for a statement about the people, whose first two columns say to whom a row belongs.
func (l *visitLoader) eachOfPerson(sql, region string, args, targets []any, take func(*visitPerson)) {
	var key employeeKey
	l.each(sql, append([]any{region, l.company, l.employee}, args...), append([]any{&key.company, &key.employee}, targets...), func() {
		take(l.people[key])
	})
}

func (l *visitLoader) queueCompanies(region string, sql *visitStatements) {
	var id string
	var epoch pgtype.Int8
	var movingFrom, profile pgtype.Text
	var version rulesVersion
	l.each(sql.companies, []any{region, l.companyIDs}, append([]any{&id, &epoch, &movingFrom, &profile}, version.targets()...), func() {
		c := l.companies[id]
		if region == l.regions[0] {
			c.atHome = epoch.Valid
			c.movingFrom = movingFrom.String
			c.version = version
			c.version.epoch = epoch.Int64
		} else {
			c.version.add(version)
		}
		if profile.Valid {
			c.unreadable = decodeRule(profile.String, "company_documents", id, &c.profile)
		}
	})
	var source scannedSource
	sources := 0
	l.each(sql.sources, []any{region, l.companyIDs, mostVisitRows}, append([]any{&id}, source.targets()...), func() {
		sources++
		l.cutOff = l.cutOff || sources == mostVisitRows
		c := l.companies[id]
		c.sources = append(c.sources, source.source())
	})
}

func (l *visitLoader) queueRoster(region string, sql *visitStatements) {
	e := visitEmployee{rostered: true}
	var from, to pgtype.Timestamptz
	l.eachOfPerson(sql.employees, region, nil, []any{&e.name, &e.zone, &from, &to, &e.gaps, &e.postings, &e.flexitime}, func(p *visitPerson) {
		e.from = from.Time
		e.to = to.Time
		p.visitEmployee = e
	})
	var date time.Time
	var assignment visitAssignment
	l.eachOfPerson(sql.assignments, region, nil, []any{&date, &assignment.roster, &assignment.Schedule}, func(p *visitPerson) {
		assignment.From = dateOf(date)
		p.assignments = append(p.assignments, assignment)
	})
	planned := []any{l.planned.first.Time(), l.planned.last.Time()}
	var text string
	l.eachOfPerson(sql.shifts, region, planned, []any{&date, &text}, func(p *visitPerson) {
		p.shifts = append(p.shifts, datedDocument{dateOf(date), text})
	})
	var a attendance.Absence
	l.eachOfPerson(sql.absences, region, planned, []any{&date, &a.Kind, (*string)(&a.Part), &a.Minutes, &a.Standard}, func(p *visitPerson) {
		a.Date = dateOf(date)
		p.absences = append(p.absences, a)
	})
	l.eachOfPerson(sql.badges, region, nil, []any{&text}, func(p *visitPerson) {
		if !slices.Contains(p.badges, text) {
			p.badges = append(p.badges, text)
		}
	})
}

// queueDays reads the days and the corrections of the dates that cover the past week in any time zone.
func (l *visitLoader) queueDays(region string, sql *visitStatements) {
	first := dateOf(l.earliest.UTC()) - visitDays - 1
	var dates any = first.Time()
	if l.db.Engine == CockroachDB {
		var list []time.Time
		for d := first; d <= dateOf(l.latest.UTC())+1; d++ {
			list = append(list, d.Time())
		}
		dates = list
	}
	var date time.Time
	var day visitDay
	l.eachOfPerson(sql.days, region, []any{dates}, []any{&date, &day.revision, &day.document}, func(p *visitPerson) {
		day.date = dateOf(date)
		p.days = append(p.days, day)
	})

	var c visitCorrection
	var target pgtype.UUID
	var at pgtype.Timestamptz
	targets := []any{(*[16]byte)(&c.id), &date, &c.Op, &c.Decision, &c.Kind, &target, &at, &c.madeAt}
	corrections := 0
	l.eachOfPerson(sql.corrections, region, []any{first.Time(), mostVisitRows}, targets, func(p *visitPerson) {
		corrections++
		l.cutOff = l.cutOff || corrections == mostVisitRows
		c.ID = c.id.String()
		c.date = dateOf(date)
		c.Target = target.String()
		c.At = at.Time.UTC()
		p.corrections = append(p.corrections, c)
	})
}

// useCachedRules gives the companies their cached rules, and returns those whose rules must be read.
func (l *visitLoader) useCachedRules() (stale map[string]*ruleRows) {
	stale = make(map[string]*ruleRows)
	for id, c := range l.companies {
		cached := l.db.rules.Get(id)
		switch {
		case !c.atHome:
		case cached.Version == c.version.String():
			c.cached = cached
		default:
			c.stored = new(ruleRows)
			stale[id] = c.stored
		}
	}
	return stale
}

// punchedIDs returns the people's own ids and their badges, and for each whether its older punches are needed.
func (l *visitLoader) punchedIDs() map[employeeKey]bool {
	needsOlder := make(map[employeeKey]bool, len(l.people))
	for key, p := range l.people {
		needsOlder[key] = needsOlder[key] || p.needsOlder
		for _, badge := range p.badges {
			id := employeeKey{key.company, badge}
			needsOlder[id] = needsOlder[id] || p.needsOlder
		}
	}
	return needsOlder
}

// queueHolders reads who has held each of the ids.
func (l *visitLoader) queueHolders(region string, sql *visitStatements, ids map[employeeKey]bool) {
	companies := make([]string, 0, len(ids))
	names := make([]string, 0, len(ids))
	for id := range ids {
		companies = append(companies, id.company)
		names = append(names, id.employee)
	}
	var h scannedHolding
	l.each(sql.holders, []any{region, companies, names}, h.targets(), func() {
		id := employeeKey{h.Company, h.ID}
		l.holdings[id] = append(l.holdings[id], h.holding())
	})
}

// queuePunches reads the punches of the ids, in one statement for each length of their spans.
func (l *visitLoader) queuePunches(region string, sql *visitStatements, ids map[employeeKey]bool) {
	for _, older := range []bool{false, true} {
		var companies, names []string
		for id, needsOlder := range ids {
			if needsOlder == older {
				companies = append(companies, id.company)
				names = append(names, id.employee)
			}
		}
		if names == nil {
			continue
		}

		days := daysOf(punch.Query{From: punchesOfVisit(l.earliest, !older).From, To: punchesOfVisit(l.latest, !older).To})
		var id employeeKey
		var s attendance.Stamp
		targets := []any{&id.company, &id.employee, (*[16]byte)(&s.ID), (*string)(&s.Kind), &s.At, &s.Job}
		l.each(sql.punches, []any{region, companies, names, days}, targets, func() {
			s.At = s.At.UTC()
			l.punches[id] = append(l.punches[id], s)
		})
	}
}

func (l *visitLoader) queueDecisions(region string, sql *visitStatements) {
	var companies []string
	var ids [][16]byte
	for key, p := range l.people {
		for i := range p.corrections {
			if c := &p.corrections[i]; c.Decision == string(attendance.Requested) {
				companies = append(companies, key.company)
				ids = append(ids, c.id)
			}
		}
	}
	if ids == nil {
		return
	}
	var key decisionKey
	var decision string
	l.each(sql.decisions, []any{region, distinct(companies), ids}, []any{&key.company, (*[16]byte)(&key.correction), &decision}, func() {
		l.decisions[key] = decision
	})
}

// queueRegisteredNames reads the names of the companies whose profile has none. It leaves out the others, because on
// CockroachDB a read of a GLOBAL table waits when another region fails.
func (l *visitLoader) queueRegisteredNames() {
	unnamed := slices.DeleteFunc(slices.Clone(l.companyIDs), func(id string) bool { return l.companies[id].profile.Name != "" })
	if len(unnamed) == 0 {
		return
	}
	var id, name string
	l.each(registeredNamesSQL, []any{unnamed}, []any{&id, &name}, func() { l.companies[id].profile.Name = name })
}
