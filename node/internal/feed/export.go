package feed

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json/v2"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// DayRow is a stored day, or an adjustment of it.
type DayRow struct {
	Employee string
	Date     attendance.Date
	Revision int64
	Document string // an attendance.Day, or a fold.Adjustment
	// Adjustment is the number of the adjustment's change, and 0 for a day.
	Adjustment int64
	// Cut marks the last row of a page that ended before its limit because its documents were large.
	Cut bool
}

// PunchRow is a stored punch: its receipt, and the fields that a receipt does not show.
type PunchRow struct {
	punch.Receipt
	Source, Note string
	Job          string
	Place        punch.Place // sent with the punch, or after it
}

// Completeness says up to when the rows of an export are complete.
type Completeness struct {
	Until       string   // local time with its offset
	Outstanding []string // the sources that keep the last date from being complete
	// Dates says up to when each date is complete.
	Dates map[attendance.Date]time.Time
	// FoldsPending says that the rows lack corrections or changes of the roster. Begin sets it.
	FoldsPending bool
	// Unchecked names the employees whose days may be missing or out of date. If there are any, FoldsPending is set too.
	Unchecked string
}

// ExportStore reads the pages of an export. Each call returns at most limit rows that follow the row after, in the order
// of their keys.
type ExportStore interface {
	// ExportDays returns days sorted by date and employee, or by employee and date if byEmployee is set. In the second
	// case it also returns the adjustments that are booked on the dates.
	ExportDays(ctx context.Context, home string, q ExportQuery, after *DayRow, byEmployee bool, limit int) ([]DayRow, error)
	ExportPunches(ctx context.Context, home string, q ExportQuery, after *PunchRow, limit int) ([]PunchRow, error)
	// AuditExport writes to the audit log that an actor reads the rows.
	AuditExport(ctx context.Context, by access.Actor, home string, q ExportQuery) error
	// FlexitimeBalances returns the balances that an export of totals shows.
	FlexitimeBalances(ctx context.Context, home string, q ledger.FlexitimeQuery) ([]ledger.FlexitimeBalance, error)
	// ExportMark returns a version string that changes whenever the rows of the export change.
	ExportMark(ctx context.Context, home string, q ExportQuery) (string, error)
	// FoldsPending reports whether corrections or roster changes that can affect the dates up to to are still waiting for
	// their fold.
	FoldsPending(ctx context.Context, home, company string, to attendance.Date) (bool, error)
}

// ExportQuery names the rows of an export.
type ExportQuery struct {
	Company  string
	What     string          // a key of Exports
	From, To attendance.Date // inclusive work dates; for punches, the UTC dates of their times
	Format   string          // csv or jsonl
	// Start and End, if set, select the punches with Start <= punched_at < End instead of those of the UTC dates.
	Start, End time.Time
	// Primary reads the rows from the database's primary even if a local standby has them.
	Primary bool
	// Excluded names, for the audit log, the payable amounts that the caller has accepted to go without.
	Excluded string
	// ByTeam tells the audit log that the file's people were chosen by their teams.
	ByTeam bool
}

// Exports maps the name of each export to its CSV columns.
var Exports = map[string][]string{
	"punches": {"employee", "id", "kind", "punched_at", "received_at", "recorded_at", "zone", "utc_offset_seconds", "source", "note",
		"late", "needs_review", "home_region", "entry_region", "sender_role", "sender_subject", "job", "place", "distance_meters"},
	"days": slices.Concat([]string{"date", "employee", "revision", "status", "marks", "zone", "shift", "provisional", "complete_until", "punches"},
		totalColumns, laterTotalColumns, holidayColumns),
	"totals": slices.Concat([]string{"employee", "days", "not_known_yet_days", "provisional_days", "complete_until"},
		totalColumns, []string{"adjustments", "adjusted_worked_seconds"}, laterTotalColumns,
		[]string{"flexitime_balance_seconds", "flexitime_uncounted_days"}, holidayColumns, []string{"banked_rounded_seconds", "payable"}),
}

var holidayColumns = []string{"holiday_seconds", "holiday_worked_seconds"}

var totalColumns = []string{
	"worked_seconds", "worked_rounded_seconds", "break_seconds", "automatic_break_seconds", "target_seconds", "late_seconds",
	"early_seconds", "overtime_daily_seconds", "overtime_weekly_seconds", "premiums",
}

// laterTotalColumns follow the original columns of both exports, so that the columns of earlier releases keep their positions.
var laterTotalColumns = []string{
	"overtime_daily_rounded_seconds", "overtime_weekly_rounded_seconds", "worked_not_employed_seconds", "absence_seconds", "absence_days",
	"overtime_rate_seconds", "overtime_rate_rounded_seconds",
}

// exportPage is how many rows are in memory at once. A day has about 2 kB.
const exportPage = 1000

// Export is one export in progress, made by Begin. It reads its rows in pages by key and streams them, so its memory use
// is constant, but it is not a snapshot. DESIGN.md says what that means for rows that change meanwhile.
type Export struct {
	ExportQuery
	Complete Completeness
	// Pay is what an export of totals pays beside days and adjustments.
	Pay    payable.Run
	mark   string
	store  ExportStore
	atHome AtHome
}

