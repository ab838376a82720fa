package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgtype"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/fold/refold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

const (
	// notesDocument is the name of checked.Notes among a company's documents.
	notesDocument = "checked_dates"
	// notesPatience is how long a settlement waits to store its notes, and with it the request that has caused it.
	notesPatience = 500 * time.Millisecond
)

// Facts implements fold.SettleStore.
func (p Present) Facts(ctx context.Context, q checked.Query) (f checked.Facts, err error) {
	var periods []payperiod.Period
	_, err = p.readCompany(ctx, q.Home, q.Company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		if err := v.states().Check(state.Fold); err != nil {
			return err
		}
		f = checked.Facts{Stamp: v.from, Punches: make(map[attendance.Date]checked.Punches)}
		p.planForArguments(v)
		v.queuePeriodsSince(q.Inputs.From, &periods)
		var position refold.Position
		v.queueStamps(&f, &position)
		v.readSettings(v.queue(settingsSQL), func(s *storedSettings) { f.Created = s.record.Created })
		if q.Inputs.From < q.MaintainedClosed {
			v.queuePlansStamp(q.Inputs, &f)
		}
		v.queuePunchCounts(q.Inputs, &f)
		v.queueDoubts(q, &periods, &position, &f)
		v.queueDisplaced(q.Inputs, &f)
		var document string
		forEach(v.queue(companyDocumentSQL, notesDocument), []any{&document}, func() error {
			if json.Unmarshal([]byte(document), &f.Notes) != nil {
				f.Notes = nil // notes that cannot be read prove nothing
			}
			return nil
		})
		return nil
	})
	for _, period := range periods {
		if period.Closed {
			f.Closed = append(f.Closed, checked.Dates{From: period.From, To: period.To})
		}
	}
	return f, err
}

// queueStamps reads the versions of some tables, each in the manner of rulesVersion. A move raises the epoch, an erasure adds
// or extends a tombstone, and retention raises kept_from. A restore needs no stamp, because it brings back the notes together
// with the rows that they describe. The same statement reads the position of the refold.
func (v *companyView) queueStamps(f *checked.Facts, position *refold.Position) {
	edits := func(table string) string { return editsSQL(table, ``) }
	var rules rulesVersion
	var employees, badges pgtype.Text
	var tombstones int64
	var swept string
	var until, keptFrom *time.Time
	q := v.queue(`SELECT ` + edits("settings") + `, ` + edits("schedules") + `, ` + edits("calendars") + `,
		(SELECT max(t.epoch) FROM homes AS t WHERE HERE(t)), ` + edits("employees") + `, ` + edits("badges") + `,
		(SELECT max(t.kept_from) FROM erasures AS t WHERE HERE(t) AND t.employee_id = ''), ` + sweptSQL + `, count(*), max(e.until)
		FROM erasures AS e WHERE HERE(e)`)
	forEach(q, append(rules.targets(), &rules.epoch, &employees, &badges, &keptFrom, &swept, &tombstones, &until), func() error {
		*position = decodeSweep(swept).Refold
		f.Stamp = fmt.Sprintln(f.Stamp, rules.String(), valueOf(keptFrom), tombstones, valueOf(until))
		f.Roster = fmt.Sprintln(employees.String, badges.String)
		return nil
	})
}

// editsSQL returns a subquery whose value changes with each edit of a table's rows that meet a further condition.
func editsSQL(table, condition string) string {
	return `(SELECT sum((extract(epoch FROM t.changed_at) * 1000000)::int8) FROM ` + table + ` AS t WHERE HERE(t)` + condition + `)`
}

func (v *companyView) queuePlansStamp(dates checked.Dates, f *checked.Facts) {
	const onDates = ` AND t.date BETWEEN $4 AND $5`
	var assignments, absences, shifts pgtype.Text
	q := v.queue(`SELECT `+editsSQL("assignments", ``)+`, `+editsSQL("absences", onDates)+`, `+editsSQL("shifts", onDates),
		dates.From.Time(), (dates.To + change.ShiftReach).Time())
	forEach(q, []any{&assignments, &absences, &shifts}, func() error {
		f.Plans = fmt.Sprintln(assignments.String, absences.String, shifts.String)
		return nil
	})
}

