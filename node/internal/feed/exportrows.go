package feed

import (
	"encoding/json/jsontext"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/punch"
)

type wirePunch struct {
	Employee    string `json:"employee"`
	ID          string `json:"id"`
	Kind        string `json:"kind"`
	PunchedAt   string `json:"punched_at"`
	ReceivedAt  string `json:"received_at"`
	RecordedAt  string `json:"recorded_at"`
	Zone        string `json:"zone"`
	UTCOffset   int32  `json:"utc_offset_seconds"`
	Source      string `json:"source,omitempty"`
	Note        string `json:"note,omitempty"`
	Late        bool   `json:"late,omitempty"`
	NeedsReview bool   `json:"needs_review,omitempty"`
	HomeRegion  string `json:"home_region"`
	EntryRegion string `json:"entry_region"`

	Sender punch.Sender `json:"sender,omitzero"`
	Job    string       `json:"job,omitempty"`
	Place  punch.Place  `json:"place,omitzero"`
}

func (w *rowWriter) punch(p *PunchRow) error {
	row := wirePunch{
		Employee: p.Employee, ID: p.ID.String(), Kind: string(p.Kind), PunchedAt: stamp(p.PunchedAt.UTC()), ReceivedAt: stamp(p.ReceivedAt.UTC()),
		RecordedAt: stamp(p.RecordedAt.UTC()), Zone: p.Zone, UTCOffset: p.UTCOffset, Source: p.Source, Note: p.Note, Late: p.Late,
		NeedsReview: p.NeedsReview, HomeRegion: p.HomeRegion, EntryRegion: p.EntryRegion, Sender: p.Sender, Job: p.Job, Place: p.Place,
	}
	if w.csv == nil {
		return w.object(row)
	}
	verdict, meters, _ := strings.Cut(row.Place.String(), " ")
	return w.cells([]string{
		row.Employee, row.ID, row.Kind, row.PunchedAt, row.ReceivedAt, row.RecordedAt, row.Zone, strconv.Itoa(int(row.UTCOffset)), row.Source,
		row.Note, strconv.FormatBool(row.Late), strconv.FormatBool(row.NeedsReview), row.HomeRegion, row.EntryRegion,
		row.Sender.Role, row.Sender.Subject, row.Job, verdict, meters,
	})
}

type wireDay struct {
	Date     attendance.Date `json:"date"`
	Employee string          `json:"employee"`
	Revision int64           `json:"revision"`
	Day      jsontext.Value  `json:"day"`
	Until    string          `json:"complete_until,omitempty"`
}

func (w *rowWriter) day(row *DayRow, d *attendance.Day) error {
	if w.csv == nil {
		until := stamp(d.Complete.Until)
		return w.object(wireDay{row.Date, row.Employee, row.Revision, jsontext.Value(row.Document), until})
	}
	var marks, shifts []string
	for _, m := range d.Marks {
		marks = append(marks, string(m))
	}
	for _, s := range d.Shifts {
		shifts = append(shifts, s.Schedule)
	}
	cells := []string{
		row.Date.String(), row.Employee, strconv.FormatInt(row.Revision, 10), string(d.Status), strings.Join(marks, " "), d.Zone,
		strings.Join(shifts, " "), strconv.FormatBool(d.Provisional), stamp(d.Complete.Until), strconv.Itoa(d.Inputs.Punches),
	}
	cells = append(cells, totalCells(d.Totals, summary.OfDay(d).WorkedRounded, d.Premiums)...)
	cells = append(cells, laterTotalCells(d.Totals.Upgraded(d.Inputs.FoldVersion), d.AbsenceTotals, d.OvertimeRates)...)
	return w.cells(append(cells, optionalCell(&d.Totals.Holiday), optionalCell(&d.Totals.HolidayWorked)))
}

