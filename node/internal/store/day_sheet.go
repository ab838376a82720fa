package store

import (
	"cmp"
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/region"
)

// loading says which parts of a sheet are read.
type loading struct {
	known fold.RulesVersions
	// back and forward are the days before and after the span whose punches are read.
	back, forward attendance.Date
	// documents also reads the stored days' documents, with which a fold compares its results, and the sources, by which
	// it judges absence.
	documents bool
	last      bool // the transaction reads nothing after the sheets, so the last round trip can carry the commit
	// evidence is set by sealing, which has read the rules itself and needs no stored days. It receives the facts for
	// which a sheet has no field.
	evidence *seal.Evidence
	rules    *attendance.Rules // if set, only the punches in the window of these rules are read
	// neighbours says that the spans are consecutive people of one company, so that their punches are cheaper to read as
	// a range. It does not change the result.
	neighbours bool
	// pending is set by a settlement, and reads the refolds that are queued for the people of its one company. pendingOfBanks is
	// set by a fold, and reads them only for companies that may have a bank.
	pending, pendingOfBanks bool
	// allCorrections reads the employees' corrections of all dates, instead of searching for those that can affect the spans.
	allCorrections bool
	// allPeriods also reads the periods that end before the spans. A settlement needs them if a refold is queued, because
	// its adjustments are passed on from one closed period to the next.
	allPeriods bool
	// movingFrom is a second region to read, for a company that is moving. Every statement is then sent for both regions.
	// Such a sheet is only good for a fold in memory, because its RulesVersion and its adjustments' order may be wrong.
	movingFrom string
}

// loadAll reads everything that a fold needs. Its dates cover attendance.Rules.Window whichever day the week begins on:
// up to 6 days back to the start of the week, 6 more for the overlapping week after a change of that day, and the 8 days
// that a fold reads before a week.
func loadAll(known fold.RulesVersions) loading {
	return loading{known: known, back: 6 + 6 + 8, forward: 4, documents: true}
}

// loadInputs reads only the punches that can lie within the dates themselves, which is enough for attendance.InputsOf
// because it does not pair punches into sessions. The margin is needed because shifts can move the boundary of a day by
// up to 11 hours, and a time zone can be 14 hours from UTC.
func loadInputs(known fold.RulesVersions) loading {
	return loading{known: known, back: 3, forward: 3, allPeriods: true}
}

// standardSQL reads attendance.Absence.Standard. The column is NULL in rows of an earlier release. Such a row counts as a
// standard day if it came from a leave request, because that release stored only the dates that the request counted.
const standardSQL = `coalesce(a.standard, CASE WHEN a.absence_id LIKE 'request:%' THEN 1 ELSE 0 END)`

// spansSQL is a FROM clause that lists the companies $2 and the employees $3 of the spans as u.
const spansSQL = `FROM unnest($2::text[], $3::text[]) AS u (company_id, employee_id)`