// Begin prepares an export and reads what its ETag is made of. It writes nothing.
func Begin(ctx context.Context, store ExportStore, atHome AtHome, q ExportQuery, complete Completeness) (*Export, error) {
	e := &Export{ExportQuery: q, Complete: complete, store: store, atHome: atHome}
	err := atHome(ctx, q.Company, func(home string) (err error) {
		// This is read before the rows, so that a fold in between can only make them more complete than the export
		// claims.
		if q.What != "punches" {
			if e.Complete.FoldsPending, err = store.FoldsPending(ctx, home, q.Company, q.To); err != nil {
				return err
			}
			e.Complete.FoldsPending = e.Complete.FoldsPending || complete.Unchecked != ""
		}
		e.mark, err = store.ExportMark(ctx, home, q)
		return err
	})
	return e, err
}

// ETag identifies the content of the export. It is strong: the same rows make the same bytes. Raise the leading 8 when
// the columns or their format change.
func (e *Export) ETag() string {
	pay, _ := json.Marshal(e.Pay, json.Deterministic(true)) // cannot fail, because it was decoded from JSON or calculated
	sum := sha256.Sum256(fmt.Appendf(pay, "8 %d %d %s %s %s %s %s %s %s %q %t %q", e.Start.Unix(), e.End.Unix(),
		e.Company, e.What, e.Format, e.From, e.To, e.mark,
		e.Complete.Until, e.Complete.Outstanding, e.Complete.FoldsPending, e.Complete.Unchecked))
	return `"` + hex.EncodeToString(sum[:16]) + `"`
}

// Audit notes the export in the audit log. It must precede Write.
func (e *Export) Audit(ctx context.Context, by access.Actor) error {
	return e.atHome(ctx, e.Company, func(home string) error { return e.store.AuditExport(ctx, by, home, e.ExportQuery) })
}

// Write writes the rows, followed by a last line that shows that the export was not cut off. It calls flush after each
// page.
func (e *Export) Write(ctx context.Context, out io.Writer, flush func() error) error {
	w := &rowWriter{columns: Exports[e.What]}
	if e.Format == "csv" {
		w.csv = table.NewCSVWriter(out, ',')
		if err := w.csv.Write(slices.Clone(w.columns)); err != nil {
			return err
		}
	} else {
		w.jsonl = out
	}
	var err error
	switch e.What {
	case "punches":
		err = e.punches(ctx, w, flush)
	case "days":
		err = e.days(ctx, w, flush)
	default:
		err = e.totals(ctx, w, flush)
	}
	if err == nil {
		err = w.end(&e.Complete)
	}
	if err == nil {
		err = flush()
	}
	return err
}

func (e *Export) punches(ctx context.Context, w *rowWriter, flush func() error) error {
	var last *PunchRow
	for {
		var page []PunchRow
		err := e.atHome(ctx, e.Company, func(home string) (err error) {
			page, err = e.store.ExportPunches(ctx, home, e.ExportQuery, last, exportPage)
			return err
		})
		for i := 0; err == nil && i < len(page); i++ {
			err = w.punch(&page[i])
		}
		if err == nil {
			err = w.flush(flush)
		}
		if err != nil || len(page) < exportPage {
			return err
		}
		last = &page[len(page)-1]
	}
}

// document is a day, or the members of an adjustment that a total needs. Both have totals and premiums.
type document struct {
	attendance.Day
	WorkedRounded int64 `json:"worked_rounded_seconds"` // set only in an adjustment
	// Adjusted is the new version of the day in an adjustment.
	Adjusted struct {
		Inputs attendance.Inputs `json:"inputs"`
	} `json:"day"`
	balance *ledger.FlexitimeBalance // the employee's balance, only in an export of totals
}

// eachDay reads the export page by page. It calls take for each day or adjustment, and after at the end of each page.
func (e *Export) eachDay(ctx context.Context, byEmployee bool, take func(*DayRow, *document) error, after func() error) error {
	var last *DayRow
	for limit := exportPage; ; {
		var page []DayRow
		err := e.atHome(ctx, e.Company, func(home string) (err error) {
			page, err = e.store.ExportDays(ctx, home, e.ExportQuery, last, byEmployee, limit)
			return err
		})
		var balances map[string]*ledger.FlexitimeBalance
		if err == nil && byEmployee {
			balances, err = e.balances(ctx, page)
		}
		for i := 0; err == nil && i < len(page); i++ {
			day := document{balance: balances[page[i].Employee]}
			if err = json.Unmarshal([]byte(page[i].Document), &day); err != nil {
				return fmt.Errorf("the day %s of an employee is not readable: %w", page[i].Date, err)
			}
			err = take(&page[i], &day)
		}
		if err == nil {
			err = after()
		}
		if err != nil || len(page) == 0 {
			return err
		}
		if last = &page[len(page)-1]; len(page) < limit && !last.Cut {
			return nil
		}
		// After a page that was cut, the next query asks for fewer rows, because the database also sends the rows beyond
		// the cut, and they are thrown away.
		limit = min(2*len(page), exportPage)
	}
}

