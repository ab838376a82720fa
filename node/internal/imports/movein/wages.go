package movein

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/wages"
)

const (
	perHour wages.Per = "hour"
	// salaried is a type of pay that does not say for which time the salary is.
	salaried = "salaried"
)

// The topics of the questions about wage rates. They are stored with the company's answers.
const (
	payTypeTopic    = "wage_type"
	frequencyTopic  = "wage_frequency"
	rateStatusTopic = "wage_status"
	rateJobTopic    = "wage_job"
)

// amountColumns are the columns of money, with the time for which each one pays if its header says so.
var amountColumns = []struct {
	table.Column
	per wages.Per
}{
	{column("hourly", table.Text, "hourly rate, hourly wage, hourly pay, hourly pay rate, rate per hour, pay per hour, stundenlohn, stundensatz, "+
		"tarifa por hora, salario por hora, precio hora, 时薪, 小时工资, أجر الساعة", ""), perHour},
	{column("annual_salary", table.Text, "yearly salary, annual pay, salary per year, jahresgehalt, salario anual, sueldo anual, 年薪", ""), wages.Year}, //nolint:misspell // Spanish
	{column("monthly_salary", table.Text, "monthly pay, salary per month, monatsgehalt, monatslohn, salario mensual, "+
		"sueldo mensual, 月薪, 月工资", ""), wages.Month},
	{column("weekly_salary", table.Text, "weekly pay, salary per week, wochenlohn, salario semanal, 周薪", ""), wages.Week},
	{column("salary", table.Text, "base salary, gross salary, gehalt, bruttogehalt, salario, sueldo, 工资, 基本工资", ""), ""},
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
	var needAmount table.Need
	for i := range amountColumns {
		c := amountColumns[i].Column
		c.Fits = isMoney
		needAmount = append(needAmount, c.Name)
		for _, header := range headers(c) {
			for _, sign := range signs {
				c.Words = append(slices.Clip(c.Words), header+" "+sign)
			}
		}
		columns = append(columns, c)
	}
	columns = append(columns,
		// A frequency may say how often payroll runs or what the amount is for, so it is asked about where nothing else says that.
		column("frequency", table.Text, "pay frequency, pay period, period, zeitraum, frecuencia", ""),
		column("per", table.Text, "pay type, rate type, wage type, pay basis, pay unit, unit, lohnart, einheit, unidad, 计薪方式, 单位", ""),
		column("from", table.Date, "effective date, effective from, valid from, since, gültig ab, ab, desde, vigente desde, 生效日期", "date, datum, fecha, 日期"),
		column("to", table.EndDate, "effective to, valid to, valid until, until, gültig bis, bis, hasta, 失效日期", ""),
		column("currency", table.Text, "währung, moneda, 币种", ""),
	)
	if hasJobs {
		columns = append(columns, jobColumn)
	}
	return table.Schema{Name: held.Wages, Columns: columns, Needs: []table.Need{needPerson, needAmount}}
}

type wageImport struct {
	*Import
	money moneyReader
	jobs  []attendance.Job
	file  *table.Reader
}

