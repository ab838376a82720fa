package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/table"
)

const kindTopic = "leave_kind"

// amountForm matches "-2,5", "7:30" and "3 days". A balance has fewer than 9,000 hours, so "12.125" has three decimals,
// whereas "1,250" could be either, and is refused.
var (
	amountForm    = regexp.MustCompile(`^([-+−]?)(\d{0,4}[.,]\d+|\d{1,4})(?::([0-5]\d)(?::00)?)?\s*(\pL*)\.?$`)
	thousandsForm = regexp.MustCompile(`^[1-8][.,]\d{3}$`)
)

type balanceImport struct {
	*Import
	kinds   leaveKinds
	typed   bool // as in balanceLayout
	figures []figure
}

type balanceRow struct {
	change.OpeningBalance
	line int
}

// Balances imports opening balances of leave, with the allowances if the file has them. A row is about one type of leave,
// or has columns for each type.
func (in *Import) Balances(ctx context.Context, file io.Reader) (_ Result, err error) {
	if err := in.prepare(ctx); err != nil {
		return Result{}, err
	}
	b := &balanceImport{Import: in}
	if b.kinds, err = in.Roster.Store.LeaveKinds(ctx, in.Roster.Change.Company); err != nil {
		return Result{}, err
	}
	r, err := table.Open(ctx, file, b.schema(), in.Options)
	if err != nil {
		return Result{}, err
	}
	// Today would be a bad default: importing the file again next week would forget this week's leave.
	if !r.Has("date") && in.Date == 0 {
		return Result{}, &table.Error{Code: needsDate, Message: fmt.Sprintf(
			"the file does not say on which date the balances apply; add --date, such as %s for today, or the last day of a year for what is left of it", in.Roster.Change.Today)}
	}
	sorter := table.Sorter{Topic: kindTopic, What: "the type of leave", Column: "kind", Single: true, Know: b.kinds.find}
	for _, kind := range b.kinds {
		sorter.Meanings = append(sorter.Meanings, table.Meaning{Name: kind})
	}
	sorter.Meanings = append(sorter.Meanings, table.Meaning{Name: skipRow})
	if err := r.Sort(ctx, sorter); err != nil {
		return Result{}, err
	}
	b.findFigures(r)
	list := b.readAll(r)
	return in.finish(ctx, r, func() error { return b.save(ctx, list) })
}

// readAll refuses all rows about the same account, because a file with several years does not say which one counts.
func (b *balanceImport) readAll(r *table.Reader) (list []balanceRow) {
	counts := make(map[[2]string]int)
	for row := range rows(r) {
		o, err := b.read(row)
		switch {
		case row.Err == nil && isBlank(row.Field("balance")+row.Field("allowance")+row.Field("carried")):
			b.skip(row.Number, "without a balance")
		case row.Means(kindTopic) == skipRow:
			b.skip(row.Number, strconv.Quote(row.Field("kind")))
		case err != nil:
			b.tally.Refuse(row.Number, err)
		default:
			list = append(list, balanceRow{o, row.Number})
			counts[[2]string{o.Employee, o.Kind}]++
		}
	}
	var single []balanceRow
	for _, row := range list {
		if counts[[2]string{row.Employee, row.Kind}] > 1 {
			b.tally.Refuse(row.line, fault(table.RepeatedEntry, "kind", row.Kind, "has several balances for "+row.Employee+"; keep one"))
		} else {
			single = append(single, row)
		}
	}
	return single
}

func (b *balanceImport) read(row *table.Row) (o change.OpeningBalance, err error) {
	if o.Employee, err = b.person(row); err != nil {
		return o, err
	}
	o.Kind = row.Means(kindTopic)
	if o.Kind == "" {
		return o, fault(badValue, "kind", row.Field("kind"), "is not among the types of leave ("+strings.Join(b.kinds, ", ")+"); explain it with --means")
	}
	o.Date = b.Date
	if text := row.Field("date"); text != "" || o.Date == 0 {
		if o.Date, err = parseDate("date", text); err != nil {
			return o, err
		}
	}
	if err := readAmounts(row, &o); err != nil {
		return o, err
	}
	if o.Kind != skipRow {
		b.compare(row, &o)
	}
	if text := row.Field("expires"); !isBlank(text) && (o.Carried != 0 || !row.Has("carried")) {
		o.Expires, err = parseDate("expires", text)
	}
	return o, err
}

func readAmounts(row *table.Row, o *change.OpeningBalance) error {
	o.Unit = unitOf(row.Field("unit"))
	if o.Unit == "" && row.Field("unit") != "" {
		return fault(badValue, "unit", row.Field("unit"), "must be days or hours")
	}
	for _, column := range []string{"balance", "carried", "allowance"} {
		text := row.Field(column)
		if column != "balance" && isBlank(text) {
			continue
		}
		n, unit, ok := parseAmount(text)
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

func parseAmount(text string) (n float64, unit string, ok bool) {
	parts := amountForm.FindStringSubmatch(text)
	if parts == nil || thousandsForm.MatchString(parts[2]) {
		return 0, "", false
	}
	n, _ = strconv.ParseFloat(strings.Replace(parts[2], ",", ".", 1), 64) // the pattern has checked it
	unit = unitOf(parts[4])
	ok = unit != "" || parts[4] == ""
	if minutes, err := strconv.Atoi(parts[3]); err == nil {
		n += float64(minutes) / 60
		ok = ok && unit != "days"
		unit = "hours"
	}
	if parts[1] != "" && parts[1] != "+" {
		n = -n
	}
	return n, unit, ok
}

func (b *balanceImport) save(ctx context.Context, all []balanceRow) error {
	loop := newLoop(b.Import, func(rows []*balanceRow) change.Change {
		var list change.OpeningBalances
		for _, row := range rows {
			list = append(list, row.OpeningBalance)
		}
		return list
	}, (*balanceRow).describe)
	return saveAll(ctx, loop, all, func(row *balanceRow) int { return row.line })
}

func (r *balanceRow) describe() string {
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