func (e *Export) days(ctx context.Context, w *rowWriter, flush func() error) error {
	return e.eachDay(ctx, false, func(row *DayRow, d *document) error {
		d.Complete.Until = e.Complete.Dates[row.Date]
		return w.day(row, &d.Day)
	}, func() error { return w.flush(flush) })
}

// totals adds up the days and adjustments of one employee after the other.
func (e *Export) totals(ctx context.Context, w *rowWriter, flush func() error) error {
	var total wireTotal
	var days, adjustments summary.Summary
	unseen := make(map[string]bool)
	for _, employee := range e.Pay.Payees() {
		unseen[employee] = true
	}
	done := func() error {
		if total.Employee == "" {
			return nil
		}
		delete(unseen, total.Employee)
		beside := e.Pay.People[total.Employee]
		total.Payable = beside.Lines(&days, &adjustments)
		total.Payouts = beside.Payouts
		total.BankPayouts = beside.Bank
		days.Add(adjustments)
		total.Period = days.Period
		total.CompleteUntil = e.Complete.Dates[e.To]
		return w.total(&total)
	}
	begin := func(employee string) error {
		err := done()
		total = wireTotal{Employee: employee}
		days = summary.Summary{}
		adjustments = summary.Summary{}
		return err
	}
	err := e.eachDay(ctx, true, func(row *DayRow, d *document) (err error) {
		if row.Employee != total.Employee {
			err = begin(row.Employee)
			if b := d.balance; b != nil {
				total.Flexitime = b.Seconds
				total.FlexitimeUncounted = &b.Uncounted
			}
		}
		if row.Adjustment == 0 {
			days.Add(summary.OfDay(&d.Day))
			return err
		}
		total.Adjustments++
		total.AdjustedWorked += d.Totals.Worked
		adjustments.Add(summary.OfPay(attendance.Period{
			Totals: d.Totals.Upgraded(d.Adjusted.Inputs.FoldVersion), WorkedRounded: d.WorkedRounded,
			Premiums: d.Premiums, AbsenceTotals: d.AbsenceTotals, OvertimeRates: d.OvertimeRates, Shares: d.Shares, Banking: d.Banked,
		}))
		return err
	}, func() error { return w.flush(flush) })
	// People who are paid without having a day in the export, such as leavers, come last.
	delete(unseen, total.Employee)
	for _, employee := range slices.Sorted(maps.Keys(unseen)) {
		if err == nil {
			err = begin(employee)
		}
	}
	if err != nil {
		return err
	}
	return done()
}

// rowWriter writes rows as CSV or as JSON lines.
type rowWriter struct {
	columns []string
	csv     *table.CSVWriter
	jsonl   io.Writer
	rows    int64
}

func (w *rowWriter) flush(next func() error) error {
	if w.csv != nil {
		if err := w.csv.Flush(); err != nil {
			return err
		}
	}
	return next()
}

// cells writes a row as CSV, and object writes one as JSON. Callers build a row only in the form that is needed, because
// an export writes 100,000 rows a second.
func (w *rowWriter) cells(cells []string) error {
	w.rows++
	return w.csv.Write(cells)
}

func (w *rowWriter) object(value any) error {
	w.rows++
	return w.line(value)
}

func (w *rowWriter) line(value any) error {
	text, err := json.Marshal(value)
	if err == nil {
		_, err = w.jsonl.Write(append(text, '\n'))
	}
	return err
}

type wireEnd struct {
	Rows          int64    `json:"rows"`
	CompleteUntil string   `json:"complete_until,omitempty"`
	Outstanding   []string `json:"outstanding"`
	FoldsPending  bool     `json:"folds_pending"`
	Unchecked     string   `json:"unchecked,omitempty"`
}

// end writes the last line. Without it a reader could not tell a whole export from one that was cut off.
func (w *rowWriter) end(c *Completeness) error {
	if w.csv == nil {
		return w.line(map[string]wireEnd{"end": {w.rows, c.Until, c.Outstanding, c.FoldsPending, c.Unchecked}})
	}
	cells := make([]string, len(w.columns))
	cells[0] = "#end"
	cells[1] = "rows=" + strconv.FormatInt(w.rows, 10)
	cells[2] = "complete_until=" + c.Until
	cells[3] = "outstanding=" + strings.Join(c.Outstanding, " ")
	cells[4] = "folds_pending=" + strconv.FormatBool(c.FoldsPending)
	if c.Unchecked != "" {
		cells[5] = "unchecked=" + c.Unchecked
	}
	if err := w.csv.Write(cells); err != nil {
		return err
	}
	return w.csv.Flush()
}

// stamp formats a time as receipts do, with microseconds and the offset of its location. It returns "" for the zero time.
func stamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Format("2006-01-02T15:04:05.000000Z07:00")
}