// Wages imports hourly rates and salaries, with a row for each person, job and date.
func (in *Import) Wages(ctx context.Context, file io.Reader) (_ rosterfile.Result, err error) {
	if err := in.prepare(ctx); err != nil {
		return rosterfile.Result{}, err
	}
	w := &wageImport{Import: in}
	if w.money.options.Currency, err = in.Store.WageCurrency(ctx, in.Roster.Change.Company); err != nil {
		return rosterfile.Result{}, err
	}
	versions, err := in.Roster.Store.Settings(ctx, in.Roster.Change.Company)
	if err != nil {
		return rosterfile.Result{}, err
	}
	if n := len(versions); n > 0 && versions[n-1].Workplace != nil {
		w.jobs = versions[n-1].Workplace.Jobs
	}
	r, err := in.open(ctx, file, wageSchema(len(w.jobs) > 0, w.money.names()...))
	if err != nil {
		return rosterfile.Result{}, err
	}
	if err := w.money.checkHeaders(r.Report()); err != nil {
		return rosterfile.Result{}, err
	}
	w.money.learn(r)
	w.file = r
	lacks := table.Lacks{
		Labels: words("per"), Dates: words("from, to"), Amounts: words("hourly, annual_salary, monthly_salary, weekly_salary"), Harmless: aboutPerson,
	}
	sorters := wageSorters()
	if len(w.jobs) > 0 && !r.Has("job") {
		sorters = append(sorters, table.Sorter{Topic: rateJobTopic, What: "for which job a rate is", Single: true, Titles: words("job title, job name"),
			Meanings: jobsOf(&attendance.Workplace{Jobs: w.jobs}), Except: words("code, id")})
	}
	if err := r.Sort(ctx, lacks, sorters...); err != nil {
		return rosterfile.Result{}, err
	}
	key := func(e *change.RateEdit) string { return fmt.Sprintln(e.Employee, e.Job, e.From) }
	disagree := func(a, b *change.RateEdit) error {
		if a.PaysLike(&b.Rate) {
			return nil
		}
		return fault(table.RepeatedEntry, "employee", a.Employee, "has different rates for the same job and date; keep one")
	}
	return rosterfile.Run(ctx, in.Roster, rosterfile.Job[change.RateEdit]{
		Kind: held.Wages, File: r, Items: itemsOf(r, w.read, key, disagree), Change: rosterfile.As[change.ImportedRates], Describe: describeRate,
		Subject: func(e *change.RateEdit) (string, attendance.Date) { return e.Employee, 0 },
	})
}

// wageSorters ask which rows apply, and for which time their amounts are.
func wageSorters() []table.Sorter {
	var periods []table.Meaning
	for _, per := range []wages.Per{perHour, wages.Week, wages.Month, wages.Year} {
		periods = append(periods, table.Meaning{Name: "per_" + string(per)})
	}
	period := func(value string) string {
		if per := perOf(value); per != "" {
			return "per_" + string(per)
		}
		return ""
	}
	saysHourly := table.HasWord("hourly")
	saysSalary := table.HasWord("salary", "salaried", "gehalt")
	status := rosterfile.StatusSorter(rateStatusTopic, "which rates apply")
	status.Neutral = table.OneOf(words("current, full time, part time")...)
	return []table.Sorter{status, {
		Topic: payTypeTopic, What: "for which time the amounts are", Column: "per", Single: true, Titles: words("salary or hourly, paid per"),
		Meanings: slices.Concat(periods, []table.Meaning{{Name: salaried}, {Name: skipRow}}),
		Know: func(value string) string {
			switch {
			case saysHourly(value) == saysSalary(value):
				return period(value)
			case saysHourly(value):
				return period("hour")
			}
			return salaried
		},
	}, {
		Topic: frequencyTopic, What: "for which time the amounts are, or only how often they are paid", Column: "frequency", Bound: true,
		Meanings: periods, Suggest: period,
		Settled: func(row *table.Row) bool {
			cell, _ := splitMoney(row.Field("salary") + row.Field("rate"))
			return isBlank(row.Field("salary")+row.Field("rate")) || cell.per != "" || perOf(row.Field("per")) != ""
		},
	}}
}

func perMeant(row *table.Row, topic string) wages.Per {
	if per, found := strings.CutPrefix(row.Means(topic), "per_"); found {
		return wages.Per(per)
	}
	return ""
}

// ask adds a doubt to a row, and returns its answer. The company remembers it where managers can read it, so it never quotes an amount.
func (w *wageImport) ask(row *table.Row, f table.Finding) string {
	row.Doubts = append(row.Doubts, f)
	return w.file.Report().Answer(f)
}