type wireTotal struct {
	Employee string `json:"employee"`
	attendance.Period
	Adjustments    int   `json:"adjustments"`
	AdjustedWorked int64 `json:"adjusted_worked_seconds"` // the part of the worked time that comes from adjustments
	// Both are nil for an employee without a flexitime account.
	Flexitime          *int64 `json:"flexitime_balance_seconds,omitzero"`
	FlexitimeUncounted *int   `json:"flexitime_uncounted_days,omitzero"`

	Payouts     []ledger.Entry `json:"payouts,omitempty"`
	BankPayouts []bank.Payout  `json:"bank_payouts,omitempty"`
	Payable     payable.Lines  `json:"payable,omitempty"`
}

func (w *rowWriter) total(p *wireTotal) error {
	if w.csv == nil {
		return w.object(p)
	}
	cells := []string{p.Employee, strconv.Itoa(p.Days), strconv.Itoa(p.NotKnownYet), strconv.Itoa(p.Provisional), stamp(p.CompleteUntil)}
	cells = append(cells, totalCells(p.Totals, p.WorkedRounded, p.Premiums)...)
	cells = append(cells, strconv.Itoa(p.Adjustments), strconv.FormatInt(p.AdjustedWorked, 10))
	cells = append(cells, laterTotalCells(p.Totals, p.AbsenceTotals, p.OvertimeRates)...)
	cells = append(cells, optionalCell(p.Flexitime), optionalCell(p.FlexitimeUncounted), optionalCell(&p.Holiday), optionalCell(&p.HolidayWorked))
	return w.cells(append(cells, optionalCell(&p.BankedRounded), payableCell(p.Payable)))
}

// payableCell has the form regular_hours=28800;payout_days:leave=1.5.
func payableCell(lines payable.Lines) string {
	var list []string
	for _, l := range lines.Sums() {
		list = append(list, l.Amount+"="+strconv.FormatFloat(float64(l.Seconds)+l.Days, 'f', -1, 64))
	}
	return strings.Join(list, ";")
}

func optionalCell[T int | int64](n *T) string {
	if n == nil {
		return ""
	}
	return strconv.FormatInt(int64(*n), 10)
}

// totalCells returns the cells of totalColumns. Premiums have the form night=3600;sunday=7200.
func totalCells(t attendance.Totals, rounded int64, premiums []attendance.Amount) (cells []string) {
	for _, n := range []int64{t.Worked, rounded, t.Break, t.AutomaticBreak, t.Target, t.Late, t.Early, t.OvertimeDaily, t.OvertimeWeekly} {
		cells = append(cells, strconv.FormatInt(n, 10))
	}
	var list []string
	for _, a := range premiums {
		list = append(list, a.Premium+"="+strconv.FormatInt(a.Seconds, 10))
	}
	return append(cells, strings.Join(list, ";"))
}

// laterTotalCells are the cells of laterTotalColumns. Absences are listed by kind and overtime by multiplier, like premiums.
func laterTotalCells(t attendance.Totals, absences []attendance.AbsenceTotal, rates []attendance.OvertimeRate) (cells []string) {
	for _, n := range []int64{t.OvertimeDailyRounded, t.OvertimeWeeklyRounded, t.WorkedNotEmployed} {
		cells = append(cells, strconv.FormatInt(n, 10))
	}
	var seconds, days []string
	for _, a := range absences {
		seconds = append(seconds, a.Kind+"="+strconv.FormatInt(a.Seconds, 10))
		days = append(days, a.Kind+"="+strconv.FormatFloat(a.Days, 'f', -1, 64))
	}
	var exact, rounded []string
	for _, r := range rates {
		multiplier := strconv.FormatFloat(r.Multiplier, 'f', -1, 64)
		exact = append(exact, multiplier+"="+strconv.FormatInt(r.Seconds, 10))
		rounded = append(rounded, multiplier+"="+strconv.FormatInt(r.RoundedSeconds, 10))
	}
	return append(cells, strings.Join(seconds, ";"), strings.Join(days, ";"), strings.Join(exact, ";"), strings.Join(rounded, ";"))
}
