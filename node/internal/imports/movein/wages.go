package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/wages"
)

const (
	perHour wages.Per = "hour"
	// likelyHourly is the highest amount that counts as an hourly rate where the file calls it only a rate.
	likelyHourly = 300 * wages.One
)

// amountColumns are the columns of money, with the time for which each one pays if its header says so.
var amountColumns = []struct {
	table.Column
	per wages.Per
}{
	{column("hourly", table.Text, "hourly rate, hourly wage, hourly pay, hourly pay rate, rate per hour, pay per hour, stundenlohn, stundensatz, "+
		"tarifa por hora, salario por hora, precio hora, 时薪, 小时工资, أجر الساعة", ""), perHour},
	{column("annual_salary", table.Text, "yearly salary, annual pay, salary per year, jahresgehalt, salario anual, sueldo anual, 年薪", ""), wages.Year}, //nolint:misspell // Spanish
	{column("monthly_salary", table.Text, "monthly pay, salary per month, monatsgehalt, monatslohn, gehalt, bruttogehalt, salario mensual, "+
		"sueldo mensual, 月薪, 月工资, 基本工资", ""), wages.Month},
	{column("weekly_salary", table.Text, "weekly pay, salary per week, wochenlohn, salario semanal, 周薪", ""), wages.Week},
	{column("salary", table.Text, "base salary, gross salary, salario, sueldo, 工资", ""), ""},
	{column("rate", table.Text, "pay rate, wage, wage rate, base rate, lohn, tarifa", "amount, pay, compensation, betrag, importe, 金额"), ""},
}

var perWords = map[wages.Per]func(string) bool{
	perHour:     oneOf(words("hour, hourly, per hour, an hour, hr, h, ph, stunde, pro stunde, stündlich, std, hora, por hora, 小时, 时, 时薪")...),
	wages.Week:  oneOf(words("week, weekly, per week, a week, wk, woche, wöchentlich, semana, semanal, 周, 周薪")...),
	wages.Month: oneOf(words("month, monthly, per month, a month, mo, monat, pro monat, monatlich, mes, al mes, mensual, 月, 月薪")...),
	wages.Year:  oneOf(words("year, yearly, annual, annually, per year, a year, per annum, pa, yr, jahr, pro jahr, jährlich, año, anual, 年, 年薪")...), //nolint:misspell // Spanish
}

func perOf(text string) wages.Per {
	for per, matches := range perWords {
		if matches(text) {
			return per
		}
	}
	return ""
}

// wageSchema reads a job only in a company that has jobs, because a list of staff often has job titles. The header of an amount
// may end with one of the signs, as in "Hourly rate (EUR)".
func wageSchema(hasJobs bool, signs ...string) table.Schema {
	columns := slices.Clone(personColumns)
	for i := range amountColumns {
		c := amountColumns[i].Column
		for _, header := range headers(c) {
			for _, sign := range signs {
				c.Words = append(slices.Clip(c.Words), header+" "+sign)
			}
		}
		columns = append(columns, c)
	}
	columns = append(columns,
		// A frequency may say how often payroll runs or what the amount is for, so it only prevents a guess.
		column("frequency", table.Text, "pay frequency, pay period, period, zeitraum, frecuencia", ""),
		column("per", table.Text, "pay type, rate type, wage type, pay basis, pay unit, unit, lohnart, einheit, unidad, 计薪方式, 单位", ""),
		column("from", table.Date, "effective date, effective from, valid from, since, gültig ab, ab, desde, vigente desde, 生效日期", "date, datum, fecha, 日期"),
		column("currency", table.Text, "währung, moneda, 币种", ""),
	)
	if hasJobs {
		columns = append(columns, jobColumn)
	}
	return table.Schema{Columns: columns, Check: func(has func(string) bool) error {
		for i := range amountColumns {
			if has(amountColumns[i].Name) {
				return needPerson(has)
			}
		}
		return &table.Error{Column: "hourly", Message: "the file needs a column hourly, annual_salary, monthly_salary or weekly_salary"}
	}}
}

type wageImport struct {
	*Import
	money moneyReader
	jobs  []attendance.Job
}

type wageRow struct {
	change.RateEdit
	line int
}

// Wages imports hourly rates and salaries, with a row for each person, job and date.
func (in *Import) Wages(ctx context.Context, file io.Reader) (_ Result, err error) {
	if err := in.prepare(ctx); err != nil {
		return Result{}, err
	}
	in.private = true
	w := &wageImport{Import: in}
	if w.money.options.Currency, err = in.Store.WageCurrency(ctx, in.Roster.Change.Company); err != nil {
		return Result{}, err
	}
	versions, err := in.Roster.Store.Settings(ctx, in.Roster.Change.Company)
	if err != nil {
		return Result{}, err
	}
	if n := len(versions); n > 0 && versions[n-1].Workplace != nil {
		w.jobs = versions[n-1].Workplace.Jobs
	}
	r, err := table.Open(ctx, file, wageSchema(len(w.jobs) > 0, w.money.names()...), in.Options)
	if err != nil {
		return Result{}, err
	}
	if err := w.money.checkHeaders(r.Report()); err != nil {
		return Result{}, err
	}
	w.money.learn(r)
	list := w.readAll(r)
	loop := newLoop(in, func(rows []*wageRow) change.Change {
		var edits change.ImportedRates
		for _, row := range rows {
			edits = append(edits, row.RateEdit)
		}
		return edits
	}, (*wageRow).describe)
	return in.finish(ctx, r, func() error { return saveAll(ctx, loop, list, func(row *wageRow) int { return row.line }) })
}