func (w *wageImport) read(row *table.Row) (e change.RateEdit, err error) {
	var unknown error
	e.Employee, unknown = w.person(row)
	for _, topic := range []string{rateStatusTopic, payTypeTopic} {
		if meaning, value := row.MeansBy(topic); meaning == skipRow && row.Err == nil {
			row.Doubts = nil
			return e, table.Skipping("skipped: " + strconv.Quote(value))
		}
	}
	for i := range amountColumns {
		if err := w.readAmount(row, amountColumns[i].Name, amountColumns[i].per, &e.Rate); err != nil {
			return e, err
		}
	}
	if err := w.settleAmounts(row, &e.Rate); err != nil {
		return e, err
	}
	if row.Err == nil && e.Hourly == nil && e.Salary == nil {
		return e, table.Skipping("skipped: without a rate")
	}
	if unknown != nil {
		return e, unknown
	}
	text := row.Field("job") + row.Means(rateJobTopic)
	if !isBlank(text) && e.Salary == nil {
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
	if text := row.Field("to"); err == nil && !isBlank(text) {
		if e.Until, err = parseDate("to", text); err == nil && (e.Until < e.From || e.Until == attendance.MaxDate) {
			err = fault(badValue, "to", text, "must be the last date of the rate, and not before its first")
		}
	}
	e.Undated = e.From == 0
	return e, err
}

// settleAmounts drops the amount that does not apply, and refuses one that contradicts the row's type of pay. Lists with columns for
// both fill the other one with zero, or show what an hourly worker would earn in a year.
func (w *wageImport) settleAmounts(row *table.Row, rate *wages.Rate) error {
	meaning, value := row.MeansBy(payTypeTopic)
	per := perMeant(row, payTypeTopic)
	if rate.Hourly != nil && rate.Salary != nil {
		applies := table.Keep
		switch {
		case *rate.Salary == 0 || per == perHour:
			applies = "hourly"
		case *rate.Hourly == 0:
			applies = "salary"
		case meaning == "" && !slices.ContainsFunc(row.Doubts, func(f table.Finding) bool { return f.Code == table.Unexplained && f.Column == w.file.Header("per") }):
			applies = w.ask(row, table.Found(table.TwoRates, "the row has both an hourly rate and a salary, and no column says which is paid"))
		}
		switch applies {
		case "hourly":
			*rate = wages.Rate{Hourly: rate.Hourly}
		case "salary":
			rate.Hourly = nil
		}
	}
	found := cmp.Or(rate.Per, perHour)
	if hasAmount := rate.Hourly != nil || rate.Salary != nil; hasAmount && (cmp.Or(per, found) != found || (meaning == salaried && found == perHour)) {
		return fault(badValue, "per", value, "contradicts the amount, which its header or its cell gives per "+string(found))
	}
	return nil
}

// readAmount adds one cell to a rate. The time for which it pays comes from the cell, its header, another column or an answer.
func (w *wageImport) readAmount(row *table.Row, column string, ofHeader wages.Per, rate *wages.Rate) error {
	text := row.Field(column)
	if isBlank(text) {
		return nil
	}
	cell, readable := splitMoney(text)
	if !readable {
		return fault(badValue, column, text, "must be an amount of money, such as 14.50 or 14,50 €")
	}
	ofType := perMeant(row, payTypeTopic)
	ofFrequency := perMeant(row, frequencyTopic)
	per := cmp.Or(cell.per, ofHeader, ofType, ofFrequency)
	isAsked := slices.ContainsFunc(row.Doubts, func(f table.Finding) bool { return f.Code == table.Unexplained && f.Choices == nil })
	if per == "" && !isAsked && strings.Trim(cell.number, "0.,") != "" {
		header := w.file.Header(column)
		f := table.Found(table.NoPeriod, "nothing says for which time the amounts under %q are; rates per day or per shift cannot be stored", header)
		f.Value = header
		f.Scale = scaleOf(cell.number)
		per = wages.Per(w.ask(row, f))
	}
	amount, err := w.money.read(cell, row.Field("currency"), per)
	if err != nil {
		return fault(badValue, column, text, err)
	}
	switch {
	case per == "" || per == table.Skip:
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

var cents = regexp.MustCompile(`[.,]\d{0,2}$|\D`)

// scaleOf has a sign for each digit of a whole amount. Amounts below 100 share one scale.
func scaleOf(number string) string {
	return strings.Repeat("#", max(2, len(cents.ReplaceAllString(number, ""))))
}

func describeRate(entries []change.RateEdit) string {
	r := &entries[0]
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
	if r.Until != 0 {
		text += " to " + r.Until.String()
	}
	return text
}
