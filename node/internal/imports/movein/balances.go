package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/table"
)

const kindTopic = "leave_kind"

type balanceImport struct {
	*Import
	kinds   leaveKinds
	typed   bool // as in balanceLayout
	figures []figure
	answers *table.Findings
	chosen  *table.Options // with what the company remembers
}

// Balances imports opening balances of leave, with the allowances if the file has them. A row is about one type of leave,
// or has columns for each type.
func (in *Import) Balances(ctx context.Context, file io.Reader) (_ rosterfile.Result, err error) {
	if err := in.prepare(ctx); err != nil {
		return rosterfile.Result{}, err
	}
	b := &balanceImport{Import: in}
	if b.kinds, err = in.Roster.Store.LeaveKinds(ctx, in.Roster.Change.Company); err != nil {
		return rosterfile.Result{}, err
	}
	r, err := in.open(ctx, file, b.schema())
	if err != nil {
		return rosterfile.Result{}, err
	}
	// Today would be a bad default: importing the file again next week would forget this week's leave.
	if !r.Has("date") && in.Date == 0 {
		return rosterfile.Result{}, &table.Error{Code: needsDate, Message: fmt.Sprintf(
			"the file does not say on which date the balances apply; add --date, such as %s for today, or the last day of a year for what is left of it", in.Roster.Change.Today)}
	}
	sorter := table.Sorter{Topic: kindTopic, What: "the type of leave", Column: "kind", Single: true, Know: b.kinds.find}
	for _, kind := range b.kinds {
		sorter.Meanings = append(sorter.Meanings, table.Meaning{Name: kind})
	}
	sorter.Meanings = append(sorter.Meanings, table.Meaning{Name: skipRow})
	b.findFigures(r)
	b.answers = &r.Report().Findings
	lacks := table.Lacks{Labels: words("unit"), Dates: words("date, expires"), Amounts: words("allowance, carried"), Harmless: aboutPerson}
	if err := r.Sort(ctx, lacks, sorter); err != nil {
		return rosterfile.Result{}, err
	}
	key := func(o *change.OpeningBalance) string { return o.Employee + " " + o.Kind }
	disagree := func(o, _ *change.OpeningBalance) error {
		return fault(table.RepeatedEntry, "kind", o.Kind, "has several balances for "+o.Employee+"; keep one")
	}
	return rosterfile.Run(ctx, in.Roster, rosterfile.Job[change.OpeningBalance]{
		Kind: "balances", File: r, Items: itemsOf(r, b.read, key, disagree), Change: rosterfile.As[change.OpeningBalances], Describe: describeBalance,
		Subject: func(o *change.OpeningBalance) (string, attendance.Date) { return o.Employee, o.Date },
	})
}

func (b *balanceImport) read(row *table.Row) (o change.OpeningBalance, err error) {
	o.Employee, err = b.person(row)
	o.Kind = row.Means(kindTopic)
	o.Date = b.Date
	switch {
	case row.Err == nil && isBlank(row.Field("balance")+row.Field("allowance")+row.Field("carried")):
		row.Doubts = nil
		return o, table.Skipping("skipped: without a balance")
	case o.Kind == skipRow:
		row.Doubts = nil
		return o, table.Skipping("skipped: " + strconv.Quote(row.Field("kind")))
	case err != nil:
		return o, err
	case o.Kind == "":
		return o, fault(badValue, "kind", row.Field("kind"), "is not among the types of leave ("+strings.Join(b.kinds, ", ")+"); explain it with --means")
	}
	if text := row.Field("date"); text != "" || o.Date == 0 {
		if o.Date, err = parseDate("date", text); err != nil {
			return o, err
		}
	}
	if err := readAmounts(row, &o); err != nil {
		return o, err
	}
	b.compare(row, &o)
	if text := row.Field("expires"); !isBlank(text) && (o.Carried != 0 || !row.Has("carried")) {
		o.Expires, err = parseDate("expires", text)
	}
	return o, err
}

func readAmounts(row *table.Row, o *change.OpeningBalance) error {
	o.Unit = table.UnitOf(row.Field("unit"))
	if o.Unit == "" && row.Field("unit") != "" {
		return fault(badValue, "unit", row.Field("unit"), "must be days or hours")
	}
	for _, column := range []string{"balance", "carried", "allowance"} {
		text := row.Field(column)
		if column != "balance" && isBlank(text) {
			continue
		}
		n, unit, ok := table.ParseAmount(text)
		o.Unit = cmp.Or(o.Unit, unit)
		switch {
		case !ok:
			return fault(badValue, column, text, "must be a number of days or hours, such as 12.5 or 7:30")
		case unit != "" && unit != o.Unit:
			return fault(badValue, column, text, "must be in "+o.Unit+", like the rest of the row")
		case column == "balance":
			o.Balance = n
		case column == "carried":
			o.Carried = n
		default:
			o.Allowance = &n
		}
	}
	return nil
}

func describeBalance(entries []change.OpeningBalance) string {
	r := &entries[0]
	text := fmt.Sprintf("%s %q %s on %s", r.Employee, r.Kind, strings.TrimSpace(fmt.Sprintf("%.6g %s", r.Balance, r.Unit)), r.Date)
	if r.Booked != 0 {
		text += fmt.Sprintf(", after %.6g booked for later dates", r.Booked)
	}
	if r.Carried != 0 {
		text += fmt.Sprintf(", of which %.6g carried over", r.Carried)
	}
	if r.Expires != 0 {
		text += " until " + r.Expires.String()
	}
	if r.Allowance != nil {
		text += fmt.Sprintf(", allowance %.6g", *r.Allowance)
	}
	return text
}