// readAll refuses all rows about the same person, job and date if they disagree.
func (w *wageImport) readAll(r *table.Reader) (agreeing []wageRow) {
	type key struct {
		employee, job string
		from          attendance.Date
	}
	var list []wageRow
	last := make(map[key]wages.Rate)
	disputed := make(map[key]bool)
	for row := range rows(r) {
		e, err := w.read(row)
		switch {
		case err != nil:
			w.tally.Refuse(row.Number, err)
		case e.Hourly == nil && e.Salary == nil:
			w.skip(row.Number, "without a rate")
		default:
			k := key{e.Employee, e.Job, e.From}
			if earlier, repeated := last[k]; repeated && !earlier.PaysLike(&e.Rate) {
				disputed[k] = true
			}
			last[k] = e.Rate
			list = append(list, wageRow{e, row.Number})
		}
	}
	for _, row := range list {
		if disputed[key{row.Employee, row.Job, row.From}] {
			w.tally.Refuse(row.line, fault(table.RepeatedEntry, "employee", row.Employee, "has different rates for the same job and date; keep one"))
		} else {
			agreeing = append(agreeing, row)
		}
	}
	return agreeing
}

func (w *wageImport) read(row *table.Row) (e change.RateEdit, err error) {
	for i := range amountColumns {
		if err := w.readAmount(row, amountColumns[i].Name, amountColumns[i].per, &e.Rate); err != nil {
			return e, err
		}
	}
	if err := settleAmounts(&e.Rate, row.Field("per")); err != nil {
		return e, err
	}
	if row.Err == nil && e.Hourly == nil && e.Salary == nil {
		return e, nil
	}
	if e.Employee, err = w.person(row); err != nil {
		return e, err
	}
	if text := row.Field("job"); !isBlank(text) && e.Salary == nil {
		i := slices.IndexFunc(w.jobs, func(j attendance.Job) bool { return j.ID == text || table.Fold(j.Name) == table.Fold(text) })
		if i < 0 {
			return e, fault(badValue, "job", text, "is not among the company's jobs; leave the cell empty for the person's own rate, or leave the column out")
		}
		e.Job = w.jobs[i].ID
	}
	e.From = w.Date
	if text := row.Field("from"); !isBlank(text) {
		e.From, err = parseDate("from", text)
	}
	e.Undated = e.From == 0
	return e, err
}

// settleAmounts drops the amount that does not apply, and refuses one that contradicts the row's column per. Lists with columns for
// both fill the other one with zero, or show what an hourly worker would earn in a year.
func settleAmounts(rate *wages.Rate, perText string) error {
	per := perOf(perText)
	if rate.Hourly != nil && rate.Salary != nil {
		if *rate.Salary == 0 || per == perHour {
			*rate = wages.Rate{Hourly: rate.Hourly}
		} else if *rate.Hourly == 0 {
			rate.Hourly = nil
		}
	}
	hasAmount := rate.Hourly != nil || rate.Salary != nil
	if found := cmp.Or(rate.Per, perHour); hasAmount && per != "" && per != found {
		return fault(badValue, "per", perText, "contradicts the amount, which its header or its cell gives per "+string(found))
	}
	return nil
}

// readAmount adds one cell to a rate. The time for which it pays comes from the cell, its header or the column per.
func (w *wageImport) readAmount(row *table.Row, column string, ofHeader wages.Per, rate *wages.Rate) error {
	text := row.Field(column)
	if isBlank(text) {
		return nil
	}
	cell, readable := splitMoney(text)
	if !readable {
		return fault(badValue, column, text, "must be an amount of money, such as 14.50 or 14,50 €")
	}
	ofRow := perOf(row.Field("per"))
	per := cmp.Or(cell.per, ofHeader, ofRow)
	amount, err := w.money.read(cell, row.Field("currency"), per)
	if err != nil {
		return fault(badValue, column, text, err)
	}
	if per == "" && column == "rate" && isBlank(row.Field("per")) && isBlank(row.Field("frequency")) && amount <= likelyHourly {
		per = perHour
	}
	switch {
	case per == "" && amount == 0:
	case per == "":
		return fault(badValue, column, text, "needs hour, week, month or year in the column per, or a header such as Hourly rate or Annual salary")
	case per == perHour && rate.Hourly == nil:
		rate.Hourly = &amount
	case per != perHour && (rate.Salary == nil || *rate.Salary == 0):
		rate.Salary = &amount
		rate.Per = per
	case amount != 0:
		return fault(badValue, column, text, "is the row's second hourly rate or second salary; leave one of the columns out")
	}
	return nil
}

func (r *wageRow) describe() string {
	text := r.Employee
	if r.Salary != nil {
		text += fmt.Sprintf(" %s a %s", r.Salary, r.Per)
	}
	if r.Hourly != nil {
		text += fmt.Sprintf(" %s an hour", r.Hourly)
	}
	if r.Job != "" {
		text += " as " + r.Job
	}
	if r.From != 0 {
		text += " from " + r.From.String()
	}
	return text
}