const (
	periodsOfSQL = `SELECT p.company_id, p.period, p.from_date, p.to_date, p.state = 'closed', p.changed_by, p.changed_at
FROM unnest($2::text[]) AS u (company_id)
JOIN periods@periods_ends AS p
    ON p.crdb_region = $1::text::crdb_internal_region AND p.company_id = u.company_id AND p.to_date BETWEEN $3 AND $4`
	sourcesOfSQL = `SELECT s.company_id, s.source, s.complete_until, s.waiting, s.last_contact
FROM unnest($2::text[]) AS u (company_id)
JOIN sources AS s
    ON s.crdb_region = $1::text::crdb_internal_region AND s.company_id = u.company_id`
	employeesOfSQL = `SELECT e.company_id, e.employee_id, e.zone, e.active_from, e.active_to, coalesce(e.employment_gaps, ''), coalesce(e.postings, '')
` + spansSQL + `
JOIN employees AS e
    ON e.crdb_region = $1::text::crdb_internal_region AND e.company_id = u.company_id AND e.employee_id = u.employee_id`
	assignmentsOfSQL = `SELECT a.company_id, a.employee_id, a.from_date, a.schedule
` + spansSQL + `
JOIN assignments AS a
    ON a.crdb_region = $1::text::crdb_internal_region AND a.company_id = u.company_id AND a.employee_id = u.employee_id`
	absencesOfSQL = `SELECT a.company_id, a.employee_id, a.date, a.kind, a.part, coalesce(a.minutes, 0), ` + standardSQL + `
` + spansSQL + `
JOIN absences AS a
    ON a.crdb_region = $1::text::crdb_internal_region AND a.company_id = u.company_id AND a.employee_id = u.employee_id
    AND a.date BETWEEN $4 AND $5`
	adjustmentsOfSQL = `SELECT a.company_id, a.employee_id, a.work_date, a.document
` + spansSQL + `
JOIN adjustments@adjustments_days AS a
    ON a.crdb_region = $1::text::crdb_internal_region AND a.company_id = u.company_id AND a.employee_id = u.employee_id
    AND a.work_date BETWEEN $4 AND $5
ORDER BY a.company_id, a.employee_id, a.work_date, a.seq`
	daysOfSQL = selectDays + `FROM unnest($2::text[], $3::date[], $4::text[]) AS u (company_id, work_date, employee_id)
JOIN days AS d
    ON d.crdb_region = $1::text::crdb_internal_region AND d.company_id = u.company_id AND d.work_date = u.work_date
    AND d.employee_id = u.employee_id`
	// orderedDaysOfSQL is daysOfSQL for PostgreSQL, and reads each span as one index range. Without statistics every
	// index on days seems equally good, and a wrong one reads all days of the company, so the statement asks for an order
	// that only days_employees has. The inner limit is rangeDates, written as a constant because with only a variable
	// limit the planner expects a tenth of all days.
	orderedDaysOfSQL = selectDays + `FROM unnest($2::text[], $3::date[], $4::text[], $6::int4[]) AS u (company_id, work_date, employee_id, dates)
JOIN LATERAL (SELECT * FROM (SELECT * FROM days AS d
    WHERE d.crdb_region = $1::text::crdb_internal_region AND d.company_id = u.company_id
        AND (d.employee_id, d.work_date) >= (u.employee_id, u.work_date)
    ORDER BY d.employee_id, d.work_date LIMIT 64) AS d LIMIT u.dates) AS d
    ON d.employee_id = u.employee_id AND d.work_date < u.work_date + u.dates`
	selectDays = `SELECT d.company_id, d.employee_id, d.work_date, d.revision, d.seq, d.fold_version, d.zone_version, d.punches, d.digest,
    d.rules, d.fold_again_at, CASE WHEN $5 THEN d.document ELSE '' END
`
)

// rangeDates is the most dates in one range of orderedDaysOfSQL.
const rangeDates = 64

// employeeKey is an employee of a company.
type employeeKey struct{ company, employee string }

// sheetLoader reads the inputs of folds for many employees of many companies in two round trips. The first reads the
// roster, badges and corrections, which determine whose punches are needed on which days. The second reads those punches,
// the stored days, and any rules that the caller has not cached. Only corrections that lead to other dates can cause more; see
// followLinks. Statements take the employees as arrays and look rows up by key, so that their cost does not depend on the
// planner's statistics; see read_lookups.go.
type sheetLoader struct {
	db     *DB
	home   region.Name
	work   []fold.Work
	epochs map[string]int64
	load   loading

	sheets  []fold.Sheet
	byName  map[string]*fold.Sheet
	rows    map[employeeKey][]*fold.Row // the spans of an employee share what does not depend on dates
	keys    []employeeKey
	first   attendance.Date // of all spans
	last    attendance.Date
	window  daySpan            // the days whose punches the spans need, apart from corrections
	punched map[string]daySpan // by company, the part of the window in which it has punches
	sources map[string][]attendance.Source
	// positions holds the companies' refolds, if the sheets are only compared. A fold does not need them, because it
	// compares results, and so the morning's folds do not pay for reading them.
	positions map[string]refold.Position

	searches  map[employeeKey]*correction.Search      // only of employees who have corrections
	inherited map[employeeKey][]attendance.Correction // the voids of their badges

	holdings      map[fold.Badge][]fold.Holding
	knownHoldings map[holdingKey]bool
	held          map[employeeKey][]fold.Holding
	erased        erased
}