func (v *companyView) queuePunchCounts(dates checked.Dates, f *checked.Facts) {
	var day, latest time.Time
	var count int64
	q := v.queue(`SELECT p.day, count(*), max(p.recorded_at) FROM punches AS p WHERE HERE(p) AND p.day BETWEEN $4 AND $5 GROUP BY p.day`,
		(dates.From - checked.Reach).Time(), (dates.To + checked.Reach).Time())
	forEach(q, []any{&day, &count, &latest}, func() error {
		f.Punches[dateOf(day)] = checked.Punches{Count: count, Latest: latest.UnixMicro()}
		return nil
	})
}

// dayIsDue holds for a day d that is due at $7, or that may be waiting for a source, as any unfinished day before $8 is.
const dayIsDue = `(d.fold_again_at <= $7 OR (d.fold_again_at IS NOT NULL AND (d.work_date < $8 OR d.status = 'not_known_yet')))`

// doubtsSQL finds four kinds of days among the dates $4 to $5 that a count of punches says nothing about:
//
//   - those that wait in the table pending, from any date up to $6;
//   - those that are due, in one row for each employee;
//   - those whose fold is older than $9, in one row for each date with its highest sequence number, apart from the days of
//     erased people, which have no digest of their rules and are never folded again;
//   - those with an added punch and no row, because the sweep folds an old date only if it has a row.
//
// The second and the third kind share a subquery, so that the days are scanned once.
const doubtsSQL = `SELECT p.employee_id, p.from_date, p.to_date, NULL::int8 FROM pending AS p WHERE HERE(p) AND p.from_date <= $6
	UNION ALL SELECT s.employee_id, min(s.work_date), max(s.work_date), max(s.seq) FROM (
		SELECT CASE WHEN ` + dayIsDue + ` THEN d.employee_id ELSE '' END AS employee_id, d.work_date, d.seq
		FROM days AS d WHERE HERE(d) AND d.work_date BETWEEN $4 AND $5 AND (` + dayIsDue + ` OR (d.fold_version < $9 AND d.rules <> ''))) AS s
		GROUP BY s.employee_id, CASE WHEN s.employee_id = '' THEN s.work_date END
	UNION ALL SELECT c.employee_id, c.work_date, c.work_date, NULL::int8 FROM corrections AS c WHERE HERE(c) AND c.work_date BETWEEN $4 AND $5
		AND ` + acrossEmployees + ` AND c.op = 'add' AND (SELECT d.revision FROM days AS d WHERE HERE(d) AND d.work_date BETWEEN $4 AND $5
			AND d.work_date = c.work_date AND d.employee_id = c.employee_id) IS NULL`

// queueDoubts must follow the statements that read the periods and the position.
func (v *companyView) queueDoubts(q checked.Query, periods *[]payperiod.Period, position *refold.Position, f *checked.Facts) {
	yesterday := dateOf(q.Now) - 1
	var employee string
	var from, to time.Time
	var seq pgtype.Int8
	query := v.queue(doubtsSQL, q.Inputs.From.Time(), q.Inputs.To.Time(), (q.Shown.To + changesBack).Time(),
		q.Now, yesterday.Time(), attendance.FoldVersion)
	forEach(query, []any{&employee, &from, &to, &seq}, func() error {
		doubt := checked.Doubt{Employee: employee, From: dateOf(from), To: dateOf(to)}
		if olderFold := employee == "" && seq.Valid; olderFold {
			// A settlement leaves a closed day of an older fold version to the refold.
			if isClosed(*periods, doubt.From) || position.VersionOf(refold.Row{Date: doubt.From, Seq: seq.Int64}) == attendance.FoldVersion {
				return nil
			}
		}
		f.Doubts = append(f.Doubts, doubt)
		return nil
	})
}