// loadSheets reads the sheets of work, in its order.
func (db *DB) loadSheets(
	ctx context.Context, tx *dbconn.Tx, home region.Name, work []fold.Work, epochs map[string]int64, load loading,
) ([]fold.Sheet, error) {
	l := &sheetLoader{db: db, home: home, work: work, epochs: epochs, load: load}
	l.prepare()
	if err := l.readRoster(ctx, tx); err != nil {
		return nil, err
	}
	if err := l.readPunches(ctx, tx); err != nil {
		return nil, err
	}
	if err := l.followLinks(ctx, tx); err != nil {
		return nil, err
	}
	l.inheritVoids()
	l.chooseSources()
	l.leaveErased()
	if load.evidence != nil {
		load.evidence.KeptFrom = l.erased.keptFrom[employeeKey{work[0].Company, ""}]
	}
	return l.sheets, nil
}

func (l *sheetLoader) prepare() {
	l.sheets = make([]fold.Sheet, len(l.work))
	l.byName = make(map[string]*fold.Sheet, len(l.work))
	l.rows = make(map[employeeKey][]*fold.Row)
	l.sources = make(map[string][]attendance.Source)
	l.searches = make(map[employeeKey]*correction.Search)
	l.inherited = make(map[employeeKey][]attendance.Correction)
	l.punched = make(map[string]daySpan)
	l.holdings = make(map[fold.Badge][]fold.Holding)
	l.knownHoldings = make(map[holdingKey]bool)
	l.held = make(map[employeeKey][]fold.Holding)

	for i := range l.work {
		w := &l.work[i]
		s := &l.sheets[i]
		s.Company = w.Company
		s.Days = make(map[fold.DayKey]fold.Stored)
		s.Adjusted = make(map[fold.DayKey]string)
		l.byName[w.Company] = s

		s.Rows = make([]fold.Row, len(w.Spans))
		for j, span := range w.Spans {
			row := &s.Rows[j]
			row.Company = w.Company
			row.Employee = span.Employee
			row.From = span.From
			row.To = span.To
			row.Fill = w.Fill

			key := employeeKey{w.Company, span.Employee}
			if l.rows[key] == nil {
				l.keys = append(l.keys, key)
			}
			l.rows[key] = append(l.rows[key], row)
			if i == 0 && j == 0 {
				l.first = span.From
				l.last = span.To
			}
			l.first = min(l.first, span.From)
			l.last = max(l.last, span.To)
		}
	}
}

// each calls set for the rows of an employee.
func (l *sheetLoader) each(key employeeKey, set func(*fold.Row)) {
	for _, row := range l.rows[key] {
		set(row)
	}
}

// queue adds a statement whose rows are scanned into targets.
func (l *sheetLoader) queue(b *pgx.Batch, sql string, args []any, targets []any, take func() error) {
	l.queueAs(b, l.db.byKey(sql), args, targets, take)
}

// queueAs is like queue for a statement that is already in the engine's dialect.
func (l *sheetLoader) queueAs(b *pgx.Batch, sql string, args []any, targets []any, take func() error) {
	if l.load.movingFrom != "" {
		forEach(b.Queue(sql, append([]any{l.load.movingFrom}, args...)...), targets, take)
	}
	forEach(b.Queue(sql, append([]any{string(l.home)}, args...)...), targets, take)
}

// readRoster makes the first round trip, which reads everything that readPunches does not.
func (l *sheetLoader) readRoster(ctx context.Context, tx pgx.Tx) error {
	companies := make([]string, len(l.work))
	for i := range l.work {
		companies[i] = l.work[i].Company
	}
	company := make([]string, 0, len(l.keys))
	employee := make([]string, 0, len(l.keys))
	for _, k := range l.keys {
		company = append(company, k.company)
		employee = append(employee, k.employee)
	}
	var b pgx.Batch
	l.queueCompanies(&b, companies)
	l.queuePunchedDays(&b, companies)
	l.queueEmployees(&b, company, employee)
	l.queueBadges(&b, company, employee)
	// A correction that shifts all punches of a source is stored without an employee, so look up the empty id too.
	for _, c := range companies {
		company = append(company, c)
		employee = append(employee, "")
	}
	if l.load.pending {
		l.queuePending(&b, func(*fold.Sheet) bool { return true })
	}
	l.queueCorrections(&b, company, employee)
	return tx.SendBatch(ctx, &b).Close()
}

func (l *sheetLoader) queueCompanies(b *pgx.Batch, companies []string) {
	var company string
	var version rulesVersion
	var swept string
	sweptColumn := `''`
	if !l.load.documents {
		sweptColumn = l.db.sweptColumn()
		l.positions = make(map[string]refold.Position, len(companies))
	}
	versionsSQL := `SELECT u.company_id, ` + sweptColumn + `, ` + l.db.rulesVersionColumns() + ` FROM unnest($2::text[]) AS u (company_id)`
	l.queueAs(b, versionsSQL, []any{companies}, append([]any{&company, &swept}, version.targets()...), func() error {
		if swept != "" {
			l.positions[company] = decodeSweep(swept).Refold
		}
		version.epoch = l.epochs[company]
		l.byName[company].RulesVersion = version.String()
		return nil
	})
	if l.load.allPeriods {
		l.queuePeriods(b, companies, attendance.MinDate, attendance.MaxDate)
	} else {
		// The later periods are needed too, because an adjustment is booked after the last one that is closed.
		l.queuePeriods(b, companies, l.first, attendance.MaxDate)
	}
	if !l.load.documents {
		return
	}
	var src attendance.Source
	var heard time.Time
	targets := []any{&company, &src.Name, &src.CompleteUntil, &src.Waiting, &heard}
	l.queue(b, sourcesOfSQL, []any{companies}, targets, func() error {
		if s := (board.Source{LastContact: heard, Waiting: src.Waiting}); s.Expected(time.Now()) {
			l.sources[company] = append(l.sources[company], src)
		}
		return nil
	})
}

// queuePeriods reads the periods that end on the dates from first to last.
func (l *sheetLoader) queuePeriods(b *pgx.Batch, companies []string, first, last attendance.Date) {
	var company string
	var p payperiod.Period
	var from, to time.Time
	targets := []any{&company, &p.Name, &from, &to, &p.Closed, &p.ChangedBy, &p.ChangedAt}
	l.queue(b, periodsOfSQL, []any{companies, first.Time(), last.Time()}, targets, func() error {
		p.From = dateOf(from)
		p.To = dateOf(to)
		s := l.byName[company]
		s.Periods = append(s.Periods, p)
		return nil
	})
}

func (l *sheetLoader) queueEmployees(b *pgx.Batch, company, employee []string) {
	var k employeeKey
	var zoneName *string
	var from, to *time.Time
	var gaps, posted string
	l.queue(b, employeesOfSQL, []any{company, employee}, []any{&k.company, &k.employee, &zoneName, &from, &to, &gaps, &posted}, func() error {
		periods, err := employment.Parse(valueOf(from), valueOf(to), gaps)
		postings, unreadable := employment.ParsePostings(posted)
		var loc *time.Location
		if zoneName != nil && *zoneName != "" {
			// If a newer release stored a zone that this one does not know, loc stays nil and the company's zone applies.
			loc, _ = zone.Load(*zoneName)
		}
		l.each(k, func(r *fold.Row) {
			r.Rostered = true
			r.Location = loc
			r.Postings = postings
			r.Employment = attendance.Employment{From: valueOf(from), To: valueOf(to)}
			if len(periods) > 1 {
				r.Employments = periods
			}
		})
		return cmp.Or(err, unreadable)
	})
	var date time.Time
	var schedule string
	l.queue(b, assignmentsOfSQL, []any{company, employee}, []any{&k.company, &k.employee, &date, &schedule}, func() error {
		l.each(k, func(r *fold.Row) {
			r.Assignments = append(r.Assignments, attendance.Assignment{From: dateOf(date), Schedule: schedule})
		})
		return nil
	})
	l.queueShifts(b, company, employee)
	var kind, part string
	var minutes, standard int
	// The six extra days reach to the end of the week.
	window := []any{company, employee, (l.first - l.load.back).Time(), (l.last + l.load.forward + 6).Time()}
	l.queue(b, absencesOfSQL, window, []any{&k.company, &k.employee, &date, &kind, &part, &minutes, &standard}, func() error {
		l.each(k, func(r *fold.Row) {
			r.Absences = append(r.Absences, attendance.Absence{Date: dateOf(date), Kind: kind, Part: attendance.Part(part), Minutes: minutes, Standard: standard})
		})
		return nil
	})
	if l.load.evidence != nil {
		return
	}
	var document string
	dates := []any{company, employee, l.first.Time(), l.last.Time()}
	l.queue(b, adjustmentsOfSQL, dates, []any{&k.company, &k.employee, &date, &document}, func() error {
		// The latest adjustment of a day comes last, and replaces the earlier ones.
		l.byName[k.company].Adjusted[fold.DayKey{Employee: k.employee, Date: dateOf(date)}] = document
		return nil
	})
}