// queueDisplaced finds the dates to which corrections move punches of other dates. Such a punch may arrive after its
// correction, and is then counted under the date in its id.
func (v *companyView) queueDisplaced(inputs checked.Dates, f *checked.Facts) {
	var employee string
	var target punch.ID
	var from, until time.Time
	var seconds int64
	const corrections = `SELECT c.employee_id, coalesce(c.target, c.correction_id), coalesce(c.span_from, c.corrected_at),
			coalesce(c.span_until, c.corrected_at), coalesce(c.by_seconds, 0)
		FROM corrections AS c WHERE HERE(c) AND `
	// Each half has an index of its own.
	q := v.queue(corrections+`c.op = 'shift' UNION ALL `+corrections+`c.op = 'retime' AND c.corrected_at BETWEEN $4 AND $5`,
		(inputs.From - checked.Reach).Time(), (inputs.To + checked.Reach).Time())
	forEach(q, []any{&employee, (*[16]byte)(&target), &from, &until, &seconds}, func() error {
		by := time.Duration(seconds) * time.Second
		if by == 0 && from.Sub(target.Time()).Abs() <= punch.MaxSkewToID {
			return nil // checked.Reach allows for this much
		}
		lands := checked.Dates{From: dateOf(from.Add(by)) - checked.Reach, To: dateOf(until.Add(by)) + checked.Reach}
		if lands.From <= inputs.To && inputs.From <= lands.To {
			f.Doubts = append(f.Doubts, checked.Doubt{Employee: employee, Dates: lands})
		}
		return nil
	})
}

// saveNotesSQL reads the fence, so that no row is added while the company moves.
const saveNotesSQL = `INSERT INTO company_documents (crdb_region, company_id, name, document, rules_version)
	SELECT $1::text::crdb_internal_region, h.company_id, $3::text, $4::text, $5::int8 FROM homes AS h
	WHERE h.crdb_region = $1::text::crdb_internal_region AND h.company_id = $2 AND h.moving_from IS NULL
FOR SHARE OF h
	ON CONFLICT (crdb_region, company_id, name) DO UPDATE SET document = excluded.document, rules_version = excluded.rules_version`

// SaveNotes implements fold.SettleStore.
func (p Present) SaveNotes(ctx context.Context, home, company string, notes checked.Notes) error {
	document, err := json.Marshal(notes, json.Deterministic(true))
	if err != nil {
		return err
	}
	sql := p.dialect(withLookupJoins(saveNotesSQL), saveNotesSQL)
	ctx, cancel := p.cfg.Tempo.WithTimeout(fairshare.Impatient(ctx), notesPatience)
	defer cancel()
	return p.transaction(ctx, backgroundLane, func(ctx context.Context, tx pgx.Tx) error {
		return execLater(ctx, tx, sql, home, company, notesDocument, string(document), upgrade.PreviousRules)
	})
}

const pendingOfSQL = `SELECT p.company_id, p.employee_id, p.from_date, p.to_date
` + spansSQL + `
JOIN pending AS p
    ON p.crdb_region = $1::text::crdb_internal_region AND p.company_id = u.company_id AND p.employee_id = u.employee_id`

// LookWithPending implements fold.SettleStore.
func (p Present) LookWithPending(ctx context.Context, home string, work fold.Work, neighbours bool) (fold.Sheet, error) {
	load := loadInputs(func(string) string { return "" })
	load.pending = true
	load.allPeriods = false // the loader adds them if it finds a refold
	load.neighbours = neighbours
	return p.readSheet(ctx, region.Name(home), work, load, true)
}

// queuePending reads Sheet.Queued for the companies that wanted chooses.
func (l *sheetLoader) queuePending(b *pgx.Batch, wanted func(*fold.Sheet) bool) {
	var companies, employees []string
	for i := range l.sheets {
		if s := &l.sheets[i]; wanted(s) {
			own := []string{""}
			for j := range s.Rows {
				own = append(own, s.Rows[j].Employee)
			}
			employees = append(employees, distinct(own)...)
			companies = append(companies, slices.Repeat([]string{s.Company}, len(employees)-len(companies))...)
		}
	}
	if len(companies) == 0 {
		return
	}
	var k employeeKey
	var from, to time.Time
	l.queue(b, pendingOfSQL, []any{companies, employees}, []any{&k.company, &k.employee, &from, &to}, func() error {
		s := l.byName[k.company]
		s.Queued = append(s.Queued, checked.Doubt{Employee: k.employee, From: dateOf(from), To: dateOf(to)})
		return nil
	})
}

// mayBank is false if the cached rules prove that a sheet's company has no bank, so that its folds need not read Sheet.Queued.
func (l *sheetLoader) mayBank(s *fold.Sheet) bool {
	cached := l.db.rules.Get(s.Company)
	return cached.Version != s.RulesVersion || cached.Rules.HasBank()
}