// readPunches makes the second round trip, which reads punches, stored days, and the rules that the caller has not
// cached.
func (l *sheetLoader) readPunches(ctx context.Context, tx *dbconn.Tx) error {
	var b pgx.Batch
	l.queueLinks(&b)
	mayGoOn := b.Len() > 0
	l.queueErased(&b) // must come before the punches, because they are checked against the tombstones as they are scanned
	l.queuePunches(&b)
	l.queueBadgeVoids(&b)
	if l.load.evidence != nil {
		tx.QueueBatch(&b)
		return tx.Flush(ctx)
	}
	l.queueDays(&b)
	if l.load.pendingOfBanks {
		l.queuePending(&b, l.mayBank)
	}
	if l.load.pending && len(l.sheets[0].Queued) > 0 {
		l.queuePeriods(&b, []string{l.work[0].Company}, attendance.MinDate, l.first-1)
	}
	tx.QueueBatch(&b)
	rules := l.queueRules(tx)
	if l.load.last && !mayGoOn {
		tx.Last()
	}
	if err := tx.Flush(ctx); err != nil {
		return err
	}
	for company, rows := range rules {
		set, err := rows.parse(company)
		if err != nil {
			return err
		}
		l.byName[company].RuleSet = set
	}
	return nil
}

func (l *sheetLoader) queueDays(b *pgx.Batch) {
	var company, employee []string
	var date []time.Time
	var lengths []int32
	step := attendance.Date(rangeDates)
	if l.db.Engine == CockroachDB {
		step = 1
	}
	for i := range l.sheets {
		for j := range l.sheets[i].Rows {
			r := &l.sheets[i].Rows[j]
			for d := r.From; d <= r.To; d += step {
				company = append(company, r.Company)
				employee = append(employee, r.Employee)
				date = append(date, d.Time())
				lengths = append(lengths, int32(min(r.To-d+1, step)))
			}
		}
	}
	var (
		k        employeeKey
		workDate time.Time
		st       fold.Stored
		seq      int64
		again    *time.Time
	)
	targets := []any{&k.company, &k.employee, &workDate, &st.Revision, &seq, &st.Inputs.FoldVersion, &st.Inputs.ZoneVersion, &st.Inputs.Punches,
		&st.Inputs.Digest, &st.Inputs.Rules, &again, plain{&st.Document}}
	sql := l.db.dialect(withLookupJoins(daysOfSQL), orderedDaysOfSQL)
	args := []any{company, date, employee, l.load.documents}
	if l.db.Engine != CockroachDB {
		args = append(args, lengths)
	}
	l.queueAs(b, sql, args, targets, func() error {
		st.FoldAgain = valueOf(again)
		sheet := l.byName[k.company]
		key := fold.DayKey{Employee: k.employee, Date: dateOf(workDate)}
		if position, found := l.positions[k.company]; found && st.Inputs.FoldVersion < attendance.FoldVersion {
			row := refold.Row{Date: key.Date, Closed: isClosed(sheet.Periods, key.Date), Seq: seq, Fold: st.Inputs.FoldVersion}
			st.Inputs.FoldVersion = position.VersionOf(row)
		}
		sheet.Days[key] = st
		return nil
	})
}

// chooseSources gives each employee the sources at which that employee punches, because a person counts as absent only
// once these sources have reported. An employee without a punch in the window gets all sources.
func (l *sheetLoader) chooseSources() {
	for i := range l.sheets {
		s := &l.sheets[i]
		all := l.sources[s.Company]
		for j := range s.Rows {
			r := &s.Rows[j]
			used := make(map[string]struct{})
			for k := range r.Punches {
				used[r.Punches[k].Source] = struct{}{}
			}
			for _, src := range all {
				if _, uses := used[src.Name]; uses {
					r.Sources = append(r.Sources, src)
				}
			}
			r.AllSources = all
			if r.Sources == nil {
				r.Sources = all
			}
		}
	}
}
